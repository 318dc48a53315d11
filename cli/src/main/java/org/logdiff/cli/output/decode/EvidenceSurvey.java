package org.logdiff.cli.output.decode;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.command.compare.HeldReplicas;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * The facts about the given directories that decoding needs. A slim copy replaces data by its size
 * and a hash, which would look like a schema id and a payload.
 *
 * @param schemaReplicas those of {@code _schemas}
 */
record EvidenceSurvey(List<Path> schemaReplicas, boolean hasHashedValues, boolean hasHashedKeys) {
  /** Looks into log dirs, folders and archives, and next to partition directories and segments. */
  static EvidenceSurvey of(EvidenceView view, List<List<Path>> evidence) {
    Set<Path> schemas = new LinkedHashSet<>();
    boolean isSlim = false;
    boolean isRedacted = false;
    // One at a time, because the directories of a command need not belong to one cluster.
    for (Path path :
        evidence.stream()
            .flatMap(List::stream)
            .flatMap(EvidenceSurvey::places)
            .distinct()
            .toList()) {
      for (HeldReplicas.HeldReplica replica :
          HeldReplicas.of(view, List.of(List.of(path))).replicas()) {
        if (SlimCopies.of(view).holding(replica.directory()).isPresent()) {
          isSlim = true;
          isRedacted |= SlimCopies.of(view).isRedacted(replica.directory());
        } else if (replica.partition().topic().equals(SchemaTopic.NAME)) {
          schemas.add(replica.directory());
        }
      }
    }
    return new EvidenceSurvey(List.copyOf(schemas), isSlim, isRedacted);
  }

  private static Stream<Path> places(Path given) {
    Path absolute = given.toAbsolutePath().normalize();
    return Stream.of(absolute, absolute.getParent())
        .filter(path ->
            path != null
                && PartitionDirectoryName.parse(String.valueOf(path.getFileName())).isPresent())
        .findFirst()
        .map(partition -> Stream.of(partition, partition.resolveSibling(SchemaTopic.NAME + "-0")))
        .orElse(Stream.of(given));
  }
}
