package org.logdiff.analysis.plan.words;

import java.util.ArrayList;
import java.util.List;

/**
 * Commands for a broker's host. They name no path that was read, since that may be a copy, and they
 * overwrite no earlier backup. The variable is not LOG_DIR: Kafka's scripts write their own logs
 * there.
 */
final class BrokerFiles {
  static final String LOG_DIR = "\"${BROKER_LOG_DIR:?}\"";

  private BrokerFiles() {}

  /**
   * @param files relative to the log dir
   */
  static List<Command> copy(List<String> files) {
    return toBackup("cp -a", "copy", files);
  }

  /**
   * @param files relative to the log dir
   */
  static List<Command> moveAway(List<String> files) {
    return toBackup("mv", "moved", files);
  }

  /** Files of partitions go one by one, as their names repeat. */
  private static List<Command> toBackup(String program, String folder, List<String> files) {
    List<Command> commands = new ArrayList<>();
    List<String> together = new ArrayList<>();
    for (String file : files.stream().distinct().toList()) {
      if (file.contains("/")) {
        commands.add(command(program, List.of(file), file.substring(0, file.indexOf('/'))));
      } else {
        together.add(file);
      }
    }
    if (!together.isEmpty()) {
      commands.add(command(program, together, folder));
    }
    return commands;
  }

  private static Command command(String program, List<String> files, String folder) {
    return Command.of("(cd " + LOG_DIR + " &&", program)
        .and(files.stream().map(Shell::path).toList())
        .and("\"$(mktemp -d \"${BACKUP_DIR:?}\"/" + Shell.word(folder + ".XXXXXX") + ")\")");
  }
}
