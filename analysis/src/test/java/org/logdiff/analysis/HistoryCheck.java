package org.logdiff.analysis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.BatchEncoding;
import org.logdiff.analysis.model.Consequence;
import org.logdiff.analysis.model.Loss;
import org.logdiff.analysis.model.LossKind;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.model.ModelTransaction;
import org.logdiff.analysis.model.Outcome;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.analysis.model.Visibility;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Verdict;

/** What the comparison says of a history's disks, held against what the model knows. */
final class HistoryCheck {
  private HistoryCheck() {}

  /** Writes the replicas as data directories and compares them. */
  static ComparisonReport compare(Aftermath aftermath) {
    return compare(aftermath, BatchEncoding.MAGIC_2);
  }

  /** As {@link #compare(Aftermath)}, with batches written otherwise. */
  static ComparisonReport compare(Aftermath aftermath, BatchEncoding encoding) {
    try (RamDirectory directory = new RamDirectory()) {
      List<Path> logDirs = ReplicaWriter.write(aftermath, directory.path(), encoding);
      return Comparison.run(
          ComparisonRequest.builder()
              .brokers(logDirs.stream().map(List::of).toList())
              .partitions(List.of(ReplicaWriter.PARTITION.toString()))
              .threads(1)
              .memoryBytes(1 << 20)
              .listedFindings(1000)
              .build(),
          Progress.NONE);
    }
  }

  /** False alarms and missed losses; empty if the report says just what is true. */
  static List<String> problems(Aftermath aftermath, ComparisonReport report) {
    return problems(aftermath, report, false);
  }

  /** With the metadata log, clean elections must not be taken for a {@link PossibleOutage}. */
  static List<String> problems(Aftermath aftermath, ComparisonReport report, boolean hasMetadata) {
    List<String> problems = new ArrayList<>(report.failures());
    if (report.partitions().size() != 1) {
      return problems;
    }
    // The model's cleaners come when the history says, which may be days late: that is no loss.
    List<Finding> findings =
        report.partitions().get(0).findings().stream()
            .filter(finding -> finding.kind() != FindingKind.STALLED_CLEANER)
            .filter(finding -> !isTrulyUneven(aftermath, finding))
            .filter(finding -> !isTrulyOpenOnAll(aftermath, finding))
            .toList();
    List<Loss> losses = new ArrayList<>(aftermath.truth().losses());
    losses.addAll(aftermath.truth().atRisk());
    for (Finding finding : findings) {
      if (losses.stream()
              .noneMatch(
                  loss -> isMet(aftermath, loss, finding) || isOtherCause(aftermath, loss, finding))
          && !isRiskOfReplicaBehind(aftermath, finding)
          && !isConsequence(aftermath, finding)) {
        problems.add("false alarm: " + text(finding));
      }
    }
    for (Loss loss : aftermath.truth().losses()) {
      boolean holdsOrphan = loss.orphanOffset() < aftermath.replica(loss.replica()).logEndOffset();
      boolean mustBeFound =
          holdsOrphan && !comesWithCatchUp(aftermath, loss) && isShown(loss.visibility());
      if (mustBeFound
          && findings.stream()
              .noneMatch(finding ->
                  isMet(aftermath, loss, finding)
                      || isOtherCause(aftermath, loss, finding)
                      || isOtherReadingOfKey(loss, finding))) {
        problems.add("missed: " + loss);
      }
    }
    findings.stream()
        .filter(finding ->
            finding.confidence() != Confidence.INFERRED && isOneOfSeveralReadings(finding))
        .forEach(finding -> problems.add("not so sure: " + text(finding)));
    problems.addAll(new EffectsCheck(aftermath).problems(findings));
    problems.addAll(new TrustCheck(aftermath).problems(report.partitions().get(0)));
    boolean isPolicyOpen =
        aftermath.replicas().stream().allMatch(replica -> replica.cleanerCheckpoint().isEmpty())
            && aftermath.replicas().stream()
                .flatMap(replica -> replica.records().stream())
                .anyMatch(record -> record.key() == null);
    boolean isOutageOpen =
        !hasMetadata
            && PossibleOutage.isOnlyDoubt(aftermath, report.partitions().get(0).notExamined());
    if (aftermath.truth().isHealthy()
        && report.verdict() != Verdict.CONSISTENT
        && !((isPolicyOpen || isOutageOpen) && report.verdict() == Verdict.UNDETERMINED)) {
      problems.add(
          "healthy, but " + report.verdict() + ": " + report.partitions().get(0).notExamined());
    }
    return problems;
  }

