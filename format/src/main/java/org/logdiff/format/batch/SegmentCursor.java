package org.logdiff.format.batch;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.BigEndian;
import org.logdiff.format.Damage;
import org.logdiff.format.DamageKind;
import org.logdiff.format.FormatLimits;
import org.logdiff.format.disk.ReadOnlyFile;

/**
 * Walks a {@code .log} file, or a range of it, span by span, without an object for each. A message
 * of magic 0 or 1 is a batch like those of magic 2; what its format has no field for is -1. Every
 * checksum is verified; after damage it goes on at the next batch whose header is plausible and
 * whose checksum holds.
 *
 * <p>baseOffset, batchLength, partitionLeaderEpoch and magic lie outside the checksum. A wrong
 * length shows in the checksum; a wrong magic is found by trying the others; a wrong base offset or
 * leader epoch is found by the batches around it, where it breaks their order.
 *
 * <p>One {@link #ofHeaders of headers} reads nothing else, and decompresses nothing: it believes a
 * header that leads to another one, to zeros or to the end of the file, and verifies the checksum
 * of other batches only.
 *
 * <p>Bytes and fields stay valid until the next {@link #next} or {@link #open}. Not for use by
 * several threads.
 */
public final class SegmentCursor {
  private static final int PEEK_BYTES = BatchSearch.PEEK_BYTES;
  private static final long NO_OFFSET = BatchSearch.NO_OFFSET;
  private static final long NOWHERE = -1;
  private static final int NO_EPOCH = -1;

  /**
   * How far beyond the next intact batch the true end of a batch is looked for. That far may a
   * batch reach whose value holds an intact one; a log with much damage must not be read over and
   * over.
   */
  private static final int LENGTH_SEARCH_BYTES = 256 << 10;

  /** So many zeros in a row are read; what follows them is probed, by a cursor of headers. */
  private static final int ZEROS_READ_BETWEEN_HEADERS_BYTES = 64 << 10;

  /** Between headers. What lies behind zeros is hardly shorter than a large batch. */
  private static final int PROBE_DISTANCE_BETWEEN_HEADERS_BYTES = 1 << 20;

  private final int largestBatchBytes;
  private final boolean isOfHeaders;
  private final SegmentWindow window;
  private final ZeroRuns zeroRuns;
  private final BatchSearch search;

  /** Null if nobody reads ahead. */
  private final VerifiedAhead ahead;

  /** Up to where others have verified batches, and found their records as wanted. */
  private long verifiedTo;

  private long readableTo;
  private final BatchChecksum checksum = new BatchChecksum();
  private final AlikeBatches alike = new AlikeBatches();
  private final AscendingBatches ascending;
  private final MessageSetCursor messages =
      new MessageSetCursor(FormatLimits.largestDecompressedBytes());

  private long end;

  /** What was zeros up to the end once stays so, whatever a running broker writes there. */
  private long zerosFrom;

  private long stop;
  private long segmentBaseOffset;
  private long expectedOffset;
  private int previousEpoch;
  private SegmentExtent extent;

  /** Whether it has been told what the log lacks at its end. */
  private boolean isEndTold;

  /** Of the last batch. */
  private long endPosition;

  private long largestTimestamp;
  private boolean judgesEpochs;

  private long followingOffset;
  private int followingEpoch;

  private SpanKind kind;
  private long position;
  private long length;
  private Damage damage;
  private Damage overflow;

  /** Whether the current batch is of magic 0 or 1, and what is then not in its header. */
  private boolean isLegacy;

  /** Whether the current batch is in memory, rather than its header only. */
  private boolean isInMemory;

  /** Whether a checksum covers the current batch's offsets. */
  private boolean isOffsetProven;

  /** Of the current batch; of a damaged one perhaps those of another. */
  private final BatchFields fields = new BatchFields();

  public SegmentCursor() {
    this(FormatLimits.LARGEST_BATCH_BYTES);
  }

  /** One that need not verify what was verified ahead of it. Says the same as any other. */
  public static SegmentCursor behind(VerifiedAhead ahead) {
    return new SegmentCursor(
        FormatLimits.LARGEST_BATCH_BYTES,
        false,
        FormatLimits.LARGEST_LOG_BYTES,
        ZeroRuns.PROBE_DISTANCE_BYTES,
        ahead);
  }

