package org.logdiff.cli.txns;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.diagnosis.transaction.health.AbortCause;
import org.logdiff.analysis.diagnosis.transaction.health.OpenData;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookJudge;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;

/** Sentences about open and aborted transactions, the same in every form of {@code txns}. */
final class OutlookWords {
  static final String EXPIRY =
      "Producer expiry (producer.id.expiration.ms) does not end an open transaction.";

  private static final String NO = "Waiting does not help: ";
  private static final String UNKNOWN = "It is not known whether waiting helps: ";

  private static final int PARTITIONS_NAMED = 10;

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
    return Words.capital(producer(outlook.transactionalId(), outlook.data().producerId()))
        + " has a transaction open from offset "
        + outlook.data().firstOffset()
        + (outlook.sinceMs() == null
            ? ""
            : ", since "
                + Times.readable(outlook.sinceMs())
                + (outlook.isCurrent() ? "" : " or earlier"))
        + (ageMs == null || ageMs < 1000
            ? ""
            : (outlook.caveats().isAgeInferred() ? " (most likely for" : " (for")
                + " at least "
                + Figures.duration(ageMs)
                + ")")
        + "."
        + earlierTimestamp(outlook);
  }

  /** Only a broker's clock proves an age, but the other views show the record's own timestamp. */
  private static String earlierTimestamp(Outlook outlook) {
    long firstMs = outlook.data().first().timestampMs();
    return outlook.isCurrent()
            || outlook.sinceMs() == null
            || firstMs < 0
            || firstMs > outlook.sinceMs() - 1000
        ? ""
        : " The producer has dated its first batch " + Times.readable(firstMs) + ".";
  }

  /** Whether waiting helps, and why. */
  static String waiting(Outlook outlook) {
    if (outlook.isYoung() && outlook.waiting() != Outlook.Waiting.HELPS) {
      return "It had only just begun when this replica was read"
          + (outlook.data().has(OpenData.Sign.FETCHED) ? "" : " or its broker stopped")
          + ", so it most likely needs no step. If consumers keep waiting at this offset, run logdiff txns again."
          + pendingOffsets(outlook);
    }
    return withCertainty(reason(outlook), outlook)
        + (outlook.waitsForIsr() || outlook.shortIsrs().isEmpty()
            ? ""
            : " " + Words.capital(shortIsrs(outlook)) + ".")
        + (outlook.mayBeJoined() && outlook.lostOnAll().isEmpty()
            ? " Its first records may be of an earlier transaction, so the producer's next marker can give them the wrong outcome."
            : "")
        + (outlook.mayPrepareHaveFailed() && !outlook.isYoung()
            ? " Its outcome is not known, because the append of the coordinator's Prepare entry may have failed. If the producer does not repeat its commit, this coordinator aborts the transaction. If a new coordinator takes over and has the entry, it writes the marker that the entry asks for."
            : "")
        + timeout(outlook)
        + lateBeginning(outlook)
        + pendingOffsets(outlook);
  }

  private static String withCertainty(String reason, Outlook outlook) {
    if (!outlook.isOnlyLikely()) {
      return reason;
    }
    // The words for a transaction that is too old claim no certainty anyway.
    return (outlook.reason() == Outlook.Reason.TOO_OLD
            ? reason
            : "Most likely, " + Character.toLowerCase(reason.charAt(0)) + reason.substring(1))
        + " This answer holds"
        + Proviso.unless(outlook.caveats().provisos())
        + ".";
  }

  private static String lateBeginning(Outlook outlook) {
    return outlook.caveats().mayBeginLate()
        ? " Its first batch most likely belongs to it, but is dated "
            + Times.readable(outlook.data().first().timestampMs())
            + ", and an older client's late batch would look the same."
        : "";
  }

  /** The last stable offset reaches the log end only when no transaction is open. */
  private static boolean releasesConsumers(Outlook outlook) {
    return !outlook.data().has(OpenData.Sign.OTHERS_OPEN);
  }

  /**
   * When the consumers are released if several transactions are open; otherwise empty.
   *
   * @param open all of one replica
   */
  static Optional<String> release(List<Outlook> open) {
    return Outlook.lastAbortMs(open).stream()
        .filter(any -> open.size() > 1)
        .mapToObj(ms ->
            "Consumers are released only when all %d have ended. The last one times out at %s."
                .formatted(open.size(), Times.readable(ms)))
        .findFirst();
  }

  /** Empty if the reason has named the timeout. */
  private static String timeout(Outlook outlook) {
    if (outlook.abortsAtMs() == null || outlook.waiting() == Outlook.Waiting.HELPS) {
      return "";
    }
    String timesOut =
        (outlook.hasTimedOut() ? "timed out at " : "times out at ")
            + Times.readable(outlook.abortsAtMs());
    if (!outlook.isCurrent()) {
      return (outlook.reason() == Outlook.Reason.BEGAN_EARLIER
              ? " The producer's current transaction "
              : " The same producer has a later transaction here, which ")
          + timesOut
          + (releasesConsumers(outlook)
              ? ". Its marker releases the consumers, but gives"
              : ". Its marker gives")
          + " these records its own outcome.";
    }
    if (!outlook.losesRecordsAtTimeout()) {
      return "";
    }
    return (outlook.reason() == Outlook.Reason.COORDINATOR_LATE && outlook.hasTimedOut()
            ? ""
            : " It " + timesOut + ".")
        + " The coordinator's abort discards "
        + Figures.count(outlook.data().records(), "record")
        + " here.";
  }

  private static String pendingOffsets(Outlook outlook) {
    return outlook.data().pendingOffsets().stream()
        .map(each ->
            " It commits offsets of group %s for %s. Until it ends, consumers of that group cannot start on %s."
                .formatted(
                    each.group(),
                    Words.some(each.partitions(), PARTITIONS_NAMED),
                    each.partitions().size() == 1 ? "that partition" : "those partitions"))
        .collect(Collectors.joining());
  }

  /** The gravest of what keeps the coordinator's log from deciding. */
  private static String missing(Outlook outlook) {
    return outlook.missing().isEmpty()
        ? "the coordinator is still ending a transaction of this producer"
        : outlook.missing().get(0).inWords();
  }

  private static String reason(Outlook outlook) {
    return switch (outlook.reason()) {
      case RUNNING ->
          "Unless its producer ends it first, the coordinator aborts it at "
              + Times.readable(outlook.abortsAtMs())
              + " or up to "
              + Figures.duration(OutlookJudge.ABORT_INTERVAL_MS)
              + " later (its timeout is "
              + Figures.duration(outlook.timeoutMs())
              + ")."
              + effectOfAbort(outlook);
      case BEGAN_EARLIER -> beganEarlier(outlook);
      case ENDING ->
          "Waiting helps: its marker was on its way when this replica was read." + outcome(outlook);
      case BELOW_MIN_ISR -> NO + shortIsrs(outlook) + ". " + afterIsr(outlook);
      case MIN_ISR_UNKNOWN -> UNKNOWN + shortIsrs(outlook) + ". " + afterIsr(outlook);
      case LATE_DATA ->
          NO
              + "the data arrived after the producer's last marker, at offset "
              + outlook.data().markerBefore().offset()
              + ", and belongs to no transaction (KAFKA-12671). It was never committed, and no marker is missing."
              + (outlook.abortsAtMs() == null
                      && !outlook.isAbandoned()
                      && !outlook.missing().isEmpty()
                  ? " Before an abort, note that " + missing(outlook) + "."
                  : "");
      case MARKER_LOST_ON_ALL_REPLICAS ->
          NO
              + "the transaction has ended, and no replica has its marker."
              + (outlook.isCommitted() == null
                  ? " It may have been committed." + outlook.testimony().inWords()
                  : outcome(outlook))
              + (outlook.hasLaterData()
                  ? " The producer's later records are of another transaction."
                  : "");
      case MARKER_MISSED ->
          NO + "the transaction has ended, and this replica lacks its marker." + outcome(outlook);
      case CLEANER_PASSED ->
          NO
              + "the cleaner has passed it, so it had already ended once, and no second marker will come."
              + outcome(outlook);
      case FINISHED -> NO + ended(outlook) + ", and this replica lacks the marker.";
      case NOT_RUNNING ->
          NO
              + "the data belongs to no transaction that the coordinator runs in this partition."
              + outcome(outlook);
      case MAY_BE_COMMITTED ->
          NO
              + "the coordinator has finished this producer's transactions. Either the data came after the last marker, or its own marker was lost, which may have been a COMMIT. The evidence does not show which."
              + outlook.testimony().inWords();
      case MARKER_LOST_EARLIER ->
          NO
              + "the state file shows that the transaction had ended on another replica, so this replica has lost its marker."
              + (outlook.isCommitted() == null ? " It may have been committed." : outcome(outlook));
      case FORGOTTEN ->
          NO
              + "the coordinators have forgotten this producer. No partition of __transaction_state has an entry for it."
              + (outlook.isForgottenOutcome()
                  ? " The transaction may have been committed, and the producer's markers in other partitions may show that (--producer "
                      + outlook.data().producerId()
                      + ")."
                  : outcome(outlook));
      case EPOCH_EXHAUSTED ->
          NO
              + "its producer epoch is 32767, the highest possible, so the coordinator can neither commit nor abort it (KAFKA-20090). Only a release with the fix, such as Kafka 4.4, aborts it at its timeout.";
      case NO_COORDINATOR ->
          NO
              + "__transaction_state has got more partitions, and the transactional id no longer hashes to the partition that has its Ongoing entry. The brokers were restarted since, so no coordinator will ever end it. It was never committed.";
      case COORDINATOR_CHANGED ->
          UNKNOWN
              + "__transaction_state has got more partitions, and the transactional id no longer hashes to the partition that has its Ongoing entry. Its coordinator aborts it at "
              + Times.readable(outlook.abortsAtMs())
              + " only if that broker was not restarted since. ";
      case NO_TIMEOUT ->
          NO + "it belongs to a two-phase commit and has no timeout. Only its application ends it.";
      case COORDINATOR_LATE ->
          "It is overdue: the coordinator "
              + (!outlook.hasTimedOut()
                  ? "began to end it at "
                      + Times.readable(outlook.eventMs())
                      + ", but no marker has arrived."
                  : "should have aborted it at " + Times.readable(outlook.abortsAtMs()) + ".");
      case TOO_OLD ->
          "Waiting is unlikely to help: by default no transaction lasts longer than 15 minutes (transaction.max.timeout.ms). "
              + "Its coordinator's log would decide, but "
              + missing(outlook)
              + "."
              + outcome(outlook);
      case COORDINATOR_OFFLINE ->
          UNKNOWN
              + "its coordinator is down, because "
              + missing(outlook)
              + ". The transaction goes on when the coordinator is back.";
      case REPLICAS_DIFFER ->
          UNKNOWN
              + "it is not open on another replica. This one may be behind, or may have missed the marker.";
      case ENDED_AFTER_COPY ->
          UNKNOWN
              + (outlook.isCommitted() == null
                  ? "the coordinator no longer runs it"
                  : ended(outlook))
              + ", but this replica may be behind, or may have been copied before the marker came. A new copy of the leader's log dir can show whether the marker is lost.";
      case UNREADABLE -> UNKNOWN + "its marker may be in an unreadable part of the log.";
      case OUTDATED_SNAPSHOT ->
          UNKNOWN
              + "only an old producer snapshot shows it, and the latest one is missing or damaged.";
      case ENTRY_OLDER ->
          UNKNOWN
              + missing(outlook)
              + ". The coordinator's last entry for this producer, of "
              + Times.readable(outlook.eventMs())
              + ", proves nothing about the data."
              + mayBeRunning(outlook);
      case NO_ENTRY ->
          UNKNOWN
              + "no coordinator's entry for this producer was found, and "
              + missing(outlook)
              + "."
              + mayBeRunning(outlook);
    };
  }

  private static String effectOfAbort(Outlook outlook) {
    String discards = "discards " + Figures.count(outlook.data().records(), "record") + " here.";
    if (!releasesConsumers(outlook)) {
      return outlook.losesRecordsAtTimeout() ? " That " + discards : "";
    }
    return " That releases the consumers"
        + (outlook.losesRecordsAtTimeout() ? ", and " + discards : ".");
  }

  private static String mayBeRunning(Outlook outlook) {
    return outlook.mayBeJoined() ? "" : " The transaction may simply be running.";
  }

  private static String beganEarlier(Outlook outlook) {
    if (outlook.abortsAtMs() == null) {
      return "Its marker was on its way, and can give its first records the wrong outcome: they may be of an earlier transaction.";
    }
    return outlook.seemsLate()
        ? "Waiting can do harm: its first batch may have arrived after the end of an earlier transaction (KAFKA-12671), and the next COMMIT would expose that batch."
        : "Waiting can do harm: its first records may be of an earlier transaction, whose marker is missing or came before them.";
  }

  private static String shortIsrs(Outlook outlook) {
    return outlook.shortIsrs().stream()
        .map(each -> each.inWords("this partition"))
        .collect(Collectors.joining("; "));
  }

  private static String afterIsr(Outlook outlook) {
    if (outlook.shortIsrs().stream()
        .anyMatch(each -> each.statePartition() == null && each.isr().isEmpty())) {
      if (outlook.completedMs() != null) {
        return "At "
            + Times.readable(outlook.completedMs())
            + ", the coordinator completed a transaction to which this data can belong. Kafka 4.3 and 4.4 skip the marker if there is no leader (KAFKA-20734), and the producer's next marker then decides the outcome.";
      }
      return "Up to Kafka 4.2, the marker follows when a leader is back. Kafka 4.3 and 4.4 skip the marker if the transaction ends before that (KAFKA-20734)."
          + (outlook.isMarkerPending() ? outcome(outlook) : "");
    }
    return outlook.isMarkerPending()
        ? "The coordinator writes the marker by itself as soon as enough replicas are in sync."
            + outcome(outlook)
        : "The transaction can neither commit nor abort until enough replicas are in sync.";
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
        : (outlook.isOutcomeOnlyLikely() ? " It was most likely" : " It was")
            + (outlook.isCommitted() ? " committed." : " aborted.");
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
