package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.advice.plan.Operation.Type.KEEP_STOPPED;
import static org.logdiff.analysis.advice.plan.Operation.Type.START;
import static org.logdiff.analysis.advice.plan.Operation.Type.WAIT_UNTIL_RUNNING;

import java.util.List;
import org.logdiff.analysis.advice.plan.Nodes;
import org.logdiff.analysis.advice.plan.Operation;
import org.logdiff.analysis.advice.plan.Replacement;
import org.logdiff.analysis.advice.plan.RescuePlanner;
import org.logdiff.analysis.advice.plan.RescueStep;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.OffsetRange;

/** How the records of a salvaged directory get back into the cluster. */
public final class RescueWords {
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;

  /**
   * The name of the copy until it is complete. If one is left behind, a broker deletes it; under a
   * name that is no partition's it would keep the broker from starting.
   */
  private static final String INCOMPLETE = "incomplete-0." + "0".repeat(32) + "-delete";

  private final Replacement replacement;
  private final String name;
  private final String topic;

  private RescueWords(Replacement replacement) {
    this.replacement = replacement;
    name = replacement.partition().toString();
    topic = replacement.partition().topic();
  }

  /** What to do about transactions for which nothing is salvaged. */
  public static String undecided(long firstOffset, int count, boolean isNewTopic) {
    return ("nothing was written, since a guess could expose aborted records or hide committed"
            + " ones. Add the other brokers with --beside, for their replicas and"
            + " __transaction_state; or, if you know the outcome, repeat this with --outcome %d=commit%s"
            + " %1$d=abort%s%s")
        .formatted(
            firstOffset,
            isNewTopic ? " or" : ",",
            isNewTopic ? "" : " or " + firstOffset + "=open",
            count > 1 ? ", and likewise for the other " + (count - 1) : "");
  }

  static Advice of(RescueStep.OfSalvage step) {
    RescueWords words = new RescueWords(step.replacement());
    return switch (step.action()) {
      case EXPORT_INSTEAD -> words.exportInstead();
      case DO_NOT_REPLACE -> words.doNotReplace();
      case DECIDE_ON_DELETED_SEGMENTS ->
          words.deletedLeftOut(step.replacement().deletedLeftOut().orElseThrow());
      case CHECK_OTHER_COPIES -> words.otherReplicas();
      case TURN_RETENTION_OFF -> words.turnRetentionOff();
      case REPLACE_DIRECTORY -> words.replace();
      case START_REPLACED_BROKERS, LEAVE_STOPPED ->
          words.start(step.operations().stream().map(Operation::type).toList());
    };
  }

  private Advice exportInstead() {
    boolean isWholeTopic = replacement.exportsWholeTopic();
    String out =
        (isWholeTopic ? replacement.partition().topic() : replacement.partition().toString())
            + "-export/";
    return new AdviceBuilder("Export the records, and follow the steps that the export prints")
        .say(
            (replacement.createsTopic()
                    ? "Those steps create the topic again, and produce"
                    : "Those steps produce")
                + " the records, which get new offsets and timestamps. Export before a stopped"
                + " broker is started."
                + (isWholeTopic
                    ? " One export is enough for the whole topic. If its other partitions are in other log dirs, first set OLD_DIRS to their old directories, joined by spaces."
                    : ""),
            Command.of("logdiff export")
                .and(isWholeTopic ? List.of("${OLD_DIRS-}") : List.of())
                .and(replacement.export().stream().map(PosixShell::word).toList())
                .and("--as kcat", "--out " + PosixShell.path(out)))
        .build();
  }

  private Advice doNotReplace() {
    return new AdviceBuilder("Do not put the new directory in place")
        .say(String.join(" ", replacement.objections()))
        .say(
            "Compare the replicas with logdiff and follow its plan, or salvage the better"
                + " replica. logdiff export reads the records of the new directory.")
        .build();
  }

  private Advice turnRetentionOff() {
    return new AdviceBuilder("Turn retention off for " + topic)
        .say(
            "If a broker is running, note the topic's settings, and change them.",
            TOOLS.describeConfig(List.of(topic)),
            TOOLS.alterConfig(List.of(topic), RescuePlanner.noRetention(), List.of()))
        .say(
            "If none is running, do not start one with the old directory; the last step turns"
                + " retention off. A broker first checks retention 30 seconds after its start."
                + " From Kafka 3.9 on, log.initial.task.delay.ms=3600000 in server.properties"
                + " makes that an hour.")
        .build();
  }

