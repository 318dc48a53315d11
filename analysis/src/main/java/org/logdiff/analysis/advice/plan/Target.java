package org.logdiff.analysis.advice.plan;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Aliases;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.FollowerReads;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.format.Bytes;

/**
 * The part of an action that concerns one partition, or the files of a log dir itself.
 *
 * @param replica that it is done to; null if it is done to the partition
 * @param findings that it is done for
 * @param openTransactions the first offsets of open transactions that it is done for, if these are
 *     not findings
 * @param files relative to the log dir, as in {@code foo-0/leader-epoch-checkpoint}
 * @param preconditions those of the action's type, and what this partition needs beyond them
 * @param relief what it frees on the disk; null unless it is done for that
 */
public record Target(
    Assessment assessment,
    AssessedReplica replica,
    List<Finding> findings,
    List<Long> openTransactions,
    List<String> files,
    List<Precondition> preconditions,
    Relief relief) {
  Target(
      Assessment assessment,
      AssessedReplica replica,
      List<Finding> findings,
      List<Long> openTransactions,
      List<String> files,
      List<Precondition> preconditions) {
    this(assessment, replica, findings, openTransactions, files, preconditions, null);
  }

  /** For an action on the whole partition that has no preconditions. */
  static Target of(Assessment partition, List<Finding> findings) {
    return new Target(partition, null, findings, List.of(), List.of(), List.of());
  }

  /** The same findings and transactions, for the save that precedes this target's action. */
  Target toSave() {
    return new Target(assessment, null, findings, openTransactions, List.of(), List.of());
  }

  /** With the findings and transactions of another target of the same action and partition. */
  Target and(Target other) {
    Set<Finding> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    return new Target(
        assessment,
        replica,
        Stream.concat(findings.stream(), other.findings.stream()).filter(seen::add).toList(),
        Stream.concat(openTransactions.stream(), other.openTransactions.stream())
            .distinct()
            .toList(),
        files,
        preconditions);
  }

  /** As in {@code foo-0}. */
  public String partition() {
    return assessment.partition();
  }

  /** Those that a rebuild copies from. Empty if the replicas were not compared. */
  public List<AssessedReplica> sources() {
    return assessment.sources().isEmpty()
        ? new StuckTail(assessment, replica).sources()
        : assessment.sources();
  }

  long largestSourceBytes() {
    List<String> sources = sources().stream().map(AssessedReplica::name).toList();
    return assessment.facts().replicas().stream()
        .filter(replica -> sources.contains(replica.name()))
        .mapToLong(ReplicaSummary::bytes)
        .max()
        .orElse(0);
  }

  /** Whether its fault may be only in the copy, or be no fault, until the operator has checked. */
  public boolean awaitsConfirmation() {
    return preconditions.contains(Precondition.FAULT_CONFIRMED) || hasUnconfirmedBeginning();
  }

  /** Whether the start that was simulated for the plan fails, or harms the replica. */
  public boolean isSimulatedStartUnsafe() {
    return findings.stream()
        .anyMatch(
            each -> each.detail().files().isFoundForPlan() && KindMeaning.isOfStart(each.kind()));
  }

  boolean hasUnconfirmedBeginning() {
    return findings.stream()
        .anyMatch(each ->
            each.kind() == FindingKind.POSSIBLY_MISSING_BEGINNING
                && KindTable.lacksBeginning(each));
  }

  /** The offsets of its findings and of its open transactions. */
  public List<Long> offsets() {
    return Stream.concat(
            EachMarker.in(findings).stream().map(Finding::offset).filter(Objects::nonNull),
            openTransactions.stream())
        .distinct()
        .toList();
  }

  /** Those of its findings and of its open transactions. */
  public Stream<FindingDetail> details() {
    return Stream.concat(
        findings.stream().map(Finding::detail), open().map(PartitionFacts.OpenTransaction::detail));
  }

  private Stream<PartitionFacts.OpenTransaction> open() {
    Set<Long> firstOffsets = new HashSet<>(openTransactions);
    return assessment.facts().command().open().stream()
        .filter(each -> firstOffsets.contains(each.firstOffset()));
  }

  /** The partitions whose ISR keeps its open transactions from ending. */
  public List<ShortIsr> shortIsrs() {
    return details().flatMap(detail -> detail.shortIsrs().stream()).distinct().toList();
  }

  /** The impacts in its partition that applications can have been served. */
  public List<Impact> servedImpacts() {
    return servedImpacts(assessment);
  }

  static List<Impact> servedImpacts(Assessment partition) {
    return partition.facts().comparison().impacts().stream()
        .filter(impact ->
            impact.leadership() != Impact.Leadership.HAS_NOT_LED
                || mayBeReadAsFollower(partition, impact.replica()))
        .toList();
  }

  /** Where the open records of each producer begin, the lowest offset first. */
  public List<Long> startOffsets() {
    return startOffsetsByProducer().values().stream().sorted().toList();
  }

  public Map<Long, Long> startOffsetsByProducer() {
    Map<Long, Long> byProducer = new HashMap<>();
    EachMarker.in(findings).stream()
        .filter(each -> each.producerId() != null)
        .forEach(each -> byProducer.merge(each.producerId(), startOffset(each), Math::min));
    open().forEach(each -> byProducer.merge(each.producerId(), each.firstOffset(), Math::min));
    return byProducer;
  }

  /** The same for the open transactions of some producers. */
  Target ofProducers(Predicate<Long> producerIds) {
    return new Target(
        assessment,
        replica,
        EachMarker.in(findings).stream()
            .filter(each -> producerIds.test(each.producerId()))
            .toList(),
        open()
            .filter(each -> producerIds.test(each.producerId()))
            .map(PartitionFacts.OpenTransaction::firstOffset)
            .toList(),
        files,
        preconditions);
  }

  /** The offset of a finding about a lost marker is that of the marker. */
  static long startOffset(Finding finding) {
    return finding.fault() == null
            || finding.fault().records().isEmpty()
            || finding.kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS
        ? finding.offset()
        : finding.fault().records().get(0).first();
  }

  /**
   * The replicas that have the records of an earlier leader epoch where the logs differ, or that
   * alone have an altered record. Empty unless nothing else is at issue, and a reassignment can
   * leave them out.
   */
  public List<Broker> outdated() {
    List<Finding> open =
        assessment.allFindings().stream().filter(KindMeaning::asksWhoIsCorrect).toList();
    List<Broker> named =
        assessment.replicas().stream()
            .filter(
                replica -> open.stream().anyMatch(each -> replica.name().equals(each.replica())))
            .map(AssessedReplica::broker)
            .toList();
    return open.stream()
                .allMatch(each ->
                    each.replica() != null && each.detail().divergence().survivesTruncation())
            && named.size() < assessment.replicas().size()
            && leaders().assigned().size() == assessment.replicas().size()
            && named.stream().allMatch(each -> each.nodeId() != null)
        ? named
        : List.of();
  }

  /** Who is to lead, and the lists for reassignments. */
  public RepairLeaders leaders() {
    return new RepairLeaders(assessment);
  }

  /** Of its findings, each once. */
  public List<KeyEvidence> keys() {
    List<KeyEvidence> examples =
        findings.stream().map(Finding::key).filter(Objects::nonNull).distinct().toList();
    List<Bytes> all = FurtherKeys.keys(findings);
    return LazyList.concat(
        List.of(
            examples, LazyList.map(all.subList(examples.size(), all.size()), KeyEvidence::new)));
  }

  /** The same for another type of action. */
  Target as(ActionType from, ActionType to) {
    return requiring(
        Stream.concat(
                preconditions.stream()
                    .filter(each -> !from.preconditions().contains(each))
                    .filter(each -> to instanceof ClusterAction)
                    .filter(each ->
                        to != ClusterAction.WRITE_KEYS
                            || each != Precondition.SOURCE_HAS_DECIDED_KEYS),
                to.preconditions().stream())
            .distinct()
            .toList());
  }

  Target alsoRequiring(Precondition check) {
    return requiring(Stream.concat(preconditions.stream(), Stream.of(check)).distinct().toList());
  }

  Target requiring(List<Precondition> others) {
    return new Target(assessment, replica, findings, openTransactions, files, others);
  }

  /**
   * The fingerprints of the markers that every replica lacks, and that a later marker has replaced.
   * Only compaction ends their findings, so the last comparison of a plan must accept them, or
   * compaction would never be resumed.
   */
  public List<String> replacedMarkers() {
    if (assessment.facts().comparison().coverage().replicasNotCompared() > 0) {
      return List.of();
    }
    return Stream.concat(lackedByAllNow(), lackedByAllAfterRebuild()).toList();
  }

  /**
   * If every replica has missed some marker, the rebuild copies the source's loss to the others.
   */
  private Stream<String> lackedByAllAfterRebuild() {
    return assessment.keyRepair().stream()
        .filter(repair -> repair.rebuilt().size() == assessment.replicas().size() - 1)
        .flatMap(repair ->
            assessment.replicas().stream()
                .flatMap(each -> Aliases.ofCopy(assessment, repair.sources().get(0), each)));
  }

  private Stream<String> lackedByAllNow() {
    return FindingGroup.of(assessment.findings()).stream()
        .flatMap(group -> {
          List<Finding> replaced =
              group.findings().stream()
                  .filter(each -> FindingActions.isReplacedOnAll(assessment, each))
                  .toList();
          return group.isMany() && replaced.size() == group.findings().size()
              ? Stream.of(Aliases.lasting(group))
              : FurtherKeys.fingerprints(replaced).stream();
        });
  }

  private static boolean mayBeReadAsFollower(Assessment assessment, String replica) {
    return assessment
        .replica(replica)
        .filter(
            own -> assessment.placement().isReadAsFollower(own.broker()) != FollowerReads.Answer.NO)
        .isPresent();
  }

  boolean isOnRunningBroker() {
    return replica != null && assessment.isRunning(replica);
  }
}
