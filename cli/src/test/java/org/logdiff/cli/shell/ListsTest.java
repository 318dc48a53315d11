package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** The long form and the JSON of the shell's lists, and the hints at its prompt. */
class ListsTest {
  private static final String LOST_ABORT = "lost-abort-marker-tv2-killed";
  private static final ObjectMapper JSON = new ObjectMapper();

  private static String out(String sample, String commands) {
    return Sessions.run(sample, "cd foo-0", commands).out();
  }

  private static List<ObjectNode> lines(String text) throws IOException {
    List<ObjectNode> lines = new ArrayList<>();
    for (String line : text.lines().toList()) {
      lines.add((ObjectNode) JSON.readTree(line));
    }
    return lines;
  }

  private static List<ObjectNode> ofType(List<ObjectNode> lines, String type) {
    return lines.stream().filter(line -> line.get("type").asString().equals(type)).toList();
  }

  @ParameterizedTest
  @CsvSource({"batches --json, --batches, batch", "markers --json -, --kind marker, record"})
  void theLinesOfAReplicaAreThoseOfInspect(String command, String options, String type)
      throws IOException {
    List<ObjectNode> inspected =
        ofType(lines(out(LOST_ABORT, "cd kafka2; inspect --json - " + options)), type);
    List<ObjectNode> listed =
        ofType(lines(out(LOST_ABORT, command)), type).stream()
            .filter(line -> line.remove("replica").asString().equals("kafka2"))
            .toList();
    assertFalse(listed.isEmpty());
    assertEquals(inspected.size(), listed.size());
    for (int i = 0; i < listed.size(); i++) {
      inspected.get(i).remove("deleteHorizonLeftMs");
      listed.get(i).retain(inspected.get(i).properties().stream().map(p -> p.getKey()).toList());
    }
    assertEquals(inspected, listed);
  }

  @Test
  void aLostMarkerIsTheLineOfItsFinding() throws IOException {
    List<ObjectNode> lost =
        ofType(lines(out(LOST_ABORT, "findings > /dev/null; markers --json")), "finding");
    assertEquals(1, lost.size());
    assertEquals(lines(out(LOST_ABORT, "findings --json lost-abort-marker")), lost);
    assertEquals("kafka2", lost.get(0).get("replica").asString());
  }

  @Test
  void theLinesOfFindingsAreThoseOfTheEvidence() throws IOException {
    String sample = "lost-in-streams-changelog";
    List<JsonNode> evidence = new ArrayList<>();
    JSON.readTree(Sessions.run(sample, "diff --json -").out())
        .get("partitions")
        .forEach(partition -> partition.get("findings").forEach(evidence::add));
    String printed = Sessions.run(sample, "findings --json").out();
    List<ObjectNode> listed = lines(printed);
    assertTrue(listed.size() > 1, printed);
    assertEquals(evidence.size(), listed.size());
    for (int i = 0; i < listed.size(); i++) {
      assertEquals(i + 1, listed.get(i).get("number").asInt());
      assertTrue(evidence.contains(listed.get(i).without(List.of("type", "number", "partition"))));
    }
  }

  @Test
  void jsonHasAKeyOnlyWhileKeysAreShown() {
    assertFalse(out("lost-tombstone", "findings --json").contains("user-17"));
    assertTrue(out("lost-tombstone", "set keys; findings --json").contains("user-17"));
  }

  @Test
  void anEmptyListOfJsonIsExplainedOnStandardError() {
    for (String command : List.of("findings --json nothing", "batches 3 --json --producer 77")) {
      Sessions.Result result = Sessions.run(LOST_ABORT, "cd foo-0", command);
      assertEquals("", result.out());
      assertTrue(result.err().startsWith("No "), result.err());
    }
  }

  @Test
  void damageIsALineOfJson(@TempDir Path folder) throws IOException {
    Sample sample = Samples.named(LOST_ABORT).copyTo(folder);
    Path log = sample.brokers().get(1).resolve("foo-0/00000000000000000000.log");
    byte[] bytes = Files.readAllBytes(log);
    bytes[62] ^= 1;
    Files.write(log, bytes);
    String printed = Sessions.run(sample.directory(), 3, "cd foo-0; batches --json").out();
    assertEquals("kafka2", ofType(lines(printed), "damaged").get(0).get("replica").asString());
  }

