package org.logdiff.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.Host.SERVER;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.cli.row.Escaped;
import org.logdiff.repair.Host.Run;
import org.logdiff.repair.ModelCluster.Answer;
import org.logdiff.samples.Effort;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * Broker 2 has values that the others lack, and nothing proves why. The real program writes the
 * script, makes its backup and saves its values, against a mock that has the records.
 */
@Tag(Effort.SLOW)
class DisputedValuesScriptTest {
  private static final String QUESTION = "Type none";
  private static final String CONFIRMATION = "Type yes";
  private static final String BY_HAND = "Type the path";
  private static final String SAVING = "logdiff compare .*--disputed-keys";
  private static final String REBUILD = "reassign 1,3";
  private static final Map<String, String> VALUES =
      Map.of("größe \\ 'x' $(y)", "a", "second", "b", "third", "c");

  @TempDir Path directory;

  private final ModelCluster cluster = new ModelCluster();
  private final ModelCluster.Topic foo = cluster.topic("foo");
  private final List<String> optionsOfSaving = new ArrayList<>();
  private ProtocolMock brokers;
  private ProtocolMock.Topic topic;
  private ProtocolMock.Partition log;
  private Host tools;
  private Path backups;

  @BeforeEach
  void loseTombstones() throws Exception {
    brokers = new ProtocolMock(ModelCluster.ID, 3);
    topic = brokers.createTopic("foo", 1);
    log = topic.partitions().get(0);
    log.reassign(foo.replicas);
    log.elect(2);
    log.append("everywhere", "kept");
    new TreeMap<>(VALUES).forEach((key, value) -> log.append(key, value, 2));
    log.leaveEmptyBatches(2, 1, 1 + VALUES.size(), 1, 3);
    VALUES.forEach((key, value) -> log.skipOffset());
    log.append("later", "kept");
    cluster.mirror("foo", log);
    cluster.logdiff = this::runLogdiff;
    cluster.leaders.afterAppend =
        (name, message) ->
            log.append(
                new String(Escaped.bytes(message.key()), UTF_8),
                message.value() == null ? null : new String(message.value(), UTF_8));
    tools = new Host(directory, cluster);
    backups = Files.createDirectory(directory.resolve("the backups"));
    tools.environment.put("BACKUP_DIR", backups.toString());
    writeScript();
  }

  @AfterEach
  void stopBrokers() throws IOException {
    brokers.close();
  }

  @Test
  void afterNoneItRebuildsAndHasAskedNothingElse() throws Exception {
    String before = cluster.state();
    Run run =
        execute("none\n")
            .ends(0, "has decided no key of foo-0", "is carried out")
            .never(CONFIRMATION);
    assertEquals(List.of(), cluster.leaders.sent);
    assertEquals(1, Pattern.compile("(?m)Type .*:$").matcher(run.said()).results().count());
    assertTrue(run.said().contains("    foo-0: größe \\ 'x' $(y)\n"), run.said());
    assertTrue(cluster.changes.contains(REBUILD));
    assertEquals(VALUES, saved());
    assertEquals(before, cluster.state());

    int changes = cluster.changes.size();
    execute("").ends(0, "is carried out").never(QUESTION);
    assertEquals(changes, cluster.changes.size());
    assertEquals(2, calls("logdiff collect --whole")); // for the look and for the proof
  }

  @Test
  void everyOtherAnswerStopsItAndIsAskedForAgain() throws Exception {
    for (String typed : List.of("", "yes\nnone\n")) {
      execute(typed).ends(1, QUESTION, "without the answer", "Compaction is still paused");
    }
    assertEquals(2, foo.leader);
    execute("some\n").ends(1, "until each key is decided").never("has hidden live keys");
    assertEquals(2, foo.leader);
    execute("").ends(1, QUESTION).never("Move the leadership");
    assertEquals(2, foo.leader);
    assertEquals(List.of(), cluster.leaders.sent);
    assertFalse(cluster.changes.contains(REBUILD));
    assertEquals(VALUES, saved());
    assertEquals(1, calls("logdiff collect --whole")); // to save the keys
  }

  @Test
  void afterSomeTheNextScriptEndsTheRepair() throws Exception {
    String before = cluster.state();
    execute("some\n").ends(1);
    saved().forEach(log::append);
    writeScript();
    execute("").ends(0, "Undoing the changes of earlier rounds").never("Type ");
    assertFalse(cluster.changes.contains(REBUILD));
    assertEquals(before, cluster.state());
  }

