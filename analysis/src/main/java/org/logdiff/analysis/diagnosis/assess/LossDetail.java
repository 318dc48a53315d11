package org.logdiff.analysis.diagnosis.assess;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.format.Bytes;

/**
 * What identifies the tombstone or transaction marker that a finding calls missing. A slim copy
 * does not store it, because the transactional id and the keys are private.
 *
 * @param possible the offsets that it can have had, before any assumption narrows them; null if
 *     those are the finding's own candidates
 * @param written when it was probably written; null if unknown
 * @param transactionalId of the marker's producer; null for a tombstone, or if unknown
 * @param keys those that a marker's transaction wrote or, if its records are gone, those that are
 *     wrong because of the loss; null for a tombstone, or if unknown
 * @param decidedMs when the coordinator decided the outcome, by its clock; null if unknown
 * @param firstLedMs when the replica first became the leader after its outage; null if the evidence
 *     shows no such time
 * @param indexEntries of each replica; empty unless some replica has an entry for the transaction
 * @param ledMs the earliest time after the loss at which the evidence shows the replica as the
 *     leader, even if the outage or earlier elections are unknown; null if there is none
 */
public record LossDetail(
    Offsets possible,
    Period written,
    String transactionalId,
    Keys keys,
    Long decidedMs,
    Long firstLedMs,
    List<IndexEntry> indexEntries,
    Long ledMs,
    RemovedValues removedValues) {
  public static final LossDetail NONE =
      new LossDetail(
          null, null, null, null, null, null, List.of(), null, new RemovedValues(List.of(), true));

  /**
   * The committed values that the replica's own cleaner has removed because it lacks the marker,
   * and that another replica still serves.
   *
   * @param areAll false if there may be more
   */
  public record RemovedValues(List<Long> offsets, boolean areAll) {}

  /**
   * An entry of a replica's .txnindex files.
   *
   * @param aborted from the entry's first offset to its ABORT marker; null if no entry was found
   */
  public record IndexEntry(String replica, OffsetRange aborted) {}

  /**
   * Candidate offsets.
   *
   * @param span from the lowest to the highest
   * @param count how many offsets of the span are candidates
   * @param isCountExact false if the count is only an upper bound
   */
  public record Offsets(OffsetRange span, long count, boolean isCountExact) {
    /** Those of a finding's lost record, before any assumption narrows them; empty if unknown. */
    public static Optional<Offsets> possibleFor(Finding finding) {
      return Optional.ofNullable(finding.detail().loss().possible())
          .or(() ->
              Optional.ofNullable(of(new CandidateOffsets(finding.candidateOffsets(), false))));
    }

    /** Null if there are no candidates. */
    public static Offsets of(CandidateOffsets candidates) {
      List<OffsetRange> ranges = candidates.ranges();
      return ranges.isEmpty()
          ? null
          : new Offsets(
              new OffsetRange(ranges.get(0).first(), ranges.get(ranges.size() - 1).last()),
              ranges.stream().mapToLong(OffsetRange::count).sum(),
              !candidates.isCut());
    }
  }

  /** Both ends are inclusive, and are milliseconds since the epoch. */
  public record Period(long fromMs, long untilMs) {
    /** From the earliest time to the latest; empty if any period is null. */
    public static Optional<Period> span(List<Period> periods) {
      return periods.stream().anyMatch(Objects::isNull)
          ? Optional.empty()
          : periods.stream()
              .reduce((one, other) ->
                  new Period(
                      Math.min(one.fromMs, other.fromMs), Math.max(one.untilMs, other.untilMs)));
    }
  }

  /**
   * Distinct keys.
   *
   * @param examples the first few
   * @param isCountExact false if the count is only a lower bound
   * @param digest the {@link KeyListDigest} of all the keys; null if it is not known
   * @param shared those that other transactions with a lost marker wrote too; null if that is not
   *     known
   * @param writtenKeys those of each record on each replica, if all replicas lack the marker; else
   *     empty
   */
  public record Keys(
      List<KeyEvidence> examples,
      long count,
      boolean isCountExact,
      String digest,
      SharedKeys shared,
      List<KeyEvidence> writtenKeys) {
    public static final int MOST_EXAMPLES = 3;

    public Keys(List<KeyEvidence> examples, long count, boolean isCountExact, String digest) {
      this(examples, count, isCountExact, digest, null, List.of());
    }

    public Keys with(List<KeyEvidence> written) {
      return new Keys(examples, count, isCountExact, digest, shared, written);
    }

    /** Counts the distinct keys, and keeps the first few. */
    public static Keys of(Stream<Bytes> keys, boolean areAll) {
      List<Bytes> distinct = keys.distinct().toList();
      return new Keys(
          distinct.stream().limit(MOST_EXAMPLES).map(KeyEvidence::new).toList(),
          distinct.size(),
          areAll,
          areAll ? KeyListDigest.of(distinct) : null);
    }
  }

  /**
   * The deleted value, or the first to the last record of the transaction; empty if none is left.
   */
  public static Optional<OffsetRange> recordsOf(Finding finding) {
    return finding.fault() == null || finding.detail().marker().isTransactionGone()
        ? Optional.empty()
        : span(finding.fault().records().stream());
  }

  /** From the lowest offset to the highest. */
  public static Optional<OffsetRange> span(Stream<OffsetRange> ranges) {
    return ranges.reduce((one, other) ->
        new OffsetRange(Math.min(one.first(), other.first()), Math.max(one.last(), other.last())));
  }

  public static LossDetail among(CandidateOffsets possible) {
    return new LossDetail(
        Offsets.of(possible), null, null, null, null, null, List.of(), null, NONE.removedValues);
  }

  public LossDetail writtenAt(TimelineEntry time) {
    long untilMs = Objects.requireNonNullElse(time.untilMs(), time.fromMs());
    return changed(copy -> copy.written = new Period(time.fromMs(), untilMs));
  }

  public LossDetail decidedAt(OptionalLong ms) {
    return ms.isEmpty() ? this : changed(copy -> copy.decidedMs = ms.getAsLong());
  }

  public LossDetail ledAt(Long firstMs, Long knownMs) {
    return changed(copy -> {
      copy.firstLedMs = firstMs;
      copy.ledMs = knownMs;
    });
  }

  public LossDetail with(RemovedValues values) {
    return changed(copy -> copy.removedValues = values);
  }

  public LossDetail withIndexEntries(List<IndexEntry> entries) {
    return changed(copy -> copy.indexEntries = entries);
  }

  public LossDetail withTransactionalId(String id) {
    return changed(copy -> copy.transactionalId = id);
  }

  public LossDetail with(Keys others) {
    return changed(copy -> copy.keys = others);
  }

  /** Whether a finding's timeline has one outage, and no other outage can be the cause. */
  public static boolean hasOnlyOneOutage(Finding finding) {
    return !finding.detail().outage().mayBeOther()
        && !finding.detail().marker().isCompleteBeforeOutages()
        && finding.timeline().stream().filter(TimelineEntry::isAbsence).count() == 1;
  }

  private LossDetail changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return copy.build();
  }

  /** The components that a copy can replace. It takes the others from this record. */
  private final class Copy {
    Period written = LossDetail.this.written;
    String transactionalId = LossDetail.this.transactionalId;
    Keys keys = LossDetail.this.keys;
    Long decidedMs = LossDetail.this.decidedMs;
    Long firstLedMs = LossDetail.this.firstLedMs;
    List<IndexEntry> indexEntries = LossDetail.this.indexEntries;
    Long ledMs = LossDetail.this.ledMs;
    RemovedValues removedValues = LossDetail.this.removedValues;

    LossDetail build() {
      return new LossDetail(
          possible,
          written,
          transactionalId,
          keys,
          decidedMs,
          firstLedMs,
          indexEntries,
          ledMs,
          removedValues);
    }
  }
}
