package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Effort;

/** What a new user types either works, or is answered with what does. */
class FirstAttemptsTest {
  private static final String LOST = "samples/captured/lost-tombstone";
  private static final String MARKERS = "samples/captured/lost-commit-marker-tv2-killed";

  @TempDir Path folder;

  private static String run(int status, String line, String... more) {
    TestConsole test = TestConsole.pipe();
    assertEquals(
        status,
        Program.run(
            test.console,
            Stream.concat(Stream.of(line.split(" ", -1)), Stream.of(more)).toArray(String[]::new)),
        test::err);
    return test.err() + test.out();
  }

  private static void assertHas(String pattern, String text) {
    assertTrue(Pattern.compile(pattern).matcher(text).find(), text);
  }

  @ParameterizedTest
  @CsvSource({
    "DIR --partiton foo-0, did you mean --partition",
    "DIR --partiton foo-0, logdiff help compare",
    "check DIR --verbos, did you mean --verbose",
    "DIR --format json, --json - prints",
    "DIR --format=html, ; --report FILE",
    "DIR --output r.md, ; --markdown FILE",
    "DIR --output r, --json FILE.*--report FILE",
    "export DIR --output x, ; --out names",
    "inspect DIR --format json, --json - prints",
    "DIR --open, option of txns",
    "DIR/kafka1/foo-0/00000000000000000000.log, logdiff inspect FILE",
    "DIR --threads 1 --threads 2, takes one value",
    "inspect DIR --batches --records, cannot be combined",
    "shell DIR -p fo-0 -c ls, similar names: foo-0"
  })
  void aMistakeGetsTheNextStep(String line, String advice) {
    assertHas(advice, run(2, line.replace("DIR", LOST)));
  }

  @ParameterizedTest
  @CsvSource({
    "1, compare, -v",
    "1, compare, --color never",
    "0, inspect, --batches",
    "1, key user-17, --plan"
  })
  @Tag(Effort.SLOW)
  void anOptionMayBeRepeated(int status, String command, String option) {
    String once = command + " " + LOST + " -p foo-0 " + option;
    assertEquals(run(status, once), run(status, once + " " + option));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "compare",
        "compare " + LOST + "/kafka1",
        "compare " + LOST,
        "check",
        "start",
        "risk",
        "txns",
        "usage",
        "clean",
        "key k",
        "inspect"
      })
  void aTerminalShowsAWrongPathOnce(String command) {
    TestConsole test = new TestConsole(true, Map.of());
    assertNotEquals(0, Program.run(test.console, (command + " no/such").split(" ", -1)));
    String screen = test.err() + test.out();
    assertEquals(1, Pattern.compile("no/such").matcher(screen).results().count(), screen);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "compare", "check", "start", "risk", "txns", "usage", "clean", "key k", "inspect", "shell"
      })
  void redpandaIsNamed(String command) throws IOException {
    Path partition = Files.createDirectories(folder.resolve("kafka/orders/0_12"));
    Path segment = Files.write(partition.resolve("0-1-v1.log"), new byte[100]);
    for (Path given : List.of(folder, partition, segment)) {
      assertHas("Redpanda's data", run(2, command + " " + given));
    }
  }

  @Test
  void theShellBrowsesBatchesAndMarkers() {
    String shell = "shell " + MARKERS + " --place kafka2 -p foo-0 --echo -c";
    for (String command :
        List.of(
            "batches", "markers", "next marker", "goto 37; next batch", "goto 39; prev batch")) {
      assertHas("(?m)^ +38 .* ABORT ", run(0, shell, command));
    }
    assertHas("control \\(ABORT\\)", run(0, shell, "show batch 38"));
    assertHas("not a step", run(2, shell, "next segment"));
  }

  @Test
  void aStepOverBatchesSkipsTheirRecords() throws IOException {
    byte[] key = {1};
    write(0, key, key, key);
    write(3, key, key);
    write(5, key);
    String session =
        run(
            0,
            "shell " + folder + " -p foo-0 --echo -c",
            "goto 1; next batch; next; prev batch; next 2 batches; prev batch; exit");
    assertEquals(
        List.of("1", "3", "4", "0", "5", "3"),
        Pattern.compile("@(\\d+)>")
            .matcher(session)
            .results()
            .map(found -> found.group(1))
            .toList());
  }

  @Test
  void ownPartitionsComeBeforeInternalOnes() throws IOException {
    write(0, new byte[1]);
    for (int i = 0; i < 50; i++) {
      Files.createDirectory(folder.resolve("__consumer_offsets-" + i));
    }
    assertHas(
        "foo-0 .*\n__consumer_offsets-\\* +50 partitions", run(0, "shell " + folder + " -c ls"));
    assertHas("__consumer_offsets-49", run(0, "shell " + folder + " -c", "ls --all"));
  }

  @Test
  void aNumberFindsALongAndAnInteger() throws IOException {
    try (LongSerializer longs = new LongSerializer();
        IntegerSerializer integers = new IntegerSerializer()) {
      write(
          0,
          longs.serialize("foo", 5L),
          integers.serialize("foo", 6),
          longs.serialize("foo", -7L),
          new byte[] {'8'},
          longs.serialize("foo", 1_790_000_000_000L));
    }
    assertHas("(?s)value at offset 0 .*LongSerializer", run(0, "key 5 " + folder));
    assertHas("(?s)value at offset 1 .*IntegerSerializer", run(0, "key 6 " + folder));
    assertHas("value at offset 2 ", run(0, "key -7 " + folder));
    assertHas("value at offset 3 ", run(0, "key 8 " + folder));
    assertFalse(run(0, "key 9 " + folder).contains("schema"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/./ " + LOST,
        "/./ samples/captured/lost-abort-marker-read-tv2-killed",
        "/./ samples/captured/healthy-transactions-tv2",
        "user-17 " + LOST + "/kafka1/foo-0 " + LOST + "/kafka2/foo-0"
      })
  @Tag(Effort.SLOW)
  void keyRedactsAsTheOtherCommandsDo(String arguments) throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef");
    for (String form : List.of("--plan", "--json=-")) {
      TestConsole test = TestConsole.pipe();
      Program.run(
          test.console, "key %s %s --redact %s".formatted(arguments, form, secret).split(" ", -1));
      assertHas("hmac-sha256:", test.out());
      assertEquals(
          List.of(),
          test.out()
              .lines()
              .filter(
                  Pattern.compile(
                          "kafka\\d|samples/|payments|user-17|(?<!-)sha256:|with transactional id (?!hmac)|(by|to) groups? (?!group-)")
                      .asPredicate())
              .toList());
    }
  }

  private void write(long offset, byte[]... keys) throws IOException {
    ByteBuffer batch =
        MemoryRecords.withRecords(
                offset,
                Compression.NONE,
                Stream.of(keys)
                    .map(key -> new SimpleRecord(1, key, new byte[] {'v'}))
                    .toArray(SimpleRecord[]::new))
            .buffer();
    Files.write(
        Files.createDirectories(folder.resolve("foo-0")).resolve("%020d.log".formatted(offset)),
        Arrays.copyOf(batch.array(), batch.limit()));
  }
}