  @ParameterizedTest
  @ValueSource(strings = {"1 2 3 --plan-script OUT", "1 2 3 --disputed-keys=OUT", "risk 1 2 3"})
  void theCommandThatThePlanPrintsSavesTheValuesAndNothingElse(String command) throws Exception {
    logdiff(
        List.of("collect", "--whole", "--bootstrap-server", SERVER, "--to", directory + "/copies"));
    Path out = directory.resolve("out");
    String plan = onCopies(command.replace("OUT", out.toString()) + " --plan");
    Files.deleteIfExists(out);
    Matcher printed = Pattern.compile("logdiff (.*disputed-values.jsonl.*)").matcher(plan);
    assertTrue(printed.find(), plan);
    Path file = directory.resolve("values");
    onCopies(
        printed
            .group(1)
            .replace("disputed-values.jsonl", file.toString())
            .replace("write-keys.sh", directory.resolve("write-keys.sh").toString()));

    assertEquals(VALUES.size(), Files.readAllLines(file).size());
    assertFalse(Files.exists(out));
  }

  /** A digit stands for a broker's log dir. */
  private String onCopies(String command) {
    return logdiff(
            Stream.of(command.split(" "))
                .map(word -> word.matches("\\d") ? directory + "/copies/broker-" + word : word)
                .toList())
        .out();
  }

  @Test
  void aDryRunShowsTheKeysAndSavesNothing() throws Exception {
    log.append("größer", "proves that a list has kept the letters of a disputed key");
    writeScript();
    tools.run("script", "").ends(0, "    foo-0: third");
    tools
        .run("script", "none\n", SERVER)
        .ends(0, "    foo-0: third", "It would write the keys", "ask for the decisions");
    assertEquals(List.of(), cluster.changes);
    assertEquals(0, calls("logdiff"));
    String live = "everywhere\nlater\ngrößer\n";
    Path list = Files.writeString(tools.file("list"), live + "END\n");
    tools
        .run("script", "", "--decisions", list.toString(), SERVER)
        .ends(0, "second: consumers get the value of offset 2 today");
    Files.writeString(list, live + "SECOND\nEND\n");
    tools
        .run("script", "", "--decisions", list.toString(), SERVER)
        .ends(1, "would stop here: the answer leaves keys undecided")
        .never("Add --execute");
    execute("").ends(1, QUESTION);
  }

  @Test
  void theValuesAreSavedEvenIfTheBackupProvesTheCause() throws Exception {
    optionsOfSaving.addAll(List.of("--away", "2", "--no-unclean-election"));
    execute("").ends(0, "It rests on your statement", "is carried out");
    assertEquals(VALUES, saved());
  }

  /** Consumers of broker 2 do not get the last key, although all replicas have its value. */
  @Test
  void aKeyBehindAStuckLsoIsNoGapInTheList() throws Exception {
    log.appendInTransaction(7, "in-transaction", "value");
    log.appendMarker(7, true, 1, 3);
    log.append("behind", "value");
    writeScript();
    execute("none\n").ends(0, "is carried out");
    assertTrue(saved().entrySet().containsAll(VALUES.entrySet()));
  }

  @Test
  void aKeyThatWasWrittenMeanwhileIsLeftOutOfTheQuestion() throws Exception {
    log.append("third", "new");
    execute("none\n").ends(0, "    foo-0: second", "is carried out").never("foo-0: third");
    assertEquals(Map.of("größe \\ 'x' $(y)", "a", "second", "b"), saved());
  }

  @Test
  void itDoesNotAskIfAllKeysWereWrittenMeanwhile() throws Exception {
    VALUES.forEach(log::append);
    execute("none\n").ends(0, "Nothing is left to repair").never(QUESTION);
    assertFalse(cluster.changes.contains(REBUILD));
  }

  @ParameterizedTest
  @ValueSource(strings = {"(?s)[^\n]*\n$", "(?s).{3}$"})
  void aListThatIsShortStopsItBeforeTheQuestion(String cut) throws Exception {
    cluster.edits.put(
        SAVING,
        answer -> {
          editSaved(text -> text.replaceFirst(cut, ""));
          return answer;
        });
    execute("none\n").ends(1, "could not write all", "so nothing is rebuilt").never(QUESTION);
    assertFalse(cluster.changes.contains(REBUILD));
  }

