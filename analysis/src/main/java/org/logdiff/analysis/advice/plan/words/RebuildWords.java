package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.advice.plan.Operation.Type.SIMULATE_START;
import static org.logdiff.analysis.advice.plan.Operation.Type.START;
import static org.logdiff.analysis.advice.plan.Operation.Type.START_WHEN_SAFE;
import static org.logdiff.analysis.advice.plan.Operation.Type.STOP;
import static org.logdiff.analysis.advice.plan.Operation.Type.WAIT_UNTIL_DIRECTORY_DROPPED;
import static org.logdiff.analysis.advice.plan.Operation.Type.WAIT_UNTIL_IN_ISR;
import static org.logdiff.analysis.advice.plan.Operation.Type.WAIT_UNTIL_OUT_OF_ISR_AND_ELR;
import static org.logdiff.analysis.advice.plan.Precondition.ALL_REPLICAS_IN_ISR;
import static org.logdiff.analysis.advice.plan.Precondition.ASKED_KEYS_DELETED;
import static org.logdiff.analysis.advice.plan.Precondition.BROKER_RUNS;
import static org.logdiff.analysis.advice.plan.Precondition.BROKER_STOPPED;
import static org.logdiff.analysis.advice.plan.Precondition.COPIES_SAVED;
import static org.logdiff.analysis.advice.plan.Precondition.DIRECTORY_DROPPED;
import static org.logdiff.analysis.advice.plan.Precondition.DISPUTED_VALUES_SAVED;
import static org.logdiff.analysis.advice.plan.Precondition.MIN_ISR_HOLDS;
import static org.logdiff.analysis.advice.plan.Precondition.NEW_LEADER_IN_ISR;
import static org.logdiff.analysis.advice.plan.Precondition.NOT_IN_ISR_OR_ELR;
import static org.logdiff.analysis.advice.plan.Precondition.REPLICAS_AS_LISTED;
import static org.logdiff.analysis.advice.plan.Precondition.SAME_TOPIC_ID;
import static org.logdiff.analysis.advice.plan.Precondition.SOURCE_COMPARED;
import static org.logdiff.analysis.advice.plan.Precondition.SOURCE_LEADS;
import static org.logdiff.analysis.advice.plan.Provision.FOLLOWS_LIKELIEST_CAUSE;
import static org.logdiff.analysis.advice.plan.Provision.LIST_REPLICAS_BY_HAND;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.advice.plan.RebuildBatches;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.format.TopicPartition;

/** Moving leadership, and making a replica anew from the leader. */
record RebuildWords(Subject subject) {
  private static final int MOST_CONFIRMED_BY_NAME = 3;
  private static final String FOR_COMPLETE_LISTS =
      "For commands with complete replica lists, repeat the comparison with the output of kafka-topics.sh --describe as --config.";
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;
  private static final String BATCH = "batch-";

  private static final String OTHER_FAULT_OF_START =
      "If logdiff start reports a fault that this plan does not repair, follow its plan first.";

