package org.logdiff.cli.compare.json;

import java.util.List;
import java.util.Objects;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.ReplicaEvidence;

/**
 * The cluster's {@code metadata.version}.
 *
 * @param name as {@code kafka-features.sh} prints it; null for a level of a later release
 */
record MetadataVersionJson(int featureLevel, String name) {
  /** From level 1 on. Source: {@code MetadataVersion} of Kafka 3.9.1 and 4.4.0. */
  private static final String NAMES =
      "3.0-IV1 3.1-IV0 3.2-IV0 3.3-IV0 3.3-IV1 3.3-IV2 3.3-IV3 3.4-IV0 3.5-IV0 3.5-IV1 3.5-IV2"
          + " 3.6-IV0 3.6-IV1 3.6-IV2 3.7-IV0 3.7-IV1 3.7-IV2 3.7-IV3 3.7-IV4 3.8-IV0 3.9-IV0"
          + " 4.0-IV0 4.0-IV1 4.0-IV2 4.0-IV3 4.1-IV0 4.1-IV1 4.2-IV0 4.2-IV1 4.3-IV0 4.4-IV0"
          + " 4.4-IV1 4.4-IV2";

  /** Null if the files do not show it. */
  static MetadataVersionJson of(ComparisonReport report) {
    return report.partitions().stream()
        .flatMap(partition -> partition.evidence().stream())
        .map(ReplicaEvidence::metadataVersion)
        .filter(Objects::nonNull)
        .findFirst()
        .map(MetadataVersionJson::of)
        .orElse(null);
  }

  static MetadataVersionJson of(int level) {
    List<String> names = List.of(NAMES.split(" "));
    return new MetadataVersionJson(
        /* featureLevel= */ level,
        /* name= */ level >= 1 && level <= names.size() ? names.get(level - 1) : null);
  }
}
