package org.logdiff.analysis.plan.words;

import java.util.List;
import org.logdiff.analysis.plan.ExportedFile;
import org.logdiff.analysis.plan.Note;
import org.logdiff.analysis.plan.Operation;
import org.logdiff.analysis.plan.RescuePlan;
import org.logdiff.analysis.plan.RescueStep;

/** The words for the saves with which a step of {@code export} or {@code salvage} begins. */
final class RescueSaveWords {
  private static final Command EXPORT = Command.of("logdiff export", BrokerFiles.LOG_DIRS);

  private RescueSaveWords() {}

  static Advice of(RescuePlan.Step step) {
    AdviceBuilder advice = new AdviceBuilder("Save first");
    String where =
        step.action().has(Operation.Type.STOP)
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

  /** The way back has no {@code --latest}, because that option leaves out a key's tombstone. */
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
                .map(each -> List.of("-p " + Shell.word(each.toString())))
                .orElse(topics)
            : topics;
    advice
        .say(
            "In a compacted topic, the cleaner removes the values that these records replace. Unless cleanup.policy is only delete, pause the producers of these keys, and make a backup first.",
            ClusterWords.fromCluster("logdiff collect --whole")
                .and(written)
                .and("--to " + BrokerFiles.newFolder("fetched")))
        .toUndo(
            "Only if a key's newer value was replaced, export that key from the backup, and follow the steps that the export prints. SAVED is the backup's folder. Repeat --key for more keys, or leave it out if no application has written since the backup.",
            Command.of("logdiff export \"${SAVED:?}\"/*")
                .and(written)
                .and(
                    "--key \"${KEY:?}\"",
                    "--as "
                        + (step.producer() == ExportedFile.Producer.KCAT
                            ? "kcat"
                            : "console-producer"),
                    "--out " + BrokerFiles.newFolder("replaced") + "/"));
  }
}
