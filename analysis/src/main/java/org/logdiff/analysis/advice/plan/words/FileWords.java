package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.advice.plan.Operation.Type.SIMULATE_START;
import static org.logdiff.analysis.advice.plan.Operation.Type.START;
import static org.logdiff.analysis.advice.plan.Operation.Type.START_WHEN_SAFE;
import static org.logdiff.analysis.advice.plan.Operation.Type.STOP;
import static org.logdiff.analysis.advice.plan.Operation.Type.WAIT_UNTIL_IN_ISR;
import static org.logdiff.analysis.advice.plan.Precondition.BROKER_STOPPED;
import static org.logdiff.analysis.advice.plan.Precondition.QUORUM_RUNS_WITHOUT_NODE;
import static org.logdiff.analysis.advice.plan.Provision.CONSIDER_OTHER_REPLICAS;
import static org.logdiff.analysis.advice.plan.Provision.INSPECT_FOREIGN_LOG;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.FileAction;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Words;

/** The words for what is done to the files of a stopped broker. */
record FileWords(Subject subject) {
  private static final String KEEP_METADATA =
      "Do not clear __cluster_metadata-0 or format a node to make it start: it may be the last copy of the metadata.";
  static final String WRITE_TOPIC_ID =
      "Copy partition.metadata from another replica of the topic, or write its two lines: 'version: 0' and 'topic_id: ID'.";

