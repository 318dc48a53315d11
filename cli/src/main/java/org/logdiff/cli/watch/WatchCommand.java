package org.logdiff.cli.watch;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jline.utils.Signals;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.compare.ScheduleOptions;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.option.CapacityOptions;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.cli.option.ConfigOption;
import org.logdiff.cli.option.KnownOption;
import org.logdiff.cli.option.PartitionOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.option.StateOption;
import org.logdiff.live.Scope;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/** The exporter: it schedules {@code risk --metadata-only} and the comparison. */
@Command(
    name = "watch",
    sortOptions = false,
    description = {
      "Watches a running cluster, and serves metrics for Prometheus.",
      "It runs risk --metadata-only every minute, and the comparison every day and soon after"
          + " a long outage. It serves /metrics, /healthz, /report and a status page."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "logdiff watch --bootstrap-server HOST:PORT --state FILE [OPTION...]",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:It was stopped by SIGTERM or SIGINT.",
      "2:It could not start. Findings, and runs that fail, do not end it."
    },
    footerHeading = "%nExample:%n",
    footer = "  logdiff watch --bootstrap-server kafka:9092 --state orders.state --budget 200G")
public final class WatchCommand extends ConsoleCommand {
  private static final List<String> READ_BY_EACH_RUN =
      List.of("--command-config", "--controller-config", "--known", "--config");

  /**
   * For an observation after SIGTERM. Schedulers wait 30 seconds, and a silent broker takes longer.
   */
  private static final Duration LONGEST_STOP = Duration.ofSeconds(5);

  @Mixin private ClusterOptions cluster;

  @Mixin private StateOption state;

  @Mixin private ScheduleOptions schedule;

  @Option(
      names = "--listen",
      paramLabel = "HOST:PORT",
      defaultValue = "127.0.0.1:9404",
      converter = ListenAddress.class,
      description = "Serve the metrics and the pages on this address. Default: 127.0.0.1:9404.")
  private InetSocketAddress address;

  @Option(
      names = "--run-name",
      paramLabel = "NAME",
      description =
          "The value of the label 'run' in all metrics. Default: the name of the state file, without .state.")
  private String runName;

  @Option(
      names = "--external-url",
      paramLabel = "URL",
      description = "The address under which people reach the status page. The alerts link to it.")
  private String externalUrl;

  @Mixin private TimetableOptions times;

  @Mixin private PartitionOptions partitions;

  @Mixin private KnownOption known;

  @Mixin private ConfigOption config;

  @Mixin private ReadingOptions reading;

  @Mixin private CapacityOptions capacity;

  private final Runs runs;

  public WatchCommand(Console console, Runs runs) {
    super(console);
    this.runs = runs;
  }

  @Override
  public Integer call() throws InterruptedException {
    CommandLine command = spec.commandLine();
    if (!cluster.isGiven(command) || stateFile() == null) {
      throw problem("watch needs --bootstrap-server HOST:PORT and --state FILE");
    }
    if (cluster.wantsEstimate()) {
      return runs.inThisProcess(console, arguments().comparison());
    }
    WatchLog log = new WatchLog(console);
    try (Watcher watcher = watcher(log);
        WatchServer server = new WatchServer(address, watcher)) {
      stopOnSignals(watcher);
      log.say("Serving " + server.url() + " and " + WatchServer.METRICS + ".");
      WatchMemory.of(arguments().comparison()).tell(log);
      watcher.run();
    } catch (IOException e) {
      return refuse(Unreadable.why(e));
    }
    log.say("Stopped.");
    return ExitStatus.CLEAN.code();
  }

  /**
   * @throws IOException if the state file is refused, or another process watches with it
   */
  Watcher watcher(WatchLog log) throws IOException {
    CommandLine command = spec.commandLine();
    Timetable timetable = times.given(command);
    checkWhatTheRunsNeed(command);
    StateView.Source source =
        new StateView.Source(
            state.given(command, cluster, List.of()).orElseThrow(),
            new Scope(partitions.given(command), state.excludedGlobs()),
            schedule.given(command, true),
            () -> known.given(command, remark -> {}));
    WatchStatus.Setup setup =
        new WatchStatus.Setup(
            runName(),
            externalUrl(),
            arguments(),
            PageCommands.of(arguments(), Pod.of(console::variable), stateFile()),
            timetable,
            System.currentTimeMillis());
    return new Watcher(setup, source, runs, stateFile(), log);
  }

  private Path stateFile() {
    return spec.commandLine().getParseResult().matchedOptionValue("--state", null);
  }

  private RunArguments arguments() {
    return new RunArguments(spec.commandLine().getParseResult());
  }

  private String externalUrl() {
    if (externalUrl != null && !externalUrl.matches("https?://[^\\s/@]+(/\\S*)?")) {
      throw problem(
          "--external-url needs an address without a login, such as https://logdiff.example.org/");
    }
    return Objects.requireNonNullElse(externalUrl, "");
  }

  private String runName() {
    String ofFile = String.valueOf(stateFile().getFileName()).replaceFirst("(?<=.)\\.state$", "");
    return Objects.requireNonNullElse(runName, ofFile);
  }

  /** A mistake in an option ends the command now, and does not fail each run from now on. */
  private void checkWhatTheRunsNeed(CommandLine command) {
    for (String name : READ_BY_EACH_RUN) {
      OptionSpec option = spec.findOption(name);
      for (String value : option.originalStringValues()) {
        if (isPipeOrDescriptor(value)) {
          throw problem(
              "%s %s: each run reads this file again, so it must be a regular file"
                  .formatted(name, value));
        }
      }
    }
    cluster.brokers(command);
    cluster.controllers(command);
    known.given(command, console::complain);
    config.given(command);
    capacity.threads(command);
  }

  private static boolean isPipeOrDescriptor(String value) {
    Path path = Path.of(value);
    return !value.equals("/dev/null")
        && (value.matches("/dev/stdin|/dev/fd/.*|/proc/self/fd/.*")
            || (Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path)));
  }

  /** Every file is replaced atomically, so an observation that does not end need not be awaited. */
  private static void stopOnSignals(Watcher watcher) {
    for (String signal : List.of("TERM", "INT")) {
      Signals.register(
          signal,
          () -> {
            try {
              watcher.stop();
              Thread.sleep(LONGEST_STOP.toMillis());
            } catch (InterruptedException e) {
              Thread.currentThread().interrupt();
            }
            System.exit(ExitStatus.CLEAN.code());
          });
    }
  }
}
