package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The table, the format string, and the search for decoded keys. */
class InspectFormsTest {
  private static final String FOO = "samples/captured/healthy/kafka2/foo-0";
  private static final String OFFSETS =
      "samples/captured/lost-group-offsets/kafka2/__consumer_offsets-0";

  @Test
  void eachRecordTakesOneLineInAPipe() {
    for (String partition : List.of(FOO, OFFSETS)) {
      long records =
          run(partition, "--json", "-")
              .lines()
              .filter(line -> line.contains("\"type\":\"record\""))
              .count();
      assertEquals(
          records, rows(run(partition, "--records", "--show-keys", "--show-values")).size());
    }
  }

  @Test
  void theFormatStringPrintsRecordsAndNoMarkers() {
    assertEquals("foo/0@463 lz4-3 -1\n", run(FOO, "--offsets", "463", "-f", "%t/%p@%o %k %S\\n"));
    assertEquals("", run(FOO, "--kind", "marker", "-f", "%o\\n"));
  }

  @Test
  void theBatchThatCoversTheFirstOffsetIsShownWithoutARecordThere() {
    for (String order : List.of("--scan", "--reverse")) {
      assertTrue(run(FOO, "--offsets", "465..470", order).contains("463-466"));
      assertTrue(run(FOO, "--offsets", "465", "--long", order).contains("batch 463..466"));
    }
    assertEquals(List.of(), rows(run(FOO, "--offsets", "465..470", "--kind", "tombstone")));
  }

  @Test
  void aKeyOfAnInternalTopicIsFoundAsItIsShown() {
    List<String> all = rows(run(OFFSETS, "--records"));
    String commit =
        all.stream().filter(row -> row.contains("(OffsetCommit)")).findFirst().orElseThrow();
    String key = commit.substring(45).split("  ", -1)[0];
    String group = key.split(" ", -1)[0];
    List<String> ofGroup = all.stream().filter(row -> row.contains("  " + group + " ")).toList();

    assertEquals(
        all.stream().filter(row -> row.contains(key + "  ")).toList(),
        rows(run(OFFSETS, "--records", "--key", key)));
    assertEquals(ofGroup, rows(run(OFFSETS, "--records", "--key", group)));
    assertEquals(ofGroup, rows(run(OFFSETS, "--records", "--key", "/^" + group + "( |$)/")));
    assertEquals(
        ofGroup, rows(run(OFFSETS, "--records", "--grep", "group(Id)?=\"" + group + "\"")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--summary --long",
        "--summary --json -",
        "--summary --batches",
        "-f %o --hex",
        "-f %o --batches",
        "-f %z"
      })
  void formsThatExcludeEachOtherAreRefused(String options) {
    TestConsole test = TestConsole.pipe();
    assertEquals(2, Program.run(test.console, ("inspect " + FOO + " " + options).split(" ", -1)));
    assertEquals("", test.out());
    assertTrue(test.err().contains("--summary") || test.err().contains("--format"), test.err());
  }

  private static List<String> rows(String text) {
    return text.lines().filter(line -> line.matches(" *[0-9-]+  \\d{4}-.*")).toList();
  }

  private static String run(String... arguments) {
    TestConsole test = TestConsole.pipe();
    assertEquals(
        0,
        Program.run(
            test.console,
            Stream.concat(Stream.of("inspect"), Stream.of(arguments)).toArray(String[]::new)),
        test::err);
    return test.out();
  }
}
