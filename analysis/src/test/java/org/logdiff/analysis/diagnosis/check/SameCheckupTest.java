package org.logdiff.analysis.diagnosis.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.check.CheckLevel;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.samples.Effort;
import org.logdiff.samples.generate.GenerateReplicas;

/**
 * One replica, of several blocks that are verified ahead, is judged alike by any number of threads.
 */
class SameCheckupTest {
  private static final int DAMAGES = 6;

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"single, none, 60000", "rewritten, lz4, 100000", "transactions, none, 60000"})
  @Tag(Effort.SLOW)
  void sameAnswerHoweverManyThreads(String shape, String codec, String records) throws IOException {
    String[] arguments = {
      directory.resolve("shape").toString(),
      "--shape",
      shape,
      "--codec",
      codec,
      "--records",
      records,
      "--segment-bytes",
      "3m"
    };
    GenerateReplicas.generate(GenerateReplicas.options(arguments));
    Path replica = directory.resolve("shape/kafka2");
    assertEquals(List.of(), check(replica, 3).partitions().get(0).findings());
    Random random = new Random(1);
    for (int i = 0; i < DAMAGES; i++) {
      damage(replica, random);
      CheckReport expected = check(replica, 1);
      assertFalse(expected.partitions().get(0).findings().isEmpty());
      for (int threads = 2; threads <= 4; threads++) {
        assertEquals(expected, check(replica, threads));
      }
    }
  }

  private static void damage(Path replica, Random random) throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(replica.resolve("foo-0"))) {
      files = all.filter(file -> file.toString().matches(".*\\.(log|index)")).sorted().toList();
    }
    Path file = files.get(random.nextInt(files.size()));
    byte[] bytes = Files.readAllBytes(file);
    bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
    Files.write(file, bytes);
  }

  private static CheckReport check(Path replica, int threads) {
    return CheckedPaths.report(
        threads, CheckLevel.NORMAL, GivenConfig.NONE, List.of(List.of(replica)));
  }
}
