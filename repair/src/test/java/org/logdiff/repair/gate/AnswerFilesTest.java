package org.logdiff.repair.gate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.logdiff.repair.gate.SavedTopic.assertSays;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.advice.repair.DisputedKey;
import org.logdiff.cli.row.Escaped;
import org.logdiff.format.Bytes;

/** The table, the lists and the checks, on files that logdiff itself has saved. */
class AnswerFilesTest {
  private static final String VALUE = "=1+1;=2";
  private static final Map<String, String> DECIDED = Map.of("007", VALUE, "gone", "delete");

  @TempDir Path folder;
  private SavedTopic topic;

  @BeforeEach
  void start() throws IOException {
    topic = new SavedTopic(folder);
  }

  @AfterEach
  void stop() throws IOException {
    topic.close();
  }

  private void save() throws IOException {
    topic.save(List.of("a", "z", "m"), List.of("007", "gone"));
  }

  private static String id(String key) {
    return DisputedKey.idOf("foo", 0, Bytes.ofUtf8(key));
  }

  @Test
  void theTableHasOnlyTextAndIsReadAsPeopleSaveIt() throws IOException {
    save();
    String blank = topic.blankTable();
    assertSays(blank, id("007") + ",,delete,foo,0,\"=\"\"007\"\"\",'=1+1;'=2,keep 0,on broker 2");
    assertSays(topic.answer(0, blank), "answers for 0 keys", "2 keys are undecided");
    String filled =
        blank
            .substring(1)
            .replace(id("007") + ",", id("007") + ", Keep")
            .replace(",,delete", ",accept,delete")
            .replace("\"=\"\"007\"\"\"", "7");
    for (byte[] form :
        List.of(
            filled.getBytes(UTF_8),
            ("sep=;\nSchlüssel\n;;\n" + filled.replace(',', ';') + "Total;;2").getBytes(ISO_8859_1),
            filled.replace(',', '\t').getBytes(StandardCharsets.UTF_16),
            filled.replace("\n", "").replaceAll("[^,\r]+", "\"$0\"").getBytes(UTF_8),
            "Decision,ID\ndelete,%s\nkeep\u00a00,%s"
                .formatted(id("gone"), id("007"))
                .getBytes(UTF_8))) {
      topic.answer(0, "table.csv", form);
      assertEquals(DECIDED, topic.decided());
    }
    String start = "id,decision\n" + id("gone") + ",delete\n";
    assertSays(topic.answer(1, start + id("007") + ",yes"), "line 3", "delete, keep 0, accept");
    assertSays(topic.answer(1, start + id("007") + ",accept"), "line 3", "no proposal");
    assertSays(topic.answer(1, start + "k17,keep"), "line 3", "has the id");
    assertSays(topic.answer(1, start + id("gone") + ",keep"), "line 3", "line 2 has another");
    assertSays(topic.answer(1, start + id("007") + ",\"ke"), "line 3", "cut short");
    assertSays(topic.answer(1, id("007") + ",keep"), "needs its head");
    assertSays(topic.answer(1, "PK\3\4"), "save it as CSV");
  }

  @Test
  void aListIsReadInManyFormsAndRefusedIfItLacksUndisputedKeys() throws IOException {
    save();
    topic.log.append("created-since", "value");
    topic.fetch();
    for (String list :
        List.of(
            "\uFEFFa\r\nz\r\n\r\nm\r\n007\r\nEND",
            "name;id\nx;\"a\"\ngone;z\n\"two\nlines\";m\nx;007\nEND;\n",
            " id\n----\n 007\n a\n m\n z\n(4 rows)\n",
            "0x61\n0x7A\n0x303037\n0x6d\n",
            "topic,key\nfoo,a\nfoo,z\nbaz,gone\nfoo,007\nfoo,m\n")) {
      assertSays(topic.answer(0, list), "checked against 3 live");
      assertEquals(DECIDED, topic.decided(), list);
    }
    for (String list : List.of("", "id\n", "A\nZ\nM\n", "order-1\n")) {
      assertSays(
          topic.answer(1, list), "empty, of another topic or in another spelling", "as in: a");
    }
    assertSays(topic.answer(1, "a\nz\n"), "lacks 1 of 3 keys", "such as m");
    assertSays(
        topic.answer(1, "export.txt", "a\nz\nm\n".getBytes(UTF_8)), "names no topic", "bar, foo");

    topic.log.append("m", null);
    topic.fetch();
    assertSays(topic.answer(0, "a\nz\n"), "checked against 2 live");
  }

