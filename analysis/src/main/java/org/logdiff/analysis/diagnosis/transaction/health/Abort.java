package org.logdiff.analysis.diagnosis.transaction.health;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.report.OffsetRange;

/**
 * An aborted transaction in one partition, and why it was aborted.
 *
 * @param views of the replicas that have data of it; at least one
 * @param cause null if the coordinator's log does not show it
 */
public record Abort(String partition, List<View> views, AbortCause cause, Agreement agreement) {
  /**
   * The records that the ABORT marker ends on one replica.
   *
   * @param directory of the partition
   */
  public record View(Broker broker, Path directory, AbortedData data) {}

  /** Whether a lost marker makes the replicas disagree about the aborted records. */
  public enum Agreement {
    UNDISPUTED,
    /** Another replica lacks a marker of these records, or of those just before them. */
    DIFFERS_ELSEWHERE,
    /** These replicas lack an earlier marker, so the ABORT also ends an earlier transaction. */
    LACKS_EARLIER_MARKER
  }

  /**
   * Compaction removes aborted records, so the replica that has most of them left stands for all.
   */
  private View fullest() {
    return Collections.max(views, Comparator.comparingLong(view -> view.data().records()));
  }

  public AbortedData data() {
    return fullest().data();
  }

  public Path directory() {
    return fullest().directory();
  }

  public boolean isTimeout() {
    return cause != null && cause.kind() == AbortCause.Kind.TIMEOUT;
  }

  public boolean isDisputed() {
    return agreement != Agreement.UNDISPUTED;
  }

  public boolean lacksEarlierMarker() {
    return agreement == Agreement.LACKS_EARLIER_MARKER;
  }

  /**
   * One abort for each group of replicas that lack the same markers; those that lack none first.
   */
  public List<Abort> splitBy(List<LostMarker> lost) {
    List<LostMarker> near =
        lost.stream()
            .filter(marker -> views.stream().anyMatch(view -> ends(marker, view)))
            .toList();
    if (near.isEmpty()) {
      return List.of(this);
    }
    Map<List<OffsetRange>, List<View>> groups = new LinkedHashMap<>();
    for (View view : views) {
      List<OffsetRange> unended =
          near.stream()
              .filter(marker -> marker.replica().equals(view.broker().name()) && ends(marker, view))
              .map(LostMarker::data)
              .toList();
      groups.computeIfAbsent(unended, any -> new ArrayList<>()).add(view);
    }
    return groups.entrySet().stream()
        .map(group ->
            new Abort(
                partition,
                group.getValue(),
                cause,
                group.getKey().isEmpty()
                    ? Agreement.DIFFERS_ELSEWHERE
                    : Agreement.LACKS_EARLIER_MARKER))
        .sorted(Comparator.comparing(Abort::agreement))
        .toList();
  }

  private boolean ends(LostMarker marker, View view) {
    AbortedData data = view.data();
    return marker.ends(
        data.producerId(), partition, new OffsetRange(data.firstOffset(), data.lastOffset()));
  }
}
