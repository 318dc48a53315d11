package org.logdiff.analysis.advice.plan.words;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ApplicationAction;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.FileAction;
import org.logdiff.analysis.advice.plan.LogTails;
import org.logdiff.analysis.advice.plan.Nodes;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Finding;

/**
 * The words for the saves that {@code PlanReview} adds, each with the way to put its content back.
 */
public record SaveWords(Subject subject) {
  static final Command PRODUCE =
      Command.of(
          "logdiff-repair produce", "\"$BOOTSTRAP_SERVER\"", "\"${COMMAND_CONFIG:-/dev/null}\"");

  static final String DELETING = "--delete-new-keys";

  /** Kafka has no conditional write. */
  private static final String NO_OTHER_WRITERS = " Pause the producers of these keys.";

  static String putBackFromCopy(boolean mayBeInternal) {
    return "To get records back from a copy, use logdiff export, and then logdiff-repair produce."
        + (mayBeInternal ? " Never do that for Kafka's internal topics." : "");
  }

  String putBackFromCopy() {
    return putBackFromCopy(
        subject.action().assessments().stream()
            .anyMatch(each -> each.isInternal() || each.isLogDir()));
  }

  /**
   * The options of {@code export} that select what a save of transactions or of log tails takes.
   */
  public static List<String> selection(Action save) {
    Stream<String> options =
        save.type() == Note.KEEP_UNCOMMITTED_TAIL
            ? Stream.concat(
                Stream.of("--tails"),
                save.targets().stream().flatMap(each -> tail(save, each).stream()))
            : save.targets().stream()
                .flatMap(each -> transactions(save, each))
                .map(each -> "--transaction " + PosixShell.word(each));
    return options.distinct().toList();
  }

  private static Optional<String> tail(Action save, Target target) {
    return new LogTails(target.assessment(), Stream.ofNullable(save.broker()).toList())
        .lowestOffset()
        .filter(any -> !target.assessment().isMetadataLog())
        .map(offset -> "--tail " + PosixShell.word(target.partition() + ":" + offset));
  }

  private static Stream<String> transactions(Action save, Target target) {
    String partition = target.partition() + ":";
    if (save.type() == Note.SAVE_WRONG_OUTCOMES) {
      return EachMarker.in(target.findings()).stream()
          .map(each -> partition + each.producerId() + ":" + offsetsOf(each));
    }
    Map<Long, Long> starts = target.startOffsetsByProducer();
    return starts.isEmpty()
        ? Stream.of("open")
        : starts.entrySet().stream()
            .sorted(Map.Entry.comparingByValue())
            .map(each -> partition + each.getKey() + ":" + each.getValue());
  }

  private static String offsetsOf(Finding ended) {
    return LossDetail.recordsOf(ended)
        .map(all -> all.first() + ".." + all.last())
        .orElse(String.valueOf(ended.offset()));
  }

  Advice openRecords() {
    boolean isHeldUp = subject.has(Provision.SAVE_BEFORE_COORDINATOR);
    boolean isUrgent = !subject.action().isPrecaution();
    String title =
        isUrgent
            ? "Save the open records of "
                + subject.partitions(each -> each.details().anyMatch(FindingDetail::mayTimeOut))
                + urgency(isHeldUp)
            : "Save the open records";
    return exporting(
            title,
            "This saves the producers' open records in all partitions, and the values that a COMMIT would replace. Whichever marker ends a transaction, the cleaner can then remove one or the other. If the export fails, write no marker by hand, and stop no producer.")
        .sayIf(
            isUrgent,
            "Kafka Streams and Kafka Connect repeat a transaction that they had not committed, but a Flink job whose checkpoint had completed does not. The timeout also runs while the brokers are stopped. If it has passed, the abort follows seconds after their start.")
        .sayIf(
            isHeldUp,
            "Do not prolong an outage for this step. If the brokers are needed at once, or the export fails without them, export right after they are back. Aborted records stay in the log until compaction or retention removes them.")
        .sayIf(
            subject.has(Provision.RESTORE_JOB_MEANWHILE),
            "If a running transaction is that of a stopped job that commits on a restore, as Flink does, restore the job from its latest checkpoint before the timeout.")
        .build();
  }

