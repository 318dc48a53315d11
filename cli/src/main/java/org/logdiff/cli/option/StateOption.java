package org.logdiff.cli.option;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.live.state.StateFile;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The file in which runs on one cluster remember what they saw, and the topics they leave out. */
public final class StateOption {
  @Option(
      names = "--state",
      paramLabel = "FILE",
      description =
          "Remember the cluster's ISRs, leaders and verdicts in FILE, and use what earlier runs saw. Several runs may share it.")
  private Path file;

  @Option(
      names = "--exclude-topic",
      paramLabel = "GLOB",
      description = "Leave out this topic; * and ? are wildcards. May be repeated.")
  private List<String> excludedGlobs = new ArrayList<>();

  public List<String> excludedGlobs() {
    return List.copyOf(excludedGlobs);
  }

  /**
   * @param examined the directories that are given beside the cluster
   * @throws ParameterException without a cluster, or if the file must not be written
   */
  public Optional<StateFile> given(
      CommandLine command, ClusterOptions cluster, List<List<Path>> examined) {

    if (file == null) {
      return Optional.empty();
    }
    if (!cluster.isGiven(command)) {
      throw new ParameterException(command, "--state needs --bootstrap-server HOST:PORT");
    }
    if (file.toString().equals("-")) {
      throw new ParameterException(command, "--state needs a file, not standard output");
    }
    OutputFile output = OutputFile.at(file.toString());
    for (Map.Entry<String, String> other :
        FormOptions.outputs(command.getCommandSpec()).entrySet()) {
      Optional<String> objection =
          InputOptions.objection(command.getCommandSpec(), other.getKey(), other.getValue());
      if (objection.isPresent()) {
        throw new ParameterException(command, objection.get());
      }
    }
    String objection = output.objection(EvidenceGuard.of(examined));
    if (objection != null) {
      throw new ParameterException(command, "--state: " + objection);
    }
    return Optional.of(new StateFile(file));
  }
}
