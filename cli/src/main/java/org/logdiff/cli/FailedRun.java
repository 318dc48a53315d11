package org.logdiff.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jline.utils.Signals;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.compare.CompareCommand;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.option.BrokerArgument;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.option.InputOptions;
import org.logdiff.cli.option.KnownFindings;
import org.logdiff.cli.option.MonitoringOptions;
import org.logdiff.cli.output.monitoring.JUnitReport;
import org.logdiff.cli.output.monitoring.MarkdownSummary;
import org.logdiff.cli.output.monitoring.Metrics;
import org.logdiff.cli.output.monitoring.RunSummary;
import org.logdiff.cli.output.monitoring.ShownState;
import org.logdiff.live.Scope;
import org.logdiff.live.state.StateFile;
import org.logdiff.live.state.StateSchedule;
import org.logdiff.live.state.StateSummary;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.TypeConversionException;

/**
 * Writes the files of {@code --metrics}, {@code --junit} and {@code --markdown} for a run that ends
 * with status 2 and has not written that status itself. Otherwise the files would keep the result
 * of the last good run, and no alert would fire.
 */
final class FailedRun {
  private static final List<String> OPTIONS = List.of("--metrics", "--junit", "--markdown");
  private static final String STANDARD_OUTPUT = "-";
  private static final int STATUS = ExitStatus.NOT_DONE.code();

  /** The signals at which the JVM exits, by their numbers, which POSIX fixes. */
  private static final Map<String, Integer> SIGNALS = Map.of("HUP", 1, "INT", 2, "TERM", 15);

  private static final int STATUS_OF_SIGNAL_0 = 128;

  private final Console console;
  private final ParseResult command;
  private final String name;

  private FailedRun(Console console, String... arguments) {
    this.console = console;
    // The arguments may be the reason for the failure, so the parser must read on after an error.
    CommandLine tree = CommandTree.of(console, arguments);
    Stream.concat(Stream.of(tree), tree.getSubcommands().values().stream())
        .forEach(each -> each.getCommandSpec().parser().collectErrors(true));
    ParseResult parsed = tree.parseArgs(arguments);
    command = parsed.hasSubcommand() ? parsed.subcommand() : parsed;
    name =
        command.commandSpec().userObject() instanceof CompareCommand
            ? RunSummary.COMPARISON
            : command.commandSpec().name();
  }

  /** Called at the end of a run whose exit status is 2. */
  static void report(Console console, String... arguments) {
    if (isMonitored(arguments) && !console.log().isMonitored(STATUS)) {
      new FailedRun(console, arguments).write();
    }
  }

  /** Has the failure reported if a signal ends the process, as a scheduler's timeout does. */
  static void reportOnSignals(Console console, String... arguments) {
    if (isMonitored(arguments)) {
      SIGNALS.forEach((signal, number) ->
          Signals.register(
              signal,
              () -> {
                try {
                  console.log().complained("interrupted by SIG" + signal);
                  report(console, arguments);
                } finally {
                  System.exit(STATUS_OF_SIGNAL_0 + number);
                }
              }));
    }
  }

  private static boolean isMonitored(String... arguments) {
    for (String argument : arguments) {
      if (OPTIONS.contains(argument.split("=", 2)[0])) {
        return true;
      }
    }
    return false;
  }

  private void write() {
    RunSummary summary =
        RunSummary.ofFailure(
            name,
            value("--redact") == null
                ? console.log().complaints()
                : List.of("The reason is on standard error, because --redact is given."));
    String metrics = value("--metrics");
    write(
        "--metrics",
        out ->
            Metrics.writeFailure(
                summary,
                name.equals(RunSummary.COMPARISON) ? state() : Optional.empty(),
                Objects.requireNonNullElse(
                    value("--run-name"), MonitoringOptions.runNameOf(metrics)),
                STATUS,
                Instant.now(),
                out));
    write("--markdown", out -> MarkdownSummary.write(summary, out));
    write("--junit", out -> JUnitReport.write(summary, console.brokerNames(), out));
    console.log().monitored(STATUS);
    console.listUnwritten();
  }

  /** A failure must not end the alerts on the findings of earlier runs. */
  private Optional<ShownState> state() {
    String file = value("--state");
    if (file == null) {
      return Optional.empty();
    }
    Scope scope = new Scope(PartitionSelection.ALL, values("--exclude-topic"));
    long maxAgeMs =
        Objects.requireNonNullElse(
            command.<Long>matchedOptionValue("--max-age", null),
            StateSchedule.Limits.DEFAULT_MAX_AGE_MS);
    try {
      return new StateFile(Path.of(file))
          .read()
          .map(
              state -> StateSummary.of(state, scope, maxAgeMs, known(), System.currentTimeMillis()))
          .map(whole -> new ShownState(whole, whole, Path.of(file), value("--redact") == null));
    } catch (IOException | InvalidPathException e) {
      return Optional.empty(); // the run has said so, or has failed earlier
    }
  }

  private Set<String> known() {
    String file = value("--known");
    try {
      return file != null && Files.isRegularFile(Path.of(file))
          ? KnownFindings.read(Path.of(file))
          : Set.of();
    } catch (IOException e) {
      return Set.of(); // a file that cannot be read mutes nothing
    }
  }

  private void write(String option, FormOptions.Rendering rendering) {
    String file = value(option);
    if (file == null) {
      return;
    }
    if (file.equals(STANDARD_OUTPUT)) {
      if (!console.log().isMonitored()) { // a second document would spoil the first
        FormOptions.writeTo(file, console, rendering);
      }
      return;
    }
    OutputFile output = OutputFile.at(file);
    String objection =
        InputOptions.objection(command.commandSpec(), option, file)
            .orElseGet(() -> output.objection(EvidenceGuard.of(evidence())));
    if (objection == null && option.equals("--metrics")) {
      FormOptions.writeMetricsTo(file, console, rendering);
    } else if (objection == null) {
      FormOptions.writeTo(file, console, rendering);
    } else if (!console.log().complaints().contains(objection)) {
      console.complain(objection);
    }
  }

  /** The last value of an option as it was typed; null if it was not given. */
  private String value(String option) {
    List<String> values = values(option);
    return values.isEmpty() ? null : values.get(values.size() - 1);
  }

  private List<String> values(String option) {
    OptionSpec given = command.matchedOption(option);
    return given == null ? List.of() : given.originalStringValues();
  }

  private List<List<Path>> evidence() {
    List<List<Path>> directories = new ArrayList<>();
    List<ArgSpec> naming = new ArrayList<>(command.matchedPositionalsSet());
    Stream.ofNullable(command.matchedOption("--beside")).forEach(naming::add);
    for (ArgSpec parameter : naming) {
      for (String argument : parameter.originalStringValues()) {
        try {
          directories.add(BrokerArgument.paths(argument));
        } catch (TypeConversionException e) {
          continue; // names no directory, and the run has said so
        }
      }
    }
    return directories;
  }
}