  /** One that reads headers only. */
  public static SegmentCursor ofHeaders() {
    return new SegmentCursor(
        FormatLimits.LARGEST_BATCH_BYTES,
        true,
        ZEROS_READ_BETWEEN_HEADERS_BYTES,
        PROBE_DISTANCE_BETWEEN_HEADERS_BYTES);
  }

  /**
   * @param largestBatchBytes above which a batch is not taken into memory
   */
  SegmentCursor(int largestBatchBytes) {
    this(largestBatchBytes, false, FormatLimits.LARGEST_LOG_BYTES, ZeroRuns.PROBE_DISTANCE_BYTES);
  }

  /**
   * @param zerosReadBytes how many zeros in a row are read before they are probed only
   */
  SegmentCursor(
      int largestBatchBytes, boolean isOfHeaders, int zerosReadBytes, int probeDistanceBytes) {
    this(largestBatchBytes, isOfHeaders, zerosReadBytes, probeDistanceBytes, null);
  }

  private SegmentCursor(
      int largestBatchBytes,
      boolean isOfHeaders,
      int zerosReadBytes,
      int probeDistanceBytes,
      VerifiedAhead ahead) {
    this.ahead = ahead;
    this.largestBatchBytes = largestBatchBytes;
    this.isOfHeaders = isOfHeaders;
    window = new SegmentWindow(isOfHeaders);
    ascending = new AscendingBatches(!isOfHeaders);
    zeroRuns = new ZeroRuns(window, zerosReadBytes, probeDistanceBytes);
    search = new BatchSearch(window, zeroRuns);
  }

  /** Starts at the beginning of a segment. */
  public void open(ReadOnlyFile log, long baseOffset) {
    open(log, baseOffset, 0, log.sizeBytes(), baseOffset);
    judgesEpochs = true;
  }

  /** Starts at the beginning of a file whose base offset is unknown, as of a renamed one. */
  public void openUnnamed(ReadOnlyFile log) {
    open(log, NO_OFFSET, 0, log.sizeBytes(), NO_OFFSET);
    judgesEpochs = true;
  }

  /**
   * Starts within a segment. What a span is does not depend on where the range ends: all of the
   * file may be looked at, and damage may reach beyond. Nor does it depend on where the range
   * starts: leader epochs, which only the batch before can prove wrong, are left to the caller.
   *
   * @param baseOffset of the segment
   * @param from a position where a batch starts
   * @param to no span is given that starts there or later
   * @param expected the lowest offset that may come next
   */
  public void open(ReadOnlyFile log, long baseOffset, long from, long to, long expected) {
    open(log, baseOffset, from, to, expected, SegmentExtent.UNKNOWN);
  }

  /**
   * Starts within a segment of which the files around it tell how far it reaches. Where the log
   * ends before that, there is one more span, damaged and 0 bytes long, at its end.
   */
  public void open(
      ReadOnlyFile log,
      long baseOffset,
      long from,
      long to,
      long expected,
      SegmentExtent segmentExtent) {
    extent = segmentExtent;
    isEndTold = false;
    endPosition = from;
    largestTimestamp = Long.MIN_VALUE;
    end = log.sizeBytes();
    zerosFrom = log.zerosFrom();
    stop = Math.min(to, end);
    window.open(log, from, end, stop + RecordBatchHeader.SIZE_BYTES);
    search.open(end, baseOffset);
    segmentBaseOffset = baseOffset;
    expectedOffset = expected;
    previousEpoch = NO_EPOCH;
    judgesEpochs = false;
    kind = null;
    position = from;
    length = 0;
    damage = null;
    isLegacy = false;
    verifiedTo = from;
    readableTo = from;
  }

