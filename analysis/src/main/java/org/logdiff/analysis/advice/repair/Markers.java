package org.logdiff.analysis.advice.repair;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.logdiff.analysis.inspect.Explained;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.Selection;
import org.logdiff.format.disk.EvidenceView;

/** The transaction markers of one replica. A producer's next marker decides each of its records. */
final class Markers {
  /** Twice the marker's offset, plus one for a COMMIT. */
  private final Map<Long, long[]> byProducer = new HashMap<>();

  /**
   * @param parts of the replica, in the order of their offsets
   */
  Markers(
      EvidenceView view,
      Map<Path, Selection> parts,
      LongConsumer offsets,
      Collection<String> gaps) {
    Map<Long, LongStream.Builder> found = new HashMap<>();
    Consumer<Item.LogRecord> noting =
        marker -> {
          offsets.accept(marker.record().offset());
          found
              .computeIfAbsent(marker.batch().producerId(), any -> LongStream.builder())
              .add(
                  2 * marker.record().offset()
                      + (marker.control().orElseThrow().type().commitsTransaction() ? 1 : 0));
        };
    parts.forEach(
        (part, selection) -> ReplicaRecords.readMarkers(view, part, selection, noting, gaps));
    found.forEach((producer, markers) -> byProducer.put(producer, markers.build().toArray()));
  }

  Explained.Outcome outcomeOf(Item.LogRecord data) {
    if (!data.batch().isTransactional()) {
      return Explained.Outcome.NONE;
    }
    long[] markers = byProducer.getOrDefault(data.batch().producerId(), new long[0]);
    int next = -Arrays.binarySearch(markers, 2 * data.record().offset()) - 1;
    if (next == markers.length) {
      return Explained.Outcome.OPEN;
    }
    return markers[next] % 2 == 1 ? Explained.Outcome.COMMITTED : Explained.Outcome.ABORTED;
  }
}
