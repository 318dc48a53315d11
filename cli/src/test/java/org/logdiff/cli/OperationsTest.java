package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A program that follows the operations of a step does what a person does who reads its sentences.
 * {@link JsonRun} holds every document of the tests to that law.
 */
class OperationsTest {
  /** For the beginning of an operation's type, the sentences that ask for it. */
  private static final Map<String, Pattern> SENTENCES =
      Map.of(
          "stop",
          Pattern.compile(
              "(^|[.:] )(Stop (kafka\\d|broker|every broker|the broker|all )|Check that [^(.]* is stopped)"),
          "start",
          Pattern.compile(
              "((^|\\. )Start|[Tt]hen start|, and start) (kafka\\d|brokers? \\d|it\\b(?! as it is)|the broker|the stopped|the voters)"),
          "wait-until-in-isr",
          Pattern.compile("[Ww]ait until [^.]*(in the ISR|caught up)"),
          "wait-until-out-of-isr-and-elr",
          Pattern.compile("has left both the ISR and the ELR"));

  /** By the command's text, so that it also finds a command that the review does not know. */
  private static final Pattern CHANGES_FILES =
      Pattern.compile(
          "^(?=.*BROKER_LOG_DIR)(?!logdiff )(.*[ (;'])?((mv|rm|ln|dd|touch|truncate|chown|chmod|sed -i) |>\"\\$\\{BROKER_LOG_DIR)");

  private static final Pattern MOVES_REPLICA =
      Pattern.compile("BROKER_LOG_DIR.* mv [\\w./-]+-\\d+ ");

  /** "If it is running, copy them instead", above a command that moves them. */
  private static final Pattern ASKS_FOR_ANOTHER_COMMAND =
      Pattern.compile(
          "(^|\\. )If [^.]*, (use --|(copy|move|delete|type) [^.]*instead)"
              + "|(^|\\. )((Give|Simulate) [^.]*log dirs after --beside|Add the log dirs|Remove those)");

  /** A program or an option. The operator's answers fill a placeholder, so no command has them. */
  private static final Pattern TYPED =
      Pattern.compile(
          "logdiff (check|clean|collect|explain|export|key|risk|salvage|start|txns|usage)\\b"
              + "|kafka-[a-z-]+\\.sh|(?<![\\w-])--(?!no-unclean-election|cannot-answer)[a-z][a-z-]+");

  private static final Sample SAMPLE = Samples.named("lost-tombstone");

  static void requireOperationsOfSentences(JsonNode document) {
    for (JsonNode step : document.findParents("instructions")) {
      JsonNode instructions = step.get("instructions");
      for (int i = 0; i < instructions.size(); i++) {
        int index = i;
        List<String> types =
            step.path("operations")
                .valueStream()
                .filter(each -> each.get("instruction").asInt() == index)
                .map(each -> each.get("type").asString())
                .toList();
        String text = instructions.get(i).get("text").asString();
        requireFittingCommands(step, i);
        SENTENCES.forEach((type, sentence) ->
            assertTrue(
                !sentence.matcher(text).find()
                    || types.stream().anyMatch(each -> each.startsWith(type)),
                () -> "plan/Operations or AdviceBuilder.asking lacks " + type + " for: " + text));
      }
      List<Integer> places =
          step.path("operations")
              .valueStream()
              .map(each -> each.get("instruction").asInt())
              .toList();
      assertEquals(places.stream().sorted().toList(), places, step::toString);
      assertTrue(
          places.stream().allMatch(place -> place >= 0 && place < Math.max(1, instructions.size())),
          step::toString);
    }
  }

  private static void requireFittingCommands(JsonNode step, int index) {
    JsonNode instruction = step.get("instructions").get(index);
    boolean isStopped =
        step.path("preconditions").toString().contains("\"broker-stopped\"")
            || step.path("type").asString().equals("move-foreign-files");
    for (JsonNode operation : step.path("operations")) {
      String type = operation.get("type").asString();
      if (type.equals("stop")) {
        isStopped = operation.get("instruction").asInt() <= index;
      } else if (type.startsWith("start") && operation.get("instruction").asInt() <= index) {
        isStopped = false;
      }
    }
    for (JsonNode command : instruction.path("commands")) {
      assertTrue(
          isStopped || !CHANGES_FILES.matcher(command.asString()).find(),
          () -> "this changes the files of a broker that may be running: " + instruction);
      assertTrue(
          !MOVES_REPLICA.matcher(command.asString()).find()
              || step.toString().contains("f=cleaner-offset-checkpoint"),
          () -> "this leaves the partition's entry in the cleaner's checkpoint: " + instruction);
      assertFalse(
          ASKS_FOR_ANOTHER_COMMAND.matcher(instruction.get("text").asString()).find(),
          () -> "the sentence asks for another command than its own: " + instruction);
    }
    JsonNode commands = instruction.path("commands");
    for (MatchResult named : TYPED.matcher(instruction.get("text").asString()).results().toList()) {
      assertTrue(
          commands.isEmpty() || commands.toString().contains(named.group()),
          () -> "the commands lack the " + named.group() + " of their sentence: " + instruction);
    }
  }