  Advice of(FileAction type) {
    String broker = subject.broker();
    return switch (type) {
      case RESTORE_QUORUM -> restoreQuorum();
      case REPLACE_METADATA_LOG ->
          new AdviceBuilder("Replace the metadata log of " + broker + " with the latest intact one")
              .say(
                  subject.checks(QUORUM_RUNS_WITHOUT_NODE)
                      + " Skip that check for the only voter: the cluster has no controller until that runs again.",
                  KafkaTools.WITH_VARIABLES.describeQuorum())
              .say(
                  "Find the latest intact copy: logdiff start names it, with the other controllers and brokers after --beside. Stop that node while you copy.")
              .say(
                  subject.checks(BROKER_STOPPED)
                      + " In its __cluster_metadata-0, replace all files but quorum-state with those of that copy.")
              .asking(STOP)
              .say(
                  "If no node and no backup has one, the topics must be created again over their directories; see docs/reference/start.md.")
              .risk(
                  KEEP_METADATA
                      + " An observer would only fetch it again, but a voter without it can elect a leader that lacks topics.");
      case REPLACE_METADATA_SNAPSHOT ->
          subject
              .stopped("Replace the damaged metadata snapshot of " + broker)
              .say(
                  "Keep a copy of it, and put the snapshot of the same name from another controller or broker in its place.")
              .risk(
                  "Do not only remove it while the log begins at its offset: it holds all that came before.");
      case MOVE_METADATA_SNAPSHOT ->
          move(
                  "Move the damaged metadata snapshot of " + broker + " away",
                  "The log reaches back far enough to do without it. Move only this file.")
              .build();
      case MOVE_QUORUM_STATE ->
          move("Move quorum-state of " + broker + " away", "It is written anew.")
              .say(
                  "A voter forgets its last vote with it. "
                      + subject.checks(QUORUM_RUNS_WITHOUT_NODE)
                      + " Otherwise start it while the other voters are stopped.")
              .build();
      case MOVE_BOOTSTRAP_CHECKPOINT ->
          move(
                  "Move bootstrap.checkpoint of " + broker + " away",
                  "Only a quorum that has never run needs it. Move it if the metadata log has records.")
              .build();
      case WRITE_CLUSTER_ID ->
          subject
              .stopped("Find out why " + broker + " has another cluster id than the voters")
              .say(
                  "Do not format or clear it. See first whether its settings name the right controllers, and whether this volume is the right one.")
              .say(
                  "If both are right, write the voters' cluster.id into meta.properties of each of its log dirs.")
              .risk("Directories of topics that the voters do not have become stray.");
      case WRITE_META_PROPERTIES -> new NodeWords(subject).restoreMetaProperties();
      case REMOVE_DIRECTORY_ID -> new NodeWords(subject).removeDirectoryId();
      case RESTORE_NODE_ID -> new NodeWords(subject).restoreNodeId();
      case CORRECT_PROPERTIES -> new NodeWords(subject).correctProperties();
      case FORMAT_NEW_DISK -> new NodeWords(subject).formatNewDisk();
      case RESTORE_PERMISSIONS -> new NodeWords(subject).restorePermissions();
      case MOVE_FOREIGN_DIRECTORY ->
          move("Move " + files() + " out of the log dir of " + broker, "It is not a partition.")
              .build();
      case MOVE_MAC_FILES ->
          subject
              .stopped(
                  "If " + broker + " itself has the ._NAME files, move them out of its log dirs")
              .say(
                  "They contain no Kafka data. If only your copy has them, leave the broker as it is, and delete them from the copy: find COPY -type f -name '._*' -delete.")
              .say("Otherwise, run this for each log dir.", HostCommands.moveMacFilesAway())
              .build();
      case MOVE_DUPLICATE_DIRECTORY -> new DirectoryWords(subject).moveDuplicate();
      case MOVE_FUTURE_DIRECTORY -> new DirectoryWords(subject).moveFuture();
      case MOVE_DIRECTORY_OF_OTHER_TOPIC -> new DirectoryWords(subject).moveOfOtherTopic();
      case SEPARATE_LINKED_FILES -> new ContradictionWords(subject).separateLinkedFiles();
      case MOVE_EMPTY_SEGMENT -> new ContradictionWords(subject).moveEmptySegment();
      case MOVE_CHECKPOINT -> moveCheckpoints();
      case CORRECT_LOG_START ->
          subject
              .stopped(
                  "Correct the checkpointed log start offset of "
                      + subject.partitions()
                      + " on "
                      + broker)
              .say(
                  "If the records were not meant to be deleted, correct the partition's line in log-start-offset-checkpoint.")
              .build();
      case WRITE_PARTITION_METADATA ->
          subject
              .stopped("Restore partition.metadata of " + subject.partitions() + " on " + broker)
              .say(
                  "If this is a copy, see first whether the broker's own file is intact. If the records are of an earlier topic of that name, do nothing.")
              .say(WRITE_TOPIC_ID, new DirectoryWords(subject).writeTopicIds())
              .risk("Do not only delete the file: the directory would be taken for stray.");
      case RESTORE_MISSING_FILES -> restoreMissingFiles();
      case MOVE_CLEAN_SHUTDOWN_FILE ->
          move(
                  "If the records cannot be put back, make " + broker + " leave the ELR",
                  "Without .kafka_cleanshutdown the broker leaves every ELR, and recovers all logs. By the replay, no other partition loses records or its last eligible leader.")
              .build();
      case RESTORE_STRAY_DIRECTORY -> new DirectoryWords(subject).restoreStray();
      case SAVE_DELETED_SEGMENTS ->
          new AdviceBuilder(
                  "Save the .log.deleted files of " + subject.partitions() + " on " + broker)
              .say(
                  "Copy the "
                      + subject.one("directory", "directories")
                      + " before the broker starts. A running broker erases these files within a minute (file.delete.delay.ms).",
                  HostCommands.copy(subject.directories()))
              .say("logdiff export --with-deleted reads the records from the copy.")
              .build();
      case RESTORE_DELETED_SEGMENTS -> restoreDeletedSegments();
      case SAVE_DISCARDED_DIRECTORIES -> saveDiscardedDirectories();
      case RECREATE_TOPICS -> new RecreateWords(subject).advice();
      case SALVAGE ->
          subject
              .stopped(
                  subject.targets(Provision.SALVAGE_FOR_FOLLOWERS).size()
                          == subject.targets().size()
                      ? Title.of(
                              (subject.targets().stream()
                                          .anyMatch(each ->
                                              each.preconditions()
                                                  .contains(Precondition.FAULT_CONFIRMED))
                                      ? "If the fault is confirmed, salvage "
                                      : "Salvage ")
                                  + subject.partitions()
                                  + " on "
                                  + broker
                                  + " (logdiff salvage)")
                          .tail(". ", "", "Do not rebuild: no other replica can take over")
                      : Title.of(
                          "If no other replica has the records, salvage "
                              + subject.partitions()
                              + " on "
                              + broker))
              .sayIf(
                  subject.has(Provision.SALVAGE_FOR_FOLLOWERS),
                  "The other given replicas of "
                      + subject.partitions(Provision.SALVAGE_FOR_FOLLOWERS)
                      + " cannot be elected cleanly until they have followed this one, and a follower cannot fetch damaged data.")
              .sayIf(
                  subject.targets().stream().anyMatch(FileWords::isDamagedElsewhere),
                  "Several replicas are damaged. Skip a partition that an earlier salvage has already replaced on this broker.")
              .say(
                  "Write a new directory with every intact batch. The command says what is lost, and how to put it in place. The other replicas fill holes"
                      + (needingOthers().isEmpty()
                          ? "."
                          : ", so it needs the log dirs of all other brokers, or whole copies of them."),
                  salvageCommands())
              .build();
      case RESET_CLEANER_CHECKPOINT -> resetCleaner();
      case MOVE_PRODUCER_SNAPSHOT ->
          move(
                  "Move the wrong producer snapshot of " + subject.partitions() + " away",
                  "The broker then reads the log from the snapshot before.")
              .say(
                  "If there is none before it, move .kafka_cleanshutdown away too. Otherwise the broker forgets all producers and open transactions of the partition.")
              .build();
      case REBUILD_INDEXES ->
          move(
                  "Make "
                      + broker
                      + " rebuild the indexes of "
                      + subject.partitions()
                      + " at its next start",
                  "Without its .index, the broker recovers a segment and builds all its indexes anew.")
              .risk(
                  "Recovery truncates a log at damage. A .timeindex or .txnindex that is moved away alone is not built anew.");
      case REBUILD_LEADER_EPOCHS ->
          move(
                  "Make "
                      + broker
                      + " rebuild the leader epochs of "
                      + subject.partitions()
                      + " at its next start",
                  "Move all of these files, as far as they are there. With the recovery point left in place, the broker notes older epochs wrongly.")
              .risk(
                  "The broker then recovers all logs of the log dir, which takes time and truncates a log at damage. It also leaves every ELR.");
    };
  }

