package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.advice.plan.Provision.PRODUCE_AGAIN;

import java.util.List;
import java.util.Map;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.report.CopyDoubt;

/** The words for the steps that need the operator's judgement. */
record NoteWords(Subject subject) {

  Advice of(Note note) {
    String broker = subject.broker();
    String partitions = subject.partitions();
    return switch (note) {
      case MAKE_FILES_READABLE ->
          note(
              new AdviceBuilder(
                  Title.of("Make the unreadable files readable")
                      .tail(
                          ", and ", "Then ", "run logdiff again for the repair of " + partitions)),
              "The replica that could not be read may be the only correct one. Run logdiff as the user that runs Kafka, or copy the files from a failing disk with a tool such as ddrescue.",
              "If the disk is lost for good, run logdiff without that log dir.");
      case REPAIR_WITH_NEXT_PLAN -> repairWithNextPlan();
      case RUN_START -> new ReferralWords(subject).advice();
      case ASK_WHETHER_RUNNING ->
          new AdviceBuilder(
                  "If the brokers were running when they were copied, repeat this command with --brokers-were running")
              .inShort("If the brokers were running, repeat this with --brokers-were running")
              .say(
                  "Were the brokers running? A checkpoint that is copied after a growing log is ahead of that log, just as after a power failure. If they were running, the new answer replaces this plan. If they were down, go on here.")
              .build();
      case CHECK_BROKERS_ARE_DOWN ->
          note(
              new AdviceBuilder(
                  Title.of("Check that Kafka is down on these brokers")
                      .tail("; ", "", "if it runs, this plan ends, so stop nothing")),
              "No given metadata log ends with these brokers fenced. The logs of running brokers end at different offsets only because they were copied at different moments. Compare a running cluster with --bootstrap-server. If only some brokers are down, run logdiff start on their log dirs with that option.");
      case ASK_CONTROLLERS ->
          note(
              new AdviceBuilder(
                  Title.of("On KRaft, repeat this command with all controllers")
                      .tail(
                          " ",
                          "Name them ",
                          "in --bootstrap-controller HOST:PORT,HOST:PORT, and follow that answer")),
              "A leader that stops often keeps a last batch that was never acknowledged. The metadata log shows whether the election was clean, and the truncation then loses no committed record. Go on here only if you cannot reach a controller.");
      case SIMULATE_ALL_STARTS ->
          new AdviceBuilder(
                  (subject.findings().stream()
                              .allMatch(
                                  each -> each.isDoubted(CopyDoubt.Reason.BROKER_MAY_HAVE_RUN))
                          ? "If the brokers are down, start none yet:"
                          : "Before any broker starts,")
                      + " run logdiff start on all log dirs and follow its plan; then compare again")
              .inShort(
                  "Start no broker yet, and run logdiff start on all log dirs",
                  "If the brokers are down, follow its plan. Then compare again.")
              .say(
                  "It only simulates the starts, and plans how to keep the records that some replica still has.",
                  Command.of("logdiff start", Command.DIRS))
              .build();
      case FIND_METADATA ->
          note(
              "Check which node or backup has a metadata log with the topics of " + broker,
              "It may be in metadata.log.dir, on a controller, on another broker or in a backup. If this is a copy, see whether it was left out. Give it to logdiff start with --beside: restoring it brings back all topics with their settings.",
              "Do not delete the topics' directories. They survive a start as -stray.");
      case FIND_WRONG_FILE -> new ContradictionWords(subject).findWrongFile();
      case RESTORE_SEGMENT_FROM_BACKUP -> new ContradictionWords(subject).restoreSegment();
      case SEND_LOST_KEYS_AGAIN -> new ContradictionWords(subject).sendLostKeysAgain();
      case COMMIT_OFFSETS_AGAIN -> new ContradictionWords(subject).commitOffsetsAgain();
      case USE_LAST_RELEASE ->
          note(
              "Start " + broker + " with the Kafka release that ran last",
              "An older release cannot read newer metadata, and a broker cannot register while a feature is enabled that it lacks: kafka-features.sh describe lists them. Before an upgrade to 4.0, raise metadata.version to 3.3 or later with kafka-features.sh.",
              "After raising or lowering it, let the node run until it has written a new .checkpoint file in __cluster_metadata-0: within metadata.log.max.snapshot.interval.ms, an hour by default.");
      case MIGRATE_FIRST ->
          note(
              "Keep " + broker + " in ZooKeeper mode on Kafka 3.9, and migrate the cluster first",
              "Setting process.roles or installing Kafka 4 migrates nothing. Put back the properties file with zookeeper.connect, run Kafka 3.9 or older, and follow \"ZooKeeper to KRaft Migration\" in Kafka's documentation. Do not format the log dirs.",
              "If the controllers have migrated the metadata already, give their log dirs to logdiff start with --beside. If the broker has a metadata.log.dir, give that directory too.");
      case RAISE_RETENTION ->
          new AdviceBuilder(
                  Title.of("Raise the retention before " + broker + " checks it")
                      .onlyIf("the records of " + partitions + " are still wanted"))
              .say(
                  "See what is set now.",
                  KafkaTools.WITH_VARIABLES.describeConfig(subject.topicNames()))
              .say(
                  "Set retention.ms, retention.bytes and cleanup.policy back with kafka-configs.sh, through another broker or with --bootstrap-controller. If only this broker has the setting, correct its properties file or its dynamic setting instead.")
              .say(
                  "If no other node runs, put log.initial.task.delay.ms=3600000 (Kafka 3.8 or later) into the broker's properties for this one start. That leaves an hour to change the settings before the first retention check. The simulation does not consider that delay, so give it the fingerprint of this finding with --known for this one start.")
              .say("If the deletion is intended, give the finding's fingerprint to --known.")
              .build();
      case FIND_MISSING_SEGMENTS ->
          note(
              "Find the missing segments of " + partitions + " on " + broker,
              "If this is a copy, see whether the broker has the files, and copy them too. If they were moved away or are in a backup, put them back while the broker is stopped.",
              "Otherwise run logdiff on the log dirs of all brokers, and follow that plan: a follower does not fetch a gap again. If there is no other replica, the records are lost: tell the topic's consumers, and give the finding's fingerprint to --known.",
              "If the missing segments are the first ones and another replica still has them, the comparison may report nothing. That replica deletes the segments once this broker is the leader. To keep them, run logdiff salvage --with-deleted with that replica after --beside.");
      case CHECK_STRAY_DIRECTORIES ->
          note(
              "Check whether the stray directories on " + broker + " are still needed",
              "The start leaves them as they are. See with kafka-topics.sh --describe whether their topics were deleted on purpose, or have their records on other brokers. If so, move the directories out of the log dir, or give the finding's fingerprint to --known.",
              "If not, they may hold the last copy: logdiff export reads their records.");
      case COPY_WHEN_STOPPED ->
          note(
              subject.alike().size() > 1
                  ? "If " + broker + " were copied while they ran, or only in part, copy them again"
                  : "If " + broker + " was copied while it ran, or only in part, copy it again",
              "If the broker's own files are like this, it puts them right when it starts. Let it catch up from another replica before it leads. Where its log has lost records that you did not remove, check its disk.");
      case KEEP_UNCOMMITTED_TAIL -> new SaveWords(subject).logTails();
      case KEEP_COMMITTED_TRANSACTION -> new TransactionWords(subject).keepCommitted();
      case RESTORE_ISR -> new TransactionWords(subject).restoreIsr();
      case DECIDE_BEFORE_COORDINATOR -> new WaitingWords(subject).decideFirst();
      case SAVE_OPEN_RECORDS -> new SaveWords(subject).openRecords();
      case WAIT_FOR_TRANSACTION -> new WaitingWords(subject).await();
      case COMMIT_BEFORE_COORDINATOR -> new WaitingWords(subject).commitFirst();
      case COMMIT_LATER_TRANSACTION -> new WaitingWords(subject).commitLater();
      case GIVE_OTHER_REPLICAS -> new UnseenWords(subject).give();
      case FIND_OTHER_REPLICAS -> new UnseenWords(subject).find();
      case APPEND_RECORD ->
          note(
              "Have the application write a record to " + partitions,
              "Consumers and followers move on with the next batch. Write it while "
                  + broker
                  + " is the leader, if that broker leads now: a replica that ends earlier would use offsets a second time.",
              "The present value of any key will do. Never produce to Kafka's internal topics; there, wait for the coordinator's next record.");
      case ASK_COORDINATOR -> new TransactionWords(subject).askCoordinator();
      case KEEP_SHARED_PRODUCER -> new WaitingWords(subject).keepSharedProducer();
      case STOP_PRODUCER -> new TransactionWords(subject).stopProducer();
      case HOLD_PRODUCER -> new LostOnAllWords(subject).holdProducer();
      case SAVE_WRONG_OUTCOMES -> new SaveWords(subject).endedRecords();
      case CORRECT_WRONG_OUTCOMES -> new LostOnAllWords(subject).correct();
      case COPY_BEFORE_ELECTION -> new SaveWords(subject).unrepairedLogs();
      case START_LEADERS_FIRST -> new LostOnAllWords(subject).startLeadersFirst();
      case CHECK_LATER_MARKER -> new TransactionWords(subject).checkLaterMarker();
      case RELEASE_CONSUMERS -> new TransactionWords(subject).releaseConsumers();
      case FIND_OUTCOME -> new TransactionWords(subject).findOutcome();
      case CHECK_COORDINATOR ->
          new AdviceBuilder(
                  "Find out why the coordinator has not ended the transaction in " + partitions)
              .say(
                  "Do not abort it by hand: the coordinator writes the right marker by itself as soon as it can. A coordinator needs a leader and min.insync.replicas in its partition of __transaction_state, and in every partition of the transaction. Look for partitions that lack them.",
                  KafkaTools.WITH_VARIABLES.underMinIsr())
              .say(
                  "See whether the coordinator still has the producer's transaction as Ongoing or in a Prepare state.",
                  KafkaTools.WITH_VARIABLES.listTransactions())
              .say("If not, these copies are out of date: run logdiff txns on new ones.")
              .build();
      case FINISH_TWO_PHASE_COMMIT ->
          note(
              "Let the application finish its two-phase commit in " + partitions,
              "No coordinator aborts such a transaction. Start the application that owns the transactional id: its transaction manager knows whether to commit or to abort. Do not abort it by hand, since the other participants may have committed.");
      case LIST_TRANSACTIONS ->
          new AdviceBuilder(
                  "Check with logdiff txns whether the coordinator has ended the open transaction in "
                      + partitions)
              .inShort("Check the open transaction in " + partitions + " with logdiff txns")
              .say(
                  "Abort nothing before: it may have been committed.",
                  subject.directories().stream()
                      .map(name ->
                          Command.of(
                              "logdiff txns",
                              Command.DIRS,
                              "-p " + PosixShell.word(name),
                              "--open"))
                      .toList())
              .build();
      case CHECK_DISK ->
          note(
              "Check the disk of " + broker,
              "Look into the logs of the broker and of its host. Keep the damaged files.");
      case ASK_ABOUT_LOST_RECORDS ->
          note(
              "Find out "
                  + (subject.has(PRODUCE_AGAIN) ? "from the producers " : "")
                  + "what "
                  + partitions
                  + " may have lost",
              "If a broker has been down since then, copy its directory before it starts: it may still have the records. "
                  + subject.writingAgain("Write again what is missing.")
                  + " Then give the fingerprint to --known.");
      case TELL_OWNERS ->
          new AdviceBuilder("Tell the owners of the aborted records in " + partitions)
              .say(
                  "The leader has served these records as committed. Consumers may have acted on them, and no repair takes that back. The comparison names their keys with --show-keys, and the groups that may have read them. After the rebuild, give it the backup.")
              .build();
      case ASK_ABOUT_TRANSACTION ->
          note(
              "Check how applications were affected by the transactions in " + partitions,
              "Consumers may have got part of a transaction, or aborted records. logdiff txns --producer ID, on all log dirs, shows the whole transaction.");
      case CHECK_GROUP_OFFSETS ->
          subject.action().isPrecaution()
              ? new SaveWords(subject).groupOffsets()
              : note(
                  "Check the committed offsets of the groups that read " + partitions,
                  "New records get the lost offsets, and a group may skip them.");
      case CHECK_TRANSACTIONAL_IDS ->
          note(
              "Find out why a producer's epoch went back in " + partitions,
              "Two instances may share a transactional id, or producers may pause for longer than producer.id.expiration.ms.");
      case CHECK_OTHER_REPLICAS ->
          note(
              "See whether the other replicas of " + partitions + " have the same",
              "Keep a copy, and run logdiff check on the other brokers too.");
      case SKIP_UNDECODABLE_BATCH ->
          note(
              "Compare the undecodable batch in " + partitions + " with the other replicas",
              "If they have the same bytes, a producer wrote them, and consumers must seek past the batch. If they have others, the comparison prints the plan.");
      case COPY_RECORDS_WITHOUT_KEY ->
          note(
              "If the records without a key in " + partitions + " matter, export them",
              "The cleaner removes them with its next pass. logdiff export reads them.");
      case AVOID_ELECTIONS -> new BeginningWords(subject).avoidElections();
      case CONFIRM_LOG_STARTS -> new BeginningWords(subject).confirm();
      case EQUALIZE_RETENTION -> new SettingWords(subject).equalizeRetention();
      case RAISE_SEGMENT_BYTES -> new SettingWords(subject).raiseSegmentBytes();
      case COMPACT_STATE_TOPIC -> new SettingWords(subject).compactStateTopic();
      case EXPORT_BEGINNING -> new BeginningWords(subject).export();
      case EXPORT_UNCOMPACTED_RECORDS ->
          new AdviceBuilder(
                  "Save the records of "
                      + partitions
                      + " from "
                      + broker
                      + " (logdiff export). Until then, do not rebuild or reassign "
                      + subject.one("that replica", "those replicas"))
              .inShort(
                  "Save the records of " + partitions + " from " + broker + " (logdiff export)",
                  "Until then, do not rebuild or reassign "
                      + subject.one("that replica.", "those replicas."))
              .say(
                  "Read them from its log dir before the broker removes them.",
                  subject.targets().stream().map(NoteWords::exportOfReplica).toList())
              .say(
                  "Consumers also get these records while "
                      + broker
                      + " is the leader. The other replicas were compacted as the topic's setting asked, and need no repair for that.")
              .risk("A record that is produced again comes after the newer records of its key.");
      case COMPACT_SCHEMAS_TOPIC ->
          new AdviceBuilder("Set cleanup.policy=compact on " + subject.topics())
              .say(
                  "If the topic belongs to a Schema Registry, retention must not apply to it.",
                  KafkaTools.WITH_VARIABLES.alterConfig(
                      subject.topicNames(), Map.of("cleanup.policy", "compact"), List.of()))
              .say(
                  "If its first offsets are gone, export the schemas through the registry's REST API before you restart any instance.")
              .build();
      case CORRECT_PRODUCER_CLOCK ->
          note(
              "Correct the clock of the producer that writes to " + partitions,
              "Set message.timestamp.after.max.ms, so that brokers refuse such records. retention.bytes or DeleteRecords still removes the segment.");
      case CHECK_CLEANER ->
          note(
              "Find out why the cleaner of " + broker + " has stopped",
              "Look for \"uncleanable\" in the broker's log, and whether log.cleaner.enable is false there. Restart the broker if its cleaner thread has died. Before that, run logdiff check on its log dirs and repair any damaged batch, which a pass could hide.");
      case RAISE_MAX_MESSAGE_BYTES ->
          note(
              "If "
                  + broker
                  + " is older than Kafka 2.0, raise max.message.bytes of "
                  + subject.topics(),
              "It must exceed the size of the batch that the finding names. Then restart the broker.");
    };
  }