  /**
   * Whether another reading says that something else has happened, or on another replica. An end
   * that is certainly missing may be of either kind, and tombstones and other ends may have been
   * missed beside it.
   */
  private static boolean isOneOfSeveralReadings(Finding finding) {
    boolean isEndMissing = finding.kind() == FindingKind.LOST_END_MARKER;
    return Claim.of(finding)
        .filter(claim -> !(isEndMissing && isOfMarker(claim.kind())))
        .anyMatch(claim ->
            !Objects.equals(claim.replica(), finding.replica())
                || (claim.kind() != finding.kind()
                    && !((isEndMissing || isOfMarker(finding.kind()))
                        && claim.kind() == FindingKind.LOST_TOMBSTONE)));
  }

  static boolean isShown(Visibility visibility) {
    return visibility == Visibility.SHOWN || visibility == Visibility.KIND_OPEN;
  }

  /**
   * A key had two tombstones, and both would have deleted the value: the earlier one went with a
   * COMMIT that the replica missed, the later one it missed itself. One is enough to tell it by.
   */
  private static boolean isOtherCause(Aftermath aftermath, Loss loss, Finding finding) {
    if (!loss.kind().isOfTombstone()
        || !("kafka" + loss.replica()).equals(finding.replica())
        || finding.offset() == null) {
      return false;
    }
    Stream<ModelRecord> told =
        finding.kind() == FindingKind.LOST_COMMIT_MARKER
            ? trueEnds(aftermath, finding)
                .flatMap(transaction -> transaction.batches().stream())
                .flatMap(batch -> batch.records().stream())
            : aftermath.replicas().stream()
                .flatMap(replica -> replica.records().stream())
                .filter(record -> record.offset() == finding.offset())
                .filter(record -> finding.kind() == FindingKind.LOST_TOMBSTONE);
    return told.filter(record -> record.isTombstone() && loss.key().equals(record.key()))
        .anyMatch(r -> r.offset() > loss.orphanOffset() && r.offset() < loss.offset());
  }

  /**
   * Row "older value": where nobody shows the key gone, the loss is told of the replica with the
   * older value.
   */
  private static boolean isOtherReadingOfKey(Loss loss, Finding finding) {
    return finding.kind() == FindingKind.UNEXPLAINED_LOSS
        && finding.readings().stream().anyMatch(r -> r.kind() == FindingKind.LOST_TOMBSTONE)
        && finding.key().bytes().toString().equals(loss.key());
  }

  /**
   * The last snapshot may be of another outage than the one in which the record was lost. Only the
   * cluster's metadata, which the model does not write, tells; the finding names the assumption.
   */
  private static boolean isNarrowedBySnapshot(Finding finding) {
    return finding.hasAssumedPlace();
  }

  /**
   * A later record of the key, or its COMMIT, lies past the replica's log end: table 5.1 says
   * nothing is lost.
   */
  static boolean comesWithCatchUp(Aftermath aftermath, Loss loss) {
    if (!loss.kind().isOfTombstone()) {
      return false;
    }
    long end = aftermath.replica(loss.replica()).logEndOffset();
    return aftermath.replicas().stream()
            .flatMap(replica -> replica.batches().stream())
            .flatMap(batch -> batch.records().stream())
            .anyMatch(record -> record.offset() >= end && loss.key().equals(record.key()))
        || aftermath.transactions().stream()
            .filter(transaction -> transaction.outcome().equals(Optional.of(Outcome.COMMIT)))
            .filter(transaction -> transaction.endOffset().getAsLong() >= end)
            .flatMap(transaction -> transaction.batches().stream())
            .flatMap(batch -> batch.records().stream())
            .anyMatch(record -> record.offset() > loss.offset() && loss.key().equals(record.key()));
  }

