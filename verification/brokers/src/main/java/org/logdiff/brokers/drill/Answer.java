package org.logdiff.brokers.drill;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What one run of logdiff has said. */
record Answer(int status, String text, JsonNode json) {
  /** Whether this is the answer of a command, such as {@code start}. */
  boolean isOf(String command) {
    return json.path("schema").asText().startsWith("logdiff-" + command + "/");
  }

  /**
   * Whether chapter 4 of the manual lets the broker start after this answer of {@code start}.
   * Errors of other brokers give the status 1 too, and do not keep this broker stopped.
   */
  boolean allowsStart() {
    return status == 0
        || text.lines().anyMatch(line -> line.matches("Broker .*: no fault was found .*"));
  }

  /** The actions of its plan, or the steps of {@code export} and {@code salvage}, in order. */
  List<Step> steps() {
    return steps(Set.of());
  }

  /** The same, with the alternatives that have one of these ids. */
  List<Step> steps(Set<String> alternatives) {
    return Stream.concat(
            json.path("plan")
                .path("steps")
                .valueStream()
                .flatMap(step -> Step.ofPlan(step, alternatives)),
            json.path("steps").valueStream().map(Step::new))
        .toList();
  }

  /** The other way back that {@code salvage} may offer. */
  List<Step> stepsWithoutDowntime() {
    return json.path("stepsWithoutDowntime").valueStream().map(Step::new).toList();
  }

  /** The fingerprints of its errors and warnings. */
  Set<String> findings() {
    return findings(summary -> true);
  }

  /** The same, of the findings whose summary begins with one of these partitions. */
  Set<String> findingsOf(List<String> partitions) {
    return findings(
        summary -> partitions.stream().anyMatch(each -> summary.startsWith(each + ":")));
  }

  private Set<String> findings(Predicate<String> isWanted) {
    return json.findParents("fingerprint").stream()
        .filter(finding -> isWanted.test(finding.path("summary").asText()))
        .filter(finding -> !finding.path("severity").asText().equals("info"))
        .map(finding -> finding.path("fingerprint").asText())
        .collect(Collectors.toSet());
  }
}
