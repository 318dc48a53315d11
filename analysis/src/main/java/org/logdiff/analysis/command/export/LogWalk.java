package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.Damage;
import org.logdiff.format.DamageKind;
import org.logdiff.format.FormatLimits;
import org.logdiff.format.batch.Compression;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/**
 * Walks one replica from batch to batch, also past damage, and gives what lies between two of them
 * as one {@link Hole}. Offsets that compaction can have removed are no hole.
 */
public final class LogWalk implements Piece.Source {
  private static final long PROGRESS_BYTES = 8 << 20;

  /** To read past so many offsets costs no more than to look one up. */
  private static final long NEAR_OFFSETS = 1000;

  /** A compacted log can have a gap after every batch. The last range covers all further ones. */
  private static final int LISTED_GAPS = 100;

  private final GivenReplica given;
  private final List<Segment> segments;
  private final boolean decodesRecords;
  private final SegmentCursor spans = new SegmentCursor();
  private final RecordCursor records = new RecordCursor();
  private final OffsetRanges innerGaps = OffsetRanges.coveringAll(LISTED_GAPS);
  private int segment = -1;
  private boolean isOpen;
  private long dueOffset;
  private long soughtOffset = -1;
  private long bytesBefore;
  private long toldBytes;
  private long zerosAtEndBytes;
  private Piece pending;
  private Trouble trouble;

  /** The first segment that has batches outside its range of offsets; null if none does. */
  private Segment misplaced;

  /** The latest segment whose first batch is out of order. */
  private Segment disordered;

  /** The spans since the last batch. */
  private static final class Trouble {
    Hole.Kind kind;
    Segment segment;
    long position;
    long lengthBytes;
    String why;
    int spans;
    boolean mayHoldMarker;
    boolean reachesIntoNextSegment;
    DamagedBytes first;
  }

  /**
   * @param decodesRecords whether a batch whose records cannot be decoded is a hole too
   */
  public LogWalk(GivenReplica given, boolean decodesRecords) {
    this.given = given;
    this.decodesRecords = decodesRecords;
    segments = given.replica().segments();
    dueOffset = segments.get(0).baseOffset();
    long start = given.replica().logStartOffset();
    if (start < dueOffset) {
      String why = given.segments().missingIn(start, dueOffset - 1).orElseThrow().why();
      pending =
          new Hole(
              Hole.Kind.MISSING,
              start,
              dueOffset - 1,
              true,
              true,
              segments.get(0).log().path(),
              0,
              0,
              why);
    }
  }

  /** Leaves out the segments before that of an offset, unless it has reached them. */
  public LogWalk skipTo(long offset) {
    int wanted = given.replica().segmentOf(offset);
    if (wanted > segment + 1) {
      segment = wanted - 1;
      isOpen = false;
      pending = null;
      trouble = null;
      dueOffset = segments.get(wanted).baseOffset();
      bytesBefore = segments.subList(0, segment).stream().mapToLong(Segment::sizeBytes).sum();
    }
    return this;
  }

  /** As {@link #skipTo}, but also within a segment if the offset is far ahead. */
  LogWalk seek(long offset) throws IOException {
    if (offset == soughtOffset || offset - dueOffset < NEAR_OFFSETS) {
      return this;
    }
    soughtOffset = offset;
    skipTo(offset);
    Optional<BatchLocator.Located> found = new BatchLocator().holding(given.replica(), offset);
    if (found.isPresent() && found.get().header().baseOffset() > dueOffset) {
      Segment in = found.get().segment();
      segment = given.replica().segmentOf(in.baseOffset());
      bytesBefore = segments.subList(0, segment).stream().mapToLong(Segment::sizeBytes).sum();
      dueOffset = found.get().header().baseOffset();
      spans.open(
          in.log(),
          in.baseOffset(),
          found.get().position(),
          in.sizeBytes(),
          dueOffset,
          in.extent());
      isOpen = true;
      pending = null;
      trouble = null;
    }
    return this;
  }

  /** The offset after the last batch or hole so far, or the base offset of an empty segment. */
  long dueOffset() {
    return dueOffset;
  }

  /**
   * The offsets so far that no batch of their segment has. Once a cleaner has merged the neighbours
   * of a lost segment, this is all that is left of the loss.
   */
  public List<OffsetRange> innerGaps() {
    return innerGaps.toList();
  }

  /** Of the last batch, in its file. */
  long position() {
    return spans.position();
  }

