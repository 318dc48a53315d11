package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.List;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.evidence.words.Words;

/**
 * Partitions of {@code __transaction_state} that may own a producer, and do not show its state as
 * of a time after its data was written.
 */
public record MissingState(Why why, List<Integer> partitions) {
  private static final int MOST_NAMED = 5;

  /** What is wrong with them. */
  public enum Why {
    /** The metadata log or the running cluster says that they have no leader. */
    OFFLINE,
    /** No log dir has them, or no broker has served them. */
    ABSENT,
    UNREADABLE,
    /** The brokers have entries above the high watermark, and do not serve those. */
    HIGH_WATERMARK_STUCK,
    /** Nothing shows that the copies were taken after the data was written. */
    OLDER,
    /**
     * The copies are older than an outage of the data's partition, which can have cost a marker.
     */
    BEFORE_OUTAGE,
    /** Nothing shows the number of partitions, so this one and higher ones may exist. */
    UNCOUNTED
  }

  /** As in {@code __transaction_state-2}, or {@code partitions 0 and 4 of __transaction_state}. */
  public static String inWords(List<Integer> partitions) {
    String topic = TransactionCoordinatorLog.TOPIC;
    if (partitions.size() == 1) {
      return topic + "-" + partitions.get(0);
    }
    return partitions.size() > MOST_NAMED
        ? partitions.size() + " partitions of " + topic
        : "partitions "
            + Words.and(partitions.stream().map(String::valueOf).toList())
            + " of "
            + topic;
  }

  /** Whether their coordinators can write nothing. */
  public boolean isBlocked() {
    return why == Why.OFFLINE || why == Why.HIGH_WATERMARK_STUCK;
  }

  /** A clause that says what is wrong. */
  public String inWords() {
    boolean isOne = partitions.size() == 1;
    return inWords(partitions)
        + switch (why) {
          case OFFLINE -> isOne ? " is offline" : " are offline";
          case ABSENT -> isOne ? " was not read" : " were not read";
          case UNREADABLE -> isOne ? " is partly unreadable" : " are partly unreadable";
          case OLDER -> " may have been copied before the data was written";
          case BEFORE_OUTAGE ->
              " seems to have been copied before the end of an outage of this partition";
          case HIGH_WATERMARK_STUCK ->
              " could be fetched only up to a stuck high watermark, as happens below min.insync.replicas";
          case UNCOUNTED ->
              " may exist, because only the metadata log or the running cluster shows the number of partitions";
        };
  }
}