  private String urgency(boolean isHeldUp) {
    String reason =
        subject.has(Provision.SAVE_BEFORE_NEXT_MARKER)
            ? "an abort would discard them even if some were committed"
            : isHeldUp
                ? "after their timeout the coordinator discards them as soon as it can"
                : "the abort at the timeout discards them";
    return " now, because "
        + reason
        + (subject.has(Provision.RESTORE_JOB_MEANWHILE)
            ? ". Restore a stopped Flink job before the timeout, but first follow any step below that concerns it"
            : "");
  }

  Advice endedRecords() {
    return exporting(
            "Save the affected records of "
                + subject.partitions()
                + (subject.isBrief()
                    ? " now, before Kafka removes them"
                    : " now, before compaction or retention removes them"),
            "This saves the records of each transaction, and the values that they replace. The cleaner removes one or the other at its next pass. If a file lacks records, run the command on any earlier copy too.")
        .build();
  }

  private AdviceBuilder exporting(String title, String purpose) {
    AdviceBuilder advice = new AdviceBuilder(title);
    if (subject.has(Provision.EXPORT_FROM_CLUSTER)) {
      advice
          .say(purpose, export(ClusterWords.fromCluster("logdiff export"), "transactions"))
          .say("If a partition has no leader, repeat the export on the log dirs of its brokers.");
    } else if (subject.has(Provision.EXPORT_ON_BROKERS)) {
      advice
          .say(
              purpose
                  + " A slim copy has no values, so run this on each broker that has the partitions.",
              export(Command.of("logdiff export", HostCommands.LOG_DIRS), "transactions"))
          .on(Nodes.REPLICAS);
    } else {
      advice
          .say(purpose, export(Command.of("logdiff export", Command.DIRS), "transactions"))
          .say(
              "A whole copy that you keep counts as this save. If your copies lack partitions or later records of these producers, repeat the export on the brokers' own log dirs or with --bootstrap-server.");
    }
    return puttingTransactionsBack(advice);
  }

  static AdviceBuilder puttingTransactionsBack(AdviceBuilder advice) {
    return advice
        .toUndo(
            "Only if an ABORT has hidden committed records, produce them again. SAVED is the transaction's .jsonl file. First remove the lines of records that were never committed, or that the application sends again by itself. Join several files of one partition, the oldest first."
                + NO_OTHER_WRITERS,
            PRODUCE.and("\"${SAVED:?}\""))
        .toUndo(
            "Only if a COMMIT has exposed aborted records in a compacted topic, restore the values that they replaced, and delete the keys that had none. If a file of that partition has no .replaced.jsonl, its transaction was still undecided. Append it to the replaced values if that transaction was committed, and never otherwise. Nothing undoes what consumers have read."
                + NO_OTHER_WRITERS,
            PRODUCE.and("\"${SAVED%.jsonl}.replaced.jsonl\"", "\"${SAVED:?}\"", DELETING));
  }

  private Command export(Command source, String folder) {
    return export(source, selection(subject.action()), folder);
  }

  static Command export(Command source, List<String> selection, String folder) {
    return source.and(selection).and("--out " + HostCommands.newFolder(folder) + "/");
  }

  Advice logTails() {
    boolean isOfOne = subject.action().broker() != null;
    String hosts = isOfOne ? subject.broker() : "each broker";
    AdviceBuilder advice =
        new AdviceBuilder(
                subject.action().isPrecaution()
                    ? Title.of("Save the ends of the logs on " + hosts)
                    : Title.of(
                            "Copy "
                                + subject.partitions()
                                + (subject.has(Provision.TAIL_AWAITS_ELECTION)
                                    ? " on " + hosts + " before any broker starts"
                                    : " before " + hosts + " starts"))
                        .onlyIf("records written with acks=1 matter"))
            .say(
                "Before "
                    + hosts
                    + " starts, save the batches that it may truncate. A whole copy from after its stop counts too"
                    + (isOfOne ? "." : ", and a running broker needs no save."),
                export(Command.of("logdiff export", HostCommands.LOG_DIRS), "tails"));
    return puttingTailsBack(isOfOne ? advice : advice.on(Nodes.REPLICAS))
        .sayIf(
            subject.action().isForUnplannedStart(),
            "If the cluster is down, that save may be too short, because a leader that has lost its last writes makes the others truncate further. Copy the log dirs whole, or first follow the plan of logdiff start --brokers-were down on all of them.")
        .sayIf(
            !subject.action().isPrecaution(),
            "These records were never committed, and are no reason to keep the broker stopped. Unless all its partitions were compared, check its start with logdiff start, with the other nodes' log dirs after --beside.")
        .build();
  }

