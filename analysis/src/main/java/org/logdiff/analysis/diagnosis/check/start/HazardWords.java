package org.logdiff.analysis.diagnosis.check.start;

import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.OffsetRange;

/** What each cause does at a start, in words. */
public final class HazardWords {
  private static final String NEVER_HAD =
      ". The metadata log has never had these topics: it was recreated, belongs to another cluster, or they were not migrated from ZooKeeper";

  private HazardWords() {}

  private static String setAside(Hazard hazard) {
    return "the broker stops serving " + hazard.seen() + " and renames their directories to -stray";
  }

  static String offsets(OffsetRange range) {
    return range.count() == 1
        ? "offset " + range.first()
        : "offsets " + range.first() + " to " + range.last();
  }

  public static String happens(Hazard hazard) {
    String offsets = hazard.offsets() == null ? "records" : offsets(hazard.offsets());
    return switch (hazard.cause()) {
      case FOREIGN_NAME,
          MAC_FILES,
          META_PROPERTIES,
          DUPLICATE_DIRECTORY_ID,
          NODE_SETTINGS,
          DUPLICATE_DIRECTORY,
          UNREADABLE_BATCH,
          UNREADABLE_INDEX,
          FATAL_PARTITION_FILE,
          NO_METADATA_SNAPSHOT,
          DAMAGED_METADATA,
          DAMAGED_SPARE_SNAPSHOT,
          QUORUM_STATE,
          BOOTSTRAP_CHECKPOINT,
          METADATA_VERSION,
          FATAL_PRODUCER_SNAPSHOT ->
          "the broker does not start: " + hazard.seen();
      case REPEATED_TRANSACTIONS -> "the broker most likely does not start: " + hazard.seen();
      case DIRECTORY_OF_OTHER_NODE ->
          hazard.seen()
              + ". The node cannot join under this id, and a broker renames its partitions to -stray";
      case NOT_FORMATTED ->
          "the broker does not start: " + hazard.seen() + ", and KRaft needs meta.properties in it";
      case LOG_DIR_NOT_LOADED, FILES_DISAGREE, ELECTS_SHORT_LOG, ELECTS_DOUBTFUL_LOG ->
          hazard.seen();
      case SAME_DIRECTORY -> "the broker does not start: " + hazard.seen();
      case EMPTY_SEGMENT_HIDES_RECORDS ->
          hazard.seen() + ". The broker does not serve these offsets while the empty file is there";
      case VOTER_DISK_REPLACED ->
          hazard.seen()
              + ". It starts as an observer, and the quorum has one vote less until it is added again";
      case MALFORMED_PARTITION_FILE, MALFORMED_CHECKPOINT, NO_PERMISSION ->
          hazard.seen()
              + ", so the log dir goes offline, and the broker may exit (always, if it has no other log dir)";
      case RECOVERY_TRUNCATES ->
          "at startup, log recovery finds an invalid batch and truncates the log, which deletes "
              + offsets;
      case METADATA_TRUNCATED ->
          "every start runs log recovery on the metadata log, which finds an invalid batch and deletes "
              + offsets
              + "; unless a controller still has them, later topics vanish and their replicas become stray";
      case METADATA_GAP ->
          "the metadata log lacks "
              + offsets
              + ": the node goes on without these changes, or hangs while it starts";
      case CUT_SNAPSHOT, CUT_SPARE_SNAPSHOT ->
          "the node loads only the records before the truncation: it fails, or runs without"
              + " the later topics";
      case DOUBTFUL_BOOTSTRAP_CHECKPOINT ->
          "the node starts only if it can still decode the damaged file. Once the metadata log has records, the file can be moved away";
      case OTHER_CLUSTER_ID ->
          "its cluster id is not the voters', so they reject the node and it exits";
      case LEADER_LACKS_METADATA ->
          hazard.seen()
              + ". Once it is the leader, the other nodes exit or truncate their metadata logs, and"
              + " the topics that it lacks are lost";
      case NO_ELECTABLE_VOTER ->
          "no leader can be elected, so no broker gets metadata; " + hazard.seen();
      case UNKNOWN_TOPIC -> setAside(hazard) + NEVER_HAD;
      case METADATA_IS_GONE ->
          setAside(hazard)
              + ". None of the given nodes has a metadata log, so the voters begin a new one without any topic";
      case STRAY_OF_UNKNOWN_TOPIC ->
          "stray directories hold "
              + hazard.seen()
              + ", which may be all that is left of them"
              + NEVER_HAD;
      case DELETED_TOPIC -> "the start destroys the last " + hazard.seen();
      case MARKED_FOR_DELETION ->
          "the start destroys "
              + hazard.seen()
              + ", and no metadata shows whether their topics were deleted or their replicas reassigned";
      case TOPIC_IS_GONE -> setAside(hazard) + ": their topic ids are no longer in the metadata";
      case TOPIC_NOT_CONFIRMED -> setAside(hazard) + ", unless the controllers know these topics";
      case MAY_LEAD_WITH_SHORT_LOG ->
          "the log has lost "
              + offsets
              + ", which may have been committed. As the leader, this broker would use these offsets again";
      case FETCHES_UP_TO_HIGH_WATERMARK, FETCHES_UP_TO_RECOVERY_POINT ->
          "the log has lost " + offsets + "; as a follower, the broker fetches them again";
      case INDEX_HIDES_END ->
          "this index is wrong, so the broker does not see "
              + offsets
              + " and gives those offsets to new records; if it is the leader, the followers truncate their copies too";
      case OFFSETS_GO_BACK ->
          "offsets go backwards in the log, so after the start new records reuse " + offsets;
      case APPENDS_BEHIND_DAMAGE ->
          "the broker appends after the damaged bytes; consumers fail there, and the next log recovery truncates everything after them";
      case LOG_START_BEYOND_END ->
          "the checkpointed log start offset is beyond the log end, so at startup the broker deletes the whole log ("
              + offsets
              + ")";
      case EARLY_RETENTION ->
          "retention deletes "
              + offsets
              + " too early, because this index is wrong: seconds after the start, or as soon as this segment is the oldest";
      case NO_TOPIC_ID, OTHER_TOPIC_ID ->
          "the topic id is missing or wrong, so the broker renames the directory to -stray, begins an empty log and no longer serves "
              + offsets;
      case LEADS_WITH_SHORT_LOG ->
          "the broker can be elected leader without "
              + offsets
              + "; it then uses these offsets again, and any other replica truncates its records there";
      case SHORT_FUTURE_LOG ->
          "this -future directory replaces the longer replica, which loses " + offsets;
      case DELETE_DIRECTORY_HOLDS_RECORDS ->
          "the start erases this directory with "
              + offsets
              + ", although the partition is still assigned to this broker and the directory in use lacks some of them";
      case STRAY_HOLDS_RECORDS ->
          "this stray directory has records that the directory in use lacks";
      case DELETED_SEGMENTS, DOUBTFUL_DELETED_SEGMENTS, TRUNCATED_SEGMENTS ->
          "the start erases %s, which are still in %s: %s"
              .formatted(
                  offsets,
                  Figures.count(hazard.details().size(), ".log.deleted file"),
                  hazard.seen());
      case RETENTION_LOWERED ->
          "seconds after the start, retention deletes " + offsets + ": " + hazard.seen();
      case LEADS_WITHOUT_FIRST_SEGMENTS ->
          "no segment holds "
              + offsets
              + ": "
              + hazard.seen()
              + ". Once this broker is the leader, the other replicas take its log start offset and delete these records too";
      case MISSING_SEGMENTS, MISSING_END ->
          "no segment holds " + offsets + ", so the broker cannot serve them: " + hazard.seen();
      case NOT_LOADED -> "the broker does not serve " + offsets + ": " + hazard.seen();
      case ABSENT_REPLICA ->
          hazard.seen() + ". The broker creates an empty log and serves it from offset 0";
      case MAY_LEAD_WITHOUT_LOG ->
          hazard.seen()
              + ". If it is elected with an empty log, the other replicas truncate theirs";
      case OLDER_THAN_METADATA ->
          hazard.seen()
              + ". It may be an old snapshot of the disk; any later records are lost, and their offsets are used again";
      case OTHER_PARTITIONS_LOG ->
          "the log may have another partition's records at %s, which the broker would serve in place of this partition's: %s"
              .formatted(offsets, hazard.seen());
      case SOURCE_OF_MOVE_IS_GONE ->
          "%s. The broker creates an empty log and serves it from offset 0. An unfinished move has left a copy of %s in %s"
              .formatted(hazard.seen(), offsets, String.join(", ", hazard.details()));
      case PARTITIONS_NOT_GIVEN ->
          "the given log dirs lack "
              + hazard.seen()
              + " that this broker can lead; unless they were only left out of this copy, it creates them empty";
      case UNEXPLAINED_STRAY ->
          "stray directories hold "
              + hazard.seen()
              + ", and no metadata shows whether their topics were deleted or their replicas reassigned";
      case NOT_MIGRATED ->
          "these log dirs are those of a ZooKeeper-mode broker, and no given KRaft metadata has its topics. In KRaft mode, "
              + setAside(hazard);
      case FUTURE_TIMESTAMP ->
          "the segment has a timestamp far in the future, so retention.ms deletes neither it nor any later segment until then";
      case SEGMENT_IS_SPLIT, ODD_SEGMENT_NAME, METADATA_OF_LATER_RELEASE ->
          "what the broker does then is not simulated";
    };
  }
}
