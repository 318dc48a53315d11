package org.logdiff.live;

import java.io.IOException;

/** A broker gave no usable answer. The message is a clause that follows the broker's name. */
final class Refusal extends IOException {
  private static final long serialVersionUID = 1L;

  enum Kind {
    UNREACHABLE,
    /** The broker refused the mechanism or the credentials. */
    LOGIN_REFUSED,
    NOT_AUTHORIZED,
    /** The broker has no such replica, or serves it only as the leader. */
    NOT_SERVED,
    /** The log start has passed the reader, or the log was truncated. */
    LOG_CHANGED,
    /** The broker has no usable version of the request. */
    UNSUPPORTED,
    OTHER
  }

  private final Kind kind;

  Refusal(Kind kind, String clause) {
    super(clause);
    this.kind = kind;
  }

  Kind kind() {
    return kind;
  }
}