  /**
   * Moves to the next span.
   *
   * @return its kind, or null at the end
   * @throws IOException if the medium fails, or the file has become shorter since it was opened
   */
  public SpanKind next() throws IOException {
    position += length;
    damage = null;
    isLegacy = false;
    isOffsetProven = false;
    if (position >= stop) {
      return end();
    }
    if (ahead != null && position >= verifiedTo) {
      follow();
    }
    long remaining = end - position;
    int available =
        window.require(position, (int) Math.min(remaining, RecordBatchHeader.SIZE_BYTES));
    int peek = Math.min(available, PEEK_BYTES);
    if (position >= zerosFrom || window.isZero(peek)) {
      return zeros();
    }
    if (available < PEEK_BYTES) {
      return damaged(
          DamageKind.TRUNCATED, "batch", remaining + " bytes", "a whole batch", remaining);
    }
    byte magic = magic();
    if (magic == RecordBatchHeader.MAGIC) {
      return batch(remaining);
    }
    return magic == 0 || magic == 1 ? legacy(magic, remaining) : otherMagic(magic, remaining);
  }

  /** Goes on with what was read and verified ahead, if that begins here. */
  private void follow() throws IOException {
    window.giveBack();
    VerifiedBlock block = ahead.take(window.file(), position);
    if (block != null) {
      window.borrow(block);
      verifiedTo = block.verifiedTo();
      readableTo = block.readableTo();
    }
  }

  /**
   * Moves on over batches that follow in memory and only go on with the current one: their offsets
   * follow without a gap, each has a record, and the leader epoch stays the same; they are data, of
   * no transaction, and without a delete horizon. Stands on the last of them afterwards.
   *
   * @param bytes behind the current batch within which they must lie
   * @param beforeOffset that none may reach
   * @return how many bytes further on it stands; 0 if there are none such
   */
  public long passAlike(long bytes, long beforeOffset) throws IOException {
    if (kind != SpanKind.BATCH || isLegacy || !isInMemory) {
      return 0;
    }
    int from = window.at;
    int end = from + (int) (length + Math.min(window.available() - length, bytes));
    int startBefore = (int) Math.min(end, Math.min(stop, zerosFrom) - (position - from));
    alike.pass(window.array, from, end, startBefore, Math.min(beforeOffset, offsetsEnd()));
    long passed = alike.at - from;
    if (passed > 0) {
      standOn(position + passed, alike.largestTimestamp);
    }
    return passed;
  }

  /** Told of batches in order, each of magic 2 and in an array. */
  @FunctionalInterface
  public interface Taker {
    /** Takes a batch, or answers false and does nothing. */
    boolean take(byte[] bytes, int at) throws IOException;
  }

  /**
   * Moves on over batches that follow the current one in memory, as long as they were verified
   * ahead, their {@link #isReadable records can be read}, nothing is wrong with them, and the
   * leader epoch stays the same; with a cursor of headers, as long as these show nothing wrong.
   * Stands on the last of them afterwards.
   *
   * @param taker told each; where it refuses one, this stops before
   * @return whether there is any such
   */
  public boolean passAscending(Taker taker) throws IOException {
    long passableTo = isOfHeaders ? position + window.available() : readableTo;
    if (kind != SpanKind.BATCH || isLegacy || position + length >= passableTo) {
      return false;
    }
    int from = window.at;
    long startBefore = Math.min(Math.min(stop, zerosFrom), passableTo) - (position - from);
    ascending.pass(
        window.array,
        from,
        from + window.available(),
        (int) Math.min(startBefore, window.array.length),
        offsetsEnd(),
        taker);
    if (ascending.at > from) {
      standOn(position + ascending.at - from, ascending.largestTimestamp);
      isInMemory = !isOfHeaders;
    }
    return ascending.at > from;
  }

  /** Moves on over the same bytes as another one did, with {@link #passAlike}. */
  public void passWith(SegmentCursor other, long bytes) throws IOException {
    standOn(position + bytes, other.alike.largestTimestamp);
  }

  private void standOn(long batch, long timestamp) throws IOException {
    position = batch;
    window.require(position, RecordBatchHeader.SIZE_BYTES);
    length = size();
    fields.read(window.array, window.at);
    expectedOffset = nextOffset();
    endPosition = position + length;
    largestTimestamp = Math.max(largestTimestamp, timestamp);
  }

  /** How many bytes behind the current batch are in memory in two logs, and the same. */
  public long sameBytesBehind(SegmentCursor other) {
    int from = window.at + (int) length;
    int otherFrom = other.window.at + (int) other.length;
    int bytes =
        (int) Math.min(window.available() - length, other.window.available() - other.length);
    if (bytes <= 0) {
      return 0;
    }
    int mismatch =
        Arrays.mismatch(
            window.array, from, from + bytes, other.window.array, otherFrom, otherFrom + bytes);
    return mismatch < 0 ? bytes : mismatch;
  }

