package org.logdiff.cli.compare.script;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.output.json.RunJson;
import org.logdiff.cli.output.json.ToolJson;

/**
 * The comparison that a script comes from.
 *
 * @param stateFile of the comparison, which the script's own comparison then updates
 * @param schemaOptions give the script's own runs of logdiff the same decoder
 * @param inputs has the statements that the script's comparisons and commands repeat
 */
public record ScriptOrigin(
    ToolJson tool,
    RunJson run,
    Optional<Path> stateFile,
    List<String> schemaOptions,
    GivenInputs inputs) {

  String inWords() {
    return "%s %s made at %s".formatted(tool.name(), tool.version(), run.finishedAt());
  }

  /**
   * @param partitions those of the compared partitions that the script works on
   */
  RepairPlan.Origin of(Collection<Assessment> compared, Collection<Assessment> partitions) {
    return new RepairPlan.Origin(
        UUID.randomUUID().toString(),
        run.finishedAt(),
        partitions.stream()
            .map(each -> each.placement().asOfMs())
            .filter(Objects::nonNull)
            .min(Long::compare)
            .map(Times::of)
            .orElse(run.finishedAt()),
        Scripted.clusterId(compared).orElse(RepairPlan.UNKNOWN),
        Scripted.topicIds(partitions),
        partitions.stream()
            .filter(each -> each.placement().partitionsAtCreation() > 1)
            .collect(
                Collectors.toMap(
                    Assessment::topic,
                    each -> each.placement().partitionsAtCreation(),
                    Math::min,
                    TreeMap::new)),
        inputs.statementsForCluster(),
        schemaOptions,
        // The script may run in another directory.
        stateFile.map(file -> file.toAbsolutePath().toString()).orElse(""),
        inputs.valueOf("--bootstrap-controller").orElse(""),
        inputs
            .valueOf("--controller-config")
            .map(file -> Path.of(file).toAbsolutePath().toString())
            .orElse(""));
  }
}
