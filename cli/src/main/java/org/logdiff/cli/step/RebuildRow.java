package org.logdiff.cli.step;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.repair.Rebuild;
import org.logdiff.analysis.advice.repair.RepairScope;
import org.logdiff.analysis.advice.repair.Ruling;

/**
 * What a script carries for the gate about a partition that it rebuilds.
 *
 * @param ground on which the plan copies the sources
 * @param evidence by broker, the directories that the plan was made from
 */
public record RebuildRow(Ruling.Ground ground, Map<Integer, Path> evidence) {
  /** They follow the topic and the partition. A URI has no blank and no line break. */
  public String columns() {
    return ground
        + new TreeMap<>(evidence)
            .entrySet().stream()
                .map(each -> " " + each.getKey() + " " + each.getValue().toUri().toASCIIString())
                .collect(Collectors.joining());
  }

  RepairScope scopeOf(Rebuild rebuild) {
    return new RepairScope(
        rebuild.sources(),
        rebuild.sources(),
        Set.of(rebuild.broker()),
        true,
        ground == Ruling.Ground.STATEMENT ? RepairScope.Basis.STATED : RepairScope.Basis.PROVEN,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        false,
        false);
  }

  Optional<Ruling.Ground> acceptance() {
    return Optional.of(ground).filter(Ruling.Ground.ENTRIES::equals);
  }

  /** Leaves out the directories that are not on this host. */
  static RebuildRow parse(String[] row) {
    Map<Integer, Path> evidence = new TreeMap<>();
    for (int i = 3; i + 1 < row.length; i += 2) {
      evidence.put(Integer.valueOf(row[i]), Path.of(URI.create(row[i + 1])));
    }
    evidence.values().removeIf(directory -> !Files.isDirectory(directory));
    return new RebuildRow(Ruling.Ground.valueOf(row[2]), evidence);
  }
}