  /** Bytes from the current batch's end to the end of the range. */
  public long bytesLeft() {
    return stop - position - length;
  }

  /** No batch of the segment may reach this offset. */
  public long offsetsEnd() {
    return segmentBaseOffset == NO_OFFSET
        ? extent.nextBaseOffset()
        : Math.min(extent.nextBaseOffset(), segmentBaseOffset + Integer.MAX_VALUE);
  }

  private SpanKind end() {
    boolean isClear = kind == null || kind == SpanKind.BATCH || kind == SpanKind.PREALLOCATED;
    length = 0;
    kind = null;
    if (isEndTold || stop < end || !isClear) {
      return null;
    }
    isEndTold = true;
    Optional<String> missing =
        extent.missing(segmentBaseOffset, expectedOffset, endPosition, largestTimestamp);
    return missing.isEmpty()
        ? null
        : damaged(
            DamageKind.TRUNCATED,
            "log",
            "an end before offset " + expectedOffset,
            missing.get(),
            0);
  }

  private SpanKind batch(long remaining) throws IOException {
    long size = size();
    if (size < RecordBatchHeader.SIZE_BYTES || size > remaining) {
      return wrongLength("batchLength", RecordBatchHeader.SIZE_BYTES, remaining);
    }
    if (position >= verifiedTo && !isBelieved(size)) {
      long computed = computedChecksum(size);
      long stored = storedChecksum();
      if (computed != stored) {
        return wrongChecksum(stored, computed, size);
      }
    }
    fields.read(window.array, window.at);
    SpanKind wrong = wrongFields(size);
    if (wrong != null) {
      return wrong;
    }
    expectedOffset = nextOffset();
    previousEpoch = fields.partitionLeaderEpoch;
    endPosition = position + size;
    largestTimestamp = Math.max(largestTimestamp, fields.maxTimestamp);
    return taken(size);
  }

  private SpanKind taken(long size) throws IOException {
    isInMemory =
        isOfHeaders ? isControl() && size <= window.blockBytes() : size <= largestBatchBytes;
    if (isInMemory) {
      window.require(position, (int) size);
    }
    return span(isInMemory || isOfHeaders ? SpanKind.BATCH : SpanKind.OVERSIZED, size);
  }

  /** Whether nothing but its header is read of a batch, since it leads to what may follow. */
  private boolean isBelieved(long size) throws IOException {
    if (!isOfHeaders) {
      return false;
    }
    boolean leadsOn = search.isPlausibleEnd(position + size) || search.isZeroAt(position + size);
    standAtHeader();
    return leadsOn;
  }

  private long computedChecksum(long size) throws IOException {
    if (window.holds(size + PEEK_BYTES)) {
      window.require(position, (int) Math.min(window.end() - position, size + PEEK_BYTES));
      return checksum.of(window.array, window.at, (int) size);
    }
    long computed = search.checksum(position, position + size);
    standAtHeader();
    return computed;
  }

  /** What no broker writes although the checksum holds, and offsets out of order. */
  private SpanKind wrongFields(long size) throws IOException {
    int lastOffsetDelta = fields.lastOffsetDelta;
    if (lastOffsetDelta < 0) {
      return damaged(
          DamageKind.FIELD,
          "lastOffsetDelta",
          Integer.toString(lastOffsetDelta),
          "at least 0",
          size);
    }
    if (fields.recordsCount < 0 || fields.recordsCount > lastOffsetDelta + 1L) {
      return damaged(
          DamageKind.FIELD,
          "recordsCount",
          Integer.toString(fields.recordsCount),
          "0 to " + (lastOffsetDelta + 1L),
          size);
    }
    long base = fields.baseOffset;
    SpanKind wrong = wrongOffset("baseOffset", base, base + lastOffsetDelta, size);
    return wrong != null ? wrong : wrongEpoch(size);
  }

