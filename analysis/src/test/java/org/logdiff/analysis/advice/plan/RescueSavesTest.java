package org.logdiff.analysis.advice.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.ClusterIsrs;
import org.logdiff.format.TopicPartition;

/** Whatever the evidence shows, the steps of export and salvage save before they can destroy. */
class RescueSavesTest {
  private static final int SEEDS = 500;

  @Test
  void eachStartFollowsOneSaveOfItsBrokersThatWasMadeSinceTheirStop() {
    int starts = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);

      RescuePlan plan =
          seed % 2 == 0
              ? salvage(random)
              : export(random, List.of(file("a", origin(random)), file("b", origin(random))));
      List<Advice.Instruction> sinceStop = new ArrayList<>();
      for (RescuePlan.Step step : plan.steps()) {
        Advice advice = PlanWords.of(step);
        List<Operation> operations = step.action().operations();
        List<Integer> places = advice.placesOf(operations);
        for (int i = 0; i < advice.instructions().size(); i++) {
          for (int o = 0; o < operations.size(); o++) {
            Operation operation = operations.get(o);
            if (places.get(o) == i && operation.type() == Operation.Type.STOP) {
              assertEquals(
                  List.of(), advice.instructions().get(i).commands(), "the stop stands alone");
              sinceStop.clear();
            } else if (places.get(o) == i && operation.starts()) {
              starts++;
              List<Nodes> started = List.of(operation.nodes());
              assertEquals(started, hostsOf(sinceStop, " --tails "), "seed " + seed);
              assertEquals(started, hostsOf(sinceStop, " --transaction open "), "seed " + seed);
              assertEquals(ActionType.Effect.DESTROYS, step.action().effect());
              assertFalse(
                  commands(sinceStop).matches("(?s).*cp -R .* --tails .*"),
                  "the save would copy the salvaged log");
            }
          }
          sinceStop.add(advice.instructions().get(i));
        }
        assertTrue(step.saves().isEmpty() || !commands(advice.undo()).isEmpty());
      }
    }
    assertTrue(starts > SEEDS / 2);
  }

  @Test
  void recordsAreProducedAfterABackupOfEachTopicThatMayBeCompacted() {
    for (int seed = 0; seed < SEEDS; seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      List<ExportedFile> files = List.of(file("a", origin(random)), file("b", origin(random)));
      List<Advice> steps = PlanWords.of(export(random, files));
      String first = commands(steps.get(steps.size() - 1).instructions().subList(0, 1));
      for (ExportedFile file : files) {
        assertEquals(
            !file.origin().isShownUncompacted()
                || file.origin().topic() == Replacement.Topic.CREATED_AGAIN,
            first.matches(
                "logdiff collect --whole .* (--topic %s|-p %<s-0) .*".formatted(file.topic())),
            "seed " + seed + ": " + first);
      }
    }
  }

  /** A newer value can have headers or any bytes, and a deleted key may have no tombstone left. */
  @Test
  void theWayBackTakesAnyValueAndDeletesAnyKey() {
    Origin origin =
        new Origin(
            Replacement.Topic.CREATED_AGAIN,
            false,
            false,
            false,
            List.of(),
            Map.of(),
            false,
            List.of());
    for (ExportedFile.Producer producer :
        List.of(ExportedFile.Producer.KCAT, ExportedFile.Producer.CONSOLE_PRODUCER)) {
      List<Advice> steps =
          PlanWords.of(RescuePlanner.ofExport(List.of(file("a", origin)), producer, false));
      assertLinesMatch(
          List.of(
              "now=.* && logdiff collect --whole .*",
              "logdiff export .*now.* --skip-open --out undone.jsonl",
              "logdiff export .*SAVED.* --skip-open --latest --out replaced.jsonl",
              "logdiff-repair produce .* replaced.jsonl undone.jsonl",
              "logdiff-repair produce .* replaced.jsonl",
              "logdiff-repair produce .* undone.jsonl --delete-new-keys"),
          commands(steps.get(steps.size() - 1).undo()).lines().toList());
    }
  }

  @Test
  void filesAreMovedOnlyOnTheBrokersThatAreKnownToBeDown() {
    List<Broker> down = List.of(new Broker("broker 2", 2));
    for (boolean isDeleted : List.of(true, false)) {
      for (List<Broker> stopped : List.of(down, List.<Broker>of())) {
        Origin origin =
            new Origin(
                isDeleted ? Replacement.Topic.DELETED : Replacement.Topic.SAME,
                isDeleted,
                isDeleted,
                !isDeleted,
                List.of(),
                Map.of(),
                false,
                stopped);
        List<Advice.Instruction> instructions =
            PlanWords.of(
                    RescuePlanner.ofExport(
                        List.of(file("a", origin)), ExportedFile.Producer.KCAT, true))
                .stream()
                .flatMap(advice -> advice.instructions().stream())
                .toList();

        assertEquals(
            stopped.isEmpty() ? List.of() : List.of(Nodes.of(down)), hostsOf(instructions, "'mv "));
        assertEquals(
            isDeleted ? List.of(Nodes.RUNNING) : List.of(), hostsOf(instructions, "'cp -a "));
      }
    }
  }

  @Test
  void theStopForADeletedTopicNamesFewBrokersThatHadAllItsPartitions() {
    Map.<List<List<Integer>>, String>of(
            List.of(),
            "stop as few brokers as possible",
            List.of(List.of(1, 2), List.of(2, 3), List.of(3, 1)),
            "stop brokers 1 and 2, which together had",
            List.of(List.of(1, 3), List.of(3, 2)),
            "stop broker 3, which had",
            List.of(List.of(4, 2, 1), List.of(2, 3, 4)),
            "stop any one of brokers 2 and 4,")
        .forEach((assignment, words) -> {
          String stop = saveOfDeletedTopic(assignment).get(1).text();
          assertTrue(stop.contains(words) && stop.contains("KAFKA-20734"), stop);
        });
  }

  private static List<Advice.Instruction> saveOfDeletedTopic(List<List<Integer>> assignment) {
    RescuePlan plan =
        new RescuePlan(List.of(new RescueStep.SaveDeletedTopic("a", assignment, List.of())));
    return PlanWords.of(plan.steps().get(0)).instructions();
  }

  @Test
  void theStopIsQuestionedOnlyIfTheSalvagedLogHasTheSizeOfEveryOldOne() {
    assertTrue(stopFor(500, 500, 500).contains("an intact replica needs no stop"));
    for (String stop : List.of(stopFor(500, 500, 600), stopFor(500, 400), stopFor(500, 0))) {
      assertFalse(stop.contains("needs no stop"), stop);
      assertTrue(stop.contains("KAFKA-20734"), stop);
    }
  }

  /** The instruction that stops the brokers of a partition that is salvaged. */
  private static String stopFor(long salvagedBytes, long... oldBytes) {
    Replacement replacement =
        new Replacement(
            new TopicPartition("foo", 0),
            Path.of("salvaged"),
            salvagedBytes,
            new Origin(
                Replacement.Topic.SAME, false, false, false, List.of(), Map.of(), false, List.of()),
            false,
            IntStream.range(0, oldBytes.length)
                .mapToObj(i -> new Replacement.Copy(new Broker("k" + i, i), oldBytes[i]))
                .toList(),
            Optional.empty(),
            List.of(),
            false,
            Optional.empty(),
            List.of(),
            ClusterIsrs.UNKNOWN);
    return PlanWords.of(RescuePlanner.ofSalvage(replacement, false)).stream()
        .flatMap(advice -> advice.instructions().stream())
        .map(Advice.Instruction::text)
        .filter(text -> text.endsWith("Then stop each of these brokers."))
        .findFirst()
        .orElseThrow();
  }

  private static List<Nodes> hostsOf(List<Advice.Instruction> instructions, String option) {
    return instructions.stream()
        .filter(each -> commands(List.of(each)).contains(option))
        .map(Advice.Instruction::hosts)
        .toList();
  }

  private static String commands(List<Advice.Instruction> instructions) {
    return instructions.stream()
        .flatMap(each -> each.commands().stream())
        .map(Command::text)
        .collect(Collectors.joining("\n"));
  }

  private static RescuePlan export(SplittableRandom random, List<ExportedFile> files) {
    return RescuePlanner.ofExport(
        files,
        random.nextBoolean() ? ExportedFile.Producer.KCAT : ExportedFile.Producer.CONSOLE_PRODUCER,
        false);
  }

  private static ExportedFile file(String topic, Origin origin) {
    return new ExportedFile(
        Path.of(topic + "-0.txt"),
        Optional.of(new TopicPartition(topic, 0)),
        origin,
        List.of(),
        1,
        1,
        true);
  }

  private static RescuePlan salvage(SplittableRandom random) {
    List<Replacement.Copy> copies =
        IntStream.rangeClosed(1, random.nextInt(1, 4))
            .mapToObj(node -> new Replacement.Copy(new Broker("k" + node, node), 0))
            .toList();
    return RescuePlanner.ofSalvage(
        new Replacement(
            new TopicPartition("foo", 0),
            Path.of("salvaged"),
            1,
            origin(random),
            random.nextBoolean(),
            copies,
            random.nextBoolean() ? Optional.empty() : Optional.of(List.of()),
            List.of(),
            random.nextBoolean(),
            Optional.empty(),
            List.of(),
            ClusterIsrs.UNKNOWN),
        random.nextBoolean());
  }

  private static Origin origin(SplittableRandom random) {
    List<Replacement.Topic> topics = List.of(Replacement.Topic.values());
    return new Origin(
        topics.get(random.nextInt(topics.size())),
        random.nextBoolean(),
        random.nextBoolean(),
        random.nextBoolean(),
        List.of(),
        Map.of(),
        random.nextBoolean(),
        random.nextBoolean() ? List.of() : List.of(new Broker("broker 1", 1)));
  }
}
