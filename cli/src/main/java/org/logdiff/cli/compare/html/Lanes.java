package org.logdiff.cli.compare.html;

import java.util.ArrayList;
import java.util.List;

/** Puts what would lie upon each other into lanes, one below the other. */
final class Lanes {
  private final double labelPercent;

  private final int most;
  private final List<Double> ends = new ArrayList<>();

  /**
   * @param most lanes
   * @param labelPercent the share of the width that a label takes
   */
  Lanes(int most, double labelPercent) {
    this.labelPercent = labelPercent;
    this.most = most;
  }

  /**
   * The lane for something with a label at its left end.
   *
   * @param from per cent of the width
   * @param to per cent of the width
   * @return -1 if all lanes are taken there
   */
  int place(double from, double to) {
    double left = Math.min(from, 100 - labelPercent);
    double right = Math.max(to, left + labelPercent);
    for (int lane = 0; lane < ends.size(); lane++) {
      if (ends.get(lane) <= left) {
        ends.set(lane, right + 1);
        return lane;
      }
    }
    if (ends.size() == most) {
      return -1;
    }
    ends.add(right + 1);
    return ends.size() - 1;
  }

  int used() {
    return ends.size();
  }
}
