package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.advice.plan.Operation.Type.STOP;
import static org.logdiff.analysis.advice.plan.Precondition.BROKER_STOPPED;
import static org.logdiff.analysis.advice.plan.Provision.FIND_WRONG_TOPIC_ID;
import static org.logdiff.analysis.advice.plan.Provision.WRITE_TOPIC_ID_BY_HAND;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.advice.plan.Directories;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Finding;
import org.logdiff.format.layout.PartitionDirectoryName;

/** The words for moving whole partition directories. Each step names the directories. */
record DirectoryWords(Subject subject) {
  private static final int NAMED = 3;

  Advice moveDuplicate() {
    Directories directories = subject.action().directories();
    List<Path> older = directories.olderDuplicates();
    List<String> undecided =
        directories.undecidedDuplicates().stream().map(copies -> Words.or(shown(copies))).toList();
    AdviceBuilder advice =
        subject.stopped(
            older.isEmpty()
                ? Title.of(
                    "Choose "
                        + Words.some(undecided, 1)
                        + " on "
                        + subject.broker()
                        + ", and move the other away")
                : Title.of(
                        "Move "
                            + Words.some(shown(older), NAMED)
                            + " on "
                            + subject.broker()
                            + " away, and keep it")
                    .tail(": ", "", "its records may be nowhere else"));
    for (Path directory : older) {
      advice
          .say(
              "The other directory was in use last and stays, as the other replicas follow its leader epochs. With BROKER_LOG_DIR set to the log dir "
                  + shownLogDir(directory)
                  + ", move this one away."
                  + CheckpointEntries.RESETS_CLEANER,
              HostCommands.moveReplicasAway(List.of(directory.getFileName().toString())))
          .in(subject.copies().originalOf(directory).getParent());
    }
    undecided.forEach(copies ->
        advice.say(
            "The files do not show whether "
                + copies
                + " was in use last. Compare each with another replica, or look into the broker's log, and move the other one out of its log dir."));
    return advice
        .sayIf(!undecided.isEmpty(), CheckpointEntries.RESET_CLEANER_BY_HAND)
        .say(
            "Do not delete the moved directory. If the one that stays began empty and has been the leader, the older records are nowhere else. Get them with logdiff export. "
                + subject.writingAgain("Write again what is still wanted."))
        .build();
  }

  Advice moveFuture() {
    return subject
        .stopped("Move " + named() + " on " + subject.broker() + " away")
        .say("Leave the replica itself where it is.", HostCommands.moveAway(subject.files()))
        .build();
  }

  Advice moveOfOtherTopic() {
    if (subject.has(FIND_WRONG_TOPIC_ID)) {
      return subject
          .stopped(
              Title.of(
                      "Find out which of "
                          + named()
                          + " on "
                          + subject.broker()
                          + " has the wrong topic id")
                  .tail(", and move it ", "Then move that directory ", "away"))
          .say(
              "kafka-topics.sh --describe shows the topic's id. Move only a directory whose partition.metadata has another one out of the log dir, and keep it.")
          .say(CheckpointEntries.RESET_CLEANER_BY_HAND)
          .build();
    }
    return subject
        .stopped(
            "Move " + named() + " on " + subject.broker() + " away, which has the wrong topic id")
        .say("Check that kafka-topics.sh --describe shows another id than its partition.metadata.")
        .say(
            "Then move the directory out of the log dir, and keep it."
                + CheckpointEntries.RESETS_CLEANER,
            HostCommands.moveReplicasAway(subject.directories()))
        .build();
  }

  Advice restoreStray() {
    List<Command> commands = new ArrayList<>();
    for (Finding finding : subject.findings()) {
      String stray = Directories.of(finding).get(0).getFileName().toString();
      PartitionDirectoryName.parse(stray)
          .map(name -> name.partition().toString())
          .ifPresent(partition -> {
            commands.add(HostCommands.putInPlace(stray, partition));
            Directories.topicIdToWrite(finding)
                .ifPresent(id -> commands.add(HostCommands.writeTopicId(partition, id)));
          });
    }

    return new AdviceBuilder(
            "Keep " + named() + " on " + subject.broker() + ", and put it back if needed")
        .say(
            "If a leader has the records, the broker copies them by itself: skip the rest of this step.")
        .say(
            "If none has: "
                + subject.checks(BROKER_STOPPED)
                + " Move the directory in use out of the log dir, and give its name to the directory that has the records. The command first removes the checkpoint entries of the directory in use, which could delete records or bring deleted keys back.",
            commands)
        .asking(STOP)
        .sayIf(subject.has(WRITE_TOPIC_ID_BY_HAND), FileWords.WRITE_TOPIC_ID)
        .risk(
            "Records that were written to the directory in use are no longer served. Read them from the moved directory with logdiff export. "
                + subject.writingAgain("Produce them again."));
  }

  /** For the directories whose topic id the metadata shows. */
  List<Command> writeTopicIds() {
    return subject.targets().stream()
        .flatMap(target ->
            target.findings().stream()
                .flatMap(finding -> Directories.topicIdToWrite(finding).stream())
                .limit(1)
                .map(id -> HostCommands.writeTopicId(target.partition(), id)))
        .toList();
  }

  private String named() {
    return Words.some(
        shown(subject.findings().stream().flatMap(each -> Directories.of(each).stream()).toList()),
        NAMED);
  }

  /** Each with the name of its log dir, as in {@code d1/foo-0}. */
  private List<String> shown(List<Path> directories) {
    List<String> brief =
        directories.stream()
            .map(subject.copies()::originalOf)
            .map(path ->
                path.subpath(Math.max(0, path.getNameCount() - 2), path.getNameCount()).toString())
            .toList();
    return brief.stream().distinct().count() == brief.size()
        ? brief
        : directories.stream().map(path -> subject.copies().originalOf(path).toString()).toList();
  }

  private String shownLogDir(Path directory) {
    return String.valueOf(subject.copies().originalOf(directory).getParent());
  }
}