  private Advice otherReplicas() {
    return new AdviceBuilder("Look at the other replicas first")
        .say("List the replicas.", TOOLS.describe(List.of(topic)))
        .say(
            replacement
                    .nodesNotGiven()
                    .map(nodes ->
                        (nodes.size() == 1 ? "Broker " : "Brokers ")
                            + Words.and(nodes.stream().map(String::valueOf).toList())
                            + " also had "
                            + name
                            + ", and may have the lost records.")
                    .orElse("Other brokers may have the lost records.")
                + " Run salvage again with their log dirs after --beside. It then copies the lost"
                + " records that they have, and prints the steps for all. Go on with this plan"
                + " only if no other replica is left, and keep the brokers that have lost their"
                + " replica stopped until this broker is the leader.")
        .build();
  }

  private Advice deletedLeftOut(OffsetRange offsets) {
    return new AdviceBuilder(
            "Decide first whether offsets %d to %d are still wanted"
                .formatted(offsets.first(), offsets.last()))
        .say(
            "They are in .log.deleted files, and not in the new directory. If they are wanted, run"
                + " salvage again with --with-deleted, and follow its steps instead of these.")
        .build();
  }

  /**
   * The stop comes before the saves of its step, which would miss what a running broker appends.
   */
  static Advice.Instruction stop(Replacement replacement) {
    boolean hasSameSize =
        !replacement.replacesEmptyDirectory()
            && !replacement.resetsLogStart()
            && replacement.brokers().stream()
                .allMatch(copy -> copy.logBytes() == replacement.logBytes());
    return new Advice.Instruction(
        (hasSameSize
                ? "The new log is as large as the old one. Go on only if logdiff check, logdiff start or the comparison finds an error in the old directory, because an intact replica needs no stop. "
                : "")
            + (replacement.awaitsOtherPartitions()
                ? "Salvage the topic's other partitions first, so that one stop is enough for all. "
                : "")
            + new StopWords(replacement.stop()).warning()
            + " Then stop each of these brokers.",
        List.of());
  }

  private Advice replace() {
    List<String> brokers =
        replacement.brokers().stream().map(copy -> copy.broker().name()).toList();
    boolean isEmptyThere = replacement.replacesEmptyDirectory();
    AdviceBuilder advice =
        new AdviceBuilder(
            isEmptyThere
                ? "Stop every broker that has " + name + ", and replace its empty directory"
                : "Stop " + Words.and(brokers) + ", and replace " + name);
    String how =
        " as the user that runs Kafka, with the new directory copied to that host and owned by that user (chown -R). The log dir needs "
            + Figures.bytes(replacement.logBytes())
            + " of free space. The old directory is kept, and nothing is changed if the copy fails or "
            + (isEmptyThere ? "it has records." : "its log has changed since it was read.");

    if (isEmptyThere) {
      advice.say("Run this on each," + how, swap(0)).on(replacement.nodes());
    } else {
      for (Replacement.Copy copy : replacement.brokers()) {
        String broker = copy.broker().name();
        advice
            .say(
                broker.equals(brokers.get(0))
                    ? "Run this on " + broker + how
                    : "Likewise on " + broker + ".",
                swap(copy.logBytes()))
            .on(Nodes.of(copy.broker()));
      }
    }
    String where = isEmptyThere || brokers.size() > 1 ? "on each" : "there";
    advice
        .say(
            "Reset the cleaner's checkpoint " + where + ", or deleted keys can come back.",
            CheckpointEntries.resetCleaner(List.of(name)))
        .on(replacement.nodes());
    if (replacement.resetsLogStart()) {
      advice
          .say(
              "Reset the stored log start offset "
                  + where
                  + ", or the broker deletes the records again.",
              CheckpointEntries.resetLogStart(List.of(name)))
          .on(replacement.salvagedNodes());
    }
    if (!isEmptyThere) {
      advice.toUndo(
          "The old directory of " + name + " is in BACKUP_DIR. " + SaveWords.putBackFromCopy(true));
    }
    return advice.risk(replacement.causesDowntime() ? downtime() : null);
  }

