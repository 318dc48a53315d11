package org.logdiff.analysis.transaction.model;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.transaction.model.ModelLog.Batch;
import org.logdiff.analysis.transaction.model.ModelLog.Transaction;

/** The truth about open data that begins before the transaction whose marker will end it. */
final class JoinedData {
  /** The margin that logdiff leaves for the clocks, and as much for their true difference. */
  private static final long LONG_BEFORE_MS = 90_000;

  private JoinedData() {}

  /**
   * The first batches of such data, while a coordinator can be asked. Late data counts only if the
   * log shows it, because otherwise a healthy producer leaves the same files.
   */
  static Set<Batch> in(ModelCluster cluster) {
    Set<Batch> joined = new HashSet<>();
    for (ModelLog log : cluster.data) {
      for (List<Batch> data : log.view().open().values()) {
        Batch first = data.get(0);
        cluster
            .currentIn(log, first.producerId())
            .filter(current -> cluster.skipped.contains(first) || isVisiblyLate(data, current, log))
            .filter(current -> !current.equals(first.transaction()))
            .filter(current -> cluster.hasCoordinator(first.producerId()))
            .ifPresent(current -> joined.add(first));
      }
    }
    return joined;
  }

  private static boolean isVisiblyLate(List<Batch> data, Transaction current, ModelLog log) {
    Batch first = data.get(0);
    return first.offset() >= log.startOffset
        && (first.epoch() < data.get(data.size() - 1).epoch()
            || log.batches.stream()
                .anyMatch(
                    each ->
                        each.isMarker()
                            && each.offset() > first.offset()
                            && each.at() < current.beganAt - LONG_BEFORE_MS));
  }
}
