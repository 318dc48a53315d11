package org.logdiff.analysis.diagnosis.compare.scan;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.logdiff.analysis.diagnosis.check.core.IndexedBatches;
import org.logdiff.analysis.diagnosis.transaction.EventTable;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvents;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.KeyNotes;
import org.logdiff.analysis.evidence.replica.key.NoteWriter;
import org.logdiff.analysis.evidence.replica.key.TouchedKeyFilter;
import org.logdiff.analysis.evidence.replica.walk.Alignment;
import org.logdiff.analysis.evidence.replica.walk.AlignmentListener;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.evidence.replica.walk.ReplicaCursor;
import org.logdiff.format.Damage;
import org.logdiff.format.DamageKind;
import org.logdiff.format.FormatLimits;
import org.logdiff.format.batch.SegmentCursor;

/**
 * The first pass over one chunk: which keys are touched by a difference, where replicas contradict
 * each other, what is damaged, and the batches that concern transactions.
 */
public final class DifferenceScan implements AlignmentListener {
  /** What is listed per chunk and replica; more of a kind is counted. */
  private static final int LISTED = 256;

  /** Gaps told apart per chunk; they could hide an end marker. */
  private static final int GAPS_KEPT = 1 << 18;

  private final KeyNotes notes;
  private final NoteWriter keys;
  private final EarlyNoting early;
  private final int replicaCount;

  /** The last offset that is left to {@link LeftRecordsScan}; MIN_VALUE for none. */
  long lastLeftOffset = Long.MIN_VALUE;

  /** Whether the current batch is decoded only because of {@link EarlyNoting}. */
  private boolean isOnlyNoted;

  /** See {@link Survey#hasUnequalRecords}. */
  boolean hasUnequalRecords;

  /** See {@link Survey#hasAmbiguousNotes}. */
  boolean hasAmbiguousNotes;

  final ProducerEvents events;

  /** Null in a further pass. */
  final IndexedBatches indexed;

  /** See {@link Survey#lackedTransactional}. */
  final ProducerEvents lackedTransactional;

  boolean lacksNonTransactional;

  /** The batch that was noted last as lacked: its replica and base offset. */
  private int lackedOf = -1;

  private long lackedAt;

  final List<DamagedSpan> damages = new ArrayList<>();
  final List<UnreadSpan> unread = new ArrayList<>();
  final Conflicts conflicts = new Conflicts();
  final long[] damagedBytes;
  final long[] damagedSpans;

  /** Per replica: offsets that damage, or a format that is not decoded, hides. */
  final OffsetRanges[] unknown;

  /** Per replica: offsets that it covers and lacks while another has a record there. */
  final OffsetRanges[] lacking;

  /** Of these, where the record has no key: no broker takes such into a compacted topic. */
  final OffsetRanges[] lackingKeyless;

  /** Offsets that no replica has; batches only. */
  final OffsetRanges nobody = OffsetRanges.coveringAll(GAPS_KEPT);

  /** Replicas on which a batch shows that a cleaner, here or elsewhere, has rewritten it. */
  int cleanedMask;

  /** By replica; 0 without one. */
  final long[] latestHorizonsMs = new long[Integer.SIZE];

  /** The lowest offset where p's batch has a lower leader epoch than q's lineage gives it. */
  final long[][] partedAt;

  final LonelyBatches lonely = new LonelyBatches();

  /** Per replica. */
  final EpochOrder[] epochOrder;

  /**
   * Per replica: another one whose current batch was found to have the same producer, sequences and
   * leader epoch, which then holds for all their records; -1 for none.
   */
  private final int[] agreeingBatchOf;

  private final UnsureOffsets unsure;
  private long firstOffset = Long.MIN_VALUE;
  private long nextOffset = Long.MIN_VALUE;

  /**
   * @param tables gives empty ones, and sees to it that they are closed
   */
  DifferenceScan(
      List<Replica> replicas,
      KeyNotes notes,
      EarlyNoting early,
      Supplier<EventTable> tables,
      IndexedBatches indexed) {
    this.indexed = indexed;
    events = new ProducerEvents(tables.get());
    lackedTransactional = new ProducerEvents(tables.get());
    this.notes = notes;
    this.early = early;
    keys = new NoteWriter(notes, TouchedKeyFilter.NONE);
    replicaCount = replicas.size();
    agreeingBatchOf = new int[replicaCount];
    damagedBytes = new long[replicaCount];
    damagedSpans = new long[replicaCount];
    unknown = new OffsetRanges[replicaCount];
    unsure = new UnsureOffsets(unknown);
    lacking = new OffsetRanges[replicaCount];
    lackingKeyless = new OffsetRanges[replicaCount];
    partedAt = new long[replicaCount][replicaCount];
    epochOrder = new EpochOrder[replicaCount];
    for (int r = 0; r < replicaCount; r++) {
      unknown[r] = OffsetRanges.coveringAll(LISTED);
      lacking[r] = OffsetRanges.firstOf(LISTED);
      lackingKeyless[r] = OffsetRanges.firstOf(LISTED);
      epochOrder[r] = new EpochOrder(r, replicas.get(r).leaderEpochs());
      java.util.Arrays.fill(partedAt[r], Long.MAX_VALUE);
    }
  }

