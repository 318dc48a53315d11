package org.logdiff.analysis.diagnosis.transaction.model;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.diagnosis.transaction.model.ModelLog.Batch;

/** The truth about open data that begins before the transaction whose marker will end it. */
final class JoinedData {
  /** The margin that logdiff leaves for the clocks, and as much for their true difference. */
  private static final long LONG_BEFORE_MS = 90_000;

  /** The same after an ABORT of the data's producer epoch, where all clocks are equal. */
  private static final long SHORTLY_BEFORE_MS = 4_000;

  private JoinedData() {}

  /**
   * The first batches of such data. Late data counts only if the log shows it, because otherwise a
   * healthy producer leaves the same files.
   */
  static Set<Batch> in(ModelCluster cluster) {
    Set<Batch> joined = new HashSet<>();
    for (ModelLog log : cluster.data) {
      for (List<Batch> data : log.view().open().values()) {
        Batch first = data.get(0);
        cluster
            .currentIn(log, first.producerId())
            .filter(current ->
                cluster.skipped.contains(first)
                    || isVisiblyLate(data, current.beganAt - marginMs(cluster, log, first), log))
            .filter(current -> !current.equals(first.transaction()))
            .ifPresent(current -> joined.add(first));
      }
    }
    return joined;
  }

  private static boolean isVisiblyLate(List<Batch> data, long before, ModelLog log) {
    Batch first = data.get(0);
    return first.offset() >= log.startOffset
        && (first.epoch() < data.get(data.size() - 1).epoch()
            || log.batches.stream()
                .anyMatch(each ->
                    each.isMarker() && each.offset() > first.offset() && each.at() < before));
  }

  private static long marginMs(ModelCluster cluster, ModelLog log, Batch first) {
    boolean followsAbort =
        log.batches.stream()
            .filter(each ->
                each.producerId() == first.producerId()
                    && each.offset() >= log.startOffset
                    && each.offset() < first.offset())
            .reduce((earlier, later) -> later)
            .filter(each -> each.kind() == ModelLog.Kind.ABORT && each.epoch() == first.epoch())
            .isPresent();
    return followsAbort
            && ModelCluster.BROKERS.stream().allMatch(node -> cluster.clockOf(node, 0) == 0)
        ? SHORTLY_BEFORE_MS
        : LONG_BEFORE_MS;
  }
}
