package org.logdiff.analysis.compare.served;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.logdiff.analysis.assess.Disputes;
import org.logdiff.analysis.assess.FurtherKeys;
import org.logdiff.analysis.assess.KindMeaning;
import org.logdiff.analysis.bulk.LazyList;
import org.logdiff.analysis.compare.evidence.EvidenceScan;
import org.logdiff.analysis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.compare.evidence.ScanRequest;
import org.logdiff.analysis.compare.served.KeyComparison.Row;
import org.logdiff.analysis.compare.served.KeyComparison.Rows;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.analysis.replica.key.KeyIndex;
import org.logdiff.analysis.replica.key.PagePool;
import org.logdiff.analysis.replica.key.ReplicaRange;
import org.logdiff.analysis.replica.walk.ParallelWalk;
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
      Rows served = new KeyComparison(request, walk, scan, views, countsLag).run();

      Set<Integer> stuck = views.stuck();
      Rows inLogs =
          stuck.isEmpty() && served.areAllReadCommitted()
              ? served
              : new KeyComparison(request, walk, scan, views.ofLogs(), countsLag).run();
      int replicas = views.replicas();
      return new DifferingKeys(
          LazyList.map(served.disagreeing(), KeyDifferences::forConsumers),
          0,
          ranges.stream().anyMatch(range -> !range.unknown().isEmpty()),
          Disputes.of(
              LazyList.map(inLogs.disputed(), row -> disputed(row, replicas)),
              inLogs.highestOffset(),
              views.decidedEnd(),
              stuck));
    }
  }

  private static boolean mayBeOfLag(Finding finding) {
    return KindMeaning.of(finding).isOfReplicaBehind();
  }

  private static DifferingKeys.Key forConsumers(Row row) {
    return new DifferingKeys.Key(
        row.key,
        Arrays.stream(row.states).mapToObj(state -> last(state).valueOffset()).toList(),
        row.isReadCommitted);
  }

  private static Disputes.Key disputed(Row row, int replicas) {
    List<Disputes.Last> committed = new ArrayList<>(replicas);
    List<Disputes.Last> open = new ArrayList<>(replicas);
    for (int r = 0; r < replicas; r++) {
      long own = row.states[r];
      long withOpen = row.states.length > replicas ? row.states[replicas + r] : own;
      committed.add(last(own));
      open.add(withOpen == own ? Disputes.Last.NONE : last(withOpen));
    }
    return new Disputes.Key(row.key, committed, open);
  }

  private static Disputes.Last last(long state) {
    return new Disputes.Last(ConsumerViews.offset(state), ConsumerViews.isValue(state));
  }
}