  /**
   * A running broker takes its log dir offline if a file that it is about to erase has gone ({@code
   * LogManager.deleteLogs}, Kafka 3.9.1 and 4.4.0). So only a broker that is down gets a move.
   */
  private Advice saveDiscardedDirectories() {
    String broker = subject.broker();
    AdviceBuilder advice =
        subject.stopped("If the deletion was not meant, save the directories on " + broker);
    if (subject.action().preconditions().contains(BROKER_STOPPED)) {
      advice.say(
          "Its start erases the -delete directories, so move them out of the log dir.",
          HostCommands.moveDeleted(subject.files()));
    } else {
      advice
          .say(
              "A running broker erases the -delete directories a minute after the deletion, so copy them at once.",
              HostCommands.copyDeleted(subject.files()))
          .say(
              "The copy keeps the records. If "
                  + broker
                  + " is down, check its start without this finding.",
              HostCommands.without(
                  HostCommands.SIMULATE_START, subject.findings(), "saved-directories"));
    }
    return advice
        .say("If the deletion was meant, give the finding's fingerprint to --known.")
        .risk(
            "Never move these directories while their broker runs. It would take the whole log dir offline, and shut down if it has no other.");
  }

  /** Every log dir has files of these names, so each command says which log dir it is for. */
  private Advice moveCheckpoints() {
    AdviceBuilder advice =
        subject.stopped(
            "While " + subject.broker() + " is stopped, move " + files() + " out of its log dir");
    for (Path file :
        subject
            .hazards()
            .map(each -> subject.copies().originalOf(each.path()))
            .distinct()
            .toList()) {
      Path logDir = file.resolveSibling("");
      advice
          .say(
              "The broker writes the file again. Move it only in the log dir that was read as "
                  + PosixShell.path(logDir)
                  + ".",
              HostCommands.moveAway(List.of(file.getFileName().toString())))
          .in(logDir);
    }
    return advice.risk(
        "Without a recovery point, more is recovered. Without a stored log start, deleted records can be read again.");
  }

