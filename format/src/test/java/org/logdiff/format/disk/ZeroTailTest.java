package org.logdiff.format.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZeroTailTest {
  @Test
  void aShortenedIndexLacksOnlyWholeEntriesOfZeros(@TempDir Path folder) throws IOException {
    Path index = folder.resolve("0.index");
    Random random = new Random(1);
    for (int i = 0; i < 20; i++) {
      byte[] whole = new byte[(2 << 20) + random.nextInt(24)];
      int used = random.nextBoolean() ? random.nextInt(50_000) : random.nextInt(3) * (12 << 10);
      Arrays.fill(whole, 0, used, (byte) 1);
      try (ReadOnlyFile file = ReadOnlyFile.open(Files.write(index, whole))) {
        for (long start :
            new long[] {ZeroTail.start(file), ZeroTail.presumedStart(file).orElseThrow()}) {
          byte[] kept = ZeroTail.shortened(file, start);
          assertArrayEquals(whole, Arrays.copyOf(kept, whole.length));
          assertEquals(whole.length % 24, kept.length % 24);
          assertTrue(used + 24 < kept.length && kept.length < used + (13 << 10));
        }
        whole[whole.length - 1] = 1;
        Files.write(index, whole);
        assertTrue(ZeroTail.presumedStart(file).isEmpty());
        assertEquals(whole.length, ZeroTail.start(file));
      }
    }
  }
}
