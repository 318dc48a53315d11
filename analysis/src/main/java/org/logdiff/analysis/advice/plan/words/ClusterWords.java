package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.advice.plan.Operation.Type.SIMULATE_START;
import static org.logdiff.analysis.advice.plan.Operation.Type.START;
import static org.logdiff.analysis.advice.plan.Operation.Type.WAIT_UNTIL_IN_ISR;
import static org.logdiff.analysis.advice.plan.Precondition.ALL_REPLICAS_IN_ISR;
import static org.logdiff.analysis.advice.plan.Precondition.COPIES_SAVED;
import static org.logdiff.analysis.advice.plan.Precondition.KEYS_NOT_WRITTEN_SINCE;
import static org.logdiff.analysis.advice.plan.Precondition.SAME_TOPIC_ID;
import static org.logdiff.analysis.advice.plan.Precondition.WRITERS_STOPPED;
import static org.logdiff.analysis.advice.plan.Provision.ACCEPT_MARKER_FINDINGS;
import static org.logdiff.analysis.advice.plan.Provision.ELECT_ONLY_REPLICA;
import static org.logdiff.analysis.advice.plan.Provision.FETCH_FROM_CLUSTER;
import static org.logdiff.analysis.advice.plan.Provision.PRODUCE_AGAIN;
import static org.logdiff.analysis.advice.plan.Provision.REBUILD_IF_COPY_IS_WHOLE;
import static org.logdiff.analysis.advice.plan.Provision.SEGMENT_MAY_BE_REPLACED;
import static org.logdiff.analysis.advice.plan.Provision.START_IS_UNSAFE;
import static org.logdiff.analysis.advice.plan.Provision.START_LETS_WRONG_REPLICA_LEAD;
import static org.logdiff.analysis.advice.plan.Provision.START_MAKES_LOSS_FINAL;
import static org.logdiff.analysis.advice.plan.Provision.START_MISSES_TOMBSTONES;
import static org.logdiff.analysis.advice.plan.Provision.START_TRUNCATES;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Nodes;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.TopicPartition;

/** The words for what is done to the replicas of partitions. */
record ClusterWords(Subject subject) {
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;

