package org.logdiff.cli;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.cli.console.ColorMode;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.option.ColorWord;
import org.logdiff.cli.option.Moment;
import org.logdiff.cli.shell.Settings;
import org.logdiff.cli.shell.ShellStart;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes one command after another. */
@Command(
    name = "shell",
    sortOptions = false,
    description = {
      "Takes commands, to go about in the logs.",
      "All those of logdiff, with these directories where they name none, and more: from a finding"
          + " to the bytes beside it."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = {
      "logdiff shell DIR... [-c COMMANDS]... [--place PLACE] [--show-keys]",
      "                     [--show-values] [--at TIME] [--echo] [--color WHEN]"
    },
    parameterListHeading = "%nDirectories:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:The user has left, or nothing graver came of any command.",
      "1:A command found an error.",
      "2:Something that was asked for could not be done.",
      "3:No error was found, but a verdict is undetermined."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  logdiff shell /mnt/kafka1 /mnt/kafka2 /mnt/kafka3",
      "  logdiff shell /mnt/kafka1 /mnt/kafka2 -c 'diff; finding 1; around'",
      "",
      "In it, 'help' lists the commands. History is kept in",
      "$XDG_STATE_HOME/logdiff/history, else ~/.local/state/logdiff/history."
    })
final class ShellCommand extends ConsoleCommand {
  @Parameters(
      paramLabel = "DIR",
      arity = "1..*",
      description =
          "The log dir of a broker, several log dirs of one broker joined by a comma, or"
              + " one partition directory. One is enough.")
  private List<String> directories = new ArrayList<>();

  @Option(
      names = {"-c", "--command"},
      paramLabel = "COMMANDS",
      description =
          "Run these, separated by ';', and leave. May be repeated. Without it, commands come from"
              + " the terminal, or from standard input.")
  private List<String> commands = new ArrayList<>();

  @Option(names = "--place", paramLabel = "PLACE", description = "Begin there, as in kafka2/foo-0.")
  private String place;

  @Option(
      names = {"-k", "--show-keys"},
      description = "Show record keys themselves, in all commands.")
  private boolean showKeys;

  @Option(names = "--show-values", description = "Show values, in all commands.")
  private boolean showValues;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      converter = Moment.class,
      description =
          "When delete horizons are looked at and the cleaner comes, in all commands. Default: now.")
  private Instant at;

  @Option(
      names = "--echo",
      description = "Show each command before what it says, as on a terminal.")
  private boolean echo;

  @Option(
      names = "--color",
      paramLabel = "WHEN",
      defaultValue = "auto",
      converter = ColorWord.class,
      description = "Colour text: auto, always or never. Default: on a terminal.")
  private ColorMode color;

  ShellCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    return new ShellStart(
            console,
            new CommandsForShell(spec),
            new Settings(showKeys, showValues, color, Optional.ofNullable(at)),
            echo)
        .run(directories, brokers(directories), place, commands);
  }
}
