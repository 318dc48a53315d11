package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.logdiff.cli.SlimRuns.collect;
import static org.logdiff.cli.SlimRuns.said;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/**
 * Slim copies say what their originals say. {@code -Dlogdiff.evidence=DIR,...} takes the cases in
 * these folders instead of the samples; {@code -Dlogdiff.slim.seeds=N} damages more.
 */
class SlimCopyLawTest {
  private static final List<String> WITHOUT_KEYS =
      List.of(
          "verdict",
          "answer",
          "id",
          "confidence",
          "candidateOffsets",
          "logEndOffset",
          "lastStableOffset",
          "wrong",
          "right");
  private static final List<String> ALL =
      Stream.concat(
              WITHOUT_KEYS.stream(),
              Stream.of("fingerprint", "summary", "remedy", "readings", "group", "bytes"))
          .toList();

  @TempDir Path folder;

  static List<Path> cases() throws IOException {
    List<Path> cases = new ArrayList<>();
    for (String given :
        System.getProperty("logdiff.evidence", Samples.directory().toString()).split(",")) {
      cases.addAll(directories(Path.of(given), ".*"));
    }
    return cases;
  }

  static List<Path> someCases() throws IOException {
    return part(0);
  }

  static List<Path> otherCases() throws IOException {
    return part(1);
  }

  private static List<Path> part(int turn) throws IOException {
    return Effort.oneIn(System.getProperty("logdiff.evidence") == null ? 5 : 1, turn, cases());
  }

  static IntStream seeds() {
    return IntStream.range(0, Integer.getInteger("logdiff.slim.seeds", Effort.of(8, 30)));
  }

  @ParameterizedTest
  @MethodSource("someCases")
  @Tag(Effort.LONG)
  void ofAllPartitions(Path sample) throws IOException {
    List<Path> brokers = directories(sample, "kafka.*");
    List<Path> slim = collect(brokers, folder);
    for (List<String> command : List.of(List.of("check"), List.of("risk", "--at", "0"))) {
      assertIterableEquals(
          said(ALL, command, brokers), said(ALL, command, slim), command::toString);
    }
    assertIterableEquals(said(ALL, "start", brokers), said(ALL, "start", slim));
    List<String> expected = said(ALL, brokers);
    // Three turns each way round are all orders of three.
    for (int order = 1; order <= 2 * slim.size(); order++) {
      assertIterableEquals(expected, said(ALL, slim));
      Collections.rotate(slim, 1);
      if (order == slim.size()) {
        Collections.reverse(slim);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("otherCases")
  void ofOnePartitionWithItsWitnesses(Path sample) throws IOException {
    List<Path> brokers = directories(sample, "kafka.*");
    Path secret = Files.write(folder.resolve("secret"), new byte[32]);
    for (Path partition : directories(brokers.get(0), "[a-z].*-\\d+")) {
      List<Object> only = List.of("-p", partition.getFileName());
      assertIterableEquals(
          said(ALL, brokers, only),
          said(ALL, collect(brokers, folder, only.toArray()), only),
          only::toString);
      assertEquals(
          sorted(said(WITHOUT_KEYS, brokers, only)),
          sorted(
              said(
                  WITHOUT_KEYS,
                  collect(brokers, folder, "-p", partition.getFileName(), "--redact", secret),
                  only)));
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void ofDamagedLogs(int seed) throws IOException {
    Random random = new Random(seed * 0x9e3779b97f4a7c15L);
    List<Path> brokers =
        Samples.named(
                List.of("healthy", "lost-tombstone", "lost-commit-marker-tv2-killed").get(seed % 3))
            .copyTo(folder)
            .brokers();
    List<SegmentFiles> segments =
        PartitionDirectory.list(brokers.get(random.nextInt(3)).resolve("foo-0"))
            .orElseThrow()
            .segments()
            .stream()
            .filter(files -> files.log().sizeBytes() > 0)
            .toList();
    Path log = segments.get(random.nextInt(segments.size())).log().path();
    byte[] bytes = Files.readAllBytes(log);
    int at = random.nextInt(random.nextBoolean() ? bytes.length : RecordBatchHeader.SIZE_BYTES);
    switch (random.nextInt(4)) {
      case 0 -> bytes = Arrays.copyOf(bytes, at);
      case 1 -> Arrays.fill(bytes, at, Math.min(bytes.length, at + 200), (byte) 0);
      default -> bytes[at] ^= (byte) (1 << random.nextInt(8));
    }
    Files.write(log, bytes);
    List<Path> slim = collect(brokers, folder, "-p", "foo-0");
    assertIterableEquals(said(ALL, brokers, "-p", "foo-0"), said(ALL, slim));
    assertIterableEquals(said(ALL, "check", brokers, "-p", "foo-0"), said(ALL, "check", slim));
    List<String> blame = List.of("verdict", "wrong", "right");
    assertIterableEquals(
        said(blame, slim),
        said(
            blame,
            collect(
                brokers,
                folder,
                "-p",
                "foo-0",
                "--redact",
                Files.write(folder.resolve("secret"), new byte[32]))));
  }

  private static List<String> sorted(List<String> lines) {
    return lines.stream().sorted().toList();
  }

  private static List<Path> directories(Path parent, String pattern) throws IOException {
    try (Stream<Path> all = Files.list(parent)) {
      return all.filter(
              path -> Files.isDirectory(path) && path.getFileName().toString().matches(pattern))
          .sorted()
          .toList();
    }
  }

  @Test
  void ofCopiesThatAReleaseHasWritten() throws IOException {
    List<String> fields = List.of("verdict", "fingerprint", "wrong", "right");
    assertIterableEquals(
        said(fields, Samples.named("lost-tombstone").brokers(), "-p", "foo-0"),
        said(fields, Released.file("slim-1")));
  }
}