  /**
   * The model knows which replicas were in sync and so could lead; the disks do not. A warning for
   * a replica that is behind is right if any other has removed what it needs.
   */
  private static boolean isRiskOfReplicaBehind(Aftermath aftermath, Finding finding) {
    boolean isRisk =
        finding.kind() == FindingKind.TOMBSTONE_AT_RISK
            || finding.kind() == FindingKind.MARKER_AT_RISK;
    long highest =
        aftermath.replicas().stream().mapToLong(ReplicaState::logEndOffset).max().orElseThrow();
    return isRisk
        && aftermath.replicas().stream()
            .anyMatch(replica ->
                ("kafka" + replica.nodeId()).equals(finding.replica())
                    && replica.logEndOffset() < highest);
  }

  /**
   * Nothing is left of the transaction of which the marker was lost, and the replica shows a wrong
   * record of the key: the marker must be named, or be one of the readings.
   */
  private static boolean isConsequence(Aftermath aftermath, Finding finding) {
    boolean isOwnTrue = finding.key() != null || isTrueEnd(aftermath, finding);
    return aftermath.truth().consequences().stream()
        .filter(c -> finding.key() == null || finding.key().bytes().toString().equals(c.key()))
        .anyMatch(c ->
            isTombstoneOf(aftermath, c, finding)
                || Claim.of(finding)
                    .filter(claim -> ("kafka" + c.replica()).equals(claim.replica()))
                    .anyMatch(claim ->
                        (isOwnTrue && isOfMarker(claim.kind()))
                            || namesMissedEnd(aftermath, claim)));
  }

  /**
   * The tombstone that the replica is said to lack is the one that went as aborted there, since it
   * had missed the COMMIT. Of that nothing may be left.
   */
  private static boolean isTombstoneOf(
      Aftermath aftermath, Consequence consequence, Finding finding) {
    boolean isNamed =
        finding.kind() == FindingKind.LOST_TOMBSTONE
            && ("kafka" + consequence.replica()).equals(finding.replica())
            && finding.candidateOffsets().stream()
                .anyMatch(range -> range.contains(consequence.trueOffset()));
    return isNamed
        || (finding.key() == null
            && Claim.of(finding)
                .filter(claim -> claim.kind() == FindingKind.LOST_TOMBSTONE)
                .filter(claim -> ("kafka" + consequence.replica()).equals(claim.replica()))
                .anyMatch(claim -> isOfKey(aftermath, consequence.key(), finding, claim)));
  }

  /** Whether a reading tells of an end that there was, by its producer and the place. */
  private static boolean namesMissedEnd(Aftermath aftermath, Claim claim) {
    return isOfMarker(claim.kind())
        && claim.faults().stream()
            .filter(fault -> fault.event() == LifeEvent.MISLED_CLEANER && !fault.place().isEmpty())
            .anyMatch(fault ->
                fault.producerId() == null
                    || hasEnd(
                        aftermath,
                        outcomeOf(claim.kind()),
                        fault.producerId(),
                        fault.place().get(0).last()));
  }

  private static boolean hasEnd(
      Aftermath aftermath, Outcome outcome, long producerId, long lastOffset) {
    return aftermath.transactions().stream()
        .filter(transaction -> transaction.outcome().equals(Optional.of(outcome)))
        .filter(transaction -> transaction.producerId() == producerId)
        .anyMatch(transaction -> transaction.endOffset().getAsLong() <= lastOffset);
  }

  private static Outcome outcomeOf(FindingKind kind) {
    return kind == FindingKind.LOST_COMMIT_MARKER ? Outcome.COMMIT : Outcome.ABORT;
  }

  private static boolean isTrueEnd(Aftermath aftermath, Finding finding) {
    return trueEnds(aftermath, finding).findAny().isPresent();
  }

  /** Transactions that ended as a finding says, where it says. */
  private static Stream<ModelTransaction> trueEnds(Aftermath aftermath, Finding finding) {
    Outcome outcome = outcomeOf(finding.kind());
    return aftermath.transactions().stream()
        .filter(transaction -> transaction.outcome().equals(Optional.of(outcome)))
        .filter(transaction -> finding.producerId() == transaction.producerId())
        .filter(transaction ->
            finding.candidateOffsets().stream()
                .anyMatch(range -> range.contains(transaction.endOffset().getAsLong())));
  }

  private static boolean isOfMarker(FindingKind kind) {
    return kind == FindingKind.LOST_ABORT_MARKER || kind == FindingKind.LOST_COMMIT_MARKER;
  }