  Advice of(ClusterAction type) {
    return switch (type) {
      case KEEP_STOPPED -> keepStopped();
      case COPY_AGAIN -> copyAgain();
      case MOVE_LEADERSHIP -> new RebuildWords(subject).moveLeadership();
      case COPY_LOG_TAILS -> new TailCopyWords(subject).advice();
      case ELECT_COMPLETE_REPLICA -> new ElectionWords(subject).advice();
      case START_IN_ORDER -> new StartOrderWords(subject).advice();
      case DECIDE -> new QuestionWords(subject).advice();
      case COMPARE_FIRST ->
          new AdviceBuilder("Compare " + subject.partitions() + " with the other replicas")
              .say(
                  "One replica does not show which is correct. Compare those of all brokers, and follow the plan that the comparison prints. If it finds nothing against the others, go on here.",
                  compare())
              .build();
      case COMPLETE_EVIDENCE ->
          new AdviceBuilder(
                  "Supply the parts of " + subject.partitions() + " that could not be examined")
              .say(
                  "A replica that was not examined whole is not called correct. The report lists what was missing; supply it, and compare again.")
              .build();
      case PAUSE_RECONCILIATION -> new PauseWords(subject).pauseReconciliation();
      case RESUME_RECONCILIATION -> new PauseWords(subject).resumeReconciliation();
      case PAUSE_COMPACTION -> new PauseWords(subject).pause();
      case SAVE_COPIES ->
          subject.has(FETCH_FROM_CLUSTER)
              ? fetchCopies()
              : new AdviceBuilder("Back up all replicas" + ofPartitions())
                  .say(
                      "Back up "
                          + subject.one("the directory", "the directories of all log dirs")
                          + " on each broker, before a stopped one starts. A current whole copy counts, but not a slim one.",
                      HostCommands.copy(subject.directories()))
                  .on(Nodes.REPLICAS)
                  .ifFails(
                      "If cp misses a file that the running broker has just removed, repeat the backup.")
                  .sayIf(
                      subject.has(Provision.LOOK_FOR_MORE_REPLICAS),
                      "There may be more replicas than were compared. If kafka-topics.sh --describe shows one, compare again with it before you go on, because it may be correct.")
                  .toUndo(new SaveWords(subject).putBackFromCopy())
                  .build();
      case SAVE_DISPUTED_VALUES -> new KeyRepairWords(subject).save();
      case DECIDE_KEYS -> new KeyRepairWords(subject).decide();
      case ASK_ABOUT_KEYS -> new KeyRepairWords(subject).askAboutSample();
      case ASK_ABOUT_ENTRIES -> new KeyRepairWords(subject).askAboutEntries();
      case ASK_ABOUT_APPLICATIONS -> new FrameworkWords(subject).question();
      case WRITE_KEYS -> new KeyWriteWords(subject).needed();
      case WRITE_FOR_CONSUMERS -> new KeyWriteWords(subject).forConsumers();
      case EXPORT_RECORDS -> exportRecords();
      case SAVE_VALUES -> new RebuildWords(subject).saveValues();
      case CATCH_UP -> catchUp();
      case WIDEN_ISR ->
          new AdviceBuilder("Get another replica of " + subject.partitions() + " into the ISR")
              .say(
                  "A rebuild would leave fewer in-sync replicas than min.insync.replicas, and producers with acks=all would fail. "
                      + (subject.action().leftStopped().isEmpty()
                          ? "While a correct replica leads, start the broker that is out of the ISR, or add a replica on another broker."
                          : "Do not start "
                              + Subject.together(subject.action().leftStopped())
                              + " for this. While a correct replica leads, start any other broker that is out of the ISR, or add a replica on another broker.")
                      + " Then run logdiff again, for the new lists of replicas.")
              .say(
                  "If there is no other broker, lower min.insync.replicas of the topic until the rebuild is done.")
              .build();
      case REBUILD_BY_REASSIGNMENT -> new RebuildWords(subject).byReassignment();
      case REBUILD_ON_DISK -> new RebuildWords(subject).onDisk();
      case FINISH_PURGE -> new BeginningWords(subject).finishPurge();
      case START_BROKER -> start();
      case REPLACE_VOTER -> new NodeWords(subject).replaceVoter();
      case WRITE_TOMBSTONES ->
          new AdviceBuilder(
                  "Write the lost tombstones of "
                      + subject.partitions()
                      + " again"
                      + subject.reservation())
              .inShort(
                  "Write the lost tombstones of " + subject.partitions() + " again",
                  subject.caution("Write"))
              .sayIf(
                  subject.action().phase() == Phase.REBUILD,
                  new KeyWriteWords(subject).insteadOfRebuild())
              .say(new KeyWriteWords(subject).stopStreams())
              .say(
                  "Kafka has no conditional write. "
                      + subject.checks(WRITERS_STOPPED)
                      + " Then run logdiff again with --remedy-script FILE, and look through the keys in that file.")
              .say(
                  subject.checks(SAME_TOPIC_ID, ALL_REPLICAS_IN_ISR, KEYS_NOT_WRITTEN_SINCE)
                      + " The script does that by itself when you run it, and stops otherwise.")
              .toUndo("That script prints the command that puts all deleted values back.")
              .risk("A value that is written between the check and the tombstone is deleted too.");
      case CHOOSE_VALUES ->
          new AdviceBuilder(
                  "Have the producers' team decide each disputed key of "
                      + subject.partitions()
                      + ", and write or delete it")
              .inShort("Have the producers' team decide and write each disputed key")
              .say(
                  "This needs no answer to which replica is correct. Run logdiff again with --disputed-keys FILE, which lists each key with what every replica has.")
              .say(
                  subject.checks(COPIES_SAVED, ALL_REPLICAS_IN_ISR)
                      + " Then that team chooses a value or a tombstone for each key, and writes it. All replicas agree on these keys from then on.")
              .sayIf(
                  subject.has(ACCEPT_MARKER_FINDINGS),
                  "A finding about a transaction marker stays until compaction has removed the old records. Give its fingerprint to --known.")
              .build();
      case CHOOSE_REPLICA ->
          subject.targets(Provision.COMPARE_ALTERED_RECORDS).size() == subject.targets().size()
              ? new AlteredRecordWords(subject).choose()
              : chooseReplica();
      case ABORT_TRANSACTION -> new TransactionWords(subject).abort();
      case COMMIT_TRANSACTION -> new TransactionWords(subject).commit();
      case COMPARE -> compareAgain();
      case RESUME_COMPACTION -> new PauseWords(subject).resume();
      case RESTORE_PREFERRED_LEADERS -> new PreferredLeaderWords(subject).restore();
    };
  }

