package org.logdiff.analysis.diagnosis.compare.job;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.cleaner.outliving.OutlivingFinding;
import org.logdiff.analysis.diagnosis.cleaner.outliving.PassedTombstones;
import org.logdiff.analysis.diagnosis.compare.ExaminedPartition;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.analysis.evidence.bulk.Scratch;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.report.Finding;

/**
 * Searches compared replicas for values that will outlive their tombstones. Where the replicas have
 * the same records, one search that finds nothing is enough.
 */
record OutlivingFindings(ExaminedPartition partition, TopicConfiguration configuration) {
  void addTo(PartitionDraft draft, Scratch scratch, PagePool memory) throws IOException {
    List<Replica> replicas = partition.replicas();
    List<Integer> sound = new ArrayList<>();
    List<Finding> findings = new ArrayList<>();
    for (int r = 0; r < replicas.size(); r++) {
      Replica replica = replicas.get(r);
      PassedTombstones passed = new PassedTombstones(replica, configuration);
      if (draft.findings().isEmpty()
          && !passed.mayLackDeleteHorizon()
          && sound.stream().anyMatch(other -> hasCleanRecordsOf(other, replica))) {
        continue;
      }
      Optional<Finding> found =
          new OutlivingFinding(passed, Optional.of(scratch))
              .find(draft.partition(), draft.topicId(), memory);
      found.ifPresent(findings::add);
      if (found.isEmpty()) {
        sound.add(r);
      }
    }
    draft.addFindings(findings);
  }

  /** Whether a replica has all of another's records below that one's checkpoint, below its own. */
  private boolean hasCleanRecordsOf(int number, Replica other) {
    Replica replica = partition.replicas().get(number);
    long checkpoint = other.cleanedTo().orElse(0);
    return replica.cleanedTo().orElse(0) >= checkpoint
        && replica.cleanedTo().orElse(0) <= replica.logEndOffset()
        && replica.logStartOffset() <= other.logStartOffset()
        && !partition.lacking().get(number).intersects(0, checkpoint - 1);
  }
}
