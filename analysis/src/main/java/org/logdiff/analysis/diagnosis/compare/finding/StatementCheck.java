package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.MissedKinds;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.diagnosis.assess.TooFewOffsets;
import org.logdiff.analysis.diagnosis.compare.evidence.ClusterWord;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.ReplicaSummary;

/**
 * Holds a statement of the operator against the evidence. Evidence always wins.
 *
 * <p>These contradict a statement:
 *
 * <ul>
 *   <li>A long outage or a new replica on a broker that {@code --away} does not name, or files that
 *       alone prove that broker's replica wrong. The report names that broker.
 *   <li>An unclean election, or committed records that diverge, despite {@code
 *       --no-unclean-election}.
 *   <li>A loss that has no cause under the statement, or only one that the statement denies, or
 *       that needs more tombstones than the gaps allow. The report names no broker, because the
 *       statement may be false about any of them.
 * </ul>
 */
public final class StatementCheck {
  private static final Set<LifeEvent> OF_OUTAGE =
      EnumSet.of(LifeEvent.AWAY, LifeEvent.MADE_ANEW, LifeEvent.MISLED_CLEANER);

  /** A statement can be false about any broker, so this names none. */
  private static final String NO_CAUSE =
      "if it were true, nothing could explain why the replicas differ";

  /**
   * A replica was out of the ISR for long, or fetched its log from scratch, whatever anybody
   * states.
   *
   * @param offset above which the replica can have missed something because of that
   * @param proof as a clause
   */
  private record ProvenOutage(int replica, long offset, String proof) {}

  private final PartitionDraft unaided;
  private final List<ProvenOutage> provenOutages = new ArrayList<>();
  private final Optional<String> uncleanElection;
  private final List<String> brokersAway;

  /**
   * @param evidence gathered without any statement
   * @param unaided the answer by that evidence
   */
  public StatementCheck(PartitionEvidence evidence, PartitionDraft unaided) {
    this.unaided = unaided;
    PartitionContext context = evidence.context();
    long lowest = FindingOffsets.lowest(unaided);
    List<String> wrong = unaided.replicasThatAre(ReplicaState.WRONG);
    for (int r = 0; r < context.replicas().size(); r++) {
      String name = context.name(r);
      if (evidence.details().isPresent()) {
        for (ClusterWord.Absence absence : evidence.outages().above(lowest).provenAbsences(r)) {
          provenOutages.add(new ProvenOutage(r, lowest, absence.text()));
        }
      }
      for (Finding finding : unaided.findings()) {
        if (name.equals(finding.replica())
            && wrong.contains(name)
            && isOfOutage(finding)
            && KindMeaning.of(finding).isLack()) {
          provenOutages.add(
              new ProvenOutage(
                  r,
                  FindingOffsets.of(finding),
                  "the files prove that "
                      + name
                      + " was out of the ISR or fetched its replica from scratch"));
        }
      }
    }
    brokersAway =
        provenOutages.stream()
            .map(each -> TriedAnswers.idOrName(unaided.replicas().get(each.replica())))
            .distinct()
            .toList();
    uncleanElection = uncleanElection(context, lowest);
  }

  /** As clauses. */
  public static List<String> stated(OperatorStatement statement) {
    List<String> stated = new ArrayList<>();
    if (statement.hadNoUncleanElection()) {
      stated.add("there was no unclean election and no leader lost data");
    }
    statement.outages().map(StatementCheck::inWords).ifPresent(stated::add);
    return stated;
  }

  private static String inWords(List<OperatorStatement.Outage> all) {
    List<String> brokers =
        all.stream()
            .map(outage -> (outage.isByNodeId() ? "broker " : "") + outage.broker())
            .distinct()
            .toList();
    boolean hasTimes = all.stream().anyMatch(outage -> outage.untilMs() != Long.MAX_VALUE);
    return (brokers.isEmpty() ? "no broker" : "only " + Words.and(brokers))
        + (brokers.size() > 1 ? " were" : " was")
        + " out of the ISR for long or got a new replica"
        + (hasTimes && !brokers.isEmpty() ? ", at the times given" : "");
  }

  /** The brokers that every true {@code --away} names, as that option takes them. */
  List<String> brokersAway() {
    return brokersAway;
  }

  boolean showsUncleanElection() {
    return uncleanElection.isPresent();
  }

  /**
   * The facts that a statement denies, as clauses.
   *
   * @param stated gathered with that statement
   */
  public List<String> contradictions(PartitionEvidence stated) {
    Map<Integer, String> byReplica = new TreeMap<>();
    provenOutages.stream()
        .filter(outage -> isStatedInSync(stated, outage.replica(), outage.offset()))
        .forEach(outage ->
            byReplica.putIfAbsent(
                outage.replica(), outage.proof() + ", which --away does not name"));
    return Stream.concat(
            uncleanElection
                .filter(any -> stated.context().statement().hadNoUncleanElection())
                .stream(),
            byReplica.values().stream())
        .toList();
  }

  /**
   * A statement may choose among the causes that the files allow. It is contradicted if it leaves a
   * loss without any cause, or only with an outage that it denies.
   *
   * @param aided the answer with the statement
   */
  public List<String> withoutCause(PartitionEvidence stated, PartitionDraft aided) {
    if (TooFewOffsets.lackKnownCause(aided.findings())
        && !TooFewOffsets.lackKnownCause(unaided.findings())) {
      return List.of("too few offsets are empty for missed tombstones to explain the keys");
    }
    Set<String> known = FurtherKeys.alsoIn(aided.findings(), unaided.findings());
    List<String> names = aided.replicas().stream().map(ReplicaSummary::name).toList();
    for (Finding finding : aided.findings()) {
      boolean isNew = !known.contains(finding.fingerprint());
      boolean needsDeniedOutage =
          (isNew || isOfOutage(finding))
              && KindMeaning.of(finding).isLack()
              && finding.replica() != null
              && isStatedInSync(
                  stated, names.indexOf(finding.replica()), FindingOffsets.of(finding));
      if (needsDeniedOutage || (isNew && finding.kind() == FindingKind.UNEXPLAINED_LOSS)) {
        return List.of(NO_CAUSE);
      }
    }
    return List.of();
  }

  private Optional<String> uncleanElection(PartitionContext context, long lowest) {
    return context.cluster().leadership().uncleanElectionsAfter(context.epochAt(lowest)).stream()
        .findFirst()
        .map(election ->
            "leader epoch " + election.leaderEpoch() + " began with an unclean election")
        .or(() ->
            unaided.findings().stream()
                .filter(finding -> finding.kind() == FindingKind.CONFLICTING_RECORD)
                .findFirst()
                .map(finding -> "the logs diverge at records that were committed"));
  }

  static boolean isOfOutage(Finding finding) {
    return finding.fault() != null
        && OF_OUTAGE.contains(finding.fault().event())
        && !MissedKinds.isMissedOrReopened(finding);
  }

  private static boolean isStatedInSync(PartitionEvidence stated, int r, long offset) {
    return stated
        .details()
        .map(details -> details.outages().above(offset).isStatedInSync(r))
        .orElseGet(() -> stated.context().statedOutages(r).filter(List::isEmpty).isPresent());
  }
}
