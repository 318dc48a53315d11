package org.logdiff.analysis.evidence.config;

/**
 * Whether a new replica can append what it fetches. A follower refuses a response that is larger
 * than {@code segment.bytes}, and then fetches that partition no more until its leader epoch
 * changes (KAFKA-17375). A response has the batches of one segment, up to {@code
 * replica.fetch.max.bytes}. So a copy fails only if the leader has a segment from before {@code
 * segment.bytes} was lowered. A single batch above both settings fails too, and is not foreseen.
 *
 * <p>Source: {@code UnifiedLog.append} and {@code LocalLog.read}. Every release up to 4.4 has the
 * fault.
 *
 * @param segmentBytes the topic's {@code segment.bytes}
 * @param fetchMaxBytes the {@code replica.fetch.max.bytes} of the broker that copies
 */
public record FetchFit(long segmentBytes, long fetchMaxBytes) {
  public static final String SEGMENT_BYTES = "segment.bytes";
  public static final String FETCH_MAX_BYTES = "replica.fetch.max.bytes";
  public static final long DEFAULT_FETCH_MAX_BYTES = 1 << 20;

  /** For a broker whose own setting is not known. */
  public static FetchFit withDefaultFetch(long segmentBytes) {
    return new FetchFit(segmentBytes, DEFAULT_FETCH_MAX_BYTES);
  }

  /**
   * Whether a replica fails to copy a segment of this size. For the size of a whole log, false
   * means that the copy succeeds, and true only that its segments must be looked at.
   */
  public boolean failsOn(long bytes) {
    return Math.min(bytes, fetchMaxBytes) > segmentBytes;
  }

  /** A {@code segment.bytes} with which any log is copied. Kafka 4 accepts none below 1 MiB. */
  public long safeSegmentBytes() {
    return Math.max(fetchMaxBytes, DEFAULT_FETCH_MAX_BYTES);
  }
}
