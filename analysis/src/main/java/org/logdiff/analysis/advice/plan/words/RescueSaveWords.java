package org.logdiff.analysis.advice.plan.words;

import java.util.List;
import org.logdiff.analysis.advice.plan.ExportedFile;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.RescuePlan;
import org.logdiff.analysis.advice.plan.RescueStep;
import org.logdiff.analysis.evidence.words.PosixShell;

/** The words for the saves with which a step of {@code export} or {@code salvage} begins. */
final class RescueSaveWords {
  private static final Command EXPORT = Command.of("logdiff export", HostCommands.LOG_DIRS);

  private RescueSaveWords() {}

  static Advice of(RescuePlan.Step step) {
    AdviceBuilder advice = new AdviceBuilder("Save first");
    String where =
        step.action().causesStop()
            ? "on each of these brokers after its stop"
            : "on each broker that is stopped";
    for (RescuePlan.Save save : step.saves()) {
      if (save.type() == Note.SAVE_OPEN_RECORDS) {
        SaveWords.puttingTransactionsBack(advice)
            .say(
                "After a start, the coordinators can abort open transactions, so save their records "
                    + where
                    + ".",
                SaveWords.export(EXPORT, List.of("--transaction open"), "transactions"))
            .on(save.hosts());
      } else if (save.type() == Note.KEEP_UNCOMMITTED_TAIL) {
        SaveWords.puttingTailsBack(advice)
            .say(
                "A start can truncate any log of a broker, so save the ends of the logs "
                    + where
                    + ". A whole copy or such a save counts if the broker has not run since.",
                SaveWords.export(EXPORT, List.of("--tails"), "tails"))
            .on(save.hosts());
      } else {
        backUp((RescueStep.OfExport) step.action(), advice);
      }
    }
    return advice.build();
  }

  private static void backUp(RescueStep.OfExport step, AdviceBuilder advice) {
    List<String> topics =
        step.overwriting().stream()
            .map(file -> "--topic " + ExportWords.topicOf(file))
            .distinct()
            .toList();
    // The console producer chooses the partitions itself.
    List<String> written =
        step.producer() == ExportedFile.Producer.KCAT && step.overwriting().size() == 1
            ? step.overwriting()
                .get(0)
                .partition()
                .map(each -> List.of("-p " + PosixShell.word(each.toString())))
                .orElse(topics)
            : topics;
    advice.say(
        "If cleanup.policy has compact, the cleaner removes the values that these records replace. Only in that case, pause the producers of these keys, wait until their transactions have ended, and make a backup first. If it exits with status 2 because a broker is down, a copy of each partition's leader is enough.",
        collect(written, HostCommands.newFolder("fetched")));
    restore(written, advice);
    advice.toUndo(
        "logdiff-repair names the keys that had no value in the backup. Only if none of them should exist, delete them. To delete only some, first run both exports again with a KEY that matches only those.",
        SaveWords.PRODUCE.and("replaced.jsonl", "undone.jsonl", SaveWords.DELETING));
  }

  /**
   * logdiff-repair takes the values back, because kcat and the console producer cannot write every
   * record. Its second file tells it which records it may override.
   */
  private static void restore(List<String> written, AdviceBuilder advice) {
    advice.toUndo(
        "Only if the produced records have replaced newer values or brought back deleted keys, pause the producers, and restore the backup's values. SAVED is the backup's folder. KEY is a key, or /REGEX/ for several. Set it to /^/, which matches all, only if no application has written since the backup. Either export can end with status 3, because a backup does not show the number of partitions. First export both states.",
        Command.of("now=" + HostCommands.newFolder("now"), "&&")
            .and(collect(written, "\"$now\"").parts()),
        keys("${now:?}", written).and("--out undone.jsonl"),
        keys("${SAVED:?}", written).and("--latest", "--out replaced.jsonl"));
    advice.toUndo(
        "If the second export skips an open transaction that was committed afterwards, export its records with --isolation read_uncommitted, --producer and --offsets, and append them to replaced.jsonl.");
    advice.toUndo(
        "Only after those two exports, produce the backup's values.",
        SaveWords.PRODUCE.and("replaced.jsonl", "undone.jsonl"));
    advice.toUndo(
        "Only if logdiff-repair has skipped keys as deleted, and the produced tombstones did that, restore them.",
        SaveWords.PRODUCE.and("replaced.jsonl"));
  }

  private static Command collect(List<String> written, String folder) {
    return ClusterWords.fromCluster("logdiff collect --whole").and(written).and("--to " + folder);
  }

  private static Command keys(String folder, List<String> written) {
    return Command.of("logdiff export \"" + folder + "\"/*")
        .and(written)
        .and("--key \"${KEY:?}\"", "--skip-open");
  }
}
