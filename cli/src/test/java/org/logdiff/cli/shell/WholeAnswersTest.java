package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;

/** The shell leaves out nothing that is there, unless an option asks for that. */
class WholeAnswersTest {
  private static final int BATCHES = 300;
  private static final String LOST_ABORT = "lost-abort-marker-tv2-killed";

  @TempDir Path cluster;
  @TempDir Path output;
  private final List<Long> differing = new ArrayList<>();

  /**
   * Batches of three records. Broker 1 lacks offset 1, and a random record or batch here and there.
   */
  @BeforeEach
  void write() throws IOException {
    Random random = new Random(1);
    for (long base = 0; base < 3 * BATCHES; base += 3) {
      int choice = base == 0 ? 0 : base == 3 * BATCHES - 3 ? 9 : random.nextInt(10);
      append("kafka2/foo-0", base, base + 1, base + 2);
      if (choice == 0) {
        append("kafka1/foo-0", base, base + 2);
      } else if (choice > 1) {
        append("kafka1/foo-0", base, base + 1, base + 2);
      }
      if (choice <= 1) {
        differing.add(base);
      }
    }
    append("kafka1/bar-0", 0, 5000);
    append("kafka2/bar-0", 0, 5000);
  }

  @Test
  void aFileGetsEveryRowOnceAndAScreenTwenty() throws IOException {
    Path file = output.resolve("rows");
    TestConsole screen = new TestConsole(true, Map.of());
    Program.run(
        screen.console, "shell", cluster.toString(), "-c", "cd foo-0; batches; batches > " + file);
    assertEquals(20, bases(screen.out()).size(), screen.out());
    assertEquals(
        LongStream.range(0, BATCHES).map(i -> 3 * i).boxed().toList(),
        bases(Files.readString(file)));
    run("key key-0 > " + file);
    says(Files.readString(file), "Consumers get");
    run("findings > " + file);
    assertTrue(Files.readAllLines(file).size() > differing.size());
  }

  @ParameterizedTest
  @CsvSource({"foo-0, ''", "foo-0, --differing", "foo-0, --offsets 100..700", "kafka1, ''"})
  void thePagesHaveEveryRowOnceInBothDirections(String place, String options) {
    String cd = "cd " + place + "; ";
    List<Long> all = bases(run(cd + "batches " + options));
    int rows = 37;
    int pages = all.size() / rows + 2;
    String command = "batches " + rows + " " + options;
    assertEquals(all, bases(run(cd + (command + ";").repeat(pages))));
    List<Long> expected = new ArrayList<>();
    for (int end = all.size(); end > 0; end -= rows) {
      expected.addAll(all.subList(Math.max(0, end - rows), end));
    }
    assertEquals(expected, bases(run(cd + (command + " --back;").repeat(pages))));
  }

  @Test
  void aPageFollowsThePreviousOneUntilTheUserMovesOrAsksForOtherRows() {
    assertEquals(
        List.of(0L, 3L, 6L, 9L, 0L, 3L, 6L, 9L),
        bases(run("batches 2; batches 2; batches 2 --back; batches 2")));
    String goTo = "goto 31 > /dev/null; ";
    assertEquals(List.of(30L, 30L), bases(run((goTo + "batches 1;").repeat(2))));
    assertEquals(List.of(24L, 27L, 30L), bases(run(goTo + "batches 2 --back; batches 1")));
    assertEquals(List.of(0L, 3L, 0L), bases(run("batches 1; batches 1; batches 1 --kind data")));
    assertEquals(List.of(0L, 3L, 3L, 3L), bases(run("batches 1; batches 1; batches 1 --long")));
    assertEquals(1 + BATCHES, bases(run("batches 1; batches > /dev/null; batches")).size());
  }

  @Test
  void theFirstPageOffersNoPreviousOne() {
    says(run("batches 2; batches 2; batches 2 --back"), "The list begins here.");
    says(run("batches 2; batches 2; batches 2; batches 2 --back"), "for the previous page, or");
  }

  @Test
  void batchesBelowTheLogStartAreMarkedAndNoTimeLeadsThere() throws IOException {
    for (String broker : List.of("kafka1", "kafka2")) {
      Files.writeString(
          cluster.resolve(broker + "/log-start-offset-checkpoint"), "0\n1\nfoo 0 2\n");
    }
    String table = run("batches 2");
    assertTrue(
        table.matches("(?s).*0-2 +2 records\\* +3 records\\*[^*]*\\* begins below.*"), table);
    says(run("goto 1970-01-01 00:00:00"), "> 2 ");
  }

  @Test
  void anExportSaysWhichFormatAnUnknownEndingGets() {
    says(run("export " + output.resolve("x.foo")), "The file is the JSON evidence.");
  }

  @Test
  void inspectMarksTheRecordsBelowTheLogStart() throws IOException {
    assertFalse(run("cd kafka2; inspect --limit 6").contains("log start"));
    Files.writeString(cluster.resolve("kafka2/log-start-offset-checkpoint"), "0\n1\nfoo 0 4\n");
    String table = run("cd kafka2; inspect --limit 6");
    assertTrue(table.matches("(?s).*log start offset is 4.* 3\\* .* 4  .*"), table);
    says(run("cd kafka2; inspect --json -"), "log start offset is 4");
    says(run("cd kafka2; inspect --long --limit 1"), "log start offset is 4");
    assertFalse(run("cd kafka2; inspect --offsets 6..").contains("log start"));
  }

