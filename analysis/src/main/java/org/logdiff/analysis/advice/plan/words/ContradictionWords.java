package org.logdiff.analysis.advice.plan.words;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.invariant.MisplacedGroups;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.format.TopicPartition;

/** The words for files that contradict each other. None of them has a record deleted. */
record ContradictionWords(Subject subject) {
  /**
   * An awk program that prints the entries for which groups.txt has no offset. After a group's
   * name, which may have spaces, that table has the columns TOPIC, PARTITION and CURRENT-OFFSET.
   */
  private static final String WITHOUT_CURRENT =
      "FILENAME == \"groups.txt\" {g = ENVIRON[\"group\"]; split(substr($0, length(g)), f, \" \");"
          + " if (index($0, g) == 1 && f[3] ~ /^[0-9]/) has[f[1], f[2]]; next} !(($1, $2) in has)";

  private static final int GROUPS_NAMED = 6;

  /** Their instructions have the operator move, replace or restore a directory or its segments. */
  private static final Set<Invariant> MENDED_BY_MOVING =
      Set.of(
          Invariant.CHECKPOINT_ENTRIES,
          Invariant.COMPLETED_TRANSACTIONS,
          Invariant.TOPIC_AGE,
          Invariant.ASSIGNMENT,
          Invariant.DISTINCT_FILES);

  static final Command CONSUMER_GROUPS =
      Command.of(
          "kafka-consumer-groups.sh",
          "--bootstrap-server \"$BOOTSTRAP_SERVER\"",
          "--command-config \"${COMMAND_CONFIG:-/dev/null}\"");

  Advice findWrongFile() {
    List<Invariant> violated =
        subject
            .hazards()
            .map(Hazard::invariant)
            .filter(Objects::nonNull)
            .distinct()
            .sorted()
            .toList();
    AdviceBuilder advice =
        new AdviceBuilder(
            violated.size() == 1
                ? title(violated.get(0))
                : Title.of(
                    "Find out which of the contradicting files of "
                        + subject.broker()
                        + " are wrong"));
    violated.forEach(invariant -> advice.say(instruction(invariant)));
    return advice
        .sayIf(
            violated.stream().anyMatch(MENDED_BY_MOVING::contains),
            CheckpointEntries.RESET_CLEANER_BY_HAND)
        .sayIf(
            !violated.contains(Invariant.DISTINCT_FILES),
            "If the files were copied at different times, copy them again while the nodes are stopped. If they are as you intend, give the finding's fingerprint to --known; logdiff start --verbose shows it.")
        .build();
  }

  private Title title(Invariant invariant) {
    String broker = subject.broker();
    String partitions = subject.partitions();
    return switch (invariant) {
      case LEADER_EPOCHS, KNOWN_TOPICS ->
          Title.of("Find out whether the metadata log is older than the partitions")
              .tail(", ", "Do that ", "before you start " + broker);
      case LOG_START -> Title.of("Restore the log start offset of " + partitions + " on " + broker);
      case ASSIGNMENT -> Title.of("Move " + partitions + " back to the assigned broker");
      case DISTINCT_FILES -> Title.of("Mount the right disk on " + broker + ", and move nothing");
      case CHECKPOINT_ENTRIES, COMPLETED_TRANSACTIONS ->
          Title.of("Check whether " + broker + " has all records of " + partitions);
      case LOG_BOUNDS, TOPIC_AGE, SEGMENT_ORDER, COORDINATOR_PARTITION ->
          Title.of(
              "Find out which files of " + partitions + " on " + broker + " belong to another log");
    };
  }