  /**
   * What has been passed so far that may be a loss, and may be normal.
   *
   * @param needsEnd whether a doubt about the log end leaves the answer open
   */
  public List<NotExamined> doubts(boolean needsEnd) {
    List<NotExamined> doubts = new ArrayList<>();
    if (misplaced != null) {
      doubts.add(
          new NotExamined(
              null,
              "whether " + misplaced.log().path().getFileName() + " belongs to this log",
              "it has offsets that belong in another segment, as a file from another replica or partition has",
              true));
    }
    if (zerosAtEndBytes > 0 && !given.isStoredEndExact()) {
      doubts.add(
          new NotExamined(
              null,
              "how far the log went",
              "it ends in "
                  + Figures.bytes(zerosAtEndBytes)
                  + " of zeros. That is normal with preallocate=true; otherwise records are lost"
                  + " there",
              needsEnd));
    }
    return doubts;
  }

  @Override
  public Piece next() throws IOException {
    if (pending != null) {
      Piece next = pending;
      pending = null;
      return next;
    }
    while (isOpen || openNext()) {
      SpanKind kind = spans.next();
      if (kind == null) {
        isOpen = false;
      } else if (kind != SpanKind.BATCH) {
        take(kind);
      } else if (isSound()) {
        return batch();
      }
    }
    return end();
  }

  private boolean openNext() {
    if (segment + 1 == segments.size()) {
      return false;
    }
    bytesBefore += segment < 0 ? 0 : segments.get(segment).sizeBytes();
    Segment next = segments.get(++segment);
    if (next.baseOffset() > dueOffset) {
      gapBefore(next);
    }
    spans.open(
        next.log(),
        next.baseOffset(),
        0,
        next.sizeBytes(),
        Math.max(dueOffset, next.baseOffset()),
        next.extent());
    isOpen = true;
    return true;
  }

  private void gapBefore(Segment next) {
    if (trouble != null) {
      given.segments().explainByDamage(next.baseOffset() - 1);
      trouble.mayHoldMarker |=
          !given.mayBeCompacted()
              && (trouble.spans > 1
                  || trouble.first.claimedEnd(dueOffset).orElse(-1) != next.baseOffset());
      return;
    }
    Segment before = segments.get(segment - 1);
    whyMissing(before, next.baseOffset() - 1)
        .ifPresent(why -> {
          begin(Hole.Kind.MISSING, before, before.sizeBytes(), why);
          trouble.mayHoldMarker = true;
        });
  }

  /** The account judges the gaps between live segments; beside a deleted one, the settings do. */
  private Optional<String> whyMissing(Segment before, long lastOffset) {
    ReadSegments read = given.segments();
    boolean isBesideDeleted = read.isDeleted(before) || read.isDeleted(segments.get(segment));
    return read.missingIn(dueOffset, lastOffset)
        .map(Entry::why)
        .or(() ->
            isBesideDeleted && !given.config().isCompacted()
                ? Optional.of("no segment has them any more")
                : Optional.empty());
  }

  private boolean isSound() throws IOException {
    if (isMovedBeyondEnd()) {
      add(Hole.Kind.DAMAGED, "the batch's offset lies beyond the log end that the broker stored");
      return false;
    }
    if (!decodesRecords || records.isReadable(spans.array(), spans.at(), false)) {
      return true;
    }
    if (!isDamage(spans.header(), records.trouble())) {
      return true;
    }
    add(Hole.Kind.DAMAGED, "its records cannot be decoded: " + records.trouble());
    trouble.mayHoldMarker = trouble.spans > 1 ? trouble.mayHoldMarker : spans.isControl();
    return false;
  }

  /** Records that cannot be read are no damage if they are too many or of a later codec. */
  public static boolean isDamage(RecordBatchHeader header, String trouble) {
    return Compression.of(header.compressionId()).isPresent()
        && FormatLimits.excess(trouble).isEmpty();
  }

  /** No checksum covers a base offset, and no later batch contradicts that of the last one. */
  private boolean isMovedBeyondEnd() {
    return spans.baseOffset() > dueOffset
        && segment + 1 == segments.size()
        && spans.bytesLeft() == 0
        && trouble == null
        && dueOffset + spans.lastOffsetDelta() + 1 == given.storedEndOffset();
  }

  private void take(SpanKind kind) throws IOException {
    switch (kind) {
      case OVERSIZED -> add(Hole.Kind.NOT_READ, "the batch is too large to be taken into memory");
      case UNRECOGNISED -> add(Hole.Kind.DAMAGED, "the batch has an unknown magic");
      case PREALLOCATED -> {
        // A broker trims a segment when it rolls.
        if (segment + 1 < segments.size()) {
          add(Hole.Kind.DAMAGED, "the file ends in zeros");
        } else {
          zerosAtEndBytes = spans.length();
        }
      }
      default -> {
        Damage damage = spans.damage();
        if (spans.position() == 0 && damage.kind() == DamageKind.ORDER) {
          disordered = segments.get(segment);
        }
        if (spans.length() == 0) {
          add(Hole.Kind.MISSING, "the log lacks " + damage.expected());
        } else {
          add(Hole.Kind.DAMAGED, words(damage));
          trouble.reachesIntoNextSegment |= isOfNextSegment(damage);
        }
      }
    }
  }

