package org.logdiff.format;

import java.util.Optional;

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