  private String ofPartitions() {
    return subject.directories().isEmpty() ? "" : " of " + subject.partitions();
  }

  private Advice compareAgain() {
    UnseenWords unseen = new UnseenWords(subject);
    boolean addsUnseen = subject.has(Provision.ADD_UNSEEN_REPLICAS);
    boolean isOfTopics = subject.has(Provision.COMPARE_WHOLE_TOPIC);
    Command ofGiven = isOfTopics ? comparison().andTopics(subject.topicNames()) : compare();
    Command compare =
        addsUnseen ? ofGiven.and(UnseenWords.OTHER_DIRS, "--require-all-replicas") : ofGiven;
    String when =
        "When all replicas are in the ISR, compare "
            + (isOfTopics ? "all partitions of " + subject.topics() + " again." : "again.");
    AdviceBuilder advice =
        new AdviceBuilder(
            "Compare again" + (addsUnseen ? " with " + unseen.brokers() + " too" : ""));
    List<String> accepted =
        subject.targets(Provision.ACCEPT_REPLACED_MARKERS).stream()
            .flatMap(target -> target.replacedMarkers().stream())
            .toList();
    if (!accepted.isEmpty()) {
      advice.say(
          "Only compaction ends the finding of a marker that a later one has replaced. Once the keys are right and the consumers have caught up, accept these findings.",
          Command.of("printf '%s\\n'").and(accepted).and(">replaced-markers.txt"));
    }
    return advice
        .say(
            subject.has(FETCH_FROM_CLUSTER)
                ? when
                : when
                    + " If you compared copies, first rename those, and make new copies under the old names."
                    + (addsUnseen ? " " + unseen.placeholder() : ""),
            accepted.isEmpty() ? compare : compare.and("--known replaced-markers.txt"))
        .ifFails(
            subject.has(Provision.FINISH_BY_NEXT_PLAN),
            "If the comparison still reports the lost marker, as it can while compaction is paused, repeat it with --plan and follow that plan, which checks the new marker and resumes compaction.")
        .build();
  }

  private Command compare() {
    return comparison().andPartitions(subject.directories());
  }

  private Command comparison() {
    return subject.has(FETCH_FROM_CLUSTER)
        ? fromCluster("logdiff")
        : Command.comparison().onOtherCopies();
  }

  static Command fromCluster(String command) {
    return Command.of(
        command,
        "--bootstrap-server \"$BOOTSTRAP_SERVER\"",
        "--command-config \"${COMMAND_CONFIG:-/dev/null}\"");
  }

  private Advice fetchCopies() {
    return new AdviceBuilder("Back up all replicas" + ofPartitions())
        .say(
            "Back up the running brokers' replicas. Copy a stopped broker's directories before it starts. A slim copy is not a backup.",
            fromCluster("logdiff collect --whole")
                .andPartitions(subject.directories())
                .and("--to " + HostCommands.newFolder("fetched")))
        .toUndo(new SaveWords(subject).putBackFromCopy())
        .build();
  }

  private static boolean isFoundForPlan(Finding finding) {
    return finding.detail().files().isFoundForPlan();
  }

  private String alsoAtStake(List<Finding> findings) {
    String partitions =
        subject.partitions(target ->
            !target.assessment().isLogDir()
                && target.findings().stream().anyMatch(ClusterWords::isFoundForPlan));
    String what = partitions.isEmpty() ? "other partitions" : partitions;
    if (findings.stream().anyMatch(each -> each.kind() == FindingKind.START_LOSES_RECORDS)) {
      return "a start would lose records of " + what;
    }
    return subject.targets().stream().anyMatch(Target::isSimulatedStartUnsafe)
        ? "a start would fail"
        : "records of " + what + " may be missing from its files";
  }

  /** The report has no other place for them. */
  private static String listed(List<Finding> unlisted) {
    int shown = 5;
    return unlisted.isEmpty()
        ? ""
        : "The simulated start of the whole broker also finds this. "
            + unlisted.stream()
                .limit(shown)
                .map(each -> each.summary() + " (fingerprint " + each.fingerprint() + ").")
                .collect(Collectors.joining(" "))
            + (unlisted.size() > shown
                ? " logdiff start lists " + (unlisted.size() - shown) + " more."
                : "");
  }

