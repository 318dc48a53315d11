package org.logdiff.analysis.diagnosis.check.account;

/** Why some offsets are where they are. Each reason decides whether they may drop out. */
public enum Reason {
  /** The broker serves them, from its segments or from tiered storage. */
  IN_LOG(Status.SERVED),

  /** The log has the same offsets: this is a copy, or the state before a compaction. */
  SUPERSEDED(Status.DISCARDED),
  /** Retention or DeleteRecords has moved the log start offset past them. */
  EXPIRED(Status.DISCARDED),
  /** A gap, and the comparison shows that no key's latest record was there. */
  COMPACTED(Status.DISCARDED),
  /** A gap that a cleaner can have left. A lost segment would look the same. */
  PERHAPS_COMPACTED(Status.UNVERIFIED),
  REASSIGNED(Status.DISCARDED),
  TOPIC_DELETED(Status.DISCARDED),

  /** They expire under a retention setting that was, or may have been, lowered shortly before. */
  RETENTION_LOWERED(Status.IN_DOUBT),
  /** The first segments were deleted, and no known setting explains that. */
  DELETION_UNEXPLAINED(Status.IN_DOUBT),
  /** The broker has truncated its log below them. */
  TRUNCATED(Status.IN_DOUBT),
  /** No metadata shows what has become of their topic. */
  TOPIC_UNKNOWN(Status.IN_DOUBT),
  /** A segment is missing, unless compaction, retention or tiered storage explains the gap. */
  PERHAPS_MISSING(Status.IN_DOUBT),
  /** The log is older than the metadata log. Nothing shows where the missing offsets end. */
  END_UNKNOWN(Status.IN_DOUBT),
  /** The directory has records at these offsets, but they may be another partition's. */
  PERHAPS_OTHER_PARTITION(Status.IN_DOUBT),
  /** The evidence claims them, a command has not found them, and no other reason applies. */
  UNEXPLAINED(Status.IN_DOUBT),
  /** A command has read the log, and found no intact batch for them. */
  UNREADABLE(Status.WANTED),

  /** They were deleted under a retention setting that has been raised again. */
  RETENTION_RAISED_AGAIN(Status.WANTED),
  /** The complete metadata log has never had their topic. */
  TOPIC_NEVER_REGISTERED(Status.WANTED),
  /** Their partition is still assigned to this broker, and the directory in use lacks them. */
  SET_ASIDE(Status.WANTED),
  /** A segment before the end of the log is missing. */
  MISSING(Status.WANTED),
  /** The log ends below an offset that a checkpoint or a producer snapshot names. */
  END_MISSING(Status.WANTED),
  /** Another replica has committed them, and this one has not fetched them yet. */
  NOT_FETCHED(Status.WANTED);

  /** Whether records may drop out. */
  public enum Status {
    SERVED,
    /** The cluster meant to discard them. */
    DISCARDED,
    /** A healthy log looks the same. Only the other replicas can show whether records are lost. */
    UNVERIFIED,
    /** The operator has accepted their loss with {@code --known}. */
    ACCEPTED,
    /** The evidence does not show whether they should be served. */
    IN_DOUBT,
    /** They should be served, and are not in the log. */
    WANTED;

    /** Whether it rules out a green answer. */
    public boolean isOpen() {
      return this == IN_DOUBT || this == WANTED;
    }
  }

  private final Status status;

  Reason(Status status) {
    this.status = status;
  }

  public Status status() {
    return status;
  }
}
