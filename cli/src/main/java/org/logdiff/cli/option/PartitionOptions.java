package org.logdiff.cli.option;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Which partitions a command takes. */
public final class PartitionOptions {
  @Option(
      names = {"-p", "--partition"},
      preprocessor = PartitionNames.LeadingHyphen.class,
      paramLabel = "T-P",
      description =
          "Only this partition: foo-0, foo:0, or 0 with --topic foo. May be repeated. Default: all.")
  private List<String> partitions = new ArrayList<>();

  @Option(
      names = {"-t", "--topic"},
      preprocessor = PartitionNames.LeadingHyphen.class,
      paramLabel = "GLOB",
      description = "Only this topic; * and ? are wildcards. May be repeated.")
  private List<String> topicGlobs = new ArrayList<>();

  /**
   * @throws ParameterException if a name is no partition's
   */
  public PartitionSelection given(CommandLine command) {
    return PartitionNames.read(partitions, topicGlobs, command);
  }
}
