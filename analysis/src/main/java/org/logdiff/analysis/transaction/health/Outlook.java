package org.logdiff.analysis.transaction.health;

/**
 * Whether waiting helps with an open transaction, and why. Times are milliseconds.
 *
 * @param transactionalId null if the coordinator's log does not give it
 * @param sinceMs when it began: by the coordinator if that runs it, else by the log; null if
 *     unknown
 * @param asOfMs up to when it is known to be open; null if unknown
 * @param abortsAtMs when the timeout passes of the transaction that the coordinator runs for this
 *     producer in this partition; null without one. The reason says whether it is this one
 * @param timeoutMs of that transaction
 * @param eventMs when the coordinator ended it, or else wrote its last entry; null if unknown
 * @param isCommitted null if the outcome is not known
 */
public record Outlook(
    OpenData data,
    Reason reason,
    String transactionalId,
    Long sinceMs,
    Long asOfMs,
    Long abortsAtMs,
    Integer timeoutMs,
    Long eventMs,
    Boolean isCommitted) {

  /** The worst first. */
  public enum Waiting {
    DOES_NOT_HELP,
    OVERDUE,
    UNKNOWN,
    HELPS
  }

  /** The rows of the table in docs/transactions.md. */
  public enum Reason {
    LATE_DATA(Waiting.DOES_NOT_HELP),
    MARKER_MISSED(Waiting.DOES_NOT_HELP),
    CLEANER_PASSED(Waiting.DOES_NOT_HELP),
    FINISHED(Waiting.DOES_NOT_HELP),
    NOT_RUNNING(Waiting.DOES_NOT_HELP),
    FORGOTTEN(Waiting.DOES_NOT_HELP),
    NO_TIMEOUT(Waiting.DOES_NOT_HELP),
    COORDINATOR_LATE(Waiting.OVERDUE),
    TOO_OLD(Waiting.OVERDUE),
    REPLICAS_DIFFER(Waiting.UNKNOWN),
    ENDED_AFTER_COPY(Waiting.UNKNOWN),
    UNREADABLE(Waiting.UNKNOWN),
    OUTDATED_SNAPSHOT(Waiting.UNKNOWN),
    ENTRY_OLDER(Waiting.UNKNOWN),
    NO_ENTRY(Waiting.UNKNOWN),
    RUNNING(Waiting.HELPS),
    ENDING(Waiting.HELPS);

    private final Waiting waiting;

    Reason(Waiting waiting) {
      this.waiting = waiting;
    }

    public Waiting waiting() {
      return waiting;
    }
  }

  public Waiting waiting() {
    return reason.waiting();
  }

  /** Whether it is known, or likely, that the transaction does not end by itself. */
  public boolean isStuck() {
    return waiting().compareTo(Waiting.OVERDUE) <= 0;
  }

  /** How long it is known to have been open; null if that is unknown. */
  public Long ageMs() {
    return sinceMs == null || asOfMs == null ? null : Long.valueOf(Math.max(0, asOfMs - sinceMs));
  }

  public Outlook endedBy(boolean isCommit) {
    return new Outlook(
        data, reason, transactionalId, sinceMs, asOfMs, abortsAtMs, timeoutMs, eventMs, isCommit);
  }

  public Outlook because(Reason other) {
    return new Outlook(
        data, other, transactionalId, sinceMs, asOfMs, abortsAtMs, timeoutMs, eventMs, isCommitted);
  }
}