  Advice moveLeadership() {
    List<String> wrong = Subject.names(subject.brokers(target -> target.assessment().wrong()));
    List<Broker> next = subject.brokers(target -> target.leaders().next());
    boolean isKnown = subject.targets().stream().allMatch(RebuildWords::isPlaced);
    String file = "leaders.json";
    boolean isToOne = next.size() == 1 && isKnown;
    List<Broker> started = subject.action().started();
    List<Broker> left = subject.action().leftStopped();
    // A broker can be wrong in one partition and the only correct one in another.
    boolean hasSameWrong =
        subject.targets().stream()
            .allMatch(target -> target.assessment().wrong().size() == wrong.size());
    String title =
        (started.isEmpty() ? "Move" : "Start " + Subject.together(started) + ", and move")
            + " the leadership of "
            + subject.partitionsByName()
            + (isToOne
                ? " to " + next.get(0).name()
                : hasSameWrong
                    ? " away from " + Words.and(wrong) + (isKnown ? "" : ", if it is there")
                    : " away from the affected replicas" + (isKnown ? "" : ", if it is there"));
    String shortTitle =
        started.isEmpty()
            ? "Move the leadership of " + subject.partitions()
            : "Start " + Subject.together(started) + ", and move the leadership";
    List<Target> elected = subject.targets(Provision.ELECTED_BY_START);
    List<Target> waiting = subject.targets(Provision.MOVE_AFTER_REPAIR);
    List<Target> moved =
        subject.targets().stream()
            .filter(each -> !elected.contains(each) && !waiting.contains(each))
            .toList();
    if (moved.isEmpty() && elected.isEmpty()) {
      shortTitle =
          started.isEmpty() ? "Move no leadership yet" : "Start " + Subject.together(started);
      title = shortTitle;
    } else if (moved.isEmpty()) {
      shortTitle = "Start " + Subject.together(started);
      title =
          shortTitle
              + (subject.has(Provision.START_MAY_ELECT_UNSEEN)
                  ? ", and let " + Words.or(Subject.names(next)) + " lead "
                  : subject.has(FOLLOWS_LIKELIEST_CAUSE)
                      ? (started.size() == 1
                          ? ", so that it leads "
                          : ", so that one of them leads ")
                      : ", so that a correct replica leads ")
              + subject.partitionsByName();
    }
    if (started.isEmpty()
        && !moved.isEmpty()
        && subject.targets(Provision.ONLY_DEMOTES_SHORT_REPLICAS).size()
            == subject.targets().size()) {
      shortTitle =
          "Put "
              + (hasSameWrong ? Words.and(wrong) : "the short replicas")
              + " last in the assignment";
      title =
          "Put "
              + (hasSameWrong ? Words.and(wrong) : "the short replicas")
              + " last in the assignment of "
              + subject.partitionsByName()
              + (isToOne
                  ? ", and keep " + next.get(0).name() + " as the leader"
                  : ", and keep the leaders");
    }
    boolean followsAnswer = subject.action().phase() == Phase.REBUILD;
    if (followsAnswer) {
      title = RebuildTitle.afterAnswer(title);
      shortTitle = RebuildTitle.afterAnswer(shortTitle);
    }
    AdviceBuilder advice =
        new AdviceBuilder(title)
            .inShort(shortTitle)
            .say(present())
            .sayIf(
                followsAnswer,
                "The new leader has other keys, and no file shows why. Move the leadership only if the check of the answer has confirmed that replica.")
            .sayIf(
                subject.targets().stream()
                    .map(Target::assessment)
                    .anyMatch(Assessment::mayBeReadOnWrongFollower),
                "If the brokers set replica.selector.class, this step does not protect consumers with client.rack, which fetch from a follower in their rack. Unset their client.rack until the repair is done.")
            .sayIf(
                !started.isEmpty(),
                "Check "
                    + Subject.together(started)
                    + " with logdiff start, with the other nodes after --beside, and copy the replicas unless you have whole copies. Then start "
                    + (started.size() == 1 ? "that broker" : "those brokers")
                    + ", after any separate controllers or ZooKeeper."
                    + (left.isEmpty() ? "" : " Leave " + Subject.together(left) + " stopped."))
            .asking(START_WHEN_SAFE)
            .sayIf(
                started.isEmpty() && !left.isEmpty(),
                "Leave " + Subject.together(left) + " stopped.")
            .ifFails(!started.isEmpty(), OTHER_FAULT_OF_START)
            .ifFails(
                !left.isEmpty(),
                "If a partition has no leader, only a stopped broker can be elected. That can follow a crash. Run logdiff start on the stopped brokers, with the other nodes after --beside, and follow its plan instead.")
            .ifFails(
                !left.isEmpty(),
                "If the controllers have no majority, start "
                    + (left.size() == 1 ? left.get(0).name() : Words.or(Subject.names(left)))
                    + " last, unless a step forbids that, and rebuild it by reassignment.")
            .sayIf(
                subject.has(Provision.WRONG_REPLICA_LEADS_FIRST),
                "Only a wrong replica of "
                    + subject.partitions(Provision.WRONG_REPLICA_LEADS_FIRST)
                    + " is in the ISR or the ELR, so that replica has to lead until a correct one has joined the ISR. Keep the consumers stopped until then.")
            .sayIf(
                subject.has(Provision.MOVE_AFTER_REPAIR),
                "This plan neither moves nor rebuilds "
                    + subject.partitions(Provision.MOVE_AFTER_REPAIR)
                    + ", because the move needs a broker that must stay stopped for now. Compare again when that broker runs.")
            .sayIf(
                subject.has(Provision.START_MAY_ELECT_UNSEEN),
                "Nothing is known about the replicas on "
                    + new UnseenWords(subject).brokers()
                    + ". If such a replica is elected, compare again with its log dir before you rebuild.")
            .sayIf(
                !elected.isEmpty(),
                "Check that each partition has a leader, and that "
                    + (hasSameWrong && wrong.size() == 1
                        ? wrong.get(0) + " does not lead "
                        : "no wrong replica leads ")
                    + subject.partitions(Provision.ELECTED_BY_START)
                    + ".",
                describe())
            .ifFails(
                !started.isEmpty() || !elected.isEmpty(),
                "If "
                    + (elected.isEmpty() ? "" : "a wrong replica leads, or ")
                    + "a correct replica has fetched from a wrong leader, compare again before you rebuild.");
    if (moved.isEmpty()) {
      return advice.build();
    }
    // One stopped broker would fail the move of all partitions in its file.
    List<Target> blocked =
        subject.targets(Provision.LIST_MAY_HAVE_STOPPED_BROKER).stream()
            .filter(moved::contains)
            .toList();
    List<Target> movable = moved.stream().filter(each -> !blocked.contains(each)).toList();
    List<Command> apart =
        movable.isEmpty()
            ? List.of()
            : reassign(
                blocked,
                "other-" + file,
                target -> target.leaders().order(),
                TOOLS.electPreferred("other-" + file));
    return advice
        .say(subject.checks(REPLICAS_AS_LISTED, NEW_LEADER_IN_ISR, ALL_REPLICAS_IN_ISR), describe())
        .sayIf(
            subject.has(Provision.UNSEEN_REPLICA_MAY_LEAD),
            "If the leader is a broker that was not compared, stop here, and compare again with that broker. If you cannot, compare again with the tool's output after --config, which gives a plan that leaves that leader in place.")
        .ifFails(
            "If the replicas are others, compare new copies, with the tool's output after --config.")
        .sayIf(subject.has(LIST_REPLICAS_BY_HAND), FOR_COMPLETE_LISTS)
        .say(
            "Elect the new leader before any other replica catches up and copies the faults. This copies no data. Keep the earlier assignment that the tool prints."
                + byHand("the new leader first"),
            reassign(
                movable.isEmpty() ? moved : movable,
                file,
                target -> target.leaders().order(),
                TOOLS.electPreferred(file)))
        .sayIf(
            !blocked.isEmpty(),
            "The tool answers \"Unknown broker id\" if a list has a stopped broker, as that of "
                + subject.partitions(Provision.LIST_MAY_HAVE_STOPPED_BROKER)
                + " may. If a wrong replica leads such a partition, a clean restart of that broker hands the leadership to another member of the ISR."
                + (apart.isEmpty()
                    ? ""
                    : " These commands are for those partitions, once their brokers run."),
            apart.toArray(Command[]::new))
        .ifFails(
            "If the repair takes a second plan, execute the earlier assignment yourself at the end, and elect the preferred leaders.")
        .risk(
            followsAnswer || !subject.has(FOLLOWS_LIKELIEST_CAUSE)
                ? null
                : "This follows the most likely cause. It loses no record, and can be undone.");
  }