  @Test
  void aSaveThatFailsOrIsIncompleteStopsItBeforeTheQuestion() throws Exception {
    for (Answer failure :
        List.of(
            new Answer(2, "", "No space left on device\n"),
            new Answer(1, "", "--disputed-keys: the list may be incomplete: damage\n"))) {
      cluster.edits.put(SAVING, written -> failure);
      execute("none\n").ends(1, failure.err(), "could not write all").never(QUESTION);
    }
    cluster.edits.clear();
    cluster.refusedOnce.put(SAVING, Answer.failed("OutOfMemoryError"));
    execute("none\n").ends(1, "could not write all").never(QUESTION);
    assertFalse(cluster.changes.contains(REBUILD));
    execute("none\n").ends(0, "is carried out");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFileThatIsGoneOrChangedIsWrittenAgainBeforeTheRebuild(boolean isGone) throws Exception {
    Run run =
        tools.answerLater(
            "script",
            () -> {
              if (isGone) {
                Files.delete(savedFile());
              } else {
                editSaved(text -> text.replace("\"b\"", "\"x\""));
              }
              return "none\n";
            },
            "--execute",
            SERVER);
    run.ends(1, "is gone or has changed, so the rebuild does not begin");
    assertFalse(cluster.changes.contains(REBUILD));
    execute("").ends(0, "written again from its backup", "is carried out").never(QUESTION);
    assertEquals(VALUES, saved());
    assertEquals(isGone ? 0 : 1, files(".*\\.changed\\..*").size());
  }

  @Test
  void aFileThatIsGoneAfterTheRebuildKeepsTheValuesOfTheRebuiltReplica() throws Exception {
    cluster.refusals.put("logdiff compare .*--require", new Answer(2, "", ""));
    execute("none\n").ends(1, "could not show that the replicas are consistent");
    Files.delete(savedFile());
    execute("").ends(1, "written again from its backup");
    assertEquals(VALUES, saved());

    Files.delete(savedFile());
    Files.move(files("broker-2").get(0), directory.resolve("taken away"));
    cluster.refusals.clear();
    execute("").ends(0, "Decide the keys by the earlier file").never("from its backup");
  }

  @Test
  void withoutAWholeBackupItCountsTheKeysOfAFileThatWasSavedByHand() throws Exception {
    cluster.edits.put("logdiff collect", _ -> Answer.failed("broker 3 is down"));
    Path file = saveByHand();
    Files.write(tools.file("short"), Files.readAllLines(file).subList(0, 2));
    execute("yes\nyes\nnone\n").ends(1, BY_HAND, "without the file").never(QUESTION);
    execute(tools.file("short") + "\nnone\n")
        .ends(1, "only 2 of the 3 keys of foo-0")
        .never(QUESTION);
    execute(file + "\n").ends(1, QUESTION);
    Files.move(file, tools.file("moved"));
    execute("none\n").ends(1, "is gone or has changed", BY_HAND);
    assertFalse(cluster.changes.contains(REBUILD));
    cluster.events.put(cluster.changes.size() + 1, cluster.edits::clear);
    execute(tools.file("moved") + "\nnone\n").ends(0, "is carried out");
  }

  @Test
  void aStoppedBrokerKeepsItsDirectoryUntilTheValuesAreSavedAndTheOwnersHaveAnswered()
      throws Exception {
    Path file = saveByHand();
    String fetched = directory.resolve("fetched").toString();
    log.elect(1);
    log.setIsr(1, 3);
    logdiff(List.of("collect", "--whole", "--bootstrap-server", SERVER, "--to", fetched));
    FetchedCopies.stopCleanly(Path.of(fetched, "broker-2"), log.endOffset());
    writeScript(fetched);
    brokers.stop(2);
    foo.leader = 1;
    foo.isr.remove(2);
    cluster.stopped.add(2);
    String move = "move these directories";
    execute("yes\n").ends(1, BY_HAND).never(move);
    execute(file + "\nsome\n").ends(1, "nothing is rebuilt").never(move);
    execute("none\nyes\n").ends(1, move);
    assertEquals(List.of("configure foo"), cluster.changes);
  }

  /** Two missed tombstones are no more likely than one unclean election. */
  @Test
  void aValueThatOneReplicaLacksIsRemovedOnlyAfterTheAnswerForItsKey() throws Exception {
    brokers.deleteTopic("foo");
    topic = brokers.createTopic("foo", 1);
    log = topic.partitions().get(0);
    log.reassign(foo.replicas);
    log.elect(2);
    cluster.mirror("foo", log);
    log.append("disputed", "value", 2, 3);
    log.skipOffset();
    log.append("later", "kept");
    writeScript();
    execute("none\n").ends(1, BY_HAND).never(QUESTION);
    assertEquals(List.of("configure foo"), cluster.changes);
    Path table = files(".*\\.csv").get(0);
    Files.writeString(
        table,
        Files.readString(table)
            .replace(",,,foo,0,disputed", ",delete,,foo,0,disputed")
            .replace(",,,foo,0,later", ",keep,,foo,0,later"));
    execute(table + "\napprove\n").ends(0, "is carried out");
    assertEquals(
        "[reassign 1,2,3, elect, reassign 1,3, reassign 1,2,3, reassign 1,2, reassign 1,2,3]",
        cluster.changes.subList(1, 7).toString());
  }

  @Test
  void aTableEndsWithTheRightDataAndNeedsNoRebuild() throws Exception {
    String before = cluster.state();
    execute("").ends(1, "3 keys are undecided");
    Path table = files(".*\\.csv").get(0);
    String blank = Files.readString(table);
    Files.writeString(table, blank.replaceFirst(",,(.*second)", ",keep 2,$1"));
    execute(table + "\n").ends(1, "contradicts the likelier history", "2 keys are undecided");

    Files.writeString(table, Files.readString(table).replace(",,delete", ",accept,delete"));
    tools
        .run("script", "", "--decisions", table.toString(), SERVER)
        .ends(0, "It would write 1 value and 2 deletions", "--approve");
    execute(table + "\nyes\n").ends(1, "This yes came before the question", "is not approved");
    assertEquals(List.of(), cluster.leaders.sent);
    execute("approve\n")
        .ends(0, "2 deletions written", "serves what was decided for 3 keys", "is carried out");
    assertFalse(cluster.changes.contains(REBUILD));
    assertEquals(before, cluster.state());
    assertEquals(0, logdiff(List.of("--bootstrap-server", SERVER)).status());
    assertEquals(List.of(), files("copies|logdiff-.*tmp.*"));
  }

  @Test
  void compactionStaysPausedIfAReplicaLacksTheWrittenKeys() throws Exception {
    cluster.leaders.afterAppend = (name, message) -> log.append("another", "key");
    execute("").ends(1);
    Path table = files(".*\\.csv").get(0);
    Files.writeString(
        table,
        Files.readString(table)
            .replaceFirst(",,(.*third)", ",keep 3,$1")
            .replace(",,delete", ",accept,delete"));
    execute(table + "\napprove\n").ends(1, "has failed for 3 of 3 keys", "still paused");
  }

  @Test
  void afterNoneOneStepPutsAValueBack() throws Exception {
    IntStream.range(0, 4).forEach(each -> log.append("more-" + each, "value " + each, 2));
    IntStream.range(0, 4).forEach(each -> log.skipOffset());
    log.append("last", "kept");
    writeScript();
    cluster.denied.add("WRITE foo");
    String said = execute("none\n").ends(0, "nobody checked 3 of the 7 keys").said();
    assertTrue(said.contains(" --put-back KEY " + SERVER + "\n"), said);
    cluster.denied.clear();
    tools
        .run("script", "", "--execute", "--put-back", "more-1", SERVER)
        .ends(0, "serves what was decided for 1 key.");
    assertEquals(Map.of("more-1", "value 1"), cluster.leaders.store("foo"));
    assertEquals(1, cluster.leaders.sent.size());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "yes\nno\n", "approve\n", "write\n", "yes at the question"})
  void afterAProvenLossTheKeysAreOnlyOffered(String typed) throws Exception {
    boolean isLate = typed.equals("yes at the question");
    boolean isAccepted = isLate || typed.equals("write\n");
    logdiff(
        List.of(
            "--bootstrap-server",
            SERVER,
            "--away",
            "2",
            "--no-unclean-election",
            "--plan-script",
            tools.file("script").toString()));
    Run run =
        isLate ? tools.answerLater("script", () -> "yes\n", "--execute", SERVER) : execute(typed);
    run.ends(0, "as new events", "is carried out");
    assertTrue(
        run.said().matches("(?s).*3 tombstones.*\\.change-\\w+\\.csv\nAnswer yes.*"), run.said());
    assertTrue(cluster.changes.contains(REBUILD));
    if (!isAccepted) {
      run.ends(0, "--write-keys");
      assertEquals(List.of(), cluster.leaders.sent);
      run = tools.run("script", "", "--execute", "--write-keys", savedFile().toString(), SERVER);
    }
    run.ends(0, "3 deletions written", "serves what was decided for 3 keys");
  }

