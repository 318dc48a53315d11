package org.logdiff.analysis.evidence.replica;

import java.util.Locale;

/** What a replica or its broker may have beside the records. */
public enum EvidenceKind {
  SEGMENT_BORDERS("segment borders"),
  OFFSET_INDEXES("offset indexes"),
  TRANSACTION_INDEXES("transaction indexes"),
  PRODUCER_SNAPSHOTS("producer snapshots"),
  LEADER_EPOCHS("leader-epoch-checkpoint"),
  /** This partition's entry in it, as of the two that follow. */
  CLEANER_CHECKPOINT("cleaner-offset-checkpoint"),
  HIGH_WATERMARK("replication-offset-checkpoint"),
  LOG_START_CHECKPOINT("log-start-offset-checkpoint"),
  CLEAN_SHUTDOWN_MARKER("the clean shutdown marker"),
  /** Times of modification that are the broker's, and not those of the copying. */
  FILE_TIMES("file times"),

  /** Offsets below the first local segment that tiered storage holds. */
  REMOTE_SEGMENTS("remote segments"),
  METADATA("__cluster_metadata"),
  /** The metadata back to the topic's creation, which a trimmed log no longer has. */
  METADATA_HISTORY("the topic's early metadata"),
  TOPIC_SETTINGS("the topic's settings"),
  BROKER_FILE("server.properties");

  private final String words;

  EvidenceKind(String words) {
    this.words = words;
  }

  public String words() {
    return words;
  }

  /** As in {@code producer-snapshots}. */
  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
