package org.logdiff.cli.fleet;

import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;

/**
 * What decides the rows, beside the evidence.
 *
 * @param known fingerprints, sorted
 * @param build of this program
 */
public record FleetSettings(
    List<String> partitions,
    List<String> topicGlobs,
    GivenConfig config,
    List<String> known,
    String build)
    implements Serializable {
  PartitionSelection selection() {
    return new PartitionSelection(partitions, topicGlobs);
  }

  /** Of all partitions: that a cluster lacks a topic is no failure. */
  ComparisonRequest.Builder request(Path cluster) {
    return ComparisonRequest.builder().broker(cluster).config(config);
  }
}
