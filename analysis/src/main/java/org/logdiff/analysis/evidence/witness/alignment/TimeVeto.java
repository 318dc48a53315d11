package org.logdiff.analysis.evidence.witness.alignment;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Holds an outcome against the times, without the alignment's rules. Times prove no outcome, but
 * they withdraw one if they fit a {@linkplain Rivals rival} better than any owner.
 *
 * <p>The markers before the data fit a rival better if more of them fit at one skew, or as many
 * with equal clocks. If fewer than two markers fit, the records' timestamps veto if they lie inside
 * a rival, and more than a second from the matched transaction.
 *
 * @param index of the data among the batches
 */
record TimeVeto(List<LoggedTransaction> sequence, List<ProducerBatch> batches, int index) {
  private static final int MOST_MARKERS = 16;

  /** An outcome that so many owners share does not depend on a few places. */
  private static final int MOST_OWNERS = 16;

  /** Any single marker of the right type fits at some skew. */
  private static final int FEWEST_MARKERS = 2;

  /**
   * How many of the markers before the data fit the transactions before some candidate.
   *
   * @param hasEqualClocks whether they do that without any skew
   */
  private record Fit(int markers, boolean hasEqualClocks) {
    boolean beats(Fit other) {
      return (markers > other.markers && markers >= FEWEST_MARKERS)
          || (markers >= other.markers && hasEqualClocks && !other.hasEqualClocks);
    }
  }

  /** A clause, if the times contradict the match. */
  Optional<String> against(Match match) {
    List<LoggedTransaction> rivals =
        match.owners().size() > MOST_OWNERS
            ? List.of()
            : Rivals.of(match, sequence, batches.get(index).epoch());
    if (rivals.isEmpty()) {
      return Optional.empty();
    }
    List<ProducerBatch> markers = markersBefore();
    List<Fit> own = match.owners().stream().map(each -> fit(each, markers)).toList();
    for (LoggedTransaction rival : rivals) {
      if (own.stream().allMatch(fit(rival, markers)::beats)) {
        return Optional.of(
            "the times of the producer's earlier markers fit " + Rivals.inWords(rival));
      }
      if (own.stream().allMatch(each -> each.markers < FEWEST_MARKERS)
          && distanceMs(rival) <= 0
          && match.owners().stream().allMatch(each -> distanceMs(each) > ClockSkew.ASSUMED_MS)) {
        return Optional.of("the records' timestamps fit " + Rivals.inWords(rival));
      }
    }
    return Optional.empty();
  }

  private long distanceMs(LoggedTransaction transaction) {
    return ClockSkew.distanceMs(
        transaction, batches.get(index).firstMs(), batches.get(index).lastMs());
  }

  /** The latest first, as far as the data's leader has written them, and none is missing. */
  private List<ProducerBatch> markersBefore() {
    List<ProducerBatch> markers = new ArrayList<>();
    for (int earlier = index - 1; earlier >= 0 && markers.size() < MOST_MARKERS; earlier--) {
      ProducerBatch batch = batches.get(earlier);
      if (batches.get(earlier + 1).followsGap()
          || batch.leaderEpoch() != batches.get(index).leaderEpoch()) {
        break;
      }
      if (!batch.isData()) {
        markers.add(batch);
      }
    }
    // Each coordinator may have another clock.
    return markers.stream()
        .takeWhile(each ->
            each.coordinatorEpoch() >= 0
                && each.coordinatorEpoch() == markers.get(0).coordinatorEpoch())
        .toList();
  }

  private Fit fit(LoggedTransaction candidate, List<ProducerBatch> markers) {
    ClockSkew skew = ClockSkew.ANY;
    int count = 0;
    for (int position = Rivals.positionOf(candidate, sequence) - 1;
        position >= 0 && count < markers.size();
        position--) {
      LoggedTransaction earlier = sequence.get(position);
      if (earlier.isCommit() == null) {
        continue;
      }
      int before = count;
      // A coordinator can send a marker more than once.
      while (count < markers.size()
          && (count == before || areNeighbours(markers.get(count), markers.get(count - 1)))) {
        ProducerBatch marker = markers.get(count);
        ClockSkew both =
            skew.drifted(count == 0 ? 0 : markers.get(count - 1).lastMs() - marker.lastMs())
                .and(ClockSkew.of(marker, earlier));
        if (!earlier.mayHaveWritten(marker) || both.leastMs() > both.mostMs()) {
          break;
        }
        skew = both;
        count++;
      }
      if (count == before) {
        break;
      }
    }
    return new Fit(count, count > 0 && skew.likeliestMs() == 0);
  }

  private boolean areNeighbours(ProducerBatch earlier, ProducerBatch later) {
    return batches.get(batches.subList(0, index).lastIndexOf(later) - 1).equals(earlier);
  }
}
