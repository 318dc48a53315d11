package org.logdiff.analysis.advice.plan.words;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.logdiff.analysis.advice.plan.AskedEntries;
import org.logdiff.analysis.advice.plan.AskedKeys;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.DifferingValues;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.KeyRepair;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Premises;

/**
 * The words for saving and deciding the disputed keys. The renderers add keys and names, because
 * only they know how much of a key may be shown.
 */
record KeyRepairWords(Subject subject) {
  private static final String SAVED = "disputed-values.jsonl";
  private static final String SCRIPT = "write-keys.sh";
  private static final String SAVING = "--disputed-keys " + SAVED;

  /** Otherwise the comparison would print a second plan, whose steps can have other numbers. */
  private static final String QUIET = "--quiet";

  private static final String PUT_BACK_ALL = "--put-back-all";
  private static final String CLUSTER = "\"$BOOTSTRAP_SERVER\" \"${COMMAND_CONFIG:-}\"";

  Advice save() {
    long keys = keys();
    boolean isSlim = isAny(Assessment::isOfSlimCopy);
    List<String> commandLine = known().commandLine();
    boolean isNewCommand =
        isSlim
            || commandLine.isEmpty()
            || commandLine.stream().anyMatch(Set.of("start", "risk")::contains);
    Command saving = savingCommand(isNewCommand, isSlim);
    boolean savesDecidedKeys = isNewCommand || commandLine.contains("--also-decided");
    boolean mayReadCopiesBeforePause =
        isAny(each -> !each.isFetched() && !each.isCompactionPaused());
    String ofBackup = savesDecidedKeys ? "." : ", with --also-decided.";
    // Other partitions may wait for the unseen replica, and the summary counts their keys too.
    boolean mayLeaveSomeOut = subject.targets().size() > 1 && isAny(each -> each.unseen().exist());
    // Where the losses of several partitions are proven, the summary counts those and no keys.
    boolean areLossesCounted =
        subject.targets().size() > 1
            && !isAny(each -> FindingCertainty.of(each.findings()) != FindingCertainty.PROVEN);
    String which = keys == 1 ? "the key" : areLossesCounted ? "the keys" : "the " + keys + " keys";
    return new AdviceBuilder(
            "Save " + which + (mayLeaveSomeOut ? " of " + subject.partitions() : ""))
        .sayIf(isSlim, howToGetValues())
        .say("Save the keys that differ.", saving)
        .sayIf(
            mayReadCopiesBeforePause && !isSlim,
            "If these directories are copies from before the pause, other keys may differ by now. In that case, name the backup's directories instead"
                + ofBackup)
        .ifFails(
            isSlim
                ? "If the check of the saved keys fails, make new and complete copies in an empty WHOLE_COPIES, and repeat the save before any rebuild. If you cannot make them, and all brokers run, carry out the whole plan with the script of --plan-script, which fetches the values from the cluster."
                : "If the file is incomplete, repeat the save on the backup" + ofBackup)
        .ifFails(
            "If you have repeated the save by mistake, or after a rebuild, go on with the earlier file. The first repetition has printed the new name of that file, such as %s.old. Rename it back to %s."
                .formatted(SAVED, SAVED))
        .say(
            "Check that it has saved "
                + (keys == 1 ? "the key" : "all " + keys + " keys")
                + ", and does not call the file incomplete"
                + (isSlim ? orUnknown() : "")
                + ".")
        .build();
  }

  /** Whole copies that lack some of the evidence save the same keys, but decide fewer of them. */
  private String orUnknown() {
    long unknown =
        subject.action().assessments().stream()
            .filter(each -> each.provenSources().isEmpty())
            .count();
    if (unknown == subject.action().assessments().size()) {
      return "";
    }
    return " or the correct replica unknown"
        + (unknown == 0 ? "" : " in more than " + unknown + " of the partitions");
  }

