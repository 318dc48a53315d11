package org.logdiff.analysis.command.examination;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.DivergenceFacts;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.diagnosis.check.account.Balance;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Location;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.report.VerdictRule;

/** What the comparison of a partition says about one of its replicas. */
public record ComparedReplica(PartitionReport partition, ReplicaSummary replica) {
  /** The account of a log has the first two, and no election changes the records of given files. */
  private static final Set<NotExamined.Cause> JUDGED_BY_COMMAND =
      Set.of(
          NotExamined.Cause.ABSENT_OFFSETS,
          NotExamined.Cause.FILES_DISAGREE,
          NotExamined.Cause.START_ORDER);

  /** All replicas of a partition. */
  public static Stream<ComparedReplica> allIn(PartitionReport partition) {
    return partition.replicas().stream().map(replica -> new ComparedReplica(partition, replica));
  }

  /** Whether a finding blames this replica, or leaves open which replica is wrong. */
  public boolean isConcernedBy(Finding finding) {
    return finding.replica() == null || finding.replica().equals(replica.name());
  }

  private Stream<Finding> findings() {
    return partition.findings().stream().filter(this::isConcernedBy);
  }

  /**
   * The finding that this replica may have deleted or aborted records, or those of another
   * partition. In a log that is not compacted, every other loss is a gap that the account shows.
   */
  public Optional<Finding> wrongRecords(boolean isCompacted) {
    return findings()
        .filter(finding ->
            (isCompacted && isLossOfSome(finding))
                || finding.detail().divergence().is(DivergenceFacts.Type.OTHER_PARTITIONS_LOG))
        .findFirst();
  }

  /** The difference in spite of which this replica is called correct, if no file proves that. */
  public Optional<String> differenceDecidedByInference() {
    return difference()
        .filter(_ -> isCorrect())
        .filter(_ -> {
          Assessment assessment = Assessment.of(PartitionFacts.of(partition));
          return assessment.restsOnSilence(assessment.correct())
              || assessment.isCorrectOnlyMostLikely();
        });
  }

  /** Whether the replicas differ in their keys or markers, and this one is not called correct. */
  public boolean isUnproven() {
    return difference().isPresent() && !isCorrect();
  }

  private boolean isCorrect() {
    return correctNames().contains(replica.name());
  }

  private List<String> correctNames() {
    return Assessment.of(PartitionFacts.of(partition)).correctNames();
  }

  /** The sentence of the first finding by which the replicas differ in their keys or markers. */
  public Optional<String> difference() {
    return partition.findings().stream()
        .filter(each -> isLossOfSome(each) || each.kind() == FindingKind.DISPUTED_VALUE)
        .findFirst()
        .map(FindingCertainty::summaryOf);
  }

  /**
   * What the comparison has left open, so that no command that reads this replica is greener. A
   * doubt about another replica counts too, unless the comparison vouches for this one. In a
   * compacted log that takes a second correct replica, which would show a missed tombstone.
   */
  public List<NotExamined> openNotes(boolean isCompacted) {
    boolean isUndecided =
        partition.verdict() == Verdict.UNDETERMINED
            && (!isCorrect() || (isCompacted && correctNames().size() == 1));
    return Stream.concat(
            partition.notExamined().stream()
                .filter(
                    note -> note.leavesVerdictOpen() && !JUDGED_BY_COMMAND.contains(note.cause()))
                .filter(note ->
                    isUndecided || note.replica() == null || note.replica().equals(replica.name())),
            partition.findings().stream()
                .filter(finding -> isUndecided && VerdictRule.leavesOpen(finding))
                // No command that reads the records goes by the time index.
                .filter(finding -> finding.kind() != FindingKind.TIME_INDEX_WRONG_ENTRY)
                .limit(1)
                .map(finding ->
                    new NotExamined(
                        null,
                        "whether this replica has the right records",
                        "the comparison of the replicas is undetermined, because "
                            + FindingCertainty.summaryOf(finding),
                        true)))
        .toList();
  }

  /** The doubts about replicas that were not given, which filling this one's holes does not end. */
  public List<NotExamined> notesOnUnseenReplicas() {
    return partition.notExamined().stream()
        .filter(note -> note.leavesVerdictOpen() && note.has(NotExamined.Cause.MISSING_REPLICAS))
        .toList();
  }

  private static boolean isLossOfSome(Finding finding) {
    return KindTable.of(finding).isLoss()
        && finding.kind() != FindingKind.MARKER_LOST_ON_ALL_REPLICAS
        && !KindTable.lacksBeginning(finding);
  }

  /** The finding that this replica has records which another one contradicts or will truncate. */
  public Optional<Finding> conflict() {
    return findings().filter(ComparedReplica::isConflict).findFirst();
  }

  /** The same about any replica, since this one lacks the records that only another has. */
  public Optional<Finding> conflictOfAny() {
    return conflict()
        .or(() -> partition.findings().stream().filter(ComparedReplica::isConflict).findFirst())
        .filter(any -> !isCorrect());
  }

  /** Whether the conflict is only that a later leader lacks the end of this replica. */
  public boolean hasOnlyCopy() {
    return Assessment.of(PartitionFacts.of(partition))
        .names(ReplicaState.ONLY_COPY)
        .contains(replica.name());
  }

  private static boolean isConflict(Finding finding) {
    return finding.kind() == FindingKind.CONFLICTING_RECORD;
  }

  /** Such a loss is no reason to prefer another replica. */
  public boolean lacksMarkerLikeAllOthers() {
    return findings()
        .anyMatch(finding -> finding.kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS);
  }

  /** The findings that others have records which compaction has removed from this replica. */
  public List<Finding> recordsElsewhere() {
    return partition.findings().stream()
        .filter(finding -> finding.kind() == FindingKind.UNEVEN_COMPACTION)
        .filter(finding ->
            finding.effects().stream()
                .anyMatch(effect -> effect.replicas().contains(replica.name())))
        .toList();
  }

  /** The offsets that look like compaction here, and that the other replicas show to be missing. */
  public List<Entry> missingOffsets() {
    return findings()
        .filter(
            finding -> finding.kind() == FindingKind.MISSING_SEGMENT && finding.replica() != null)
        .flatMap(finding -> finding.candidateOffsets().stream())
        .map(offsets ->
            new Entry(
                offsets,
                Location.OTHER_REPLICA,
                replica.directory(),
                Reason.MISSING,
                "the other replicas show that a segment is missing"))
        .toList();
  }

  /**
   * Settles the unverified gaps that an undamaged replica covers. If this log had lost the latest
   * record of a key there, the comparison would have a finding.
   */
  public Balance verified(Balance balance) {
    return findings().anyMatch(KindMeaning::asksWhoIsCorrect)
        ? balance
        : balance.with(
            entry -> entry.status() == Reason.Status.UNVERIFIED ? settled(entry) : entry);
  }

  private Entry settled(Entry gap) {
    return partition.replicas().stream()
        .filter(other -> !other.name().equals(replica.name()) && covers(other, gap))
        .findFirst()
        .map(other -> gap.because(Reason.COMPACTED, other.name() + " agrees"))
        .orElse(gap);
  }

  private static boolean covers(ReplicaSummary other, Entry gap) {
    return other.logStartOffset() != null
        && other.logEndOffset() != null
        && other.damagedBytes() == 0
        && other.logStartOffset() <= gap.offsets().first()
        && other.logEndOffset() > gap.offsets().last();
  }
}