  private static boolean isPlaced(Target target) {
    return target.assessment().placement().isKnown();
  }

  /** Who leads, by the evidence. */
  private String present() {
    List<String> sentences = new ArrayList<>();
    for (Broker broker : subject.brokers(target -> target.assessment().wrong())) {
      Predicate<Target> isWrong =
          target ->
              target.assessment().wrong().stream()
                  .anyMatch(replica -> replica.name().equals(broker.name()));
      String led = subject.partitions(isWrong.and(each -> placement(each).isLeader(broker)));
      String preferred =
          subject.partitions(isWrong.and(each -> placement(each).isPreferredLeader(broker)));
      if (!led.isEmpty() || !preferred.isEmpty()) {
        sentences.add(
            broker.name()
                + " is "
                + (led.isEmpty() ? "" : "the leader of " + led)
                + (led.isEmpty() || preferred.isEmpty() ? "" : " and ")
                + (preferred.isEmpty() ? "" : "the preferred leader of " + preferred));
      }
    }
    String asOf =
        subject.targets().stream()
            .map(target -> placement(target).asOfMs())
            .filter(Objects::nonNull)
            .min(Long::compare)
            .map(ms -> "As of " + Times.readable(ms) + ", ")
            .orElse("By the description that was given, ");
    String unknown = subject.partitions(target -> !isPlaced(target));
    return (sentences.isEmpty() ? "" : asOf + String.join("; ", sentences) + ".")
        + (unknown.isEmpty() ? "" : " The evidence does not tell who leads " + unknown + ".");
  }