  @Test
  void aListDeletesNoKeyThatItMayHaveLostOrChanged() throws IOException {
    topic.save(
        List.of("a", "m"),
        List.of("007", "Case", "größe", " padded", "1234567890123456789", "gone", "zebra"));
    String list = "7\n1.23457E+18\na\n\033[31mcase\033[0m\ngr??e\nm\n";
    assertSays(
        topic.answer(0, list),
        "4 keys that it may have in another",
        "1 key with characters outside ASCII",
        "1 key that a cut");
    assertEquals(Map.of("gone", "delete"), topic.decided());
    topic.answer(0, "m\na\ngone\nzeb");
    assertEquals(Map.of("gone", VALUE), topic.decided());
    topic.answer(0, list + "END\n");
    assertEquals(Map.of("gone", "delete", "zebra", "delete"), topic.decided());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aListMayHaveTheDecodedKeys(boolean isLong) throws IOException {
    List<String> keys =
        IntStream.rangeClosed(1, 4)
            .mapToObj(each ->
                isLong
                    ? "\0".repeat(7) + (char) each
                    : "{\"schema\":{\"type\":\"struct\"},\"payload\":{\"id\":" + each + "}}")
            .toList();
    topic.save(List.of(keys.get(0), keys.get(3)), keys.subList(1, 3));
    assertSays(topic.blankTable(), isLong ? ",2," : "\"\"id\"\":2");
    assertSays(topic.answer(0, "id\n1\n2\n4\n"), "It has 1 of the disputed keys, and lacks 1");
    assertEquals(VALUE, topic.decided().get(Escaped.of(keys.get(1).getBytes(UTF_8))));
    topic.answer(isLong ? 1 : 0, "{ \"id\": 1 }\n{ \"id\": 4 }\n");
  }

  @Test
  void competingValuesNeedAnOffsetAndAStuckReplicaFailsTheVerification() throws IOException {
    topic.log.append("order", "old");
    topic.log.appendInTransaction(7, "order", "new", 2);
    topic.log.skipOffset();
    save();
    topic.check(0);
    assertSays(topic.answer(0, "a\nz\nm\norder\n"), "cannot choose between several values");
    assertSays(topic.blankTable(), "new,keep 1,on broker 2 (in an open transaction)", "old,keep 0");
    String row = "id,decision\n" + id("order");
    assertSays(topic.answer(1, row + ",keep 9"), "keep 1, keep 0");
    assertSays(topic.decide(1, "--put-back=order"), id("order") + "@1");
    topic.decide(0, "--put-back=order@1");
    assertEquals(Map.of("order", "new"), topic.decided());
    topic.answer(0, row + ",keep 0");
    assertEquals(Map.of("order", "old"), topic.decided());
    assertSays(verify(1), "broker 2 needs a rebuild");
  }

  @Test
  void aPlainKeepOfSeveralValuesLeavesOnlyThatKeyUndecided() throws IOException {
    topic.log.append("order", "old");
    topic.log.appendInTransaction(7, "order", "new", 2);
    topic.log.skipOffset();
    topic.save(List.of("last"), List.of("gone"));
    String row = "id,decision\n" + id("gone") + ",delete\n" + id("order");
    topic.answer(0, row + ",delete");
    assertSays(
        topic.add(row + ",keep"), "cannot choose between several values", "1 key is undecided");
    assertEquals(Map.of("gone", "delete"), topic.decided());
    topic.add(row + ",keep 0");
    topic.add(row + ",keep");
    assertEquals(Map.of("gone", "delete", "order", "old"), topic.decided());

    String keeps =
        "--answer=" + Files.writeString(topic.saved.resolveSibling("keeps"), row + ",keep");
    String deletes =
        "--answer=" + Files.writeString(topic.saved.resolveSibling("deletes"), row + ",delete");
    assertSays(topic.decide(1, keeps, deletes), "has another decision");
    assertSays(topic.decide(1, deletes, keeps), "has another decision");
  }

  @Test
  void theVerificationReadsEveryReplica() throws IOException {
    save();
    topic.answer(0, "a\nz\n007\nm\n");
    topic.log.append("007", VALUE, 1, 2);
    topic.log.appendInTransaction(7, "gone", null);
    topic.log.appendMarker(7, false);
    assertSays(
        verify(1),
        "broker 3 does not serve what was decided for 007",
        "broker 2 does not serve what was decided for gone");
    topic.log.append("007", VALUE);
    topic.log.append("gone", "created again");
    assertSays(verify(0), "decided for 1 key, and a newer record for 1 key");
  }

  private String verify(int status) throws IOException {
    topic.fetch();
    return topic.gate.verify(status);
  }

  @Test
  void aSavedFileWithTheRightNumberOfLinesCanStillBeRefused() throws IOException {
    topic.log.appendInTransaction(7, "committed", "its value", 2);
    topic.log.appendMarker(7, true);
    topic.log.skipOffset();
    save();
    topic.check(0);
    String whole = Files.readString(topic.saved);
    Files.writeString(topic.saved, whole.replace("{\"text\":\"its value\"}", "null"));
    assertSays(topic.check(1), "no replica has a value");
    Files.writeString(topic.saved, whole.replace("its value", "another"));
    assertSays(topic.check(1), "lacks a value that the backup has, for 1 key of foo-0");
    Files.writeString(topic.saved, whole.replace("\"gone\"", "\"007\""));
    assertSays(topic.check(1), "an earlier line has the same key");
  }

  @Test
  void oldFilesOpenHeadersAreKeptAndInternalTopicsGetNoRow() throws IOException {
    String old =
        """
        {"topic":"foo","partition":0,"key":{"base64":"AP8="},"replicas":[\
        {"replica":"kafka1","offset":2,"timestampMs":17,"value":{"text":"100"}},\
        {"replica":"kafka2","offset":null,"timestampMs":null,"value":null}]}
        """;
    topic.gate.include("foo", 0, 9);
    topic.log.append("another", "key");
    topic.fetch();
    Files.writeString(topic.saved, old + old.replace("foo", "__consumer_offsets"));
    assertSays(topic.decide(0, "--put-back=0x00ff"), "has no headers");
    Path rows = folder.resolve("decided");
    assertEquals("foo\t0\t3\t-\t\\x00\\xFF\t17\tMTAw\twrite\n", Files.readString(rows));

    String headers = "17,\"headers\":[{\"key\":{\"text\":\"h\"},\"value\":null}]";
    Files.writeString(topic.saved, Files.readString(topic.saved).replace("17", headers));
    topic.decide(0);
    assertEquals("foo\t0\t3\taA==:-\t\\x00\\xFF\t17\tMTAw\twrite\n", Files.readString(rows));
  }
}
