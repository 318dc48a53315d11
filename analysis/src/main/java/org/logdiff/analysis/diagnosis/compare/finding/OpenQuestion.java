package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.PastFact;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Premises;
import org.logdiff.analysis.report.Premises.Answer;
import org.logdiff.analysis.report.Premises.Question;
import org.logdiff.analysis.report.Reading;

/** The one question that would decide who is right, where no replica is called right. */
public final class OpenQuestion {
  private static final String ABOUT_SETTING =
      "unclean.leader.election.enable=false does not answer this: it may have been changed, and a manual election ignores it.";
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
            .flatMap(finding ->
                finding.readings().stream()
                    .filter(each ->
                        each.replica() != null && !each.replica().equals(finding.replica())))
            .toList();
    mayBeOfElection =
        has(FindingKind.POSSIBLY_COMMITTED_TAIL)
            || draft.notExamined().stream()
                .anyMatch(note -> note.has(NotExamined.Cause.TRUNCATED_RECORD))
            || alternatives.stream().anyMatch(each -> isBy(each, LifeEvent.TAIL_CUT_OFF));
  }

  /** Empty if nothing is open, or if it takes other files and not an answer. */
  public Optional<Question> find() throws IOException {
    if (!isOpen(draft)) {
      return Optional.empty();
    }
    boolean asksElections = !areElectionsKnown() && mayBeOfElection;
    boolean asksOutages = mayOutagesDecide();
    if ((asksElections || asksOutages) && !context.observations().contradictEveryCause()) {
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

  private Question ofPast(boolean asksElections, boolean asksOutages) throws IOException {
    List<String> how = new ArrayList<>();
    List<String> options = new ArrayList<>();
    if (asksOutages) {
      options.add("--away");
      if (IntStream.range(0, context.replicas().size())
          .anyMatch(evidence.outages().above(lowestOffset)::dependsOnRetention)) {
        options.add("--config");
      }
    }
    if (asksElections) {
      options.add("--no-unclean-election");
      how.add(ABOUT_SETTING);
    }
    if (!context.cluster().isOnZooKeeper() && context.cluster().leadership().events().isEmpty()) {
      how.add(
          isFetched()
              ? "On KRaft, fetching with --bootstrap-controller HOST:PORT makes this question unnecessary, if the metadata log reaches back that far. It needs the ClusterAction permission on the cluster."
              : "On KRaft, __cluster_metadata-0 of any broker makes this question unnecessary, if it reaches back that far: give it with the log dirs.");
    }
    Premises.Inquiry inquiry = QuestionPeriod.of(evidence, lowestOffset);
    String text =
        PastFact.takenBy(options).stream()
            .map(fact -> fact.question(inquiry) + " " + fact.whereToLook())
            .collect(
                Collectors.joining(
                    " ",
                    "The answers must hold "
                        + PastFact.period(inquiry)
                        + ", which is before offset "
                        + lowestOffset
                        + " was written. ",
                    ""));
    boolean mayControllersKnow =
        isFetched()
            && !context.cluster().isOnZooKeeper()
            && context.cluster().leadership().events().isEmpty();
    return new Question(
        text,
        how,
        options,
        false,
        new Answer(List.of(), false, List.of(), List.of(), mayControllersKnow),
        inquiry);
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

  /** Not if the evidence proves an outage of each replica that is in doubt. */
  private boolean mayOutagesDecide() {
    Set<String> inDoubt =
        Stream.concat(
                alternatives.stream()
                    .filter(each ->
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
            .anyMatch(miss ->
                IntStream.range(0, context.replicas().size())
                    .anyMatch(r ->
                        inDoubt.contains(context.name(r)) && miss.provenAbsences(r).isEmpty()));
  }

  private boolean has(FindingKind kind) {
    return draft.findings().stream().anyMatch(finding -> finding.kind() == kind);
  }

  private static boolean isBy(Reading reading, LifeEvent event) {
    return reading.faults().stream().anyMatch(fault -> fault.event() == event);
  }
}
