package org.logdiff.analysis.evidence.replica.walk;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.format.DamageKind;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/**
 * Walks all replicas of a chunk in lockstep by offset. Batches of equal bytes are told as one and
 * not decoded; where bytes differ, records are merged by offset, unless a quicker look shows that
 * they all say the same. One alignment serves one thread.
 */
public final class Alignment {
  private static final long NONE = Long.MIN_VALUE;

  private final List<Replica> replicas;
  private final ReplicaCursor[] cursors;
  private final int allMask;

  /** Per replica: within which offsets it covers the log; end exclusive. */
  private final long[] logStart;

  private final long[] logEnd;

  /** Base and last offset of the batch each replica stands on; MAX_VALUE at the chunk's end. */
  private final long[] baseOffset;

  private final long[] lastOffset;

  /** From where on damage hides what a replica holds, up to its current batch; or NONE. */
  private final long[] unknownFrom;

  /** Per replica: where those offsets end, at its next batch at the latest. */
  private final long[] unknownEnd;

  /** Offset of the record each replica stands on within a region; MAX_VALUE without one. */
  private final long[] recordOffset;

  /** From where on the current batch could not be decoded; or NONE. */
  private final long[] undecodableFrom;

  private AlignmentListener listener;

  Alignment(List<Replica> replicas) {
    this.replicas = replicas;
    int n = replicas.size();
    allMask = (1 << n) - 1;
    cursors = new ReplicaCursor[n];
    for (int r = 0; r < n; r++) {
      cursors[r] = new ReplicaCursor(r, replicas.get(r));
    }
    logStart = replicas.stream().mapToLong(Replica::logStartOffset).toArray();
    logEnd = replicas.stream().mapToLong(Replica::logEndOffset).toArray();
    baseOffset = new long[n];
    lastOffset = new long[n];
    unknownFrom = new long[n];
    unknownEnd = new long[n];
    recordOffset = new long[n];
    undecodableFrom = new long[n];
  }

  /** Walks a chunk. */
  void walk(Chunk chunk, AlignmentListener to) throws IOException {
    listener = to;
    Arrays.fill(recordOffset, Long.MAX_VALUE);
    Arrays.fill(undecodableFrom, NONE);
    for (int r = 0; r < cursors.length; r++) {
      cursors[r].open(chunk.from().get(r), chunk.to().get(r));
      advance(r);
    }
    while (true) {
      long offset = lowest(baseOffset);
      if (offset == Long.MAX_VALUE || listener.isDoneAt(offset)) {
        listener.end();
        return;
      }
      int mask = maskAt(baseOffset, offset);
      if (isEqualEverywhere(mask)) {
        equalBatches(mask);
      } else if (listener.takesSameContentAsEqual() && isSameContentEverywhere(mask)) {
        sameContent(mask);
      } else {
        region(mask);
      }
    }
  }

  /** Whether the chunk before can be walked by itself, as far as the start of this one shows. */
  boolean startsAsPlanned() {
    return Arrays.stream(cursors).allMatch(ReplicaCursor::startsAsPlanned);
  }

  /** Whether the chunk after can be walked by itself, as far as the end of this one shows. */
  boolean endsAsPlanned() {
    return Arrays.stream(cursors).allMatch(ReplicaCursor::endsAsPlanned);
  }

  public List<Replica> replicas() {
    return replicas;
  }

  public ReplicaCursor cursor(int replica) {
    return cursors[replica];
  }

  /** The lowest replica of a mask; 32 for none. Quicker than the JDK's in a short run. */
  public static int lowestOf(int mask) {
    return (mask & 1) != 0 ? 0 : (mask & 2) != 0 ? 1 : Integer.numberOfTrailingZeros(mask);
  }

  /** The replicas that cover an offset, are not in the mask, and could say if they had it. */
  public int lacking(int presentMask, long offset) {
    return presentMask == allMask ? 0 : lackingOfOthers(presentMask, offset);
  }

  private int lackingOfOthers(int presentMask, long offset) {
    int mask = 0;
    for (int r = 0; r < cursors.length; r++) {
      if ((presentMask & 1 << r) == 0
          && logStart[r] <= offset
          && offset < logEnd[r]
          && !isUnknown(r, offset)) {
        mask |= 1 << r;
      }
    }
    return mask;
  }