  private SpanKind wrongOffset(String field, long first, long last, long size) throws IOException {
    if (first < 0 || last < first || last == Long.MAX_VALUE) {
      return wrongOffset(DamageKind.FIELD, field, "an offset", size);
    }
    if (first < expectedOffset) {
      String lowest = "at least " + (expectedOffset + storedOffset() - first);
      return wrongOffset(DamageKind.ORDER, field, lowest, size);
    }
    if (last >= extent.nextBaseOffset()) {
      String below = "below " + extent.nextBaseOffset() + ", the next segment's";
      return wrongOffset(DamageKind.ORDER, field, below, size);
    }
    if (first > expectedOffset && reachesIntoNext(first, last, size)) {
      String below = "below " + followingOffset + ", the next batch's";
      return wrongOffset(DamageKind.ORDER, field, below, size);
    }
    // Last, because the offsets of a segment that has really overflowed are in order.
    if (segmentBaseOffset != NO_OFFSET && last - segmentBaseOffset > Integer.MAX_VALUE) {
      String largest = "at most " + (segmentBaseOffset + Integer.MAX_VALUE);
      SpanKind damaged = wrongOffset(DamageKind.FIELD, field, largest, size);
      overflow = damage;
      return damaged;
    }
    return null;
  }

  private SpanKind wrongOffset(DamageKind damageKind, String field, String expected, long size) {
    return damaged(damageKind, field, Long.toString(storedOffset()), expected, size);
  }

  /**
   * Whether it is this batch's offset that is wrong when it reaches into the next batch: it is if
   * there was room for it before, or if it reaches beyond the next one too.
   */
  private boolean reachesIntoNext(long first, long lastOffset, long size) throws IOException {
    if (isOffsetProven
        || expectedOffset == NO_OFFSET
        || !lookBehind(size)
        || followingOffset > lastOffset
        || !isPlausibleBehind(size)) {
      return false;
    }
    boolean isRoomBefore = followingOffset - expectedOffset > lastOffset - first;
    return isRoomBefore || secondFollowingOffset(size) <= lastOffset;
  }

  /**
   * Leader epochs never go down in a log. One that is out of line with both neighbours, which are
   * in line with each other, is damaged. A lasting step down is no damage: so it looks when a
   * cluster's state was set up anew over an old log.
   */
  private SpanKind wrongEpoch(long size) throws IOException {
    int epoch = fields.partitionLeaderEpoch;
    if (epoch < NO_EPOCH) {
      return damaged(
          DamageKind.FIELD, "partitionLeaderEpoch", Integer.toString(epoch), "at least -1", size);
    }
    if (!judgesEpochs
        || epoch == previousEpoch
        || epoch == NO_EPOCH
        || previousEpoch == NO_EPOCH
        || !lookBehind(size)
        || followingEpoch < previousEpoch
        || epoch >= previousEpoch && epoch <= followingEpoch
        || !isPlausibleBehind(size)) {
      return null;
    }
    return damaged(
        DamageKind.ORDER,
        "partitionLeaderEpoch",
        Integer.toString(epoch),
        previousEpoch + " to " + followingEpoch + ", like the batches around it",
        size);
  }

  /** Notes offset and leader epoch of what follows; false if nothing does. */
  private boolean lookBehind(long size) throws IOException {
    if (window.end() - position - size < PEEK_BYTES) {
      return false;
    }
    window.require(position + size, PEEK_BYTES);
    followingOffset = storedOffset();
    followingEpoch =
        magic() == RecordBatchHeader.MAGIC
            ? HeaderFields.partitionLeaderEpoch(window.array, window.at)
            : NO_EPOCH;
    standAtHeader();
    return true;
  }

  private long secondFollowingOffset(long size) throws IOException {
    window.require(position + size, PEEK_BYTES);
    long second = position + size + size();
    long offset =
        search.isPlausibleAt(second, file().sizeBytes()) ? storedOffset() : Long.MAX_VALUE;
    standAtHeader();
    return offset;
  }

  private boolean isPlausibleBehind(long size) throws IOException {
    boolean isPlausible = search.isPlausibleAt(position + size, file().sizeBytes());
    standAtHeader();
    return isPlausible;
  }

