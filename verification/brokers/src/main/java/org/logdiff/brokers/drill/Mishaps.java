package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.ACCOUNTS;
import static org.logdiff.brokers.drill.PreparedClusters.EVENTS;
import static org.logdiff.brokers.drill.PreparedClusters.INVOICES;
import static org.logdiff.brokers.drill.PreparedClusters.ORDERS;
import static org.logdiff.brokers.drill.PreparedClusters.PAYMENTS;

import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.logdiff.brokers.drill.RetentionOverdue.Cause;

/**
 * All mishaps, in the order in which two of them happen in one drill. Those that restart the broker
 * come first, since a start erases what others leave behind.
 */
enum Mishaps {
  CLEAN_STOP(CleanStop::new, Need.ALONE),
  /** Kafka 3.3 deletes a directory that later releases rename to {@code -stray}. */
  STRAY_DIRECTORY(StrayDirectory::new, Need.KRAFT, Need.FROM_3_9),
  DISK_FULL(DiskFull::new),
  RETENTION_LOWERED(() -> new RetentionLowered(true), Need.LAST_START),
  RETENTION_STILL_LOW(() -> new RetentionLowered(false), Need.LAST_START),
  TOPIC_DELETED(() -> new TopicDeleted(ORDERS, ACCOUNTS, PAYMENTS, EVENTS)),
  TOPIC_DELETED_WHILE_UP(
      () -> new TopicDeleted(ORDERS, ACCOUNTS, PAYMENTS, EVENTS), Need.RUNNING, Need.ALONE),
  DELETION_TIMER_RUNS(() -> new DeletionTimerRuns(false), Need.RUNNING, Need.ALONE),
  DELETED_BEFORE_RESTART(
      () -> new DeletionTimerRuns(true), Need.NEWEST_PLAIN, Need.RUNNING, Need.ALONE),
  REPLICATED_TOPIC_DELETED(() -> new TopicDeleted(INVOICES), Need.PEER, Need.INVOICES),
  RESTORE_FROM_BACKUP(RestoreFromBackup::new, Need.RUNNING, Need.ALONE),
  DELETED_DURING_BACKUP(() -> new DeletedDuringBackup(false), Need.RUNNING, Need.ALONE),
  RECREATED_DURING_BACKUP(() -> new DeletedDuringBackup(true), Need.RUNNING, Need.ALONE),
  RETENTION_OVERDUE(
      () -> new RetentionOverdue(Cause.NO_CHECKS), Need.RUNNING, Need.ALONE, Need.FROM_3_9),
  HIGH_WATERMARK_STUCK(
      () -> new RetentionOverdue(Cause.STUCK_HIGH_WATERMARK),
      Need.NEWEST_PLAIN,
      Need.PEER,
      Need.RUNNING,
      Need.ALONE),
  MOVE_THROTTLED(
      () -> new RetentionOverdue(Cause.THROTTLED_MOVE),
      Need.FROM_4_0,
      Need.JBOD,
      Need.RUNNING,
      Need.ALONE),
  CLEANER_THROTTLED(CleanerThrottled::new, Need.NEWEST_PLAIN, Need.RUNNING, Need.ALONE),
  CLEANER_FAILED(CleanerFailed::new, Need.NEWEST_PLAIN, Need.RUNNING, Need.ALONE),
  DISK_FILLS_SLOWLY(DiskFillsSlowly::new, Need.NEWEST_PLAIN, Need.RUNNING, Need.ALONE),
  RUNNING_WITH_WRONG_REPLICA(
      RunningWithWrongReplica::new, Need.NEWEST_PLAIN, Need.PEER, Need.RUNNING, Need.ALONE),
  CLEANUP_POLICY_DIFFERS(
      CleanupPolicyDiffers::new, Need.NEWEST_PLAIN, Need.PEER, Need.RUNNING, Need.ALONE),
  /** In Kafka 4, segment.bytes is at least as large as a fetch is by default. */
  SEGMENT_BYTES_LOWERED(
      SegmentBytesLowered::new,
      Need.KRAFT,
      Need.FROM_3_9,
      Need.BEFORE_4_0,
      Need.PEER,
      Need.RUNNING,
      Need.ALONE),
  OFFSETS_UNDER_RETENTION(OffsetsUnderRetention::new, Need.NEWEST_PLAIN, Need.RUNNING, Need.ALONE),
  POWER_FAILURE(() -> new PowerFailure(false), Need.NEWEST_PLAIN, Need.PEER, Need.ALONE),
  POWER_FAILURE_ON_BOTH(() -> new PowerFailure(true), Need.NEWEST_PLAIN, Need.PEER, Need.ALONE),
  STOPPED_WITH_UNCOMMITTED_TAIL(
      StoppedWithUncommittedTail::new, Need.NEWEST_PLAIN, Need.PEER, Need.ALONE),
  FOLLOWER_FALLS_BEHIND(FollowerFallsBehind::new, Need.NEWEST_PLAIN, Need.PEER, Need.ALONE),
  RETENTION_LOWERED_THRICE(RetentionLoweredThrice::new, Need.NEWEST_PLAIN, Need.PEER, Need.ALONE),
  WRONG_FILES_RESTORED(WrongFilesRestored::new, Need.NEWEST_PLAIN, Need.PEER, Need.ALONE),
  STOPPED_DURING_TRANSACTION(
      StoppedDuringTransaction::new, Need.NEWEST_PLAIN, Need.PEER, Need.ALONE),
  METADATA_FILES_DAMAGED(MetadataFilesDamaged::new, Need.NEWEST_PLAIN, Need.PEER, Need.ALONE),
  CARELESS_MAINTENANCE(CarelessMaintenance::new, Need.NEWEST_PLAIN, Need.ALONE),
  HOUSEKEEPING_SWITCHED_OFF(
      HousekeepingSwitchedOff::new, Need.NEWEST_PLAIN, Need.RUNNING, Need.ALONE),
  LOCAL_SEGMENTS_STAY(LocalSegmentsStay::new, Need.TIERED, Need.FROM_4_0, Need.RUNNING, Need.ALONE),
  LOG_DIRS_LITTERED(LogDirsLittered::new, Need.FROM_4_0, Need.JBOD, Need.ALONE),
  NODE_MISCONFIGURED(NodeMisconfigured::new, Need.FROM_4_0, Need.JBOD, Need.ALONE),
  DERIVED_FILES_WRONG(DerivedFilesWrong::new, Need.NEWEST_PLAIN, Need.ALONE),
  UPLOADS_SWITCHED_OFF(UploadsSwitchedOff::new, Need.TIERED, Need.KRAFT, Need.RUNNING, Need.ALONE),
  CORRUPT_TIERED_BATCH(CorruptTieredBatch::new, Need.TIERED),
  UNREPLICATED_TAIL(UnreplicatedTail::new, Need.PEER, Need.INVOICES),
  EXPORT_ABOVE_HIGH_WATERMARK(ExportAboveHighWatermark::new, Need.PEER, Need.ALONE),
  MISSED_TOMBSTONES(MissedTombstones::new, Need.PEER),
  STOPPED_WITH_WRONG_REPLICA(StoppedWithWrongReplica::new, Need.PEER, Need.ALONE),
  FOLLOWER_STUCK_AT_DAMAGE(FollowerStuckAtDamage::new, Need.PEER, Need.ALONE),
  DIVERGED_IN_THE_MIDDLE(DivergedInTheMiddle::new, Need.PEER, Need.ALONE),
  MARKER_LOST_ON_ALL_REPLICAS(
      MarkerLostOnAllReplicas::new, Need.PEER, Need.FROM_3_9, Need.RUNNING, Need.ALONE),
  MARKERS_REPLACED(MarkersReplaced::new, Need.NEWEST_PLAIN, Need.PEER, Need.RUNNING, Need.ALONE),
  PRODUCER_EPOCH_EXHAUSTED(
      ProducerEpochExhausted::new, Need.KRAFT, Need.UPGRADABLE, Need.RUNNING, Need.ALONE),
  LOG_END_COMPACTED_AWAY(
      LogEndCompactedAway::new, Need.KRAFT, Need.BEFORE_4_0, Need.PEER, Need.RUNNING, Need.ALONE),
  MARKER_DESTROYED(MarkerDestroyed::new),
  CORRUPT_BATCH(CorruptBatch::new),
  DISK_FILLS_DURING_SWAP(DiskFillsDuringSwap::new, Need.ALL_DISKS),
  BOTH_REPLICAS_CORRUPT(BothReplicasCorrupt::new, Need.PEER, Need.INVOICES),
  FIRST_SEGMENT_REMOVED(FirstSegmentRemoved::new, Need.PEER, Need.INVOICES),
  MIDDLE_SEGMENT_REMOVED(MiddleSegmentRemoved::new),
  BACKUP_BY_EXPORT(BackupByExport::new, Need.ALONE),
  DISK_DROPPED(() -> new DiskGone(false), Need.JBOD),
  DISK_REPLACED(() -> new DiskGone(true), Need.JBOD),
  OLD_SNAPSHOT(OldSnapshot::new, Need.PEER, Need.ALONE),
  SEGMENT_TOUCHED(SegmentTouched::new, Need.ALONE),
  SEGMENTS_LINKED(SegmentsLinked::new, Need.ALONE),
  LOG_START_FORGOTTEN(LogStartForgotten::new, Need.ALONE),
  FOREIGN_LEADER_EPOCHS(ForeignLeaderEpochs::new, Need.PEER, Need.ALONE),
  MOVED_TO_OTHER_BROKER(MovedToOtherBroker::new, Need.KRAFT, Need.PEER, Need.ALONE),
  DISK_MOUNTED_TWICE(DiskMountedTwice::new, Need.JBOD, Need.ALONE),
  COORDINATOR_PARTITIONS_ADDED(
      CoordinatorPartitionsAdded::new, Need.KRAFT, Need.FROM_3_9, Need.RUNNING, Need.ALONE),
  OFFSETS_PARTITIONS_ADDED(OffsetsPartitionsAdded::new, Need.FROM_4_0, Need.RUNNING, Need.ALONE),
  MIGRATION_SKIPPED(() -> new MigrationSkipped(false), Need.ZOOKEEPER, Need.ONE_BROKER),
  STARTED_WITHOUT_MIGRATION(() -> new MigrationSkipped(true), Need.ZOOKEEPER, Need.ALONE);

