package org.logdiff.analysis.start;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.report.KafkaCommands;
import org.logdiff.analysis.report.Rebuild;
import org.logdiff.analysis.report.Words;
import org.logdiff.analysis.slim.SlimCopies;
import org.logdiff.format.checkpoint.PartitionMetadata;

/** What each cause does at a start, and what to do before it, in words. */
record StartAdvice(String happens, List<String> steps) {
  private static final String OFFLINE =
      "the log dir goes offline; a broker that has no other one, or writes to it while loading, ends";
  private static final String ENDS = "the broker does not start";
  private static final String WRITE_TOPIC_ID =
      "Write partition.metadata again: copy it from another replica of this topic, or write the two lines 'version: 0' and 'topic_id: ID'.";

  private static final String CUT =
      "the node loads only what is before the cut: it fails, or goes on without the topics behind it";
  private static final String COPY_AGAIN =
      "If this is a copy of a running broker, its checkpoints may only be newer than its logs: copy it again when it is stopped.";
  private static final String LET_ANOTHER_LEAD =
      "Else start the brokers that have these records first. Start this one only when kafka-topics.sh --describe shows one of them as the leader.";
  private static final String ELECT_ANOTHER =
      "If the partition gets no leader because only this broker is eligible, elect the replica with the latest log while no other replica runs: kafka-leader-election.sh with --election-type unclean, for this partition alone.";
  private static final String KEEP_METADATA =
      "Keep a copy of __cluster_metadata-0 of every node. Do not clear it or format a node to make it start: it may be the last copy of the metadata.";
  private static final String FIND_METADATA =
      "If any broker, controller or backup still has the earlier __cluster_metadata-0, give it to logdiff start with --beside: restoring it brings back all topics with their settings.";

  private StartAdvice(String happens, String... steps) {
    this(happens, List.of(steps));
  }

