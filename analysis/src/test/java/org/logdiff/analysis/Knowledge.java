package org.logdiff.analysis;

/** What a comparison is given beside the brokers' logs. */
enum Knowledge {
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
  LOGS_WITH_HOLES
}
