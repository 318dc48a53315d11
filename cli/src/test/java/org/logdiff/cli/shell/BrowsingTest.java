package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** What people try first in the shell. */
class BrowsingTest {
  private static final String STUCK = "stuck-lso-aborted-tv2-killed";
  private static final String NOTE = "it's lost; see #4711 <b>\"now\"</b> | a > b \\n `x`";

  @TempDir Path folder;

  private static String out(String sample, String... commands) {
    Sessions.Result result = Sessions.run(sample, commands);
    assertEquals(0, result.status(), result.err());
    return result.out();
  }

  /** The offset of the row that the last side-by-side view points at. */
  private static long here(String... commands) {
    List<String> rows = out(STUCK, commands).lines().filter(line -> line.startsWith("> ")).toList();
    return Long.parseLong(rows.get(rows.size() - 1).split(" +", -1)[1]);
  }

  @ParameterizedTest
  @CsvSource({
    "goto 2; next 5, 22",
    "goto 22; prev 4, 3",
    "goto 24; next 100, 26",
    "goto 22; goto -10, 12",
    "goto -10, 17",
    "goto 2; goto +20, 22",
    "goto 2; goto -10, 0",
    "goto 2026-11-30 22:19:40 UTC, 20",
    "goto time 2026-11-30 22:19:37 to 22:19:45 UTC, 20",
    "goto time '2026-11-30 22:19:34 UTC', 2",
    "goto 2026-11-30T22:19:34.070Z, 3",
    "goto end; goto 22:19:34.084, 4",
    "find ghost, 2",
    "goto 3; find balance, 3",
    "goto end; find balance, 3",
    "find value ^never, 2",
    "find value \\d{3}; find value \\d{3}, 3",
    "find value /Street/ --back, 1",
    "set decode hex; find value ^393939$, 3"
  })
  void aMoveEndsWhereItShould(String commands, long offset) {
    assertEquals(offset, here("cd foo-0", commands));
  }

  @Test
  @Tag(Effort.SLOW)
  void theShortWordsOfOtherShellsWork() {
    assertEquals(out(STUCK, "help"), out(STUCK, "?"));
    assertEquals("", out(STUCK, "q; ls"));
    assertEquals(out(STUCK, "findings; finding 1"), out(STUCK, "findings; show 1"));
    assertEquals(
        out(STUCK, "cd foo-0; findings; finding 1"), out(STUCK, "cd foo-0; findings; show 1"));
    assertEquals(out(STUCK, "cd foo-0; show record 1"), out(STUCK, "cd foo-0; show 1"));
    assertEquals(Sessions.run(STUCK, "key ghost"), Sessions.run(STUCK, "find ghost"));
  }

  @Test
  void batchesAndMarkersAreSideBySide() {
    String batches = out(STUCK, "cd foo-0; goto 1 > /dev/null; batches 2");
    assertTrue(
        batches.matches(
            "(?s)offsets +broker 1 +broker 2 +broker 3 .*\n +1( +1 record){3} .*\n +2 +_ +1 record +_ [^\n]*\nLegend: _ is absent.*"),
        batches);
    String markers = out("last-surviving-marker", "cd foo-0; markers");
    assertTrue(
        markers.matches("(?s) +broker 1 +broker 2 +broker 3 .*\n +\\d+ +(ABORT|COMMIT) .*"),
        markers);
    assertFalse(markers.contains("data"), markers);
    assertTrue(out(STUCK, "cd foo-0; around 2").contains("_ is absent"));
  }

  @Test
  void severalStepsOnOneReplicaShowEachRecord() {
    String shown = out(STUCK, "cd kafka2/foo-0; goto 1 > /dev/null; next 3 --show-keys");
    assertTrue(shown.matches("(?s).*\"ghost\".*\"balance\".*\"address\".*"), shown);
  }

