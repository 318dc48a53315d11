package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.evidence.KeySignature.Committed;
import org.logdiff.analysis.diagnosis.compare.evidence.KeySignature.Particular;
import org.logdiff.analysis.diagnosis.compare.evidence.KeySignature.SegmentEnd;
import org.logdiff.analysis.diagnosis.compare.evidence.KeySignature.Transaction;
import org.logdiff.analysis.diagnosis.compare.evidence.KeySignature.Uncontested;
import org.logdiff.analysis.diagnosis.compare.evidence.KeySignature.Without;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.diagnosis.compare.scan.RecordGaps;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.RecentAnswers;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Makes the {@link KeySignature} of a key from its records. A rule that asks a new question about a
 * record must add that question here, which {@code LossLawTest} checks.
 */
final class RecordTraits {
  /** The rules ask for room for a tombstone, an ABORT and a COMMIT at most. */
  private static final int GAPS_ASKED_FOR = 3;

  private final List<Replica> replicas;
  private final List<ReplicaRange> ranges;
  private final PartitionTransactions transactions;

  /** The offsets at which a log begins, ends, or is hidden by damage. */
  private final long[] rangeBounds;

  /**
   * Those, and the offsets of elections, restarts, {@link LackedRuns} and {@link CleanableSince},
   * with the last gaps below each.
   */
  private final long[] zoneBounds;

  private final UncontestedCommits uncontested;
  private final AnswersByBatch<Transaction> recentTransactions;
  private final RecentAnswers<Map.Entry<TransactionPart, Boolean>, Transaction> recentParts =
      new RecentAnswers<>(asked -> traitsOf(asked.getKey(), asked.getValue()));

  /** By replica and segment: the offset after the last batch, or 0 until that is asked for. */
  private final long[][] segmentEnds;

  /** By replica. Signatures that share these objects are quick to compare. */
  private final SegmentEnd[] latestEnds;

  private final BatchLocator locator = new BatchLocator();

  RecordTraits(
      PartitionContext context,
      PartitionTransactions transactions,
      UncontestedCommits uncontested,
      RecordGaps gaps,
      Outages outages,
      LackedRuns runs,
      int keys) {
    recentTransactions = new AnswersByBatch<>(keys, this::findTransaction);
    replicas = context.replicas();
    ranges = context.ranges();
    this.transactions = transactions;
    rangeBounds = ranges.stream().flatMapToLong(RecordTraits::bounds).sorted().distinct().toArray();
    zoneBounds =
        Stream.of(
                LongStream.of(rangeBounds),
                LongStream.of(context.lastStableOffsets()),
                replicas.stream().flatMapToLong(RecordTraits::events),
                loggedBounds(context),
                outages.cleanableBounds(),
                runs.bounds(),
                segmentsAround(rangeBounds))
            .flatMapToLong(each -> each)
            .flatMap(bound ->
                LongStream.concat(
                    LongStream.of(bound),
                    gaps.lastBelow(bound, GAPS_ASKED_FOR).stream().mapToLong(OffsetRange::first)))
            .sorted()
            .distinct()
            .toArray();
    this.uncontested = uncontested;
    latestEnds = new SegmentEnd[replicas.size()];
    segmentEnds =
        replicas.stream()
            .map(replica -> new long[replica.segments().size()])
            .toArray(long[][]::new);
  }

  private static LongStream bounds(ReplicaRange range) {
    return LongStream.concat(
        LongStream.of(range.start(), range.end()),
        range.unknown().stream()
            .flatMapToLong(
                hidden -> LongStream.of(hidden.first(), hidden.last(), hidden.last() + 1)));
  }

  private static LongStream loggedBounds(PartitionContext context) {
    return IntStream.range(0, context.replicas().size())
        .boxed()
        .flatMap(r -> context.loggedAbsences(r).stream())
        .flatMap(lines -> lines.dated().stream())
        .flatMapToLong(absence -> LongStream.of(absence.firstOffset(), absence.endOffset()))
        .filter(offset -> offset > 0 && offset < Long.MAX_VALUE);
  }

  private static LongStream events(Replica replica) {
    return Stream.of(
            replica.cleanedTo().stream(),
            replica.leaderEpochs().entries().stream().mapToLong(LeaderEpochs.Entry::startOffset),
            replica.snapshots().stream()
                .mapToLong(Replica.SnapshotAt::offset)
                .filter(offset -> !replica.isSegmentBase(offset)))
        .flatMapToLong(each -> each);
  }

  /** A value that only a damaged segment has is doubted, wherever it lies in that segment. */
  private LongStream segmentsAround(long[] offsets) {
    return IntStream.range(0, replicas.size())
        .filter(r -> !ranges.get(r).unknown().isEmpty())
        .mapToObj(replicas::get)
        .flatMapToLong(replica ->
            LongStream.of(offsets)
                .mapToInt(replica::segmentOf)
                .flatMap(segment ->
                    IntStream.range(
                        Math.max(0, segment - 1), Math.min(replica.segments().size(), segment + 2)))
                .mapToLong(segment -> replica.segments().get(segment).baseOffset()));
  }

  /**
   * A key's records without those that cannot matter, the latest first. A record cannot matter if
   * the next one supersedes it on each replica that has it, whatever became of any transaction.
   */
  List<KeyRecord> relevant(List<KeyRecord> history) {
    if (history.size() <= 1) {
      return history;
    }
    List<KeyRecord> kept = new ArrayList<>(history.size());
    for (int i = history.size() - 1; i >= 0; i--) {
      if (kept.isEmpty() || !isSuperseded(history.get(i), kept.get(kept.size() - 1))) {
        kept.add(history.get(i));
      }
    }
    return kept;
  }