  private static Placement placement(Target target) {
    return target.assessment().placement();
  }

  Advice byReassignment() {
    Integer node = subject.action().broker().nodeId();
    String id = node == null ? "broker" : node.toString();
    String without = "without-" + id + ".json";
    String with = "with-" + id + ".json";
    List<Command> takeOut = reassign(without, target -> target.leaders().orderWithout(node));
    List<Command> addAgain = reassign(with, target -> target.leaders().order());
    int batches = RebuildBatches.of(subject.action()).size();
    AdviceBuilder advice = afterAbsentBrokers();
    if (!subject.action().leftStopped().isEmpty()) {
      return advice.build();
    }
    CopySettingWords settings = new CopySettingWords(subject);
    if (batches > 1) {
      settings
          .before(advice)
          .say("Write the replica lists of all partitions.", takeOut.get(0), addAgain.get(0))
          .say(
              "Do the rest of this step %d times, for up to %d partitions each time. Set BATCH=1 first, and go on to the next number only when the broker is back in all ISRs. Write the lists of the batch."
                  .formatted(batches, RebuildBatches.PARTITIONS),
              TOOLS.writeBatch(without, BATCH + without),
              TOOLS.writeBatch(with, BATCH + with));
      takeOut = List.of(TOOLS.reassign(BATCH + without));
      addAgain = List.of(TOOLS.reassign(BATCH + with));
    }
    if (!unconfirmed().isEmpty()) {
      takeOut = new ArrayList<>(takeOut);
      takeOut.add(takeOut.remove(takeOut.size() - 1).onlyWith(confirmation(), confirmed()));
    }
    List<Target> led =
        subject.targets().stream()
            .filter(each ->
                !each.assessment().isCompared()
                    && placement(each).isLeader(each.replica().broker()))
            .toList();
    if (!led.isEmpty() && subject.action().isOnRunningBroker()) {
      advice.say(
          "Where "
              + subject.broker()
              + " is still the leader, hand the leadership to another replica first.",
          reassign(
              led,
              "leaders.json",
              target ->
                  Stream.concat(target.leaders().orderWithout(node).stream(), Stream.of(node))
                      .toList(),
              TOOLS.electPreferred("leaders.json")));
    }
    List<TopicPartition> partitions =
        subject.targets().stream().flatMap(Subject::topicPartition).toList();
    beforeRebuild(advice);
    if (subject.has(Provision.BROKER_MAY_BE_STOPPED)) {
      // That check names another command.
      advice
          .say(subject.checks(BROKER_RUNS))
          .say(subject.checks(SAME_TOPIC_ID, REPLICAS_AS_LISTED), describe());
    } else {
      advice.say(subject.checks(SAME_TOPIC_ID, REPLICAS_AS_LISTED, BROKER_RUNS), describe());
    }
    advice.say(subject.checks(SOURCE_LEADS, MIN_ISR_HOLDS));
    if (batches <= 1) {
      settings.before(advice);
    }
    advice
        .sayIf(subject.has(LIST_REPLICAS_BY_HAND), FOR_COMPLETE_LISTS)
        .say(
            "Take " + subject.broker() + " out of the replicas." + byHand("all but its id"),
            takeOut)
        .say(
            subject.checks(DIRECTORY_DROPPED)
                + " Otherwise it keeps its old log."
                + (node == null ? "" : " Wait until this prints nothing."),
            node == null
                ? List.of()
                : List.of(
                    batches > 1
                        ? TOOLS.listDirectories(node, BATCH + without)
                        : TOOLS.listDirectories(node, partitions)))
        .asking(WAIT_UNTIL_DIRECTORY_DROPPED)
        .say("Add it again." + bytes() + byHand("its id last"), addAgain)
        .ifFails(
            "If the tool answers \"Unknown broker id\", another broker has failed, and writes may fail. While a correct replica leads, give the lists without that broker, and add it again when it runs.")
        .say("Wait until it is back in the ISR.", describe())
        .asking(WAIT_UNTIL_IN_ISR)
        .ifFails(
            "If the copying must be throttled, use the script of --plan-script with --throttle BYTES_PER_SECOND.");
    return settings
        .after(advice, batches > 1 ? "After the last batch," : "Then")
        .risk(
            "There is one replica fewer meanwhile, so a further failure can stop writes. With a spare broker, the script of --plan-script rebuilds without lowering the replication factor. The rebuilt broker deletes its old log, and copies the leader's faults too."
                + ifStatementIsFalse())
        .remarking(settings.remark());
  }