  /**
   * Of some replicas whose records at an offset were decoded each by itself, the first and those
   * whose record says the same of the same key.
   */
  public int agreeingWithFirst(int mask) {
    RecordCursor first = cursors[lowestOf(mask)].records();
    int agreeing = Integer.lowestOneBit(mask);
    for (int rest = mask & mask - 1; rest != 0; rest &= rest - 1) {
      RecordCursor other = cursors[lowestOf(rest)].records();
      if (first.hasValue() == other.hasValue()
          && first.keyLength() == other.keyLength()
          && (!first.hasKey()
              || Arrays.equals(
                  first.array(),
                  first.keyAt(),
                  first.keyAt() + first.keyLength(),
                  other.array(),
                  other.keyAt(),
                  other.keyAt() + other.keyLength()))) {
        agreeing |= Integer.lowestOneBit(rest);
      }
    }
    return agreeing;
  }

  /** The replicas that stand on a batch which spans an offset. */
  public int standingAt(long offset) {
    int mask = 0;
    for (int r = 0; r < cursors.length; r++) {
      if (baseOffset[r] <= offset && offset <= lastOffset[r]) {
        mask |= 1 << r;
      }
    }
    return mask;
  }

  private boolean isUnknown(int r, long offset) {
    return (unknownFrom[r] != NONE && unknownFrom[r] <= offset && offset < unknownEnd[r])
        || (undecodableFrom[r] != NONE && undecodableFrom[r] <= offset && offset <= lastOffset[r]);
  }

  private void advance(int r) throws IOException {
    ReplicaCursor cursor = cursors[r];
    unknownFrom[r] = NONE;
    undecodableFrom[r] = NONE;
    while (true) {
      long expected = cursor.expectedOffset();
      SpanKind kind = cursor.next();
      if (kind == null) {
        baseOffset[r] = Long.MAX_VALUE;
        lastOffset[r] = Long.MAX_VALUE;
        if (unknownFrom[r] != NONE) {
          unknownEnd[r] = Long.MAX_VALUE;
          listener.unknown(r, unknownFrom[r], Long.MAX_VALUE);
        }
        return;
      }
      if (kind == SpanKind.BATCH) {
        baseOffset[r] = cursor.span().baseOffset();
        lastOffset[r] = cursor.span().lastOffset();
        if (unknownFrom[r] != NONE) {
          unknownEnd[r] = Math.min(unknownEnd[r], baseOffset[r]);
          listener.unknown(r, unknownFrom[r], unknownEnd[r] - 1);
        }
        return;
      }
      listener.span(cursor);
      if (kind != SpanKind.PREALLOCATED) {
        hide(r, expected);
      }
    }
  }

  /** A span hides only offsets of its own segment, unless it is out of order. */
  private void hide(int r, long expectedOffset) {
    ReplicaCursor cursor = cursors[r];
    List<Segment> segments = cursor.replica().segments();
    boolean isAstray =
        cursor.span().kind() == SpanKind.DAMAGED
            && cursor.span().damage().kind() == DamageKind.ORDER;
    int next = cursor.segmentNumber() + 1;
    long endOffset =
        isAstray || next == segments.size() ? Long.MAX_VALUE : segments.get(next).baseOffset();
    if (unknownFrom[r] == NONE) {
      unknownFrom[r] =
          isAstray ? expectedOffset : Math.max(expectedOffset, cursor.segment().baseOffset());
      unknownEnd[r] = endOffset;
    }
    unknownEnd[r] = Math.max(unknownEnd[r], endOffset);
  }

  private boolean isEqualEverywhere(int mask) {
    int first = lowestOf(mask);
    for (int r = first + 1; r < cursors.length; r++) {
      if ((mask & 1 << r) != 0 && !areEqual(cursors[first], cursors[r])) {
        return false;
      }
    }
    return areApart(mask, lastOffset[first]);
  }

  /** Whether no replica outside of the mask has a batch up to an offset. */
  private boolean areApart(int mask, long last) {
    for (int r = 0; r < cursors.length; r++) {
      if ((mask & 1 << r) == 0 && baseOffset[r] <= last) {
        return false;
      }
    }
    return true;
  }