  @Test
  void theDataIsHiddenUntilItIsAskedFor() {
    String hidden = out(STUCK, "cd foo-0; around 2; txn; show record; hex; findings");
    assertFalse(hidden.contains("ghost") || hidden.contains("never committed"), hidden);
    String keys = out(STUCK, "cd foo-0; set keys on; around 2");
    assertTrue(keys.contains("\"ghost\"") && !keys.contains("never committed"), keys);
    String both = out(STUCK, "cd foo-0; set keys; set values; around 2");
    assertTrue(both.contains("22:19:34.011Z  p1  \"ghost\"  \"never committed\""), both);
    String again = out(STUCK, "cd foo-0; set values; set values off; around 2; show record");
    assertFalse(again.contains("never committed"), again);
    String hex = out(STUCK, "cd foo-0; set values; set decode hex; show record 3");
    assertTrue(hex.contains("393939"), hex);
    assertFalse(out(STUCK, "cd foo-0; set decode hex; show record 3").contains("393939"));
  }

  @Test
  void recordsOfInternalTopicsAreDecoded() {
    String around = "cd __transaction_state-1; around 2";
    assertTrue(out(STUCK, around).contains("transactionStatus=PrepareAbort"));
    assertFalse(out(STUCK, "set decode off", around).contains("PrepareAbort"));
  }

  @Test
  void openTransactionsNeedNoPartition() {
    Sessions.Result ofAll = Sessions.run(STUCK, "txns --open");
    assertEquals(1, ofAll.status(), ofAll.err());
    assertTrue(ofAll.out().contains("the last stable offset is 2"));
    assertTrue(Sessions.run(STUCK, "cd kafka2; txns --open").out().contains("payments"));
  }

  @Test
  void aFormatMayEndItsLines() {
    assertEquals("2\n3\n", out(STUCK, "cd kafka2/foo-0; inspect --offsets 2..3 -f %o\\n"));
    assertEquals("2\t\n", out(STUCK, "cd kafka2/foo-0; inspect --offsets 2 -f \"%o\\t\\n\""));
  }

  @Test
  void outputGoesToAFile() throws IOException {
    Path file = folder.resolve("out.txt");
    assertEquals("", out(STUCK, "findings > " + file, "cd foo-0; around 2 >> " + file));
    assertEquals(out(STUCK, "findings", "cd foo-0; around 2"), Files.readString(file));
    out(STUCK, "set > " + file);
    assertEquals("keys off, values off, decode auto\n", Files.readString(file));
  }

  @Test
  void aNoteIsKeptAsTypedInEveryExport() throws IOException {
    Path json = folder.resolve("x.json");
    Path html = folder.resolve("x.html");
    Path markdown = folder.resolve("x.md");
    Sessions.Result result =
        Sessions.run(
            STUCK,
            "finding 1; note " + NOTE,
            "export " + html,
            "export " + markdown,
            "export " + json);
    assertEquals("", result.err());
    assertEquals(
        NOTE, new ObjectMapper().readTree(json.toFile()).at("/session/notes/0/text").asString());
    String page = Files.readString(html);
    assertTrue(
        page.startsWith("<!DOCTYPE html>") && page.contains("lost; see #4711 &lt;b&gt;"), page);
    assertFalse(page.contains("<b>"));
    String summary = Files.readString(markdown);
    assertTrue(
        summary.startsWith("**logdiff: ") && summary.contains("`` " + NOTE + " ``"), summary);
  }

  @Test
  void aScriptIsToldOfNotesThatItHasNotSaved() {
    Sessions.Result result = Sessions.run(STUCK, "note one; export " + folder.resolve("x.json"));
    assertTrue(result.err().contains("1 note is not saved"), result.err());
  }

  @Test
  void anExportHasValuesOnlyWhileTheyAreShown() throws IOException {
    Path file = folder.resolve("x.json");
    for (String last : List.of("on", "off")) {
      String first = last.equals("on") ? "off" : "on";
      String said =
          out(
              STUCK,
              "set values %s; finding 1; goto 3; set values %s".formatted(first, last),
              "export " + file + " 1",
              "verify-evidence " + file);
      assertTrue(said.contains("The report is verified."), said);
      assertEquals(
          last.equals("on"),
          new ObjectMapper()
              .readTree(file.toFile()).findValues("bytes").stream().anyMatch(JsonNode::isString));
    }
  }

