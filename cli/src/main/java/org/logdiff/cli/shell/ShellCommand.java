package org.logdiff.cli.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.console.ColorMode;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.input.cluster.FetchedEvidence;
import org.logdiff.cli.inspect.Decoder;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.cli.option.ColorWord;
import org.logdiff.cli.option.Moment;
import org.logdiff.cli.option.OnePartitionOptions;
import org.logdiff.cli.option.PartitionNames;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.option.SchemaOptions;
import org.logdiff.live.Confirmation;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Takes one command after another. */
@Command(
    name = "shell",
    sortOptions = false,
    description = {
      "Starts an interactive shell.",
      "It has the commands of logdiff, with these directories as their default, and more"
          + " to go from a finding to the records and bytes around it."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = {
      "logdiff shell DIR... [-c COMMANDS]... [--partition T-P] [--show-keys]",
      "                     [--show-values] [--schemas PATH] [--at TIME] [--echo] ...",
      "       logdiff shell --bootstrap-server HOST:PORT [--topic GLOB]... ..."
    },
    parameterListHeading = "%nDirectories:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:You left the shell, or all commands of a script ended with 0.",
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
public final class ShellCommand extends ConsoleCommand {
  @Parameters(
      paramLabel = "DIR",
      arity = "0..*",
      description =
          "A broker's log dir, several of one broker joined by commas, or a partition"
              + " directory. One broker is enough.")
  private List<String> directories = new ArrayList<>();

  @Option(
      names = {"-c", "--command"},
      paramLabel = "COMMANDS",
      description =
          "Run these commands, separated by ';', and exit. May be repeated. Default: read"
              + " commands from the terminal or standard input.")
  private List<String> commands = new ArrayList<>();

  @Option(
      names = "--place",
      paramLabel = "PLACE",
      description = "Start at this place, such as kafka2/foo-0.")
  private String place;

  @Option(
      names = {"-p", "--partition"},
      preprocessor = PartitionNames.LeadingHyphen.class,
      paramLabel = "T-P",
      description =
          "Start in this partition: foo-0, foo:0, or 0 with --topic foo. Of a running cluster, fetch only the given ones.")
  private List<String> partitions = new ArrayList<>();

  @Option(
      names = {"-t", "--topic"},
      preprocessor = PartitionNames.LeadingHyphen.class,
      paramLabel = "TOPIC",
      description =
          "The topic, if --partition is only a number. Of a running cluster, fetch only the given ones; * and ? are wildcards.")
  private List<String> topics = new ArrayList<>();

  @Mixin private ClusterOptions cluster;

  @Mixin private ReadingOptions reading;

  @Option(
      names = {"-k", "--show-keys"},
      description = "Show record keys, in all commands.")
  private boolean showKeys;

  @Option(names = "--show-values", description = "Show values, in all commands.")
  private boolean showValues;

  @Mixin private SchemaOptions schemas;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      converter = Moment.class,
      description = "The time that all commands take as the present. Default: now.")
  private Instant at;

  @Option(names = "--echo", description = "Print each command before its output.")
  private boolean echo;

  @Option(
      names = "--color",
      paramLabel = "WHEN",
      defaultValue = "auto",
      converter = ColorWord.class,
      description = "Colour text: auto, always or never. Default: on a terminal.")
  private ColorMode color;

  private final Function<CommandSpec, CommandLineCommands> programCommands;

  /**
   * @param programCommands gives the commands of the command line, which the shell runs too
   */
  public ShellCommand(Console console, Function<CommandSpec, CommandLineCommands> programCommands) {
    super(console);
    this.programCommands = programCommands;
  }

  @Override
  public Integer call() {
    if (cluster.isGiven(spec.commandLine())) {
      return browseCluster();
    }
    if (directories.isEmpty()) {
      throw problem(
          "no directories given: name a broker's log dir, or --bootstrap-server HOST:PORT");
    }
    if (Set.copyOf(partitions).size() > 1 || Set.copyOf(topics).size() > 1) {
      throw problem("the shell starts in one partition, so give --partition and --topic once");
    }
    return browse(
        directories,
        brokers(directories),
        OnePartitionOptions.read(
            partitions.stream().findFirst().orElse(null),
            topics.stream().findFirst().orElse(null),
            spec.commandLine()));
  }

  /** As in the comparison, a finding counts only if a second read confirms it. */
  private int browseCluster() {
    PartitionSelection selection = PartitionNames.read(partitions, topics, spec.commandLine());
    List<List<Path>> given = brokers(directories);
    try (FetchedEvidence fetched =
        FetchedEvidence.of(
            console,
            spec.commandLine(),
            cluster,
            FetchedEvidence.plan(console.view(), cluster, selection, given))) {
      if (cluster.wantsEstimate()) {
        return fetched.print(fetched.fetch().estimate());
      }
      fetched.showing(() -> {
        fetched.fetch().run();
        Confirmation.run(
            console.view(),
            fetched.fetch(),
            FetchedEvidence.comparison(given, Runtime.getRuntime().availableProcessors()));
        return null;
      });
      fetched
          .fetch()
          .notes()
          .forEach(note -> console.advise("Not fetched: " + note.what() + ": " + note.why()));
      console.advise("These are copies from " + Times.readable(System.currentTimeMillis()) + ".");
      console.advise("They are removed when you leave the shell.");
      List<Path> copies = fetched.fetch().directories();
      return browse(
          Stream.concat(directories.stream(), copies.stream().map(Path::toString)).toList(),
          Stream.concat(given.stream(), copies.stream().map(List::of)).toList(),
          selection.partitions().size() == 1 && selection.topicGlobs().isEmpty()
              ? Optional.of(selection.partitions().getFirst())
              : Optional.empty());
    } catch (IOException e) {
      return refuse(Unreadable.why(e));
    }
  }

  private int browse(List<String> arguments, List<List<Path>> brokers, Optional<String> partition) {
    return new ShellStart(
            console,
            programCommands.apply(spec),
            new Settings(
                showKeys,
                showValues,
                Decoder.AUTO,
                new Settings.Schemas(schemas.decoder(console, brokers), schemas.arguments()),
                color,
                Optional.ofNullable(at)),
            echo)
        .run(arguments, brokers, place, partition, commands);
  }
}