  private Advice keepStopped() {
    boolean mayRun = subject.has(START_IS_UNSAFE);
    List<Finding> unlisted =
        subject.findings().stream().filter(ClusterWords::isFoundForPlan).toList();

    return new AdviceBuilder(
            "Do not start "
                + (mayRun ? "or restart " : "")
                + (isOfQuorum() ? "any node" : subject.broker())
                + " yet"
                + (unlisted.isEmpty() ? "" : ": " + alsoAtStake(unlisted)))
        .inShort(
            "Do not start "
                + (mayRun ? "or restart " : "")
                + (isOfQuorum() ? "any node" : subject.broker())
                + " yet",
            unlisted.isEmpty() ? "" : "The reason is that " + alsoAtStake(unlisted) + ".")
        .sayIf(
            subject.has(START_LETS_WRONG_REPLICA_LEAD),
            "Once it is back in the ISR, it can become the leader of "
                + subject.partitions(START_LETS_WRONG_REPLICA_LEAD)
                + ", and consumers get what is wrong there.")
        .sayIf(mayRun, "With its files as they are, it fails or loses records when it starts.")
        .sayIf(
            subject.has(START_MAKES_LOSS_FINAL),
            "Some of its records are not accounted for, and a start may make their loss final.")
        .say(listed(unlisted))
        .sayIf(
            subject.has(START_TRUNCATES),
            "If it starts as a follower, it truncates records of "
                + subject.partitions(START_TRUNCATES)
                + " that the other replicas do not have. If all brokers are stopped, start none of them before the backup: the broker that is elected decides which records are kept.")
        .sayIf(
            subject.has(Provision.START_KEEPS_TAIL),
            "Without leader epochs, it would keep records of "
                + subject.partitions(Provision.START_KEEPS_TAIL)
                + " that the leader lacks, and join the ISR with them. Consumers would then get different records, depending on the leader.")
        .sayIf(
            subject.has(START_MISSES_TOMBSTONES),
            "It would not get all tombstones and markers of "
                + subject.partitions(START_MISSES_TOMBSTONES)
                + " that it has missed. If it is in the ISR, its copy was only older than the others: leave it running, and take new copies.")
        .build();
  }

  private boolean isOfQuorum() {
    return subject.alike().stream().anyMatch(Action::isForQuorum);
  }

  private static boolean isOwn(Finding finding, Target target) {
    return target.replica() == null || target.replica().name().equals(finding.replica());
  }

  private static boolean mustBeCopiedFirst(Target target) {
    return target.replica() != null && target.assessment().mustBeCopiedFirst(target.replica());
  }

  private String copyFirst() {
    return "In %s, %s may have lost values that an earlier copy of another replica has. Copy %s first and the others afterwards, and follow the plan of that comparison."
        .formatted(
            subject.partitions(ClusterWords::mustBeCopiedFirst),
            subject.broker(),
            subject.broker());
  }

