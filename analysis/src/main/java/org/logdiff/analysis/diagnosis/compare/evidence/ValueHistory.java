package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.List;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.evidence.witness.PartitionEvent;

/**
 * What happened to the replicas after a value was written. An application can set the value's
 * timestamp, so the answers that use it may only withdraw certainty or rank causes.
 */
public final class ValueHistory {
  private static final long SKEW_MS = 3_600_000;

  private final PartitionContext context;
  private final Outages outages;

  /** By replica. */
  private final List<List<ClusterWord.Absence>> absences;

  /** By replica: the absences in which it can have missed a tombstone, or copied a leader's log. */
  private final List<List<ClusterWord.Absence>> longAbsences;

  /** The last leader epoch that followed a time without a leader; -1 for none. */
  private final int epochAfterDowntime;

  public ValueHistory(PartitionContext context, Outages outages) {
    this.context = context;
    this.outages = outages;
    ClusterWord cluster = context.cluster();
    absences =
        context.replicas().stream()
            .map(replica -> replica.nodeId().map(cluster::absences).orElse(List.of()))
            .toList();
    longAbsences =
        absences.stream()
            .map(own ->
                own.stream()
                    .filter(each -> each.isMadeAnew() || cluster.deleteRetention().mayBeLong(each))
                    .toList())
            .toList();
    List<PartitionEvent> events = cluster.leadership().past();
    epochAfterDowntime =
        IntStream.range(1, events.size())
            .filter(i -> events.get(i - 1).leader() < 0 && events.get(i).leader() >= 0)
            .map(i -> events.get(i).leaderEpoch())
            .max()
            .orElse(-1);
  }

  /**
   * Whether a replica's broker is known not to have restarted since. The last member of the ISR
   * stays in it while its broker restarts, but the partition has no leader meanwhile.
   */
  public boolean hasRunSince(int replica, KeyRecord value) {
    return outages.above(value.offset()).byTraces(replica) == Presence.RUNNING
        || (context.receivedAllSince(replica, value.offset())
            && epochAfterDowntime <= context.epochAt(value.offset()));
  }

  /** Whether the evidence shows an outage of each replica with the value that can have cost it. */
  public boolean hadOutagesAfter(KeyRecord value) {
    return holders(value).allMatch(outages.above(value.offset())::isShownAway)
        && !isAfterOutages(value);
  }

  /** Whether the replicas with the value had outages, which all ended before its timestamp. */
  public boolean isAfterOutages(KeyRecord value) {
    List<ClusterWord.Absence> all =
        holders(value).boxed().flatMap(r -> longAbsences.get(r).stream()).toList();
    return !all.isEmpty()
        && all.stream()
            .noneMatch(each -> mayEndAfter(each, value) || mayBeOfSkewedClock(each, value))
        && holders(value)
            .noneMatch(r -> outages.mayBeMissedUnseen(r, value.offset() + 1, Long.MAX_VALUE));
  }

  /**
   * How many of some replicas have received the value by themselves. One that was away then, or was
   * added later, has fetched that part of the log from a leader which may have lost it already.
   */
  public long witnesses(List<Integer> replicas, KeyRecord value) {
    return replicas.stream().filter(r -> !mayHaveFetchedLater(r, value)).count();
  }

  private boolean mayHaveFetchedLater(int replica, KeyRecord value) {
    if (context.receivedAllSince(replica, value.offset())) {
      return false;
    }
    if (absences.get(replica).isEmpty()) {
      return outages.above(value.offset()).isShownAway(replica);
    }
    return absences.get(replica).stream()
        .filter(each -> each.isOver() && mayEndAfter(each, value))
        .anyMatch(each ->
            each.isLeftBefore()
                || each.fromMs() <= value.timestamp()
                || longAbsences.get(replica).contains(each));
  }

  private static boolean mayEndAfter(ClusterWord.Absence absence, KeyRecord value) {
    return !absence.isOver() || absence.isBackLater() || absence.untilMs() >= value.timestamp();
  }

  /**
   * An absence without a record of the metadata log has the times of text logs, or of a person. A
   * timestamp beyond the end of that log comes from a producer's wrong clock, or from a time of
   * which the log knows no outage.
   */
  private boolean mayBeOfSkewedClock(ClusterWord.Absence absence, KeyRecord value) {
    return absence.exhibits().isEmpty()
        ? absence.untilMs() + SKEW_MS >= value.timestamp()
        : context.cluster().leadership().lastRecordMs() + SKEW_MS < value.timestamp();
  }

  private IntStream holders(KeyRecord value) {
    return IntStream.range(0, context.replicas().size()).filter(value::isOn);
  }
}
