package org.logdiff.analysis.diagnosis.transaction.survey;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.transaction.health.Abort;
import org.logdiff.analysis.diagnosis.transaction.health.HealthFigures;
import org.logdiff.analysis.diagnosis.transaction.health.LostMarker;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.report.NotExamined;

/**
 * The transactions of a broker or a cluster.
 *
 * @param isOfCluster whether a running cluster was asked, and not directories
 * @param partitions how many were examined
 * @param blocked the worst first
 * @param aborts by the times of their markers: all that timed out, and the latest others if they
 *     were asked for
 * @param abortsNotListed how many others were asked for and are left out
 * @param topics by name; empty if only open or aborted transactions were asked for
 * @param producers likewise; those that held the last stable offset back most come first
 * @param lostMarkers those that all replicas lack, and those that a comparison has found
 * @param failures what was asked for and could not be done
 */
public record SurveyReport(
    List<Broker> brokers,
    boolean isOfCluster,
    long partitions,
    List<BlockedPartition> blocked,
    List<Abort> aborts,
    long abortsNotListed,
    List<OfTopic> topics,
    List<OfProducer> producers,
    List<LostMarker> lostMarkers,
    List<String> failures,
    List<NotExamined> notExamined) {

  /** The figures of a topic. */
  public record OfTopic(String topic, HealthFigures figures) {}

  /**
   * The figures of a transactional id, or of a producer whose transactional id is not known.
   *
   * @param transactionalId null if it is not known
   */
  public record OfProducer(String transactionalId, List<Long> producerIds, HealthFigures figures) {}

  /** Of a cluster of which nothing had to be read. */
  public static final SurveyReport EMPTY =
      new SurveyReport(
          List.of(), false, 0, List.of(), List.of(), 0, List.of(), List.of(), List.of(), List.of(),
          List.of());

  /** The same with what a fetch from a running cluster adds. */
  public SurveyReport ofCluster(long asked, List<NotExamined> notes) {
    return new SurveyReport(
        brokers,
        true,
        Math.max(asked, partitions),
        blocked,
        aborts,
        abortsNotListed,
        topics,
        producers,
        lostMarkers,
        failures,
        Stream.concat(notes.stream(), notExamined.stream()).distinct().toList());
  }

  /** The same with other outlooks of the blocked partitions, and with further notes. */
  public SurveyReport revised(List<BlockedPartition> others, List<NotExamined> notes) {
    return new SurveyReport(
        brokers,
        isOfCluster,
        partitions,
        others.stream().sorted(BlockedPartition.WORST_FIRST).toList(),
        aborts,
        abortsNotListed,
        topics,
        producers,
        lostMarkers,
        failures,
        Stream.concat(notes.stream(), notExamined.stream()).toList());
  }

  /** The same with what the comparison of the replicas adds. */
  public SurveyReport compared(List<LostMarker> lost, List<NotExamined> notes) {
    return new SurveyReport(
        brokers,
        isOfCluster,
        partitions,
        blocked,
        aborts.stream().flatMap(abort -> abort.splitBy(lost).stream()).toList(),
        abortsNotListed,
        topics,
        producers,
        Stream.concat(
                lostMarkers.stream(),
                lost.stream()
                    .filter(each ->
                        !each.isOnAllReplicas()
                            || lostMarkers.stream()
                                .noneMatch(own ->
                                    own.ends(each.producerId(), each.partition(), each.data()))))
            .toList(),
        failures,
        Stream.concat(notExamined.stream(), notes.stream()).toList());
  }

  /** In how many partitions the worst open transaction has this outlook. */
  public long blockedWhere(Outlook.Waiting waiting) {
    Map<String, Outlook.Waiting> worst = new HashMap<>();
    blocked.forEach(each ->
        worst.merge(
            each.partition(),
            each.worst().waiting(),
            BinaryOperator.minBy(Comparator.naturalOrder())));
    return Collections.frequency(worst.values(), waiting);
  }

  /** Whether something that was asked for could not be done, or may be missing. */
  public boolean isIncomplete() {
    return !failures.isEmpty() || notExamined.stream().anyMatch(NotExamined::leavesVerdictOpen);
  }
}