  private static String instruction(Invariant invariant) {
    return switch (invariant) {
      case LEADER_EPOCHS ->
          "Look for a later __cluster_metadata-0 on every node and in the backups, and give it to logdiff start with --beside. With metadata that is older than the logs, followers can truncate committed records or never rejoin the ISR. If there is no later one, back up the partitions before any broker starts. If only one partition is named, its directory or its leader-epoch-checkpoint may come from another partition instead.";
      case KNOWN_TOPICS ->
          "The cluster loses the topics that the controllers lack. If a migration from ZooKeeper was rolled back and ZooKeeper has the topics, move the content of every controller's log dir away, format the controllers, and delete the znode /migration before you migrate again. Otherwise look for a later __cluster_metadata-0 on every node and in the backups, and give it to logdiff start with --beside.";
      case LOG_BOUNDS ->
          "The first file that the finding names has less evidence behind it. If it was copied from another log, put the partition's own file back, or write a new directory with logdiff salvage, which builds these files from the batches. Do not replace another broker's replica because of it.";
      case LOG_START ->
          "The finding names two offsets. The higher one is right only if the records below it were deleted on purpose: the other replicas begin there, or server.log has 'Incremented log start offset' for it. While the broker is stopped, give log-start-offset-checkpoint in the partition's log dir the line 'TOPIC PARTITION OFFSET', with the right offset. Replace the partition's line if there is one, and otherwise raise the count in the second line of the file by one. A new file begins with the lines 0 and 1. While this broker is the leader, too low an offset brings deleted records back, and too high an offset deletes records on all replicas.";
      case CHECKPOINT_ENTRIES ->
          "If the directory was moved or restored by hand, compare it with its source, and give its former log dir or the other brokers to logdiff start too. Their checkpoints show where the log began and ended.";
      case COMPLETED_TRANSACTIONS ->
          "The log had a transaction marker after its present end, so its last segments are missing. Put them back from where the directory was moved or copied. Do not abort the open transaction, which may have been committed.";
      case TOPIC_AGE ->
          "The records may be those of an earlier topic with the same name. Look at them with logdiff inspect. If they are, put the present topic's directory back, and keep this one outside the log dir.";
      case ASSIGNMENT ->
          "A broker renames a partition that is not assigned to it to -stray, and the assigned broker begins an empty log. While both brokers are stopped, move the directory into a log dir of the assigned broker, under the partition's plain name. To move the partition for good, reassign it once both brokers run.";
      case DISTINCT_FILES ->
          "Moving a partition out of either path would remove it from both. Look at the links and mounts with ls -l and findmnt. If a disk is missing, mount it at its own path. If the second path is only a link or a repeated entry of log.dirs, remove that link or entry. If two brokers share a partition directory, stop both, and replace the link with a copy of the directory.";
      case SEGMENT_ORDER ->
          "Each broker begins its segments at its own offsets, so the directory may hold the files of two replicas. logdiff salvage writes a new directory that has each batch once.";
      case COORDINATOR_PARTITION -> "";
    };
  }

  Advice restoreSegment() {
    return new AdviceBuilder(
            Title.of("Restore the missing segment of " + subject.partitions() + " from a backup")
                .tail(", or ", "Otherwise ", "accept its loss"))
        .say(
            "See first whether the brokers have the files, and only the copies lack them. If a backup has the segment, put it back with its indexes on every replica, each while its broker is stopped. A rebuild from another replica does not help.")
        .say(CheckpointEntries.RESET_CLEANER_BY_HAND)
        .say(
            "If no backup has the segment, tell the topic's consumers, find out what has deleted the files, and give the finding's fingerprint to --known.")
        .build();
  }

  /** A follower would delete restored segments again, because it adopts the leader's log start. */
  Advice sendLostKeysAgain() {
    return new AdviceBuilder(
            Title.of(
                    "Have the keys that "
                        + subject.partitions()
                        + subject.one(" has", " have")
                        + " lost sent again")
                .tail(", and ", "Until then, ", "wipe no store that was filled from the topic"))
        .say(
            "See first whether a broker has the first segments, and only the copies lack them. If a broker has been down since the loss, copy its directory before it starts. Otherwise this loss is no reason to keep a broker stopped.")
        .say(
            "Keep every copy that has .log.deleted files of the partition. logdiff export --with-deleted reads their records.")
        .say(
            "Ask the team that produces to the topic to send the present value of each key again. A backup or a consumer's store shows which keys are missing, but some of those may have been deleted since.")
        .say(
            "Do not put old segments back on one broker alone, because a follower adopts its leader's log start and deletes them again. A rebuild does not help either.")
        .say(
            "The finding stays after the keys are sent again. Find out what has deleted the files. To mute the finding, save it with --json FILE, then pass --known FILE.")
        .build();
  }

