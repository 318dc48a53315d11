package org.logdiff.live;

/**
 * The offsets of a replica that are fetched. A fetch goes on beyond them until the transactions
 * that they belong to have ended. Only whole replicas may be compared.
 *
 * @param lastOffset inclusive
 * @param span how many of these offsets are fetched at most
 * @param isFromEnd whether the span is at the end of these offsets, and not at their beginning
 */
public record OffsetWindow(long firstOffset, long lastOffset, long span, boolean isFromEnd) {
  public static final OffsetWindow ALL =
      new OffsetWindow(Long.MIN_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, false);

  static OffsetWindow from(long firstOffset) {
    return new OffsetWindow(firstOffset, Long.MAX_VALUE, Long.MAX_VALUE, false);
  }

  /** Where the fetch of a log with these limits begins. */
  long firstIn(long startOffset, long endOffset) {
    long first = Math.max(startOffset, Math.min(firstOffset, endOffset));
    return isFromEnd && isCutIn(startOffset, endOffset) ? end(endOffset) - span : first;
  }

  /** The last offset that is wanted of a log with these limits. */
  long lastIn(long startOffset, long endOffset) {
    return !isFromEnd && isCutIn(startOffset, endOffset)
        ? firstIn(startOffset, endOffset) + span - 1
        : lastOffset;
  }

  /** Whether the span leaves out some of the offsets, in a log with these limits. */
  boolean isCutIn(long startOffset, long endOffset) {
    long first = Math.max(startOffset, firstOffset);
    return end(endOffset) > first && end(endOffset) - first > span;
  }

  private long end(long logEndOffset) {
    return Math.min(logEndOffset - 1, lastOffset) + 1;
  }

  /** The same with a span that is so many times as long. */
  public OffsetWindow widened(int factor) {
    return new OffsetWindow(
        firstOffset,
        lastOffset,
        span > Long.MAX_VALUE / factor ? Long.MAX_VALUE : span * factor,
        isFromEnd);
  }
}
