package org.logdiff.analysis.start;

import org.logdiff.analysis.assess.Hazard;

/** What each cause does at a start, in words. */
final class HazardWords {
  private static final String SET_ASIDE = "the broker renames to -stray, and no longer serves, ";
  private static final String NEVER_HAD =
      ". The metadata log has never had these topics: it was begun anew, or is of another cluster";

  private HazardWords() {}

  static String happens(Hazard hazard) {
    String offsets =
        hazard.offsets() == null
            ? "records"
            : "offsets " + hazard.offsets().first() + " to " + hazard.offsets().last();
    return switch (hazard.cause()) {
      case FOREIGN_NAME,
          META_PROPERTIES,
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
          "the broker does not start";
      case REPEATED_TRANSACTIONS -> "the broker most likely does not start";
      case MALFORMED_PARTITION_FILE, MALFORMED_CHECKPOINT ->
          "the log dir goes offline; the broker exits if it has no other one, or writes to it"
              + " while loading";
      case RECOVERY_TRUNCATES ->
          "the broker truncates the log at "
              + hazard.offsets().first()
              + " when it starts: "
              + offsets
              + " are deleted";
      case METADATA_TRUNCATED ->
          "the metadata log is recovered at every start, and loses "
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
          "the node starts only if it can decode the file all the same. Once the metadata log has records, the file can be moved away";
      case OTHER_CLUSTER_ID -> "the voters reject a node of another cluster, and it exits";
      case LEADER_LACKS_METADATA ->
          hazard.seen()
              + ". Once it is the leader, the other nodes exit or truncate their metadata logs, and"
              + " the topics that it lacks are lost";
      case NO_ELECTABLE_VOTER ->
          "no leader can be elected, so no broker gets metadata; " + hazard.seen();
      case UNKNOWN_TOPIC -> SET_ASIDE + hazard.seen() + NEVER_HAD;
      case METADATA_IS_GONE ->
          SET_ASIDE
              + hazard.seen()
              + ". No node that was given has a metadata log, and the voters begin a new one without any topic";
      case STRAY_OF_UNKNOWN_TOPIC ->
          "stray directories hold "
              + hazard.seen()
              + ", which may be all that is left of them"
              + NEVER_HAD;
      case DELETED_TOPIC ->
          "the start destroys the last " + hazard.seen() + ", whose topic was deleted";
      case MARKED_FOR_DELETION ->
          "the start destroys " + hazard.seen() + " of a deleted topic or a moved replica";
      case TOPIC_IS_GONE ->
          SET_ASIDE + hazard.seen() + ": the metadata no longer has topics of these ids";
      case TOPIC_NOT_CONFIRMED ->
          "unless the controllers know these topics, " + SET_ASIDE + hazard.seen();
      case MAY_LEAD_WITH_SHORT_LOG ->
          "the log has lost "
              + offsets
              + ", which may have been committed. As the leader, this broker would use these offsets again";
      case FETCHES_UP_TO_HIGH_WATERMARK, FETCHES_UP_TO_RECOVERY_POINT ->
          "the log has lost " + offsets + "; as a follower, the broker fetches them again";
      case INDEX_HIDES_END ->
          "the broker overlooks "
              + offsets
              + " and reuses these offsets; if it is the leader, followers truncate too";
      case OFFSETS_GO_BACK -> "the log ends too low after the start: new records reuse " + offsets;
      case APPENDS_BEHIND_DAMAGE ->
          "the broker appends after the damage, where consumers fail and the next recovery"
              + " truncates";
      case LOG_START_BEYOND_END ->
          "the broker deletes the whole log, " + offsets + ", when it starts";
      case EARLY_RETENTION ->
          "retention deletes "
              + offsets
              + " too early: seconds after the start, or as soon as this segment is the oldest";
      case NO_TOPIC_ID, OTHER_TOPIC_ID ->
          "the broker renames the directory to -stray and begins an empty log: it no longer serves "
              + offsets;
      case LEADS_WITH_SHORT_LOG ->
          "the broker can be elected leader without "
              + offsets
              + ", and the other replicas then truncate them";
      case SHORT_FUTURE_LOG ->
          "this future directory replaces the replica, which is deleted with " + offsets;
      case STRAY_HOLDS_RECORDS ->
          "records were set aside as stray, and the directory in use lacks them";
      case FUTURE_TIMESTAMP ->
          "retention by time keeps this segment and all later ones until that time";
      case SEGMENT_IS_SPLIT, ODD_SEGMENT_NAME, METADATA_OF_LATER_RELEASE ->
          "what the broker does then is not simulated";
    };
  }
}
