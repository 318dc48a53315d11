package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.Host.SERVER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.repair.Host.Run;
import org.logdiff.samples.Effort;

/** A false statement has deleted keys that should all exist. */
@Tag(Effort.SLOW)
class WayBackTest {
  private static final String ALL = "--put-back-all";

  @TempDir Path directory;
  private MockIncident incident;

  @BeforeEach
  void stage() throws Exception {
    incident = new MockIncident(directory, new Random(1));
    incident.live.addAll(incident.disputed);
    incident.deleted.removeAll(incident.disputed);
  }

  @AfterEach
  void stop() throws IOException {
    incident.close();
  }

  private Run repair(String script, String typed) throws Exception {
    incident.compare(
        "--away=2", "--no-unclean-election", "--remedy-script=" + incident.tools.file("remedy"));
    Run run =
        script.equals("remedy")
            ? incident.tools.run(script, typed, SERVER)
            : incident.tools.run(script, typed, "--execute", SERVER);
    run.ends(0, "It rests on your statement");
    assertFalse(incident.servedBy(2).contains(incident.disputed.get(0)), run.said());
    return run;
  }

  private String list() {
    return String.join("\n", incident.live) + "\nEND\n";
  }

  @ParameterizedTest
  @CsvSource({"remedy,no", "script,no", "script,write"})
  void oneCommandPutsBackAllButTheKeysThatWereWrittenSince(String script, String writes)
      throws Exception {
    Run run = repair(script, writes + "\n");
    incident.produce(incident.disputed.get(1), null);
    incident.produce(incident.disputed.get(2), "newer");
    int sent = incident.cluster.leaders.sent.size();

    Run undone = incident.undo(run, ALL, "").ends(0);
    incident.undo(run, ALL, "").ends(0);

    assertTrue(incident.isRight(), undone.said());
    assertEquals(incident.disputed.size() - 2, incident.cluster.leaders.sent.size() - sent);
  }

  @Test
  void theWriterReadsNothingFromBeforeTheSave() throws Exception {
    long savedEndOffset = incident.log.endOffset();

    repair("script", "write\n");

    assertFalse(incident.cluster.leaders.sent.isEmpty());
    assertEquals(savedEndOffset, incident.cluster.leaders.lowestReadOffset);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLaterAnswerOverrulesTheStatementWithOneApproval(boolean isList) throws Exception {
    incident.compare();
    String answer = isList ? list() : incident.table(incident.live::contains);
    repair("script", "write\n");

    incident.answer(answer, "").ends(1, "overrules your statement").never("has proven");
    Run run = incident.answer(answer, "approve\n").ends(0);

    assertTrue(incident.isRight(), run.said());
  }

  @ParameterizedTest
  @ValueSource(strings = {"no", "write"})
  void aSecondUndoRevivesNoKeyWhoseDeletionIsCompactedAway(String writes) throws Exception {
    Run run = repair("script", writes + "\n");
    incident.produce(incident.disputed.get(1), null);
    incident.produce(incident.disputed.get(2), "newer");
    incident.undo(run, ALL, "").ends(0);
    // The first undo has skipped two of these keys, and has written the other.
    incident.disputed.subList(0, 3).forEach(incident::deleteAndCompact);
    int sent = incident.cluster.leaders.sent.size();

    Run again = incident.undo(run, ALL, "approve\n").ends(0).never("needs an approval");

    assertTrue(incident.isRight(), again.said());
    assertEquals(sent, incident.cluster.leaders.sent.size());
  }

  @Test
  void aSecondUndoDoesNotOverruleTheListOfTheFirst() throws Exception {
    Run run = repair("script", "no\n");
    String key = incident.disputed.get(1);
    incident.live.remove(key);
    Path list = Files.writeString(incident.tools.file("list"), list());
    incident.undo(run, ALL + " --decisions foo=" + list, "approve\n").ends(0);

    Run again = incident.undo(run, ALL, "approve\n");

    assertTrue(again.said().contains("an earlier list has kept the key"), again.said());
    assertTrue(incident.isRight(), again.said());

    incident.live.add(key);
    Files.writeString(list, list());
    Run corrected = incident.undo(run, ALL + " --decisions foo=" + list, "approve\n").ends(0);

    assertTrue(incident.isRight(), corrected.said());
  }

  @ParameterizedTest
  @ValueSource(strings = {"--plan", "--json=-"})
  void eachPrintedComparisonRepeatsTheStatements(String output) {
    String plan =
        incident
            .logdiff(
                List.of("--bootstrap-server", SERVER, "--away=2", "--no-unclean-election", output))
            .out()
            .replaceAll(" \\\\\n#? *", " ");

    List<String> comparisons =
        Pattern.compile("(?m)(^#? *|\")logdiff (--b|DIR).*")
            .matcher(plan)
            .results()
            .map(MatchResult::group)
            .toList();

    // The JSON has each in its plan, and in the remedy of the partition.
    assertEquals(output.contains("json") ? 4 : 2, comparisons.size(), comparisons::toString);
    comparisons.forEach(each ->
        assertTrue(each.contains(" --away 2") && each.contains(" --no-unclean-election"), each));
  }

  @Test
  void theComparisonsOfAScriptRepeatTheStatements() throws Exception {
    repair("script", "no\n");

    assertEquals(
        List.of(true, true), // for the incident document, and after the repair
        incident.cluster.calls.stream()
            .filter(call -> call.contains("--require-all-replicas"))
            .map(call -> call.contains("--away=2 --no-unclean-election"))
            .toList());
  }

  @Test
  void aListLeavesOutTheKeysWhoseLaterTombstonesAreGone() throws Exception {
    Run run = repair("script", "no\n");
    incident.deleteAndCompact(incident.disputed.get(1));
    Path list = Files.writeString(incident.tools.file("list"), list());

    incident.undo(run, ALL, "").ends(1, "deleted meanwhile", ALL + " --decisions TOPIC=FILE");
    Run undone = incident.undo(run, ALL + " --decisions foo=" + list, "approve\n").ends(0);

    assertTrue(incident.isRight(), undone.said());
  }

  @Test
  void aDeletedKeyThatTheListCannotDecideStaysDeleted() throws Exception {
    Run run = repair("script", "no\n");
    String key = incident.disputed.get(1);
    incident.deleteAndCompact(key);
    Path list = Files.writeString(incident.tools.file("list"), "0" + key + "\n" + list());

    Run undone = incident.undo(run, ALL + " --decisions foo=" + list, "approve\n");

    assertTrue(undone.said().contains("1 key is undecided"), undone.said());
    assertTrue(incident.isRight(), undone.said());
  }

  @Test
  void aKeyThatConsumersDidNotGetBeforeIsDeletedOnlyWithAnApproval() throws Exception {
    incident.compare();
    Set<String> before = incident.servedBy(1);
    Run run = incident.answer(incident.table(incident.live::contains), "approve\n").ends(0);
    assertTrue(incident.isRight());

    incident.undo(run, ALL, "").ends(1, "deletes a key that consumers get today");
    assertTrue(incident.isRight());
    incident.undo(run, ALL, "approve\n").ends(0);

    assertEquals(before, incident.servedBy(2));
  }
}
