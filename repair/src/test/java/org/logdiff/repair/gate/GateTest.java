package org.logdiff.repair.gate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.gate.SavedTopic.assertSays;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.DisputedKey;
import org.logdiff.analysis.advice.repair.RepairScope;
import org.logdiff.analysis.advice.repair.Route;
import org.logdiff.analysis.advice.repair.Ruling;
import org.logdiff.cli.Golden;
import org.logdiff.cli.decide.SavedFile;
import org.logdiff.format.Bytes;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.repair.cluster.TopicState;

/**
 * An inference only proposes, an answer is tested, and a contradiction leaves the key undecided.
 */
class GateTest {
  private static final String VALUE = "=1+1;=2";
  private static final List<String> LIVE = List.of("a", "b", "c", "d", "e", "f");
  private static final String LIST = "a\nb\nc\nd\ne\nf\n%s\nEND\n";

  @TempDir Path folder;
  private SavedTopic topic;

  @BeforeEach
  void start() throws IOException {
    topic = new SavedTopic(folder);
    topic.log.append("deleted", null);
  }

  @AfterEach
  void stop() throws IOException {
    topic.close();
  }

  private void save() throws IOException {
    topic.save(LIVE, List.of("one", "two"));
  }

  private static String row(String key, String decision) {
    return "id,decision\n" + DisputedKey.idOf("foo", 0, Bytes.ofUtf8(key)) + "," + decision + "\n";
  }

  private static String filled(String blank, Predicate<String> exists) {
    return Pattern.compile("(?m)^(k\\w+),(,[^,]*,foo,0,(\\w+))")
        .matcher(blank)
        .replaceAll(row -> "$1," + (exists.test(row.group(3)) ? "keep" : "delete") + "$2");
  }

  @Test
  void onlyATableThatIsCheckedAndAgreesNeedsNoApproval() throws IOException {
    save();
    String blank = topic.blankTable();
    assertSays(
        topic.answer(1, filled(blank, key -> false)),
        "says delete for 5 keys that every replica has");
    assertSays(topic.answer(1, filled(blank, key -> true)), "says keep for 1 key", "soft-deleted");
    assertSays(
        topic.answer(0, blank.replaceAll("(?m)^(k\\w+),", "$1,accept")), "could not be checked");
    assertTrue(topic.needsApproval());
    assertSays(
        topic.answer(0, filled(blank, key -> LIVE.contains(key) || key.equals("one"))),
        "contradicts the likelier history");
    topic.decide(0, "--approve=0123456789ab");
    assertTrue(topic.needsApproval());
    topic.answer(0, blank);
    topic.decide(
        0,
        "--approve=0123456789ab",
        "--answer=" + Files.writeString(folder.resolve("true.csv"), filled(blank, LIVE::contains)));
    assertTrue(topic.needsApproval());
    topic.answer(0, filled(blank, LIVE::contains));
    assertFalse(topic.needsApproval());
    assertEquals(Map.of("one", "delete", "two", "delete"), topic.decided());
  }

  /** As release 0.6.0 wrote it, without control rows. */
  private static String oldTable(String ofOne, String ofTwo) {
    return "id,decision,proposal,topic,partition,key\n%s,%s,delete,'foo,0,'one\n%s,%s,delete,'foo,0,'two\n"
        .formatted(
            DisputedKey.idOf("foo", 0, Bytes.ofUtf8("one")),
            ofOne,
            DisputedKey.idOf("foo", 0, Bytes.ofUtf8("two")),
            ofTwo);
  }

  @Test
  void aTableThatNeverHadControlsRunsUnattendedUnlessAFailedLookupGivesTheSame()
      throws IOException {
    save();
    for (String table : List.of(oldTable("accept", "accept"), row("one", "delete"))) {
      assertSays(topic.answer(0, table), "could not be checked");
      assertFalse(topic.needsApproval());
    }
    assertSays(topic.answer(0, oldTable("delete", "delete")), "makes every lookup fail");
    assertTrue(topic.needsApproval());
    topic.add(LIST.formatted(""));
    assertFalse(topic.needsApproval());
    topic.answer(0, oldTable("keep", "delete"));
    assertTrue(topic.needsApproval());
    Files.writeString(
        topic.saved,
        Files.readString(topic.saved).replaceFirst("(\"one\".*?\"offset\":)null", "$11"));
    topic.answer(0, oldTable("keep", "delete"));
    assertFalse(topic.needsApproval());
    assertEquals(Map.of("one", VALUE, "two", "delete"), topic.decided());
  }

