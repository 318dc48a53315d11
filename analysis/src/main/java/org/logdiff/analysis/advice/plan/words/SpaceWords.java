package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.advice.plan.Operation.Type.SIMULATE_START;
import static org.logdiff.analysis.advice.plan.Operation.Type.STOP;
import static org.logdiff.analysis.advice.plan.Provision.CHECK_RETENTION_IS_UNCHANGED;
import static org.logdiff.analysis.advice.plan.Provision.SET_LOCAL_RETENTION;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.advice.plan.SpaceAction;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.evidence.config.ConfigOrigin;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.format.TopicPartition;

/**
 * What frees a broker's disk, in words. Each title says what it frees, and what it costs in
 * records.
 */
final class SpaceWords {
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;
  private static final String SUPERSEDED_ONLY =
      "Compaction removes only superseded records, aborted ones, and tombstones past delete.retention.ms.";
  private static final String COPY_LOG_DIR =
      "Or copy the whole log dir to a larger volume with cp -a --sparse=always, and name that in log.dirs.";
  private static final String NOT_BY_HAND =
      "Do not delete segments by hand: the broker may hold their only copy, and may become the leader without them.";
  private static final String DELETED_FOR_GOOD = "The expired records are deleted for good.";
  private static final String WAITS_FOR_CLEANER =
      "If a setting of a running cleaner is changed, the broker applies no metadata until the cleaner wakes from its throttle. Below 10 MB per second, that can take minutes or hours.";
  private static final String CHECK_START =
      "Check the start of the whole broker, and follow the plan that this prints. If that asks for a topic's setting, give it as --config TOPIC:K=V, because K=V applies to all topics.";

  private static final String BROKER_SETTINGS = "--config \"${SERVER_PROPERTIES:?}\"";
  private static final Command START_WITH_SETTINGS =
      HostCommands.SIMULATE_START.and(BROKER_SETTINGS);

  private final Subject subject;

  SpaceWords(Subject subject) {
    this.subject = subject;
  }

  Advice of(SpaceAction type) {
    Advice advice = ofType(type);
    if (type.hastens() == SpaceAction.Hastens.NOTHING) {
      return advice;
    }
    boolean isOfBroker = type.hastens() == SpaceAction.Hastens.WHOLE_BROKER;
    Command check = Command.of("logdiff check", HostCommands.LOG_DIRS);
    boolean isUnread = subject.targets().stream().anyMatch(target -> target.relief().isEstimate());
    return advice
        .remarking(isUnread ? "Before that, logdiff check must find no damage" : "")
        .after(
            new Advice.Instruction(
                subject.checks(Precondition.NO_DAMAGED_BATCH)
                    + " Compaction can hide damage, and retention deletes the intact copies too. Run this on "
                    + (isOfBroker ? subject.broker() : "each broker that has a replica")
                    + ", and repair any damage first:",
                List.of(
                    isOfBroker
                        ? check
                        : check.and(
                            subject.topicNames().stream()
                                .map(topic -> "-t " + PosixShell.word(topic))
                                .toList()))));
  }

  /** The check for damage has an instruction of its own. */
  private String otherChecks() {
    return subject.checks(
        EnumSet.complementOf(EnumSet.of(Precondition.NO_DAMAGED_BATCH))
            .toArray(Precondition[]::new));
  }

