package org.logdiff.analysis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.compare.evidence.KeyGroups;

/**
 * Divides positions into ranges with equal answers, and asks about few of them. An answer that has
 * changed must not come back, so two equal answers hold for all positions between them.
 */
final class Bisection<A> {
  interface Question<A> {
    A at(int position) throws IOException;
  }

  private final Question<A> question;
  private final int widestStep;
  private final Map<A, List<KeyGroups.Range>> into;
  private int first;

  private Bisection(Question<A> question, int widestStep, Map<A, List<KeyGroups.Range>> into) {
    this.question = question;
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
      Question<A> question,
      Map<A, List<KeyGroups.Range>> into)
      throws IOException {
    Bisection<A> bisection = new Bisection<>(question, widestStep, into);
    bisection.first = range.first();
    A atLast = question.at(range.last());
    if (range.size() > 1) {
      bisection.between(range.first(), question.at(range.first()), range.last(), atLast);
    }
    bisection.endAt(range.last(), atLast);
  }

  private void between(int low, A atLow, int high, A atHigh) throws IOException {
    if (high - low <= widestStep && atLow.equals(atHigh)) {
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

  private void endAt(int last, A answer) {
    List<KeyGroups.Range> ranges = into.computeIfAbsent(answer, any -> new ArrayList<>());
    boolean continuesLast = !ranges.isEmpty() && ranges.get(ranges.size() - 1).last() == first - 1;
    ranges.add(
        new KeyGroups.Range(
            continuesLast ? ranges.remove(ranges.size() - 1).first() : first, last));
    first = last + 1;
  }
}
