package org.logdiff.analysis.evidence.replica.key;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyIndexTest {
  @Test
  void aFinderGivesEachKeyItsNumberInAnyOrder() {
    SplittableRandom random = new SplittableRandom(1);
    List<KeyHash> keys =
        Stream.generate(() -> new KeyHash(random.nextInt(2), random.nextLong())).limit(60).toList();
    int added = 50;
    try (KeyIndex index = new KeyIndex(PagePool.unlimited(), added)) {
      keys.subList(0, added).forEach(index::add);
      ToIntFunction<KeyHash> finder = index.newFinder();
      for (int i = 0, key = 0; i < 5000; i++) {
        assertEquals(key < added ? key : -1, finder.applyAsInt(keys.get(key)));
        key = random.nextInt(4) == 0 ? random.nextInt(keys.size()) : (key + 1) % keys.size();
      }
    }
  }
}
