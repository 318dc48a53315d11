package org.logdiff.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class RescueCommandsTest {
  private static final Pattern CONSUMED =
      Pattern.compile("consume-(kafka\\d+)-(?:(.+-\\d+)-)?(read_(?:un)?committed)\\.tsv");
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir Path temporary;

  static Stream<Sample> samples() {
    return Samples.all().stream();
  }

  @ParameterizedTest
  @MethodSource("samples")
  @Tag(Effort.SLOW)
  void exportsWhatRealConsumersGot(Sample sample) throws IOException {
    try (Stream<Path> files = Files.list(sample.directory())) {
      for (Path file : files.toList()) {
        Matcher name = CONSUMED.matcher(file.getFileName().toString());
        if (name.matches()) {
          TestConsole console = TestConsole.pipe();
          int status =
              Program.run(
                  console.console,
                  "export",
                  sample.broker(name.group(1)).toString(),
                  "-p",
                  Objects.requireNonNullElse(name.group(2), "foo-0"),
                  "--isolation",
                  name.group(3));
          List<String> lines = new ArrayList<>();
          for (String line : console.out().lines().toList()) {
            JsonNode record = JSON.readTree(line);
            lines.add(
                record.get("offset")
                    + "\t"
                    + record.get("timestamp")
                    + "\t"
                    + text(record.get("key"))
                    + "\t"
                    + text(record.get("value")));
          }
          assertEquals(Files.readAllLines(file), lines, file::toString);
          boolean lacksMarker =
              console.err().contains("Skipped the transaction")
                  || console.err().contains("which records were committed");
          boolean wasAway = console.err().contains("out of the ISR for long enough");
          assertEquals(lacksMarker || wasAway ? 3 : 0, status, console::err);
          assertFalse(console.err().contains("damaged"), console::err);
        }
      }
    }
  }

  private static String text(JsonNode bytes) {
    String text =
        bytes.isObject()
            ? new String(Base64.getDecoder().decode(bytes.get("base64").asString()), UTF_8)
            : bytes.asString();
    return bytes.isNull()
        ? "\\N"
        : text.replace("\\", "\\\\").replace("\t", "\\t").replace("\n", "\\n").replace("\r", "\\r");
  }

  @Test
  void healthyReplicasHaveNothingThatAnotherLacks() {
    for (String name : List.of("healthy", "healthy-after-outage", "healthy-transactions-tv2")) {
      assertEquals("", onlyOn(name, "kafka2", "kafka1"), name);
    }
  }

  @Test
  void aReplicaThatMissedATombstoneHasTheDeletedValueAlone() {
    assertEquals("1 ", onlyOn("lost-tombstone", "kafka2", "kafka1"));
  }

  /** The captures' TRUTH.md name these offsets as written to broker 1 alone. */
  @Test
  void aTailThatIsCutOffIsWhatItsReplicaHasAlone() {
    assertEquals("3 ", onlyOn("diverged-tail", "kafka1", "kafka2"));
    assertEquals("2 3 ", onlyOn("unclean-election", "kafka1", "kafka2"));
  }

  @Test
  void aFormRefusesByOffsetAndWritesTheRestUnchanged() throws IOException {
    Header[] header = {new RecordHeader("h", bytes("1"))};
    MemoryRecords batch =
        MemoryRecords.withRecords(
            Compression.NONE,
            new SimpleRecord(1, bytes("k"), bytes("plain")),
            new SimpleRecord(1, bytes("k"), bytes("two\nlines")),
            new SimpleRecord(1, bytes("k"), new byte[] {(byte) 0xff}),
            new SimpleRecord(1, bytes("k"), bytes("<null>")),
            new SimpleRecord(1, bytes("k"), bytes("headed"), header),
            new SimpleRecord(1, bytes("k"), (byte[]) null),
            new SimpleRecord(1, bytes("k"), bytes("")),
            new SimpleRecord(1, bytes("a<|>b"), bytes("v")));
    Path segment = Files.createDirectory(temporary.resolve("lone")).resolve("saved.log");
    Files.write(segment, Utils.toArray(batch.buffer()));

    assertEquals(
        "<null><|>k<|>plain\nh<:>1<|>k<|>headed\n<null><|>k<|><null>\n<null><|>k<|>\n",
        refusing(segment, "console-producer", 1, 2, 3, 7));
    assertEquals(
        "k<|>plain<end>\nk<|>two\nlines<end>\nk<|>\u00ff<end>\nk<|><null><end>\nk<|><end>\n",
        refusing(segment, "kcat", 4, 6, 7));
    assertEquals(8, refusing(segment, "json").lines().count());
  }

  /** Batches of all sizes, some damaged and some with a record that the form refuses. */
  @Test
  void severalThreadsWriteWhatOneWrites() throws IOException {
    Random random = new Random(1);
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    StringBuilder expected = new StringBuilder();
    for (int offset = 0; offset < 600; offset++) {
      boolean isRefused = random.nextInt(40) == 0;
      boolean isDamaged = offset % 97 == 50;
      int length = offset % 150 == 75 ? 2_500_000 : random.nextInt(30_000);
      String value = offset + (isRefused ? "\n" : " ") + "v".repeat(length);
      byte[] batch =
          Utils.toArray(
              MemoryRecords.withRecords(
                      offset,
                      offset % 4 == 1 ? Compression.zstd().build() : Compression.NONE,
                      new SimpleRecord(1, bytes("k"), bytes(value)))
                  .buffer());
      batch[batch.length - 2] ^= (byte) (isDamaged ? 1 : 0);
      log.write(batch);
      expected.append(isRefused || isDamaged ? "" : "<null><|>k<|>" + value + "\n");
    }
    Path segment = Files.createDirectory(temporary.resolve("lone")).resolve("saved.log");
    Files.write(segment, log.toByteArray());
    List<String> reports = new ArrayList<>();
    for (String threads : List.of("1", "4")) {
      TestConsole console = TestConsole.pipe();
      Path out = temporary.resolve("records");
      assertEquals(
          1,
          Program.run(
              console.console,
              "export",
              segment.toString(),
              "--as",
              "console-producer",
              "--threads",
              threads,
              "--out",
              out.toString()));
      assertTrue(expected.toString().equals(Files.readString(out)), threads);
      Files.delete(out);
      reports.add(console.out());
    }
    assertEquals(reports.get(0), reports.get(1));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  /** What is written, a character for each byte. */
  private String refusing(Path segment, String form, Integer... offsets) throws IOException {
    Path out = temporary.resolve(form);
    TestConsole console = TestConsole.pipe();
    assertEquals(
        offsets.length == 0 ? 0 : 1,
        Program.run(
            console.console, "export", segment.toString(), "--as", form, "--out", out.toString()),
        console::err);
    assertEquals(
        List.of(offsets),
        Pattern.compile("Refused offset (\\d+): ")
            .matcher(console.out())
            .results()
            .map(found -> Integer.valueOf(found.group(1)))
            .toList(),
        console::out);
    return Files.readString(out, ISO_8859_1);
  }

  @Test
  void aStrayDirectoryIsExportedByItsPathAndNamedBesideItsSuccessor() {
    String stray = "misplaced-0.08c9be0ca1224be3bfb0c8916d16b3e6-stray";
    TestConsole console = TestConsole.pipe();
    assertEquals(0, Program.run(console.console, "export", "samples/usage/kafka1/" + stray));
    assertEquals(20, console.out().lines().count());
    TestConsole ofLogDir = TestConsole.pipe();
    Program.run(ofLogDir.console, "export", "samples/usage/kafka1", "-p", "misplaced-0");
    assertTrue(ofLogDir.err().contains(stray), ofLogDir::err);
  }

  private static String onlyOn(String name, String broker, String other) {
    Sample sample = Samples.named(name);
    TestConsole console = TestConsole.pipe();
    assertEquals(
        0,
        Program.run(
            console.console,
            "export",
            sample.broker(broker).toString(),
            "-p",
            "foo-0",
            "-f",
            "%o ",
            "--not-on",
            sample.broker(other).toString()),
        console::err);
    return console.out();
  }

  @Test
  void theLatestValuesAreWhatAConsumerEndsWith() throws IOException {
    Sample sample = Samples.named("not-compacted");
    Map<String, String> state = new TreeMap<>();
    for (String line : Files.readAllLines(sample.consumed("kafka1", "read_committed"))) {
      String[] fields = line.split("\t", -1);
      state.put(fields[2], fields[3].equals("\\N") || fields[2].equals("\\N") ? null : fields[0]);
    }
    TestConsole console = TestConsole.pipe();
    Program.run(
        console.console,
        "export",
        sample.broker("kafka1").toString(),
        "-p",
        "foo-0",
        "--latest",
        "-f",
        "%o\\n");
    assertEquals(
        state.values().stream().filter(Objects::nonNull).sorted().toList(),
        console.out().lines().sorted().toList());
  }

  @Test
  void neitherWritesIntoEvidenceNorOverADirectory() throws IOException {
    Path logDir =
        Samples.named("lost-tombstone").copyTo(temporary.resolve("copy")).broker("kafka1");
    Path inside = logDir.resolve("new/foo-0");
    assertEquals(2, run("salvage", logDir, inside));
    assertEquals(2, run("export", logDir, logDir.resolve("new")));
    assertFalse(Files.exists(inside.getParent()));
    Path out = temporary.resolve("salvaged/foo-0");
    assertEquals(0, run("salvage", logDir, out));
    assertEquals(2, run("salvage", logDir, out));
    try (Stream<Path> beside = Files.list(out.getParent())) {
      assertEquals(List.of(out), beside.toList());
    }
  }

  private static int run(String command, Path logDir, Path out) {
    return Program.run(
        TestConsole.pipe().console,
        command,
        logDir.toString(),
        "-p",
        "foo-0",
        "--out",
        out.toString());
  }
}
