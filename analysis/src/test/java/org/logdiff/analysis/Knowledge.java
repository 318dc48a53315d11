package org.logdiff.analysis;

/** What a comparison is given beside the brokers' logs. */
enum Knowledge {
  /** The cluster's metadata log, from its beginning. */
  METADATA,
  /** No metadata log, or one that was trimmed. */
  NO_METADATA,
  /** Likewise, but the operator states what is true. */
  STATEMENTS
}
