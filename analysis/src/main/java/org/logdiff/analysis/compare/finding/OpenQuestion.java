package org.logdiff.analysis.compare.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.KindMeaning;
import org.logdiff.analysis.assess.ReplicaState;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Premises.Answer;
import org.logdiff.analysis.report.Premises.Question;
import org.logdiff.analysis.report.Reading;

/** The one question that would decide who is right, where no replica is called right. */
public final class OpenQuestion {
  private static final String HOW_ELECTIONS =
      "The controllers count unclean elections in the metric UncleanLeaderElectionsPerSec. unclean.leader.election.enable=false proves nothing: it may have been changed, and a manual election ignores it.";
  private static final String HOW_OUTAGES =
      "A broker has had an outage if it was out of the ISR for delete.retention.ms or longer, or if it fetched its replica from scratch: after a reassignment, on a new disk, or because its directory was removed. See the metric UnderReplicatedPartitions and \"Shrinking ISR\" in the brokers' logs.";

  private static final Question FOR_OWNER =
      new Question(
          "What should the keys of the findings hold?",
          List.of(
              "The brokers' history cannot decide this. Ask the owner of the application that"
                  + " wrote them: a replica that agrees with the answer is right about that key."
                  + " --show-keys prints the keys."),
          List.of());
  private static final Question FOR_RECORDS =
      new Question(
          "Which of the records that only some replicas have are still wanted?",
          List.of(
              "No replica has everything. Read them in the copies with logdiff inspect, and ask the owner of the application that wrote them."),
          List.of());

  private final PartitionEvidence evidence;
  private final PartitionContext context;
  private final PartitionDraft draft;
  private final long lowestOffset;

  /** The causes that lay the fault to another replica than their finding does. */
  private final List<Reading> alternatives;

  private final boolean mayBeOfElection;

  public OpenQuestion(PartitionEvidence evidence, PartitionDraft draft) {
    this.evidence = evidence;
    this.draft = draft;
    context = evidence.context();
    lowestOffset = FindingOffsets.lowest(draft);
    alternatives =
        draft.findings().stream()
            .flatMap(
                finding ->
                    finding.readings().stream()
                        .filter(
                            each ->
                                each.replica() != null
                                    && !each.replica().equals(finding.replica())))
            .toList();
    mayBeOfElection =
        has(FindingKind.POSSIBLY_COMMITTED_TAIL)
            || draft.notExamined().stream()
                .anyMatch(note -> note.has(NotExamined.Cause.TRUNCATED_RECORD))
            || alternatives.stream().anyMatch(each -> isBy(each, LifeEvent.TAIL_CUT_OFF));
  }

  /** Empty if nothing is open, or if it takes other files and not an answer. */
  public Optional<Question> find() {
    if (!isOpen(draft)) {
      return Optional.empty();
    }
    boolean asksElections = !areElectionsKnown() && mayBeOfElection;
    boolean asksOutages = mayOutagesDecide();
    if (asksElections || asksOutages) {
      return Optional.of(ofPast(asksElections, asksOutages));
    }
    if (has(FindingKind.CONFLICTING_RECORD) || has(FindingKind.ONLY_COPY)) {
      return Optional.of(FOR_RECORDS);
    }
    return draft.findings().stream().anyMatch(Finding::mayBeOfIncompleteCopy)
            || has(FindingKind.DAMAGED_BATCH)
        ? Optional.empty()
        : Optional.of(FOR_OWNER);
  }

  /** Whether something is amiss, and no replica can be repaired from. */
  public static boolean isOpen(PartitionDraft draft) {
    return draft.findings().stream().anyMatch(KindMeaning::asksWhoIsCorrect)
        && draft.replicasThatAre(ReplicaState.CORRECT).isEmpty();
  }

  private Question ofPast(boolean asksElections, boolean asksOutages) {
    List<String> how = new ArrayList<>();
    List<String> options = new ArrayList<>();
    if (asksOutages) {
      how.add(
          HOW_OUTAGES + " Name them all with --away, as in --away 2, with times if you know them.");
      options.add("--away");
    }
    if (asksElections) {
      how.add(
          HOW_ELECTIONS
              + " If there was none, and no leader lost data, say so with --no-unclean-election.");
      options.add("--no-unclean-election");
    }
    if (context.cluster().isOnZooKeeper()) {
      how.add(
          "On ZooKeeper, controller.log and state-change.log of the brokers that were the controller have each election.");
    } else if (context.cluster().leadership().events().isEmpty()) {
      how.add(
          isFetched()
              ? "On KRaft, fetching with --bootstrap-controller HOST:PORT makes this question unnecessary, if the metadata log reaches back that far. It needs the ClusterAction permission on the cluster."
              : "On KRaft, __cluster_metadata-0 of any broker makes this question unnecessary, if it reaches back that far: give it with the log dirs.");
    }
    String text =
        !asksOutages
            ? "was there an unclean leader election?"
            : asksElections
                ? "which brokers had an outage, and was there an unclean leader election?"
                : "which brokers had an outage?";
    boolean mayControllersKnow =
        isFetched()
            && !context.cluster().isOnZooKeeper()
            && context.cluster().leadership().events().isEmpty();
    return new Question(
        "Since offset " + lowestOffset + " was written, " + text,
        how,
        options,
        false,
        new Answer(List.of(), false, List.of(), List.of(), mayControllersKnow));
  }

  private boolean isFetched() {
    return context.replicas().stream().anyMatch(replica -> replica.fetched().isPresent());
  }

  private boolean areElectionsKnown() {
    int epoch = context.epochAt(lowestOffset);
    return context.statement().hadNoUncleanElection()
        || context.knowsElectionsAfter(epoch)
        || !context.cluster().leadership().uncleanElectionsAfter(epoch).isEmpty();
  }

  /** Not if the metadata has each replica that is in doubt away for long enough. */
  private boolean mayOutagesDecide() {
    Set<String> inDoubt =
        Stream.concat(
                alternatives.stream()
                    .filter(
                        each ->
                            isBy(each, LifeEvent.MISLED_CLEANER)
                                || (isBy(each, LifeEvent.AWAY) && !mayBeOfElection))
                    .map(Reading::replica),
                draft.notExamined().stream()
                    .filter(note -> note.has(NotExamined.Cause.UNKNOWN_OUTCOME))
                    .map(note -> note.replica()))
            .collect(Collectors.toSet());
    return context.statement().outages().isEmpty()
        && evidence.details().stream()
            .map(details -> details.outages().above(lowestOffset))
            .anyMatch(
                miss ->
                    IntStream.range(0, context.replicas().size())
                        .anyMatch(
                            r ->
                                inDoubt.contains(context.name(r))
                                    && miss.longAbsences(r).isEmpty()));
  }

  private boolean has(FindingKind kind) {
    return draft.findings().stream().anyMatch(finding -> finding.kind() == kind);
  }

  private static boolean isBy(Reading reading, LifeEvent event) {
    return reading.faults().stream().anyMatch(fault -> fault.event() == event);
  }
}