  /**
   * The backup would not do, because the keys are decided by the comparison that saves them, and
   * the backup has no metadata log.
   */
  private String howToGetValues() {
    return "A slim copy has no values, and the backup shows too little to decide the keys. "
        + (isAny(Assessment::isFetched)
            ? "So repeat your logdiff collect with --whole, into WHOLE_COPIES."
            : "So copy each log dir that you have collected, also a controller's, to its own directory in WHOLE_COPIES. Chapter 3 of the manual has a tar command that copies only the needed partitions.")
        + (isAny(Assessment::hasCollectedLogLines)
            ? " Copy the text logs that you have collected to another folder, and set TEXT_LOGS to it."
            : "");
  }

  private boolean isAny(Predicate<Assessment> test) {
    return subject.action().assessments().stream().anyMatch(test);
  }

  Advice decide() {
    boolean isOneTopic = subject.topicNames().size() == 1;
    return new AdviceBuilder(
            "Ask "
                + teams()
                + (keys() == 1 ? " whether the key should exist" : " which keys should exist"))
        .sayIf(
            isAny(each -> !each.correct().isEmpty()),
            "No file shows why some of the keys differ. A lost segment or a faulty cleaner can leave the same files as a missed deletion, and a rebuild would then spread the fault.")
        .say(
            "Write a table of the undecided keys, with each replica's value and a proposal.",
            keysCommand(false, false))
        .say(
            "Have "
                + (isOneTopic ? "that team" : "those teams")
                + " fill in the table's column \"decision\", and save the table as decisions.csv. Or they export a list of all keys that exist today. A list cannot choose between two values of a key.")
        .say(
            "They must look in the system that the data comes from. The topic, or a store that was filled from it, only shows what the leader has.")
        .say(
            "This checks their answer, and shows for each partition which replicas already have all keys as decided. For a list of keys, first set DECISIONS to TOPIC=FILE.",
            keysCommand(false, true))
        .sayIf(
            isAny(each -> each.keyRepair().filter(KeyRepair::onlyRebuilds).isPresent()),
            "If that check says DO NOT REBUILD, the next steps would destroy good values. Run the command that it prints instead of them.")
        .ifFails(
            "If the answer contradicts the replicas that the next steps copy, go on with the script of --plan-script. It rebuilds from any replica that is right, and writes keys only if none is.")
        .ifFails(
            "If the command lists keys whose saved values are outdated, the application must send those keys again.")
        .build();
  }

  /** The script's command for the saved keys of these partitions, and of no other. */
  Command keysCommand(boolean writes, boolean hasDecisions) {
    return keysCommand(
        writes, hasDecisions ? List.of("--decisions \"${DECISIONS:-decisions.csv}\"") : List.of());
  }

  private Command keysCommand(boolean writes, List<String> options) {
    List<String> names = writes ? subject.directories() : subject.topicNames();
    return Command.of("bash " + SCRIPT)
        .and(writes ? List.of("--execute") : List.of())
        .and("--write-keys " + SAVED)
        // Without any --only, the script would write all keys, so a missing function must give a
        // name.
        .andListing(
            names.stream().map(name -> "--only " + PosixShell.quoted(name)).toList(),
            List.of(names),
            List.of("$({ LIST || echo function-not-pasted; } | sed 's/^/--only=/')"))
        .and(options)
        .and(CLUSTER);
  }

  /** Undoes what {@link #keysCommand} has written. */
  Command undoCommand() {
    return keysCommand(true, List.of(PUT_BACK_ALL));
  }

  /** Needs only a backup, and so serves a plan that saves no keys. */
  Command undoFromBackup() {
    return Command.of("logdiff \"${SAVED:?}\"/*", "--quiet --also-decided")
        .andPartitions(subject.directories())
        .and("--disputed-keys undo.jsonl", "--plan-script undo.sh", "|| [ $? != 2 ] &&")
        .and("bash undo.sh --execute", "--write-keys undo.jsonl", PUT_BACK_ALL, CLUSTER);
  }