  private static Advice note(String title, String... sentences) {
    return note(new AdviceBuilder(title), sentences);
  }

  private static Advice note(AdviceBuilder advice, String... sentences) {
    List.of(sentences).forEach(advice::say);
    return advice.build();
  }

  /** Several replicas of a partition can be exported, so the file is named after the broker too. */
  private static Command exportOfReplica(Target target) {
    String broker =
        target
            .assessment()
            .replica(target.findings().get(0).replica())
            .map(replica -> replica.broker().nodeId())
            .map(id -> "-broker" + id)
            .orElse("");
    return ClusterWords.export(target)
        .and("--out " + PosixShell.path(target.partition() + broker + ".jsonl"));
  }

  private Advice repairWithNextPlan() {
    List<String> partitions = subject.action().awaited();
    String awaited =
        partitions.isEmpty() ? "the steps above" : Subject.few(partitions, "partitions");
    String title = "Leave the repair of " + subject.partitions() + " to the next plan";
    return new AdviceBuilder(title + "; it waits for " + awaited)
        .inShort(title, "That repair waits for " + awaited + ".")
        .say(
            "No step here repairs "
                + subject.partitions()
                + ". A broker starts with all its partitions, so this repair is not safe yet. After the steps above, run logdiff again for all partitions of this plan, and follow the new plan.")
        .build();
  }
}
