package org.logdiff.analysis.diagnosis.check.core;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.format.batch.HeaderFields;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.SegmentCursor;

/**
 * A run of batches that merely continue the batch before them, as most batches of a log do. A check
 * can find a fault in them only at the offsets and positions that it names ({@link BatchCheck}). So
 * the checks get the whole run at once, which is much faster.
 *
 * <p>They are data of magic 2 and no larger than a broker's default allows, with the leader epoch
 * of the batch before the stretch, and change nothing but how far their producer has come ({@link
 * WalkedLog#goOn}).
 */
public final class OrdinaryBatches {
  /** {@code message.max.bytes}, rounded. */
  public static final int LARGEST_BYTES = 1 << 20;

  private final WalkedLog producers;
  private final BatchCheck[] checks;
  private final Wanted byIndexes;
  private final Wanted byOthers;
  private final SegmentCursor.Taker following = this::take;
  private final byte[] latestHeader = new byte[RecordBatchHeader.SIZE_BYTES];
  private int leaderEpoch;

  private boolean isAny;
  private int segment;
  private Path file;
  private long latestPosition;
  private long largestTimestamp;

  /** Where in the file the array begins in which batches follow. */
  private long arrayPosition;

  /**
   * @param producers take note of each batch
   * @param checks to tell
   */
  public OrdinaryBatches(WalkedLog producers, List<BatchCheck> checks) {
    this.producers = producers;
    this.checks = checks.toArray(BatchCheck[]::new);
    byIndexes = new Wanted(checks.stream().filter(IndexCheck.class::isInstance).toList());
    byOthers = new Wanted(checks.stream().filter(c -> !(c instanceof IndexCheck)).toList());
  }

  /** The first batch that any of some checks wants. */
  private static final class Wanted {
    private final BatchCheck[] checks;
    private long position;
    private long offset;

    Wanted(List<BatchCheck> checks) {
      this.checks = checks.toArray(BatchCheck[]::new);
    }

    void ask() {
      position = Long.MAX_VALUE;
      offset = Long.MAX_VALUE;
      for (BatchCheck check : checks) {
        position = Math.min(position, check.wantedPosition());
        offset = Math.min(offset, check.wantedOffset());
      }
    }

    boolean isReached(long batchPosition, long lastOffset) {
      return batchPosition >= position || lastOffset >= offset;
    }
  }

  /**
   * Tells the stretch, if there is any. Nothing that follows is ordinary until a batch was told.
   */
  public void end() throws IOException {
    if (isAny) {
      for (BatchCheck check : checks) {
        check.passed(this);
      }
    }
    isAny = false;
    byOthers.position = Long.MIN_VALUE;
  }

  /** A stretch may begin after a batch that all checks were told of. */
  public void startAfter(WalkedBatch batch) throws IOException {
    end();
    if (batch.header().magic() != RecordBatchHeader.MAGIC) {
      return;
    }
    segment = batch.segment();
    file = batch.file();
    leaderEpoch = batch.header().partitionLeaderEpoch();
    largestTimestamp = Long.MIN_VALUE;
    byIndexes.ask();
    byOthers.ask();
  }

  /** Takes the batch that a cursor stands on, if it is ordinary. */
  public boolean take(SegmentCursor batch) throws IOException {
    arrayPosition = batch.position() - batch.at();
    boolean isOrdinary =
        !batch.isLegacy()
            && batch.partitionLeaderEpoch() == leaderEpoch
            && take(batch.array(), batch.at());
    if (isOrdinary) {
      note(batch.array(), batch.at());
    }
    return isOrdinary;
  }

  /** Takes those that follow and can be {@link SegmentCursor#passAscending passed}, if ordinary. */
  public void takeFollowing(SegmentCursor batch) throws IOException {
    arrayPosition = batch.position() - batch.at();
    if (batch.passAscending(following)) {
      note(batch.array(), batch.at());
    }
  }

  private boolean take(byte[] bytes, int at) throws IOException {
    long position = arrayPosition + at;
    long lastOffset = HeaderFields.lastOffset(bytes, at);
    if (byOthers.isReached(position, lastOffset)
        || HeaderFields.sizeBytes(bytes, at) > LARGEST_BYTES
        || !producers.goOn(bytes, at)) {
      return false;
    }
    isAny = true;
    largestTimestamp = Math.max(largestTimestamp, HeaderFields.maxTimestamp(bytes, at));
    if (byIndexes.isReached(position, lastOffset)) {
      note(bytes, at);
      for (BatchCheck check : byIndexes.checks) {
        check.passed(this);
      }
      byIndexes.ask();
    }
    return true;
  }

  private void note(byte[] bytes, int at) {
    latestPosition = arrayPosition + at;
    System.arraycopy(bytes, at, latestHeader, 0, latestHeader.length);
  }

  /** The last one. */
  public WalkedBatch latest() {
    return new WalkedBatch(
        segment,
        file,
        latestPosition,
        RecordBatchHeader.read(latestHeader, 0),
        ProducerEvent.Kind.DATA,
        -1);
  }

  /** Of the last one, in the segment. */
  public long latestPosition() {
    return latestPosition;
  }

  /** Of the last one. */
  public long latestBaseOffset() {
    return HeaderFields.baseOffset(latestHeader, 0);
  }

  /** Of the last one. */
  public long latestLastOffset() {
    return HeaderFields.lastOffset(latestHeader, 0);
  }

  /** Of the last one. */
  public long latestSizeBytes() {
    return HeaderFields.sizeBytes(latestHeader, 0);
  }

  /** Milliseconds. */
  public long largestTimestamp() {
    return largestTimestamp;
  }
}