  private boolean isSuperseded(KeyRecord record, KeyRecord next) {
    return (record.mask() & ~next.mask()) == 0
        && (!record.isTombstone() || next.isTombstone())
        && record.isTransactional() == next.isTransactional()
        && rank(rangeBounds, record.offset()) == rank(rangeBounds, next.offset())
        && (!record.isTransactional()
            || (transactionOf(record) instanceof Committed
                && transactionOf(next) instanceof Committed));
  }

  /**
   * @param relevant see {@link #relevant}
   * @param deletedTombstoneOffset of a tombstone that only a deleted segment has; -1 for none
   */
  KeySignature signatureOf(List<KeyRecord> relevant, long deletedTombstoneOffset)
      throws IOException {
    List<KeySignature.OfRecord> records = new ArrayList<>(relevant.size());
    for (KeyRecord record : relevant) {
      records.add(of(record, deletedTombstoneOffset));
    }
    return new KeySignature(records);
  }

  private KeySignature.OfRecord of(KeyRecord record, long deletedTombstoneOffset)
      throws IOException {
    List<SegmentEnd> betweenSegments = new ArrayList<>(replicas.size());
    for (int r = 0; r < replicas.size(); r++) {
      if (!record.isOn(r) && !record.isTombstone() && ranges.get(r).covers(record.offset())) {
        int segment = replicas.get(r).segmentOf(record.offset());
        if (record.offset() >= endOf(r, segment)) {
          betweenSegments.add(segmentEnd(r, segment));
        }
      }
    }
    return new KeySignature.OfRecord(
        record.mask(),
        record.isTombstone(),
        record.isTransactional() ? transactionOf(record) : Without.TRANSACTION,
        zoneOf(record.offset()),
        betweenSegments,
        deletedTombstoneOffset > record.offset()
            ? zoneOf(deletedTombstoneOffset)
            : KeySignature.NO_ZONE);
  }

  private SegmentEnd segmentEnd(int r, int segment) {
    if (latestEnds[r] == null || latestEnds[r].segment() != segment) {
      latestEnds[r] = new SegmentEnd(r, segment);
    }
    return latestEnds[r];
  }

  /** Numbers the stretches of the log that no bound divides. */
  private int zoneOf(long offset) {
    return rank(zoneBounds, offset);
  }

  /** How many of the bounds are at or below an offset. */
  private static int rank(long[] bounds, long offset) {
    return Math.abs(Arrays.binarySearch(bounds, offset) + 1);
  }

  private long endOf(int r, int segment) throws IOException {
    List<Segment> segments = replicas.get(r).segments();
    if (segment + 1 == segments.size()) {
      return Long.MAX_VALUE;
    }
    if (segmentEnds[r][segment] == 0) {
      long baseOffset = segments.get(segment).baseOffset();
      long low = baseOffset;
      long high = segments.get(segment + 1).baseOffset();
      while (low < high) {
        long middle = (low + high) >>> 1;
        Optional<BatchLocator.Located> batch =
            locator.firstEndingAtOrAbove(replicas.get(r), middle);
        if (batch.isPresent() && batch.get().segment().baseOffset() == baseOffset) {
          low = batch.get().header().lastOffset() + 1;
        } else {
          high = middle;
        }
      }
      segmentEnds[r][segment] = low == 0 ? -1 : low;
    }
    return segmentEnds[r][segment];
  }

  private Transaction transactionOf(KeyRecord record) {
    return recentTransactions.of(record);
  }

  private Transaction findTransaction(KeyRecord record) {
    return transactions
        .ledger()
        .partOf(record.producerId(), record.batchBaseOffset())
        .map(part -> recentParts.to(Map.entry(part, record.isTombstone())))
        .orElse(Without.LEDGER_ENTRY);
  }

  private Transaction traitsOf(TransactionPart part, boolean isOfTombstone) {
    if (uncontested.contains(part)) {
      return new Uncontested(committed(part, isOfTombstone), part.decision().isPresent());
    }
    return isUndisputed(part)
        ? committed(part, isOfTombstone)
        : new Particular(part.producerId(), part.firstOffset());
  }

  private boolean isUndisputed(TransactionPart part) {
    return transactions.of(part.producerId(), part.firstOffset()) == Outcomes.Outcome.COMMITTED
        && !uncontested.hasTraceAgainst(part);
  }

  private Committed committed(TransactionPart part, boolean isOfTombstone) {
    Optional<TransactionEnd> end = transactions.endOf(part);
    long endOffset = end.map(TransactionEnd::offset).orElse(part.lastOffset());
    int endingWithCommit = 0;
    int abortedLater = 0;
    for (int r = 0; r < replicas.size(); r++) {
      if (transactions.endsOtherwise(r, part, false)) {
        endingWithCommit |= 1 << r;
      } else if (isOfTombstone
          && transactions.ledger().possibleAbortOn(r, part, endOffset).isPresent()) {
        abortedLater |= 1 << r;
      }
    }
    return new Committed(
        part.holders(),
        end.map(TransactionEnd::fullMask).orElse(0),
        endingWithCommit,
        abortedLater);
  }
}