  private SpanKind legacy(byte magic, long remaining) throws IOException {
    long size = size();
    int smallest = LegacyMessage.smallestSizeBytes(magic);
    if (size < smallest || size > remaining) {
      return wrongLength("messageSize", smallest, remaining);
    }
    if (!isBelieved(size)) {
      long computed = search.legacyChecksum(position, position + size);
      long stored = search.storedLegacyChecksum(position);
      if (computed != stored) {
        int right = magicByChecksum(size);
        return right >= 0 ? wrongMagic(magic, right, size) : wrongChecksum(stored, computed, size);
      }
    }
    boolean isOpen = false;
    if (!isOfHeaders && size <= largestBatchBytes) {
      window.require(position, (int) size);
      isOpen = messages.open(window.array, window.at);
      isOffsetProven = isOpen && messages.hasAbsoluteOffsets();
      SpanKind wrong = wrongOffsetOfSet(size);
      if (wrong != null) {
        return wrong;
      }
    } else {
      standAtHeader();
    }
    long last = storedOffset();
    SpanKind wrong = wrongOffset("offset", isOpen ? messages.baseOffset() : last, last, size);
    if (wrong != null) {
      return wrong;
    }
    long base = isOpen ? messages.baseOffset() : lowestBaseOffset();
    int count = isOpen ? messages.count() : (int) (last - base) + 1;
    fields.readLegacy(window.array, window.at, base, count);
    isLegacy = true;
    expectedOffset = last + 1;
    endPosition = position + size;
    largestTimestamp = Math.max(largestTimestamp, fields.maxTimestamp);
    return taken(size);
  }

  /**
   * In magic 0 the offsets inside of a compressed message are under its checksum, so that its own
   * is wrong if it is another. In magic 1 they count from it, and it cannot be lower than they are.
   */
  private SpanKind wrongOffsetOfSet(long size) {
    if (storedOffset() < messages.lowestOffset()) {
      return wrongOffset(DamageKind.FIELD, "offset", "at least " + messages.lowestOffset(), size);
    }
    return messages.lastOffset() == storedOffset()
        ? null
        : wrongOffset(
            DamageKind.FIELD, "offset", messages.lastOffset() + ", as in the last record", size);
  }

  /** Of a message that was not opened. */
  private long lowestBaseOffset() {
    if (LegacyMessage.compressionId(window.array, window.at) == Compression.NONE.id()) {
      return storedOffset();
    }
    long lowest = Math.max(expectedOffset, storedOffset() - (Integer.MAX_VALUE - 1));
    return expectedOffset == NO_OFFSET ? storedOffset() : lowest;
  }

  private SpanKind otherMagic(byte magic, long remaining) throws IOException {
    long size = size();
    long claimedNext = position + size;
    if (size <= PEEK_BYTES || size > remaining) {
      return resynchronise(DamageKind.FIELD, "magic", Byte.toString(magic), "0, 1 or 2", NOWHERE);
    }
    int right = magicByChecksum(size);
    if (right >= 0) {
      return wrongMagic(magic, right, size);
    }
    boolean isUnknown =
        search.isPlausibleUnknownAt(position, expectedOffset)
            && (search.isPlausibleEnd(claimedNext)
                || search.isZeroAt(claimedNext)
                || search.isPlausibleUnknownAt(claimedNext, expectedOffset));
    standAtHeader();
    return isUnknown
        ? span(SpanKind.UNRECOGNISED, size)
        : resynchronise(DamageKind.FIELD, "magic", Byte.toString(magic), "0, 1 or 2", claimedNext);
  }

  /** The magic with which the checksum holds, whatever is stored as magic; -1 if none. */
  private int magicByChecksum(long size) throws IOException {
    long to = position + size;
    if (size >= RecordBatchHeader.SIZE_BYTES
        && search.checksum(position, to) == search.storedChecksum(position)) {
      return RecordBatchHeader.MAGIC;
    }
    for (byte magic = 0; magic < RecordBatchHeader.MAGIC; magic++) {
      if (search.isLegacyWith(magic, position, to)) {
        return magic;
      }
    }
    return -1;
  }

  private SpanKind wrongMagic(byte magic, int right, long size) {
    return damaged(DamageKind.FIELD, "magic", Byte.toString(magic), Integer.toString(right), size);
  }