  /** The checks of the earlier steps' results, for both ways to rebuild. */
  private AdviceBuilder beforeRebuild(AdviceBuilder advice) {
    List<Target> unconfirmed = unconfirmed();
    return advice
        .sayIf(
            !unconfirmed.isEmpty(),
            "Set %s=%s only if the earlier check has confirmed %s of %s."
                .formatted(
                    confirmation(),
                    confirmed(),
                    unconfirmed.size() > 1 ? "all the faults" : "the fault",
                    subject.partitions(Target::awaitsConfirmation)))
        .ifFails(
            unconfirmed.size() > 1,
            "If only some faults are confirmed, compare just the faulty partitions with -p, and follow that plan.")
        .say(new KeyRepairWords(subject).expiry())
        .say(
            subject.checks(
                Precondition.KEYS_DECIDED,
                Precondition.SOURCE_HAS_DECIDED_KEYS,
                ASKED_KEYS_DELETED))
        .say(subject.checks(DISPUTED_VALUES_SAVED, COPIES_SAVED, SOURCE_COMPARED));
  }

  private List<Target> unconfirmed() {
    return subject.targets().stream().filter(Target::awaitsConfirmation).toList();
  }

  private static List<String> names(List<Target> targets) {
    return targets.stream().map(Target::partition).toList();
  }

  /** The variable without which no command drops a replica that may be sound. */
  private String confirmation() {
    Integer node = subject.action().broker().nodeId();
    return "CONFIRMED_ON_" + (node == null ? "BROKER" : node);
  }

