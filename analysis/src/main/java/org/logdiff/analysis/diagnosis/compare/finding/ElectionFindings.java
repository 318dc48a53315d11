package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.DivergenceFacts;
import org.logdiff.analysis.diagnosis.assess.Election;
import org.logdiff.analysis.diagnosis.assess.ElectionForecast;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.check.start.ElectionHazard;
import org.logdiff.analysis.diagnosis.check.start.StartFindings;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;

/**
 * Reports the records that the next election can discard, although the logs have not diverged. A
 * replica that is only behind gets no finding, even if the topic allows unclean elections.
 *
 * @param topicId null if unknown
 */
public record ElectionFindings(
    String partition, String topicId, List<Replica> replicas, ElectionForecast forecast) {
  /**
   * @param others the partition's other findings, which may explain a short log already
   */
  public List<Finding> beside(List<Finding> others) {
    Election state = forecast.state();
    Map<String, Finding> found = new LinkedHashMap<>();
    for (int node : state.stopped()) {
      forecast
          .gravestOf(
              forecast.electionsAtStartOf(node, state.stopped()).stream()
                  .filter(each -> each.way() != Election.Way.UNCLEAN)
                  .toList())
          .filter(loss -> others.stream().noneMatch(other -> explains(other, loss)))
          .stream()
          .flatMap(loss ->
              loss.stake() == ElectionForecast.Stake.UNCOMMITTED
                  ? loss.holders().stream().map(holder -> tail(holder, loss))
                  : ofStart(node, loss).stream())
          .forEach(finding -> found.putIfAbsent(finding.fingerprint(), finding));
    }
    return List.copyOf(found.values());
  }

  /** Keeps the verdict open where {@code start} refuses a replica that is only behind. */
  public Optional<NotExamined> uncleanElectionAhead(List<Finding> others) {
    List<Integer> stopped = forecast.state().stopped();
    return forecast
        .gravestOf(
            stopped.stream()
                .flatMap(node -> forecast.electionsAtStartOf(node, stopped).stream())
                .filter(each -> each.way() == Election.Way.UNCLEAN)
                .filter(each -> !forecast.isAfterCrash() || hasLostCommittedRecords(each.leader()))
                .filter(each ->
                    forecast.after(each).filter(loss -> isUncommitted(loss, others)).isEmpty())
                .toList())
        .map(any ->
            new NotExamined(
                    null,
                    "the next election",
                    "unclean.leader.election.enable lets a short log win it. Run logdiff start before any broker starts",
                    true)
                .withCause(NotExamined.Cause.START_ORDER));
  }

  /**
   * The high watermark stands still while there is an ELR, so a member below it has lost records.
   */
  private boolean hasLostCommittedRecords(int node) {
    ElectionForecast.Log own = forecast.logs().get(node);
    return own != null
        && !forecast.isBeforeFencing()
        && forecast.state().elr().contains(node)
        && forecast.logs().values().stream()
            .anyMatch(other -> other.committedOffset() > own.endOffset());
  }

  private boolean isUncommitted(ElectionForecast.Truncation loss, List<Finding> others) {
    return loss.holders().stream()
        .allMatch(holder ->
            others.stream()
                .anyMatch(each ->
                    each.kind() == FindingKind.DIVERGED_TAIL
                        && name(holder).equals(each.replica())
                        && each.offset() <= loss.offsets().first()));
  }

  private boolean explains(Finding other, ElectionForecast.Truncation loss) {
    if (KindTable.of(other).event() == LifeEvent.TAIL_CUT_OFF) {
      return other.offset() != null
          && loss.offsets().contains(other.offset())
          && (loss.stake() == ElectionForecast.Stake.UNCOMMITTED
              || other.kind() != FindingKind.DIVERGED_TAIL);
    }
    // A damaged base offset moves the end of a log, so the tail may not exist.
    if (other.kind() == FindingKind.DAMAGED_BATCH
        && loss.stake() == ElectionForecast.Stake.UNCOMMITTED
        && loss.holders().stream().map(this::name).allMatch(each -> each.equals(other.replica()))) {
      return true;
    }
    return name(loss.elected().leader()).equals(other.replica())
        && (KindMeaning.isOfStart(other.kind())
            || other.mayBeOfIncompleteCopy()
            || other.kind() == FindingKind.DAMAGED_BATCH);
  }

  /** If the short replica's broker is stopped, its own start is the one to prevent. */
  private Optional<Finding> ofStart(int trigger, ElectionForecast.Truncation loss) {
    int leader = loss.elected().leader();
    int node = forecast.state().running().contains(leader) ? trigger : leader;
    Replica replica = on(node);
    return ElectionHazard.of(loss, node, replica.directory(), this::name)
        .filter(any -> !forecast.isAfterCrash())
        .flatMap(hazard ->
            new StartFindings(replica.name(), replica.nodeId(), partition)
                .of(replica.view(), hazard));
  }

  private Finding tail(int node, ElectionForecast.Truncation loss) {
    Replica holder = on(node);
    String leader = name(loss.elected().leader());
    long first = loss.offsets().first();
    boolean canLead = forecast.state().possibleLeaders(forecast::wasShutdownClean).contains(node);
    String outlook =
        forecast.isAfterCrash()
            ? "The ISR is below min.insync.replicas, so that election can follow a restart of "
                + holder.name()
            : canLead
                ? "The records are kept if %s starts first".formatted(holder.name())
                : "Starting %s first does not keep them".formatted(holder.name())
                    + (forecast.state().elr().contains(node)
                        ? ", because its shutdown was unclean"
                        : "");
    return new FindingBuilder(
            FindingKind.DIVERGED_TAIL,
            Fingerprint.of(
                FindingKind.DIVERGED_TAIL,
                partition,
                topicId,
                PartitionContext.nodeOf(holder),
                null,
                first),
            holder.name(),
            "%s%s has %s, above the high watermark, and truncates these records when %s is elected. %s"
                .formatted(
                    loss.holders().size() == 1
                            && forecast.logs().size() == forecast.state().replicas().size()
                        ? "only "
                        : "",
                    holder.name(),
                    Offsets.named(new OffsetRange(first, holder.logEndOffset() - 1)),
                    leader,
                    outlook))
        .confidence(Confidence.DERIVED)
        .at(first)
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    "%s lacks these records, is in the ISR or the ELR, and had a clean shutdown"
                        .formatted(leader),
                    null),
                new Step(
                    Confidence.DERIVED,
                    "such a replica has all committed records, so only producers with acks=1 got an acknowledgement for these",
                    "5.4")))
        .detail(FindingDetail.of(DivergenceFacts.Type.AWAITS_ELECTION))
        .build();
  }

  private Replica on(int node) {
    return replicas.stream()
        .filter(each -> each.nodeId().equals(Optional.of(node)))
        .findFirst()
        .orElseThrow();
  }

  private String name(int node) {
    return on(node).name();
  }
}
