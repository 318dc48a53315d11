package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code logdiff clean} where a transcript on a sample cannot show it. */
class CleanCommandTest {
  private static final Path BROKER = Path.of("samples/captured/healthy/kafka2");

  /** Which the broker's pass set in the batches that it kept. */
  private static final long HORIZON_OF_THE_PASS_MS = 1_796_102_824_077L;

  private static final String EAGER = "min.cleanable.dirty.ratio=0";

  @TempDir Path temporary;

  private final TestConsole test = new TestConsole();

  private int run(Path broker, String... arguments) {
    String[] all = {
      "clean", broker.toString(), "--partition", "foo-0", "--at", "2026-12-02", "--config", EAGER
    };
    return Program.run(
        test.console, Stream.concat(Stream.of(all), Stream.of(arguments)).toArray(String[]::new));
  }

  @Test
  void writesTheSegmentThatItTellsOf() throws IOException {
    Path written = temporary.resolve("written");
    Path json = temporary.resolve("clean.json");
    assertEquals(
        0, run(BROKER, "--write", written.toString(), "--json", json.toString()), test::err);
    JsonNode group = new ObjectMapper().readTree(json.toFile()).at("/passes/0/groups/0");
    Path log = written.resolve("00000000000000000000.log");
    assertEquals(group.get("bytes").asLong(), Files.size(log));
    assertEquals(6, group.get("segments").size());
    assertEquals(
        List.of(
            "00000000000000000000.index",
            "00000000000000000000.log",
            "00000000000000000000.timeindex",
            "00000000000000000000.txnindex"),
        names(written));
  }

  /** From a copy taken before a pass of a running broker's cleaner, the files that it left. */
  @Test
  void writesTheBytesThatTheBrokersCleanerWrote() throws IOException {
    Path stages = Path.of("samples/captured/cleaned-between-captures-tv2/stages");
    Path written = temporary.resolve("written");
    String[] command = {
      "clean",
      stages.resolve("first-pass-before/kafka2").toString(),
      "--partition=foo-0",
      "--at=" + (HORIZON_OF_THE_PASS_MS - 1500),
      "--config=cleanup.policy=compact",
      "--config=delete.retention.ms=1500",
      "--config=segment.bytes=1048576",
      "--config=segment.index.bytes=8192",
      "--config=index.interval.bytes=128",
      "--write=" + written
    };
    assertEquals(0, Program.run(test.console, command), test::err);
    assertEquals(4, names(written).size());
    for (String name : names(written)) {
      assertArrayEquals(
          Files.readAllBytes(stages.resolve("first-pass-after/kafka2/foo-0").resolve(name)),
          Files.readAllBytes(written.resolve(name)),
          name);
    }
  }

  @Test
  void aPassThatIsNotMadeLeavesWhatTheOneBeforeWrote() throws IOException {
    Path once = temporary.resolve("once");
    Path twice = temporary.resolve("twice");
    assertEquals(0, run(BROKER, "--write", once.toString()), test::err);
    assertEquals(0, run(BROKER, "--passes", "2", "--write", twice.toString()), test::err);
    assertEquals(names(once), names(twice));
    for (String name : names(once)) {
      assertArrayEquals(
          Files.readAllBytes(once.resolve(name)), Files.readAllBytes(twice.resolve(name)), name);
    }
  }

  @Test
  void listsAsManyRecordsAsTheLimitSaysAndCountsTheOthers() throws IOException {
    JsonNode all = listed("--records");
    long records = records(all);
    assertTrue(records > 10, () -> "records: " + records);
    assertEquals(0, all.get("recordsNotListed").asLong());
    for (int limit : new int[] {1, 7}) {
      JsonNode some = listed("--records", "--limit", Integer.toString(limit));
      assertEquals(limit, records(some));
      assertEquals(records - limit, some.get("recordsNotListed").asLong());
      assertEquals(all.get("passes"), some.get("passes"));
    }
    assertEquals(0, records(listed("--limit", "7")), "without --records");
    assertEquals(2, run(BROKER, "--records", "--limit", "0"));
    assertTrue(test.err().contains("--limit: 0 is not between 1 and 100000"), test::err);
  }

