package org.logdiff.cli.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.sweep.Answers.Answer;
import org.logdiff.cli.sweep.Answers.Command;
import org.logdiff.cli.sweep.ServedByKafka.Served;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/**
 * Damages every file of healthy samples in turn, and holds all commands against what Kafka's own
 * log then serves, and against each other. The build takes a seeded part. {@code -Dlogdiff.sweep=N}
 * takes N mishaps, and {@code -Dlogdiff.sweep.only=REGEX} chooses them by name.
 */
@Tag(Effort.SLOW)
class SweepTest {
  private static final Map<String, Boolean> IS_COMPACTED =
      Map.of("healthy", true, "healthy-transactions-tv2", true, "not-compacted", false);

  /** The errors of the segments themselves. An export reads no index and no snapshot. */
  private static final Set<String> OF_RECORDS =
      Set.of("damaged-batch", "undecodable-batch", "offset-out-of-order", "conflicting-record");

  /** These change what a broker serves, unless its start rebuilds or deletes the file. */
  private static final Set<String> OF_SERVING =
      Set.of(
          "transaction-index-missing-entry",
          "transaction-index-wrong-entry",
          "transaction-index-unfounded-entry",
          "damaged-transaction-index",
          "offset-index-wrong-entry",
          "leader-epoch-out-of-order",
          "unexplained-loss",
          "start-loses-records",
          "broker-does-not-start",
          "log-dir-goes-offline");

  private static final List<String> WRONGLY_GREEN = new ArrayList<>();
  private static final List<String> WRONGLY_BLAMED = new ArrayList<>();
  private static final List<String> GREENER = new ArrayList<>();
  private static final List<String> BADLY_PRINTED = new ArrayList<>();
  private static final List<String> STATUSES = new ArrayList<>();

  @TempDir static Path folder;

  /** A sample to be damaged, and what each of its undamaged brokers serves. */
  private record Subject(Sample intact, Sample copy, Map<String, SortedMap<Long, Served>> served) {}

  @BeforeAll
  static void sweep() throws IOException {
    Map<String, Subject> subjects = new LinkedHashMap<>();
    List<Mishap> all = new ArrayList<>();
    for (String name : IS_COMPACTED.keySet().stream().sorted().toList()) {
      Sample intact = Samples.named(name).copyTo(folder.resolve("intact-" + name));
      Map<String, SortedMap<Long, Served>> served = new HashMap<>();
      for (Path logDir : intact.brokers()) {
        served.put(
            logDir.getFileName().toString(),
            ServedByKafka.of(logDir.resolve("foo-0"), folder.resolve("kafka")));
      }
      served.values().forEach(records -> assertFalse(records.isEmpty()));
      subjects.put(
          name, new Subject(intact, Samples.named(name).copyTo(folder.resolve(name)), served));
      all.addAll(Mishap.all(intact, "foo-0"));
    }
    String only = System.getProperty("logdiff.sweep.only", "");
    all.removeIf(mishap -> !mishap.toString().matches(".*(" + only + ").*"));
    Collections.shuffle(all, new Random(Long.getLong("logdiff.seed", 1)));
    // The segments and whole directories hold the records, and are a small part of all files.
    int wanted = Integer.getInteger("logdiff.sweep", Effort.of(12, all.size()));
    List<Mishap> ofRecords = all.stream().filter(SweepTest::isOfRecords).limit(wanted / 2).toList();
    all.removeAll(ofRecords);
    all.addAll(0, ofRecords);
    int done = 0;
    for (int i = 0; i < all.size() && done < wanted; i++) {
      done += examine(all.get(i), subjects.get(all.get(i).sample())) ? 1 : 0;
    }
    if (Boolean.getBoolean("logdiff.sweep.tell")) {
      STATUSES.forEach(System.out::println);
      System.out.println(done + " mishaps");
    }
  }

  private static boolean isOfRecords(Mishap mishap) {
    return mishap.file().isEmpty() || mishap.file().endsWith(".log");
  }

