package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyGroups;

/**
 * Divides positions into ranges with equal answers, and asks about few of them. Each position has
 * one or more offsets, and an answer changes where one of these passes some bound. So an answer
 * holds for a range if it holds for the range's ends, and for the lowest and the highest offset of
 * each kind in the range.
 */
final class Bisection<A> {
  interface Question<A> {
    A at(int position) throws IOException;
  }

  /** The offsets of a position; those of one index are of one kind. */
  interface Offsets {
    /** For positions that are sorted by their only offset. */
    Offsets IN_ORDER = position -> new long[0];

    long[] at(int position);
  }

  private final Question<A> question;
  private final Offsets offsets;
  private final int widestStep;
  private final Map<A, List<KeyGroups.Range>> into;
  private int first;

  private Bisection(
      Question<A> question, Offsets offsets, int widestStep, Map<A, List<KeyGroups.Range>> into) {
    this.question = question;
    this.offsets = offsets;
    this.widestStep = widestStep;
    this.into = into;
  }

  /**
   * @param widestStep no two positions that are asked about lie further apart
   * @param into takes the ranges, by their answers
   */
  static <A> void divide(
      KeyGroups.Range range,
      int widestStep,
      Offsets offsets,
      Question<A> question,
      Map<A, List<KeyGroups.Range>> into)
      throws IOException {
    Bisection<A> bisection = new Bisection<>(question, offsets, widestStep, into);
    bisection.first = range.first();
    A atLast = question.at(range.last());
    if (range.size() > 1) {
      bisection.between(range.first(), question.at(range.first()), range.last(), atLast);
    }
    bisection.endAt(range.last(), atLast);
  }

  private void between(int low, A atLow, int high, A atHigh) throws IOException {
    if (high - low <= widestStep && atLow.equals(atHigh) && holdsAtExtremes(atLow, low, high)) {
      return;
    }
    if (high - low == 1) {
      endAt(low, atLow);
      return;
    }
    int middle = (low + high) >>> 1;
    A atMiddle = question.at(middle);
    between(low, atLow, middle, atMiddle);
    between(middle, atMiddle, high, atHigh);
  }

  private boolean holdsAtExtremes(A answer, int low, int high) throws IOException {
    if (offsets == Offsets.IN_ORDER || high - low == 1) {
      return true;
    }
    List<Extremes> byKind = new ArrayList<>();
    for (int position = low; position <= high; position++) {
      long[] own = offsets.at(position);
      for (int kind = 0; kind < own.length; kind++) {
        if (kind == byKind.size()) {
          byKind.add(new Extremes());
        }
        byKind.get(kind).add(position, own[kind]);
      }
    }
    Set<Integer> asked = new HashSet<>(List.of(low, high));
    for (Extremes extremes : byKind) {
      for (int position : List.of(extremes.ofLowest, extremes.ofHighest)) {
        if (asked.add(position) && !answer.equals(question.at(position))) {
          return false;
        }
      }
    }
    return true;
  }

  /** The positions that have the lowest and the highest offset of one kind. */
  private static final class Extremes {
    private long lowest = Long.MAX_VALUE;
    private long highest = Long.MIN_VALUE;
    private int ofLowest;
    private int ofHighest;

    void add(int position, long offset) {
      if (offset < lowest) {
        lowest = offset;
        ofLowest = position;
      }
      if (offset > highest) {
        highest = offset;
        ofHighest = position;
      }
    }
  }

  private void endAt(int last, A answer) {
    List<KeyGroups.Range> ranges = into.computeIfAbsent(answer, any -> new ArrayList<>());
    boolean continuesLast = !ranges.isEmpty() && ranges.get(ranges.size() - 1).last() == first - 1;
    ranges.add(
        new KeyGroups.Range(
            continuesLast ? ranges.remove(ranges.size() - 1).first() : first, last));
    first = last + 1;
  }
}
