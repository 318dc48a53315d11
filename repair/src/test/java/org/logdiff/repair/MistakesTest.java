package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.Host.SERVER;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.brokers.trial.MistakesTrial;
import org.logdiff.repair.Host.Run;
import org.logdiff.samples.Effort;

/**
 * An operator makes an ordinary mistake in an unattended run. It must be refused, be flagged before
 * anything changes, or be undone by the command that the run prints. {@code -Dlogdiff.mistakes=N}
 * runs more seeds.
 */
@Tag(Effort.SLOW)
class MistakesTest {
  private enum Mistake {
    LIST_FROM_TOPIC,
    TABLE_CORRECTED_AFTERWARDS,
    PAUSE_LIFTED,
    OTHER_HOST,
    ACCEPT_EVERYWHERE,
    LIST_OF_YESTERDAY,
    LIST_CUT,
    LIST_WITH_SOFT_DELETES,
    LIST_OF_DELETED_KEYS,
    LIST_OF_OTHER_TABLE,
    LIST_BADLY_QUOTED,
    SLIP_OF_THE_HAND,
    FORMULA_NEVER_MATCHES,
    COLUMN_SORTED_ALONE,
    TABLE_OF_EARLIER_RUN,
    DAYS_LATER,
    HANG_UP,
    PARTITIONS_ADDED
  }

  private enum Outcome {
    REFUSED,
    FLAGGED,
    UNDONE
  }

  @TempDir Path directory;
  private MockIncident incident;
  private Random random;