  private static boolean isDamagedElsewhere(Target target) {
    return target.assessment().lacking().size() > 1;
  }

  /** The partitions whose salvaged log must have the batches of the other replicas too. */
  private Set<String> needingOthers() {
    return Stream.concat(
            subject.targets(Provision.SALVAGE_FOR_FOLLOWERS).stream(),
            subject.targets().stream().filter(FileWords::isDamagedElsewhere))
        .map(Target::partition)
        .collect(Collectors.toSet());
  }

  private List<Command> salvageCommands() {
    Set<String> needingOthers = needingOthers();
    return subject.directories().stream()
        .map(name ->
            Command.of(
                    "logdiff salvage " + HostCommands.LOG_DIR,
                    "-p " + PosixShell.word(name),
                    "--out " + HostCommands.newFolder("salvaged") + "/" + PosixShell.word(name))
                .and(subject.action().leavesBrokerStopped() ? List.of("--keep-stopped") : List.of())
                .and(
                    needingOthers.contains(name)
                        ? "--beside ${OTHER_LOG_DIRS:?}"
                        : HostCommands.BESIDE))
        .toList();
  }

  private Advice restoreMissingFiles() {
    AdviceBuilder advice =
        subject
            .stopped(
                Title.of(
                        "Restore the lost records of "
                            + subject.partitions()
                            + " on "
                            + subject.broker())
                    .tailIf(
                        subject.has(CONSIDER_OTHER_REPLICAS),
                        ", ",
                        "",
                        "or let another replica lead first"))
            .say(
                "Put the directory or its missing files back, if they were moved away or are in a backup. If they are on a disk that was unmounted, replaced or taken out of log.dirs, bring that log dir back, and give it to logdiff too.")
            .sayIf(
                subject.has(INSPECT_FOREIGN_LOG),
                "Where a directory may hold another partition's log, look at its records with logdiff inspect first. If they are another partition's, move the directory out of the log dir and run logdiff start again: a follower does not replace such a log by itself.")
            .say(CheckpointEntries.RESET_CLEANER_BY_HAND);
    List<Command> exports =
        subject.action().directories().futuresToExport().stream()
            .map(copy ->
                Command.of(
                    "logdiff export " + HostCommands.LOG_DIR + "/" + PosixShell.word(copy),
                    "--skip-open",
                    "--out \"${BACKUP_DIR:?}\"/" + PosixShell.word(copy + ".jsonl")))
            .toList();
    if (!exports.isEmpty()) {
      advice.say(
          "If that log dir is lost, the -future directory may be the last copy of the first records. Export them from the log dir that has that directory.",
          exports);
    }
    if (subject.has(CONSIDER_OTHER_REPLICAS)) {
      advice
          .say(
              "Otherwise start the brokers that have these records first, and this one only when one of them is the leader.",
              KafkaTools.WITH_VARIABLES.describe(subject.topicNames()))
          .say(
              "If a partition gets no leader because only this broker is eligible, keep it stopped, and elect the replica with the latest log: kafka-leader-election.sh with --election-type unclean, for this partition alone. The controller takes the first replica that runs, so no shorter one may run ahead of it in the list of replicas. Keep a majority of the controllers running. To compare the logs, give logdiff start the other nodes' log dirs after --beside.");
    }
    return advice
        .say(
            "If no replica has the records, they are lost. Tell the topic's consumers. To accept the loss, give the fingerprints of these findings to --known; logdiff start --verbose shows them.")
        .build();
  }