  /** What two mishaps cannot both have. */
  private static final List<Need> EXCLUSIVE = List.of(Need.JBOD, Need.INVOICES, Need.LAST_START);

  /** What a mishap needs of its drill. */
  enum Need {
    KRAFT(setup -> !setup.zooKeeper()),
    ZOOKEEPER(Setup::zooKeeper),
    JBOD(Setup::jbod),
    TIERED(Setup::tiered),
    FROM_3_9(setup -> !setup.release().equals("3.3")),
    BEFORE_4_0(setup -> setup.release().startsWith("3.")),
    FROM_4_0(setup -> !setup.release().startsWith("3.")),
    /** For a mishap that is there to have its steps carried out, for which one setup is enough. */
    NEWEST_PLAIN(setup -> setup.toString().equals("4.4")),
    /** The broker can be upgraded to Kafka 4.2, and needs no plugin there. */
    UPGRADABLE(setup -> setup.release().equals("3.9") && !setup.tiered()),

    /** Broker 1 is not stopped before the operator comes. */
    RUNNING(setup -> true),
    /** The replicated topic, for itself. */
    INVOICES(setup -> true),
    /** It restarts the broker, and leaves files that another start would erase. */
    LAST_START(setup -> true),
    /** Its partition must not go with a disk. */
    ALL_DISKS(setup -> true),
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

  boolean keepsBrokerRunning() {
    return needs.contains(Need.RUNNING);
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
        && !(needs.contains(Need.ALL_DISKS) && other.needs.contains(Need.JBOD))
        && EXCLUSIVE.stream().noneMatch(need -> needs.contains(need) && other.needs.contains(need));
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
