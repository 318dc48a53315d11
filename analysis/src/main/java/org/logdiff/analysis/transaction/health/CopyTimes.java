package org.logdiff.analysis.transaction.health;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.logdiff.analysis.replica.MetadataLogEnd;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.analysis.witness.PartitionEvent;
import org.logdiff.analysis.witness.PartitionHistory;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;

/**
 * When each broker was copied, by the end of its own copy of the metadata log. Another broker's
 * copy may have been taken much later. Serves several threads.
 */
public final class CopyTimes {
  private final EvidenceView view;
  private final List<Path> logDirs;
  private final Map<Integer, Long> byNode = new ConcurrentHashMap<>();

  public CopyTimes(EvidenceView view, List<Path> logDirs) {
    this.view = view;
    this.logDirs = List.copyOf(logDirs);
  }

  /**
   * When a replica's broker was copied, if the replica was in the ISR then, or when it stopped as
   * the last leader; otherwise -1.
   */
  public long inSyncUntilMs(
      Replica replica, TopicPartition partition, ClusterMetadataLog metadata) {
    Optional<PartitionHistory> history = metadata.partition(partition);
    // A checkpoint beyond the log end shows that the partition was copied before other files were.
    if (history.isEmpty()
        || replica.nodeId().isEmpty()
        || replica.highWatermark().orElse(0) > replica.logEndOffset()) {
      return -1;
    }
    int nodeId = replica.nodeId().get();
    long copiedMs = byNode.computeIfAbsent(nodeId, this::metadataEndMs);
    long untilMs = -1;
    boolean isLeader = false;
    for (PartitionEvent event : history.get().events()) {
      if (event.timestampMs() > copiedMs) {
        continue;
      }
      if (event.isr().contains(nodeId)) {
        untilMs = copiedMs;
      } else if (event.leader() < 0 && isLeader) {
        untilMs = event.timestampMs(); // with ELRs, the last leader leaves the ISR when it stops
      } else if (event.leader() >= 0 || untilMs == copiedMs) {
        untilMs = -1;
      }
      isLeader = event.leader() == nodeId;
    }
    return untilMs;
  }

  private long metadataEndMs(int nodeId) {
    long endMs = -1;
    for (Path logDir : logDirs) {
      try {
        if (LogDirectory.nodeIdOf(view, logDir).orElse(-1) == nodeId) {
          endMs = Math.max(endMs, MetadataLogEnd.timestampMs(view, logDir));
        }
      } catch (IOException e) {
        return -1; // whoever reads the metadata log says why
      }
    }
    return endMs;
  }
}