  @Test
  void theCheckOfAnAnswerForbidsARebuildFromAReplicaThatItRefutes() throws Exception {
    execute("").ends(1, "3 keys are undecided");
    Path table = files(".*\\.csv").get(0);
    String blank = Files.readString(table);
    String[] check = {
      "--write-keys", savedFile().toString(), "--decisions", table.toString(), SERVER
    };

    // Only a write needs all replicas, and the wrong one may have to stay stopped.
    foo.isr.remove(2);
    Files.writeString(table, blank.replace(",,delete", ",delete,delete"));
    tools.run("script", "", check).ends(0, "No key can be written until").never("DO NOT REBUILD");

    Files.writeString(
        table,
        blank.replaceFirst(",,(.*second)", ",keep 2,$1").replace(",,delete", ",delete,delete"));
    tools.run("script", "", check).ends(1, "DO NOT REBUILD foo-0", "--execute --decisions ");
  }

  /** In topic bar each replica has a value that another lacks, so no sample decides it. */
  @Test
  void afterNoneTheOtherPartitionsWaitForTheirTable() throws Exception {
    ProtocolMock.Topic bar = brokers.createTopic("bar", 1);
    cluster.topic("bar").id = bar.id().toString();
    ProtocolMock.Partition other = bar.partitions().get(0);
    cluster.mirror("bar", other);
    other.append("first", "kept");
    other.append("here", "a", 2);
    other.append("there", "b", 1, 3);
    IntStream.range(0, 2).forEach(each -> other.skipOffset());
    other.append("last", "kept");
    cluster.leaders.skipTo("bar", other.endOffset());
    cluster.leaders.afterAppend = (name, message) -> other.append(message.key(), null);
    writeScript();
    String before = cluster.state();
    execute("none\n").ends(1, "Left out: the repair of bar-0", "the logs grow: bar.");
    assertEquals(1, Collections.frequency(cluster.changes, REBUILD));
    Files.writeString(tools.file("list"), "first\nlast\nEND\n");
    execute(tools.file("list") + "\napprove\n")
        .ends(0, "2 deletions written to bar-0", "is carried out");
    assertEquals(1, Collections.frequency(cluster.changes, REBUILD));
    assertEquals(2, cluster.leaders.sent.size());
    assertEquals(before, cluster.state());
  }