  private Advice restoreDeletedSegments() {
    return subject
        .stopped(
            Title.of(
                    "Put the deleted segments of "
                        + subject.partitions()
                        + " on "
                        + subject.broker()
                        + " back")
                .unless("the deletion was intended"))
        .say(
            "Take the suffix .deleted off their files." + CheckpointEntries.RESETS_CLEANER,
            subject.targets().stream()
                .map(target -> HostCommands.undelete(target.partition(), target.files()))
                .toList())
        .say(
            "If log-start-offset-checkpoint has a line for the partition, set it to the first restored offset.")
        .risk(
            subject.has(CONSIDER_OTHER_REPLICAS)
                ? "A follower takes the leader's log start offset, and deletes the segments again. With several replicas, stop all of them and restore each, or produce the exported records again."
                : null);
  }

  private AdviceBuilder move(String title, String why) {
    return subject.stopped(title).say(why, HostCommands.moveAway(subject.files()));
  }

  private String files() {
    return subject.files().isEmpty() ? "the files" : Words.some(subject.files(), 3);
  }

  /**
   * The next pass then builds its offset map from the log start, and removes each value before the
   * tombstone that follows it, even if that has expired ({@code Cleaner.doClean}, Kafka 4.4.0).
   */
  private Advice resetCleaner() {
    String broker = subject.broker();
    boolean restarts = subject.action().phase() != Phase.REPAIR_FILES;
    AdviceBuilder advice =
        new AdviceBuilder(
                "Reset the cleaner checkpoint of "
                    + subject.partitions()
                    + " on "
                    + broker
                    + (restarts ? ", with a restart" : ""))
            .say(
                "The cleaner then compacts from the log start, and removes the deleted values. No record is written.")
            .say(
                (restarts ? "Stop " + broker + " if it runs. " : "")
                    + subject.checks(BROKER_STOPPED))
            .asking(STOP)
            .say(
                "Run this for each of its log dirs.",
                CheckpointEntries.resetCleaner(subject.directories()));
    return (restarts
            ? advice
                .say(
                    "On its host, simulate its start. This is the check of the reset, because a comparison with --bootstrap-server cannot see the checkpoint. It must no longer report value-outlives-tombstone.",
                    HostCommands.SIMULATE_START_IN_CLUSTER)
                .asking(SIMULATE_START)
                .ifFails("If logdiff start reports a fault, follow its plan first.")
                .say("Start " + broker + ", and wait until it is back in the ISR before you go on.")
                .asking(START, WAIT_UNTIL_IN_ISR)
            : advice)
        .build();
  }

  private Advice restoreQuorum() {
    AdviceBuilder advice =
        new AdviceBuilder("Restore the latest metadata log on the voters, with their earlier ids")
            .say("Stop all nodes.");
    List<Hazard.Restore> restores =
        subject.hazards().map(Hazard::restore).filter(Objects::nonNull).limit(1).toList();
    for (Hazard.Restore restore : restores) {
      if (restore.from() != null) {
        advice
            .say(
                "Give every other node to logdiff start too, in case one has a later copy. If topics that you need were created since the loss, stop here: the next step drops them from the metadata.")
            .say(
                "On the nodes of %s, replace all files but quorum-state with those of %s, the latest copy."
                    .formatted(
                        Words.and(
                            restore.to().stream()
                                .map(path -> PosixShell.path(subject.copies().originalOf(path)))
                                .toList()),
                        PosixShell.path(subject.copies().originalOf(restore.from()))));
      }
      if (!restore.identities().isEmpty()) {
        advice.say("In meta.properties, set " + Words.and(restore.identities()) + ".");
      }
    }
    return advice
        .say("Run logdiff start --beside again for each node, and start the voters first.")
        .asking(START_WHEN_SAFE)
        .risk(KEEP_METADATA);
  }
}