  /** A damaged stretch of one file. */
  public record DamagedSpan(
      int replica,
      java.nio.file.Path file,
      Damage damage,
      boolean reachesEnd,
      long expectedOffset) {}

  /** A stretch that is intact and was not decoded. */
  public record UnreadSpan(
      int replica, java.nio.file.Path file, long position, long length, String why) {}

  @Override
  public void batch(int mask, ReplicaCursor first, Alignment alignment) {
    SegmentCursor batch = first.span();
    unsure.batch(mask, batch.baseOffset());
    if (unsure.sure(mask) != 0) {
      events.add(mask, first);
    }

    long base = batch.baseOffset();
    long last = batch.lastOffset();

    if (nextOffset != Long.MIN_VALUE && base > nextOffset) {
      nobody.add(nextOffset, base - 1);
    }
    if (firstOffset == Long.MIN_VALUE) {
      firstOffset = base;
    }
    nextOffset = Math.max(nextOffset, last + 1);
    if (!batch.isControl() && batch.recordsCount() <= batch.lastOffsetDelta()) {
      cleanedMask |= mask;
    }
    if (batch.hasDeleteHorizon()) {
      cleanedMask |= mask;
      long horizonMs = batch.header().deleteHorizonMs().orElse(0);
      for (int left = mask; left != 0; left &= left - 1) {
        int r = Integer.numberOfTrailingZeros(left);
        latestHorizonsMs[r] = Math.max(latestHorizonsMs[r], horizonMs);
      }
    }
    for (int r = 0; r < replicaCount; r++) {
      agreeingBatchOf[r] = -1;
      if ((mask & 1 << r) != 0) {
        epochOrder[r].add(batch);
        if (indexed != null) {
          indexed.add(alignment.cursor(r));
        }
      }
    }
    int lackingMask = alignment.lacking(mask | alignment.standingAt(base), base);
    if (lackingMask != 0) {
      noteParting(mask, lackingMask, base, batch.partitionLeaderEpoch(), alignment);
    }
    int withoutMask =
        lackingMask | endingBelow(base, alignment) | onAnotherBatch(mask, batch, alignment);
    if (withoutMask != 0 && LonelyBatches.tellsBatchesApart(batch)) {
      lonely.add(mask, withoutMask, batch);
    }
  }

  /** A batch without records can lie on top of another replica's, and no record contradicts it. */
  private static int onAnotherBatch(int mask, SegmentCursor batch, Alignment alignment) {
    int others = 0;
    for (int rest =
            batch.recordsCount() == 0 ? alignment.standingAt(batch.baseOffset()) & ~mask : 0;
        rest != 0;
        rest &= rest - 1) {
      SegmentCursor other = alignment.cursor(Integer.numberOfTrailingZeros(rest)).span();
      if (other.baseOffset() != batch.baseOffset()
          || LonelyBatches.origin(other) != LonelyBatches.origin(batch)) {
        others |= Integer.lowestOneBit(rest);
      }
    }
    return others;
  }

  /** A damaged base offset may point beyond all logs; one that is merely next is that of a log. */
  private static int endingBelow(long offset, Alignment alignment) {
    int mask = 0;
    for (int r = 0; r < alignment.replicas().size(); r++) {
      if (alignment.replicas().get(r).logEndOffset() < offset) {
        mask |= 1 << r;
      }
    }
    return mask;
  }

  /** Base offset of the chunk's first batch; MIN_VALUE without any. */
  long firstOffset() {
    return firstOffset;
  }

  /** The offset after the chunk's last batch; MIN_VALUE without any. */
  long nextOffset() {
    return nextOffset;
  }

  private void noteParting(int mask, int lackingMask, long base, int epoch, Alignment alignment) {
    if (epoch < 0) {
      return;
    }
    for (int q = 0; q < replicaCount; q++) {
      if ((lackingMask & 1 << q) == 0) {
        continue;
      }
      int lineage = alignment.replicas().get(q).leaderEpochs().epochAt(base).orElse(-1);
      for (int p = 0; p < replicaCount && lineage > epoch; p++) {
        if ((mask & 1 << p) != 0) {
          partedAt[p][q] = Math.min(partedAt[p][q], base);
        }
      }
    }
  }