  @Test
  void anInternalTopicIsRebuiltOnlyIfNoGroupNeedsItsEntriesAndIsNeverWritten() throws Exception {
    brokers.deleteTopic("foo");
    ProtocolMock.Topic offsets = brokers.createTopic("__consumer_offsets", 1);
    cluster.topic("__consumer_offsets").id = offsets.id().toString();
    ProtocolMock.Partition entries = offsets.partitions().get(0);
    entries.reassign(foo.replicas);
    entries.elect(2);
    cluster.mirror("__consumer_offsets", entries);
    String key = "\0\1\0\7%s\0\3foo\0\0\0\0";
    String commit = "\0\3" + "\0".repeat(22);
    entries.append(key.formatted("billing"), commit, 2);
    entries.skipOffset();
    entries.append(key.formatted("another"), commit);
    writeScript();
    execute("some\n")
        .ends(
            1, "    group billing", "Left out: the repair of __consumer_offsets-0", "still paused");
    assertFalse(cluster.changes.contains(REBUILD));
    String change = Files.readString(files("rebuild.*csv").get(0));
    assertTrue(change.matches("(?s).*billing.*none of these entries is in use.*"), change);
    execute("none\n")
        .ends(0, "broker 2 is saved in", "--reset-offsets", "is carried out")
        .never("--put-back");
    assertTrue(Files.readString(files("rebuild.*jsonl").get(0)).contains("offset 0"));
    assertTrue(cluster.changes.contains(REBUILD));
    assertEquals(List.of(), cluster.leaders.sent);
  }

