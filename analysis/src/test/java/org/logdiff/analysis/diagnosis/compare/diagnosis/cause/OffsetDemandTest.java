package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OffsetShortage;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;

class OffsetDemandTest {
  /** The oracle hands the offsets out one by one, from the top. */
  @Test
  void theShortageIsWhatTheBestAssignmentLeavesOver() {
    for (int seed = 0; seed < 2000; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      OffsetRanges gaps = OffsetRanges.coveringAll(100);
      List<Long> values = new ArrayList<>();
      int unused = 0;
      long leftOver = 0;
      int[] isValue = random.ints(30, 0, 2).toArray();
      isValue[29] = 0;
      for (int offset = 29; offset >= 0; offset--) {
        if (isValue[offset] == 0) {
          unused++;
        } else {
          values.add((long) offset);
          leftOver += unused == 0 ? 1 : 0;
          unused = Math.max(0, unused - 1);
        }
      }
      IntStream.range(0, 30).filter(at -> isValue[at] == 0).forEach(at -> gaps.add(at, at));
      OffsetDemand demand = new OffsetDemand(gaps, 0);
      values.forEach(demand::addTombstoneAbove);

      assertEquals(
          leftOver,
          demand.shortage().map(OffsetShortage::keysWithoutOffset).orElse(0L),
          "seed " + seed);
    }
  }

  @Test
  void oneMarkerIsTooManyBesideAMillionTombstonesThatFillTheGap() {
    OffsetRanges gaps = OffsetRanges.coveringAll(1);
    gaps.add(1_000_000, 1_999_999);
    OffsetDemand demand = new OffsetDemand(gaps, 0);
    IntStream.range(0, 1_000_000).forEach(demand::addTombstoneAbove);
    assertEquals(Optional.empty(), demand.shortage());

    demand.addMarkerFrom(1_000_000);
    assertEquals(1, demand.shortage().orElseThrow().keysWithoutOffset());
  }
}
