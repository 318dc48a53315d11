package org.logdiff.analysis.report;

import java.util.List;

/**
 * What a replica's part in the report rests on.
 *
 * @param replica its name
 * @param lineage by its leader-epoch-checkpoint, ascending
 * @param configuration that its broker goes by for the topic, the last that is known
 * @param files by path
 * @param metadataVersion the feature level of {@code metadata.version} in its cluster; null if the
 *     files do not show it
 */
public record ReplicaEvidence(
    String replica,
    List<LeaderEpoch> lineage,
    List<Setting> configuration,
    List<ExaminedFile> files,
    Integer metadataVersion) {
  public ReplicaEvidence {
    configuration = List.copyOf(configuration);
    lineage = List.copyOf(lineage);
    files = List.copyOf(files);
  }

  /**
   * A configuration and where it is from.
   *
   * @param name of the topic's configuration
   * @param from in words, as in {@code set for the topic}
   * @param isOfTopic whether it is set for the topic itself
   * @param valueToRestore what the topic itself has, or had before compaction was paused; null for
   *     nothing
   */
  public record Setting(
      String name, String value, String from, boolean isOfTopic, String valueToRestore) {}

  /** An epoch and the offset from which on it led. */
  public record LeaderEpoch(int epoch, long startOffset) {}
}