  static AdviceBuilder puttingTailsBack(AdviceBuilder advice) {
    return advice
        .toUndo(
            "If records are missing after the start, produce them again; those still in the log are skipped. SAVED is the partition's directory among the saved tails. Do this with the save of each broker, because a short replica's save lacks them too. A whole copy serves too, but not that of a wrong replica, which can bring back deleted keys and aborted records."
                + NO_OTHER_WRITERS,
            Command.of(
                "logdiff export \"${SAVED:?}\"",
                "--skip-open",
                "--out tail.jsonl",
                "|| [ $? != 2 ]"),
            PRODUCE.and("tail.jsonl"))
        .toUndo(
            "If a missing record belongs to a transaction that was open in the tail and committed afterwards, export it with --isolation read_uncommitted, --producer and --offsets, and produce that file too.");
  }

  Advice unrepairedLogs() {
    return new AdviceBuilder(
            "Copy " + subject.partitions() + " on each broker before any broker starts")
        .say(
            "A broker that starts for the election can truncate these partitions. Copy them, unless you keep whole copies that were made after the brokers had stopped.",
            HostCommands.copy(subject.directories()))
        .on(Nodes.REPLICAS)
        .toUndo(putBackFromCopy())
        .build();
  }

  /**
   * The tool's first columns are GROUP, TOPIC, PARTITION and CURRENT-OFFSET ({@code
   * ConsumerGroupCommand}, Kafka 4.4.0).
   */
  Advice groupOffsets() {
    return new AdviceBuilder("Check and save the groups' committed offsets")
        .say(
            "A reset overwrites them. Run this right before the reset, when the brokers run and the groups' consumers are stopped.",
            ContradictionWords.CONSUMER_GROUPS.and(
                "--describe --all-groups", ">" + HostCommands.newFolder("groups") + "/offsets.txt"))
        .toUndo(
            "Only if a reset was wrong, stop that group again, and put its offsets back. SAVED is the saved file, and GROUP is the group's name.",
            Command.of(
                    "G=\"${GROUP:?} \" awk",
                    "'index($0, g = ENVIRON[\"G\"]) == 1 { print substr($0, length(g)) }'",
                    "\"${SAVED:?}\"",
                    "| awk '$2 $3 ~ /^[0-9]+$/ { print $1 \",\" $2 \",\" $3 }'",
                    ">offsets.csv &&")
                .and(ContradictionWords.CONSUMER_GROUPS.parts())
                .and("--reset-offsets --execute", "--from-file offsets.csv", "--group=\"$GROUP\""))
        .build();
  }

  /** The sentence with which a step's title names its precautions; empty if it has none. */
  static String lead(Plan.Step step, boolean isOnFirstScreen) {
    ActionType type = step.actions().get(0).type();
    if (isOnFirstScreen && (type instanceof FileAction || type instanceof ApplicationAction)) {
      return ""; // such a step cannot be done without --plan, which begins with the save
    }
    List<String> saved =
        step.precautions().stream()
            .flatMap(each -> nounOf(each.type()).stream())
            .distinct()
            .toList();
    boolean pauses =
        step.precautions().stream().anyMatch(each -> each.type() == ClusterAction.PAUSE_COMPACTION);
    if (saved.isEmpty()) {
      return pauses ? "Pause compaction. " : "";
    }
    return "Save the " + Words.and(saved) + (pauses ? ", and pause compaction. " : ". ");
  }

  private static Optional<String> nounOf(ActionType save) {
    return Optional.ofNullable(
        Map.<ActionType, String>of(
                Note.SAVE_OPEN_RECORDS,
                "open records",
                Note.SAVE_WRONG_OUTCOMES,
                "records",
                Note.COPY_BEFORE_ELECTION,
                "partitions",
                Note.KEEP_UNCOMMITTED_TAIL,
                "log tails",
                Note.CHECK_GROUP_OFFSETS,
                "offsets")
            .get(save));
  }
}
