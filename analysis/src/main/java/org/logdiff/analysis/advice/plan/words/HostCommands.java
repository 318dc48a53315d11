package org.logdiff.analysis.advice.plan.words;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.report.Finding;

/**
 * Commands for a broker's host. They name no path that was read, since that may be a copy, and they
 * overwrite no earlier backup. The variable is not LOG_DIR: Kafka's scripts write their own logs
 * there.
 */
final class HostCommands {
  static final String LOG_DIR = "\"${BROKER_LOG_DIR:?}\"";

  /** All log dirs of the broker, with its metadata.log.dir. */
  static final String LOG_DIRS = "\"${BROKER_LOG_DIRS:-${BROKER_LOG_DIR:?}}\"";

  /** One broker's files do not show what it has missed. */
  static final String BESIDE = "${OTHER_LOG_DIRS:+--beside $OTHER_LOG_DIRS}";

  /** The simulation that precedes every start of a broker. */
  static final Command SIMULATE_START = Command.of("logdiff start", LOG_DIRS, BESIDE);

  /** The same while other brokers run. */
  static final Command SIMULATE_START_IN_CLUSTER =
      Command.of("logdiff start", LOG_DIRS)
          .and("--bootstrap-server \"$BOOTSTRAP_SERVER\"")
          .and("--command-config \"${COMMAND_CONFIG:-/dev/null}\"");

  /** The folders that {@link #moveDeleted} and {@link #copyDeleted} have made. */
  static final String SAVED_DELETED = "\"${BACKUP_DIR:?}\"/deleted.*";

  private static final String COPY = "copy";

  /**
   * The same command runs on each broker, so it reads the id from the log dir: node.id under KRaft,
   * and broker.id with ZooKeeper.
   */
  private static final List<String> INTO_NEW_COPY =
      List.of(
          "\"$(mktemp -d \"${BACKUP_DIR:?}/copy.broker-$(sed -n",
          "'s/^[bn].*\\.id=//p' meta.properties).XXXXXX\")\")");

  private HostCommands() {}

  static String checkDown(List<Broker> brokers) {
    return "Check that "
        + Subject.together(brokers)
        + (brokers.size() == 1 ? " is" : " are")
        + " stopped.";
  }

  /**
   * A simulation of the start without some findings.
   *
   * @param name of the file in the backup directory that gets their fingerprints
   */
  static List<Command> without(Command simulation, List<Finding> findings, String name) {
    if (findings.isEmpty()) {
      return List.of(simulation);
    }
    String file = "\"${BACKUP_DIR:?}\"/" + name + ".known";
    return List.of(
        Command.of("printf '%s\\n'")
            .and(findings.stream().map(Finding::fingerprint).distinct().toList())
            .and(">" + file),
        simulation.and("--known " + file));
  }

  /**
   * @param files relative to the log dir
   */
  static List<Command> copy(List<String> files) {
    return toBackup("cp -a", COPY, files);
  }

  /**
   * @param files relative to the log dir
   */
  static List<Command> moveAway(List<String> files) {
    return changing(moveForeignFilesAway(files));
  }

  /** Moves the directories of partitions away, and leaves no entry for the cleaner behind. */
  static List<Command> moveReplicasAway(List<String> partitions) {
    return moveAway(partitions).stream()
        .map(CheckpointEntries.resetCleaner(partitions)::then)
        .toList();
  }

  /** A running broker does not miss the files that are not Kafka's. */
  static List<Command> moveForeignFilesAway(List<String> files) {
    return toBackup("mv", "moved", files);
  }

  private static List<Command> changing(List<Command> commands) {
    return commands.stream().map(command -> command.changing(true)).toList();
  }

  /** Moves the AppleDouble files of all partition directories, which can be too many to name. */
  static Command moveMacFilesAway() {
    return Command.changing(
        "(to=$(mktemp -d \"${BACKUP_DIR:?}/moved.XXXXXX\") &&",
        "for file in " + LOG_DIR + "/*/._*; do",
        "folder=${file%/*};",
        "[ ! -f \"$file\" ] ||",
        "mv \"$file\" \"$to/${folder##*/}${file##*/}\" || exit;",
        "done)");
  }

