package org.logdiff.analysis.diagnosis.transaction.health;

/**
 * Why a transaction was aborted, by its coordinator's log.
 *
 * @param startMs when it began, by the coordinator's clock
 * @param decidedMs when the abort was decided, by the same clock
 */
public record AbortCause(
    Kind kind, String transactionalId, int timeoutMs, long startMs, long decidedMs) {

  /** Who ended it. */
  public enum Kind {
    /** It was still open when its transaction.timeout.ms had passed. */
    TIMEOUT,
    /** Its producer asked for the abort. */
    PRODUCER,
    /** A producer initialized the same transactional id while it was open. */
    FENCED,
    /** Before its timeout; under transaction protocol 2 the last two can leave the same entries. */
    PRODUCER_OR_FENCED
  }

  AbortCause as(Kind other) {
    return new AbortCause(other, transactionalId, timeoutMs, startMs, decidedMs);
  }
}
