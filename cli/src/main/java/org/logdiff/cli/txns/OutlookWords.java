package org.logdiff.cli.txns;

import org.logdiff.analysis.transaction.health.AbortCause;
import org.logdiff.analysis.transaction.health.Outlook;
import org.logdiff.analysis.transaction.health.OutlookJudge;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.Times;

/** Sentences about open and aborted transactions, the same in every form of {@code txns}. */
final class OutlookWords {
  static final String EXPIRY =
      "Producer expiry (producer.id.expiration.ms) does not end an open transaction.";

  private static final String NO = "Waiting does not help: ";
  private static final String UNKNOWN = "It is not known whether waiting helps: ";

  private OutlookWords() {}

  /** As in {@code transactional id payments (producer 7)}. */
  static String producer(String transactionalId, long producerId) {
    return transactionalId == null
        ? "producer " + producerId
        : "transactional id " + transactionalId + " (producer " + producerId + ")";
  }

  /** Whose transaction it is, and since when it is open. */
  static String holder(Outlook outlook) {
    Long ageMs = outlook.ageMs();
    return Phrases.capital(producer(outlook.transactionalId(), outlook.data().producerId()))
        + " has a transaction open from offset "
        + outlook.data().firstOffset()
        + (outlook.sinceMs() == null ? "" : ", since " + Times.readable(outlook.sinceMs()))
        + (ageMs == null || ageMs < 1000 ? "" : " (for at least " + Times.span(ageMs) + ")")
        + ".";
  }

  /** Whether waiting helps, and why. */
  static String waiting(Outlook outlook) {
    boolean isOfThisOne =
        outlook.reason() == Outlook.Reason.RUNNING
            || outlook.reason() == Outlook.Reason.COORDINATOR_LATE;
    return reason(outlook)
        + (outlook.abortsAtMs() == null || isOfThisOne
            ? ""
            : " The same producer has a later transaction here, which times out at "
                + Times.readable(outlook.abortsAtMs())
                + ". Its marker releases the consumers, but gives these records its own outcome.");
  }

  private static String reason(Outlook outlook) {
    return switch (outlook.reason()) {
      case RUNNING ->
          "Waiting helps: unless its producer ends it first, the coordinator aborts it at "
              + Times.readable(outlook.abortsAtMs())
              + " or up to "
              + Times.span(OutlookJudge.ABORT_INTERVAL_MS)
              + " later (its timeout is "
              + Times.span(outlook.timeoutMs())
              + ").";
      case ENDING ->
          "Waiting helps: "
              + ended(outlook)
              + ", and the marker was on its way when this replica was read.";
      case LATE_DATA ->
          NO
              + "the data arrived after the marker of its own transaction at offset "
              + outlook.data().markerBefore().offset()
              + " (KAFKA-12671), so no marker will come for it.";
      case MARKER_MISSED ->
          NO + "the transaction has ended, and this replica lacks its marker." + outcome(outlook);
      case CLEANER_PASSED ->
          NO
              + "the cleaner has passed it, so it had already ended once, and no second marker will come."
              + outcome(outlook);
      case FINISHED -> NO + ended(outlook) + ", and this replica lacks the marker.";
      case NOT_RUNNING ->
          NO
              + "the coordinator runs no transaction of this producer in this partition."
              + outcome(outlook);
      case FORGOTTEN ->
          NO
              + "the coordinators have forgotten this producer. No partition of __transaction_state has an entry for it."
              + outcome(outlook);
      case NO_TIMEOUT ->
          NO + "it belongs to a two-phase commit and has no timeout. Only its application ends it.";
      case COORDINATOR_LATE ->
          "It is overdue: the coordinator "
              + (outlook.abortsAtMs() == null
                  ? "decided its end at "
                      + Times.readable(outlook.eventMs())
                      + ", but no marker has arrived."
                  : "should have aborted it at " + Times.readable(outlook.abortsAtMs()) + ".");
      case TOO_OLD ->
          "Waiting is unlikely to help: by default no transaction lasts longer than 15 minutes (transaction.max.timeout.ms). "
              + (outlook.transactionalId() == null
                  ? "The coordinator's log, which would decide, is not among these directories."
                  : "The coordinator's log in these directories is too old to decide.")
              + outcome(outlook);
      case REPLICAS_DIFFER ->
          UNKNOWN
              + "it is not open on another replica. This one may be behind, or may have missed the marker.";
      case ENDED_AFTER_COPY ->
          UNKNOWN
              + ended(outlook)
              + ", after the last write to this replica. The replica may be behind, or was copied earlier.";
      case UNREADABLE -> UNKNOWN + "its marker may be in an unreadable part of the log.";
      case OUTDATED_SNAPSHOT ->
          UNKNOWN
              + "only an old producer snapshot shows it, and the latest one is missing or damaged.";
      case ENTRY_OLDER ->
          UNKNOWN
              + "the coordinator's last entry, of "
              + Times.readable(outlook.eventMs())
              + ", may be older than the data, and proves nothing about it. The transaction may simply be running.";
      case NO_ENTRY ->
          UNKNOWN
              + "these log dirs have no __transaction_state entry for this producer. The transaction may simply be running.";
    };
  }

  private static String ended(Outlook outlook) {
    return (outlook.isCommitted() == null
            ? "the coordinator had finished it by "
            : outlook.isCommitted()
                ? "the coordinator committed it at "
                : "the coordinator aborted it at ")
        + Times.readable(outlook.eventMs());
  }

  private static String outcome(Outlook outlook) {
    return outlook.isCommitted() == null
        ? ""
        : outlook.isCommitted() ? " It was committed." : " It was aborted.";
  }

  /** Follows "aborted". */
  static String cause(AbortCause cause) {
    return switch (cause.kind()) {
      case TIMEOUT -> "because it timed out (transaction.timeout.ms=" + cause.timeoutMs() + ")";
      case PRODUCER -> "by its producer";
      case FENCED -> "because a producer initialized the same transactional id again";
      case PRODUCER_OR_FENCED ->
          "before its timeout, by its producer or by a new instance of that producer";
    };
  }

  /** For a table. */
  static String shortCause(AbortCause cause) {
    return switch (cause.kind()) {
      case TIMEOUT -> "timeout";
      case PRODUCER -> "producer";
      case FENCED -> "new instance";
      case PRODUCER_OR_FENCED -> "either instance";
    };
  }
}
