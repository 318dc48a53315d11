package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.compare.logged.IsrBounds;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedHistory;
import org.logdiff.analysis.diagnosis.transaction.TransactionLedger;
import org.logdiff.analysis.evidence.witness.PartitionEvent;

/**
 * The changes of a partition's ISR by the metadata log, with or without the brokers' text logs, and
 * which of them matter for one tombstone or marker.
 */
final class IsrEvidence {
  /** By so much the clocks of brokers and controllers may differ; less if markers go sooner. */
  private static final long MOST_SKEW_MS = 45_000;

  private final PartitionContext context;
  private final List<PartitionEvent> events;

  /** Null without text logs. */
  private final IsrBounds logged;

  private final DeleteRetention lowestRetention;
  private final AbsenceKinds kinds;
  private final IsrHistory shown;

  /** As bad as the gaps in the text logs allow; without such logs, the shown one. */
  private final IsrHistory worst;

  private final OptionalLong clockErrorMs;
  private final long skewMs;
  private final CleanableSince cleanable;

  /**
   * @param leastRetentionMs by {@link DeleteHorizons}
   */
  IsrEvidence(
      PartitionContext context,
      TransactionLedger ledger,
      MissingOffsets missing,
      List<RestartTraces> traces,
      long leastRetentionMs) {
    this.context = context;
    Optional<LoggedHistory> logs = context.cluster().logged();
    lowestRetention = context.cluster().lowestDeleteRetention().withHorizons(leastRetentionMs);
    logged = logs.map(LoggedHistory::isr).orElse(null);
    events = logged == null ? context.cluster().leadership().events() : logged.proven();
    kinds =
        new AbsenceKinds(
            context, events, logged, missing, LastRestart.byNode(context, traces), lowestRetention);
    shown = new IsrHistory(events, kinds::ofShown);
    worst = logged == null ? shown : new IsrHistory(logged.possible(), kinds::ofLongestPossible);
    clockErrorMs = logs.map(LoggedHistory::clockErrorMs).orElse(OptionalLong.of(0));
    skewMs = Math.min(MOST_SKEW_MS, context.cluster().deleteRetention().ever().ms());
    cleanable =
        new CleanableSince(
            context,
            ledger,
            events.stream().map(PartitionEvent::timestampMs).toList(),
            events,
            clockErrorMs);
  }

  DeleteRetention lowestRetention() {
    return lowestRetention;
  }

  AbsenceKinds kinds() {
    return kinds;
  }

  /** By the clock of the events. */
  CleanableSince cleanable() {
    return cleanable;
  }

  /** Whether a cleaner can have reached an offset before a trimmed metadata log begins. */
  boolean mayBeCleanedBeforeSnapshot(long offset) {
    return !events.isEmpty()
        && events.get(0).kind() == PartitionEvent.Kind.SNAPSHOT
        && cleanable.mayBeReached(offset, events.get(0).timestampMs());
  }

  /** Whether the events can say anything about a replica. A description has no events. */
  boolean isAbout(int replica) {
    return !events.isEmpty() && !nodes(List.of(replica)).isEmpty();
  }

  /** The node ids of those that the metadata has as replicas now, or of all with text logs. */
  List<Integer> nodes(List<Integer> replicas) {
    List<Integer> nodes = new ArrayList<>(replicas.size());
    for (int r : replicas) {
      context
          .replicas()
          .get(r)
          .nodeId()
          .filter(node -> logged != null || context.cluster().assignedNodes().contains(node))
          .ifPresent(nodes::add);
    }
    return nodes;
  }

  /**
   * @param epoch the leader epoch of a record that the tombstone or marker followed; -1 if unknown
   * @param lowestOffset at which the tombstone or marker can have been
   * @param latestMs when a replica that missed it had left the ISR at the latest
   */
  Window around(int epoch, long lowestOffset, long latestMs) {
    long tooEarly =
        IntStream.range(0, events.size())
            .takeWhile(i ->
                !cleanable.mayBeReached(lowestOffset, events.get(i).timestampMs())
                    || (logged != null && logged.endOffset(i) <= lowestOffset))
            .count();
    long earlyEnough =
        IntStream.range(0, events.size())
            .takeWhile(i ->
                clockErrorMs.isEmpty()
                    || (logged != null && logged.isGap(i))
                    || events.get(i).timestampMs() - skewMs - clockErrorMs.getAsLong() < latestMs)
            .count();
    return new Window(epoch, (int) tooEarly, (int) earlyEnough - 1);
  }

  /** The absences that were neither too early nor too late for one tombstone or marker. */
  final class Window {
    private final int firstEvent;
    private final int lastEvent;

    /** Whether the evidence covers all the time in which the record can have been missed. */
    private final boolean isCovered;

    /** Whether it covers that time but for a part of the leader epoch that a snapshot names. */
    private final boolean isLeaderKnown;

    private Window(int epoch, int firstEvent, int lastEvent) {
      this.firstEvent = firstEvent;
      this.lastEvent = lastEvent;
      // An offset below all log starts has no known leader epoch, and may be of the very first.
      boolean knowsElections = context.knowsElectionsAfter(Math.max(0, epoch));
      isCovered =
          knowsElections
              && (firstEvent > 0 || events.get(0).kind() != PartitionEvent.Kind.SNAPSHOT);
      isLeaderKnown = knowsElections && !isCovered && logged == null;
    }

    /**
     * Whether it is proven that losses in absences of some kinds, and copies from the leader,
     * cannot leave some replicas without the record and others with it.
     */
    boolean excludes(Set<AbsenceKind> kinds, List<Integer> lacking, List<Integer> having) {
      return (isCovered || isLeaderKnown)
          && !worst.allows(absences(kinds, isLeaderKnown), nodes(lacking), nodes(having));
    }

    /** Whether the absences that the evidence shows are enough for that. */
    boolean shows(Set<AbsenceKind> kinds, List<Integer> lacking, List<Integer> having) {
      return shown.allows(absences(kinds, false), nodes(lacking), nodes(having));
    }

    private IsrHistory.Absences absences(Set<AbsenceKind> kinds, boolean mayBeEarlier) {
      return new IsrHistory.Absences(firstEvent, lastEvent, kinds, mayBeEarlier);
    }
  }
}