  @Test
  void onlyADamagedBatchIsMarkedAsUnreadable(@TempDir Path folder) throws IOException {
    List<ObjectNode> batches =
        lines(out(LOST_ABORT, "batches --json")).stream()
            .filter(line -> line.get("replica").asString().equals("kafka2"))
            .toList();
    for (ObjectNode batch : List.of(batches.getFirst(), batches.get(1), batches.getLast())) {
      String offset = batch.get("baseOffset").asString();
      Sample sample =
          Samples.named(LOST_ABORT).copyTo(Files.createDirectory(folder.resolve(offset)));
      Path name = Path.of(batch.get("file").asString()).getFileName();
      Path log = sample.brokers().get(1).resolve("foo-0").resolve(name);
      byte[] bytes = Files.readAllBytes(log);
      bytes[batch.get("position").asInt() + batch.get("size").asInt() - 1] ^= 1;
      Files.write(log, bytes);

      String table = Sessions.run(sample.directory(), 3, "cd foo-0; batches").out();

      List<String> marked =
          table
              .lines()
              .filter(line -> line.contains("  ?  "))
              .map(line -> line.strip().split("[ -]", 2)[0])
              .toList();
      assertEquals(List.of(offset), marked, table);
    }
  }

  @Test
  void theLongFormHasEachCopyWithItsPlaceAndSize() throws IOException {
    String table = out(LOST_ABORT, "batches --long");
    List<ObjectNode> batches = lines(out(LOST_ABORT, "batches --json"));
    assertFalse(batches.isEmpty());
    for (JsonNode batch : batches) {
      String row =
          "(?s).*\n *%s(-\\d+)? +broker %s [^\n]* %s +%s +%s +%s +%s\\s.*"
              .formatted(
                  batch.get("baseOffset"),
                  batch.get("replica").asString().substring("kafka".length()),
                  Position.shortened(
                      Path.of(batch.get("file").asString()).getFileName().toString()),
                  batch.get("position"),
                  batch.get("size"),
                  batch.get("compresscodec").asString(),
                  batch.get("partitionLeaderEpoch"));
      assertTrue(table.matches(row), batch + "\n" + table);
    }
    assertTrue(out(LOST_ABORT, "markers --long").contains("broker 2  MISSING"));
  }

  @Test
  void aLostMarkerIsOnOnePage() throws IOException {
    List<ObjectNode> all = lines(out(LOST_ABORT, "markers --json"));
    assertEquals(all, lines(out(LOST_ABORT, "markers 1 --json;".repeat(all.size()))));
    List<ObjectNode> back = lines(out(LOST_ABORT, "markers 1 --json --back;".repeat(all.size())));
    assertTrue(back.size() == all.size() && back.containsAll(all), back::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "batches --kind comit, did you mean commit?",
    "markers --kind aborted, did you mean abort?",
    "find kye ghost, 'is not one of'",
    "batches --json rows.json, --json > rows.json"
  })
  void anUnknownValueIsRefused(String command, String hint) {
    Sessions.Result result = Sessions.run(LOST_ABORT, "cd foo-0", command);
    assertEquals(2, result.status());
    assertEquals("", result.out());
    assertTrue(result.err().contains(hint), result.err());
  }

  @Test
  void hintsNameTheCommandsOfTheShell() {
    String said = out(LOST_ABORT, "clean");
    assertTrue(said.contains("'set keys' shows") && said.contains("  diff -p foo-0\n"), said);
    assertFalse(said.contains("-k ") || said.contains("logdiff "), said);
  }

  @Test
  void onlyALaterPageOffersThePreviousOne() {
    assertTrue(out(LOST_ABORT, "batches 99").endsWith("The list ends here.\n"));
    assertFalse(out(LOST_ABORT, "batches 1").contains("--back"));
    assertTrue(out(LOST_ABORT, "batches 1; batches 1").contains("--back"));
  }

  @Test
  void aNumberThatNoFindingHasIsAnOffset() {
    assertEquals(out(LOST_ABORT, "show record 7"), out(LOST_ABORT, "findings > /dev/null; show 7"));
  }
}
