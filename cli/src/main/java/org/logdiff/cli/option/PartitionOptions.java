package org.logdiff.cli.option;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.select.PartitionSelection;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Which partitions a command takes. */
public final class PartitionOptions {
  @Option(
      names = {"-p", "--partition"},
      paramLabel = "T-P",
      description =
          "Only this partition, as in foo-0. May be repeated. Without this and --topic: all.")
  private List<String> partitions = new ArrayList<>();

  @Option(
      names = {"-t", "--topic"},
      paramLabel = "GLOB",
      description = "Only topics of such names; * and ? are wild. May be repeated.")
  private List<String> topicGlobs = new ArrayList<>();

  /**
   * @throws ParameterException if a name is no partition's
   */
  public PartitionSelection given(CommandLine command) {
    for (String name : partitions) {
      if (!PartitionName.isOne(name)) {
        throw new ParameterException(command, PartitionName.complaint(name));
      }
    }
    return new PartitionSelection(partitions, topicGlobs);
  }
}