  private static boolean examine(Mishap mishap, Subject subject) throws IOException {
    Path logDir = subject.copy().broker(mishap.broker());
    boolean hasHappened = mishap.happenTo(subject.copy());
    Path directory = logDir.resolve(mishap.partition());
    if (hasHappened) {
      ask(mishap, subject, directory);
    }
    if (hasHappened && isOfRecords(mishap)) {
      // As after a restore to the broker's other disk, which leaves the checkpoints behind.
      Path second = Mishap.addLogDir(logDir, folder.resolve(mishap.broker() + "b"));
      Path moved = Files.move(directory, second.resolve(mishap.partition()));
      ask(mishap, subject, moved);
      Files.move(moved, directory);
      delete(second);
    }
    Path intact = subject.intact().broker(mishap.broker());
    Mishap.replaceFiles(logDir, intact);
    Mishap.replaceFiles(logDir.resolve(mishap.partition()), intact.resolve(mishap.partition()));
    return hasHappened;
  }

  private static void ask(Mishap mishap, Subject subject, Path directory) throws IOException {
    String name = mishap + " in " + directory.getParent().getFileName();
    Path scratch = Files.createDirectory(folder.resolve("scratch"));
    Answers answers = new Answers(subject.copy(), mishap.broker(), directory, scratch);
    for (Command command : Command.values()) {
      judge(name + ": " + command, mishap, subject, command, answers.of(command));
    }
    holdTogether(name, mishap, answers);
    STATUSES.add(
        name + " " + Stream.of(Command.values()).map(each -> answers.of(each).status()).toList());
    delete(scratch);
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path path : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(path);
      }
    }
  }

  private static void judge(
      String name, Mishap mishap, Subject subject, Command command, Answer answer) {
    if (answer.text().contains("922337203685477580") || answer.text().contains("Exception")) {
      BADLY_PRINTED.add(
          name
              + ": "
              + answer
                  .text()
                  .lines()
                  .filter(line -> line.contains("922337203685477580") || line.contains("Exception"))
                  .findFirst()
                  .orElseThrow());
    }
    for (JsonNode finding : errors(answer)) {
      String blamed = finding.path("replica").stringValue(null);
      // A meta.properties of another broker gives the damaged broker that broker's name.
      // A broker with two log dirs is named after its node id.
      if (blamed != null
          && !blamed.replace("node-", "kafka").contains(mishap.broker())
          && !mishap.file().equals("meta.properties")) {
        WRONGLY_BLAMED.add(name + ": " + finding.path("id").asString() + " on " + blamed);
      }
    }
    if (answer.records() == null) {
      return;
    }
    List<Long> lost = lost(subject.served().get(mishap.broker()), answer.records(), mishap);
    lost.removeIf(offset -> isNamed(offset, answer.json(), command, mishap.partition()));
    List<Long> foreign =
        answer.records().entrySet().stream()
            .filter(record ->
                subject.served().values().stream()
                    .noneMatch(served -> served.entrySet().contains(record)))
            .map(Map.Entry::getKey)
            .toList();
    if (!lost.isEmpty() || !foreign.isEmpty()) {
      WRONGLY_GREEN.add(
          "%s: lost %d %s, wrong %d %s"
              .formatted(
                  name,
                  lost.size(),
                  lost.stream().limit(3).toList(),
                  foreign.size(),
                  foreign.stream().limit(3).toList()));
    }
  }

  /** In a compacted topic only the latest record of a key counts, and a tombstone only as such. */
  private static List<Long> lost(
      SortedMap<Long, Served> before, SortedMap<Long, Served> after, Mishap mishap) {
    List<Long> lost = new ArrayList<>(before.keySet());
    lost.removeAll(after.keySet());
    if (IS_COMPACTED.get(mishap.sample())) {
      Map<String, Long> latestBefore = latest(before);
      Map<String, Long> latestAfter = latest(after);
      lost.removeIf(offset -> {
        Served record = before.get(offset);
        Long now = latestAfter.get(record.key());
        return latestBefore.get(record.key()) > offset
            || (now != null && now > offset)
            || (record.value() == null && (now == null || after.get(now).value() == null));
      });
    }
    return lost;
  }

  private static Map<String, Long> latest(SortedMap<Long, Served> records) {
    Map<String, Long> latest = new HashMap<>();
    records.forEach((offset, record) -> latest.put(record.key(), offset));
    return latest;
  }

  /** Only without the other replicas may a command take a gap for compaction, and say so. */
  private static boolean isNamed(long offset, JsonNode json, Command command, String partition) {
    List<String> fields =
        command.hasOtherReplicas()
            ? List.of("dropouts", "leftOut")
            : List.of("dropouts", "leftOut", "unverifiedGaps");
    for (String field : fields) {
      for (JsonNode list : json.findValues(field)) {
        for (JsonNode named : list) {
          JsonNode range = named.has("offsets") ? named.get("offsets") : named;
          if (named.path("partition").asString(partition).equals(partition)
              && range.path(range.has("first") ? "first" : "firstOffset").asLong() <= offset
              && offset <= range.path(range.has("last") ? "last" : "lastOffset").asLong()) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static List<JsonNode> errors(Answer answer) {
    return answer.json().findParents("severity").stream()
        .filter(finding -> finding.path("severity").asString().equals("error"))
        .toList();
  }

  private static void holdTogether(String name, Mishap mishap, Answers answers) {
    for (Command witness :
        List.of(Command.CHECK, Command.COMPARE, Command.START, Command.START_BESIDE)) {
      for (JsonNode error : errors(answers.of(witness))) {
        String id = error.path("id").asString();
        assertFalse(id.isEmpty());
        for (Command command : Command.values()) {
          if (answers.of(command).isGreen()
              && (command.hasOtherReplicas() || !witness.hasOtherReplicas())
              && bearsOn(id, command, answers.of(command), mishap)) {
            GREENER.add(name + ": " + command + " is green, and " + witness + " reports " + id);
          }
        }
      }
    }
  }

  /** A command that has taken the records from an undamaged replica has answered its question. */
  private static boolean bearsOn(String id, Command command, Answer answer, Mishap mishap) {
    return switch (command) {
      case START, START_BESIDE ->
          OF_RECORDS.contains(id) || (OF_SERVING.contains(id) && !rebuildsIndex(answer, mishap));
      case SALVAGE, SALVAGE_BESIDE ->
          OF_RECORDS.contains(id)
              && answer.json().path("filled").isEmpty()
              && !answer.text().replaceAll("\\s+", " ").contains("taken for compacted away")
              && !answer.text().contains("Corrected the damaged leader epoch")
              && answer.json().path("repairedMarkers").isEmpty()
              && answer.json().path("restoredMarkers").isEmpty();
      case EXPORT, EXPORT_TOPIC ->
          OF_RECORDS.contains(id)
              && answer.json().findValue("source").asString().contains(mishap.broker())
              && !answer.text().contains("checksum proves");
      case COMPARE -> OF_RECORDS.contains(id) && !id.equals("undecodable-batch");
      case CHECK -> OF_RECORDS.contains(id);
    };
  }

  /**
   * If that claim of a start is false, {@link #judge} finds the records that Kafka serves wrongly.
   */
  private static boolean rebuildsIndex(Answer start, Mishap mishap) {
    return mishap.file().endsWith("index")
        && start.json().findParents("segments").stream()
            .filter(log -> log.path("partition").asString().equals(mishap.partition()))
            .flatMap(log -> log.path("segments").valueStream())
            .anyMatch(segment ->
                segment.path("recovered").asBoolean()
                    && mishap
                        .file()
                        .startsWith("%020d.".formatted(segment.path("baseOffset").asLong())));
  }

  @Test
  void eachCommandKeepsAllRecordsOrNamesTheOffsetsOrIsNotGreen() {
    assertEquals("", String.join("\n", WRONGLY_GREEN));
  }

  @Test
  void noUndamagedReplicaIsBlamed() {
    assertEquals("", String.join("\n", WRONGLY_BLAMED));
  }

  @Test
  void noCommandIsGreenWhereAnotherReportsAnErrorThatBearsOnItsQuestion() {
    assertEquals("", String.join("\n", GREENER));
  }

  @Test
  void noTextHasAPlaceholderOffsetOrAnException() {
    assertEquals("", String.join("\n", BADLY_PRINTED));
  }
}