  @Override
  public boolean takesSameContentAsEqual() {
    return true;
  }

  /** What is noted of a batch changes with its fields only; but transactions want each. */
  @Override
  public boolean isContentWithLastAlike(ReplicaCursor first) {
    return !first.span().isTransactional() && !notesAll();
  }

  private boolean notesAll() {
    return early.isOn() && notes.isKept();
  }

  @Override
  public void alikeTo(ReplicaCursor last) {
    lastLeftOffset = Math.max(lastLeftOffset, last.span().lastOffset());
    nextOffset = last.span().nextOffset();
    for (EpochOrder order : epochOrder) {
      order.add(last.span());
    }
    if (indexed != null) {
      indexed.addUpTo(last.span());
    }
  }

  @Override
  public boolean wantsRecordsOf(int mask, ReplicaCursor first, Alignment alignment) {
    isOnlyNoted = !isLackedBySome(mask, first, alignment);
    if (!isOnlyNoted) {
      return true;
    }
    if (!hasData(first.span())) {
      return false;
    }
    if (notesAll()) {
      return true;
    }
    lastLeftOffset = Math.max(lastLeftOffset, first.span().lastOffset());
    return false;
  }

  /** The findings must not depend on when the early noting has begun. */
  @Override
  public boolean wantsTrouble() {
    return !isOnlyNoted;
  }

  static boolean hasData(SegmentCursor batch) {
    return !batch.isControl() && batch.recordsCount() > 0;
  }

  /** Of a batch that is equal on all replicas that have it. */
  public static boolean isLackedBySome(int mask, ReplicaCursor first, Alignment alignment) {
    SegmentCursor batch = first.span();
    return alignment.lacking(mask, batch.baseOffset()) != 0
        || alignment.lacking(mask, batch.lastOffset()) != 0;
  }

  @Override
  public void record(long offset, int mask, boolean areEqualBytes, Alignment alignment) {
    int lowest = Alignment.lowestOf(mask);
    if (areEqualBytes && isOnlyNoted) {
      noteKey(mask, 0, alignment.cursor(lowest));
      return;
    }
    boolean agree =
        areEqualBytes
            || mask == 1 << lowest
            || (compare(offset, unsure.sure(mask), alignment) && unsure.sure(mask) == mask);
    hasUnequalRecords |= !agree;
    int lackingMask = alignment.lacking(mask, offset);
    if (lackingMask == 0 && !notes.isKept()) {
      return;
    }
    ReplicaCursor first = alignment.cursor(lowest);
    if (lackingMask != 0) {
      noteLacking(offset, lackingMask, !first.records().hasKey() && !first.span().isControl());
    }
    if (agree) {
      noteKey(mask, lackingMask, first);
      return;
    }
    for (int rest = mask; rest != 0; ) {
      int agreeing = alignment.agreeingWithFirst(rest);
      hasAmbiguousNotes |= !isOneRecord(agreeing, alignment);
      noteKey(agreeing, lackingMask, alignment.cursor(Alignment.lowestOf(rest)));
      rest &= ~agreeing;
    }
  }

  private static boolean isOneRecord(int mask, Alignment alignment) {
    ReplicaCursor first = alignment.cursor(Alignment.lowestOf(mask));
    for (int rest = mask & mask - 1; rest != 0; rest &= rest - 1) {
      ReplicaCursor other = alignment.cursor(Alignment.lowestOf(rest));
      if (!first.records().hasSameContent(other.records())
          || !areNotedAlike(first.span(), other.span())) {
        return false;
      }
    }
    return true;
  }

  private static boolean areNotedAlike(SegmentCursor x, SegmentCursor y) {
    return x.isControl() == y.isControl()
        && x.isTransactional() == y.isTransactional()
        && (!x.isTransactional()
            || (x.producerId() == y.producerId() && x.lastOffset() == y.lastOffset()));
  }

  private void noteKey(int mask, int lackingMask, ReplicaCursor first) {
    if (first.span().isControl() || !first.records().hasKey()) {
      return;
    }
    if (lackingMask != 0) {
      noteLackedBatch(mask, first);
    }
    keys.write(first, mask, lackingMask != 0);
  }

  private void noteLackedBatch(int mask, ReplicaCursor first) {
    if (lackedOf != first.number() || lackedAt != first.span().baseOffset()) {
      lackedOf = first.number();
      lackedAt = first.span().baseOffset();
      early.lacked(first, notes);
      if (first.span().isTransactional()) {
        lackedTransactional.add(mask, first);
      } else {
        lacksNonTransactional = true;
      }
    }
  }