  @Test
  void findingsAreChosenByTheDirectoryOrTheNodeIdOfTheirBroker() {
    String all = out(STUCK, "findings");
    assertEquals(all, out(STUCK, "findings kafka2"));
    assertEquals(all, out(STUCK, "findings broker 2 foo"));
    assertTrue(out(STUCK, "findings broker 1").contains("No finding has these words"));
  }

  @Test
  void findingsBeginWithTheVerdictAndNoTwoLinesAreAlike() {
    List<String> lines = out("lost-in-streams-changelog", "findings --all").lines().toList();
    assertTrue(lines.get(0).startsWith("Verdict: INCONSISTENT"), lines.get(0));
    List<String> listed = lines.stream().filter(line -> line.matches(" +\\d+  .*")).toList();
    assertTrue(listed.size() > 1, listed::toString);
    for (int i = 0; i < listed.size(); i++) {
      assertTrue(listed.get(i).strip().startsWith((i + 1) + "  "), listed.get(i));
    }
    assertEquals(listed.size(), listed.stream().map(line -> line.substring(5)).distinct().count());
  }

  static List<String> lostMarkers() {
    return Effort.oneIn(
        6,
        0,
        Samples.all().stream()
            .map(Sample::name)
            .filter(name -> name.matches("(lost-(abort|commit)-marker|stuck-lso).*"))
            .filter(name -> !name.endsWith("-cleaned"))
            .toList());
  }

  /** The data of the next transaction must not be taken for this one's. */
  @ParameterizedTest
  @MethodSource("lostMarkers")
  void theTransactionOfAFindingHasTheFindingsOffsetsOnEveryReplica(String sample) {
    String shown = out(sample, "cd foo-0; finding 1 > /dev/null; cd kafka1; txn");
    Matcher finding =
        Pattern.compile(
                "Finding 1: .* (ABORT|COMMIT) marker .*for (offsets? [\\d-]+), producer (\\d+)")
            .matcher(shown);
    assertTrue(finding.find(), shown);
    assertTrue(
        shown
            .lines()
            .findFirst()
            .orElseThrow()
            .matches(
                "Transaction of producer %s, .*: %s\\."
                    .formatted(finding.group(3), finding.group(2).replace("-", " to "))),
        shown);
    assertEquals(3, shown.lines().filter(line -> line.matches("broker \\d: .*")).count(), shown);
    // In this sample, no entry of the coordinator can be matched with the transaction.
    boolean isUnmatched = sample.startsWith("lost-abort-marker-client");
    assertTrue(
        shown.contains(
            isUnmatched
                ? "does not show how this transaction ended"
                : "COMPLETE_" + finding.group(1)),
        shown);
    assertFalse(shown.contains(finding.group(1).equals("ABORT") ? "_COMMIT" : "_ABORT"), shown);
  }

  /** The producer's next transaction has the opposite outcome, and the finding cites it too. */
  @ParameterizedTest
  @CsvSource({
    "lost-commit-marker-tv0-killed-cleaned, COMPLETE_COMMIT, ABORT",
    "lost-commit-marker-tv2-stopped-cleaned, COMPLETE_COMMIT, ABORT",
    "lost-commit-marker-gravestone-tv2-killed-cleaned, COMPLETE_COMMIT, ABORT",
    "vanished-abort-tv2-killed-cleaned, Finding 1, COMMIT"
  })
  void aTransactionThatWasCompactedAwayIsNotReplacedByTheNextOne(
      String sample, String right, String wrong) {
    String shown = out(sample, "cd foo-0; finding 1 > /dev/null; txn");
    assertTrue(shown.contains("no replica has any of its data") && shown.contains(right), shown);
    assertFalse(shown.contains(wrong), shown);
  }