  @Test
  void fewControlsAreOnlySaidButControlsThatAreLeftOutNeedAnApproval() throws IOException {
    topic.save(List.of("a", "b"), List.of("one", "two"));
    String table = filled(topic.blankTable(), LIVE::contains);
    for (String answer : List.of(table, "a\nb\nEND\n")) {
      assertSays(topic.answer(0, answer), "could not be checked");
      assertFalse(topic.needsApproval());
    }
    String withoutControls = table.replaceAll("(?m)^k\\w+,\\w+,,.*", "");
    for (String answer :
        List.of(
            table.replaceFirst(",keep,,foo", ",,,foo"),
            withoutControls,
            withoutControls.replace(",delete,delete", ",accept,delete"))) {
      topic.answer(0, answer);
      assertTrue(topic.needsApproval(), answer);
    }
  }

  @Test
  void aListFromTheTopicStopsWheneverItDiffersFromATrueOne() throws IOException {
    topic.log.append("a", "older");
    save();
    assertSays(topic.answer(0, LIST.formatted("one\ntwo")), "If it was read from the topic");
    assertTrue(topic.needsApproval());
    assertSays(topic.answer(0, "a\n" + LIST.formatted("")), "seems to be read from the topic");
    assertTrue(topic.needsApproval());
    assertQuiet(topic.answer(0, LIST.formatted("a\nb")));
    assertFalse(topic.needsApproval());
  }

