package org.logdiff.cli.file;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScratchFileTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {".", "missing"})
  void returnsEachBlockAndLeavesNoFile(String subfolder) {
    ScratchFile scratch = new ScratchFile(folder.resolve(subfolder));
    SplittableRandom random = new SplittableRandom(1);
    Map<Long, byte[]> blocks = new HashMap<>();
    for (int size : new int[] {0, 1, 70_000, 0, 3}) {
      byte[] block = new byte[size];
      random.nextBytes(block);
      blocks.put(scratch.put(block), block);
    }
    assertEquals(5, blocks.size());
    blocks.forEach((address, block) -> assertArrayEquals(block, scratch.get(address)));
    assertArrayEquals(new String[0], folder.toFile().list());
  }

  @Test
  void blocksAreReadInAnyOrderWhileOthersAreWritten() {
    ScratchFile scratch = new ScratchFile(folder);
    SplittableRandom random = new SplittableRandom(2);
    List<Map.Entry<Long, byte[]>> blocks = new ArrayList<>();
    for (int i = 0; i < 2000; i++) {
      byte[] block = new byte[random.nextInt(1 << random.nextInt(16))];
      random.nextBytes(block);
      blocks.add(Map.entry(scratch.put(block), block));
      for (int read : List.of(i, random.nextInt(i + 1))) {
        assertArrayEquals(blocks.get(read).getValue(), scratch.get(blocks.get(read).getKey()));
      }
    }
  }
}
