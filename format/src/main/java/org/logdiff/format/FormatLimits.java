package org.logdiff.format;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.format.privacy.Shown;

/**
 * The named limits against which lengths and counts are checked before anything is allocated. Each
 * is far above what Kafka's defaults allow and low enough for a small heap.
 */
public final class FormatLimits {
  /**
   * The largest batch that is taken into memory. Brokers take 1 MiB by default (message.max.bytes)
   * and hardly any site allows more than some tens of MiB. The checksum of a larger batch is still
   * verified, in pieces; its records are not decoded.
   */
  public static final int LARGEST_BATCH_BYTES = 128 << 20;

  /**
   * The largest decompressed payload of one batch. Stops decompression bombs; a producer's batch of
   * 16 KiB (batch.size) would have to compress 16,000-fold.
   */
  public static final int LARGEST_DECOMPRESSED_BYTES = 256 << 20;

  /** So many such payloads have room in the heap side by side: of some replicas and threads. */
  private static final int PAYLOADS_IN_HEAP = 8;

  /** The same for this heap: one batch must not cost the others their room. */
  public static int largestDecompressedBytes() {
    return (int)
        Math.min(LARGEST_DECOMPRESSED_BYTES, Runtime.getRuntime().maxMemory() / PAYLOADS_IN_HEAP);
  }

  /** A listed file takes about 420 bytes of heap, and a directory is listed twice to open it. */
  private static final long MOST_FILES = Runtime.getRuntime().maxMemory() >> 10;

  /**
   * Refuses more files than the heap has room for, before their listings fill it.
   *
   * @param directory the one with which the count has reached that number
   */
  public static void requireRoomForFiles(Path directory, long files) throws IOException {
    if (files > MOST_FILES) {
      throw new IOException(
          Shown.path(directory)
              + ": too many files for this heap, whose limit is "
              + MOST_FILES
              + " for the replicas of one partition. Allow 2 KiB for each file with LOGDIFF_OPTS=-XmxSIZE");
    }
  }

  /** How it ends, and nothing else, what is said of a payload above the limit. */
  private static final String DECOMPRESSED = " decompressed bytes";

  /** What is said of a payload above a limit. */
  public static String moreThan(long limitBytes) {
    return "more than " + limitBytes + DECOMPRESSED;
  }

  /**
   * Why a batch was not examined that is no damage, only too large; empty for all other trouble.
   *
   * @param trouble as {@code RecordCursor} tells it
   */
  public static Optional<String> excess(String trouble) {
    if (!trouble.endsWith(DECOMPRESSED)) {
      return Optional.empty();
    }
    return Optional.of(
        trouble
            + (largestDecompressedBytes() < LARGEST_DECOMPRESSED_BYTES
                ? "; LOGDIFF_OPTS=-Xmx2g takes up to " + LARGEST_DECOMPRESSED_BYTES
                : ", which are not loaded into memory"));
  }

  /** {@code FileRecords}, Kafka 4.4.0: a broker opens no log that is larger. */
  public static final int LARGEST_LOG_BYTES = Integer.MAX_VALUE;

  private FormatLimits() {}
}
