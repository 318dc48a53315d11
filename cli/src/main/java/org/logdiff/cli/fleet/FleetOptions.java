package org.logdiff.cli.fleet;

import java.util.function.Consumer;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.cli.option.ConfigOption;
import org.logdiff.cli.option.KnownOption;
import org.logdiff.cli.option.PartitionOptions;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

/** The options that all engines share. */
public final class FleetOptions {
  @Mixin private PartitionOptions partitions;
  @Mixin private ConfigOption config;

  @Mixin private KnownOption known;

  /**
   * @throws ParameterException if something is wrong with them
   */
  public FleetSettings settings(CommandLine command, String build, Consumer<String> remarks) {
    PartitionSelection selection = partitions.given(command);
    GivenConfig given = config.given(command);
    return new FleetSettings(
        selection.partitions(),
        selection.topicGlobs(),
        given,
        known.given(command, remarks).stream().sorted().toList(),
        build);
  }
}
