package org.logdiff.analysis.diagnosis.cleaner;

import java.util.Optional;

/**
 * What differs between the cleaners of Kafka's versions. Everything else is the same in 3.9.1,
 * 4.0.2, 4.2.1 and 4.4.0.
 *
 * <p>The map begins where the index leads. For the map, the broker reads the first dirty segment
 * from the position that its {@code .index} gives for the first dirty offset. An ABORT below that
 * position is not met, so data that its producer committed later in that range does not enter the
 * map in this pass.
 *
 * <p>The dirty range, the choice of a log, the offset map, the groups of segments and all rules
 * except that for empty batches (docs/internals/semantics.md, 2) are the same in 3.9.1, 4.0.2,
 * 4.2.1 and 4.4.0, and so are the indexes: an entry in both once more than {@code
 * index.interval.bytes} were written since the last ({@code GeneratedLogsOracleTest}). (4.0.0 looks
 * once for all batches that it writes at once, so its indexes may have fewer entries.)
 *
 * <p>Messages of magic 0 and 1 have no delete horizon and leave no empty batch. Up to 3.9 they stay
 * in their format, and their tombstones go once the file they lie in is older, by more than {@code
 * delete.retention.ms}, than the last file cleaned before. Small files are made one, as old as the
 * youngest, so a tombstone may stay for ever (KAFKA-8522). From 4.0 on (KAFKA-13093), a pass writes
 * all that it keeps as magic 2, and gives it a delete horizon like any other batch. Either way a
 * tombstone goes later than every older value of its key, and the tombstone law holds. A message
 * that would have to preserve the log end with no record left stops the cleaners of 4.0 to 4.4:
 * they take the partition for uncleanable.
 */
public enum CleanerProfile {
  /** Read from {@code kafka.log.Cleaner} (LogCleaner.scala), 3.9.1. */
  V3_9("3.9", "3.9 and before", false),
  /**
   * Read from {@code org.apache.kafka.storage.internals.log.Cleaner}, 4.2.1; the same in 4.0.2
   * ({@code kafka.log.Cleaner}).
   */
  V4_0("4.0", "4.0 to 4.3", true),
  /** Read from {@code org.apache.kafka.storage.internals.log.Cleaner}, 4.4.0. */
  V4_4("4.4", "4.4", true);

  private static final int FIRST_LEVEL_OF_4_0 = 22;
  private static final int FIRST_LEVEL_OF_4_4 = 31;

  private final String id;
  private final String versions;
  private final boolean convertsLegacy;

  CleanerProfile(String id, String versions, boolean convertsLegacy) {
    this.id = id;
    this.versions = versions;
    this.convertsLegacy = convertsLegacy;
  }

  /** As given on the command line. */
  public String id() {
    return id;
  }

  /** The brokers it speaks for. */
  public String versions() {
    return versions;
  }

  /** Whether messages of magic 0 and 1 are rewritten as magic 2. */
  boolean convertsLegacy() {
    return convertsLegacy;
  }

  /**
   * Whether a batch is kept, even emptied, so that the log's end is not lost with its records.
   *
   * @param nextOffset after the batch
   */
  boolean carriesLogEnd(long nextOffset, long firstUncleanableOffset, long highWatermark) {
    return switch (this) {
      case V3_9 -> false;
      case V4_0 -> nextOffset == firstUncleanableOffset;
      case V4_4 -> nextOffset == highWatermark;
    };
  }

  /**
   * The profile of a broker that knows {@code metadata.version} up to a feature level. Source:
   * {@code MetadataVersion}, 4.4.0: 4.0 begins with 22, 4.4 with 31.
   */
  public static CleanerProfile ofMetadataVersion(int featureLevel) {
    if (featureLevel >= FIRST_LEVEL_OF_4_4) {
      return V4_4;
    }
    return featureLevel >= FIRST_LEVEL_OF_4_0 ? V4_0 : V3_9;
  }

  /** The profile of a version such as {@code 4.2} or {@code 4.2.1}; empty for what is none. */
  public static Optional<CleanerProfile> of(String version) {
    String[] parts = version.split("\\.", -1);
    if (parts.length < 2 || parts.length > 3) {
      return Optional.empty();
    }
    int major;
    int minor;
    try {
      major = Integer.parseUnsignedInt(parts[0]);
      minor = Integer.parseUnsignedInt(parts[1]);
      if (parts.length == 3) {
        Integer.parseUnsignedInt(parts[2]);
      }
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
    if (major > 4 || major == 4 && minor >= 4) {
      return Optional.of(V4_4);
    }
    if (major < 4) {
      return Optional.of(V3_9);
    }
    return Optional.of(V4_0);
  }
}
