package org.logdiff.analysis.command.key;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.command.key.PartitionCounts.Choice;
import org.logdiff.format.Bytes;
import org.logdiff.samples.Effort;

class PlacementSampleTest {
  @Test
  @Tag(Effort.SLOW)
  void theFitIsWhatPlacedTheKeysAndNothingFitsRandomPartitions() {
    for (long seed = 0; seed < 60; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Partitioner partitioner = Partitioner.values()[random.nextInt(Partitioner.values().length)];
      int now = random.nextInt(3, 40);
      int before = random.nextBoolean() ? now : random.nextInt(2, now);
      PlacementSample hashed = new PlacementSample();
      PlacementSample scattered = new PlacementSample();
      for (int i = random.nextInt(200, 4000); i > 0; i--) {
        Bytes key = Bytes.ofUtf8("user-" + i);
        hashed.add(key, partitioner.partitionOf(key, random.nextBoolean() ? before : now));
        scattered.add(key, random.nextInt(now));
      }
      List<Choice> used = List.of(new Choice(partitioner, before), new Choice(partitioner, now));

      assertEquals(Set.copyOf(used), Set.copyOf(hashed.fit(now).shown()), "seed " + seed);
      assertEquals(List.of(), scattered.fit(now).among(used), "seed " + seed);
    }
  }

  /** FNV-1a of "a" is 0xe40c292c, which is negative as a signed number. */
  @Test
  void saramaDropsTheSignAndNotTheHighestBit() {
    assertEquals(0x1_0000_0000L - 0xe40c292cL, Partitioner.SARAMA.hash(Bytes.ofUtf8("a")));
  }
}
