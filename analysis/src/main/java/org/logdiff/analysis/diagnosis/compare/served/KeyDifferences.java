package org.logdiff.analysis.diagnosis.compare.served;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.assess.Disputes;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.compare.evidence.EvidenceScan;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.ScanRequest;
import org.logdiff.analysis.diagnosis.compare.served.KeyComparison.Row;
import org.logdiff.analysis.diagnosis.compare.served.KeyComparison.Rows;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.KeyIndex;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.format.Bytes;

/**
 * Lists the keys on which consumers disagree, and those on which the logs differ. One comparison
 * gives both lists, unless an LSO hides records that differ.
 */
public final class KeyDifferences {
  private KeyDifferences() {}

  /**
   * @param dueFromOffsets by replica: its log start, or a lower offset if nothing explains that
   *     start
   * @throws IOException if the disk fails or a file shrinks while it is read
   */
  public static DifferingKeys of(
      ScanRequest request,
      ParallelWalk walk,
      PartitionEvidence evidence,
      EvidenceScan scan,
      List<Finding> findings,
      long[] dueFromOffsets)
      throws IOException {
    List<ReplicaRange> ranges = evidence.context().ranges();
    ConsumerViews views =
        new ConsumerViews(request.replicas(), ranges, evidence.survey().byProducer, dueFromOffsets);
    List<Bytes> atRisk =
        FurtherKeys.keys(findings.stream().filter(KeyDifferences::mayBeOfLag).toList());
    try (KeyIndex index = new KeyIndex(PagePool.unlimited(), atRisk.size())) {
      atRisk.forEach(key -> index.add(KeyHash.of(key)));
      Predicate<KeyHash> countsLag = key -> !atRisk.isEmpty() && index.numberOf(key) >= 0;
      SilenceRule rule = new SilenceRule(evidence, dueFromOffsets);
      Rows served = new KeyComparison(request, walk, scan, views, countsLag, rule).run();

      Set<Integer> stuck = views.stuck();
      Rows inLogs =
          stuck.isEmpty() && served.areAllReadCommitted()
              ? served
              : new KeyComparison(request, walk, scan, views.ofLogs(), countsLag, rule).run();
      int replicas = views.replicas();
      return new DifferingKeys(
          LazyList.map(served.disagreeing(), KeyDifferences::forConsumers),
          0,
          ranges.stream().anyMatch(range -> !range.unknown().isEmpty()),
          Disputes.of(
              LazyList.map(inLogs.disputed(), row -> disputed(row, replicas)),
              inLogs.highestOffset(),
              views.decidedEnd(),
              stuck,
              inLogs.silence()));
    }
  }

  private static boolean mayBeOfLag(Finding finding) {
    return KindMeaning.of(finding).isOfReplicaBehind();
  }

  private static DifferingKeys.Key forConsumers(Row row) {
    return new DifferingKeys.Key(
        row.key,
        Arrays.stream(row.states)
            .mapToObj(state -> ConsumerViews.last(state).valueOffset())
            .toList(),
        row.isReadCommitted);
  }

  private static Disputes.Key disputed(Row row, int replicas) {
    return new Disputes.Key(
        row.key,
        ConsumerViews.committed(row.states, replicas),
        ConsumerViews.open(row.states, replicas),
        row.silence);
  }
}
