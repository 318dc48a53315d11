package org.logdiff.analysis.diagnosis.cleaner;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.index.AbortedTxn;

/**
 * Why an offset is still there, or is not.
 *
 * @param pass that was asked
 * @param passNumber which one that is, counted from 1; {@link #BY_FULL_PASS} if the cleaner would
 *     make none, so that one over the whole log was asked
 * @param where how it stands with the offset
 * @param place what the log has there now; empty outside the log
 * @param holder the decision on the batch that holds it, with its record if that is there; only if
 *     the pass comes by
 * @param abortedAround transactions within which it lies, by the {@code .txnindex} files
 */
public record Explanation(
    long offset,
    PassResult pass,
    int passNumber,
    Where where,
    Optional<OffsetPlace> place,
    Optional<ListedBatch> holder,
    List<AbortedTxn> abortedAround) {
  /** No pass that the cleaner would make. */
  static final int BY_FULL_PASS = 0;

  public Explanation {
    abortedAround = List.copyOf(abortedAround);
  }

  /** Whether one over the whole log was asked, since the cleaner would make none. */
  public boolean isByFullPass() {
    return passNumber == BY_FULL_PASS;
  }

  /** How it stands with an offset. */
  public enum Where {
    /** Below the log start: retention or a deletion of records took it. */
    BELOW_LOG_START,
    /** The log ends before. */
    BEYOND_LOG_END,
    /** At or past the point up to which the pass cleans. */
    BEYOND_PASS,
    /** No pass can be made or replayed. */
    NO_PASS,
    /** No batch covers it: whatever it held has gone with its batch. */
    NO_BATCH,
    /** A batch covers it, but the record has gone. */
    NO_RECORD,
    /** A record is there. */
    RECORD
  }

  /**
   * Explains an offset by a pass.
   *
   * @param log before the pass
   * @throws IOException if the medium fails
   */
  static Explanation of(
      long offset, LogState log, PassResult pass, int passNumber, ListingListener listener)
      throws IOException {
    Where where = where(offset, log, pass, listener);
    boolean isWithin = where != Where.BELOW_LOG_START && where != Where.BEYOND_LOG_END;
    return new Explanation(
        offset,
        pass,
        passNumber,
        where,
        isWithin ? Optional.of(OffsetPlace.of(log, offset)) : Optional.empty(),
        listener.holder(),
        log.segments().stream()
            .flatMap(segment -> segment.abortedTransactions().stream())
            .filter(aborted -> aborted.firstOffset() <= offset && offset < aborted.lastOffset())
            .toList());
  }

  private static Where where(long offset, LogState log, PassResult pass, ListingListener listener) {
    if (offset < log.logStartOffset()) {
      return Where.BELOW_LOG_START;
    }
    if (offset >= log.logEndOffset()) {
      return Where.BEYOND_LOG_END;
    }
    if (!pass.isPass()) {
      return Where.NO_PASS;
    }
    if (listener.holder().isPresent()) {
      return listener.holder().get().records().isEmpty() ? Where.NO_RECORD : Where.RECORD;
    }
    return offset < pass.cleanedTo() || listener.isPassed() ? Where.NO_BATCH : Where.BEYOND_PASS;
  }
}