  /** Why a rebuild asks nobody about some entries of an internal topic; empty if it drops none. */
  String expiry() {
    if (!subject.has(Provision.DROPS_EXPIRED_ENTRIES)) {
      return "";
    }
    List<String> assumed = subject.assumedRetentions();
    return "The rebuild of "
        + subject.partitions(Provision.DROPS_EXPIRED_ENTRIES)
        + " removes entries without a question, because they have expired and the current coordinator lacks them."
        + (assumed.isEmpty()
            ? ""
            : " That assumes Kafka's default, "
                + Words.and(assumed)
                + ". If the brokers have a higher value, compare again with that value after --config.");
  }

  Advice askAboutSample() {
    boolean isOne = AskedKeys.of(subject.action()).size() == 1;
    return new AdviceBuilder(
            "Ask "
                + teams()
                + " whether "
                + (isOne ? "this key" : "these keys")
                + " should exist today")
        .say(
            (isOne ? "If the key was deleted" : "If all of them were deleted")
                + ", give the script of --plan-script the answer none. The script then rebuilds "
                + subject.partitions()
                + " on "
                + Subject.together(
                    subject.brokers(
                        target -> target.assessment().extraValues().orElseThrow().holders()))
                + ", and writes no key. Otherwise each key has to be decided.")
        .risk(
            "A sample decides no other key. If another key should exist, its value is only in the saved file and the backup afterwards. Consumers keep the deleted keys that they have stored.");
  }

  Advice askAboutEntries() {
    long names = AskedEntries.of(subject.action()).count();
    return new AdviceBuilder(
            "Find out whether "
                + (names == 1
                    ? "a group or transactional id is"
                    : names + " groups or transactional ids are")
                + " still in use")
        .say(
            "The rebuild of "
                + subject.partitions()
                + " removes entries of these groups or transactional ids. The saved file has each entry. If none of them is in use, or will be used again, go on with the plan.")
        .say(
            "Otherwise rebuild nothing yet. Have the group commit its offsets again, or set the offsets with kafka-consumer-groups.sh --reset-offsets. Restart the producer of a transactional id. Then compare again. Never produce records to Kafka's internal topics.")
        .risk("A group that loses its committed offsets starts where auto.offset.reset says.");
  }

  /** The command of this run where possible. Only a comparison has the options. */
  private Command savingCommand(boolean isNewCommand, boolean isSlim) {
    Premises.Answer known = known();
    String options = SAVING + (isAny(Assessment::mayBeWritten) ? " --plan-script " + SCRIPT : "");
    if (isNewCommand) {
      return (isSlim ? onWholeCopies() : Command.comparison())
          .and(QUIET, options, "--also-decided")
          .andPartitions(subject.directories());
    }
    return QuestionWords.again(
        new Premises.Answer(
            List.of(), false, OutputArguments.without(known.commandLine()), known.stated(), false),
        QUIET,
        options);
  }

  private Command onWholeCopies() {
    Command comparison = Command.of("logdiff", Command.WHOLE_COPIES).onOtherCopies();
    return isAny(Assessment::hasCollectedLogLines)
        ? comparison.and("--broker-logs \"${TEXT_LOGS:?}\"")
        : comparison;
  }

  long keys() {
    return subject.action().assessments().stream().mapToLong(DifferingValues::count).sum();
  }

  private String teams() {
    return subject.topicNames().size() == 1
        ? "the team that produces to " + (subject.isBrief() ? "the topic" : subject.topics())
        : "the teams that produce to "
            + (subject.isBrief() ? subject.topicNames().size() + " topics" : subject.topics());
  }

  private Premises.Answer known() {
    return subject.action().assessments().stream()
        .flatMap(each -> each.question().stream())
        .map(Premises.Question::likeliest)
        .findFirst()
        .orElse(Premises.Answer.NONE);
  }
}
