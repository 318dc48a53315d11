package org.logdiff.cli.risk;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.replica.select.PartitionSelection;
import org.logdiff.live.ClientSettings;
import org.logdiff.live.ClusterObserver;
import org.logdiff.live.Observation;
import org.logdiff.live.OpenTransactions;
import org.logdiff.live.state.ClusterState;
import org.logdiff.live.state.OutageForecast;
import org.logdiff.live.state.StateFile;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** {@code risk --metadata-only}: observes a cluster, and adds that to the state file. */
final class MetadataRisk {
  /** The options of {@code risk} that are about logs, or about findings in them. */
  private static final List<String> UNUSED =
      List.of(
          "--at",
          "--ignore-ids",
          "--known",
          "--redact",
          "--redact-topics",
          "--away",
          "--no-unclean-election",
          "--cannot-answer",
          "--bootstrap-controller",
          "--estimate",
          "--schemas",
          "--key-message",
          "--value-message",
          "--show-keys");

  private MetadataRisk() {}

  /**
   * @throws ParameterException if something is given that would be passed over
   */
  static void requireFittingOptions(
      CommandLine command, boolean hasCluster, boolean hasDirectories) {
    if (!hasCluster || hasDirectories) {
      throw new ParameterException(
          command, "--metadata-only needs --bootstrap-server HOST:PORT, and takes no directories");
    }
    for (String option : UNUSED) {
      if (command.getParseResult().hasMatchedOption(option)) {
        throw new ParameterException(command, "--metadata-only cannot be combined with " + option);
      }
    }
  }

  /** The options that the printed commands repeat. */
  static ForecastRenderer.Given repeated(CommandLine command) {
    return new ForecastRenderer.Given(
        value(command, "--bootstrap-server").orElseThrow(),
        value(command, "--command-config"),
        value(command, "--class-path"),
        value(command, "--state"));
  }

  private static Optional<String> value(CommandLine command, String option) {
    return Optional.ofNullable(command.getParseResult().<Object>matchedOptionValue(option, null))
        .map(Object::toString);
  }

  static OutageForecast run(
      ClientSettings brokers,
      PartitionSelection selection,
      GivenConfig config,
      Optional<StateFile> file)
      throws IOException {
    Observation observation;
    OpenTransactions open;
    try (ClusterObserver observer = ClusterObserver.of(brokers)) {
      observation = observer.observe(selection, config);
      open = observer.openTransactions(observation);
    }
    ClusterState state = new ClusterState(observation.clusterId());
    if (file.isPresent()) {
      state =
          file.get()
              .update(
                  observation.clusterId(), old -> OutageForecast.record(observation, open, old));
    } else {
      OutageForecast.record(observation, open, state);
    }
    return OutageForecast.of(observation, open, state);
  }
}
