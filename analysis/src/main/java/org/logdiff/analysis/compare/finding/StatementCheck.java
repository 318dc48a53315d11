package org.logdiff.analysis.compare.finding;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.MissedKinds;
import org.logdiff.analysis.assess.ReplicaState;
import org.logdiff.analysis.compare.evidence.Outages;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.config.OperatorStatement;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Trust;
import org.logdiff.analysis.report.Words;

/** Holds what the operator has stated against the metadata, and against what was found. */
public final class StatementCheck {
  private static final Set<LifeEvent> OF_OUTAGE =
      EnumSet.of(LifeEvent.AWAY, LifeEvent.MADE_ANEW, LifeEvent.MISLED_CLEANER);

  private final PartitionContext context;
  private final Optional<Outages> outages;

  /**
   * @param evidence gathered with the statement
   */
  public StatementCheck(PartitionEvidence evidence) {
    context = evidence.context();
    outages = evidence.details().map(PartitionEvidence.Details::outages);
  }

  /** As clauses. */
  public List<String> stated() {
    List<String> stated = new ArrayList<>();
    if (context.statement().hadNoUncleanElection()) {
      stated.add("there was no unclean election and no leader lost data");
    }
    context.statement().outages().map(StatementCheck::inWords).ifPresent(stated::add);
    return stated;
  }

  private static String inWords(List<OperatorStatement.Outage> all) {
    List<String> brokers =
        all.stream()
            .map(outage -> (outage.isByNodeId() ? "broker " : "") + outage.broker())
            .distinct()
            .toList();
    boolean hasTimes = all.stream().anyMatch(outage -> outage.untilMs() != Long.MAX_VALUE);
    return brokers.isEmpty()
        ? "no broker had an outage"
        : "only "
            + Words.and(brokers)
            + (brokers.size() == 1 ? " had an outage" : " had outages")
            + (hasTimes ? ", at the times given" : "");
  }

  /**
   * As clauses; empty if the statement can be true.
   *
   * @param unaided the answer by the files alone
   * @param aided the answer with the statement
   */
  public List<String> contradictions(PartitionDraft unaided, PartitionDraft aided) {
    long lowest = FindingOffsets.lowest(unaided);
    List<Finding> blamed = takingAnOutage(unaided, aided);
    List<String> all = new ArrayList<>();
    if (context.statement().hadNoUncleanElection()) {
      ofElections(unaided, lowest).ifPresent(all::add);
    }
    for (int r = 0; r < context.replicas().size(); r++) {
      ofOutages(r, lowest, blamed).ifPresent(all::add);
    }
    return all.isEmpty() ? withoutCause(unaided, aided) : all;
  }

  /** A statement may choose among the causes that the files allow, and not leave none at all. */
  private List<String> withoutCause(PartitionDraft unaided, PartitionDraft aided) {
    Set<String> suspected = new HashSet<>();
    for (Finding finding : unaided.findings()) {
      suspected.add(finding.replica());
      finding.readings().stream()
          .filter(this::isLeft)
          .map(Reading::replica)
          .forEach(suspected::add);
    }
    unaided.notExamined().forEach(note -> suspected.add(note.replica()));
    return aided.findings().stream()
        .filter(finding -> finding.kind() == FindingKind.UNEXPLAINED_LOSS)
        .map(Finding::replica)
        .filter(replica -> !suspected.contains(replica))
        .distinct()
        .map(replica -> "if it were true, nothing could explain what " + replica + " lacks")
        .toList();
  }

  private boolean isLeft(Reading reading) {
    return !context.statement().hadNoUncleanElection()
        || reading.faults().stream().noneMatch(fault -> fault.event() == LifeEvent.TAIL_CUT_OFF);
  }

  /** What the files alone leave no doubt of, and what follows from the statement. */
  private static List<Finding> takingAnOutage(PartitionDraft unaided, PartitionDraft aided) {
    List<String> wrong = unaided.replicasThatAre(ReplicaState.WRONG);
    Set<String> known =
        unaided.findings().stream().map(Finding::fingerprint).collect(Collectors.toSet());
    return Stream.concat(
            unaided.findings().stream()
                .filter(
                    finding ->
                        isOfOutage(finding)
                            && finding.replica() != null
                            && wrong.contains(finding.replica())),
            aided.findings().stream()
                .filter(finding -> isOfOutage(finding) || !known.contains(finding.fingerprint())))
        .filter(Trust::needsHealing)
        .toList();
  }

  private Optional<String> ofElections(PartitionDraft unaided, long lowest) {
    return context.cluster().leadership().uncleanElectionsAfter(context.epochAt(lowest)).stream()
        .findFirst()
        .map(
            election ->
                "the metadata has an unclean election in leader epoch " + election.leaderEpoch())
        .or(
            () ->
                unaided.findings().stream()
                    .filter(finding -> finding.kind() == FindingKind.CONFLICTING_RECORD)
                    .findFirst()
                    .map(finding -> "the logs diverge at records that were committed"));
  }

  private Optional<String> ofOutages(int r, long lowest, List<Finding> blamed) {
    Optional<String> noted =
        outages.stream()
            .map(all -> all.above(lowest))
            .filter(miss -> miss.isStatedInSync(r))
            .flatMap(miss -> miss.longAbsences(r).stream())
            .findFirst()
            .map(absence -> absence.text() + ", which --away does not name");
    boolean lacksSomething =
        blamed.stream()
            .anyMatch(
                finding ->
                    context.name(r).equals(finding.replica())
                        && isStatedInSync(r, FindingOffsets.of(finding)));
    return noted.or(
        () ->
            lacksSomething
                ? Optional.of(
                    context.name(r) + " would have needed an outage, which --away does not name")
                : Optional.empty());
  }

  private static boolean isOfOutage(Finding finding) {
    return finding.fault() != null
        && OF_OUTAGE.contains(finding.fault().event())
        && !MissedKinds.isMissedOrReopened(finding);
  }

  private boolean isStatedInSync(int r, long offset) {
    return outages
        .map(all -> all.above(offset).isStatedInSync(r))
        .orElseGet(() -> context.statedOutages(r).filter(List::isEmpty).isPresent());
  }
}