  private Advice ofType(SpaceAction type) {
    String broker = subject.broker();
    String topics = subject.topics();
    return switch (type) {
      case MAKE_ROOM ->
          move(
                  Title.of(
                          "Move "
                              + bytes()
                              + " to another volume, so that "
                              + broker
                              + " can start")
                      .effects(
                          sum(Relief::records) == 0
                              ? List.of()
                              : List.of("takes up to " + expiredRecords() + " out of its logs")),
                  "The start was replayed without these files: no log ends earlier, and none loses more than its first retention check would delete."
                      + (!subject.has(CHECK_RETENTION_IS_UNCHANGED)
                          ? ""
                          : " A stopped broker does not learn of later changes, so first check with kafka-configs.sh --describe that the retention of these topics has not been raised since it stopped. Once this broker is the leader, the other replicas delete the moved offsets too."))
              .startWhenSafe(
                  subject.findings().isEmpty()
                      ? CHECK_START
                      : CHECK_START
                          + " With --known it does not report the moved segments as lost.",
                  HostCommands.without(START_WITH_SETTINGS, subject.findings(), "moved-segments"))
              .risk(
                  "Keep the moved files until the broker has rejoined the ISR, and until you are sure that nobody needs their records.");
      case ENLARGE_VOLUME_IF_FULL ->
          new AdviceBuilder(
                  Title.of(
                          "If the full disk is that of "
                              + Words.or(logDirs().keySet().stream().map(Path::toString).toList())
                              + ", enlarge its volume")
                      .tail(": ", "", "nothing can be moved away from there safely"))
              .say("df shows which disk is full.")
              .say(COPY_LOG_DIR)
              .risk(NOT_BY_HAND);
      case CHECK_UNSERVED_RECORDS -> checkUnservedRecords();
      case CONFIRM_RETENTION -> confirmRetention();
      case RESTART_FOR_RETENTION ->
          overdue("Restart " + broker + ", so that retention acts on " + subject.partitions())
              .say(
                  "Look for errors about these partitions in the broker's log, and check that log.retention.check.interval.ms is not very long. A move between log dirs that was cancelled or redirected leaves retention paused, and so does a dead cleaner thread with cleanup.policy=compact,delete.")
              .say("Stop the broker with a clean shutdown.")
              .asking(STOP)
              .startWhenSafe(CHECK_START, List.of(START_WITH_SETTINGS))
              .risk(
                  DELETED_FOR_GOOD
                      + " A partition with no other in-sync replica is offline while the broker is stopped.");
      case FINISH_LOG_DIR_MOVE ->
          overdue("Let the move of " + subject.partitions() + " between log dirs finish")
              .say(
                  "Do not cancel or redirect the move: retention can then stay paused until the broker restarts. Check that the target disk has room for the whole replica, and lift the broker's throttle.",
                  alterBroker(
                      Map.of(
                          "replica.alter.log.dirs.io.max.bytes.per.second",
                          Long.toString(Long.MAX_VALUE))))
              .risk(DELETED_FOR_GOOD);
      case ADVANCE_HIGH_WATERMARK ->
          overdue("Get the high watermark of " + subject.partitions() + " to advance")
              .say(
                  "The high watermark does not advance while the ISR is smaller than min.insync.replicas, or while this replica has no leader to fetch from. Bring the missing replicas back into the ISR.",
                  TOOLS.describe(subject.topicNames()))
              .risk(DELETED_FOR_GOOD);
      case ENABLE_UPLOADS ->
          setting(
                  Title.of("Switch the uploads of " + topics + " to tiered storage on again")
                      .unless("they were switched off on purpose")
                      .effects(frees()),
                  !subject.has(SET_LOCAL_RETENTION)
                      ? "The command also puts back the local retention that was set before."
                      : "Then set local.retention.ms or local.retention.bytes: without a local limit, uploaded segments stay on the disk too.")
              .risk(
                  "No record is lost: a segment leaves the disk only after its upload. Check first that the remote storage is working and has room.");
      case ENLARGE_VOLUME ->
          new AdviceBuilder(
                  "Enlarge the volume of " + broker + ": nothing can be moved away safely")
              .say(COPY_LOG_DIR)
              .startWhenSafe(CHECK_START, List.of(START_WITH_SETTINGS))
              .risk(NOT_BY_HAND);
      case GIVE_SETTINGS ->
          new AdviceBuilder(
                  Title.of("Give the settings of " + topics + " with --config")
                      .tailIf(sum(Relief::bytes) != 0, ": ", "", bytes() + " may be able to go"))
              .say(
                  "Nothing is deleted or moved by a setting that is only assumed. Save the topics' settings, and take the broker's own file.",
                  TOOLS.describeAll().and(">topic-settings.txt"),
                  Command.of(
                      "logdiff usage",
                      HostCommands.LOG_DIRS,
                      "--config topic-settings.txt",
                      BROKER_SETTINGS))
              .build();
      case CHECK_DAMAGE ->
          new AdviceBuilder(
                  "Get the plan for the damage in " + subject.partitions() + " from logdiff check")
              .say(
                  "Do not hasten compaction or retention of "
                      + topics
                      + " before the replica is repaired. A cleaner that has failed at the damage skips the partition until its broker is restarted.",
                  Command.of("logdiff check", HostCommands.LOG_DIRS, "--deep")
                      .andPartitions(subject.directories()))
              .build();
      case MOVE_STRAY_DIRECTORIES ->
          move(
                  Title.of(
                          "While "
                              + broker
                              + " is stopped, move its -stray "
                              + subject.one("directory", "directories")
                              + " to another volume")
                      .effects(frees()),
                  "A running broker keeps their files open.")
              .risk(
                  "Keep the moved directories until you are sure that nobody needs their records.");
      case MOVE_FOREIGN_FILES ->
          move(
                  Title.of("Move the files that are not Kafka's to another volume")
                      .effects(frees()),
                  "Find out who wrote them, and whether a program still has them open. Leave them if they belong to a plug-in or to your distribution of Kafka.",
                  HostCommands::moveForeignFilesAway)
              .build();
      case RESUME_UPLOADS ->
          new AdviceBuilder(
                  Title.of(
                          "Get the uploads of "
                              + subject.partitions()
                              + " to tiered storage going again")
                      .effects(frees()))
              .say(
                  "Look for errors of the remote storage plugin in the leader's log, and at its metric RemoteCopyErrorsPerSec. Repair the access to the storage. If the upload still hangs, restart the leader: the next leader begins it anew.")
              .risk(
                  "Do not delete these segments, or lower retention.ms for their sake: tiered storage does not have them.");
      case RESUME_METADATA_SNAPSHOTS ->
          new AdviceBuilder("Let " + broker + " write metadata snapshots again")
              .say(
                  "Put metadata.log.max.snapshot.interval.ms and metadata.log.max.record.bytes.between.snapshots back to their defaults, look for faults of the metadata loader in its log, and restart it.")
              .say(
                  "From its second snapshot on it trims the log by metadata.max.retention.bytes and metadata.max.retention.ms.")
              .risk(
                  "Do not delete segments of __cluster_metadata-0: without a snapshot the node does not start.");
      case LIMIT_LOCAL_BYTES ->
          setting(
                  Title.of("Limit local.retention.bytes of " + topics).effects(frees()),
                  "A limit by size deletes uploaded segments whatever their timestamps. Put the setting back when they have gone.")
              .risk("No record is lost. Consumers read the older ones from tiered storage.");
      case ROLL_FOR_RETENTION ->
          setting(
                  Title.of("Lower segment.ms of " + topics)
                      .effects(List.of("frees " + bytes() + " of expired records")),
                  "The next write then closes the active segment, which goes when its newest record is past the retention.")
              .risk("Records go sooner than today, but none before its retention is over.");
      case ROLL_FOR_COMPACTION ->
          setting(
                  Title.of("Lower segment.ms of " + topics + " to a day").effects(compacts()),
                  "The next write then closes the active segment, so that it can be compacted.")
              .risk(SUPERSEDED_ONLY);
      case WRITE_TO_ROLL ->
          new AdviceBuilder(
                  Title.of(
                          "Have the application write one record to "
                              + subject.one("", "each of ")
                              + subject.partitions())
                      .effects(compacts()))
              .say(otherChecks())
              .say(
                  "The active segment is due to roll, but only a write rolls it. Until then, the values that its records have replaced or deleted stay on the disk. The present value of any key will do, with a current timestamp.")
              .say(
                  "Then run logdiff usage again, because the cleaner may also wait for min.cleanable.dirty.ratio or min.compaction.lag.ms.")
              .risk(SUPERSEDED_ONLY);
      case LOWER_DIRTY_RATIO ->
          setting(
                  Title.of("Lower min.cleanable.dirty.ratio of " + topics).effects(compacts()),
                  "The cleaner then rewrites these logs more often.")
              .risk(SUPERSEDED_ONLY);
      case LIMIT_COMPACTION_LAG ->
          setting(
                  Title.of("Set max.compaction.lag.ms of " + topics)
                      .onlyIf("deleted values must leave the disk"),
                  "The cleaner then takes a closed segment whose first record is older than that lag, whatever the dirty ratio is. A tombstone in the active segment also needs one more write after that time, which rolls the segment. Keep segment.jitter.ms well below the lag, or nearly every write rolls a segment.")
              .risk(SUPERSEDED_ONLY);
      case DROP_COMPACTION_LAG ->
          setting(
                  Title.of("Set min.compaction.lag.ms to 0")
                      .onlyIf("no consumer of " + topics + " needs superseded records")
                      .effects(compacts()),
                  "With any other lag, a timestamp in the future holds compaction back. Put the setting back after the next pass.")
              .risk(
                  SUPERSEDED_ONLY
                      + " Consumers that lag may then miss values that the lag had kept for them.");
      case ENLARGE_OFFSET_MAP ->
          new AdviceBuilder(
                  Title.of("Raise log.cleaner.dedupe.buffer.size of " + broker).effects(compacts()))
              .say(
                  "Check that the broker's heap has room for "
                      + Figures.bytes(
                          Long.parseLong(
                              Relief.settingsFor(subject.targets()).values().iterator().next()))
                      + ".",
                  alterBroker(Relief.settingsFor(subject.targets())))
              .risk("A broker whose heap is too small for the buffer fails. " + WAITS_FOR_CLEANER);
      case ENABLE_CLEANER ->
          new AdviceBuilder(
                  Title.of("Remove " + settingNames() + " from the properties file of " + broker)
                      .tail(", and ", "Then ", "restart the broker")
                      .effects(compacts()))
              .say(otherChecks())
              .say(
                  "Ask first why the cleaner was switched off, and compare the replicas: this broker may hold the last copy of a tombstone that another replica has missed.")
              .risk(
                  SUPERSEDED_ONLY
                      + " Topics with cleanup.policy=compact,delete also lose their expired segments.");
      case SPEED_UP_CLEANER ->
          Relief.throttleFor(subject.targets())
              .map(this::restartWithoutThrottle)
              .orElseGet(() ->
                  new AdviceBuilder(
                          Title.of(
                                  "Put "
                                      + settingNames()
                                      + " of "
                                      + broker
                                      + " back to the default")
                              .effects(compacts()))
                      .say(otherChecks())
                      .say(
                          "The change needs no restart. The cleaner then takes a larger share of the disk's throughput.",
                          alterBroker(Relief.settingsFor(subject.targets()))))
              .risk(SUPERSEDED_ONLY + " " + WAITS_FOR_CLEANER);
      case RAISE_RECORD_LIMIT ->
          setting(
                  Title.of("Raise max.decompressed.message.bytes of " + topics)
                      .tail(", and ", "Then ", "restart " + broker)
                      .effects(compacts()),
                  "The command sets Kafka's default, which is no limit.")
              .say(
                  "Stop the broker with a clean shutdown, because a cleaner that has failed on the record skips the partition until its broker is restarted.")
              .asking(STOP)
              .startWhenSafe(CHECK_START, List.of(START_WITH_SETTINGS))
              .say(
                  "The cleaners of the other replicas fail on that record too. Restart their brokers in the same way, one at a time, each when all replicas are back in the ISR.")
              .risk(SUPERSEDED_ONLY);
      case DELETE_RECORDS -> deleteRecords();
      case ENABLE_DELETION ->
          setting(
                  Title.of(
                          "Only if keys of " + topics + " may expire: add delete to cleanup.policy")
                      .effects(deletes()),
                  "")
              .risk(
                  "The last values of keys are deleted for good, on all replicas and in all partitions of the topic. Never do this to a topic that holds an application's state.");
      case DIVIDE_RETENTION_BYTES ->
          setting(
                  Title.of(
                          "Only if retention.bytes was meant for the whole of "
                              + topics
                              + ": divide it")
                      .tail(" ", "Divide it ", "among the partitions")
                      .effects(deletes()),
                  "")
              .risk(
                  "The oldest records are deleted for good, on all replicas and in all partitions of the topic.");
    };
  }