  private Advice copyAgain() {
    if (subject.targets().stream()
        .allMatch(each -> mustBeCopiedFirst(each) && each.findings().isEmpty())) {
      return new AdviceBuilder(
              "Copy "
                  + subject.broker()
                  + " before the others, and compare "
                  + subject.partitions()
                  + " again")
          .say(copyFirst())
          .build();
    }
    List<String> files =
        subject.targets().stream()
            .flatMap(target ->
                target.findings().stream()
                    .filter(finding -> finding.kind() == FindingKind.DAMAGED_BATCH)
                    .filter(finding -> isOwn(finding, target))
                    .flatMap(finding -> finding.exhibits().stream().limit(1))
                    .map(end ->
                        "%s/%s has %d bytes here"
                            .formatted(
                                target.partition(),
                                end.file().getFileName(),
                                subject
                                    .copies()
                                    .originalBytes(end.file(), end.position() + end.length()))))
            .distinct()
            .toList();
    return new AdviceBuilder(
            "Check that the fault is on " + subject.broker() + ", and not only in this copy")
        .sayIf(
            subject.targets().stream()
                .allMatch(target ->
                    target.findings().stream()
                        .allMatch(each -> each.replica() != null && !isOwn(each, target))),
            "The findings name another broker, but they rest on records that the copy of "
                + subject.broker()
                + " lacks.")
        .sayIf(
            subject.has(SEGMENT_MAY_BE_REPLACED),
            "The log cleaner may have changed the segments"
                + ofPartitions()
                + " while their files were copied. Keep this copy, and repeat this command on a new copy or on the broker's own log dir. Do not repair a partition that this run calls consistent. A fault is confirmed if it is at the same offsets, even with the same doubt. --bootstrap-server can confirm a fault too: that broker then fails the fetch, or the other replicas have extra keys. It cannot rule out a lost segment, because a broker serves a removed file until it restarts. If this plan has no repair for a fault, follow the plan of that run. Without a metadata log, that run needs the output of kafka-topics.sh --describe as --config, to see that compaction is paused.")
        .sayIf(
            !subject.has(SEGMENT_MAY_BE_REPLACED) || !files.isEmpty(),
            (files.isEmpty()
                    ? "Compare the names and sizes of the closed segments"
                        + ofPartitions()
                        + " with the broker's own"
                    : "Compare each cut file with the broker's own: " + Words.some(files, 3))
                + ". The fault is confirmed if the sizes are the same, if a new copy has it at the same offsets, or if logdiff has read the broker's own files. Otherwise run logdiff on a new copy.")
        .sayIf(
            subject.has(REBUILD_IF_COPY_IS_WHOLE),
            subject.targets().stream().allMatch(each -> each.assessment().isCompared())
                ? "The steps up to the backup are safe either way. Do them first, so that the cleaner cannot change a new copy."
                : "If it is confirmed, compare all replicas. That plan has the repair.")
        .sayIf(subject.targets().stream().anyMatch(ClusterWords::mustBeCopiedFirst), copyFirst())
        .build();
  }

  private Advice exportRecords() {
    return new AdviceBuilder(
            "Export the records that are only on "
                + subject.broker()
                + (subject.has(PRODUCE_AGAIN)
                    ? " (logdiff export), for the application to produce again"
                    : " (logdiff export), to see what Kafka's coordinators lose"))
        .inShort("Export the records that are only on " + subject.broker() + " (logdiff export)")
        .say(
            "Read them from its log dir.",
            subject.targets().stream()
                .map(target ->
                    export(target)
                        .and("--isolation read_uncommitted")
                        .and(
                            target.offsets().stream()
                                .sorted()
                                .limit(1)
                                .map(first -> "--offsets " + first + "..")
                                .toList())
                        .and("--out " + PosixShell.path(target.partition() + ".jsonl")))
                .toList())
        .say(
            subject.writingAgain(
                "Ask the application's owner which of them are still wanted, and write these again."))
        .risk(
            subject.has(PRODUCE_AGAIN)
                ? "A record that is written again supersedes newer ones of its key."
                : null);
  }

  static Command export(Target target) {
    return Command.of(
        "logdiff export " + HostCommands.LOG_DIR, "-p " + PosixShell.word(target.partition()));
  }

  /** collect fails if any replica is down, but keeps the replicas that it has fetched whole. */
  static Command exportFromCluster(String partition, int nodeId) {
    return Command.of("copies=" + HostCommands.newFolder("fetched"), "&&")
        .and(fromCluster("logdiff collect --whole --no-coordinators").parts())
        .and("-p " + PosixShell.word(partition), "--to \"$copies\"")
        .and("|| test -d \"$copies\"/" + PosixShell.word("broker-" + nodeId + "/" + partition))
        .and("&& logdiff export \"$copies\"/broker-" + nodeId, "-p " + PosixShell.word(partition));
  }

  private Advice catchUp() {
    OptionalLong untilMs = subject.action().catchUpDeadlineMs();
    String deadline =
        untilMs.isEmpty()
            ? ""
            : "Unless compaction is paused, the others may remove what it needs from "
                + Times.readable(untilMs.getAsLong())
                + " on. ";
    AdviceBuilder advice =
        new AdviceBuilder("Let " + subject.broker() + " catch up with " + subject.partitions());
    if (subject.alike().stream().allMatch(Action::isOnRunningBroker)) {
      return advice
          .say(
              deadline + "The broker is running, so wait until it is in the ISR.",
              TOOLS.describe(subject.topicNames()))
          .asking(WAIT_UNTIL_IN_ISR)
          .say(
              "If it makes no progress, look for a replication throttle, and for errors of the ReplicaFetcher in its log.")
          .build();
    }
    return advice
        .say(
            "If it is stopped, simulate its start. If that is not safe, follow its plan first.",
            HostCommands.SIMULATE_START_IN_CLUSTER)
        .asking(SIMULATE_START)
        .say(
            deadline + "Start it if it is stopped, and wait until it is in the ISR.",
            TOOLS.describe(subject.topicNames()))
        .asking(START, WAIT_UNTIL_IN_ISR)
        .say(
            "If it was there already, its copy was only older than the others: leave it running, and take new copies.")
        .build();
  }

