package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The first screen names the kind, the offset and the keys of what a replica really missed. */
class LossRowsTest {
  private static final Pattern ROW =
      Pattern.compile(
          "(?m)^  - (?:most likely )?(?:the|\\d+) (tombstone|COMMIT or ABORT|COMMIT|ABORT|transaction).*, (?:at offset|within offsets|probably at offset \\d+, otherwise in) (\\d+)(?:-(\\d+))?");

  @TempDir Path folder;

  @Test
  void theRowOfAMarkerHasItsLikelyOffset() throws IOException {
    String screen = run("lost-commit-marker-tv0-stopped").replaceAll("\\s+", " ");

    assertTrue(screen.contains("\"payments\", probably at offset 8, otherwise in 8-41"), screen);
  }

  /** The tombstones and markers that the capture program made a broker miss. */
  static List<JsonNode> losses(String sample) throws IOException {
    List<JsonNode> losses = new ArrayList<>();
    new ObjectMapper()
        .readTree(Samples.named(sample).directory().resolve("truth.json").toFile())
        .get("findings")
        .forEach(losses::add);
    // A marker that was never written has no offset; SkippedMarkersTest has those.
    losses.removeIf(loss -> !loss.has("offset") || loss.path("broker").asInt() < 0);
    return losses;
  }

  static List<String> samplesWithLosses() throws IOException {
    List<String> samples = new ArrayList<>();
    for (String sample : OneScreenTest.samples()) {
      if (!losses(sample).isEmpty()) {
        samples.add(sample);
      }
    }
    return samples;
  }

  @ParameterizedTest
  @MethodSource("samplesWithLosses")
  @Tag(Effort.SLOW)
  void aRowContainsTheTrueOffset(String sample) throws IOException {
    Map<String, String> screens = new HashMap<>();
    for (JsonNode loss : losses(sample)) {
      String screen =
          screens.computeIfAbsent(
              loss.get("partition").asString(), name -> run(sample, "-p", name, "-k"));
      long offset = loss.get("offset").asLong();
      String kind =
          new TrueLoss(
                  SamplePartition.of(Samples.named(sample), loss.get("partition").asString()), loss)
              .type();
      assertTrue(
          ROW.matcher(screen)
              .results()
              .filter(row -> isOfKind(row.group(1), kind))
              .anyMatch(row ->
                  Long.parseLong(row.group(2)) <= offset
                      && offset
                          <= Long.parseLong(
                              Objects.requireNonNullElse(row.group(3), row.group(2)))),
          loss + "\n" + screen);
    }
  }

  private static boolean isOfKind(String word, String type) {
    return word.contains(" or ") || word.equals("transaction")
        ? !type.equals("tombstone")
        : type.equals(word.toLowerCase(Locale.ROOT));
  }

  @Test
  void aKeyIsHiddenUnlessItsHashRevealsIt() {
    String screen = run("lost-tombstone", "-p", "foo-0");
    assertFalse(screen.contains("user-17"), screen);
    assertTrue(screen.contains("the tombstone of a key"), screen);
    String hash = "sha256:9da2aeb2"; // printf user-17 | sha256sum
    assertTrue(run("lost-tombstone", "--reveal", hash).contains("key \"user-17\""));
    assertTrue(run("lost-tombstone", "-k").contains("key \"user-17\""));
  }

  @Test
  void aMarkerHasItsTransactionalIdItsRecordsAndTheirKeys() throws IOException {
    for (String form : textAndPage("-k")) {
      assertTrue(form.contains("transaction \"payments\""), form);
      assertTrue(form.contains("offsets 2-4 (keys \"ghost\", \"balance\" and \"address\")."), form);
    }
  }

