package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.advice.plan.Operation.Type.SIMULATE_START;
import static org.logdiff.analysis.advice.plan.Operation.Type.START;

import java.util.List;
import org.logdiff.analysis.advice.plan.Directories;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.report.Finding;

/** The words for getting topics back that the metadata lacks, from their directories. */
record RecreateWords(Subject subject) {
  Advice advice() {
    Directories directories = subject.action().directories();
    List<String> topics = directories.topicsToCreate();
    AdviceBuilder advice =
        new AdviceBuilder(
                "If the topics on " + subject.broker() + " are still wanted, create them again")
            .say("Do not delete their directories.");
    List<Finding> kept = directories.keptByStart();
    if (!kept.isEmpty()) {
      advice
          .say(
              "A start keeps these directories under names that end in -stray. So check the broker without this finding, and follow the plan for any other finding first.",
              HostCommands.without(HostCommands.SIMULATE_START, kept, "stray-directories"))
          .asking(SIMULATE_START)
          .say("Then start the broker.")
          .asking(START);
    }
    if (topics.isEmpty()) {
      return advice
          .say("Kafka creates its internal topics by itself. logdiff export reads the old records.")
          .build();
    }
    Command export = Command.of("logdiff export", HostCommands.LOG_DIRS, "${OTHER_LOG_DIRS-}");
    if (directories.areSomeSaved()) {
      export = export.and(HostCommands.SAVED_DELETED);
    }
    return advice
        .say(
            "Export the records, and follow the steps that the export prints: they create the topics, and produce the records.",
            export
                .and(topics.stream().map(topic -> "--topic " + PosixShell.word(topic)).toList())
                .and("--skip-open", "--as kcat", "--out \"${BACKUP_DIR:?}\"/export/"))
        .risk(
            "The records get new offsets and timestamps. To keep those, use logdiff salvage for each partition instead, which stops every broker that has the topic.");
  }
}
