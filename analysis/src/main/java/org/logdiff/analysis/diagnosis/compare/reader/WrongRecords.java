package org.logdiff.analysis.diagnosis.compare.reader;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.TimelineEntry;

/**
 * The records that consumers get wrongly, or do not get, because of one finding.
 *
 * @param batches the first of them, by offset
 * @param sources other nodes that may have served them wrongly before the replica copied the log
 * @param wrongFromMs before this all of these served them rightly
 * @param surelyWrongFromMs from this on the replica served them wrongly
 * @param isByRecordTimestamps whether {@code wrongFromMs} rests on producers' timestamps alone
 * @param isReplicaStillBehind whether the replica's log ends below the missing record. It has not
 *     been in the ISR since that was written, and so has served nothing wrongly yet
 */
record WrongRecords(
    Finding finding,
    Integer nodeId,
    List<OffsetRange> batches,
    Set<Integer> sources,
    long wrongFromMs,
    long surelyWrongFromMs,
    boolean isByRecordTimestamps,
    boolean isReplicaStillBehind) {
  /** A dead follower stays in the ISR for up to 1.5 times replica.lag.time.max.ms. */
  private static final long LEAVES_ISR_WITHIN_MS = 45_000;

  /**
   * Empty if the finding is about no such records, or if consumers are stuck before them.
   *
   * @param events of the partition, by the cluster's metadata
   */
  static Optional<WrongRecords> of(
      Finding finding, ReplicaSummary replica, List<PartitionEvent> events) {
    List<OffsetRange> batches = batches(finding, replica);
    if (batches.isEmpty()) {
      return Optional.empty();
    }
    List<TimelineEntry> byBrokers =
        finding.timeline().stream().filter(entry -> isByBrokers(entry, finding)).toList();
    List<TimelineEntry> times = byBrokers.isEmpty() ? finding.timeline() : byBrokers;
    Optional<TimelineEntry> written =
        finding.timeline().stream().filter(entry -> !entry.isAbsence()).findFirst();
    long writtenMs = written.map(TimelineEntry::fromMs).orElse(0L);
    long firstMs = times.stream().mapToLong(TimelineEntry::fromMs).min().orElse(0);
    boolean mayBeCopied =
        replica.nodeId() != null
            && ((finding.fault() != null && finding.fault().event() == LifeEvent.MADE_ANEW)
                || (written.isPresent() && isAwayOnlyAfter(finding, endMs(written.get())))
                || CopySources.isAssignedAfter(replica.nodeId(), writtenMs, events));
    Set<Integer> sources =
        mayBeCopied ? CopySources.of(replica.nodeId(), writtenMs, events) : Set.of();
    return Optional.of(
        new WrongRecords(
            finding,
            replica.nodeId(),
            batches,
            sources,
            sources.isEmpty() ? firstMs : Math.min(writtenMs, firstMs),
            byBrokers.stream().mapToLong(WrongRecords::endMs).max().orElse(Long.MAX_VALUE),
            byBrokers.isEmpty(),
            finding.kind() == FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP
                && finding.candidateOffsets().stream()
                    .allMatch(range -> range.first() >= replica.logEndOffset())));
  }

  /**
   * Whether an entry tells the time of the fault by the clock of a controller or a coordinator. The
   * timestamp of a tombstone, like those around a gap, is whatever its producer has set.
   */
  private static boolean isByBrokers(TimelineEntry entry, Finding finding) {
    if (entry.isAbsence()) {
      return true;
    }
    boolean isOfMarker = finding.key() == null;
    boolean hasAbsence = finding.timeline().stream().anyMatch(TimelineEntry::isAbsence);
    return isOfMarker
        && (entry.rule() == null
            ? entry.confidence() == Confidence.OBSERVED
            : !hasAbsence && entry == finding.timeline().get(0));
  }

  /** Whether a group that committed an offset at some time did so before the fault. */
  boolean isBeforeFault(long committedOffset, long atMs) {
    boolean isPastMissingRecord =
        finding.candidateOffsets().stream().allMatch(range -> range.last() < committedOffset);
    return atMs < wrongFromMs && !(isByRecordTimestamps && isPastMissingRecord);
  }

  /** Empty as above. */
  static List<OffsetRange> batches(Finding finding, ReplicaSummary replica) {
    List<OffsetRange> records = finding.fault() == null ? List.of() : finding.fault().records();
    KindTable kind = KindTable.of(finding);
    return switch (kind.lack()) {
      case TOMBSTONE -> kind.isLoss() ? records : List.of();
      case COMMIT, ABORT, ANY_MARKER ->
          kind.meaning() == KindMeaning.MISSED
                  && !finding.detail().marker().hidesOnlyObsoleteRecords()
              ? records.stream().filter(data -> data.first() < replica.lastStableOffset()).toList()
              : List.of();
      case RECORDS -> finding.candidateOffsets();
      case NONE -> List.of();
    };
  }

  /** A directory that was moved away and copied again shows as no more than an absence. */
  private static boolean isAwayOnlyAfter(Finding finding, long writtenMs) {
    return finding.timeline().stream()
        .filter(TimelineEntry::isAbsence)
        .allMatch(absence -> absence.fromMs() - LEAVES_ISR_WITHIN_MS > writtenMs);
  }

  private static long endMs(TimelineEntry entry) {
    return Objects.requireNonNullElse(entry.untilMs(), entry.fromMs());
  }

  /**
   * When the replica returned and its leader no longer had the missing record, by the controller's
   * clock; {@link Long#MAX_VALUE} if that is unknown or still to come.
   */
  long returnedMs() {
    return finding.timeline().stream()
        .filter(TimelineEntry::isAbsence)
        .mapToLong(absence -> Objects.requireNonNullElse(absence.untilMs(), Long.MAX_VALUE))
        .max()
        .orElse(Long.MAX_VALUE);
  }

  /** No consumer can have got the records before this time; {@link Long#MAX_VALUE} if not yet. */
  long servedFromMs() {
    return isReplicaStillBehind
        ? Long.MAX_VALUE
        : finding.timeline().stream()
            .filter(entry -> entry.isAbsence() && sources.isEmpty())
            .mapToLong(absence -> Objects.requireNonNullElse(absence.untilMs(), Long.MAX_VALUE))
            .min()
            .orElse(wrongFromMs);
  }

  /** The value of another key of the same loss. */
  WrongRecords at(long offset) {
    return new WrongRecords(
        finding,
        nodeId,
        List.of(new OffsetRange(offset, offset)),
        sources,
        wrongFromMs,
        surelyWrongFromMs,
        isByRecordTimestamps,
        isReplicaStillBehind);
  }

  long firstOffset() {
    return batches.get(0).first();
  }

  /** Whether a position comes only from getting one of them. */
  boolean leadsTo(long position) {
    return (finding.kind() == FindingKind.LOST_TOMBSTONE
            || finding.kind() == FindingKind.LOST_ABORT_MARKER)
        && batches.stream().anyMatch(batch -> batch.contains(position - 1));
  }

  String inWords() {
    return switch (KindTable.of(finding).lack()) {
          case TOMBSTONE -> "the deleted value at offset ";
          case ABORT -> "the aborted records from offset ";
          case COMMIT -> "the committed records from offset ";
          case RECORDS -> "the missing records from offset ";
          case ANY_MARKER, NONE -> "the transaction from offset ";
        }
        + firstOffset();
  }
}
