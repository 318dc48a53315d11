package org.logdiff.analysis.diagnosis.cleaner.obstacle;

import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.config.ConfigValue;

/**
 * Why bytes are still on the disk.
 *
 * @param bytes that it keeps there, or keeps from being compacted
 * @param why whole sentences
 * @param outlook what frees them, and when; whole sentences
 * @param offset at which it stands; empty if it has no place in a log
 * @param endsAtMs when it ends if nothing more is written; empty if time alone does not end it
 * @param settings that it rests on, known or assumed
 */
public record Obstacle(
    Kind kind,
    long bytes,
    String why,
    String outlook,
    OptionalLong offset,
    OptionalLong endsAtMs,
    List<ConfigValue> settings) {
  public Obstacle {
    settings = List.copyOf(settings);
  }

  public Obstacle(Kind kind, long bytes, String why, String outlook, ConfigValue... settings) {
    this(kind, bytes, why, outlook, OptionalLong.empty(), OptionalLong.empty(), List.of(settings));
  }

  public Obstacle at(long place) {
    return new Obstacle(kind, bytes, why, outlook, OptionalLong.of(place), endsAtMs, settings);
  }

  public Obstacle until(OptionalLong timeMs) {
    return new Obstacle(kind, bytes, why, outlook, offset, timeMs, settings);
  }

  /** The rows of docs/reference/usage.md. Their ids are public. */
  public enum Kind {
    FUTURE_TIMESTAMP("future timestamp", false),
    NEWER_SEGMENT_FIRST("timestamps out of order", false),
    SEGMENT_NOT_EXPIRED("segment not expired yet", true),
    ACTIVE_SEGMENT("active segment", true),
    RETENTION_CHECK("next retention check", true),
    RETENTION_OVERDUE("retention is overdue", false),
    NO_RETENTION("no retention limit", true),
    RETENTION_IGNORED("retention has no effect", false),
    RETENTION_BYTES_PER_PARTITION("limit is per partition", true),
    OPEN_TRANSACTION("open transaction", false),
    DIRTY_RATIO("dirty ratio", true),
    COMPACTION_LAG("compaction lag", true),
    NEXT_PASS("next compaction", true),
    STALLED_CLEANER("cleaner has stopped", false),
    CLEANER_DISABLED("cleaner is switched off", false),
    SLOW_CLEANER("cleaner is slowed down", false),
    CLEANER_BEHIND("cleaner is behind", false),
    DAMAGED_BATCH("damaged batch", false),
    OVERSIZED_BATCH("oversized batch", false),
    OVERSIZED_RECORD("oversized record", false),
    OFFSET_MAP_FULL("offset map too small", false),
    UNIQUE_KEYS("keys do not repeat", true),
    UNFINISHED_UPLOAD("upload has not ended", false),
    NOT_UPLOADED("not uploaded", false),
    UPLOADS_DISABLED("uploads are switched off", false),
    NO_LOCAL_RETENTION("no local retention limit", true),
    CONFLUENT_TIERED_STORAGE("Confluent tiered storage", true),
    UNSERVED_RECORDS("records may be needed", false),
    DELETE_DIRECTORY("marked for deletion", true),
    STRAY_DIRECTORY("stray directory", false),
    FUTURE_DIRECTORY("move between log dirs", true),
    LEFTOVER_FILES("leftover files", true),
    FOREIGN_FILES("not Kafka's files", false),
    UNKNOWN_FILES("unknown files", true),
    NO_METADATA_SNAPSHOT("no metadata snapshot", false);

    private final String label;
    private final boolean isOrdinary;

    Kind(String label, boolean isOrdinary) {
      this.label = label;
      this.isOrdinary = isOrdinary;
    }

    public String id() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** For a table's cell. */
    public String label() {
      return label;
    }

    /** Whether healthy brokers have it all the time. */
    public boolean isOrdinary() {
      return isOrdinary;
    }
  }
}
