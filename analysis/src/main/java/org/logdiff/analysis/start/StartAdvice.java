package org.logdiff.analysis.start;

import java.nio.file.Path;
import java.util.List;
import org.logdiff.analysis.report.KafkaCommands;
import org.logdiff.analysis.report.Rebuild;
import org.logdiff.analysis.slim.SlimCopies;
import org.logdiff.format.checkpoint.PartitionMetadata;

/** What each cause does at a start, and what to do before it, in words. */
record StartAdvice(String happens, List<String> steps) {
  private static final String OFFLINE =
      "the log dir goes offline; a broker that has no other one, or writes to it while loading, ends";
  private static final String ENDS = "the broker does not start";
  private static final String WRITE_TOPIC_ID =
      "Write partition.metadata again: copy it from another replica of this topic, or write the two lines 'version: 0' and 'topic_id: ID'.";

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
          new StartAdvice(
              "the metadata log is recovered at every start, and loses "
                  + offsets
                  + "; unless a controller still has them, later topics vanish and their replicas become stray",
              copy,
              "Before the start, replace the segment with an intact copy from another controller or broker. Never move the directory away on a single controller: that loses all topics.");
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
              "Else start a broker first that has these records, and see in kafka-topics.sh --describe that this one is in neither the ISR nor the ELR.");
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
      case SEGMENT_IS_SPLIT, ODD_SEGMENT_NAME ->
          new StartAdvice("what the broker does then is not replayed", copy);
    };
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