  /** Whether all batches have the same records and the same to say of all of them. */
  private boolean isSameContentEverywhere(int mask) {
    int first = lowestOf(mask);
    int others = mask & mask - 1;
    if (others == 0 || !areApart(mask, lastOffset[first])) {
      return false;
    }
    for (int r = first + 1; r < cursors.length; r++) {
      if ((others & 1 << r) != 0 && !hasSameFields(cursors[first].span(), cursors[r].span())) {
        return false;
      }
    }
    if (!cursors[first].openRecords()) {
      return false;
    }
    for (int r = first + 1; r < cursors.length; r++) {
      if ((others & 1 << r) != 0
          && !(cursors[r].openRecords()
              && cursors[first].records().hasSameRecords(cursors[r].records()))) {
        return false;
      }
    }
    return true;
  }

  private static boolean hasSameFields(SegmentCursor x, SegmentCursor y) {
    return !x.isLegacy()
        && !y.isLegacy()
        && x.recordsCount() == y.recordsCount()
        && x.lastOffsetDelta() == y.lastOffsetDelta()
        && x.partitionLeaderEpoch() == y.partitionLeaderEpoch()
        && x.producerId() == y.producerId()
        && x.producerEpoch() == y.producerEpoch()
        && x.baseSequence() == y.baseSequence()
        && x.isTransactional() == y.isTransactional()
        && x.isControl() == y.isControl();
  }

  private static boolean areEqual(ReplicaCursor a, ReplicaCursor b) {
    SegmentCursor x = a.span();
    SegmentCursor y = b.span();
    int size = (int) x.length();
    return x.length() == y.length()
        && Arrays.equals(x.array(), x.at(), x.at() + size, y.array(), y.at(), y.at() + size);
  }

  /** All of them have been opened, and read to the end without trouble. */
  private void sameContent(int mask) throws IOException {
    int first = lowestOf(mask);
    for (int r = first; r < cursors.length; r++) {
      if ((mask & 1 << r) != 0) {
        listener.batch(1 << r, cursors[r], this);
      }
    }
    if (listener.wantsRecordsOf(mask, cursors[first], this)) {
      records(mask, cursors[first].records());
    }
    advanceAll(mask);
  }

  private void records(int mask, RecordCursor records) throws IOException {
    while (records.next()) {
      listener.record(records.offset(), mask, true, this);
    }
  }

  private void equalBatches(int mask) throws IOException {
    int first = lowestOf(mask);
    ReplicaCursor cursor = cursors[first];
    listener.batch(mask, cursor, this);
    if (listener.wantsRecordsOf(mask, cursor, this)) {
      cursor.openRecords();
      RecordCursor records = cursor.records();
      records(mask, records);
      if (records.trouble() != null && listener.wantsTrouble()) {
        for (int r = first; r < cursors.length; r++) {
          if ((mask & 1 << r) != 0) {
            listener.undecodable(cursors[r], records.trouble());
            listener.unknown(r, baseOffset[r], lastOffset[r]);
          }
        }
      }
    }
    if (mask == allMask && listener.isContentWithLastAlike(cursor) && passAlike()) {
      listener.alikeTo(cursor);
    }
    advanceAll(mask);
  }

  /** Moves all on over batches that are equal and alike, as far as they are in memory. */
  private boolean passAlike() throws IOException {
    SegmentCursor first = cursors[0].span();
    long bytes = Long.MAX_VALUE;
    long beforeOffset = Long.MAX_VALUE;
    for (int r = 1; r < cursors.length; r++) {
      SegmentCursor other = cursors[r].span();
      bytes = Math.min(bytes, Math.min(first.sameBytesBehind(other), other.bytesLeft()));
      beforeOffset = Math.min(beforeOffset, other.offsetsEnd());
    }
    long passed = first.passAlike(bytes, beforeOffset);
    for (int r = 0; r < cursors.length && passed > 0; r++) {
      if (r > 0) {
        cursors[r].span().passWith(first, passed);
      }
      cursors[r].moved();
      baseOffset[r] = first.baseOffset();
      lastOffset[r] = first.lastOffset();
    }
    return passed > 0;
  }

  private void advanceAll(int mask) throws IOException {
    for (int r = 0; r < cursors.length; r++) {
      if ((mask & 1 << r) != 0) {
        advance(r);
      }
    }
  }

