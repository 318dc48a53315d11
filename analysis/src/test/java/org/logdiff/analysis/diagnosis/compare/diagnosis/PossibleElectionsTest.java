package org.logdiff.analysis.diagnosis.compare.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;

class PossibleElectionsTest {
  /** The entries are in any order, as in a damaged checkpoint. */
  @Test
  void theIndexAnswersAsAScanOfAllEntriesDoes() {
    for (int seed = 0; seed < 2000; seed++) {
      Random random = new Random(seed);
      List<LeaderEpochs.Entry> entries =
          Stream.generate(() -> new LeaderEpochs.Entry(random.nextInt(6), random.nextInt(4)))
              .limit(random.nextInt(12))
              .toList();
      long[] starts = random.longs(6, 0, 4).toArray();
      long lastStop = offsetOrNone(random);
      long runSince = offsetOrNone(random);
      PossibleElections elections = new PossibleElections(entries, lastStop, at -> starts[at]);
      for (int epoch = -1; epoch < starts.length; epoch++) {
        int after = epoch;
        long expected =
            entries.stream()
                .filter(each -> each.epoch() > after && each.startOffset() == starts[each.epoch()])
                .mapToLong(LeaderEpochs.Entry::startOffset)
                .filter(start -> start == lastStop || (start < lastStop && start <= runSince))
                .min()
                .orElse(Long.MAX_VALUE);
        assertEquals(expected, elections.firstStartOffsetAfter(epoch, runSince), "seed " + seed);
      }
    }
  }

  private static long offsetOrNone(Random random) {
    return random.nextInt(4) == 0 ? Long.MAX_VALUE : random.nextInt(4);
  }
}