  @Test
  void redactionHidesTheTransactionalIdAndTheKeys() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), "sixteen bytes or more");
    for (String form : textAndPage("--redact=" + secret)) {
      assertTrue(form.contains("offsets 2-4 (keys hmac-sha256:"), form);
      assertFalse(form.matches("(?s).*(payments|ghost|ead6ef03).*"), form);
    }
  }

  private List<String> textAndPage(String option) throws IOException {
    Path page = folder.resolve("report.html");
    String text =
        run("lost-abort-marker-tv2-killed", option, "--verbose", "--report", page.toString());
    return List.of(text, PageSource.read(page).replace("&quot;", "\""));
  }

  @Test
  void theCoordinatorDecidesTheKindWhereTransactionsShareAnEpoch() {
    String screen = run("lost-abort-marker-librdkafka", "-p", "foo-0");
    assertTrue(
        screen.matches(
            "(?s).*- the ABORT marker of .*, at offset 1\n +As the leader, broker 2 would serve the aborted .*"),
        screen);
    assertFalse(screen.contains("tombstone") || screen.contains("__transaction_state"), screen);
  }

  @Test
  void withoutTheCoordinatorTheKindStaysOpenAndItsFilesAreNamed() throws IOException {
    List<String> brokers = new ArrayList<>();
    for (Path broker :
        Samples.named("lost-abort-marker-librdkafka").copyTo(folder.resolve("whole")).brokers()) {
      Path alone = Files.createDirectory(folder.resolve(broker.getFileName()));
      Files.move(broker.resolve("foo-0"), alone.resolve("foo-0"));
      brokers.add(alone.toString());
    }
    String screen = run(brokers);
    assertTrue(screen.contains("a tombstone or ABORT marker"), screen);
    assertTrue(
        screen.contains("transaction's outcome, add all brokers' __transaction_state-*"), screen);
  }

  @Test
  void theScreenCountsTheReplicasOnceAndLeavesTheRestToTheProof() {
    String broker = "samples/captured/lost-tombstone/kafka";
    String screen = run(List.of(broker + 1, broker + 2, "-p", "foo-0"));
    assertEquals(1, Pattern.compile("not compared").matcher(screen).results().count(), screen);
    assertFalse(screen.contains("Fingerprint") || screen.contains("Tip:"), screen);
    String proof = run("lost-tombstone", "--verbose");
    assertTrue(proof.matches("(?s).*Reasoning.*Fingerprint.*What to do.*Tip:.*"), proof);
  }

  @Test
  void nothingIsSaidOfGroupsWhereNoneHasCommitted() {
    assertFalse(run("lost-group-offsets").contains("No group's commits or joins show"));
    assertTrue(run("lost-tombstone").contains("Group billing may have stored the deleted key."));
  }

  @Test
  void manyTombstonesAreOneRow() throws IOException {
    ManyFindingsTest.write(folder, "foo-0", 300);
    TestConsole test = TestConsole.screen();
    assertEquals(1, Program.run(test.console, folder.toString()));
    assertTrue(
        test.out().matches("(?s).*- 300 tombstones, within offsets 301-899.* of 300 keys.*"),
        test::out);
    assertTrue(test.out().lines().count() <= 24, test::out);
  }

  @Test
  @Tag(Effort.SLOW)
  void manyMarkersAreOneRow() throws IOException {
    int producers = 1200;
    ManyFindingsTest.write(folder, "foo-0", 0);
    for (int node = 1; node <= 3; node++) {
      try (FileChannel log =
          FileChannel.open(
              folder.resolve("kafka" + node + "/foo-0/00000000000000000000.log"),
              StandardOpenOption.APPEND)) {
        for (int id = 1; node == 2 && id <= producers; id++) {
          log.write(
              MemoryRecords.withTransactionalRecords(
                      id, Compression.NONE, id, (short) 0, 0, 0, value("key-" + id))
                  .buffer());
        }
        log.write(
            MemoryRecords.withRecords(2L * producers + 1, Compression.NONE, 0, value("last"))
                .buffer());
      }
    }
    TestConsole test = TestConsole.screen();
    assertEquals(
        1,
        Program.run(
            test.console,
            folder.resolve("kafka1").toString(),
            folder.resolve("kafka2").toString(),
            folder.resolve("kafka3").toString()));
    assertTrue(
        test.out()
            .matches("(?s).* 1200 ABORT markers of 1200 producers, within offsets\\s+1201-2400.*"),
        test::out);
    assertTrue(test.out().lines().count() <= 25, test::out);
  }

  private static SimpleRecord value(String key) {
    return new SimpleRecord(1_790_000_000_000L, key.getBytes(StandardCharsets.UTF_8), new byte[1]);
  }

  private static String run(String sample, String... options) {
    return run(
        Stream.concat(
                Samples.named(sample).brokers().stream().map(Path::toString), Stream.of(options))
            .toList());
  }

  private static String run(List<String> arguments) {
    TestConsole test = TestConsole.pipe();
    assertEquals(1, Program.run(test.console, arguments.toArray(String[]::new)), test::err);
    return test.out();
  }
}