  private SpanKind wrongLength(String field, int smallest, long remaining) throws IOException {
    boolean isTruncated = size() > remaining;
    return resynchronise(
        isTruncated ? DamageKind.TRUNCATED : DamageKind.LENGTH,
        field,
        Integer.toString(batchLength()),
        isTruncated
            ? "at most " + (remaining - RecordBatchHeader.LOG_OVERHEAD_BYTES)
            : "at least " + (smallest - RecordBatchHeader.LOG_OVERHEAD_BYTES),
        NOWHERE);
  }

  private SpanKind wrongChecksum(long stored, long computed, long size) throws IOException {
    return resynchronise(
        DamageKind.CHECKSUM,
        "crc",
        Long.toString(stored),
        Long.toString(computed),
        position + size);
  }

  private SpanKind zeros() throws IOException {
    long p = zeroRuns.end(position);
    boolean isWholeRun = p == end;
    if (isWholeRun && p - position <= FormatLimits.LARGEST_LOG_BYTES) {
      return span(SpanKind.PREALLOCATED, end - position);
    }
    // The next batch starts with zeros too: with the high bytes of its offset.
    long after = Math.max(position, p - RecordBatchHeader.LOG_OVERHEAD_BYTES);
    long next = isWholeRun ? end : search.firstIntactAfter(after, expectedOffset);
    String stored = zeroRuns.describe(p - position);
    return damaged(DamageKind.FIELD, "batch", stored, "a batch", next - position);
  }

  /**
   * Ends a damaged span. If only the length is damaged, the checksum tells the true end. Else the
   * stored length is believed if it leads to a header or to zeros, and at last the next intact
   * batch it is. In this order, since a record's value may itself hold an intact batch.
   *
   * @param claimedNext where the stored length leads to, or {@link #NOWHERE}
   */
  private SpanKind resynchronise(
      DamageKind damageKind, String field, String stored, String expected, long claimedNext)
      throws IOException {
    boolean leadsToHeader = claimedNext != NOWHERE && search.isPlausibleEnd(claimedNext);
    boolean leadsOn = leadsToHeader || claimedNext != NOWHERE && search.isZeroAt(claimedNext);
    long next = leadsOn ? claimedNext : search.firstIntactAfter(position, expectedOffset);
    long last = leadsToHeader ? next - 1 : Math.min(end, next + LENGTH_SEARCH_BYTES);
    long byChecksum = search.endByChecksum(position, last);
    return byChecksum > 0
        ? lengthOnly(byChecksum - position)
        : damaged(damageKind, field, stored, expected, next - position);
  }

  private SpanKind lengthOnly(long size) throws IOException {
    standAtHeader();
    return damaged(
        DamageKind.LENGTH,
        magic() == RecordBatchHeader.MAGIC ? "batchLength" : "messageSize",
        Integer.toString(batchLength()),
        Long.toString(size - RecordBatchHeader.LOG_OVERHEAD_BYTES),
        size);
  }

  /** After a look elsewhere. */
  private void standAtHeader() throws IOException {
    window.require(position, (int) Math.min(window.end() - position, RecordBatchHeader.SIZE_BYTES));
  }

  private long storedChecksum() {
    return Integer.toUnsignedLong(
        BigEndian.getInt(window.array, window.at + RecordBatchHeader.CRC_POSITION));
  }

  private byte magic() {
    return window.array[window.at + RecordBatchHeader.MAGIC_POSITION];
  }

  private int batchLength() {
    return BigEndian.getInt(window.array, window.at + RecordBatchHeader.BATCH_LENGTH_POSITION);
  }

  private long size() {
    return (long) batchLength() + RecordBatchHeader.LOG_OVERHEAD_BYTES;
  }

  private SpanKind damaged(
      DamageKind damageKind, String field, String stored, String expected, long size) {
    damage = new Damage(damageKind, field, position, size, stored, expected);
    return span(SpanKind.DAMAGED, size);
  }

  private SpanKind span(SpanKind found, long size) {
    kind = found;
    length = size;
    return found;
  }

  public SpanKind kind() {
    return kind;
  }

  /** Where the span starts in the file. */
  public long position() {
    return position;
  }

  /** Its bytes. */
  public long length() {
    return length;
  }

  /** The lowest offset that may come after this span. */
  public long expectedOffset() {
    return expectedOffset;
  }

  public ReadOnlyFile file() {
    return window.file();
  }

