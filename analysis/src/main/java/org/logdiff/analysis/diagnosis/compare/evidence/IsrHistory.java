package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.logdiff.analysis.evidence.witness.PartitionEvent;

/**
 * Which brokers can have missed one tombstone or marker, by the ISR changes in the metadata. It
 * stays for {@code delete.retention.ms}, so a replica misses it only if it is out of the ISR for
 * that long. In an absence of any length it may have been rebuilt from the leader, which the
 * metadata does not always show.
 *
 * <p>A replica that was in the ISR when a transaction ended has its marker, unless it was later
 * copied from one that lacked it. The leader in a metadata snapshot has every tombstone and marker
 * of its leader epoch, however early that epoch began. So for a record of that epoch, any of the
 * other replicas may be wrong from the start.
 *
 * <p>A trimmed metadata log has only the latest restarts, so they rank a cause no higher than the
 * replicas' own files do. Time without a leader does not count towards such a restart.
 */
final class IsrHistory {

  private final List<PartitionEvent> events;
  private final Classifier classifier;
  private final List<Integer> nodes;
  private final Map<Absences, PossibleLosers> answers = new HashMap<>();

  /**
   * The absences in which it can have been missed.
   *
   * @param firstEvent they end with this one of the events, or a later one
   * @param lastEvent they begin with this one, or an earlier one
   * @param mayBeEarlier whether it can also have been missed before the first event, though within
   *     that event's leader epoch. That leader wrote it and never left the ISR, so it has it
   */
  record Absences(int firstEvent, int lastEvent, Set<AbsenceKind> kinds, boolean mayBeEarlier) {}

  /** Says what is known of an absence. */
  interface Classifier {
    /**
     * @param left the index of the event with which the node left the ISR
     * @param back that of the event with which it was back, or the number of events
     */
    AbsenceKind kindOf(int node, int left, int back);
  }

  IsrHistory(List<PartitionEvent> events, Classifier classifier) {
    this.classifier = classifier;
    this.events = events;
    nodes = events.stream().flatMap(event -> event.replicas().stream()).distinct().toList();
  }

  /** Whether it can be that some nodes lack it now and others do not. */
  boolean allows(Absences absences, Collection<Integer> lacking, Collection<Integer> having) {
    return nodes.size() > PossibleLosers.MOST_NODES
        || answers.computeIfAbsent(absences, this::follow).allows(lacking, having);
  }

  private PossibleLosers follow(Absences absences) {
    PossibleLosers losers = new PossibleLosers(nodes);
    if (absences.mayBeEarlier) {
      nodes.stream().filter(node -> node != events.get(0).leader()).forEach(losers::mayLose);
    }
    Map<Integer, Integer> outSince = new HashMap<>();
    for (int i = 0; i < events.size(); i++) {
      PartitionEvent event = events.get(i);
      for (int node : nodes) {
        if (event.isOutOfSync(node)) {
          outSince.putIfAbsent(node, i);
        } else if (outSince.containsKey(node) && counts(absences, node, outSince.remove(node), i)) {
          losers.mayLose(node);
        }
      }
      for (int node : outSince.keySet()) {
        losers.mayCopy(node, event.leader());
      }
    }
    outSince.forEach((node, left) -> {
      if (counts(absences, node, left, events.size())) {
        losers.mayLose(node);
      }
    });
    return losers;
  }

  private boolean counts(Absences absences, int node, int left, int back) {
    return back >= absences.firstEvent
        && (left <= absences.lastEvent || events.get(left).kind() == PartitionEvent.Kind.SNAPSHOT)
        && absences.kinds.contains(classifier.kindOf(node, left, back));
  }
}
