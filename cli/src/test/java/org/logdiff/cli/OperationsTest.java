package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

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
                .map(each -> each.get("type").asText())
                .toList();
        String text = instructions.get(i).get("text").asText();
        SENTENCES.forEach(
            (type, sentence) ->
                assertTrue(
                    !sentence.matcher(text).find()
                        || types.stream().anyMatch(each -> each.startsWith(type)),
                    () ->
                        "plan/Operations or AdviceBuilder.asking lacks " + type + " for: " + text));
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
            "1 stop kafka2=2",
            "2 simulate-start kafka2=2",
            "4 wait-until-out-of-isr-and-elr kafka2=2",
            "5 start kafka2=2",
            "5 wait-until-in-isr kafka2=2"),
        operations(report, "rebuild-on-disk"));
    assertEquals(
        List.of("2 wait-until-directory-dropped kafka2=2", "5 wait-until-in-isr kafka2=2"),
        operations(report, "rebuild-by-reassignment"));
    assertEquals(
        "replicas", step(report, "save-copies").at("/instructions/0/hosts/scope").asText());
  }

  @Test
  void salvageStopsTheBrokerAndStartsItUnlessAnotherPlanDoes(@TempDir Path folder)
      throws IOException {
    Path broker = SAMPLE.broker("kafka1");
    JsonNode alone =
        JsonRun.of("salvage", broker, "-p", "foo-0", "--out", folder.resolve("a/foo-0"));
    assertEquals(List.of("0 stop kafka1=1"), operations(alone, "replace-directory"));
    assertEquals("foo-0", step(alone, "replace-directory").get("partition").asText());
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
        .filter(step -> step.get("type").asText().equals(type))
        .findFirst()
        .orElseThrow();
  }

  private static List<String> operations(JsonNode document, String type) {
    return step(document, type)
        .get("operations")
        .valueStream()
        .map(
            each ->
                "%s %s %s=%s"
                    .formatted(
                        each.get("instruction"),
                        each.get("type").asText(),
                        each.at("/nodes/listed/0/name").asText(),
                        each.at("/nodes/listed/0/nodeId")))
        .toList();
  }
}
