package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.PlanSection;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** No printed plan says a step twice, or undoes what it has not done. */
class PrintedStepsLawTest {
  private static final Pattern STEP = Pattern.compile("(?m)^  \\d+\\. (.*)((?:\n    .*)*)");
  private static final Pattern REPLICA_LIST =
      Pattern.compile("\"topic\":\"([^\"]+)\",\"partition\":(\\d+),\"replicas\":\\[([\\d,]+)]");
  private static final Pattern BROKER = Pattern.compile("broker \\d+");
  private static final Set<String> FILLERS =
      Set.of("", "-", "a", "an", "the", "that", "those", "its");

  static List<Sample> samples() {
    return Effort.oneIn(1, 0, Samples.all());
  }

  @ParameterizedTest
  @MethodSource("samples")
  void holdsForTheSamples(Sample sample) {
    String all = sample.directory().toString();
    String one = sample.brokers().getLast().toString();
    List<String> faults = new ArrayList<>();
    for (List<String> command :
        List.of(
            List.of("compare", all),
            List.of("compare", all, "--partition=foo-0"),
            List.of("txns", all),
            List.of("risk", all),
            List.of("check", all),
            List.of("start", one, "--beside", sample.brokers().getFirst().toString()))) {
      TestConsole test = TestConsole.pipe();
      Program.run(
          test.console,
          Stream.concat(command.stream(), Stream.of("--plan")).toArray(String[]::new));
      faults.addAll(faults(test.out()));
    }
    assertEquals(List.of(), faults);
  }

  @ParameterizedTest
  @EnumSource(FindingKind.class)
  void holdsForAnExampleOfEachFinding(FindingKind kind) throws IOException {
    StringBuilder text = new StringBuilder();
    new PlanSection(new Page(text, new Paint(false), TestConsole.pipe().console.printable()))
        .render(Planner.resultOf(FindingPageStepsTest.example(kind)).plan(), TextLength.PLAN);
    assertEquals(List.of(), faults(text.toString()));
  }

  private static List<String> faults(String plan) {
    List<String> faults = new ArrayList<>(ordersRestoredInVain(plan));
    for (Matcher step = STEP.matcher(plan); step.find(); ) {
      for (String title : sentences(step.group(1))) {
        sentences(step.group(2)).stream()
            .filter(sentence -> repeats(sentence, title))
            .forEach(sentence -> faults.add("\n" + title + " is repeated by: " + sentence));
      }
    }
    return faults;
  }

  private static List<String> sentences(String text) {
    return List.of(text.strip().split("(?<=[.:])\\s+|\n\\s*"));
  }

  /**
   * Whether a sentence begins as the title does, and has four fifths of its words. The heading of
   * one broker's part in a step for several adds that broker, and two words only label a command.
   */
  private static boolean repeats(String sentence, String title) {
    List<String> own = words(title);
    List<String> below = words(sentence);
    return own.size() > 2
        && below.indexOf(own.getFirst()) == 0
        && brokers(sentence).equals(brokers(title))
        && 5 * own.stream().filter(below::contains).count() >= 4L * own.size();
  }

  private static List<String> brokers(String text) {
    return BROKER.matcher(text).results().map(MatchResult::group).distinct().toList();
  }

  private static List<String> words(String text) {
    return Stream.of(text.toLowerCase(Locale.ROOT).split("[^\\w-]+"))
        .filter(word -> !FILLERS.contains(word))
        .toList();
  }

  /** The partitions whose restored order is the one that the earlier commands have left. */
  private static List<String> ordersRestoredInVain(String plan) {
    Map<String, String> orders = new HashMap<>();
    List<String> inVain = new ArrayList<>();
    for (String line : plan.lines().toList()) {
      for (Matcher list = REPLICA_LIST.matcher(line); list.find(); ) {
        String partition = list.group(1) + "-" + list.group(2);
        String earlier = orders.put(partition, list.group(3));
        if (line.endsWith("original.json") && (earlier == null || earlier.equals(list.group(3)))) {
          inVain.add("\nThe order of " + partition + " is restored, but was never changed.");
        }
      }
    }
    return inVain;
  }
}