  /**
   * The variable's value names the partitions, so one that an earlier plan has left does not do.
   */
  private String confirmed() {
    List<String> names = names(unconfirmed());
    return names.size() <= MOST_CONFIRMED_BY_NAME
        ? PosixShell.word(String.join(",", names))
        : names.size() + "-partitions-" + Integer.toHexString(names.hashCode());
  }

  /** The title of a rebuild by reassignment, and what to do first about brokers that are away. */
  private AdviceBuilder afterAbsentBrokers() {
    List<Broker> started = subject.action().started();
    List<Broker> held = subject.action().leftStopped();
    List<Broker> absent =
        subject.alike().stream()
            .flatMap(each -> Stream.concat(each.started().stream(), each.leftStopped().stream()))
            .distinct()
            .toList();
    String areStarted =
        Subject.together(absent) + (absent.size() == 1 ? " is" : " are") + " started";
    String first =
        absent.isEmpty()
            ? ""
            : (started.isEmpty() && held.isEmpty() ? "; some wait until " : ", once ") + areStarted;

    AdviceBuilder advice =
        new AdviceBuilder(
                title()
                    + ": reassign "
                    + subject.one("it", "them")
                    + " away from that broker, and back"
                    + first
                    + subject.reservation())
            .inShort(
                new RebuildTitle(subject).inShort(subject.broker()),
                subject.caution("Rebuild")
                    + (absent.isEmpty()
                        ? ""
                        : (started.isEmpty() && held.isEmpty()
                                ? " Some wait until "
                                : " This waits until ")
                            + areStarted
                            + "."));
    String reason = "kafka-reassign-partitions.sh refuses a replica list with a stopped broker. ";
    if (!started.isEmpty()) {
      advice
          .say(
              reason
                  + "So first bring "
                  + Subject.together(started)
                  + " back into the ISR, while a correct replica leads. Check a stopped broker with logdiff start, and start it if that is safe. If a broker is gone for good, reassign its replicas to another broker, and compare again.")
          .asking(START_WHEN_SAFE);
    }
    return advice.sayIf(
        !held.isEmpty(),
        reason
            + "This plan does not start "
            + Subject.together(held)
            + " yet, so go on with the next step. The next comparison plans this rebuild again.");
  }

  Advice onDisk() {
    String broker = subject.broker();
    String directories = subject.one("the directory", "the directories");

    AdviceBuilder advice =
        new AdviceBuilder(
                title()
                    + (subject.targets().size() == 1 && subject.has(Provision.BROKER_STILL_STOPPED)
                        ? ": move directory " + subject.partitions() + " away, then start " + broker
                        : ": while it is stopped, move " + directories + " away")
                    + subject.reservation())
            .inShort(
                new RebuildTitle(subject).inShort(subject.broker()),
                "Move "
                    + directories
                    + " away while "
                    + broker
                    + " is stopped. "
                    + subject.caution("Rebuild"));
    List<String> unconfirmed = names(unconfirmed());
    List<String> proven =
        subject.directories().stream().filter(each -> !unconfirmed.contains(each)).toList();
    Command[] onceConfirmed =
        HostCommands.moveReplicasAway(unconfirmed).stream()
            .map(each -> each.onlyWith(confirmation(), confirmed()))
            .toArray(Command[]::new);
    CopySettingWords settings = new CopySettingWords(subject);
    beforeRebuild(advice)
        .say(subject.checks(SAME_TOPIC_ID, SOURCE_LEADS, MIN_ISR_HOLDS), describe());
    settings
        .before(advice)
        .say(
            subject.isOfStoppedBroker() && isStopHarmless()
                ? subject.checks(BROKER_STOPPED)
                : "Stop "
                    + broker
                    + " if it runs. "
                    + subject.checks(BROKER_STOPPED)
                    + " The leader must still be the same.")
        .asking(STOP)
        .say(
            "On its host, simulate its start. Expect an error such as NOT SAFE for "
                + subject.partitions()
                + ", which this step repairs, and go on if it finds nothing else.",
            HostCommands.SIMULATE_START_IN_CLUSTER)
        .asking(SIMULATE_START)
        .ifFails(OTHER_FAULT_OF_START)
        .say(
            "Move "
                + subject.one(
                    "the directory away, and keep it.",
                    "the directories away from each log dir, and keep them.")
                + CheckpointEntries.RESETS_CLEANER,
            proven.isEmpty() ? List.of(onceConfirmed) : HostCommands.moveReplicasAway(proven))
        .sayIf(
            !proven.isEmpty() && !unconfirmed.isEmpty(),
            "Only if you have set "
                + confirmation()
                + ", also move the partitions that it confirms.",
            onceConfirmed)
        .say(
            subject.checks(NOT_IN_ISR_OR_ELR)
                + " Otherwise its empty log could truncate the others.",
            describe())
        .asking(WAIT_UNTIL_OUT_OF_ISR_AND_ELR)
        .ifFails(
            "If "
                + broker
                + " stays in the ISR or the ELR, move "
                + directories
                + " back. Then start it as it is, and rebuild by reassignment.")
        .say("Start " + broker + ", and wait until it is back in the ISR." + bytes())
        .asking(START, WAIT_UNTIL_IN_ISR);
    return settings
        .after(advice, "Then")
        .risk(
            (subject.isOfStoppedBroker() ? "" : "There is one replica fewer meanwhile. ")
                + "The leader's faults are copied too."
                + ifStatementIsFalse())
        .remarking(settings.remark());
  }