  /**
   * A dynamic setting overrides the properties file, and kafka-configs.sh changes it through the
   * broker itself. So that broker first runs without a cleaner.
   */
  private AdviceBuilder restartWithoutThrottle(ConfigValue throttle) {
    String name = throttle.key().kafkaName();
    Map<String, String> defaults = new TreeMap<>(Relief.settingsFor(subject.targets()));
    defaults.put(name, throttle.key().defaultText());
    boolean isInFile = throttle.origin() == ConfigOrigin.GIVEN;
    return new AdviceBuilder(
            Title.of("Restart " + subject.broker() + " without the throttle " + name)
                .effects(compacts()))
        .say(otherChecks())
        .say(
            "Stop the broker with a clean shutdown. The shutdown hands over the leadership, and then waits for the cleaner, which can sleep for hours at this rate. If the process has not ended a minute after the handover, kill it; its next start then recovers the logs.")
        .asking(STOP)
        .say(
            isInFile
                ? "Remove " + name + " from its properties file."
                : "The throttle is a dynamic setting, which only a running broker changes. Add log.cleaner.enable=false to its properties file for this one start.")
        .startWhenSafe(CHECK_START, List.of(START_WITH_SETTINGS))
        .sayIf(!isInFile, "Now that no cleaner runs, lift the throttle.", alterBroker(defaults))
        .sayIf(
            !isInFile,
            "Remove log.cleaner.enable=false again, and restart the broker once more when it is back in the ISR.");
  }