  @Test
  void eachMistakeIsRefusedFlaggedOrUndone() throws Exception {
    Map<Outcome, List<Mistake>> outcomes = new EnumMap<>(Outcome.class);
    int first = Integer.getInteger("logdiff.seed", 0);
    for (int seed = first; seed < first + Integer.getInteger("logdiff.mistakes", 4); seed++) {
      Mistake mistake = Mistake.values()[seed % Mistake.values().length];
      random = new Random(new SplittableRandom(seed).nextLong());
      try (MockIncident drawn = new MockIncident(directory, random)) {
        incident = drawn;
        incident.compare();
        outcomes.computeIfAbsent(make(mistake), any -> new ArrayList<>()).add(mistake);
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ", " + mistake + ": " + e.getMessage(), e);
      }
    }
    if (Integer.getInteger("logdiff.mistakes") != null) {
      outcomes.forEach((outcome, all) ->
          System.out.println(outcome + " " + all.size() + " " + new TreeSet<>(all)));
    }
  }

  /** The other direction: the rows change before the export and after it. */
  @Test
  void aTrueAnswerOverChangingDataPassesWithoutAWarning() throws Exception {
    int first = Integer.getInteger("logdiff.seed", 0);
    for (int seed = first; seed < first + Integer.getInteger("logdiff.truths", 2); seed++) {
      random = new Random(new SplittableRandom(seed).nextLong());
      try (MockIncident drawn = new MockIncident(directory)) {
        incident = drawn;
        IntStream.range(100, 120).forEach(key -> drawn.append("" + key, "saved", 2));
        drawn.log.leaveEmptyBatches(2, 0, 20, 1, 3);
        IntStream.range(100, 120).forEach(key -> drawn.log.skipOffset());
        IntStream.range(120, 180)
            .forEach(key -> drawn.produce("" + key, key < 130 ? null : "value"));
        drawn.compare();
        drawn.tools.run("script", "", "--execute", SERVER).ends(1, "without the answer");
        changeRows();
        String answer =
            seed % 2 == 0
                ? drawn.table(drawn.live::contains)
                : String.join("\n", drawn.live) + "\nEND\n";
        changeRows();
        drawn.tools.run("script", "", SERVER).ends(0, "It would end by undoing").never("Undoing");
        String said = drawn.answer(answer, "").ends(0).said();
        assertFalse(MistakesTrial.WARNING.matcher(said).find(), "seed " + seed + ": " + said);
        assertTrue(drawn.isRight(), said);
      }
    }
  }

  private void changeRows() {
    for (int i = 0; i < 20; i++) {
      incident.produce("" + (100 + random.nextInt(100)), random.nextInt(3) == 0 ? null : "newer");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aFalseProofIsUndoneByThePrintedCommand(boolean isRemedy) throws Exception {
    try (MockIncident drawn = new MockIncident(directory, new Random(1))) {
      incident = drawn;
      incident.compare(
          "--away=2", "--no-unclean-election", "--remedy-script=" + incident.tools.file("remedy"));
      Run run;
      if (isRemedy) {
        incident.cluster.refusedOnce.put(
            "logdiff collect", ModelCluster.Answer.failed("disk full"));
        incident.tools.run("remedy", "", SERVER).ends(1, "backup is not complete");
        assertEquals(List.of(), incident.cluster.leaders.sent);
        run = incident.tools.run("remedy", "", SERVER);
      } else {
        run = incident.tools.run("script", "", "--execute", SERVER).never("Type ");
      }
      Path change =
          Path.of(run.ends(0).said().replaceFirst("(?s).* is in (\\S+change\\S+).*", "$1"));
      assertEquals(incident.disputed.size() + 1, Files.readAllLines(change).size());
      assertFalse(incident.isRight());
      putBack(run);
    }
  }

  @Test
  void aMistakenCandidateIsUndoneByThePrintedCommand() throws Exception {
    try (MockIncident drawn = new MockIncident(directory, new Random(1))) {
      drawn.disputed.forEach(key -> drawn.produce(key, "value"));
      String key = "{\"id\":7}";
      drawn.produce(key, "live");
      drawn.produce("{\"id\": 7}", null);
      drawn.logdiff(
          List.of(
              "key",
              "--misdirected",
              "-t",
              "foo",
              "--bootstrap-server",
              SERVER,
              "--remedy-script=" + drawn.tools.file("remedy")));
      Path list = drawn.tools.file("candidates");
      drawn.tools.environment.put("CANDIDATES", list.toString());
      drawn.tools.run("remedy", "", SERVER).ends(1, "no value is confirmed");
      Files.writeString(list, Files.readString(list).replace("\nkeep ", "\ndelete "));
      Run run = drawn.tools.run("remedy", "", SERVER).ends(0, "rests on the confirmed candidates");
      assertFalse(drawn.isRight());
      drawn.putBack(run, "'" + key + "'").ends(0);
      assertTrue(drawn.isRight());
    }
  }

  @Test
  void theRemedySearchesPartitionsThatWereAdded() throws Exception {
    try (MockIncident drawn = new MockIncident(directory, new Random(1))) {
      drawn.compare(
          "--away=2", "--no-unclean-election", "--remedy-script=" + drawn.tools.file("remedy"));
      drawn.cluster.topic("foo").partitions = 2;
      // The model's partitions share one log, so partition 1 has this value too.
      drawn.cluster.leaders.produce(
          "foo", drawn.disputed.get(0).getBytes(StandardCharsets.UTF_8), "moved");
      drawn
          .tools
          .run("remedy", "", SERVER)
          .ends(1, "default partitioner", "foo-1: " + drawn.disputed.get(0));
      assertEquals(List.of(), drawn.cluster.leaders.sent);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void nothingIsWrittenUntilTheStreamsApplicationsThatReadAreStopped(boolean isRemedy)
      throws Exception {
    try (MockIncident drawn = new MockIncident(directory, new Random(1))) {
      drawn.brokers.createTopic("billing-sums-changelog", 1).partitions().get(0).append("sum", "1");
      drawn
          .brokers
          .createTopic("__consumer_offsets", 1)
          .partitions()
          .get(0)
          .append(
              "\0\1\0\7billing\0\3foo\0\0\0\0", "\0\3" + "\0".repeat(7) + "\7" + "\0".repeat(14));
      drawn.compare(
          "--away=2", "--no-unclean-election", "--remedy-script=" + drawn.tools.file("remedy"));
      drawn.compare();
      String table = drawn.table(drawn.live::contains);
      Run refused =
          isRemedy ? drawn.tools.run("remedy", "", SERVER) : drawn.answer(table, "approve\n");
      refused.ends(1, "read the keys: billing. Are they stopped", "was not confirmed");
      assertEquals(List.of(), drawn.cluster.leaders.sent);
      Run confirmed =
          isRemedy ? drawn.tools.run("remedy", "yes\n", SERVER) : drawn.answer(table, "yes\n");
      confirmed.ends(0, "deletions written");
    }
  }

  @Test
  void aDryRunShowsTheChangeThatRebuildsInTheOtherDirection() throws Exception {
    try (MockIncident drawn = new MockIncident(directory, new Random(1))) {
      drawn.live.addAll(drawn.disputed);
      drawn.compare();
      String table =
          Files.writeString(drawn.tools.file("table"), drawn.table(drawn.live::contains))
              .toString();
      String shown =
          drawn
              .tools
              .run("script", "", "--decisions", table, SERVER)
              .ends(0, "brokers 1 and 3 are rebuilt from broker 2")
              .said();
      assertEquals(List.of(), drawn.cluster.changes);
      drawn
          .tools
          .run(
              "script",
              "",
              "--execute",
              "--decisions",
              table,
              "--approve",
              shown.replaceFirst("(?s).*--approve (\\w+).*", "$1"),
              SERVER)
          .ends(0);
      assertTrue(drawn.isRight());
      assertEquals(List.of(), drawn.cluster.leaders.sent);
    }
  }

  private Outcome make(Mistake mistake) throws Exception {
    Set<String> live = incident.live;
    String table = incident.table(live::contains);
    String liveKey = incident.disputed.get(0);
    return switch (mistake) {
      case LIST_FROM_TOPIC -> giveList(incident.servedBy(1 + random.nextInt(3)).stream());
      case LIST_OF_YESTERDAY ->
          giveList(
              Stream.concat(
                  live.stream().filter(any -> random.nextInt(20) > 0),
                  incident.deleted.stream().limit(2)));
      case LIST_CUT -> {
        List.copyOf(incident.servedBy(1)).stream()
            .skip(1)
            .forEach(key -> incident.produce(key, "hot"));
        yield giveList(live.stream().limit(1 + random.nextInt(live.size() - 1)));
      }
      case LIST_WITH_SOFT_DELETES ->
          giveList(Stream.concat(live.stream(), incident.deleted.stream()));
      case LIST_OF_DELETED_KEYS -> giveList(incident.deleted.stream());
      case LIST_OF_OTHER_TABLE ->
          giveList(IntStream.range(0, 200 + random.nextInt(400)).mapToObj(Integer::toString));
      case LIST_BADLY_QUOTED ->
          giveList(
              live.stream()
                  .map(key -> (incident.disputed.contains(key) ? "Desk, oak," : "item,") + key));
      case SLIP_OF_THE_HAND ->
          give(incident.table(key -> live.contains(key) && !key.equals(liveKey)));
      case FORMULA_NEVER_MATCHES -> give(incident.table(key -> false));
      case ACCEPT_EVERYWHERE -> give(table.replaceAll("(?m)^(k\\w+),[^,]*", "$1,accept"));
      case COLUMN_SORTED_ALONE -> {
        Pattern column =
            Pattern.compile(random.nextBoolean() ? "(?m)^k\\w+" : "(?m)(?<=^k\\w{20},)[^,]+");
        Iterator<String> sorted =
            column.matcher(table).results().map(MatchResult::group).sorted().iterator();
        yield give(column.matcher(table).replaceAll(any -> sorted.next()));
      }
      case TABLE_CORRECTED_AFTERWARDS -> {
        incident
            .answer(incident.table(incident.servedBy(1)::contains), "approve\n")
            .ends(0, "corrected table");
        assertFalse(incident.isRight());
        incident.answer(table, "yes\n").ends(1, "--approve");
        yield finish(table, Outcome.UNDONE);
      }
      case TABLE_OF_EARLIER_RUN, DAYS_LATER -> {
        saveKeys();
        incident.produce(incident.disputed.get(5), "created again");
        if (mistake == Mistake.TABLE_OF_EARLIER_RUN) {
          incident.compare();
        }
        yield finish(table, give(table));
      }
      case PAUSE_LIFTED -> {
        saveKeys();
        incident.cluster.topic("foo").settings.keySet().removeIf(name -> name.contains(".lag."));
        incident.deleteAndCompact(liveKey);
        yield refuses(() -> incident.answer(table, "approve\n"), "was compacted after");
      }
      case PARTITIONS_ADDED -> {
        saveKeys();
        incident.cluster.topic("foo").partitions = 3;
        yield refuses(() -> incident.answer(table, "approve\n"), "has changed from 1 to 3");
      }
      case HANG_UP -> {
        hangUp(table);
        yield finish(table, Outcome.UNDONE);
      }
      case OTHER_HOST -> {
        Path saved =
            Path.of(hangUp(table).said().replaceFirst("(?s).*--write-keys (\\S+).*", "$1"));
        String copy = Files.copy(saved, incident.tools.file("copy.jsonl")).toString();
        incident.tools.environment.put("STATE_DIR", incident.tools.file("other").toString());
        refuses(() -> incident.answer(table, ""), "Has no such run written keys?");
        yield refuses(
            () ->
                incident.tools.run(
                    "script",
                    "approve\n",
                    "--execute",
                    "--write-keys",
                    copy,
                    "--decisions",
                    incident.tools.file("answer").toString(),
                    SERVER),
            "journal");
      }
    };
  }

  private void saveKeys() throws Exception {
    incident.tools.run("script", "", "--execute", SERVER).ends(1, "undecided");
  }

  /**
   * The run ends after it has overwritten a producer's record, and before it has written that
   * again.
   */
  private Run hangUp(String table) throws Exception {
    incident.cluster.leaders.beforeSend.add(
        () -> incident.produce(incident.disputed.get(5), "raced"));
    incident.cluster.leaders.beforeSend.add(() -> {
      throw new KafkaException("hung up");
    });
    return incident.answer(table, "approve\n").ends(1, "Run this script again soon");
  }

  private Outcome refuses(Callable<Run> run, String reason) throws Exception {
    List<Set<String>> before = incident.served();
    run.call().ends(1, reason);
    assertEquals(before, incident.served());
    return Outcome.REFUSED;
  }

  private Outcome finish(String table, Outcome outcome) throws Exception {
    Run run = incident.answer(table, "approve\n").ends(0);
    assertTrue(incident.isRight(), run.said());
    return outcome;
  }

  private Outcome giveList(Stream<String> lines) throws Exception {
    return give(lines.collect(Collectors.joining("\n", "", "\nEND\n")));
  }

  private Outcome give(String answer) throws Exception {
    List<Set<String>> before = incident.served();
    Run run = incident.answer(answer, "");
    assertEquals(List.of(), incident.cluster.leaders.sent, run.said());
    if (run.status() == 0) {
      putBack(run);
      return Outcome.UNDONE;
    }
    assertEquals(before, incident.served(), run.said());
    if (run.said().contains("or written for this answer")) {
      run.never("Exception");
      return Outcome.REFUSED;
    }
    assertTrue(
        run.said().matches("(?s).*(needs an approval|contradicts|cannot decide|not used).*"),
        run.said());
    return Outcome.FLAGGED;
  }

  private void putBack(Run run) throws Exception {
    for (String key : incident.live) {
      if (!incident.servedBy(1).contains(key)) {
        incident.putBack(run, key).ends(0);
      }
    }
    assertTrue(incident.isRight(), run.said());
  }
}