  @ParameterizedTest
  @CsvSource({"start", "start --beside samples/captured/lost-tombstone/kafka1"})
  void aStartIsSimulatedBesideTheOtherBrokers(String command) {
    TestConsole test = TestConsole.pipe();
    Program.run(
        test.console, "shell", "samples/captured/lost-tombstone", "-c", "cd kafka2; " + command);
    says(test.out(), "NOT SAFE TO START");
  }

  @Test
  void onlyTheDifferingBatchesAreListed() {
    assertEquals(differing, bases(run("batches --differing")));
    assertEquals(differing, bases(run("cd kafka2; batches --differing")));
    assertEquals(List.of(3L, 6L), bases(run("batches --offsets 4..6")));
  }

  @Test
  void aFilterOnTheScreenSaysHowToSearchBeforeTheCurrentOffset() {
    TestConsole screen = new TestConsole(true, Map.of());
    Program.run(
        screen.console,
        "shell",
        cluster.toString(),
        "-c",
        "cd foo-0; goto end; batches --differing");
    says(screen.out() + screen.err(), "'--offsets 0..'");
  }

  @Test
  void markersAreChosenByTypeAndProducer() {
    String aborts = Sessions.run(LOST_ABORT, "cd foo-0; markers --kind abort --differing").out();
    assertTrue(aborts.contains("MISSING") && !aborts.contains("COMMIT"), aborts);
    assertEquals(2, Sessions.run(LOST_ABORT, "cd foo-0; markers --kind data").status());
    String commits = Sessions.run(LOST_ABORT, "cd foo-0; markers --kind COMMIT").out();
    assertTrue(commits.contains("COMMIT") && !commits.contains("MISSING"), commits);
    says(
        Sessions.run(LOST_ABORT, "cd foo-0; markers --producer 77").out(),
        "No transaction marker there matches");
  }

  @Test
  void aBatchIsShownAlsoWhereItsRecordIsGone() {
    String said = run("show batch 1");
    says(said, "2 records");
    says(said, "3 records");
    says(run("show record 1"), "has the batch 0..2, but no record");
  }

  @Test
  void eachNumberStandsInOneRow() {
    String said = run("findings --all");
    List<String> numbers =
        said.lines()
            .filter(line -> line.matches(" +\\d+  .*"))
            .map(line -> line.strip().split(" ", -1)[0])
            .toList();
    assertEquals(numbers.stream().distinct().toList(), numbers, said);
    says(said, " like 1 ");
  }

  @Test
  void hintsNameTheCommandsOfTheShell() {
    String said = run("diff -p foo-0 --verbose");
    says(said, "Background: 'explain ");
    assertFalse(said.contains("Background: logdiff") || said.contains("--known"), said);
  }

  @Test
  void aHiddenKeyIsFoundAndStaysHidden() {
    String said = run("findings key-" + (differing.get(differing.size() - 1) + 1));
    assertFalse(said.contains("No finding has") || said.contains("key-"), said);
    says(run("findings key-none"), "No finding has");
  }

  @Test
  void aSearchTellsOfAMatchAtOrBehindTheCursor() {
    says(run("goto 0; find key key-0"), "is at the current offset");
    says(run("goto 9; find key key-0"), "the last one is at offset 0");
    says(run("goto 9; find key none"), "or at any other offset");
  }

  @Test
  void keyAnswersForThisPartitionIfItCan() {
    assertFalse(run("key key-0").contains("bar-0"));
    says(run("key key-0 -t '*'"), "bar-0");
    says(run("key key-5000"), "offset 5000 of bar-0");
  }

  @Test
  void habitsOfOtherToolsGetAHint() {
    Map.of(
            "cat x",
            "inspect FILE",
            "/poison",
            "find KEY",
            "txnindex",
            "*.txnindex",
            "cd fo-0",
            "did you mean foo-0",
            "batches | grep 1",
            "only at the prompt",
            "plan",
            "diff --plan")
        .forEach((typed, hint) -> says(run(typed), hint));
  }

  @Test
  void aSummaryCountsTheRecordsThatNoConsumerGets() throws IOException {
    Files.writeString(cluster.resolve("kafka2/log-start-offset-checkpoint"), "0\n1\nfoo 0 4\n");
    says(
        run("cd kafka2; inspect --summary"),
        "4 are below the log start offset (4), which leaves 896");
    says(
        Sessions.run("lost-commit-marker-tv2-killed", "cd kafka2/foo-0; inspect --summary").out(),
        " aborted, which leaves");
  }

  private void append(String replica, long... offsets) throws IOException {
    MemoryRecordsBuilder builder =
        MemoryRecords.builder(
            ByteBuffer.allocate(256), Compression.NONE, TimestampType.CREATE_TIME, offsets[0]);
    for (long offset : offsets) {
      builder.appendWithOffset(
          offset, 1000, ("key-" + offset).getBytes(StandardCharsets.UTF_8), new byte[1]);
    }
    ByteBuffer batch = builder.build().buffer();
    Files.write(
        Files.createDirectories(cluster.resolve(replica)).resolve("00000000000000000000.log"),
        Arrays.copyOf(batch.array(), batch.limit()),
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  private static List<Long> bases(String table) {
    return Pattern.compile("(?m)^ *(\\d+)-\\d+ ")
        .matcher(table)
        .results()
        .map(row -> Long.valueOf(row.group(1)))
        .toList();
  }

  private String run(String commands) {
    Sessions.Result result = Sessions.run(cluster, 2, "cd foo-0", commands);
    return result.out() + result.err();
  }

  private static void says(String said, String words) {
    assertTrue(said.contains(words), said);
  }
}