  private Command alterBroker(Map<String, String> settings) {
    return TOOLS.alterBrokerConfig(subject.action().broker().nodeId(), settings);
  }

  private Advice checkUnservedRecords() {
    boolean makesRoomFirst = subject.action().phase() == Phase.KEEP_STOPPED;
    AdviceBuilder advice =
        new AdviceBuilder(
            Title.of(
                    makesRoomFirst
                        ? "Do not start " + subject.broker() + " yet"
                        : "Run logdiff start, and follow its plan")
                .tail(
                    ": ",
                    "",
                    (makesRoomFirst ? "it" : subject.broker())
                        + " holds records that it does not serve, and that may be needed"));
    remarks().forEach(advice::say);
    if (makesRoomFirst) {
      advice
          .say(
              "The steps below make room, and erase none of these records. They end with logdiff start, whose plan saves or brings back the records that are still in the log dirs.")
          .say(
              "logdiff start does not see the files that a step has moved. To get their records back, give the new folder to logdiff export with --with-deleted, and follow the steps that it prints.");
    } else {
      advice
          .say("That plan saves the records, or brings them back.", HostCommands.SIMULATE_START)
          .asking(SIMULATE_START);
    }
    return advice.risk(
        "Do not delete these files. A broker that runs erases .deleted files and -delete directories within a minute.");
  }

