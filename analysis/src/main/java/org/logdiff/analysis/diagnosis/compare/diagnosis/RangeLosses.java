package org.logdiff.analysis.diagnosis.compare.diagnosis;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.ORDINARY;
import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.POSSIBLE;
import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.TRACED;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.compare.diagnosis.EmptyRanges.Range;
import org.logdiff.analysis.diagnosis.compare.evidence.LackedRuns;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.ValueHistory;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.evidence.replica.Replica;

/**
 * Decides whether the losers of a difference can have lost a range of their logs, in view of all
 * differences. The cause {@code LostRange} describes the rule.
 */
public final class RangeLosses {
  private final ValueHistory history;
  private final LackedRuns runs;
  private final List<EmptyRanges> ranges;

  /** By replica: the highest offset of a value that it has and another replica lacks; or -1. */
  private final long[] lastExtraValues;

  /** By replica: the number of the key that was counted last. */
  private final int[] countedKeys;

  /**
   * @param ranges by loser
   */
  public record Loss(Map<Integer, Range> ranges, Support support) {
    public Range any() {
      return ranges.values().iterator().next();
    }
  }

  public RangeLosses(PartitionEvidence evidence) {
    history = new ValueHistory(evidence.context(), evidence.outages());
    List<Replica> replicas = evidence.context().replicas();
    runs = evidence.details().orElseThrow().runs();
    ranges =
        IntStream.range(0, replicas.size())
            .mapToObj(r -> new EmptyRanges(replicas.get(r), offset -> runs.includes(r, offset)))
            .toList();
    lastExtraValues = ranges.stream().mapToLong(any -> -1).toArray();
    countedKeys = ranges.stream().mapToInt(any -> -1).toArray();
  }

  public ValueHistory history() {
    return history;
  }

  /** Notes that the holder has a value which other replicas lack, for whatever reason. */
  public void addHolder(Difference difference) {
    int holder = difference.holder();
    lastExtraValues[holder] = Math.max(lastExtraValues[holder], difference.offset());
  }

  /**
   * Notes that the losers lack a value whose tombstone no file has.
   *
   * @param isProven for a loser, whether no cleaner can have removed the value there
   */
  public void addLosers(Difference difference, IntPredicate isProven) throws IOException {
    int key = difference.key().history.number;
    for (int loser : difference.losers()) {
      int keys = countedKeys[loser] == key ? 0 : difference.key().weight;
      ranges.get(loser).add(difference.value(), keys, isProven.test(loser));
      countedKeys[loser] = key;
    }
  }

  /** Whether a replica has lost other records beside a value, so that it shows no deletion. */
  public boolean isProven(int replica, KeyRecord value) throws IOException {
    return ranges.get(replica).explaining(value).filter(range -> range.hasProvenLoss).isPresent();
  }

  /** Empty if such a loss is ruled out. */
  public Optional<Loss> of(Difference difference) throws IOException {
    Map<Integer, Range> lost = new LinkedHashMap<>();
    for (int loser : difference.losers()) {
      ranges.get(loser).explaining(difference.value()).ifPresent(range -> lost.put(loser, range));
    }
    return lost.size() < difference.losers().size()
        ? Optional.empty()
        : support(difference, lost).map(support -> new Loss(lost, support));
  }

  private Optional<Support> support(Difference difference, Map<Integer, Range> lost)
      throws IOException {
    if (lost.values().stream().allMatch(range -> range.hasProvenLoss)) {
      return Optional.of(TRACED);
    }
    int loser = lost.keySet().iterator().next();
    Range range = lost.get(loser);
    boolean hadOutages = history.hadOutagesAfter(range.last());
    long offset = difference.offset();
    boolean isLongRun =
        lost.keySet().stream()
            .allMatch(r -> runs.includes(r, offset) && runs.isInLongRun(r, offset));
    if ((!isLongRun && history.witnesses(lacking(range, difference), range.last()) > 1)
        || lost.keySet().stream().anyMatch(r -> lacksRestart(r, lost))) {
      return Optional.empty();
    }
    // One lost file can be the only fault, while missed tombstones need an outage on each side.
    boolean explainsExtraValues =
        lastExtraValues[loser] >= 0 && lastExtraValues[loser] < range.goesOnAt();
    boolean isLikely =
        isLongRun || ((!hadOutages || explainsExtraValues) && ranges.get(loser).standsOut(range));
    boolean isPossible =
        !hadOutages
            || range.keys() > 1
            || (lost.size() == 1 && !ranges.get(loser).isAtLogStart(range));
    return Optional.of(isLikely ? ORDINARY : POSSIBLE).filter(any -> isLikely || isPossible);
  }

  /** A difference in which the losers have an older value names only one of them. */
  private List<Integer> lacking(Range range, Difference difference) {
    return IntStream.range(0, ranges.size())
        .filter(r -> difference.losers().contains(r) || ranges.get(r).hasRangeLike(range))
        .boxed()
        .toList();
  }

  /** A cleaner cannot merge a file that was cut under the running broker. */
  private boolean lacksRestart(int loser, Map<Integer, Range> lost) {
    Range range = lost.get(loser);
    return !range.endsWithSegment()
        && history.hasRunSince(loser, range.last())
        && (lost.size() == 1 || history.witnesses(List.of(loser), range.last()) == 1);
  }

  /**
   * Whether holders that stayed in the ISR can lack the tombstones of a range's keys all the same,
   * because one of them was restored from a backup, or has lost a range itself.
   */
  public boolean mayHoldersLackTombstones(Difference difference, Range range) throws IOException {
    int holder = difference.holder();
    return history.witnesses(difference.holders().boxed().toList(), range.last()) <= 1
        && (!history.hasRunSince(holder, range.last())
            || ranges.get(holder).hasGapBetweenSegments(difference.offset(), range.keys()));
  }
}
