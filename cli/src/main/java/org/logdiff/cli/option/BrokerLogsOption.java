package org.logdiff.cli.option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.logdiff.analysis.evidence.brokerlog.BrokerLogs;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.cli.input.logs.TextLogFiles;
import org.logdiff.format.privacy.Shown;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The brokers' text logs, which are read once for a run. */
public final class BrokerLogsOption {
  public static final String NAME = "--broker-logs";

  @Option(
      names = NAME,
      paramLabel = "PATH",
      description =
          "Read the brokers' server.log and state-change.log, which show past outages, new replicas and elections. Give files, folders or archives, in any layout. May be repeated.")
  private List<Path> paths = new ArrayList<>();

  private BrokerLogs logs;

  /**
   * Empty if the option was not given.
   *
   * @param hidesNames whether the files' names are private
   * @throws ParameterException if a path cannot be listed
   */
  public Optional<BrokerLogs> given(
      CommandLine command, boolean hidesNames, Consumer<String> complaints) {
    if (logs == null && !paths.isEmpty()) {
      for (Path path : paths) {
        if (Files.notExists(path)) {
          throw new ParameterException(
              command, NAME + ": " + Shown.path(path) + ": no such file or directory");
        }
      }
      try {
        logs = TextLogFiles.read(paths, hidesNames, complaints);
      } catch (IOException e) {
        throw new ParameterException(command, NAME + ": " + Unreadable.why(e));
      }
    }
    return Optional.ofNullable(logs);
  }

  /** The settings, and the logs if any were given. */
  public GivenConfig addedTo(
      GivenConfig config, CommandLine command, boolean hidesNames, Consumer<String> complaints) {
    return given(command, hidesNames, complaints).map(config::withBrokerLogs).orElse(config);
  }
}