  private Advice confirmRetention() {
    AdviceBuilder advice =
        new AdviceBuilder(
            Title.of(
                    "Find out whether the retention of "
                        + subject.topics()
                        + " was lowered on purpose")
                .tail(": ", "", "only then can " + bytes() + " be moved away"));
    remarks().forEach(advice::say);
    subject.targets().stream()
        .map(target ->
            "--topic "
                + PosixShell.word(target.assessment().topic())
                + target.relief().settings().entrySet().stream()
                    .map(setting -> " --config " + setting)
                    .collect(Collectors.joining()))
        .distinct()
        .forEach(options ->
            advice.say("If the change was intended, repeat this command with " + options + "."));
    return advice
        .say(
            "If it was a mistake, go on with the steps below. They end with logdiff start, whose plan keeps the records.")
        .risk("The broker deletes these records at its first retention check.");
  }

  private AdviceBuilder overdue(String title) {
    AdviceBuilder advice =
        new AdviceBuilder(
                Title.of(title)
                    .effects(List.of("frees " + bytes(), "deletes up to " + expiredRecords())))
            .say(otherChecks());
    remarks().forEach(advice::say);
    return advice;
  }

  private String settingNames() {
    return String.join(" and ", Relief.settingsFor(subject.targets()).keySet());
  }

  private String expiredRecords() {
    return Figures.count(sum(Relief::records), "expired record");
  }

