package org.logdiff.analysis.diagnosis.compare.impact;

import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Impact.Leadership;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.TimelineEntry;

/** Decides whether a replica has been the leader since it has had a loss. */
final class PastLeadership {
  private PastLeadership() {}

  /**
   * @param findings of that replica
   * @param events of the partition, by the cluster's metadata
   */
  static Leadership of(
      Optional<Integer> nodeId, List<Finding> findings, List<PartitionEvent> events) {
    Leadership gravest = Leadership.HAS_NOT_LED;
    for (Finding finding : findings) {
      Leadership own = of(nodeId, finding, events);
      gravest = own.compareTo(gravest) < 0 ? own : gravest;
    }
    return gravest;
  }

  /**
   * Whether a broker was elected after one leader epoch, and up to another.
   *
   * @param leaders node ids by leader epoch, as far as they are known
   */
  static Leadership between(
      Optional<Integer> nodeId,
      int afterEpoch,
      int lastEpoch,
      NavigableMap<Integer, Integer> leaders) {
    if (afterEpoch < 0 || lastEpoch < afterEpoch) {
      return Leadership.MAY_HAVE_LED;
    }
    Collection<Integer> known = leaders.subMap(afterEpoch, false, lastEpoch, true).values();
    if (nodeId.filter(known::contains).isPresent()) {
      return Leadership.HAS_LED;
    }
    return afterEpoch == lastEpoch || (nodeId.isPresent() && known.size() == lastEpoch - afterEpoch)
        ? Leadership.HAS_NOT_LED
        : Leadership.MAY_HAVE_LED;
  }

  /** For a replica that differs since an unknown time, only the whole history rules that out. */
  static boolean mayEverHaveLed(Optional<Integer> nodeId, List<PartitionEvent> events) {
    return nodeId.isEmpty()
        || events.isEmpty()
        || events.stream()
            .anyMatch(event ->
                event.leader() == nodeId.get() || event.kind() == PartitionEvent.Kind.SNAPSHOT);
  }

  private static Leadership of(
      Optional<Integer> nodeId, Finding finding, List<PartitionEvent> events) {
    boolean isKnown = nodeId.isPresent() && !events.isEmpty();
    if (isKnown && events.get(events.size() - 1).leader() == nodeId.get()) {
      return Leadership.HAS_LED;
    }
    if (KindMeaning.of(finding).isOfReplicaBehind()) {
      return Leadership.HAS_NOT_LED; // it has not been in the ISR since
    }
    if (KindTable.lacksBeginning(finding)) {
      return Leadership.HAS_NOT_LED; // or the other replicas would have adopted its log start
    }
    if (!isKnown) {
      return Leadership.MAY_HAVE_LED;
    }
    // The loss is from one of these outages, and the evidence may not say from which.
    List<Long> outagesMs =
        finding.timeline().stream()
            .filter(TimelineEntry::isAbsence)
            .map(TimelineEntry::fromMs)
            .sorted()
            .toList();
    long lastLedMs =
        events.stream()
            .filter(event -> event.leader() == nodeId.get())
            .mapToLong(PartitionEvent::timestampMs)
            .max()
            .orElse(Long.MIN_VALUE);
    if (!outagesMs.isEmpty() && lastLedMs > outagesMs.get(outagesMs.size() - 1)) {
      return Leadership.HAS_LED;
    }
    long wrongFromMs = outagesMs.isEmpty() ? Long.MIN_VALUE : outagesMs.get(0);
    boolean isPastHidden =
        events.stream()
            .anyMatch(event ->
                event.kind() == PartitionEvent.Kind.SNAPSHOT && event.timestampMs() > wrongFromMs);
    // A replica that was copied may have its loss from a leader that has been repaired since.
    boolean isCopied =
        finding.detail().outage().mayBeCopied()
            || (finding.fault() != null && finding.fault().event() == LifeEvent.MADE_ANEW);
    return lastLedMs > wrongFromMs
            || (lastLedMs > Long.MIN_VALUE && finding.detail().outage().mayBeOther())
            || isPastHidden
            || isCopied
        ? Leadership.MAY_HAVE_LED
        : Leadership.HAS_NOT_LED;
  }
}