  /**
   * @param partition as in {@code foo-0}
   */
  static StartAdvice of(Hazard hazard, String partition) {
    Path path = SlimCopies.originalOf(hazard.path());
    String offsets =
        hazard.offsets() == null
            ? "records"
            : "offsets " + hazard.offsets().first() + " to " + hazard.offsets().last();
    String copy =
        "Copy the directory before the broker starts: cp -a "
            + KafkaCommands.pathWord(path.resolveSibling(""))
            + " BACKUP_DIR/";
    String heal =
        "If a comparison shows another replica to be right, rebuild this one: "
            + Rebuild.steps(partition);
    return switch (hazard.cause()) {
      case FOREIGN_NAME -> new StartAdvice(ENDS, "Move it out of the log dir: " + move(path));
      case META_PROPERTIES ->
          new StartAdvice(
              ENDS,
              "If this is a copy, copy meta.properties again. Else write it again: node.id and cluster.id are those of the broker's configuration and of the other brokers; directory.id is in __cluster_metadata.");
      case DUPLICATE_DIRECTORY ->
          new StartAdvice(
              ENDS, "Move the one that was not in use last out of its log dir, and keep it.");
      case UNREADABLE_BATCH, REPEATED_TRANSACTIONS ->
          new StartAdvice(
              hazard.cause() == Hazard.Cause.UNREADABLE_BATCH
                  ? ENDS
                  : "the broker most likely does not start",
              copy,
              heal,
              "Without such a replica: a segment whose .index is moved away is recovered, and truncated at the damage. Run logdiff start again first, to see what that costs.");
      case UNREADABLE_INDEX -> new StartAdvice(ENDS, rebuildIndexes(path));
      case FATAL_PARTITION_FILE, MALFORMED_PARTITION_FILE ->
          new StartAdvice(
              hazard.cause() == Hazard.Cause.FATAL_PARTITION_FILE ? ENDS : OFFLINE,
              copy,
              path.endsWith(PartitionMetadata.FILE_NAME)
                  ? WRITE_TOPIC_ID
                      + " Do not only delete it: the directory would be taken for stray."
                  : heal
                      + " Without such a replica, move only this file away; the log then knows no earlier leader epochs.");
      case MALFORMED_CHECKPOINT ->
          new StartAdvice(
              OFFLINE,
              "While the broker is stopped, move the file away; it is written anew: " + move(path),
              "Run logdiff start again: without a recovery point, more is recovered. Without a stored log start, deleted records can be read again.");
      case RECOVERY_TRUNCATES ->
          new StartAdvice(
              "the broker truncates the log at "
                  + hazard.offsets().first()
                  + " when it starts: "
                  + offsets
                  + " are deleted",
              copy,
              "Let another replica lead that has these offsets, and compare the replicas after the start. If none has them, read them in the copy (logdiff inspect), and write them again.");
      case METADATA_TRUNCATED ->
          replaceMetadata(
              "the metadata log is recovered at every start, and loses "
                  + offsets
                  + "; unless a controller still has them, later topics vanish and their replicas become stray");
      case METADATA_GAP ->
          replaceMetadata(
              "the metadata log lacks "
                  + offsets
                  + ": the node goes on without these changes, or hangs while it starts");
      case NO_METADATA_SNAPSHOT, DAMAGED_METADATA -> replaceMetadata(ENDS);
      case CUT_SNAPSHOT -> replaceMetadata(CUT);
      case DAMAGED_SPARE_SNAPSHOT, CUT_SPARE_SNAPSHOT ->
          new StartAdvice(
              hazard.cause() == Hazard.Cause.CUT_SPARE_SNAPSHOT ? CUT : ENDS,
              "The log reaches back far enough to do without this snapshot. Move only this file away, and run logdiff start again: "
                  + move(path));
      case QUORUM_STATE ->
          new StartAdvice(
              ENDS,
              "Move only this file away; it is written anew. A voter forgets its last vote with it, so start one only while the other voters have a leader or are stopped: "
                  + move(path));
      case BOOTSTRAP_CHECKPOINT, DOUBTFUL_BOOTSTRAP_CHECKPOINT ->
          new StartAdvice(
              hazard.cause() == Hazard.Cause.BOOTSTRAP_CHECKPOINT
                  ? ENDS
                  : "the node starts only if it can decode the file all the same. Once the metadata log has records, the file can be moved away",
              "Only a quorum that has never run needs it. If the metadata log has records, move this file away: "
                  + move(path));
      case METADATA_VERSION ->
          new StartAdvice(
              ENDS,
              "Start the release that has run last. An older one cannot read newer metadata; before an upgrade to 4.0, raise metadata.version to 3.3 or later with kafka-features.sh.",
              "After raising it, let the node run until it has written a new .checkpoint file in __cluster_metadata-0: within metadata.log.max.snapshot.interval.ms, an hour by default.");
      case OTHER_CLUSTER_ID ->
          new StartAdvice(
              "the voters refuse a node of another cluster, and it ends",
              "Do not format or clear it. See first whether its settings name the right controllers, and whether this volume is the right one.",
              "If both are right, write the voter's cluster.id into meta.properties of each of its log dirs.",
              "Run logdiff start --beside again before it starts: directories of topics that the voters do not have become stray.");
      case LEADER_LACKS_METADATA ->
          new StartAdvice(
              hazard.seen()
                  + ". Once it leads, the other nodes end or truncate their metadata logs, and the topics that it lacks are lost",
              restore(hazard.restore()));
      case NO_ELECTABLE_VOTER ->
          new StartAdvice(
              "no leader can be elected, so no broker gets metadata; " + hazard.seen(),
              restore(hazard.restore()));
      case UNKNOWN_TOPIC ->
          recreate(
              "the broker renames to -stray, and no longer serves, "
                  + hazard.seen()
                  + ". The metadata log has never had these topics: it was begun anew, or is of another cluster",
              "If this is a copy of a running broker, copy it again. " + FIND_METADATA);
      case METADATA_IS_GONE ->
          recreate(
              "the broker renames to -stray, and no longer serves, "
                  + hazard.seen()
                  + ". No node that was given has a metadata log, and the voters begin a new one without any topic",
              "If this is a copy, see whether the original has __cluster_metadata-0. "
                  + FIND_METADATA);
      case STRAY_OF_UNKNOWN_TOPIC ->
          recreate(
              "stray directories hold "
                  + hazard.seen()
                  + ", which may be all that is left of them. The metadata log has never had these topics: it was begun anew, or is of another cluster",
              "Do not delete these directories. " + FIND_METADATA);
      case DELETED_TOPIC ->
          recreate(
              "the start destroys the last " + hazard.seen() + ", whose topic was deleted",
              "If the deletion was meant, start the broker. Else copy these directories out of the log dir before it starts.");
      case MARKED_FOR_DELETION ->
          recreate(
              "the start destroys " + hazard.seen() + " of a deleted topic or a moved replica",
              "If that was meant, do nothing. Else copy these directories out of the log dir before the broker starts.");
      case TOPIC_IS_GONE ->
          recreate(
              "the broker renames to -stray, and no longer serves, "
                  + hazard.seen()
                  + ": the metadata no longer has topics of these ids",
              "If these topics were deleted on purpose, do nothing.");
      case TOPIC_NOT_CONFIRMED ->
          new StartAdvice(
              "unless the controllers know these topics, the broker renames to -stray, and no longer serves, "
                  + hazard.seen(),
              "Before it starts, find a metadata log that has them: in metadata.log.dir, on the controllers, or on another broker. Give it to logdiff start.",
              "If none is left, the directories survive the start as -stray; logdiff start then tells how to get their records back.");
      case MAY_LEAD_WITH_SHORT_LOG ->
          new StartAdvice(
              "the log has lost "
                  + offsets
                  + ", which may have been committed. As the leader, this broker would use these offsets again",
              COPY_AGAIN,
              "Put the directory or its missing files back, if they were moved away or are in a backup.",
              LET_ANOTHER_LEAD,
              ELECT_ANOTHER,
              "If no replica has the records, they are lost: tell the topic's consumers.");
      case FETCHES_UP_TO_HIGH_WATERMARK, FETCHES_UP_TO_RECOVERY_POINT ->
          new StartAdvice(
              "the log has lost " + offsets + "; as a follower, the broker fetches them again",
              COPY_AGAIN,
              "Unless you have removed them to rebuild the replica, find out what has: the disk may be failing.");
      case FATAL_PRODUCER_SNAPSHOT ->
          new StartAdvice(
              ENDS,
              "Move this snapshot away, so that the broker reads the log from the one before; then run logdiff start again: "
                  + move(path));
      case INDEX_HIDES_END ->
          new StartAdvice(
              "the broker overlooks "
                  + offsets
                  + " and uses them again; if it leads, followers truncate too",
              rebuildIndexes(path));
      case OFFSETS_GO_BACK ->
          new StartAdvice(
              "the log ends too low after the start: new records reuse " + offsets, copy, heal);
      case APPENDS_BEHIND_DAMAGE ->
          new StartAdvice(
              "the broker appends behind damage, where readers fail and the next recovery truncates",
              "If this is a copy, compare the file's size with the original first.",
              copy,
              rebuildIndexes(path));
      case LOG_START_BEYOND_END ->
          new StartAdvice(
              "the broker deletes the whole log, " + offsets + ", when it starts",
              "Copy the directory before the broker starts: cp -a "
                  + KafkaCommands.pathWord(path)
                  + " BACKUP_DIR/",
              "If these records were not meant to be deleted, correct the partition's line in log-start-offset-checkpoint.");
      case EARLY_RETENTION ->
          new StartAdvice(
              "retention deletes "
                  + offsets
                  + " too early: seconds after the start, or as soon as this segment is the oldest",
              rebuildIndexes(path));
      case NO_TOPIC_ID, OTHER_TOPIC_ID ->
          new StartAdvice(
              "the broker renames the directory to -stray and begins an empty log: it no longer serves "
                  + offsets,
              hazard.cause() == Hazard.Cause.NO_TOPIC_ID
                  ? "If this is a copy, see whether the original has the file."
                  : "If these records are of an earlier topic of that name, do nothing.",
              "Else, before the broker starts: " + WRITE_TOPIC_ID);
      case LEADS_WITH_SHORT_LOG ->
          new StartAdvice(
              "the broker can be elected leader without "
                  + offsets
                  + ", and the other replicas then truncate them",
              "Move the partition's directory back, if it was moved away. If it is in another log dir, give that one too.",
              LET_ANOTHER_LEAD,
              ELECT_ANOTHER);
      case SHORT_FUTURE_LOG ->
          new StartAdvice(
              "this future directory replaces the replica, which is deleted with " + offsets,
              "While the broker is stopped, move the -future directory out of the log dir, and leave the replica where it is; then run logdiff start again: "
                  + move(path));
      case STRAY_HOLDS_RECORDS ->
          new StartAdvice(
              "records were set aside as stray, and the directory in use lacks them",
              "Keep this directory. If a leader has the records, the broker copies them by itself.",
              "Else stop the broker, move the directory in use out of the log dir, and give this one its name.",
              WRITE_TOPIC_ID);
      case FUTURE_TIMESTAMP ->
          new StartAdvice(
              "retention by time keeps this segment and all later ones until that time",
              "Correct the producer's clock, and set message.timestamp.after.max.ms. retention.bytes or DeleteRecords still removes the segment.");
      case SEGMENT_IS_SPLIT, ODD_SEGMENT_NAME, METADATA_OF_LATER_RELEASE ->
          new StartAdvice("what the broker does then is not replayed", copy);
    };
  }

