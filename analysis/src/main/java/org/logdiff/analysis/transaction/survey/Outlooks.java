package org.logdiff.analysis.transaction.survey;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.Placement;
import org.logdiff.analysis.replica.ReplicaSource;
import org.logdiff.analysis.replica.request.BrokerNames;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.transaction.CoordinatorWord;
import org.logdiff.analysis.transaction.health.Abort;
import org.logdiff.analysis.transaction.health.AbortedData;
import org.logdiff.analysis.transaction.health.CoordinatorDigest;
import org.logdiff.analysis.transaction.health.OpenData;
import org.logdiff.analysis.transaction.health.Outlook;
import org.logdiff.analysis.transaction.health.OutlookJudge;
import org.logdiff.analysis.transaction.health.ReplicaFacts;
import org.logdiff.analysis.transaction.sibling.Siblings;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.analysis.witness.CoordinatorOutcome;
import org.logdiff.analysis.witness.TransactionCoordinatorLog;

/** Asks the coordinator's log, and then the other partitions, about open transactions. */
public final class Outlooks {
  /** The default of transaction.state.log.num.partitions. */
  private static final int USUAL_STATE_PARTITIONS = 50;

  private final CoordinatorDigest digest = new CoordinatorDigest();
  private final TransactionCoordinatorLog coordinator;
  private final Siblings siblings;
  private final long wholeTopicAsOfMs;

  /**
   * Reads {@code __transaction_state}.
   *
   * @param open the producer ids that have an open transaction
   * @param metadata was read for that topic too
   * @param statePartitions how many partitions the topic has, if a running cluster has said so
   */
  public Outlooks(
      List<Path> logDirs,
      Set<Long> open,
      ClusterMetadataLog metadata,
      OptionalInt statePartitions,
      BrokerNames names) {
    coordinator = TransactionCoordinatorLog.read(logDirs, open::contains, digest);
    siblings = Siblings.in(logDirs, names);
    wholeTopicAsOfMs =
        coordinator.wholeTopicAsOfMs(
            statePartitions.orElse(
                metadata
                    .topic(TransactionCoordinatorLog.TOPIC)
                    .map(topic -> topic.partitions().size())
                    .orElse(USUAL_STATE_PARTITIONS)));
  }

  public CoordinatorDigest digest() {
    return digest;
  }

  public TransactionCoordinatorLog coordinator() {
    return coordinator;
  }

  /** An outlook, and what the coordinator and another partition have contributed to it. */
  public record Judged(
      Outlook outlook, Optional<CoordinatorOutcome> outcome, Optional<Siblings.Answer> sibling) {}

  /**
   * @param asksAlways whether the other partitions are asked even about a transaction that may just
   *     be running; each question reads segments
   */
  public Judged of(ReplicaSource source, ReplicaFacts facts, OpenData data, boolean asksAlways) {
    boolean isInUse = source.logDir().isInUse();
    OutlookJudge judge =
        new OutlookJudge(
            new OutlookJudge.Evidence(
                source.partition(), facts, isInUse, coordinator, wholeTopicAsOfMs),
            data);
    Outlook outlook = judge.judge();
    boolean asks =
        outlook.isCommitted() == null
            && switch (outlook.reason()) {
              case MARKER_MISSED, CLEANER_PASSED, FINISHED, NOT_RUNNING, FORGOTTEN, TOO_OLD -> true;
              case NO_ENTRY, ENTRY_OLDER, ENDED_AFTER_COPY -> asksAlways && !isInUse;
              default -> false;
            };
    Optional<Siblings.Answer> answer =
        asks
            ? siblings.ask(
                source.partition(), data.producerId(), data.epoch(), data.last().timestampMs())
            : Optional.empty();
    return new Judged(
        answer.map(each -> with(judge, outlook, each)).orElse(outlook), judge.outcome(), answer);
  }

  /**
   * A COMMIT that only the clocks assign to the transaction proves no end, but forbids an abort.
   */
  private static Outlook with(OutlookJudge judge, Outlook outlook, Siblings.Answer answer) {
    CoordinatorWord.Decision decision = answer.decision();
    if (decision.assumptions().isEmpty() && outlook.reason() != Outlook.Reason.FINISHED) {
      return judge.judge(Optional.of(new OutlookJudge.End(decision.isCommit(), answer.markerMs())));
    }
    return decision.isCommit() || decision.assumptions().isEmpty()
        ? outlook.endedBy(decision.isCommit())
        : outlook;
  }

  public Abort abort(ReplicaSource source, AbortedData data) {
    return new Abort(
        source.partition().toString(), source.directory(), data, digest.causeOf(data).orElse(null));
  }

  /** What could not be read. */
  public List<NotExamined> notes() {
    return Stream.concat(coordinator.notes().stream(), siblings.notes().stream()).toList();
  }

  /** Up to when a replica is known to have been in sync, by the metadata log; -1 if unknown. */
  public static long inSyncUntilMs(Placement placement, Optional<Integer> nodeId) {
    return placement.asOfMs() != null && nodeId.filter(placement.isr()::contains).isPresent()
        ? placement.asOfMs()
        : -1;
  }
}
