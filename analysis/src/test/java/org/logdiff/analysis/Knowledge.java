package org.logdiff.analysis;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/** What a comparison is given beside the brokers' logs. */
enum Knowledge {
  /** The whole metadata log, and the true delete.retention.ms if the question asks for it. */
  METADATA_AND_RETENTION,
  /** The cluster's metadata log, from its beginning. */
  METADATA,
  /** No metadata log, or one that was trimmed. */
  NO_METADATA,
  /** Likewise, but the operator states what is true. */
  STATEMENTS,
  /** Likewise, but the operator gives whatever answer the plan's commands contain, true or not. */
  SUGGESTIONS,
  /** Likewise, but the operator answers just the printed questions, literally and truthfully. */
  LITERAL_ANSWERS,
  /** Likewise, but the operator forgets one event. No rule can make that harmless. */
  ONE_FORGOTTEN,
  /** No statement, but the brokers' text logs from their beginning. */
  BROKER_LOGS,
  /** Likewise, but parts of these logs are missing. */
  LOGS_WITH_HOLES,
  /** Likewise, but the logs begin 30 days before the copies were made. */
  LOGS_OF_30_DAYS,
  /** Likewise, but they begin 7 days before. */
  LOGS_OF_7_DAYS,
  /** Likewise, but they begin when the oldest record of a finding was written. */
  LOGS_SINCE_WRITE,
  /**
   * Likewise, but they reach back to each broker's last start before that, as the question asks.
   */
  LOGS_AS_ASKED,
  /** Likewise, with the true delete.retention.ms if the question asks for it. */
  LOGS_AND_RETENTION,
  /** The logs since the write, and true statements of the operator. */
  LOGS_AND_STATEMENTS,
  /** The whole server.log of each broker, and no state-change.log. */
  SERVER_LOGS,
  /** The whole logs, but with some lines in words that logdiff does not know. */
  LOGS_IN_UNKNOWN_WORDS;

  /** The others are meant for lives of months. */
  static final Set<Knowledge> OF_SHORT_LIVES =
      Collections.unmodifiableSet(EnumSet.range(METADATA, LOGS_WITH_HOLES));

  boolean hasTextLogs() {
    return compareTo(BROKER_LOGS) >= 0;
  }
}