  /** Of one node whose own copy is damaged. */
  private static StartAdvice replaceMetadata(String happens) {
    return new StartAdvice(
        happens,
        KEEP_METADATA,
        "Find the latest intact copy: logdiff start, with the other controllers and brokers after --beside, names it. Stop that node while you copy.",
        "In this node's __cluster_metadata-0, replace all files but quorum-state with those of that copy. Then run logdiff start again.",
        "If no node and no backup has one, the topics must be created again over their directories; see docs/start.md.");
  }

  private static List<String> restore(Hazard.Restore restore) {
    List<String> steps = new ArrayList<>(List.of("Stop all nodes. " + KEEP_METADATA));
    if (restore.from() != null) {
      steps.add(
          "Give every other node to logdiff start too, in case one has a later copy. If topics that you need were created since the loss, stop here: the next step drops them from the metadata.");
      steps.add(
          "In %s, replace all files but quorum-state with those of %s, the latest copy."
              .formatted(
                  Words.and(restore.to().stream().map(StartAdvice::word).toList()),
                  word(restore.from())));
    }
    if (!restore.identities().isEmpty()) {
      steps.add("In meta.properties, set " + Words.and(restore.identities()) + ".");
    }
    steps.add("Run logdiff start --beside again for each node, and start the voters first.");
    return steps;
  }

  /** How to have a directory served whose topic the metadata does not have. */
  private static StartAdvice recreate(String happens, String first) {
    return new StartAdvice(
        happens,
        first,
        "To get the records back, start the broker and create each topic again: the same partitions, one replica on the broker that has the directory, and retention.ms=-1.",
        "Stop the broker. Move each new, empty directory out of the log dir, put the old one in its place under its name, and copy the new partition.metadata into it.",
        "Run logdiff start again, and start the broker. Copy the records into a fresh topic before you add replicas or producers: the old batches keep their leader epochs and producer ids.");
  }

  private static String word(Path path) {
    return KafkaCommands.pathWord(SlimCopies.originalOf(path));
  }

  /** Only a missing .index makes a broker build them, all three. */
  private static String rebuildIndexes(Path file) {
    String name = file.getFileName().toString();
    return "While the broker is stopped, move the segment's .index away, so that it recovers the segment and builds all its indexes anew; then run logdiff start again: "
        + move(file.resolveSibling(name.substring(0, name.indexOf('.')) + ".index"));
  }

  private static String move(Path path) {
    return "mv " + KafkaCommands.pathWord(path) + " BACKUP_DIR/";
  }
}