  /** The check of such a stop stands below the last step, and includes that of the leader. */
  private boolean isStopHarmless() {
    return subject.action().stop().map(StopWords::new).filter(StopWords::isHarmless).isPresent();
  }

  /** Adds the commands for the choice that Kafka's own truncation would have made. */
  AdviceBuilder ofOutdated(AdviceBuilder advice, String keptSide) {
    Map<TopicPartition, List<Integer>> kept = new LinkedHashMap<>();
    Map<TopicPartition, List<Integer>> all = new LinkedHashMap<>();
    Map<Integer, List<TopicPartition>> dropped = new TreeMap<>();
    for (Target target : subject.targets()) {
      for (Broker broker : target.outdated()) {
        TopicPartition partition = target.assessment().topicPartition().orElseThrow();
        all.put(partition, target.leaders().assigned());
        kept.computeIfAbsent(partition, any -> new ArrayList<>(all.get(partition)))
            .remove(broker.nodeId());
        dropped.computeIfAbsent(broker.nodeId(), any -> new ArrayList<>()).add(partition);
      }
    }
    if (all.isEmpty()) {
      return advice;
    }
    CopySettingWords settings = new CopySettingWords(subject);
    advice.say(
        "The following commands are only for the choice to keep the records of "
            + keptSide
            + ". They rebuild "
            + subject.ofEach(target ->
                target.outdated().isEmpty() ? "nothing" : Subject.together(target.outdated()))
            + ". Check that the lists have all replicas, that all are running and in the ISR, and that the remaining ones satisfy min.insync.replicas.",
        describe());
    settings
        .before(advice)
        .say(
            "Take those replicas out.",
            TOOLS.writeAssignment("kept.json", kept),
            TOOLS.reassign("kept.json"))
        .say(
            "Wait until this prints nothing, because a broker that still has the directory keeps its old log.",
            dropped.entrySet().stream()
                .map(each -> TOOLS.listDirectories(each.getKey(), each.getValue()))
                .toList())
        .asking(WAIT_UNTIL_DIRECTORY_DROPPED)
        .say(
            "Add the replicas again.",
            TOOLS.writeAssignment("all.json", all),
            TOOLS.reassign("all.json"))
        .say("Wait until they are back in the ISR.")
        .asking(WAIT_UNTIL_IN_ISR);
    return settings.after(advice, "Then");
  }

