package org.logdiff.analysis.advice.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProposalRunsTest {
  @ParameterizedTest
  @CsvSource({"60, false, true", "60, true, false", "3000, false, false"})
  void aKeyGetsItsOwnProposalOrNone(int count, boolean isShuffled, boolean keepsAll) {
    Random random = new Random(count);
    Map<List<Long>, Optional<Long>> proposed = new LinkedHashMap<>();
    for (long offset = 0; offset < count; offset++) {
      proposed.put(
          random.nextBoolean()
              ? List.of(offset, -1L, -1L, -1L)
              : List.of(offset + count, offset, -1L, -1L),
          List.of(Optional.<Long>empty(), Optional.of(-1L), Optional.of(offset))
              .get(random.nextInt(3)));
    }
    List<List<Long>> keys = new ArrayList<>(proposed.keySet());
    if (isShuffled) {
      Collections.shuffle(keys, random);
    }
    ProposalRuns.Builder builder = new ProposalRuns.Builder();
    keys.forEach(key -> builder.add(key, proposed.get(key)));
    ProposalRuns runs = builder.build(List.of(1, 2));
    assertTrue(
        runs.runs().values().stream().mapToInt(Map::size).sum() < 248,
        "a script could not carry them");
    keys.stream()
        .filter(key -> keepsAll || runs.of(key).isPresent())
        .forEach(key -> assertEquals(proposed.get(key), runs.of(key)));
  }
}
