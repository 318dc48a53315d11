package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.format.disk.DirectoryEntry;

/**
 * A cleaner sets a delete horizon to the time of its pass plus delete.retention.ms. So a horizon
 * that was still ahead when the files were copied shows the least that this setting can be. The
 * setting may have been lower before, so this only ranks causes.
 */
final class DeleteHorizons {
  private DeleteHorizons() {}

  /**
   * The least value in the properties files of all replicas' brokers; 0 if that is unknown. Only
   * the metadata log shows that no other setting has made the horizons, and dates the copy.
   *
   * @param latestMs the latest horizon of each replica
   */
  static long leastRetentionMs(PartitionContext context, long[] latestMs) {
    ClusterWord cluster = context.cluster();
    if (cluster.logged().isPresent()
        || cluster.leadership().events().isEmpty()
        || isEverSet(cluster)) {
      return 0;
    }
    long leastMs = Long.MAX_VALUE;
    for (int r = 0; r < context.replicas().size(); r++) {
      long copiedMs =
          Math.max(cluster.leadership().lastRecordMs(), lastWriteMs(context.replicas().get(r)));
      leastMs = Math.min(leastMs, latestMs[r] - copiedMs);
    }
    return Math.max(0, leastMs);
  }

  private static boolean isEverSet(ClusterWord cluster) {
    return cluster.assignedNodes().stream()
        .flatMap(node ->
            cluster.configuration().recordedHistory(ConfigKey.DELETE_RETENTION_MS, node).stream())
        .anyMatch(each -> each.value().setting().isPresent());
  }

  /** A replica can have been copied later than the metadata log. */
  private static long lastWriteMs(Replica replica) {
    List<Segment> segments = replica.segments();
    try {
      DirectoryEntry file =
          segments.isEmpty()
              ? null
              : replica.view().describe(segments.get(segments.size() - 1).log().path());
      return file == null ? Long.MAX_VALUE : file.lastModifiedMs();
    } catch (IOException e) {
      return Long.MAX_VALUE; // without this time, the horizons show nothing
    }
  }
}