  @Test
  void aMoveOnABrokerThatMayRunBreaksTheLaw() throws IOException {
    for (String instruction :
        List.of(
            "{'text': 'Move it:', 'commands': ['(cd $BROKER_LOG_DIR && mv foo-0 /backup)']}",
            "{'text': 'Move it:', 'hosts': {'scope': 'stopped'}, 'commands': ['(cd $BROKER_LOG_DIR && mv foo-0 /backup)']}",
            "{'text': 'Give the other log dirs after --beside:', 'commands': ['logdiff start DIR']}",
            "{'text': 'Copy it. logdiff export reads the copy:', 'commands': ['cp -a foo-0 copy']}",
            "{'text': 'Export it, also with --latest:', 'commands': ['logdiff export DIR']}",
            "{'text': 'If it is running, copy them instead:', 'commands': ['true']}")) {
      JsonNode step =
          new ObjectMapper()
              .readTree(("{'instructions': [" + instruction + "]}").replace('\'', '"'));
      assertThrows(AssertionError.class, () -> requireOperationsOfSentences(step), instruction);
    }
  }

  @Test
  void aRebuildOnTheDiskStartsTheBrokerOnlyWhenItCannotBeElected() throws IOException {
    JsonNode report =
        JsonRun.of(
            SAMPLE.broker("kafka1"),
            SAMPLE.broker("kafka2"),
            SAMPLE.broker("kafka3"),
            "-p",
            "foo-0");
    assertEquals(
        List.of(
            "4 stop kafka2=2",
            "5 simulate-start kafka2=2",
            "8 wait-until-out-of-isr-and-elr kafka2=2",
            "10 start kafka2=2",
            "10 wait-until-in-isr kafka2=2"),
        operations(report, "rebuild-on-disk"));
    assertEquals(
        List.of("7 wait-until-directory-dropped kafka2=2", "10 wait-until-in-isr kafka2=2"),
        operations(report, "rebuild-by-reassignment"));
    assertEquals(
        "replicas", step(report, "save-copies").at("/instructions/0/hosts/scope").asString());
  }

  @Test
  void salvageStopsTheBrokerAndStartsItUnlessAnotherPlanDoes(@TempDir Path folder)
      throws IOException {
    Path broker = SAMPLE.broker("kafka1");
    JsonNode alone =
        JsonRun.of("salvage", broker, "-p", "foo-0", "--out", folder.resolve("a/foo-0"));
    assertEquals(List.of("0 stop kafka1=1"), operations(alone, "replace-directory"));
    assertEquals("foo-0", step(alone, "replace-directory").get("partition").asString());
    assertEquals(
        List.of("0 simulate-start kafka1=1", "1 start kafka1=1"),
        operations(alone, "start-replaced-brokers"));

    JsonNode inPlan =
        JsonRun.of(
            "salvage", broker, "-p", "foo-0", "--out", folder.resolve("b/foo-0"), "--keep-stopped");
    assertEquals(List.of("0 keep-stopped kafka1=1"), operations(inPlan, "leave-stopped"));
  }

  private static JsonNode step(JsonNode document, String type) {
    return document.findParents("instructions").stream()
        .filter(step -> step.get("type").asString().equals(type))
        .findFirst()
        .orElseThrow();
  }

  private static List<String> operations(JsonNode document, String type) {
    return step(document, type)
        .get("operations")
        .valueStream()
        .map(each ->
            "%s %s %s=%s"
                .formatted(
                    each.get("instruction"),
                    each.get("type").asString(),
                    each.at("/nodes/listed/0/name").asString(),
                    each.at("/nodes/listed/0/nodeId")))
        .toList();
  }
}
