package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.diagnosis.compare.scan.RecordGaps;
import org.logdiff.analysis.diagnosis.transaction.MissedEnd;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionLedger;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.report.OffsetRange;

/** What can have been at the offsets where no replica has a record any more. */
public final class UnseenRecords {
  private static final int CANDIDATES = 1000;

  /**
   * So many ends of one producer are held against the outages for a key. Any further one counts as
   * possible, so that the work does not grow with keys times transactions.
   */
  private static final int ENDS_TRIED = 32;

  private final TransactionLedger ledger;
  private final List<ReplicaRange> ranges;
  private final RecordGaps gaps;
  private final TransactionUse use;
  private final Map<ProducerEvent.Kind, List<List<MissedEnd>>> missedEnds =
      new EnumMap<>(ProducerEvent.Kind.class);

  /** By kind and replica. */
  private final Map<List<Object>, Map<Long, List<MissedEnd>>> byProducer = new HashMap<>();

  /** Of those, the producers that can have had a record which is gone everywhere. */
  private final Map<List<Object>, List<List<MissedEnd>>> withRoom = new HashMap<>();

  private final long highestEndOffset;

  UnseenRecords(
      TransactionLedger ledger, List<ReplicaRange> ranges, RecordGaps gaps, TransactionUse use) {
    this.use = use;
    highestEndOffset = ranges.stream().mapToLong(ReplicaRange::end).max().orElse(0);
    this.ledger = ledger;
    this.ranges = ranges;
    this.gaps = gaps;
  }

  /** Whether no replica shows what is at one of some offsets: any key can be there. */
  boolean mayHoldUnknownRecord(OffsetRange offsets) {
    return !gaps.within(offsets.first(), offsets.last(), 1).isEmpty();
  }

  /** Whether a tombstone above an offset can have been anywhere. */
  public boolean hidesTombstone(long offset) {
    return !gaps.within(offset + 1, highestEndOffset - 1, 1).isEmpty();
  }

  /** How many offsets above one, within a replica's log, hold no record on any; exact up to two. */
  public long missingAbove(long offset, int replica) {
    return gaps.within(offset + 1, ranges.get(replica).end() - 1, 2).ranges().stream()
        .mapToLong(OffsetRange::count)
        .sum();
  }

  /**
   * The lowest offset above another at which the ABORT of a transaction can have been of which
   * nobody has anything left; empty if a replica's log has no room for a tombstone, that ABORT and
   * a later COMMIT.
   */
  public OptionalLong placeOfUnseenAbort(long offset, int replica) {
    long[] first =
        gaps.within(offset + 1, ranges.get(replica).end() - 1, 3).ranges().stream()
            .flatMapToLong(gap -> LongStream.rangeClosed(gap.first(), gap.last()).limit(3))
            .toArray();
    return first.length < 3 ? OptionalLong.empty() : OptionalLong.of(first[1]);
  }

  /**
   * Whether a tombstone above an offset must have lain within a replica's log: there is a gap for
   * it, and none past the log's end, where a replica that is behind has only not received it yet.
   */
  public boolean hasLostWithin(int replica, long offset) {
    long end = ranges.get(replica).end();

    return !gaps.within(offset + 1, end - 1, 1).isEmpty()
        && gaps.within(end, highestEndOffset - 1, 1).isEmpty();
  }

  /**
   * Ends of a kind that a replica may have missed, one for each producer, of transactions that can
   * have had a tombstone above an offset: one that is listed, or one that no replica has any more.
   *
   * @param records that others still have; their ends come first, since they take less for granted
   * @param most that are looked for
   */
  List<MissedEnd> missedEnds(
      ProducerEvent.Kind kind,
      int replica,
      long offset,
      List<KeyRecord> records,
      Predicate<MissedEnd> isPossible,
      int most) {
    if (use == TransactionUse.NO_TOMBSTONES) {
      return List.of();
    }
    Map<Long, List<MissedEnd>> all =
        byProducer.computeIfAbsent(
            List.of(kind, replica),
            any ->
                missedEnds(kind, replica).stream()
                    .collect(
                        Collectors.groupingBy(
                            MissedEnd::producerId, LinkedHashMap::new, Collectors.toList())));
    Map<Long, MissedEnd> found = new LinkedHashMap<>();
    for (KeyRecord record : records) {
      if (record.offset() > offset && found.size() < most) {
        endAround(all.getOrDefault(record.producerId(), List.of()), record)
            .filter(isPossible)
            .ifPresent(missed -> found.put(missed.producerId(), missed));
      }
    }
    List<List<MissedEnd>> producers =
        !hidesTombstone(offset)
            ? List.of()
            : withRoom.computeIfAbsent(
                List.of(kind, replica),
                any ->
                    all.values().stream()
                        .filter(ends -> ends.stream().anyMatch(missed -> hasRoom(missed, -1)))
                        .toList());
    for (List<MissedEnd> ofProducer : producers) {
      if (ofProducer.get(0).before() <= offset + 1 || found.size() == most) {
        break;
      }
      firstWithRoom(ofProducer, offset, isPossible)
          .ifPresent(missed -> found.putIfAbsent(missed.producerId(), missed.withRecordGone()));
    }
    return List.copyOf(found.values());
  }

  private Optional<MissedEnd> firstWithRoom(
      List<MissedEnd> ofProducer, long offset, Predicate<MissedEnd> isPossible) {
    int tried = 0;
    for (MissedEnd missed : MissedEnd.above(ofProducer, offset + 1)) {
      if (hasRoom(missed, offset) && (tried++ == ENDS_TRIED || isPossible.test(missed))) {
        return Optional.of(missed);
      }
    }
    return Optional.empty();
  }

  /**
   * All ABORTs that a replica may have missed, of transactions that can have had a record above an
   * offset which no replica has any more. Empty if there are too many to try them all.
   */
  List<MissedEnd> everyMissedAbort(int replica, long offset, Predicate<MissedEnd> isPossible) {
    List<MissedEnd> above =
        MissedEnd.above(missedEnds(ProducerEvent.Kind.ABORT, replica), offset + 1);
    return above.size() > CANDIDATES
        ? List.of()
        : above.stream()
            .filter(missed -> hasRoom(missed, offset))
            .filter(isPossible)
            .map(MissedEnd::withRecordGone)
            .toList();
  }

  /** All ends of a kind that a replica may have missed, the highest first. */
  private List<MissedEnd> missedEnds(ProducerEvent.Kind kind, int replica) {
    return missedEnds.computeIfAbsent(kind, ledger::missedEnds).get(replica);
  }

  /** An end of whose transaction a record can be. */
  private static Optional<MissedEnd> endAround(List<MissedEnd> highestFirst, KeyRecord record) {
    return MissedEnd.above(highestFirst, record.offset()).stream()
        .filter(missed -> missed.canHaveEnded(record.producerId(), record.offset()))
        .findFirst();
  }

  /**
   * Whether a record above an offset that nobody has any more can have been in an end's
   * transaction.
   */
  private boolean hasRoom(MissedEnd missed, long offset) {
    long after = Math.max(offset, missed.after());
    // For a record, and the end of its transaction.
    if (missed.isEndGone() && !ledger.gapsBetween(after, missed.before(), 2).haveRoomFor(2)) {
      return false;
    }
    return !gaps.within(after + 1, missed.before() - 1, 1).isEmpty();
  }
}