  /** Moves {@code -delete} directories into one of {@link #SAVED_DELETED}. */
  static List<Command> moveDeleted(List<String> directories) {
    return changing(toBackup("mv", "deleted", directories));
  }

  static List<Command> copyDeleted(List<String> directories) {
    return toBackup("cp -a", "deleted", directories);
  }

  /**
   * Renames the files of deleted segments back, and overwrites nothing.
   *
   * @param logs the {@code .log.deleted} files, relative to the log dir
   */
  static Command undelete(String partition, List<String> logs) {
    return CheckpointEntries.resetCleaner(List.of(partition))
        .then(
            Command.of("(cd " + LOG_DIR + "/" + PosixShell.word(partition) + " &&", "for file in"))
        .and(
            logs.stream()
                .map(log -> log.substring(log.lastIndexOf('/') + 1).replace(".log.", ".*."))
                .toList())
        .and("; do")
        .and("mv -n \"$file\" \"${file%.deleted}\" || exit; done)");
  }

  /**
   * Gives a directory the name of a partition, and keeps the one that had that name. The entries in
   * the checkpoints were those of the replaced log, whose log start offset would delete records.
   */
  static Command putInPlace(String directory, String partition) {
    String name = PosixShell.path(partition);
    return Command.of("[ -d " + LOG_DIR + "/" + PosixShell.word(directory) + " ]")
        .then(CheckpointEntries.resetCleaner(List.of(partition)))
        .then(CheckpointEntries.resetLogStart(List.of(partition)))
        .then(Command.of("(cd " + LOG_DIR + " &&", "{ [ ! -e " + name + " ] ||", "mv " + name))
        .and(newFolder("moved") + "; } &&", "mv " + PosixShell.path(directory), name + ")");
  }

  static Command writeTopicId(String partition, String topicId) {
    return Command.changing(
        "printf 'version: 0\\ntopic_id: %s' " + PosixShell.word(topicId),
        ">" + LOG_DIR + "/" + PosixShell.word(partition + "/partition.metadata"));
  }

  /** Each partition gets a folder of its own, as the names of their files repeat. */
  private static List<Command> toBackup(String program, String folder, List<String> files) {
    Map<String, List<String>> byPartition = new LinkedHashMap<>();
    List<String> together = new ArrayList<>();
    for (String file : files.stream().distinct().toList()) {
      int slash = file.indexOf('/');
      (slash < 0
              ? together
              : byPartition.computeIfAbsent(file.substring(0, slash), none -> new ArrayList<>()))
          .add(file);
    }
    List<Command> commands = new ArrayList<>();
    byPartition.forEach((partition, own) -> commands.add(command(program, own, partition)));
    if (!together.isEmpty()) {
      commands.add(
          together.size() == 1
              ? command(program, together, folder)
              : ofThoseHere(program, together, folder));
    }
    return commands;
  }

  /** Several partitions may be spread over brokers and log dirs. It fails if none is here. */
  private static Command ofThoseHere(String program, List<String> files, String folder) {
    return Command.of("(cd " + LOG_DIR + " &&", "set -- && for name in")
        .andListing(
            files.stream().map(PosixShell::path).toList(), List.of(files), List.of("$(LIST)"))
        .and("; do")
        .and("[ ! -e \"$name\" ] || set -- \"$@\" \"$name\"; done &&")
        .and(program + " \"$@\"")
        .and(into(folder));
  }

  /** A shell expression that makes a new directory for a backup, and gives its path. */
  static String newFolder(String name) {
    return "\"$(mktemp -d \"${BACKUP_DIR:?}\"/" + PosixShell.word(name + ".XXXXXX") + ")\"";
  }

  /** The end of a command that runs in the log dir. */
  private static List<String> into(String folder) {
    return folder.equals(COPY) ? INTO_NEW_COPY : List.of(newFolder(folder) + ")");
  }

  private static Command command(String program, List<String> files, String folder) {
    return Command.of("(cd " + LOG_DIR + " &&", program)
        .and(files.stream().map(PosixShell::path).toList())
        .and(into(folder));
  }
}