  @Test
  void aCodeApprovesOnlyItsOwnDecisionsAndLastsWhileProducersWrite() throws IOException {
    save();
    topic.answer(0, LIST.formatted("one"));
    String approval = "--approve=" + topic.gate.passage.code();
    topic.answer(0, LIST.formatted("two"));
    topic.decide(0, approval);
    assertTrue(topic.needsApproval());
    topic.log.append("two", "created again");
    topic.fetch();
    topic.answer(0, LIST.formatted("one"));
    topic.decide(0, approval);
    assertFalse(topic.needsApproval());
    assertEquals(Map.of("one", VALUE), topic.decided());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCodeDoesNotUndoWhatWasPutBackAfterTheReview(boolean wasUsed) throws IOException {
    save();
    topic.answer(0, oldTable("keep", "delete"));
    topic.decided();
    topic.add(oldTable("delete", "delete"));
    String code = topic.gate.passage.code();
    String[] approved = {"--answer=" + folder.resolve("foo.txt"), "--approve=" + code};
    Path file = folder.resolve("saved.change-" + code + ".csv");
    String reviewed = Files.readString(file);
    if (wasUsed) {
      topic.decide(0, approved);
      assertFalse(topic.needsApproval());
      assertSays(topic.decide(0, approved), file.toString());
      assertFalse(topic.needsApproval());
    }
    topic.decide(0, "--put-back=two");
    assertEquals(Map.of("two", VALUE), topic.decided());

    topic.decide(0, approved);
    assertTrue(topic.needsApproval());
    assertEquals(reviewed, Files.readString(file));
    assertEquals(Map.of("one", "delete", "two", "delete"), topic.decided());
  }

  @Test
  void answersThatWereStoredWithoutReversalsAreRead() throws IOException {
    save();
    topic.answer(0, oldTable("keep", "delete"));
    topic.decided();
    Path store = folder.resolve("store");
    Files.write(store, Arrays.copyOf(Files.readAllBytes(store), 8));
    topic.decide(0);
    assertFalse(topic.needsApproval());
    assertEquals(Map.of("one", VALUE, "two", "delete"), topic.decided());
  }

  @Test
  void theTotalsLeaveOutWhatIsAlreadyWritten() throws IOException {
    save();
    assertSays(topic.answer(0, oldTable("keep", "delete")), "1 tombstone and 1 value");
    topic.decided();
    assertSays(topic.decide(0), "1 tombstone and 1 value");
    topic.log.append("one", VALUE);
    topic.log.append("two", null);
    topic.fetch();
    assertSays(
        topic.add(oldTable("delete", "delete")),
        "1 tombstone and 0 values",
        "1 key is already written");
  }

  @Test
  void anOfferIsShownAndReleasesNothing() throws IOException {
    save();
    topic.prove(1);
    topic.gate.writes = KeyGate.Writes.OFFERED;
    assertSays(topic.decide(0), "2 tombstones", ".change-");
    assertFalse(Files.exists(folder.resolve("decided")));
    assertFalse(Files.exists(folder.resolve("store")));
  }

  @Test
  void atATerminalEvenACheckedAnswerIsApprovedFirst() throws IOException {
    save();
    topic.decide(
        0,
        "--attended",
        "--answer=" + Files.writeString(folder.resolve("foo.txt"), LIST.formatted("")));
    assertTrue(topic.needsApproval());
  }

  @Test
  void aCorrectionThatCannotBeUsedIsRefusedAndAnUnreadFileIsNamed() throws IOException {
    save();
    topic.prove(1);
    assertSays(
        topic.answer(1, oldTable("keep", "delete").replace("'one", "uno")),
        "would change what is decided");
    Path lists = Files.createDirectory(folder.resolve("lists"));
    Path list = Files.writeString(lists.resolve("fo.txt"), LIST.formatted(""));
    assertSays(topic.decide(1, "--answer=foo=" + list, "--answer=" + lists), "No file in");
    Files.copy(list, lists.resolve("foo.txt"));
    assertSays(topic.decide(0, "--answer=" + lists), "are not read", list.toString());
  }

  @Test
  void aCorrectReplicaThatMayHaveLostValuesDecidesNoWrite() throws IOException {
    save();
    topic.gate.include(
        "foo",
        0,
        11,
        Set.of(1),
        1,
        plan(Set.of(1), Set.of(1), Set.of(2), RepairScope.Basis.PER_KEY),
        null);
    assertSays(topic.decide(0), "2 keys are undecided");
    assertEquals(Map.of(), topic.decided());
    topic.add(LIST.formatted(""));
    assertEquals(Map.of("one", "delete", "two", "delete"), topic.decided());
  }

  @Test
  void aListedKeyThatSuchAReplicaLacksContradictsNoProof() throws IOException {
    save();
    topic.gate.include(
        "foo",
        0,
        11,
        Set.of(1),
        1,
        plan(Set.of(1), Set.of(1), Set.of(2), RepairScope.Basis.PER_KEY),
        null);
    assertSays(topic.answer(0, LIST.formatted("one\n")), "outdated or was aborted");
    assertFalse(topic.decided().containsKey("one"));
  }

  @Test
  void aScriptsOwnTombstonesAreCheckedAgainstItsBackup() throws IOException {
    save();
    topic.log.append("two", "created again");
    topic.fetch();
    String row = "foo\t0\t11\t-\t%s\tdelete";
    Files.write(
        folder.resolve("rows"), Stream.of("one", "two", "a", "gone").map(row::formatted).toList());
    assertSays(
        checkTombstones(1, Ruling.Ground.COMPARISON),
        "For 1 key",
        "the backup contradicts the plan",
        "foo-0 a");
    assertFalse(Files.exists(folder.resolve("released")));
    assertSays(
        checkTombstones(0, Ruling.Ground.CANDIDATES),
        "one: consumers get the value of offset 1 today",
        "No tombstone is written for 1 key that no replica has");
    assertEquals(
        Stream.of("one", "a").map(row::formatted).toList(),
        Files.readAllLines(folder.resolve("released")));
  }

  @Test
  void noAnswerIsPassedOverOrSilentlyReversed() throws IOException {
    save();
    topic.answer(0, LIST.formatted("one"));
    String list = folder.resolve("foo.txt").toString();
    assertSays(topic.decide(1, "--answer=" + list, "--answer=foo=" + list), "two lists");
    assertSays(topic.decide(1, "--answer=" + list, "--answer=fo=" + list), "no key of fo ");
    assertSays(
        GateRun.said(
            1,
            out ->
                SavedSummary.of(new SavedFile(topic.saved))
                    .select(List.of("foo", "fo"), List.of(), topic.saved, out)),
        "--only names fo,");
    assertSays(topic.add(LIST.formatted("")), "reverses an earlier answer");
    assertTrue(topic.needsApproval());
  }

  @Test
  void theHighestKeyIsAControlAndAnAcceptedRowIsNotChecked() throws IOException {
    List<String> live = IntStream.rangeClosed(10, 120).mapToObj(Integer::toString).toList();
    topic.save(live, List.of("121"));
    String blank = topic.blankTable();
    assertSays(topic.answer(1, filled(blank, live.subList(0, 110)::contains)), "such as 120");
    topic.answer(0, filled(blank, live::contains).replace(",delete,delete", ",accept,delete"));
    assertTrue(topic.needsApproval());
  }

  @Test
  void aControlThatWasDeletedMeanwhileDoesNotVoidTheTable() throws IOException {
    save();
    String blank = topic.blankTable();
    LIVE.forEach(key -> topic.log.append(key, null));
    topic.fetch();
    assertSays(topic.answer(0, filled(blank, key -> false)), "could not be checked");
  }

  @Test
  void aControlThatWasDeletedMeanwhileIsLeftOut() throws IOException {
    List<String> live = IntStream.rangeClosed(10, 120).mapToObj(Integer::toString).toList();
    topic.save(live, List.of("121"));
    String blank = topic.blankTable();
    topic.log.append("120", null);
    topic.fetch();
    assertQuiet(topic.answer(0, filled(blank, live.subList(0, 110)::contains)));
    assertFalse(topic.needsApproval());

    // Without any record of the key, the log no longer shows what has become of it.
    for (int broker = 1; broker <= 3; broker++) {
      topic.log.remove(broker, topic.log.endOffset() - 2);
      topic.log.remove(broker, topic.log.endOffset() - 1);
    }
    topic.log.append("10", "newer");
    topic.fetch();
    assertSays(
        topic.answer(0, filled(blank, live.subList(0, 110)::contains)),
        "may have deleted or created since");
    assertTrue(topic.needsApproval());
  }

  private static void assertQuiet(String said) {
    assertFalse(Pattern.compile("(?m)^(  \\S|For )").matcher(said).find(), said);
  }

  @Test
  void aKeyThatWasCreatedAgainContradictsNothingAndEachKeyHasItsRow() throws IOException {
    save();
    topic.editSaved("\"outdated\":false", "\"outdated\":true");
    assertSays(topic.decide(0), "A list that was read from the topic");
    topic.log.append("one", "created again");
    topic.fetch();
    assertQuiet(topic.answer(0, LIST.formatted("one")));
    assertFalse(topic.gate.passage.suggestsSecondCause());

    String said = topic.answer(0, LIST.formatted("one\ntwo"));
    assertSays(said, "it has 1 of the 1 key");
    assertSays(
        SavedTopic.changeFile(said),
        "a producer has written the key since",
        "foo,0,two,(no value),(undecided)");

    topic.log.append("one", null);
    topic.fetch();
    assertQuiet(topic.answer(0, LIST.formatted("one")));
  }

  @Test
  void oneRunNamesEachRefusalWithItsKeys() throws IOException {
    save();
    Path table = Files.writeString(folder.resolve("table.csv"), row("one", "maybe"));
    Path list = Files.writeString(folder.resolve("foo.txt"), "a\nb\nc\nEND\n");
    String said = topic.decide(1, "--answer=" + table, "--answer=" + list);
    assertSays(
        said, "does not decide this key", "d, e and f", "ahead of the topic", "fill in the table");
  }

  @Test
  void theSummaryOfACorrectionSaysWhatThisRunDoes() throws IOException {
    save();
    topic.gate.writes = KeyGate.Writes.NEEDED;
    topic.gate.include(
        "foo",
        0,
        11,
        Set.of(),
        1,
        plan(Set.of(1, 3), Set.of(1, 2, 3), Set.of(), RepairScope.Basis.LIKELY),
        new Route(Set.of(1, 3), Set.of(2), false, false));
    topic.gate.scope.remove("bar-0");
    topic.gate.rebuilt.put("foo-0", Set.of(2));
    topic.answer(0, oldTable("keep", "delete"));
    topic.decided();
    topic.log.append("one", VALUE);
    topic.fetch();
    assertSays(
        topic.add(oldTable("delete", "delete")),
        "1 tombstone",
        "no further replica is rebuilt, and the keys that still differ are written");
  }

  @Test
  void anIdMustFitItsKeyAndAStaleRowIsOnlyCounted() throws IOException {
    save();
    String table = filled(topic.blankTable(), LIVE::contains);
    assertSays(topic.answer(1, table.replace(",one,", ",two,")), "the row shows another key");
    assertSays(
        topic.answer(0, table.replace(",one,", ",uno,") + row("earlier", "keep")),
        "1 row is not used",
        "1 key of the table is no longer disputed");
    assertEquals(Map.of("two", "delete"), topic.decided());
    assertSays(topic.answer(1, row("earlier", "keep")), "--write-keys");
  }

  @Test
  void aListRefutesAProofAndOnlyATableOverrulesIt() throws IOException {
    save();
    topic.prove(1);
    assertSays(topic.answer(0, LIST.formatted("one")), "the list contradicts what the comparison");
    assertEquals(Map.of("two", "delete"), topic.decided());
    topic.add(row("one", "keep"));
    assertTrue(topic.needsApproval());
    assertEquals(Map.of("one", VALUE, "two", "delete"), topic.decided());
  }

  @Test
  void aBackupThatContradictsThePlanDecidesNothing() throws IOException {
    save();
    topic.prove(2);
    topic.editSaved("\"proven\":false", "\"proven\":true");
    assertSays(topic.decide(0), "the backup contradicts the plan");
    assertEquals(Map.of(), topic.decided());
  }

  @Test
  void aListDoesNotOverruleATableAndALaterListWithdrawsADeletion() throws IOException {
    save();
    topic.answer(0, row("one", "keep"));
    assertSays(topic.add(LIST.formatted("")), "the list contradicts the table");
    assertEquals(Map.of("two", "delete"), topic.decided());
    topic.add(LIST.formatted("one\nTWO"));
    assertEquals(Map.of("one", VALUE), topic.decided());
  }

  @Test
  void aListIsTestedInBothDirectionsAlsoOnAHotTopic() throws IOException {
    save();
    LIVE.forEach(key -> topic.log.append(key, "newer"));
    topic.fetch();
    assertSays(topic.answer(1, "a\nb\nEND\n"), "lacks 4 of 6 keys");
    assertSays(topic.answer(1, LIST.formatted("deleted")), "soft-deleted");
    assertQuiet(topic.answer(0, LIST.formatted("")));
    assertFalse(topic.needsApproval());
    assertSays(
        topic.answer(0, LIST.formatted(String.join("\n", "ghijklmnopqrstuvw".split("")))),
        "another table");
    assertTrue(topic.needsApproval());
  }

  @ParameterizedTest
  @ValueSource(strings = {"one,other", "other,one", "Desk, oak,one", "\"Desk,x\nx,one\n5\" nail,y"})
  void columnsThatDisagreeAndBrokenRowsDeleteNothing(String row) throws IOException {
    save();
    topic.answer(0, "a,a\nb,b\nc,c\nd,d\ne,e\nf,f\n" + row + "\nEND\n");
    assertEquals(Map.of("two", "delete"), topic.decided());
  }

  @Test
  void aListSaysNothingAboutAKeyOfAnotherShape() throws IOException {
    topic.save(LIVE, List.of("{\"id\":7}", "two"));
    topic.answer(0, LIST.formatted(""));
    assertEquals(Map.of("two", "delete"), topic.decided());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aKeyThatAListCannotDecideIsNotPutBack(boolean isInSameRun) throws IOException {
    topic.save(LIVE, List.of("one", "\0b\3"));
    topic.prove(1);
    topic.decide(0);
    String list = "--answer=" + Files.writeString(folder.resolve("foo.txt"), LIST.formatted("one"));

    String said;
    if (isInSameRun) {
      said = topic.decide(0, "--put-back-all", list);
    } else {
      topic.decide(0, "--put-back-all");
      said = topic.decide(0, list);
    }

    assertEquals(Map.of("one", VALUE), topic.decided());
    assertSays(said, "the list cannot show whether", "1 key is undecided");
    topic.decide(0, "--put-back-all");
    assertEquals(Map.of("one", VALUE), topic.decided());
    topic.add(row("\0b\3", "keep"));
    assertEquals(Map.of("one", VALUE, "\\x00b\\x03", VALUE), topic.decided());
  }

  @Test
  void theUndoOfAnAnswerRevivesAProvenDeletionOnlyWithAnApproval() throws IOException {
    save();
    Files.writeString(
        topic.saved,
        Files.readString(topic.saved).replaceFirst("\"proven\":false", "\"proven\":true"));
    topic.add(row("two", "delete"));
    assertEquals(Map.of("one", "delete", "two", "delete"), topic.decided());

    String said = topic.decide(0, "--put-back-all");

    assertSays(said, "For 1 key, the answer contradicts what the comparison has proven");
    assertTrue(topic.needsApproval());
  }

  @Test
  void theUndoOfARepairThatTheFilesHaveProvenNeedsAnApproval() throws IOException {
    save();
    Files.writeString(
        topic.saved, Files.readString(topic.saved).replace("\"proven\":false", "\"proven\":true"));
    topic.decide(0);
    assertEquals(Map.of("one", "delete", "two", "delete"), topic.decided());

    String said = topic.decide(0, "--put-back-all");

    assertSays(said, "For 2 keys, the answer contradicts what the comparison has proven");
    assertTrue(topic.needsApproval());
  }

  @Test
  void aStatementDeletesNoKeyThatAListCannotDecide() throws IOException {
    save();
    topic.editSaved("\"proven\":false", "\"proven\":true,\"stated\":true");
    topic.answer(0, LIST.formatted("ONE"));
    assertEquals(Map.of("two", "delete"), topic.decided());
  }

  @Test
  void aListMaySpellBinaryKeysAsTheTableDoes() throws IOException {
    topic.save(List.of("a", "\0a\1"), List.of("one", "\0b\1", "\0b\2", "\0b\13", "\0\0\0\7"));
    topic.answer(0, "a\n\\x00a\\x01\n\\x00b\\x01\n\\x00b\\x0b\n\\x00\\x00\\x00\\x07\nEND\n");
    assertEquals(
        Map.of("one", "delete", "\\x00b\\x01", VALUE, "\\x00b\\x02", "delete"), topic.decided());

    assertSays(topic.answer(0, "a\nEND\n"), "cannot decide 4 keys");
    assertEquals(Map.of("one", "delete"), topic.decided());
  }

  @Test
  void anEscapeDecidesNothingIfATextKeyHasOneToo() throws IOException {
    topic.save(List.of("a", "\0a\1"), List.of("one", "\0b\1", "\\x00b\\x01"));
    topic.answer(0, "a\n\\x00a\\x01\n\\x00b\\x01\nEND\n");
    assertEquals(Map.of("one", "delete"), topic.decided());
  }

  @Test
  void anOutdatedValueIsWrittenOnlyIfItIsChosen() throws IOException {
    save();
    topic.editSaved("\"outdated\":false", "\"outdated\":true");
    topic.answer(0, LIST.formatted("one\ntwo"));
    topic.add(row("one", "keep"));
    assertEquals(Map.of(), topic.decided());
    assertEquals("foo-0\tone\nfoo-0\ttwo\n", Files.readString(folder.resolve("saved.resend.txt")));
    topic.log.append("two", "sent again");
    topic.fetch();
    topic.add(row("one", "delete"));
    assertTrue(topic.gate.passage.suggestsSecondCause());
    assertFalse(topic.add(row("one", "keep 1")).contains("undecided"));
    assertEquals(Map.of("one", VALUE), topic.decided());
  }

  @Test
  void aValueThatCompactionMayHaveDeletedIsRefusedButATombstoneIsNot() throws IOException {
    save();
    topic.log.remove(2, 1);
    topic.log.skipOffset();
    topic.log.append("a", "newer");
    topic.fetch();
    assertSays(topic.answer(1, row("one", "keep")), "was compacted after");
    topic.answer(0, row("one", "delete"));
    assertEquals(Map.of("one", "delete"), topic.decided());
    assertSays(topic.decide(0, "--put-back=one"), "cannot show whether the key was deleted");
    assertTrue(topic.needsApproval());
  }

  @Test
  void aValueThatWasPurgedSinceIsNotWrittenWithoutApproval() throws IOException {
    topic.log.append("one", "older");
    save();
    topic.prove(1);
    topic.editSaved("\"proven\":true", "\"proven\":false");
    topic.decide(0);
    assertFalse(topic.needsApproval());

    Files.delete(folder.resolve("store"));
    topic.startCopiesAt(2);
    assertSays(topic.decide(0), "retention or DeleteRecords has removed");
    assertTrue(topic.needsApproval());
  }

  @Test
  void aTopicThatHasGrownIsFlaggedOrRefused() throws IOException {
    save();
    topic.gate.include("foo", 0, 11, Set.of(1), 50, null, null);
    assertSays(topic.decide(0), "not all where Kafka's default partitioner puts them");
    assertTrue(topic.needsApproval());
    topic.gate.include("foo", 0, 11, Set.of(1), 60, null, null);
    assertSays(topic.decide(1), "has changed from 50 to 60");
  }

  @Test
  void withoutTheJournalARecordThatMayBeOursStopsTheRun() throws IOException {
    save();
    topic.prove(1);
    String journal = "--journal=" + folder.resolve("journal");
    topic.log.append("one", null);
    topic.fetch();
    topic.decide(0, journal);
    assertSays(topic.decide(1, journal, "--put-back=one"), "the journal of that run");
    topic.log.append("two", "a producer's");
    topic.log.append("two", null);
    topic.fetch();
    assertSays(topic.decide(1, journal), "key two");
  }

  @Test
  void aWorkbookOfLibreOfficeIsReadWithTheResultsOfItsLookups() throws IOException {
    topic.save(List.of("1", "2", "3", "4", "5", "6"), List.of("17", "18", "007", "größe", "=1+1"));

    assertSays(
        topic.decide(0, "--answer=" + Golden.RESOURCES.resolve("remedy/looked-up.xlsx")),
        "right about 5 live",
        "could not be checked for 3 keys");
    assertEquals(
        Map.of(
            "17",
            VALUE,
            "18",
            "delete",
            "007",
            VALUE,
            "gr\\xC3\\xB6\\xC3\\x9Fe",
            VALUE,
            "=1+1",
            "delete"),
        topic.decided());
  }

  @Test
  void theTableOfLogDirsAloneIsThatOfTheScript() throws IOException {
    save();
    assertEquals(
        topic.blankTable(),
        topic
            .tableOfLogDirs()
            .replace(" (the key may exist but this value is outdated or was aborted)", ""));
  }

  private static RepairScope plan(
      Set<Integer> sources, Set<Integer> eligible, Set<Integer> faulty, RepairScope.Basis basis) {
    return new RepairScope(
        sources,
        eligible,
        faulty,
        true,
        basis,
        Optional.empty(),
        List.of(),
        Optional.empty(),
        false,
        false);
  }

  private String checkTombstones(int status, Ruling.Ground chosenBy) throws IOException {
    PartitionState led = new PartitionState(2, List.of(2), List.of(2), List.of(), false);
    TopicState foo =
        new TopicState(
            "id", Map.of(new TopicPartition("foo", 0), led), Map.of(), Map.of(), Set.of());
    Copies backup = FreshCopies.in(new EvidenceView(), topic.gate.copies);
    return GateRun.said(
        status,
        out ->
            new TombstoneCheck(chosenBy, Map.of("foo", foo), Map.of(), out)
                .run(
                    folder.resolve("rows"),
                    backup,
                    topic.gate.copies,
                    true,
                    folder.resolve("released")));
  }
}