  /** Bytes read from the file so far, by this cursor. */
  public long bytesRead() {
    return window.bytesRead();
  }

  /** What is wrong; null unless the span is damaged. */
  public Damage damage() {
    return damage;
  }

  /** Whether the damage is an offset that lies too far above the segment's base offset. */
  public boolean hasOffsetOverflow() {
    return damage != null && damage.equals(overflow);
  }

  /**
   * Whether the array holds the whole batch; if not, its header only. A cursor of headers takes no
   * batches into memory but those of control records.
   */
  public boolean isInMemory() {
    return isInMemory;
  }

  /** Whether it was found ahead that all records of the current batch are as wanted. */
  public boolean isReadable() {
    return position < readableTo;
  }

  /** The array that holds the batch, or its header. */
  public byte[] array() {
    return window.array;
  }

  /** Where in the array the batch starts. */
  public int at() {
    return window.at;
  }

  /** Whether the batch is a message of magic 0 or 1. */
  public boolean isLegacy() {
    return isLegacy;
  }

  /**
   * Of the first record when the batch was written; in magic 0 and 1 of the first that is there, or
   * if that cannot be read, the lowest that it may have.
   */
  public long baseOffset() {
    return fields.baseOffset;
  }

  public long lastOffset() {
    return fields.baseOffset + fields.lastOffsetDelta;
  }

  private long storedOffset() {
    return BigEndian.getLong(window.array, window.at);
  }

  public long nextOffset() {
    return lastOffset() + 1;
  }

  public int lastOffsetDelta() {
    return fields.lastOffsetDelta;
  }

  /** In a message of magic 0 or 1 that cannot be read: as many as it may have. */
  public int recordsCount() {
    return fields.recordsCount;
  }

  /** -1 for none, as in magic 0 and 1. */
  public int partitionLeaderEpoch() {
    return fields.partitionLeaderEpoch;
  }

  /** Raw. */
  public short attributes() {
    return fields.attributes;
  }

  /** Whether the broker has set the timestamps. */
  public boolean isLogAppendTime() {
    return (fields.attributes & RecordBatchHeader.TIMESTAMP_TYPE_MASK) != 0 && magic() > 0;
  }

  public boolean isTransactional() {
    return (fields.flags & RecordBatchHeader.TRANSACTIONAL_MASK) != 0;
  }

  public boolean isControl() {
    return (fields.flags & RecordBatchHeader.CONTROL_MASK) != 0;
  }

  public boolean hasDeleteHorizon() {
    return (fields.flags & RecordBatchHeader.DELETE_HORIZON_MASK) != 0;
  }

  public long producerId() {
    return isLegacy
        ? -1
        : BigEndian.getLong(window.array, window.at + RecordBatchHeader.PRODUCER_ID_POSITION);
  }

  public short producerEpoch() {
    return isLegacy
        ? -1
        : BigEndian.getShort(window.array, window.at + RecordBatchHeader.PRODUCER_EPOCH_POSITION);
  }

  public int baseSequence() {
    return isLegacy
        ? -1
        : BigEndian.getInt(window.array, window.at + RecordBatchHeader.BASE_SEQUENCE_POSITION);
  }

  /** -1 without sequences. */
  public int lastSequence() {
    int base = baseSequence();
    return base < 0 ? -1 : RecordBatchHeader.plusSequence(base, lastOffsetDelta());
  }

  public long maxTimestamp() {
    return fields.maxTimestamp;
  }

  /** The header, to be kept. */
  public RecordBatchHeader header() {
    return isLegacy
        ? LegacyMessage.header(window.array, window.at, fields.baseOffset, fields.recordsCount)
        : RecordBatchHeader.read(window.array, window.at);
  }

  /** The span, to be kept. */
  public Span span() {
    return switch (kind) {
      case BATCH -> new Span.Batch(position, header());
      case OVERSIZED -> new Span.Oversized(position, length, header());
      case DAMAGED -> new Span.Damaged(position, length, List.of(damage));
      case PREALLOCATED -> new Span.Preallocated(position, length);
      case UNRECOGNISED ->
          new Span.Unrecognised(
              position, length, window.array[window.at + RecordBatchHeader.MAGIC_POSITION]);
    };
  }
}