  private void noteLacking(long offset, int lackingMask, boolean isKeyless) {
    for (int r = 0; r < replicaCount; r++) {
      if ((lackingMask & 1 << r) != 0) {
        lacking[r].add(offset, offset);
        if (isKeyless) {
          lackingKeyless[r].add(offset, offset);
        }
      }
    }
  }

  /** Notes conflicts, and tells whether the records have the same content on all. */
  private boolean compare(long offset, int mask, Alignment alignment) {
    boolean areAllSame = true;
    int first = Alignment.lowestOf(mask);
    for (int r = first + 1; r < replicaCount; r++) {
      if ((mask & 1 << r) == 0) {
        continue;
      }
      ReplicaCursor a = alignment.cursor(first);
      ReplicaCursor b = alignment.cursor(r);
      boolean isSame = a.records().hasSameContent(b.records());
      if (isSame && agreeingBatchOf[r] == first) {
        continue;
      }
      isSame &= a.span().isLegacy() || b.span().isLegacy() || hasSameProducer(a, b);
      hasAmbiguousNotes |= isSame && !areNotedAlike(a.span(), b.span());
      if (isSame && hasSameEpoch(a.span(), b.span())) {
        agreeingBatchOf[r] = first;
      } else {
        areAllSame &= isSame;
        conflicts.add(
            new Conflicts.Conflict(
                offset,
                first,
                r,
                a.span().partitionLeaderEpoch(),
                b.span().partitionLeaderEpoch(),
                isSame));
      }
    }
    return areAllSame;
  }

  /** Magic 0 and 1 have no leader epoch. */
  private static boolean hasSameEpoch(SegmentCursor x, SegmentCursor y) {
    return x.isLegacy() || y.isLegacy() || x.partitionLeaderEpoch() == y.partitionLeaderEpoch();
  }

  /** Of magic 2; magic 0 and 1 know no producer. */
  private static boolean hasSameProducer(ReplicaCursor a, ReplicaCursor b) {
    SegmentCursor x = a.span();
    SegmentCursor y = b.span();
    return x.producerId() == y.producerId()
        && x.producerEpoch() == y.producerEpoch()
        && a.records().sequence() == b.records().sequence()
        && x.isTransactional() == y.isTransactional()
        && x.isControl() == y.isControl();
  }

  @Override
  public void span(ReplicaCursor cursor) {
    SegmentCursor span = cursor.span();
    int r = cursor.number();
    switch (span.kind()) {
      case DAMAGED -> {
        if (span.damage().kind() == DamageKind.ORDER) {
          unsure.outOfOrder(r);
        }
        damagedBytes[r] += span.length();
        damagedSpans[r]++;
        if (damages.size() < LISTED) {
          boolean reachesEnd =
              span.position() + span.length() == span.file().sizeBytes()
                  && cursor.segment()
                      == cursor.replica().segments().get(cursor.replica().segments().size() - 1);
          damages.add(
              new DamagedSpan(
                  r, span.file().path(), span.damage(), reachesEnd, span.expectedOffset()));
        }
      }
      case OVERSIZED -> addUnread(cursor, "too large to load into memory");
      case UNRECOGNISED -> addUnread(cursor, "an unknown magic byte");
      case PREALLOCATED, BATCH -> {}
    }
  }

  private void addUnread(ReplicaCursor cursor, String why) {
    if (unread.size() < LISTED) {
      SegmentCursor span = cursor.span();
      unread.add(
          new UnreadSpan(cursor.number(), span.file().path(), span.position(), span.length(), why));
    }
  }

  @Override
  public void unknown(int replica, long first, long last) {
    unsure.endBefore(1 << replica, first);
    if (first <= last) {
      unknown[replica].add(first, last);
    }
  }

  @Override
  public void undecodable(ReplicaCursor cursor, String trouble) {
    Optional<String> excess = FormatLimits.excess(trouble);
    if (excess.isPresent()) {
      addUnread(cursor, excess.get());
      return;
    }
    int r = cursor.number();
    SegmentCursor batch = cursor.span();
    damagedBytes[r] += batch.length();
    damagedSpans[r]++;
    if (damages.size() < LISTED) {
      damages.add(
          new DamagedSpan(
              r,
              batch.file().path(),
              new Damage(
                  DamageKind.PAYLOAD,
                  "records",
                  batch.position(),
                  batch.length(),
                  trouble,
                  batch.recordsCount() + " records"),
              false,
              batch.baseOffset()));
    }
  }

  @Override
  public void end() {
    unsure.endBefore(-1, nextOffset);
    keys.flush();
  }
}
