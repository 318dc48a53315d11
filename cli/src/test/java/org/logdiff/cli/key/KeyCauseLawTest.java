package org.logdiff.cli.key;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.command.key.KeyCause;
import org.logdiff.analysis.command.key.KeyInquiry;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.key.DeletionLife.Deed;
import org.logdiff.cli.key.DeletionLife.Key;
import org.logdiff.cli.key.cause.KeyForms;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.json.JsonTree;
import org.logdiff.cli.output.json.Names;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import tools.jackson.databind.JsonNode;

/**
 * The cause that {@code key} names is the one that happened, as long as Kafka's cleaner has left
 * its record on any replica. After that it names no cause. {@code -Dlogdiff.deletions=N} runs more
 * lives, from {@code -Dlogdiff.seed=N} on.
 */
@Tag(Effort.SLOW)
class KeyCauseLawTest {
  private static final int LIVES = Integer.getInteger("logdiff.deletions", Effort.of(6, 200));
  private static final int LIVES_WITH_ALL_CAUSES = 50;
  private static final long SEED = Long.getLong("logdiff.seed", 0);
  private static final String OTHER_PARTITION = "tombstone-in-other-partition";
  private static final String OTHER_BYTES = "tombstone-with-other-bytes";
  private static final String OTHER_VALUE = "other-value-deleted";
  private static final String MAY_BE_GONE = "tombstone-may-be-gone";

  @TempDir Path folder;
  private final Map<String, Integer> met = new TreeMap<>();

  @Test
  void theNamedCauseIsTheOneThatHappened() throws Exception {
    for (long seed = SEED; seed < SEED + LIVES; seed++) {
      try (DeletionLife life = new DeletionLife(folder.resolve("seed-" + seed), seed)) {
        for (Key key : life.keys) {
          check(life, key, "seed " + seed + ", " + key.typed + ", " + key.deed + ": ");
        }
        checkWholeTopic(life, "seed " + seed);
      }
    }
    if (LIVES >= LIVES_WITH_ALL_CAUSES) {
      Set<String> missing = new TreeSet<>(List.of(MAY_BE_GONE));
      Stream.of(KeyCause.values()).map(Names::hyphenated).forEach(missing::add);
      missing.removeAll(met.keySet());
      assertEquals(Set.of("replicas-differ", "value-outlives-tombstone"), missing, met::toString);
    }
  }

  private void check(DeletionLife life, Key key, String name) throws IOException {
    JsonNode document = run(life, key.typed);
    String context = name + document.get("answers");
    if (key.deed == Deed.DELETES_A_KEY_OF_ANOTHER_TYPE) { // the typed JSON finds both keys
      List<String> causes = document.get("answers").findValuesAsString("cause");
      assertEquals(
          life.has(key.tombstone) ? List.of("no-tombstone", "deleted") : List.of("no-tombstone"),
          causes,
          context);
      return;
    }
    assertEquals(1, document.get("answers").size(), context);
    JsonNode answer = document.get("answers").get(0);
    String cause = expected(life, key);
    assertEquals(cause, answer.get("cause").asString(), context);
    met.merge(cause, 1, Integer::sum);
    String details = answer.get("details").toString();
    switch (cause) {
      case OTHER_PARTITION ->
          assertTrue(
              details.contains(
                  switch (key.deed) {
                    case DELETES_WITH_OTHER_PARTITIONER -> "different partitioners";
                    case DELETES_AFTER_PARTITIONS_WERE_ADDED -> "Partitions may have been added";
                    default -> "partition";
                  }),
              context);
      case "not-compacted-yet" -> {
        assertTrue(details.contains("On broker"), context);
        String disabled = run(life, key.typed, "-c", "log.cleaner.enable=false").toString();
        assertTrue(disabled.contains("log.cleaner.enable=false stops all compaction"), context);
      }
      case OTHER_BYTES ->
          assertEquals(
              switch (key.deed) {
                case DELETES_WITH_OTHER_SCHEMA_ID -> 4;
                case DELETES_WITHOUT_SCHEMA_ID -> 0;
                default -> 2;
              },
              answer.get("firstDifferingByte").asInt(),
              context);
      case "tombstone-aborted", "tombstone-in-open-transaction" ->
          assertTrue(details.contains("by producer " + key.tombstone.producerId()), context);
      case "written-again", "uncommitted-value" ->
          assertTrue(details.contains("by producer " + key.later.producerId()), context);
      case MAY_BE_GONE ->
          assertTrue(
              document.get("removedTombstones").findParents("upToOffset").stream()
                  .anyMatch(each ->
                      each.get("partition").asString().endsWith("-" + key.tombstone.partition())
                          && each.get("upToOffset").asLong() >= key.tombstone.offset()),
              context);
      case "deleted" -> assertEquals(0, answer.get("advice").size(), context);
      case "no-tombstone" ->
          assertTrue(key.tombstone == null || details.contains("If the key was deleted"), context);
      default -> {}
    }
  }

