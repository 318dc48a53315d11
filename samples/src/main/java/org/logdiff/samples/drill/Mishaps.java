package org.logdiff.samples.drill;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** All mishaps, in the order in which two of them happen in one drill. */
enum Mishaps {
  CLEAN_STOP(CleanStop::new, Need.ALONE),
  RETENTION_LOWERED(() -> new RetentionLowered(true)),
  RETENTION_STILL_LOW(() -> new RetentionLowered(false)),
  TOPIC_DELETED(TopicDeleted::new),
  DISK_FULL(DiskFull::new),
  UPLOADS_SWITCHED_OFF(UploadsSwitchedOff::new, Need.TIERED, Need.KRAFT),
  STRAY_DIRECTORY(StrayDirectory::new, Need.STRAYS),
  MISSED_TOMBSTONES(MissedTombstones::new, Need.PEER),
  CORRUPT_BATCH(CorruptBatch::new),
  CORRUPT_TIERED_BATCH(CorruptTieredBatch::new, Need.TIERED),
  MARKER_DESTROYED(MarkerDestroyed::new),
  DISK_FILLS_DURING_SWAP(DiskFillsDuringSwap::new),
  FIRST_SEGMENT_REMOVED(FirstSegmentRemoved::new, Need.PEER),
  MIDDLE_SEGMENT_REMOVED(MiddleSegmentRemoved::new),
  BACKUP_BY_EXPORT(BackupByExport::new, Need.ALONE),
  DISK_DROPPED(() -> new DiskGone(false), Need.JBOD),
  DISK_REPLACED(() -> new DiskGone(true), Need.JBOD),
  OLD_SNAPSHOT(OldSnapshot::new, Need.PEER, Need.ALONE),
  MIGRATION_SKIPPED(() -> new MigrationSkipped(false), Need.ZOOKEEPER, Need.ONE_BROKER),
  STARTED_WITHOUT_MIGRATION(() -> new MigrationSkipped(true), Need.ZOOKEEPER, Need.ALONE);

  /** What a mishap needs of its drill. */
  enum Need {
    KRAFT(setup -> !setup.zooKeeper()),
    ZOOKEEPER(Setup::zooKeeper),
    JBOD(Setup::jbod),
    TIERED(Setup::tiered),
    /** Kafka 3.3 deletes a directory that later releases rename to {@code -stray}. */
    STRAYS(setup -> !setup.zooKeeper() && !setup.release().equals("3.3")),
    PEER(setup -> true),
    ONE_BROKER(setup -> true),
    /** No other mishap in the same drill. */
    ALONE(setup -> true);

    private final Predicate<Setup> isMetBy;

    Need(Predicate<Setup> isMetBy) {
      this.isMetBy = isMetBy;
    }
  }

  private final Supplier<Mishap> factory;
  private final List<Need> needs;

  Mishaps(Supplier<Mishap> factory, Need... needs) {
    this.factory = factory;
    this.needs = List.of(needs);
  }

  static Mishaps named(String name) {
    return Stream.of(values())
        .filter(mishap -> mishap.toString().equals(name))
        .findAny()
        .orElseThrow(
            () -> new IllegalArgumentException(name + " is not a mishap; --list names them."));
  }

  Mishap create() {
    return factory.get();
  }

  boolean needsPeer() {
    return needs.contains(Need.PEER);
  }

  boolean fits(Setup setup) {
    return needs.stream().allMatch(need -> need.isMetBy.test(setup));
  }

  boolean goesWith(Mishaps other) {
    return this != other && tolerates(other) && other.tolerates(this);
  }

  private boolean tolerates(Mishaps other) {
    return !needs.contains(Need.ALONE)
        && !(needs.contains(Need.ONE_BROKER) && other.needsPeer())
        // There is one tiered topic, and one disk that can go.
        && !(needs.contains(Need.TIERED) && other.needs.contains(Need.TIERED))
        && !(needs.contains(Need.JBOD) && other.needs.contains(Need.JBOD));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
