package org.logdiff.cli;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;

/**
 * {@code logdiff --help}: one screen that leads from a question to a command. The options are in
 * the help of each command.
 *
 * @param questions by the name of the command that answers it
 */
record ProgramHelp(Map<String, String> questions, Function<String, Purpose> purposes)
    implements IHelpSectionRenderer {
  private static final String SECTION = "program";

  /** The groups of commands, in their order. */
  enum Purpose {
    CORE(""),
    INCIDENT("When a broker is down or full, or a deleted key is back:\n"),
    COPIES_AND_MONITORING("Copying records, and monitoring:\n"),
    /** Only their names are listed, so that the page fits a screen. */
    REFERENCE("Findings, reports and options: ");

    private final String heading;

    Purpose(String heading) {
      this.heading = heading;
    }
  }

  void replaceHelpOf(CommandLine program) {
    CommandLine.Model.UsageMessageSpec usage = program.getCommandSpec().usageMessage();
    usage.sectionKeys(List.of(SECTION)).sectionMap(Map.of(SECTION, this));
  }

  @Override
  public String render(CommandLine.Help help) {
    StringBuilder text =
        new StringBuilder(
            """
            Usage: logdiff DIR DIR...    Run this first: compares the brokers' log dirs.
                   logdiff COMMAND -h    Lists its options. No command writes to a log dir.

            """);
    for (Purpose purpose : Purpose.values()) {
      List<String> names =
          questions.keySet().stream().filter(name -> purposes.apply(name) == purpose).toList();
      text.append(purpose.heading);
      if (purpose == Purpose.REFERENCE) {
        text.append(String.join(", ", names)).append('\n');
      } else {
        names.forEach(name -> text.append("  %-9s %s\n".formatted(name, questions.get(name))));
      }
    }
    return text
        + """
        Example: logdiff /mnt/kafka1 /mnt/kafka2 /mnt/kafka3 --partition foo-0
        Exit status: 0 OK, 1 an error was found, 2 could not be done, 3 undetermined.
        """;
  }
}