  private String ifStatementIsFalse() {
    return subject.has(Provision.RESTS_ON_STATEMENT)
        ? " The files do not prove that this replica of "
            + subject.partitions(Provision.RESTS_ON_STATEMENT)
            + " is wrong. If your statement is false, it may be the only correct one."
        : "";
  }

  Advice saveValues() {
    Integer node = subject.action().broker().nodeId();
    boolean isInternal = subject.action().assessments().stream().allMatch(Assessment::isInternal);
    AdviceBuilder advice =
        new AdviceBuilder(
                "Export the values of "
                    + subject.partitions()
                    + " on "
                    + subject.broker()
                    + " (logdiff export), in case "
                    + (subject.action().has(Provision.RESTS_ON_STATEMENT)
                        ? "your statement is false"
                        : "your statement of delete.retention.ms is false"))
            .inShort(
                "Export the values of " + subject.partitions() + " on " + subject.broker(),
                "That is the way back if your statement is false.")
            .say(
                "Read them from its log dir. Each file gets the latest committed value of every key in this replica, also from behind an open transaction. Status 3 is expected if the export only doubts the replica for its long outage.",
                exportsOfValues((node == null ? "" : ".broker-" + node) + ".values.jsonl"))
            .sayIf(isInternal, "Keep the files. Never produce records to Kafka's internal topics.");
    if (!isInternal) {
      advice.toUndo(
          "Only if the statement was false, put back the values that the rebuild has removed. SAVED is a folder with the backup, in one directory for each broker. If a later step has written these keys, undo that step instead.",
          new KeyRepairWords(subject).undoFromBackup());
    }
    return advice.build();
  }

  private String bytes() {
    OptionalLong bytes = subject.action().bytesToCopy();
    return bytes.orElse(0) == 0 ? "" : " It copies about " + Figures.bytes(bytes.getAsLong()) + ".";
  }

  String title() {
    return new RebuildTitle(subject).on(subject.broker());
  }

  private Command describe() {
    return TOOLS.describe(subject.topicNames());
  }

  /** For the partitions whose replicas nothing tells. */
  private String byHand(String order) {
    String unknown = subject.partitions(LIST_REPLICAS_BY_HAND);
    return unknown.isEmpty()
        ? ""
        : " The evidence does not tell the replicas of "
            + unknown
            + ", and a broker that a list leaves out loses its replica. Fill the empty list with the replicas in the topic's description, with "
            + order
            + ".";
  }

  private List<Command> reassign(
      String file, Function<Target, List<Integer>> replicas, Command... then) {
    return reassign(subject.targets(), file, replicas, then);
  }

  static List<Command> reassign(
      List<Target> targets,
      String file,
      Function<Target, List<Integer>> replicas,
      Command... then) {
    Map<TopicPartition, List<Integer>> assignment = new LinkedHashMap<>();
    for (Target target : targets) {
      Subject.topicPartition(target).forEach(each -> assignment.put(each, replicas.apply(target)));
    }
    List<Command> commands = new ArrayList<>();
    commands.add(TOOLS.writeAssignment(file, assignment));
    commands.add(TOOLS.reassign(file));
    commands.addAll(List.of(then));
    return commands;
  }

  /** One command for each partition, or a loop over many. */
  private List<Command> exportsOfValues(String suffix) {
    List<String> names = subject.targets().stream().map(Target::partition).toList();
    if (names.size() <= PartitionLists.FEW) {
      return subject.targets().stream()
          .map(target ->
              ClusterWords.export(target)
                  .and(
                      "--latest --skip-open",
                      "--out " + PosixShell.path(target.partition() + suffix)))
          .toList();
    }
    return List.of(
        Command.of("for name in")
            .andListing(
                names.stream().map(PosixShell::word).toList(), List.of(names), List.of("$(LIST)"))
            .and(
                "; do",
                "logdiff export " + HostCommands.LOG_DIR,
                "-p \"$name\"",
                "--latest --skip-open")
            .and("--out \"./$name" + suffix + "\"", "; done"));
  }
}
