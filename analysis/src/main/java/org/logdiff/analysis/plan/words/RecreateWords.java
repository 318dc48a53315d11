package org.logdiff.analysis.plan.words;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.report.Finding;
import org.logdiff.format.layout.PartitionDirectoryName;

/** The words for getting topics back that the metadata lacks, from their directories. */
record RecreateWords(Subject subject) {
  Advice advice() {
    List<PartitionDirectoryName> directories = directories(subject.findings());
    List<String> topics =
        directories.stream()
            .map(name -> name.partition().topic())
            .filter(topic -> !topic.startsWith("__"))
            .distinct()
            .sorted()
            .toList();
    AdviceBuilder advice =
        new AdviceBuilder(
                "If the topics on " + subject.broker() + " are still wanted, create them again")
            .say("Do not delete their directories.");
    // A start keeps all directories except those that end in -delete.
    List<Finding> kept =
        subject.findings().stream()
            .filter(
                finding -> !has(directories(List.of(finding)), PartitionDirectoryName.State.DELETE))
            .toList();
    if (!kept.isEmpty()) {
      advice
          .say(
              "A start keeps these directories under names that end in -stray. So check the broker without this finding, and follow the plan for any other finding first.",
              BrokerFiles.simulateStartWithout(kept, "stray-directories"))
          .say("Then start the broker.");
    }
    if (topics.isEmpty()) {
      return advice
          .say("Kafka creates its internal topics by itself. logdiff export reads the old records.")
          .build();
    }
    Command export = Command.of("logdiff export", BrokerFiles.LOG_DIRS);
    if (has(directories, PartitionDirectoryName.State.DELETE)) {
      export = export.and(BrokerFiles.SAVED_DELETED);
    }
    return advice
        .say(
            "Export the records, and follow the steps that the export prints: they create the topics, and produce the records. Add the log dirs of the other brokers that had the topics. If the records have headers, use --as console-producer.",
            export
                .and(topics.stream().map(topic -> "--topic " + Shell.word(topic)).toList())
                .and("--skip-open", "--as kcat", "--out \"${BACKUP_DIR:?}\"/export/"))
        .risk(
            "The records get new offsets and timestamps. To keep those, use logdiff salvage for each partition instead, which stops every broker that has the topic.");
  }

  /** Each detail of these hazards begins with the name of a directory and a colon. */
  private static List<PartitionDirectoryName> directories(List<Finding> findings) {
    return findings.stream()
        .flatMap(finding -> Stream.ofNullable(finding.detail().hazard()))
        .flatMap(hazard -> hazard.details().stream())
        .flatMap(line -> PartitionDirectoryName.parse(line.split(":", 2)[0]).stream())
        .toList();
  }

  private static boolean has(
      List<PartitionDirectoryName> directories, PartitionDirectoryName.State state) {
    return directories.stream().anyMatch(name -> name.state() == state);
  }
}
