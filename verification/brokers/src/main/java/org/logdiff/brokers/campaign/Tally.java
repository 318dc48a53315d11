package org.logdiff.brokers.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The outcomes of a campaign, by the question that logdiff was asked. */
public final class Tally {
  private final Map<String, Map<Outcome, Integer>> counts = new LinkedHashMap<>();
  private int failures;

  /**
   * @param answer the file of logdiff's answer, beside which the outcome is noted
   */
  public void add(String question, Path answer, String partition, Outcome outcome)
      throws IOException {
    counts
        .computeIfAbsent(question, any -> new EnumMap<>(Outcome.class))
        .merge(outcome, 1, Integer::sum);
    failures += outcome.isFailure ? 1 : 0;
    Files.writeString(
        answer.resolveSibling("outcomes.txt"),
        answer.getFileName() + " " + partition + " " + outcome + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  public int failures() {
    return failures;
  }

  public void print() {
    counts.forEach((question, outcomes) -> {
      System.out.println(question);
      outcomes.forEach((outcome, count) -> System.out.printf("%7d  %s%n", count, outcome));
    });
  }
}
