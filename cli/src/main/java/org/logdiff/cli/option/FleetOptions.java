package org.logdiff.cli.option;

import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Consumer;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.select.PartitionSelection;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.fleet.FleetSettings;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options that all engines share. */
public final class FleetOptions {
  @Mixin private PartitionOptions partitions;
  @Mixin private ConfigOption config;

  @Option(
      names = "--known",
      paramLabel = "FILE",
      description = "Leave out findings whose fingerprints are in FILE.")
  private Path known;

  /**
   * @throws ParameterException if something is wrong with them
   */
  public FleetSettings settings(CommandLine command, String build, Consumer<String> remarks) {
    PartitionSelection selection = partitions.given(command);
    GivenConfig given = config.given(command);
    try {
      return new FleetSettings(
          selection.partitions(),
          selection.topicGlobs(),
          given,
          known == null
              ? List.of()
              : KnownFindings.read(known, LocalDate.now(ZoneOffset.UTC), remarks).stream()
                  .sorted()
                  .toList(),
          build);
    } catch (IOException e) {
      throw new ParameterException(command, "--known " + known + ": " + OutputFile.reason(e));
    }
  }
}