  private List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    for (Target target : subject.targets()) {
      if (target.relief().records() > 0) {
        remarks.add(
            "%s: offsets %d to %d have expired, and this broker will no longer serve them."
                .formatted(
                    target.partition(),
                    target.relief().offset() - target.relief().records(),
                    target.relief().offset() - 1));
      }
      remarks.addAll(target.relief().remarks());
    }
    return remarks;
  }

  private Advice deleteRecords() {
    long kept = sum(Relief::recordsStillKept);
    Map<TopicPartition, Long> offsets = new LinkedHashMap<>();
    subject
        .targets()
        .forEach(target ->
            Subject.topicPartition(target)
                .forEach(partition -> offsets.put(partition, target.relief().offset())));
    return new AdviceBuilder(
            Title.of(
                    "Delete the records of "
                        + subject.partitions()
                        + subject.one(
                            " below offset " + subject.targets().get(0).relief().offset(),
                            " up to their last expired segment"))
                .effects(
                    List.of(
                        "frees " + bytes(),
                        "deletes up to "
                            + Figures.count(sum(Relief::records), "record")
                            + ", "
                            + Figures.number(kept)
                            + " of them not expired")))
        .say(subject.checks(Precondition.SAME_TOPIC_ID, Precondition.RECORDS_NOT_NEEDED))
        .say(
            "To keep a copy, export them first.",
            offsets.entrySet().stream()
                .map(each ->
                    Command.of(
                        "logdiff export",
                        HostCommands.LOG_DIRS,
                        "-p " + PosixShell.word(each.getKey().toString()),
                        "--offsets .." + (each.getValue() - 1),
                        "--out " + PosixShell.path(each.getKey() + ".jsonl")))
                .toList())
        .say(
            "The brokers delete the segments with their next retention check.",
            TOOLS.deleteRecords(offsets))
        .risk(
            "The records are deleted for good, on all replicas. A consumer that has not read them goes by its auto.offset.reset.");
  }

  private AdviceBuilder setting(Title title, String how) {
    Map<String, List<Target>> byTopic =
        subject.targets().stream()
            .collect(
                Collectors.groupingBy(
                    target -> target.assessment().topic(), TreeMap::new, Collectors.toList()));
    Map<Map<String, String>, List<String>> alike = new LinkedHashMap<>();
    byTopic.forEach((topic, targets) ->
        alike.computeIfAbsent(Relief.settingsFor(targets), none -> new ArrayList<>()).add(topic));
    return new AdviceBuilder(title)
        .say(otherChecks())
        .say(how)
        .say(
            "Change the " + (byTopic.size() == 1 ? "topic." : "topics."),
            alike.entrySet().stream()
                .map(each -> TOOLS.alterConfig(each.getValue(), each.getKey(), List.of()))
                .toList());
  }

  private AdviceBuilder move(Title title, String why) {
    return move(title, why, HostCommands::moveAway);
  }

  private AdviceBuilder move(
      Title title, String why, Function<List<String>, List<Command>> commands) {
    AdviceBuilder advice =
        new AdviceBuilder(title).say(subject.checks(Precondition.BROKER_STOPPED)).say(why);
    remarks().forEach(advice::say);
    logDirs()
        .forEach((logDir, targets) ->
            advice
                .say(
                    "This frees %s in the log dir that was read as %s. BROKER_LOG_DIR must be that log dir, and BACKUP_DIR must be on another volume."
                        .formatted(
                            Figures.bytes(
                                targets.stream().mapToLong(each -> each.relief().bytes()).sum()),
                            logDir),
                    commands.apply(
                        targets.stream().flatMap(each -> each.files().stream()).toList()))
                .in(logDir));
    return advice;
  }

  private Map<Path, List<Target>> logDirs() {
    return subject.targets().stream()
        .collect(
            Collectors.groupingBy(
                target -> target.replica().directory().resolveSibling(""),
                LinkedHashMap::new,
                Collectors.toList()));
  }

  private List<String> frees() {
    return sum(Relief::bytes) == 0 ? List.of() : List.of("frees " + bytes(), "deletes no record");
  }

  private List<String> compacts() {
    return List.of(
        subject.targets().stream().anyMatch(target -> target.relief().isEstimate())
            ? "lets " + bytes() + " be compacted"
            : "frees up to "
                + bytes()
                + " in "
                + Figures.count(sum(Relief::records), "superseded record"));
  }

  private List<String> deletes() {
    return List.of(
        "frees " + bytes(),
        "deletes up to " + Figures.count(sum(Relief::records), "record") + " on this broker");
  }

  private String bytes() {
    return Figures.bytes(sum(Relief::bytes));
  }

  private long sum(ToLongFunction<Relief> part) {
    return subject.targets().stream().map(Target::relief).mapToLong(part).sum();
  }
}