  private boolean isOfNextSegment(Damage damage) {
    return damage.kind() == DamageKind.ORDER
        && List.of("baseOffset", "offset").contains(damage.field())
        && Long.parseLong(damage.stored()) >= segments.get(segment).extent().nextBaseOffset();
  }

  private static String words(Damage damage) {
    return switch (damage.kind()) {
      case CHECKSUM -> "the checksum is wrong";
      case TRUNCATED -> "the file ends within a batch";
      default -> damage.field() + " is " + damage.stored() + ", expected " + damage.expected();
    };
  }

  private void add(Hole.Kind kind, String why) throws IOException {
    DamagedBytes bytes = new DamagedBytes(spans.file(), spans.position(), spans.length());
    if (trouble == null) {
      begin(kind, segments.get(segment), spans.position(), why);
      trouble.first = bytes;
    }
    trouble.kind = kind == Hole.Kind.NOT_READ ? kind : trouble.kind;
    trouble.spans++;
    trouble.lengthBytes += spans.length();
    trouble.mayHoldMarker = trouble.mayHoldMarker || !bytes.isOtherThanMarker();
  }

  private void begin(Hole.Kind kind, Segment in, long position, String why) {
    trouble = new Trouble();
    trouble.kind = kind;
    trouble.segment = in;
    trouble.position = position;
    trouble.why = why;
    trouble.first = DamagedBytes.NONE;
  }

  private Piece batch() {
    IntactBatch batch = new IntactBatch(spans.header(), spans.array(), spans.at(), null, false);
    long done = bytesBefore + spans.position();
    if (done - toldBytes > PROGRESS_BYTES) {
      toldBytes = done;
      given.progress(done);
    }
    Piece next = batch;
    if (trouble != null) {
      next = close(batch.firstOffset(), true);
      pending = batch;
    } else {
      noteGapBefore(batch);
    }
    dueOffset = batch.lastOffset() + 1;
    return next;
  }

  private void noteGapBefore(IntactBatch batch) {
    long from =
        Math.max(
            Math.max(dueOffset, segments.get(segment).baseOffset()),
            given.replica().logStartOffset());
    if (from < batch.firstOffset()) {
      innerGaps.add(from, batch.firstOffset() - 1);
    }
  }

  private Piece end() {
    Segment last = segments.get(segments.size() - 1);
    long stored = given.storedEndOffset();
    if (trouble == null) {
      dueOffset = Math.max(dueOffset, last.baseOffset());
      if (stored <= dueOffset) {
        return null;
      }
      begin(
          Hole.Kind.MISSING,
          last,
          last.sizeBytes(),
          "the broker's checkpoints or producer snapshots show that the log was longer"
              + (given.replica().copy().mayHaveRun()
                  ? "; if the broker was running during the copy, it still has these records"
                  : ""));
      trouble.mayHoldMarker = true;
    }
    long claimed = trouble.spans == 1 ? trouble.first.claimedEnd(dueOffset).orElse(-1) : -1;
    long end = Math.max(Math.max(dueOffset, last.baseOffset()), Math.max(stored, claimed));
    boolean isEndKnown =
        given.isStoredEndExact()
            || (claimed == end && trouble.first.isOneBatch())
            || (trouble.segment != last && last.sizeBytes() == 0);
    trouble.mayHoldMarker |= claimed != end;
    Piece next = close(end, isEndKnown);
    dueOffset = Math.max(end, next.lastOffset() + 1);
    if (next instanceof IntactBatch && next.lastOffset() + 1 < end) {
      dueOffset = next.lastOffset() + 1; // the rest is told next time
    }
    return next;
  }

  private Piece close(long endOffset, boolean isEndKnown) {
    Trouble found = trouble;
    trouble = null;
    Hole hole =
        new Hole(
            found.kind,
            dueOffset,
            endOffset - 1,
            isEndKnown,
            found.mayHoldMarker,
            found.segment.log().path(),
            found.position,
            found.lengthBytes,
            found.why);
    // Where offsets are lost, the hole says so, and another replica may fill it.
    boolean beginsTooLow = found.position == 0 && found.segment.equals(disordered);
    if (misplaced == null && (beginsTooLow || found.reachesIntoNextSegment) && !hole.isLoss()) {
      misplaced = found.segment;
    }
    boolean isOneBatch = found.spans == 1 && (hole.offsetCount() <= 1 || given.mayBeCompacted());
    Optional<IntactBatch> marker =
        isOneBatch ? found.first.marker(hole, found.segment.baseOffset()) : Optional.empty();
    return marker.isPresent() ? marker.get() : hole;
  }
}