  Advice commitOffsetsAgain() {
    SortedMap<String, SortedMap<TopicPartition, Long>> offsets =
        MisplacedGroups.offsetsIn(subject.findings());
    String groups =
        (offsets.size() == 1 ? "group " : "the groups ")
            + Words.some(List.copyOf(offsets.keySet()), GROUPS_NAMED);
    return new AdviceBuilder(
            offsets.isEmpty()
                ? Title.of("Set the groups' offsets again")
                : subject.has(Provision.STOP_CONSUMERS_BEFORE_START)
                    ? Title.of("Stop the consumers of " + groups + " before the start")
                        .tail(", and ", "Then ", "set their offsets again after it")
                    : Title.of("Set the offsets of " + groups + " again"))
        .say(
            "Stop the groups' consumers. All brokers agree on a group's coordinator only if each of them was restarted after __consumer_offsets had got more partitions.")
        .say(
            "See which partitions have a CURRENT-OFFSET. There the coordinator still has the offset, or the group has read on since and may have skipped or repeated records. The old offset could make it read records again.",
            CONSUMER_GROUPS.and("--describe --all-groups", "| tee groups.txt"))
        .say(
            "If that has printed no error, set the offsets of the other partitions. Each entry is TOPIC,PARTITION,OFFSET.",
            offsets.entrySet().stream()
                .map(group -> resetOffsets(group.getKey(), group.getValue()))
                .toList())
        .build();
  }

  private static Command resetOffsets(String group, Map<TopicPartition, Long> offsets) {
    List<String> entries = new ArrayList<>();
    offsets.forEach((partition, offset) ->
        entries.add(
            PosixShell.word(partition.topic() + "," + partition.partition() + "," + offset)));
    return Command.of("printf '%s\\n'")
        .and(entries)
        .and(
            "| group=" + PosixShell.word(group + " "),
            "awk -F,",
            PosixShell.quoted(WITHOUT_CURRENT))
        .and("groups.txt - >offsets.csv &&", "{ [ ! -s offsets.csv ] ||")
        .and(CONSUMER_GROUPS.parts())
        .and("--reset-offsets --execute", "--from-file offsets.csv")
        .and("--group=" + PosixShell.word(group) + "; }");
  }

  Advice separateLinkedFiles() {
    return subject
        .stopped(
            "Give "
                + subject.partitions()
                + " on "
                + subject.broker()
                + " separate active segments")
        .say(
            "If this is a copy, see first whether the broker's own files have several links (ls -l). Replace each file with a copy of itself, as root or as the user that runs Kafka.",
            forSegments("cp -p \"$file\" unlinking.tmp && mv unlinking.tmp \"$file\"", ""))
        .say(
            "Keep deduplication tools away from the log dirs. If the broker has already written to a linked file, run logdiff check.")
        .build();
  }

  Advice moveEmptySegment() {
    return subject
        .stopped(
            "Move the empty segment of "
                + subject.partitions()
                + " on "
                + subject.broker()
                + " away")
        .say(
            "The records are still in the segment before it. The command moves nothing if the segment is no longer empty.",
            forSegments(
                "mv \"$file\" \"$to\"",
                "[ ! -s %s.log ] && to=" + HostCommands.newFolder("moved") + " &&"))
        .build();
  }

  /**
   * @param before a command that ends in {@code &&}, with {@code %s} for the base offset; or empty
   */
  private List<Command> forSegments(String command, String before) {
    return subject.files().stream()
        .map(file -> {
          String directory = file.substring(0, file.indexOf('/'));
          String base = file.substring(directory.length() + 1).replaceFirst("\\..*", "");
          return Command.changing(
                  "(cd " + HostCommands.LOG_DIR + "/" + PosixShell.word(directory) + " &&")
              .and(before.isEmpty() ? List.of() : List.of(before.replace("%s", base)))
              .and("for file in " + base + ".*; do", command + " || exit; done)");
        })
        .toList();
  }
}
