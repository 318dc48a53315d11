package org.logdiff.analysis.evidence.witness.alignment;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Markers that one leader has written for one coordinator. They all have the same {@link
 * ClockSkew}, however large it is. So their intervals must be those of the coordinator's
 * transactions, and few places in the coordinator's sequence fit.
 */
final class MarkerSeries {
  /**
   * A producer whose intervals are all alike fits everywhere. This limit keeps the search linear.
   */
  private static final int MOST_FITS_PER_TRANSACTION = 12;

  /** So many more markers must confirm the only fit; twice as many if the clocks then differ. */
  private static final int CONFIRMATIONS = 6;

  private final List<LoggedTransaction> sequence;
  private final List<ProducerBatch> batches;

  /** Indexes of the batches, in order. */
  private final List<Integer> markers;

  /**
   * A transaction that can have written a marker.
   *
   * @param isLogged whether all markers so far fit transactions that have entries
   */
  private record Fit(int position, ClockSkew skew, boolean isLogged) {}

  MarkerSeries(
      List<LoggedTransaction> sequence, List<ProducerBatch> batches, List<Integer> markers) {
    this.sequence = sequence;
    this.batches = batches;
    this.markers = markers;
  }

  /**
   * By the index of each marker, the positions of the transactions that can have written it. Empty
   * if the times show nothing, as after a clock was set.
   */
  Map<Integer, BitSet> writers() {
    int last = markers.size() - 1;
    long budget = MOST_FITS_PER_TRANSACTION * (long) sequence.size() + 100_000;
    List<Fit> fits = new ArrayList<>();
    addFits(markers.get(last), new Fit(-1, ClockSkew.ANY, true), 0, sequence.size() - 1, fits);
    int ambiguous = 0;
    for (int m = last; m > 0; m--) {
      fits = step(fits, markers.get(m), markers.get(m - 1));
      budget -= fits.size();
      if (fits.isEmpty() || budget < 0) {
        return Map.of();
      }
      List<Fit> logged = fits.stream().filter(Fit::isLogged).limit(2).toList();
      int seen = last - m + 1;
      if (logged.size() != 1) {
        ambiguous = seen;
      } else if (isMeasured(logged.get(0).skew(), ambiguous, seen - ambiguous)) {
        fits = logged;
      }
    }
    Map<Integer, BitSet> writers = new HashMap<>();
    for (int m = 0; m <= last; m++) {
      fits = m == 0 ? fits : step(fits, markers.get(m - 1), markers.get(m));
      BitSet positions = new BitSet();
      fits.forEach(fit -> positions.set(fit.position()));
      writers.put(markers.get(m), positions);
    }
    return writers;
  }

  /**
   * Transactions without entries fit any markers, so only a measured skew rules them out. The
   * number of markers that it took to refute all other fits shows how long a fit lasts by chance.
   */
  private static boolean isMeasured(ClockSkew skew, int refuting, int confirming) {
    return confirming >= (CONFIRMATIONS + refuting) * (skew.allowsCloseClocks() ? 1 : 2);
  }

  /** From the fits of one marker to those of its neighbour on either side. */
  private List<Fit> step(List<Fit> fits, int from, int to) {
    int direction = Integer.signum(to - from);
    List<ProducerBatch> between = batches.subList(Math.min(from, to) + 1, Math.max(from, to));
    boolean mayRepeat = between.stream().noneMatch(ProducerBatch::isData);
    boolean isAdjacent =
        !batches.get(Math.max(from, to)).followsGap()
            && between.stream().allMatch(each -> each.isData() && !each.followsGap());
    long elapsedMs = batches.get(to).lastMs() - batches.get(from).lastMs();
    List<Fit> next = new ArrayList<>();
    for (Fit fit : fits) {
      int nearest =
          fit.position()
              + (mayRepeat || !sequence.get(fit.position()).hasEntries() ? 0 : direction);
      int farthest =
          isAdjacent ? nextRegistered(fit.position(), direction) : direction * sequence.size();
      addFits(
          to,
          new Fit(fit.position(), fit.skew().drifted(elapsedMs), fit.isLogged()),
          Math.max(0, Math.min(nearest, farthest)),
          Math.min(sequence.size() - 1, Math.max(nearest, farthest)),
          next);
    }
    return merged(next);
  }

  private int nextRegistered(int position, int direction) {
    int next = position + direction;
    while (0 <= next && next < sequence.size() && sequence.get(next).isOptional()) {
      next += direction;
    }
    return next;
  }

  private void addFits(int index, Fit before, int lowest, int highest, List<Fit> fits) {
    ProducerBatch marker = batches.get(index);
    int first =
        lowest
            + LoggedTransaction.firstWith(
                sequence.subList(lowest, highest + 1),
                each -> ClockSkew.of(marker, each).leastMs() <= before.skew().mostMs());
    for (int position = first; position <= highest; position++) {
      LoggedTransaction transaction = sequence.get(position);
      ClockSkew skew = ClockSkew.of(marker, transaction);
      if (skew.mostMs() < before.skew().leastMs()) {
        return;
      }
      if (transaction.mayHaveWritten(marker)) {
        fits.add(
            new Fit(
                position, skew.and(before.skew()), before.isLogged() && transaction.hasEntries()));
      }
    }
  }

  private static List<Fit> merged(List<Fit> fits) {
    fits.sort(Comparator.comparingInt(Fit::position));
    List<Fit> merged = new ArrayList<>();
    for (Fit fit : fits) {
      Fit last = merged.isEmpty() ? null : merged.get(merged.size() - 1);
      if (last != null && last.position() == fit.position()) {
        merged.set(
            merged.size() - 1,
            new Fit(fit.position(), fit.skew().or(last.skew()), fit.isLogged() || last.isLogged()));
      } else {
        merged.add(fit);
      }
    }
    return merged;
  }
}
