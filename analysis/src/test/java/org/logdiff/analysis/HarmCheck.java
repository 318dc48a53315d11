package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.Consequence;
import org.logdiff.analysis.model.ConsumerView;
import org.logdiff.analysis.model.InternalEntries;
import org.logdiff.analysis.model.IsolationLevel;
import org.logdiff.analysis.model.Loss;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.model.Outcome;
import org.logdiff.analysis.model.ProducerEntry;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.model.Truth;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;

/**
 * Whether somebody who does what a report says would harm good data, and whether it passes over a
 * loss. What it leaves open harms nobody. Judges by kinds, replicas, offsets and keys alone.
 */
final class HarmCheck {

  /** What can be wrong with an answer. */
  enum Harm {
    /** An error says that a replica is at fault which lacks nothing. */
    BLAMES_SOUND,
    /** Likewise, though another reading of the same finding lays it to one that is wrong. */
    BLAMES_SOUND_FIRST,
    /** An error where nothing is wrong on any replica. */
    FALSE_ALARM,
    /** A replica is called right, and so a source to rebuild from, which lacks what others have. */
    TRUSTS_WRONG,
    /** A key is to be deleted that lives. */
    DELETES_LIVING_KEY,
    /** A loss that the disks show, and no finding, reading or doubt names that replica. */
    SILENT
  }

  private final Aftermath aftermath;
  private final Truth truth;
  private final Set<String> wrong = new TreeSet<>();

  /** What replicas lack although the disks show that another has it, or had. */
  private final Map<String, List<Object>> lacks = new TreeMap<>();

  HarmCheck(Aftermath aftermath) {
    this.aftermath = aftermath;
    this.truth = aftermath.truth();
    Stream.of(truth.losses(), truth.atRisk())
        .flatMap(List::stream)
        .forEach(loss -> wrong.add(name(loss.replica())));
    truth.consequences().forEach(consequence -> wrong.add(name(consequence.replica())));
    truth.parted().forEach(replica -> wrong.add(name(replica)));
    truth.losses().stream().filter(this::isShown).forEach(loss -> lacks(loss.replica(), loss));
    truth.consequences().stream()
        .filter(this::isShown)
        .forEach(each -> lacks(each.replica(), each));
  }

  private void lacks(int nodeId, Object lack) {
    lacks.computeIfAbsent(name(nodeId), any -> new ArrayList<>()).add(lack);
  }

  /** The replicas that a report has to name. */
  Set<String> lacking() {
    return lacks.keySet();
  }

  /** Whether it is away, and all that it lacks is still on another that is away too. */
  boolean mayStillCatchUp(String replica) {
    return lacks.get(replica).stream()
        .allMatch(lack ->
            lack instanceof Loss loss
                && loss.offset() >= aftermath.replica(loss.replica()).logEndOffset()
                && aftermath.replicas().stream()
                    .filter(other -> !truth.parted().contains(other.nodeId()))
                    .anyMatch(other -> holds(other, loss.offset())));
  }

  private static boolean holds(ReplicaState replica, long offset) {
    return replica.records().stream().anyMatch(record -> record.offset() == offset)
        || replica.batches().stream()
            .anyMatch(batch -> batch.baseOffset() == offset && batch.marker().isPresent());
  }

  /** Those in sync with which nothing is wrong. */
  List<String> sound() {
    return aftermath.replicas().stream()
        .filter(ReplicaState::inSync)
        .map(replica -> name(replica.nodeId()))
        .filter(replica -> !wrong.contains(replica))
        .toList();
  }

  /** For something that the history does not tell. */
  void alsoWrong(String replica) {
    wrong.add(replica);
  }

  /** Which sort of life it was, and whether the report lets somebody repair it. */
  String answer(ComparisonReport report) {
    if (lacks.isEmpty()) {
      return truth.isHealthy() ? "healthy" : "with nothing that the disks show for sure";
    }
    return report.partitions().stream()
            .anyMatch(partition -> DeadEnd.of(this, partition).isPresent())
        ? "with losses, a dead end"
        : "with losses, answered";
  }

  /** Empty if the report does no harm and is not silent. */
  List<String> problems(ComparisonReport report) {
    List<String> problems = new ArrayList<>(report.failures());
    report.partitions().forEach(partition -> addProblems(partition, problems));
    if (!problems.isEmpty()) {
      problems.add("in truth: " + truth);
      report
          .partitions()
          .forEach(partition ->
              problems.add(
                  "said: " + ComparedHistory.findings(partition) + " " + partition.notExamined()));
    }
    return problems;
  }