  @Test
  void theOutcomeOfALaterTransactionIsNotListed() throws IOException {
    Sample sample = Samples.named("lost-abort-marker-tv0-killed").copyTo(folder);
    String commands = "cd foo-0; finding 1 > /dev/null; txn";
    String whole = Sessions.run(sample.directory(), 3, commands).out();
    assertTrue(whole.contains("PREPARE_ABORT") && !whole.contains("_COMMIT"), whole);

    for (Path broker : sample.brokers()) {
      keepLastBatch(broker.resolve("__transaction_state-1/00000000000000000000.log"));
    }
    String shown = Sessions.run(sample.directory(), 3, commands).out();
    assertTrue(shown.contains("__transaction_state-1@6") && !shown.contains("_COMMIT"), shown);
  }

  /** As compaction does to the entries of one transactional id. */
  private static void keepLastBatch(Path log) throws IOException {
    byte[] bytes = Files.readAllBytes(log);
    int last = 0;
    for (int at = 0;
        at < bytes.length;
        at += Long.BYTES + Integer.BYTES + ByteBuffer.wrap(bytes).getInt(at + Long.BYTES)) {
      last = at;
    }
    Files.write(log, Arrays.copyOfRange(bytes, last, bytes.length));
  }

  @Test
  void aSplitTransactionIsFollowedFromItsOffset() {
    String shown =
        out("lost-abort-marker-read-tv2-killed", "finding split-transaction > /dev/null; txn");
    assertTrue(
        shown.startsWith("Transaction of producer 1000, epoch 0, in foo-0: offsets 3 to 5"), shown);
  }

  @Test
  void theTransactionOfALostTombstoneIsTheOneThatWroteTheValue() {
    String shown = out("lost-in-streams-changelog", "finding 3 > /dev/null; txn");
    assertTrue(shown.contains("wrote the record at offset 0, which finding 3 cites."), shown);
  }

  @Test
  void theBytesOfALossAreThoseOfTheRecordThatItsFindingCites() {
    String shown = out("lost-group-offsets", "finding 2 > /dev/null; hex");
    assertTrue(shown.contains("cites offset 0: the value that should be deleted."), shown);
    assertTrue(shown.contains("baseOffset"), shown);
    assertFalse(out("lost-group-offsets", "finding 2 > /dev/null; hex 2").contains("baseOffset"));
  }

  @Test
  void aMarkerBelongsToTheDataAfterTheLostMarker() {
    String shown = out("lost-abort-marker-tv0-killed", "cd kafka2/foo-0; txn 7");
    assertTrue(
        shown.startsWith("Transaction of producer 2000, epoch 0, in foo-0: offset 6."), shown);
    assertTrue(shown.contains("COMPLETE_COMMIT") && !shown.contains("COMPLETE_ABORT"), shown);
  }

  @Test
  void markersShowsTheMarkerThatNoReplicaHasAnyMore() {
    String out = Sessions.run("lost-commit-marker-tv2-killed", "cd foo-0", "markers").out();
    assertTrue(
        out.matches("(?s).*\\d +_ +MISSING +_\\s+Finding: .*COMMIT.*ABORT +ABORT +ABORT.*"), out);
    assertTrue(
        Sessions.run("lost-commit-marker-tv2-killed", "cd kafka2/foo-0", "markers")
            .out()
            .contains("Finding: "));
  }

  @Test
  void inspectAndCheckTakeAFileThatLsHasListed() {
    String sample = "lost-commit-marker-tv2-killed";
    String name =
        Sessions.run(sample, "cd kafka2/foo-0", "ls")
            .out()
            .replaceFirst("(?s).*(\\d{20}\\.txnindex).*", "$1");
    for (String command : List.of("inspect " + name, "inspect *.txnindex", "check " + name)) {
      for (String place : List.of("kafka2/foo-0", "foo-0")) {
        Sessions.Result result = Sessions.run(sample, "cd " + place, command);
        assertEquals("", result.err(), command);
        assertTrue(command.startsWith("check") || result.out().contains(name), result.out());
      }
    }
  }
}