  /** Offsets at which batches differ: records are merged one by one until no batch lies across. */
  private void region(int startMask) throws IOException {
    long regionEnd = NONE;
    for (int r = 0; r < cursors.length; r++) {
      if ((startMask & 1 << r) != 0) {
        regionEnd = Math.max(regionEnd, lastOffset[r]);
        enter(r);
      }
    }
    while (true) {
      regionEnd = settle(regionEnd);
      if (lowest(recordOffset) == Long.MAX_VALUE) {
        break;
      }
      recordsUpTo(lowestEndOfEntered());
    }
    entered = 0;
  }

  /** Up to this offset no replica leaves its batch, and so none enters one. */
  private long lowestEndOfEntered() {
    long lowest = Long.MAX_VALUE - 1;
    for (int r = 0; r < cursors.length; r++) {
      if (hasEntered(r)) {
        lowest = Math.min(lowest, lastOffset[r]);
      }
    }
    return lowest;
  }

  /** Tells the next offset of the region, and all further ones up to another. */
  private void recordsUpTo(long last) throws IOException {
    long[] offsets = recordOffset;
    long offset = lowest(offsets);
    int mask = maskAt(offsets, offset);
    do {
      listener.record(offset, mask, false, this);
      int told = mask;
      offset = Long.MAX_VALUE;
      for (int r = 0; r < offsets.length; r++) {
        if ((told & 1 << r) != 0) {
          nextRecord(r);
        }
        if (offsets[r] < offset) {
          offset = offsets[r];
          mask = 1 << r;
        } else if (offsets[r] == offset) {
          mask |= 1 << r;
        }
      }
    } while (offset <= last);
  }

  /**
   * Lets each replica stand on its next record of the region. A batch that is read to its end is
   * left only when all lower offsets have been told: until then it says what damage hides.
   *
   * @return the region's end, moved if a batch lies across it
   */
  private long settle(long regionEnd) throws IOException {
    long end = regionEnd;
    boolean moved = true;
    while (moved) {
      moved = false;
      long offset = lowest(recordOffset);
      for (int r = 0; r < cursors.length; r++) {
        if (recordOffset[r] != Long.MAX_VALUE || baseOffset[r] > end) {
          continue;
        }
        if (!hasEntered(r)) {
          end = Math.max(end, lastOffset[r]);
          enter(r);
          moved = true;
        } else if (offset > lastOffset[r]) {
          leave(r);
          moved = true;
        }
      }
    }
    return end;
  }

  /** The replicas that stand in a batch whose records have been opened in this region. */
  private int entered;

  private boolean hasEntered(int r) {
    return (entered & 1 << r) != 0;
  }

  private void enter(int r) throws IOException {
    entered |= 1 << r;
    ReplicaCursor cursor = cursors[r];
    listener.batch(1 << r, cursor, this);
    if (cursor.openRecords()) {
      nextRecord(r);
    } else {
      markUndecodable(r, baseOffset[r]);
    }
  }

  private void leave(int r) throws IOException {
    entered &= ~(1 << r);
    advance(r);
  }

  private void nextRecord(int r) {
    RecordCursor records = cursors[r].records();
    long previous = recordOffset[r];
    if (records.next()) {
      recordOffset[r] = records.offset();
      return;
    }
    recordOffset[r] = Long.MAX_VALUE;
    if (records.trouble() != null) {
      markUndecodable(r, previous == Long.MAX_VALUE ? baseOffset[r] : previous + 1);
    }
  }

  private void markUndecodable(int r, long from) {
    undecodableFrom[r] = from;
    listener.undecodable(cursors[r], cursors[r].records().trouble());
    listener.unknown(r, from, lastOffset[r]);
  }

  private static long lowest(long[] offsets) {
    long lowest = Long.MAX_VALUE;
    for (long offset : offsets) {
      lowest = Math.min(lowest, offset);
    }
    return lowest;
  }

  private static int maskAt(long[] offsets, long offset) {
    int mask = 0;
    for (int r = 0; r < offsets.length; r++) {
      if (offsets[r] == offset) {
        mask |= 1 << r;
      }
    }
    return mask;
  }
}
