package org.logdiff.analysis.diagnosis.compare.served;

import java.io.IOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.diagnosis.compare.ExaminedPartition;
import org.logdiff.analysis.diagnosis.compare.evidence.ScanRequest;
import org.logdiff.analysis.diagnosis.transaction.EventTable;
import org.logdiff.analysis.diagnosis.transaction.EventsByProducer;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.PagePool;

/** Finds the keys on which consumers disagree by passes over the logs, without any shortcut. */
public final class KeysFromLogs {
  private KeysFromLogs() {}

  /** By key: the offset of its value on each replica, or -1. */
  public static Map<KeyHash, List<Long>> of(ExaminedPartition partition) throws IOException {
    PagePool memory = new PagePool(1 << 20);
    ScanRequest request =
        new ScanRequest(
            null,
            null,
            null,
            partition.replicas(),
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            1,
            memory,
            null,
            false,
            step -> bytes -> {},
            null);
    ConsumerViews views =
        new ConsumerViews(
            partition.replicas(),
            partition.ranges(),
            new EventsByProducer((EventTable) partition.events(), memory),
            partition.ranges().stream().mapToLong(range -> range.start()).toArray());
    Map<KeyHash, List<Long>> keys = new HashMap<>();
    new LatestServed(request, partition.walk(), views)
        .fromLogs((key, states) -> {
          int first = views.disagree(states, 0) ? 0 : views.replicas();
          if (views.disagree(states, first)) {
            keys.put(
                key,
                Arrays.stream(states, first, first + views.replicas())
                    .mapToObj(
                        state -> ConsumerViews.isValue(state) ? ConsumerViews.offset(state) : -1)
                    .toList());
          }
        });
    return keys;
  }
}
