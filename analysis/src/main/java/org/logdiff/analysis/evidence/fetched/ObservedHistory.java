package org.logdiff.analysis.evidence.fetched;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.logdiff.format.TopicPartition;

/**
 * What logdiff's earlier runs saw of one partition of a running cluster
 * (docs/reference/monitoring.md).
 *
 * @param topicId null before Kafka 2.8
 * @param periods in order of time
 * @param agreedAtMs when the last comparison began that found all replicas in the ISR and no
 *     difference between them; {@link ObservedPeriod#UNKNOWN} if there was none
 */
public record ObservedHistory(String topicId, List<ObservedPeriod> periods, long agreedAtMs) {
  /** Keeps the state file small if a replica leaves and joins the ISR again and again. */
  private static final int MOST_PERIODS = 32;

  /** A longer gap begins a new period, so that it does not count against a whole period. */
  private static final long LONGEST_GAP_IN_PERIOD_MS = 3_600_000;

  /** The histories of a cluster's partitions. Serves several threads. */
  public interface Source {
    Optional<ObservedHistory> of(TopicPartition partition);
  }

  public ObservedHistory {
    periods = List.copyOf(periods);
    if (periods.isEmpty()) {
      throw new IllegalArgumentException("a history needs an observation");
    }
  }

  public static ObservedHistory startingWith(String topicId, ObservedPeriod observation) {
    return new ObservedHistory(topicId, List.of(observation), ObservedPeriod.UNKNOWN);
  }

  /** An upgrade to Kafka 2.8 gives a topic its id, so a missing id fits any. */
  public boolean isOfTopic(String otherId) {
    return topicId == null || otherId == null || topicId.equals(otherId);
  }

  public ObservedPeriod last() {
    return periods.get(periods.size() - 1);
  }

  /**
   * With one more observation. It is ignored if it is older than the last one, as when two runs
   * meet, or if it has an older leader epoch, as from a broker with outdated metadata.
   */
  public ObservedHistory then(ObservedPeriod observation) {
    ObservedPeriod last = last();
    if (observation.firstMs() <= last.lastMs() || observation.leaderEpoch() < last.leaderEpoch()) {
      return this;
    }
    long gapMs = observation.firstMs() - last.lastMs();
    boolean isGapShort =
        gapMs < LONGEST_GAP_IN_PERIOD_MS
            && (last.deleteRetentionMs() == ObservedPeriod.UNKNOWN
                || gapMs < last.deleteRetentionMs() / 2);
    List<ObservedPeriod> all = new ArrayList<>(periods);
    if (isGapShort && last.hasSameStateAs(observation)) {
      all.set(all.size() - 1, last.mergedWith(observation));
    } else {
      all.add(observation);
    }
    if (all.size() > MOST_PERIODS) {
      mergeOnePair(all);
    }
    return new ObservedHistory(topicId, all, agreedAtMs);
  }

  /**
   * Merges the two periods that lose the least by it: two in one state, or else the two that last
   * the shortest time. The last period is the present state, and stays exact, as does the beginning
   * of an absence that still lasts.
   */
  private static void mergeOnePair(List<ObservedPeriod> all) {
    int first =
        IntStream.range(0, all.size() - 2)
            .boxed()
            .min(
                Comparator.comparing((Integer i) -> !all.get(i).hasSameStateAs(all.get(i + 1)))
                    .thenComparing(i -> beginsPresentAbsence(all, i + 1))
                    .thenComparingLong(i -> all.get(i + 1).lastMs() - all.get(i).firstMs()))
            .orElseThrow();
    ObservedPeriod second = all.remove(first + 1);
    all.set(first, all.get(first).mergedWith(second));
  }

  private static boolean beginsPresentAbsence(List<ObservedPeriod> all, int index) {
    return all.get(index).replicas().stream()
        .anyMatch(node ->
            !all.get(index - 1).isOutOfSync(node)
                && all.subList(index, all.size()).stream()
                    .allMatch(each -> each.isOutOfSync(node)));
  }

  /** With the description that was taken when the replicas had been fetched. */
  public ObservedHistory then(FetchManifest.Partition described) {
    ObservedPeriod last = last();
    return then(
        ObservedPeriod.at(
            described.describedAtMs(),
            described.leader(),
            described.leaderEpoch(),
            described.replicas(),
            described.isr(),
            last.deleteRetentionMs(),
            last.isPaused(),
            ObservedPeriod.UNKNOWN,
            false));
  }

  /**
   * After a comparison in which all replicas agreed. Earlier periods are not needed any more. It
   * proves nothing about a replica that was outside the ISR, which may still have to catch up.
   *
   * @param atMs of an observation before the replicas were read
   */
  public ObservedHistory agreedAt(long atMs) {
    int index = indexAt(atMs);
    boolean wereAllInSync =
        index >= 0 && periods.get(index).isr().containsAll(periods.get(index).replicas());
    return atMs > agreedAtMs && wereAllInSync
        ? new ObservedHistory(topicId, periods.subList(index, periods.size()), atMs)
        : this;
  }

  /** The index of the last period that began at or before a time; -1 if none did. */
  public int indexAt(long atMs) {
    int index = periods.size() - 1;
    while (index >= 0 && periods.get(index).firstMs() > atMs) {
      index--;
    }
    return index;
  }

  /** The absences of the present replicas, replica by replica and in order of time. */
  public List<ObservedAbsence> absences() {
    List<ObservedAbsence> absences = new ArrayList<>();
    for (int node : last().replicas()) {
      int first = -1;
      for (int i = 0; i <= periods.size(); i++) {
        boolean isOut = i < periods.size() && periods.get(i).isOutOfSync(node);
        if (isOut && first < 0) {
          first = i;
        } else if (!isOut && first >= 0) {
          absences.add(absence(node, first, i));
          first = -1;
        }
      }
    }
    return absences;
  }

  private ObservedAbsence absence(int node, int first, int end) {
    boolean isOver = end < periods.size();
    int from = Math.max(0, first - 1);
    int until = isOver ? end : end - 1;
    long retentionMs = Long.MAX_VALUE;
    long compactedUntilMs = periods.get(from).firstMs();
    for (int i = from; i <= until; i++) {
      ObservedPeriod period = periods.get(i);
      if (period.deleteRetentionMs() != ObservedPeriod.UNKNOWN) {
        retentionMs = Math.min(retentionMs, period.deleteRetentionMs());
      }
      if (!period.isPaused()) {
        compactedUntilMs =
            i < until ? periods.get(i + 1).firstMs() : isOver ? period.firstMs() : period.lastMs();
      }
    }
    long highWatermark = periods.get(first).highWatermark();
    return new ObservedAbsence(
        node,
        first == 0 ? OptionalLong.empty() : OptionalLong.of(periods.get(from).lastMs()),
        periods.get(first).firstMs(),
        periods.get(end - 1).lastMs(),
        isOver ? OptionalLong.of(periods.get(end).firstMs()) : OptionalLong.empty(),
        retentionMs == Long.MAX_VALUE ? ObservedPeriod.UNKNOWN : retentionMs,
        compactedUntilMs,
        first > 0 && !periods.get(from).replicas().contains(node),
        isOver && highWatermark >= 0 && highWatermark == periods.get(end).highWatermark());
  }
}
