package org.logdiff.cli.risk;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** {@code risk --metadata-only}: the options that it refuses, and those that its advice repeats. */
final class MetadataRisk {
  /** The options of {@code risk} that are about logs, or about findings in them. */
  private static final List<String> UNUSED =
      List.of(
          "--at",
          "--ignore-ids",
          "--redact",
          "--redact-topics",
          "--broker-logs",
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
}
