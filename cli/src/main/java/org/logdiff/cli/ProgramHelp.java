package org.logdiff.cli;

import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.IHelpSectionRenderer;

/**
 * {@code logdiff --help}: one screen that leads from a question to a command. The options are in
 * the help of each command.
 *
 * @param questions by the name of the command that answers it
 */
record ProgramHelp(Map<String, String> questions) implements IHelpSectionRenderer {
  private static final String SECTION = "program";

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
                   logdiff COMMAND ...

            """);
    questions.forEach((name, question) -> text.append("  %-16s %s\n".formatted(name, question)));
    return text
        + """

        Example: logdiff /mnt/kafka1 /mnt/kafka2 /mnt/kafka3 --partition foo-0
        Its options: logdiff compare -h. logdiff never writes to a log dir.
        Exit status: 0 OK, 1 an error was found, 2 could not be done, 3 undetermined.
        """;
  }
}