  @Test
  void aFrameworksTopicHasOneQuestionAndIsWrittenByNoScript() throws Exception {
    brokers.deleteTopic("foo");
    ProtocolMock.Topic changelog = brokers.createTopic("shop-balances-changelog", 1);
    cluster.topic("shop-balances-changelog").id = changelog.id().toString();
    ProtocolMock.Partition store = changelog.partitions().get(0);
    cluster.mirror("shop-balances-changelog", store);
    store.append("deleted", "value", 2);
    store.skipOffset();
    store.append("later", "kept");
    logdiff(
        List.of(
            "--bootstrap-server",
            SERVER,
            "--away=2",
            "--no-unclean-election",
            "--remedy-script=" + tools.file("remedy")));
    tools.run("remedy", "", SERVER).ends(1, "is rebuilt, and not written");
    writeScript();
    execute("").ends(1, "nobody has accepted").never("filled table");
    assertFalse(cluster.changes.contains(REBUILD));
    execute("yes\n").ends(0, "your answer about the application");
    Path table =
        Files.writeString(
            tools.file("table"),
            "id,decision\n"
                + new ObjectMapper().readTree(savedFile().toFile()).get("id").asString()
                + ",delete\n");
    cluster.leaders.skipTo("shop-balances-changelog", store.endOffset());
    tools.environment.put("STATE_DIR", tools.file("other host").toString());
    tools
        .run(
            "script",
            "",
            "--write-keys",
            savedFile().toString(),
            "--decisions",
            table.toString(),
            SERVER)
        .ends(0, "This writes to topics of frameworks");
    assertTrue(cluster.changes.contains(REBUILD));
    assertEquals(List.of(), cluster.leaders.sent);
  }

  @Test
  void avroKeysAreDecodedWithTheSchemasOfTheCluster() throws Exception {
    cluster.topic("_schemas");
    brokers
        .createTopic("_schemas", 1)
        .partitions()
        .get(0)
        .append(
            "{\"keytype\":\"SCHEMA\",\"subject\":\"foo-key\",\"version\":1,\"magic\":1}",
            "{\"subject\":\"foo-key\",\"version\":1,\"id\":1,\"schema\":\"\\\"string\\\"\"}");
    log.append("\0\0\0\0\1\4eu", "value", 2);
    log.skipOffset();
    log.append("last", "kept");
    writeScript();
    execute("").ends(1, "    foo-0: \"eu\" (0x0000000001046575)");
    assertTrue(Files.readString(files(".*\\.csv").get(0)).contains("\"\"eu\"\""));
  }

  private void writeScript() throws IOException {
    writeScript("--bootstrap-server=" + SERVER);
  }

  private void writeScript(String evidence) throws IOException {
    Path script = tools.file("script");
    Answer compared = logdiff(List.of(evidence, "--plan-script", script.toString()));
    assertTrue(Files.exists(script), compared.err());
    foo.id = topic.id().toString();
    cluster.leaders.skipTo("foo", log.endOffset());
  }

  private Path saveByHand() {
    Path file = tools.file("by hand");
    logdiff(List.of("--bootstrap-server", SERVER, "--disputed-keys", file.toString()));
    return file;
  }

  /** The last comparison finds nothing, unless a test answers for it. */
  private Answer runLogdiff(List<String> arguments) {
    if (arguments.contains("--disputed-keys")) {
      return logdiff(Stream.concat(arguments.stream(), optionsOfSaving.stream()).toList());
    }
    return arguments.get(0).equals("collect") ? logdiff(arguments) : Answer.of("");
  }

  private Answer logdiff(List<String> arguments) {
    return Answer.ofLogdiff(arguments, brokers, Map.of());
  }

  private Run execute(String typed) throws Exception {
    return tools.run("script", typed, "--execute", SERVER);
  }

  private long calls(String beginning) {
    return cluster.calls.stream().filter(call -> call.startsWith(beginning)).count();
  }

  private List<Path> files(String name) throws IOException {
    try (Stream<Path> files = Files.walk(backups)) {
      return files.filter(file -> file.getFileName().toString().matches(name)).toList();
    }
  }

  private Path savedFile() throws IOException {
    List<Path> files = files(".*\\.disputed-values\\.jsonl");
    assertEquals(1, files.size(), files.toString());
    return files.get(0);
  }

  private void editSaved(UnaryOperator<String> edit) {
    try {
      Files.writeString(savedFile(), edit.apply(Files.readString(savedFile())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The values of broker 2 in the saved file. */
  private Map<String, String> saved() throws IOException {
    Map<String, String> values = new TreeMap<>();
    for (String line : Files.readAllLines(savedFile())) {
      JsonNode key = new ObjectMapper().readTree(line);
      values.put(key.at("/key/text").asString(), key.at("/replicas/1/value/text").asString());
    }
    return values;
  }

  @Test
  void afterNoneThePrintedCommandGivesATableForTheConsumers() throws Exception {
    String command =
        execute("none\n").said().replaceFirst("(?s).*this command filled in: ([^\n]*).*", "$1");

    tools.type(command, "").ends(1, "3 keys are undecided", "--decisions FILE");

    assertEquals(List.of(), cluster.leaders.sent);
  }
}