  private static String expected(DeletionLife life, Key key) {
    boolean isThere = key.tombstone != null && life.has(key.tombstone);
    String withoutTrace = "no-tombstone";
    return switch (key.deed) {
      case KEEPS -> withoutTrace;
      case DELETES, DELETES_IN_TRANSACTION -> deleted(life, key);
      case DELETES_AFTER_PARTITIONS_WERE_ADDED, DELETES_WITH_OTHER_PARTITIONER ->
          key.tombstone.partition() == key.value.partition()
              ? deleted(life, key)
              : isThere ? OTHER_PARTITION : withoutTrace;
      case DELETES_WITH_OTHER_SCHEMA_ID,
          DELETES_WITHOUT_SCHEMA_ID,
          DELETES_WITH_FIELDS_IN_OTHER_ORDER ->
          isThere ? OTHER_BYTES : withoutTrace;
      case KEEPS_IT_IN_TWO_PARTITIONS_AND_DELETES_ONE ->
          life.has(key.later) ? OTHER_VALUE : isThere ? OTHER_PARTITION : withoutTrace;
      case MOVES_IT_TO_OTHER_BYTES ->
          life.has(key.later) ? OTHER_VALUE : isThere ? OTHER_BYTES : withoutTrace;
      case DELETES_A_KEY_OF_ANOTHER_TYPE -> withoutTrace;
      case DELETES_AND_ABORTS -> isThere ? "tombstone-aborted" : withoutTrace;
      case DELETES_AND_STAYS_OPEN -> "tombstone-in-open-transaction";
      case DELETES_AND_WRITES_AGAIN, DELETES_AND_WRITES_AGAIN_AFTER_PARTITIONS_WERE_ADDED ->
          isThere ? "written-again" : withoutTrace;
      case DELETES_AND_ABORTS_A_NEW_VALUE ->
          life.has(key.later) ? "uncommitted-value" : deleted(life, key);
      case WRITES_EMPTY_VALUE -> "empty-value";
      case WRITES_TEXT_NULL -> "null-as-value";
    };
  }

  private static String deleted(DeletionLife life, Key key) {
    if (life.has(key.value)) {
      return life.isStable(key.tombstone)
          ? "not-compacted-yet"
          : "tombstone-beyond-last-stable-offset";
    }
    return life.has(key.tombstone) ? "deleted" : MAY_BE_GONE;
  }

  /**
   * The script lists the values that were left behind, and no key that the files show was moved.
   */
  private void checkWholeTopic(DeletionLife life, String context) throws Exception {
    Set<String> listed = new HashSet<>();
    Set<String> needed = new HashSet<>();

    for (Key key : life.keys) {
      if (Set.of(OTHER_PARTITION, OTHER_BYTES).contains(expected(life, key))) {
        String row = key.value.partition() + " " + Bytes.wrap(key.bytes);
        listed.add(row);
        if (key.deed != Deed.KEEPS_IT_IN_TWO_PARTITIONS_AND_DELETES_ONE
            && key.deed != Deed.DELETES_WITHOUT_SCHEMA_ID) {
          needed.add(row); // no schema proves which key a tombstone with bare Avro means
        }
      }
    }
    Path script = folder.resolve("remedy.sh");
    JsonNode answers =
        run(life, "--misdirected", "--remedy-script", script.toString()).get("answers");
    assertEquals(listed.size(), answers.size() - 1, context);
    Set<String> rows =
        Files.readString(script)
            // These rows are only watched for new values.
            .replaceFirst("(?s)\\[other serializations].*", "")
            .lines()
            .filter(row -> row.matches(DeletionLife.TOPIC + "\t\\d.*"))
            .map(row -> row.split("\t", -1))
            .map(row -> row[1] + " " + row[4])
            .collect(Collectors.toSet());
    assertTrue(
        listed.containsAll(rows) && rows.containsAll(needed),
        () -> context + ": " + rows + " of " + listed);

    assertEquals(listed.equals(rows), !Files.readString(script).contains("# Left out"), context);
    assertEquals(answersWithRoomFor(life, 1 << 20), answersWithRoomFor(life, 1), context);
  }

  private static Set<String> answersWithRoomFor(DeletionLife life, int tombstones) {
    try (EvidenceView view = EvidenceView.shared().newRun()) {
      KeyInquiry inquiry =
          new KeyInquiry(
              view, BrokerNames.STORED, GivenConfig.NONE, new KeyForms(RecordDecoder.NONE), 0);
      inquiry.findMisdirected(
          life.logDirs.stream().map(List::of).toList(),
          partition -> partition.topic().equals(DeletionLife.TOPIC),
          tombstones);
      return inquiry.diagnosis().answers().stream()
          .map(answer -> answer.subject().key().bytes().toString())
          .collect(Collectors.toSet());
    }
  }

  private static JsonNode run(DeletionLife life, String... question) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("key"));
    arguments.addAll(List.of(question));
    life.logDirs.forEach(logDir -> arguments.add(logDir.toString()));
    arguments.addAll(List.of("-t", DeletionLife.TOPIC, "-c", "cleanup.policy=compact", "-j", "-"));
    TestConsole test = TestConsole.pipe();
    int status = Program.run(test.console, arguments.toArray(String[]::new));
    assertEquals(0, status, () -> arguments + test.out() + test.err());
    return JsonTree.read(test.out().getBytes(UTF_8));
  }
}