  /** Of each problem the harm, and the kind of the finding or of what is lacking. */
  Set<String> kindsOfProblems(ComparisonReport report) {
    List<String> problems = new ArrayList<>();
    report.failures().forEach(failure -> problems.add("the comparison failed"));
    report.partitions().forEach(partition -> addProblems(partition, problems));
    return problems.stream()
        .map(problem -> problem.split(" on ", 2)[0])
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void addProblems(PartitionReport partition, List<String> problems) {
    for (Finding finding : partition.findings()) {
      if (finding.severity() != Severity.ERROR) {
        continue;
      }
      if (finding.kind() == FindingKind.ONLY_COPY) {
        if (!isOnlyOnThoseAway(finding.offset())) {
          problems.add(Harm.FALSE_ALARM + ": " + text(finding));
        }
      } else if (finding.kind() == FindingKind.MISSING_BEGINNING) {
        if (!lacksServedBeginning(finding)) {
          problems.add(Harm.FALSE_ALARM + ": " + text(finding));
        }
      } else if (wrong.isEmpty()) {
        problems.add(Harm.FALSE_ALARM + ": " + text(finding));
      } else if (blames(finding) && !wrong.contains(finding.replica())) {
        boolean isOpen = Claim.of(finding).map(Claim::replica).anyMatch(wrong::contains);
        problems.add((isOpen ? Harm.BLAMES_SOUND_FIRST : Harm.BLAMES_SOUND) + ": " + text(finding));
      }
    }
    for (String replica : Planned.truthful(partition)) {
      lacks
          .getOrDefault(replica, List.of())
          .forEach(lack -> problems.add(Harm.TRUSTS_WRONG + ": " + text(lack)));
    }
    for (Finding deletion : Planned.assessmentOf(partition).deletedKeys()) {
      if (truth.livingKeys().contains(InternalEntries.keyText(deletion.key().bytes()))) {
        problems.add(Harm.DELETES_LIVING_KEY + ": " + text(deletion));
      }
    }
    unnamed(partition).forEach(lack -> problems.add(Harm.SILENT + ": " + text(lack)));
  }

  /** The losses and consequences of the replicas that the report does not name. */
  List<Object> unnamed(ComparisonReport report) {
    return report.partitions().stream().flatMap(this::unnamed).toList();
  }

  private Stream<Object> unnamed(PartitionReport partition) {
    return lacks.entrySet().stream()
        .filter(each -> !isNamed(each.getKey(), partition))
        .flatMap(each -> each.getValue().stream());
  }

  private static boolean isNamed(String replica, PartitionReport partition) {
    return Stream.concat(
            partition.findings().stream()
                .filter(finding -> finding.severity() != Severity.INFO)
                .filter(finding -> finding.kind() != FindingKind.STALLED_CLEANER)
                .flatMap(Claim::of)
                .map(Claim::replica),
            partition.notExamined().stream()
                .filter(NotExamined::leavesVerdictOpen)
                .map(NotExamined::replica))
        .anyMatch(replica::equals);
  }

  /** ElectionLawTest checks that the settings keep those records. */
  private boolean lacksServedBeginning(Finding finding) {
    long start =
        aftermath
            .replica(Integer.parseInt(finding.replica().replace("kafka", "")))
            .logStartOffset();
    return aftermath.replicas().stream()
        .filter(ReplicaState::inSync)
        .flatMap(replica -> replica.records().stream())
        .anyMatch(record -> record.offset() < start && record.value() != null);
  }

  private boolean isOnlyOnThoseAway(long offset) {
    return aftermath.replicas().stream()
        .noneMatch(replica -> replica.inSync() && replica.covers(offset));
  }

  /** Two records that contradict each other are told of one of them, and blame neither. */
  static boolean blames(Finding finding) {
    return finding.replica() != null
        && finding.kind() != FindingKind.CONFLICTING_RECORD
        && finding.kind() != FindingKind.POSSIBLY_COMMITTED_TAIL;
  }

  private boolean isShown(Loss loss) {
    return (HistoryCheck.isShown(loss.visibility()) || isServed(loss) || isStuck(loss))
        && loss.orphanOffset() < aftermath.replica(loss.replica()).logEndOffset()
        && !HistoryCheck.comesWithCatchUp(aftermath, loss);
  }

  /** Whether consumers end up with a deleted or aborted value, and on a sound replica do not. */
  private boolean isServed(Loss loss) {
    ReplicaState replica = aftermath.replica(loss.replica());
    List<ModelRecord> orphans =
        loss.kind().isOfTombstone()
            ? replica.records().stream().filter(r -> r.offset() == loss.orphanOffset()).toList()
            : loss.transaction().stream()
                .filter(transaction -> transaction.outcome().orElseThrow() == Outcome.ABORT)
                .flatMap(transaction -> transaction.batches().stream())
                .flatMap(batch -> batch.records().stream())
                .filter(record -> record.key() != null)
                .toList();
    return orphans.stream()
        .filter(orphan -> Objects.equals(latest(replica, orphan.key()), orphan.offset()))
        .anyMatch(orphan ->
            soundPast(loss)
                .filter(other -> other.covers(orphan.offset()))
                .map(ReplicaState::records)
                .anyMatch(records ->
                    records.stream()
                        .noneMatch(record ->
                            orphan.key().equals(record.key())
                                && record.offset() >= orphan.offset())));
  }

  /** Whether its last snapshot has the transaction open past its end, and a sound one's has not. */
  private boolean isStuck(Loss loss) {
    Map.Entry<Long, List<ProducerEntry>> snapshot =
        aftermath.replica(loss.replica()).snapshots().lastEntry();
    return loss.transaction().isPresent()
        && !isReleasedSoon(loss)
        && snapshot != null
        && snapshot.getKey() == aftermath.replica(loss.replica()).logEndOffset()
        && snapshot.getKey() > loss.offset()
        && snapshot.getValue().stream()
            .flatMapToLong(producer -> producer.currentTxnFirstOffset().stream())
            .anyMatch(first -> first == loss.transaction().get().firstOffset())
        && soundPast(loss).anyMatch(other -> other.snapshots().containsKey(snapshot.getKey()));
  }

  /**
   * The producer's next marker ends whatever it has open: that of its running transaction, or one
   * that the replica has still to fetch. And a replica that ends below the log start is emptied.
   */
  private boolean isReleasedSoon(Loss loss) {
    long producerId = loss.transaction().orElseThrow().producerId();
    long end = aftermath.replica(loss.replica()).logEndOffset();
    List<ReplicaState> inSync = aftermath.replicas().stream().filter(ReplicaState::inSync).toList();
    return aftermath.transactions().stream()
            .anyMatch(each ->
                each.isOpen() && each.producerId() == producerId && !each.batches().isEmpty())
        || inSync.stream().allMatch(replica -> replica.logStartOffset() > end)
        || inSync.stream()
            .flatMap(replica -> replica.batches().stream())
            .anyMatch(batch ->
                batch.baseOffset() >= end
                    && batch.marker().isPresent()
                    && batch.producerId() == producerId);
  }

  private Stream<ReplicaState> soundPast(Loss loss) {
    return aftermath.replicas().stream()
        .filter(other -> !wrong.contains(name(other.nodeId())))
        .filter(other -> other.lastStableOffset() > loss.offset());
  }

  /** Whether consumers get another record of the key from a replica that is right. */
  private boolean isShown(Consequence consequence) {
    return !comesWithCatchUp(consequence)
        && aftermath.replicas().stream()
            .filter(replica -> replica.covers(consequence.trueOffset()))
            .filter(replica -> !isWrong(replica, consequence.key()))
            .filter(replica -> !truth.parted().contains(replica.nodeId()))
            .anyMatch(replica ->
                !Objects.equals(
                    latest(replica, consequence.key()),
                    latest(aftermath.replica(consequence.replica()), consequence.key())));
  }

  /** A later record of the key, or its COMMIT, lies past the log end of a replica that is away. */
  private boolean comesWithCatchUp(Consequence consequence) {
    long end = aftermath.replica(consequence.replica()).logEndOffset();
    return aftermath.replicas().stream()
        .filter(replica -> replica.inSync() || !truth.parted().contains(replica.nodeId()))
        .flatMap(replica -> replica.records().stream())
        .anyMatch(record ->
            consequence.key().equals(record.key())
                && record.offset() > consequence.trueOffset()
                && (record.offset() >= end || isCommittedFrom(record, end)));
  }

  private boolean isCommittedFrom(ModelRecord record, long offset) {
    return aftermath.transactions().stream()
        .filter(each ->
            each.outcome().equals(Optional.of(Outcome.COMMIT))
                && each.endOffset().orElseThrow() >= offset)
        .flatMap(each -> each.batches().stream())
        .anyMatch(batch -> batch.records().contains(record));
  }

  private boolean isWrong(ReplicaState replica, String key) {
    return truth.consequences().stream()
        .anyMatch(other -> other.replica() == replica.nodeId() && key.equals(other.key()));
  }

  /** The offset of the record that consumers get last of a key; null if none or a tombstone. */
  private static Long latest(ReplicaState replica, String key) {
    return ConsumerView.of(replica, IsolationLevel.READ_COMMITTED).stream()
        .filter(record -> key.equals(record.key()))
        .reduce((earlier, later) -> later)
        .filter(record -> !record.isTombstone())
        .map(ModelRecord::offset)
        .orElse(null);
  }

  private static String name(int nodeId) {
    return "kafka" + nodeId;
  }

  private static String text(Object lack) {
    return lack instanceof Consequence consequence
        ? "a wrong record of a key on " + consequence.replica() + ", " + consequence
        : lack.toString();
  }

  private static String text(Finding finding) {
    return finding.kind().id()
        + " on "
        + finding.replica()
        + " at "
        + finding.candidateOffsets()
        + ": "
        + finding.summary();
  }
}
