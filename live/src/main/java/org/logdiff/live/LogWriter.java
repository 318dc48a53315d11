package org.logdiff.live;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.logdiff.format.index.AbortedTxn;
import org.logdiff.format.layout.LogFileName;

/**
 * Writes fetched batches in the format of segments. Where the files begin and what the offset
 * indexes hold is our own choice: they let readers seek, and say nothing about the broker's.
 */
final class LogWriter implements Closeable {
  private static final int FILE_BYTES = 256 << 20;
  private static final int INDEX_INTERVAL_BYTES = 16 << 10;

  private final Path directory;
  private long baseOffset;
  private long endOffset;
  private FileChannel log;
  private DataOutputStream index;
  private DataOutputStream aborted;
  private int position;
  private int indexedPosition;
  private long totalBytes;

  LogWriter(Path directory, long startOffset) throws IOException {
    this.directory = Files.createDirectories(directory);
    endOffset = startOffset;
  }

  long totalBytes() {
    return totalBytes;
  }

  /**
   * Writes the batches of one response, and tells a listener of each.
   *
   * @param listener may add aborted transactions, which go with the file of the current batch
   */
  void append(WholeBatches batches, Listener listener) throws IOException {
    int unwrittenAt = batches.endAt();
    while (batches.next()) {
      if (log == null
          || position >= FILE_BYTES
          || batches.lastOffset() - baseOffset > Integer.MAX_VALUE) {
        write(batches.bytes(unwrittenAt, batches.at()));
        unwrittenAt = batches.at();
        boolean fits = batches.lastOffset() - endOffset <= Integer.MAX_VALUE;
        roll(fits ? Math.min(endOffset, batches.baseOffset()) : batches.baseOffset());
      }
      if (position - indexedPosition >= INDEX_INTERVAL_BYTES) {
        index.writeInt((int) (batches.lastOffset() - baseOffset));
        index.writeInt(position);
        indexedPosition = position;
      }
      position += batches.endAt() - batches.at();
      endOffset = batches.lastOffset() + 1;
      listener.appended(batches);
    }
    write(batches.bytes(unwrittenAt, batches.endAt()));
  }

  interface Listener {
    void appended(WholeBatches batch) throws IOException;
  }

  void add(AbortedTxn entry) throws IOException {
    if (aborted == null) {
      aborted = stream(LogFileName.Kind.TRANSACTION_INDEX);
    }
    aborted.writeShort(entry.version());
    aborted.writeLong(entry.producerId());
    aborted.writeLong(entry.firstOffset());
    aborted.writeLong(entry.lastOffset());
    aborted.writeLong(entry.lastStableOffset());
  }

  /** An empty log has one empty file, which tells where it ends. */
  void finish() throws IOException {
    if (log == null) {
      roll(endOffset);
    }
    close();
  }

  private void write(ByteBuffer bytes) throws IOException {
    totalBytes += bytes.remaining();
    while (bytes.hasRemaining()) {
      log.write(bytes);
    }
  }

  private void roll(long offset) throws IOException {
    close();
    baseOffset = offset;
    position = 0;
    indexedPosition = 0;
    aborted = null;
    log =
        FileChannel.open(
            file(LogFileName.Kind.LOG), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    index = stream(LogFileName.Kind.OFFSET_INDEX);
  }

  private DataOutputStream stream(LogFileName.Kind kind) throws IOException {
    return new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file(kind))));
  }

  private Path file(LogFileName.Kind kind) {
    return directory.resolve(LogFileName.of(kind, baseOffset).toString());
  }

  @Override
  public void close() throws IOException {
    for (Closeable file : new Closeable[] {log, index, aborted}) {
      if (file != null) {
        file.close();
      }
    }
  }
}