  private static String text(Finding finding) {
    return finding.kind()
        + " on "
        + finding.replica()
        + " at "
        + finding.offset()
        + " "
        + finding.candidateOffsets()
        + " key "
        + finding.key()
        + " readings "
        + finding.readings()
        + ": "
        + finding.summary();
  }

  /** Whether a finding, or one of its readings, speaks of a loss. */
  private static boolean isMet(Aftermath aftermath, Loss loss, Finding finding) {
    return Claim.of(finding)
        .filter(claim -> ("kafka" + loss.replica()).equals(claim.replica()))
        .filter(claim -> isOfKey(aftermath, loss.key(), finding, claim))
        .anyMatch(claim -> isMet(loss, finding, claim.kind()));
  }

  /** Whether a value of a key is among those that a reading about lost tombstones names. */
  private static boolean isOfKey(Aftermath aftermath, String key, Finding finding, Claim claim) {
    List<Long> offsets =
        claim.faults().stream()
            .flatMap(fault -> fault.records().stream())
            .map(OffsetRange::first)
            .toList();
    if (key == null
        || finding.key() != null
        || claim.kind() != FindingKind.LOST_TOMBSTONE
        || offsets.isEmpty()) {
      return true;
    }

    return aftermath.replicas().stream()
        .flatMap(replica -> replica.records().stream())
        .anyMatch(r -> key.equals(r.key()) && offsets.contains(r.offset()));
  }

  private static boolean isMet(Loss loss, Finding finding, FindingKind kind) {
    // The candidates are those of the finding's own kind; another reading may lie elsewhere.
    boolean isPlace =
        finding.candidateOffsets().isEmpty()
            || kind != finding.kind()
            || finding.kind() == FindingKind.UNEXPLAINED_LOSS
            || isNarrowedBySnapshot(finding)
            || loss.allOffsets().stream()
                .anyMatch(offset ->
                    finding.candidateOffsets().stream().anyMatch(r -> r.contains(offset)));
    boolean isOfKind =
        switch (kind) {
          case LOST_TOMBSTONE, TOMBSTONE_GONE_BEFORE_CATCH_UP, TOMBSTONE_AT_RISK ->
              loss.kind().isOfTombstone()
                  && (finding.key() == null || finding.key().bytes().toString().equals(loss.key()));
          case LOST_ABORT_MARKER ->
              loss.kind() == LossKind.LOST_ABORT
                  || loss.kind() == LossKind.MARKER_GONE_BEFORE_CATCH_UP;
          case LOST_COMMIT_MARKER ->
              loss.kind() == LossKind.LOST_COMMIT
                  || loss.kind() == LossKind.MARKER_GONE_BEFORE_CATCH_UP;
          case LOST_END_MARKER, MARKER_GONE_BEFORE_CATCH_UP, MARKER_AT_RISK ->
              !loss.kind().isOfTombstone();
          default -> false;
        };
    return isOfKind && isPlace;
  }

  /** UnevenCompactionLawTest checks the policy and the counts. */
  private static boolean isTrulyUneven(Aftermath aftermath, Finding finding) {
    return finding.kind() == FindingKind.UNEVEN_COMPACTION
        && aftermath.replicas().stream()
                .filter(replica -> replica.covers(finding.offset()))
                .map(replica ->
                    replica.records().stream()
                        .anyMatch(record -> record.offset() == finding.offset()))
                .distinct()
                .count()
            == 2;
  }

  /** The model's transactions have no timeout. */
  private static boolean isTrulyOpenOnAll(Aftermath aftermath, Finding finding) {
    if (finding.kind() != FindingKind.OPEN_ON_ALL_REPLICAS) {
      return false;
    }
    long stable =
        aftermath.replicas().stream().mapToLong(ReplicaState::lastStableOffset).max().orElseThrow();
    // A transaction whose first batch is gone begins below the last stable offset.
    return stable == finding.offset()
        || aftermath.replicas().stream()
            .filter(replica -> replica.lastStableOffset() == stable && finding.offset() < stable)
            .flatMap(replica -> replica.snapshots().values().stream().flatMap(List::stream))
            .anyMatch(
                entry -> entry.currentTxnFirstOffset().equals(OptionalLong.of(finding.offset())));
  }
}