  private Advice start() {
    boolean truncates = subject.has(START_TRUNCATES);
    AdviceBuilder advice =
        new AdviceBuilder(
                isOfQuorum()
                    ? Title.of("Start the voters, and then the other nodes")
                    : subject.has(START_IS_UNSAFE)
                        ? Title.of("Check with logdiff start")
                            .tail(", and ", "", "only then start " + subject.broker())
                        : Title.of("Start " + subject.broker())
                            .tailIf(
                                truncates,
                                "; ",
                                "",
                                "a follower deletes the records that the leader lacks"))
            .say(
                "Simulate its start first. If that reports anything other than a loss that you have accepted above, follow its plan first.",
                HostCommands.SIMULATE_START)
            .asking(SIMULATE_START);
    if (!subject.has(ELECT_ONLY_REPLICA)) {
      advice
          .say(
              subject.checks(COPIES_SAVED)
                  + " Then start it, and wait until it has caught up on all partitions that have a leader.")
          .asking(START, WAIT_UNTIL_IN_ISR);
    } else {
      String file = "only-replicas.json";
      Map<TopicPartition, List<Integer>> absent = new TreeMap<>();
      subject.targets(ELECT_ONLY_REPLICA).stream()
          .flatMap(Subject::topicPartition)
          .forEach(each -> absent.put(each, List.of(subject.action().broker().nodeId())));
      advice
          .say(subject.checks(COPIES_SAVED) + " Then start it.")
          .asking(START)
          .say(
              "If a log dir was replaced, the partitions that it held can stay without a leader. Elect their only replicas once the broker runs.",
              TOOLS.writeAssignment(file, absent),
              TOOLS.electPreferred(file))
          .say(
              "Wait until the broker leads those, and has caught up on all other partitions that have a leader.")
          .asking(WAIT_UNTIL_IN_ISR);
    }
    return advice.risk(
        truncates
            ? "It truncates what the leader lacks. Compare again before it leads: its cleaner may have removed older values because of these records."
            : null);
  }

  private Advice chooseReplica() {
    boolean isDiverged = subject.has(Provision.REBUILD_DIVERGED_REPLICA);
    AdviceBuilder advice =
        new AdviceBuilder(
                "Choose which replica of "
                    + subject.partitions()
                    + " to keep"
                    + (isDiverged
                        ? ", export the records that it lacks, and rebuild the replicas that differ"
                        : "")
                    + "; this loses data, so read --plan first")
            .inShort(
                "Choose which replica of " + subject.partitions() + " to keep",
                "This loses data, so read the whole step in --plan first.")
            .sayIf(
                isDiverged,
                "No restart repairs "
                    + subject.partitions(Provision.REBUILD_DIVERGED_REPLICA)
                    + ": a follower truncates only the records after the last leader epoch that it shares with the leader. Once the copies are saved, a stopped broker may rejoin as a follower for the rebuild, although logdiff start still reports this finding.")
            .say(
                "No replica is known to be correct, and writing keys again does not repair this. "
                    + subject.checks(COPIES_SAVED)
                    + " Then list what each replica has that the others lack. For OTHER_DIR... give the log dirs of the other replicas.",
                subject.targets().stream()
                    .map(target -> export(target).and("--not-on OTHER_DIR..."))
                    .toList())
            .on(Nodes.REPLICAS)
            .say(
                "With the teams that produce to the topic, choose the replica whose faults cost least. Make it the leader, and rebuild the others as logdiff explain unexplained-loss shows.");
    return new RebuildWords(subject)
        .ofOutdated(
            advice,
            subject.has(Provision.COMPARE_ALTERED_RECORDS)
                ? "the later leader epoch, or else of the replicas that agree"
                : "the later leader epoch, as Kafka's truncation would")
        .say(subject.writingAgain("Write again what is still wanted of the others' records."))
        .risk("What only the other replicas have is gone from the cluster afterwards.");
  }
}