  private String downtime() {
    List<Integer> nodes = replacement.assigned();
    return "DOWNTIME. This stops every broker that has "
        + name
        + (nodes.isEmpty()
            ? ""
            : (nodes.size() == 1 ? " (broker " : " (brokers ")
                + Words.and(nodes.stream().sorted().map(String::valueOf).toList())
                + ")")
        + (nodes.size() == 1 ? "" : " at the same time")
        + ". Partitions of all topics that have no replica on another broker are offline until the"
        + " last step.";
  }

  /**
   * Copies first, so that a full disk leaves the old directory in place. Between two file systems,
   * mv removes the old directory only after it has copied all of it. After a failure, the names and
   * inodes of the files show whether the old directory is still as it was.
   *
   * @param logBytes that the old directory must have
   */
  private Command swap(long logBytes) {
    String directory = PosixShell.path(name);
    String metadata = directory + "/partition.metadata";
    String salvaged = PosixShell.path(replacement.directory());
    String files = "\"$(ls -i " + directory + ")\"";
    Command command =
        Command.changing("(cd " + HostCommands.LOG_DIR + " || exit;", "new=" + INCOMPLETE + ";")
            .and("old=;", "before=" + files + ";")
            .and(hasLogBytes(directory, logBytes));
    if (replacement.replacesEmptyDirectory()) {
      // A log whose records have all expired is empty too, but its offsets have been given out.
      command = command.and("test -f " + directory + "/" + "0".repeat(20) + ".log &&");
    }
    if (replacement.checksTopicId()) {
      command = command.and("cmp " + metadata, salvaged + "/partition.metadata &&");
    }
    command =
        command
            .and("rm -rf \"$new\" &&", "cp -R " + salvaged, "\"$new\" &&")
            .and(hasLogBytes("\"$new\"", replacement.logBytes()));
    if (replacement.createsTopic()) {
      command = command.and("cp " + metadata, "\"$new\" &&");
    }
    return command
        .and("sync &&", "old=" + HostCommands.newFolder(name) + " &&")
        .and("mv " + directory + " \"$old\" &&", "mv \"$new\" " + directory + " &&", "sync ||")
        .and("if test -z \"$old\" ||", "test " + files, "= \"$before\"; then", "rm -rf \"$new\";")
        .and("echo " + PosixShell.quoted(name + " is NOT replaced") + "; false; else")
        .and(
            "echo " + PosixShell.quoted(name + " is PARTLY replaced."),
            "'Do not start the broker.'")
        .and("\"The old directory is whole in $old.\"", "'Put that back in place of'")
        .and(PosixShell.quoted(name + ","), "'and run this command again.';", "false; fi)");
  }

  private static String hasLogBytes(String directory, long bytes) {
    return "test \"$(wc -c " + directory + "/*.log | awk 'END {print $1}')\" = " + bytes + " &&";
  }

  private Advice start(List<Operation.Type> operations) {
    boolean keepsStopped = operations.contains(KEEP_STOPPED);

    String own = replacement.brokers().get(0).broker().name();

    AdviceBuilder advice =
        new AdviceBuilder(
                keepsStopped
                    ? "Leave " + own + " stopped, and go back to the plan that sent you here"
                    : "Check each of these brokers, and start it")
            .sayIf(
                replacement.needsTopicId(),
                "The topic id is unknown, and a KRaft broker needs it: give salvage --topic-id if"
                    + " logdiff start says that the directory becomes a stray.");
    if (!keepsStopped) {
      advice.checkAndStart("Once all have the new directory, check each.", "Start the brokers.");
    } else if (operations.contains(START)) {
      advice.checkAndStart(
          "Check each of the other brokers.",
          "Start the brokers that are stopped, but none that the plan keeps stopped.");
    }
    advice.sayIf(
        keepsStopped,
        "A later step of that plan starts " + own + ", when its other partitions are ready too.");
    if (operations.contains(WAIT_UNTIL_RUNNING)) {
      advice
          .say(
              "If retention is not turned off yet, do that as soon as a broker runs.",
              TOOLS.alterConfig(List.of(topic), RescuePlanner.noRetention(), List.of()))
          .asking(WAIT_UNTIL_RUNNING);
    }
    return advice
        .say(
            (replacement.isForNewTopic()
                    ? "If the topic was deleted, its consumer groups lost their offsets, and begin by"
                        + " auto.offset.reset. "
                    : "")
                + (replacement.turnsRetentionOff()
                    ? "Turn retention on again once consumers have the records."
                    : ""))
        .build();
  }
}