  private JsonNode listed(String... arguments) throws IOException {
    Path json = temporary.resolve("listed.json");
    assertEquals(
        0,
        run(
            BROKER,
            Stream.concat(Stream.of(arguments), Stream.of("--json", json.toString()))
                .toArray(String[]::new)),
        test::err);
    JsonNode document = new ObjectMapper().readTree(json.toFile());
    Files.delete(json);
    return document;
  }

  private static long records(JsonNode document) {
    long records = 0;
    for (JsonNode batch : document.get("batches")) {
      records += batch.get("records").size();
    }
    return records;
  }

  /** Whatever an offset is, the answer says which, with its numbers. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          600 | Removed: a later record has the same key. The latest record of its key is at offset 656.
          5   | Kept: the latest value of its key.
          34  | Its batch (34-34): its transaction has no data left and its delete horizon has passed
          2   | The batch 2-2 covers it, but is empty: its transaction marker was removed
          20  | Offsets 7-33 were compacted away, here or on the leader.
          689 | It holds a record with a value. It cannot be compacted now: it is in the active segment, which begins at offset 686.
          690 | The log end offset is 690: this replica never had it
          """)
  void explainsEveryOffset(long offset, String words) {
    assertEquals(0, run(BROKER, "--explain", Long.toString(offset)), test::err);
    String text = test.out().replaceAll("\\s+", " ");
    assertTrue(text.substring(text.indexOf("Offset " + offset)).contains(words), text);
  }

  /** The first pass ends at 9, for its map is full; the second one comes to the offset. */
  @Test
  void thePassThatComesToAnOffsetExplainsIt() {
    Path broker = Path.of("samples/captured/last-surviving-tombstone/kafka3");
    String[] small = {"--config", "log.cleaner.dedupe.buffer.size=200", "--explain", "17"};
    assertEquals(0, run(broker, small), test::err);
    assertTrue(words().contains("the offset map is full at offset "), test::out);
    assertEquals(
        0,
        run(
            broker,
            Stream.concat(Stream.of(small), Stream.of("--passes", "4")).toArray(String[]::new)),
        test::err);
    assertTrue(words().contains("Kept by pass 2: "), test::out);
  }

  private String words() {
    return test.out().replaceAll("\\s+", " ");
  }

  @Test
  void writesNowhereElse() throws IOException {
    Path full = Files.createDirectory(temporary.resolve("full"));
    Files.createFile(full.resolve("mine"));
    assertEquals(2, run(BROKER, "--write", full.toString()));
    assertTrue(test.err().contains("already exists and is not empty"), test::err);
    Path broker = copy();
    assertEquals(2, run(broker, "--write", broker.resolve("out").toString()));
    assertTrue(test.err().contains("which is being examined"), test::err);
    assertFalse(Files.exists(broker.resolve("out")));
  }

  @Test
  void aPlaceThatCannotBeWrittenToEndsWithTwoAndWithoutAPass() throws IOException {
    Path inAFile = Files.createFile(temporary.resolve("file")).resolve("out");
    assertEquals(
        2, run(BROKER, "--records", "--explain", "0", "--write", inAFile.toString()), test::err);
    assertFalse(test.err().contains("internal error"), test::err);
    assertTrue(test.err().contains("cannot write " + inAFile + ": "), test::err);
    assertFalse(test.err().contains(BROKER.toString()), test::err);
    String text = test.out().replaceAll("\\s+", " ");
    assertTrue(text.contains("the cleaner's pass was not simulated"), text);
  }

  @Test
  void damageStopsThePassAndEndsWithTwo() throws IOException {
    Path broker = copy();
    Path log = broker.resolve("foo-0/00000000000000000592.log");
    byte[] bytes = Files.readAllBytes(log);
    bytes[bytes.length - 1] ^= 1;
    Files.write(log, bytes);
    assertEquals(2, run(broker));
    String text = test.out().replaceAll("\\s+", " ");
    assertTrue(text.contains("the cleaner's pass cannot be simulated"), text);
    assertTrue(text.contains("00000000000000000592.log at byte "), text);
  }

  private Path copy() throws IOException {
    Path target = temporary.resolve("kafka2");
    try (Stream<Path> tree = Files.walk(BROKER)) {
      for (Path from : tree.toList()) {
        Path to = target.resolve(BROKER.relativize(from).toString());
        if (Files.isDirectory(from)) {
          Files.createDirectories(to);
        } else {
          Files.copy(from, to);
        }
      }
    }
    return target;
  }

  private static List<String> names(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    }
  }
}
