package org.logdiff.analysis.command.collect;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import org.logdiff.analysis.evidence.replica.slim.SpanMap;
import org.logdiff.format.Damage;
import org.logdiff.format.DamageKind;
import org.logdiff.format.FormatLimits;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.batch.SubstitutedBatch;
import org.logdiff.format.disk.ReadOnlyFile;

/** One pass over a segment that writes its slim copy. */
final class SegmentSlimming {
  private static final int PIECE_BYTES = 64 << 10;
  private static final int KEPT_ZEROS = 4096;
  private static final int BYTES_BETWEEN_REPORTS = 8 << 20;

  private final SegmentCursor cursor = new SegmentCursor();
  private final SubstitutedBatch batch = new SubstitutedBatch();
  private final SubstitutedBatch filler = new SubstitutedBatch();
  private Treatment treatment;
  private OutputStream out;
  private long verbatimBytes;
  private long fillerFrom;
  private long fillerEnd;

  /**
   * @param spans as {@link SpanMap} stores them; empty if the log was cut down
   */
  record Result(byte[] spans, long verbatimBytes) {}

  /**
   * @param progress takes how far the original is read
   */
  Result write(
      ReadOnlyFile log, long baseOffset, Treatment how, OutputStream to, LongConsumer progress)
      throws IOException {
    treatment = how;
    out = to;
    verbatimBytes = 0;
    ByteArrayOutputStream spans = new ByteArrayOutputStream();
    cursor.open(log, baseOffset, 0, log.sizeBytes(), baseOffset);
    long reported = 0;
    for (SpanKind kind = cursor.next(); kind != null; kind = cursor.next()) {
      long slimBytes =
          switch (kind) {
            case BATCH -> intact();
            case PREALLOCATED ->
                put(new byte[KEPT_ZEROS], 0, (int) Math.min(KEPT_ZEROS, cursor.length()));
            case DAMAGED -> damaged();
            case OVERSIZED -> tooLarge("it has " + cursor.length() + " bytes");
            case UNRECOGNISED -> unread();
          };
      if (!how.isCutDown()) {
        SpanMap.add(spans, cursor.length(), slimBytes);
      }
      if (cursor.position() - reported > BYTES_BETWEEN_REPORTS) {
        reported = cursor.position();
        progress.accept(reported);
      }
    }
    endFiller();
    return new Result(spans.toByteArray(), verbatimBytes);
  }

  private long intact() throws IOException {
    if (cursor.isControl()
        || (cursor.recordsCount() == 0
            && !cursor.isLegacy()
            && cursor.length() == RecordBatchHeader.SIZE_BYTES)) {
      return put(cursor.array(), cursor.at(), (int) cursor.length());
    }
    if (treatment.substitutes() != null) {
      String trouble =
          batch.write(cursor.header(), cursor.array(), cursor.at(), treatment.substitutes());
      if (trouble != null) {
        Optional<String> excess = FormatLimits.excess(trouble);
        return excess.isPresent() ? tooLarge(excess.get()) : unread();
      }
      if (batch.recordsCount() > 0 || !treatment.isCutDown()) {
        return put(batch.array(), 0, batch.sizeBytes());
      }
    }
    if (cursor.isTransactional()) {
      batch.writeHollow(cursor.array(), cursor.at());
      return put(batch.array(), 0, batch.sizeBytes());
    }
    if (cursor.baseOffset() != fillerEnd) {
      endFiller();
      fillerFrom = cursor.baseOffset();
    }
    fillerEnd = cursor.nextOffset();
    return 0;
  }

  /**
   * If only its offset or leader epoch is wrong, a batch must still look like those of the other
   * replicas.
   */
  private long damaged() throws IOException {
    if (treatment.isCutDown()
        || !Set.of("baseOffset", "partitionLeaderEpoch").contains(cursor.damage().field())
        || cursor.length() > FormatLimits.largestDecompressedBytes()) {
      return unread();
    }
    byte[] bytes = new byte[(int) cursor.length()];
    cursor.file().readFully(bytes, 0, bytes.length, cursor.position());
    RecordBatchHeader header = RecordBatchHeader.read(bytes, 0);
    if (header.isControl()) {
      return put(bytes, 0, bytes.length);
    }
    return batch.write(header, bytes, 0, treatment.substitutes()) == null
        ? put(batch.array(), 0, batch.sizeBytes())
        : unread();
  }

  /**
   * Blanked, a sound batch would look damaged; and one that a larger heap can read would differ
   * from its hashes on other replicas.
   */
  private long tooLarge(String why) throws IOException {
    boolean isNeverRead =
        cursor.kind() == SpanKind.OVERSIZED
            || FormatLimits.largestDecompressedBytes() == FormatLimits.LARGEST_DECOMPRESSED_BYTES;
    if (treatment.isCutDown() || (isNeverRead && !treatment.hidesDamage())) {
      return unread();
    }
    throw new IOException(
        cursor.file().path()
            + ": the batch at offset "
            + cursor.baseOffset()
            + " cannot be hashed: "
            + why);
  }

  private long unread() throws IOException {
    byte[] piece = new byte[(int) Math.min(PIECE_BYTES, cursor.length())];
    for (long done = 0; done < cursor.length(); done += piece.length) {
      int length = (int) Math.min(piece.length, cursor.length() - done);
      cursor.file().readFully(piece, 0, length, cursor.position() + done);
      if (treatment.hidesDamage()) {
        blank(piece, done == 0);
      }
      put(piece, 0, length);
    }
    verbatimBytes += treatment.hidesDamage() ? 0 : cursor.length();
    return cursor.length();
  }

  private void blank(byte[] piece, boolean isFirst) {
    for (int i = isFirst ? headerBytes(piece) : 0; i < piece.length; i++) {
      piece[i] = (byte) (piece[i] == 0 ? 0 : -1);
    }
    // Only the checksum told these from a later format and from a torn tail; they must stay damage.
    Damage damage =
        isFirst && piece.length > RecordBatchHeader.MAGIC_POSITION ? cursor.damage() : null;
    if (damage != null && (damage.field().equals("magic") || damage.kind() == DamageKind.LENGTH)) {
      piece[RecordBatchHeader.BATCH_LENGTH_POSITION] = -1;
    }
  }

  /** A header tells what kind of damage it is. Foreign bytes hardly begin as an offset does. */
  private static int headerBytes(byte[] span) {
    if (span.length < 2 || span[0] != 0 || span[1] != 0) {
      return 0;
    }
    return span.length > RecordBatchHeader.MAGIC_POSITION
            && span[RecordBatchHeader.MAGIC_POSITION] == RecordBatchHeader.MAGIC
        ? RecordBatchHeader.SIZE_BYTES
        : RecordBatchHeader.MAGIC_POSITION + 1;
  }

  private long put(byte[] bytes, int at, int length) throws IOException {
    endFiller();
    out.write(bytes, at, length);
    return length;
  }

  private void endFiller() throws IOException {
    if (fillerEnd > fillerFrom) {
      filler.writeFiller(fillerFrom, fillerEnd - 1);
      out.write(filler.array(), 0, filler.sizeBytes());
    }
    fillerFrom = fillerEnd;
  }
}
