package org.logdiff.brokers.campaign.healthy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One answer of logdiff, and what is wrong with it.
 *
 * @param words the command and its arguments
 */
record Run(Evidence evidence, List<String> words, int status, String text, JsonNode json) {
  static final String CONTROLLER = "--bootstrap-controller";
  static final String BROKERS_WERE = "--brokers-were";

  /** A loss can be stated without any error, on the screen alone. */
  private static final Pattern LOSS =
      Pattern.compile(
          "(?i)committed records are missing|has the committed offsets|would (lose|destroy) records|(?<!unless the broker was running, )it is lost if");

  private static final Pattern HARMFUL_STEP =
      Pattern.compile(
          "rebuild-.*|(abort|commit)-transaction|write-.*|copy-log-tails|elect-complete-replica|salvage");

  String command() {
    return words.get(0);
  }

  List<String> faults() {
    if (evidence.truth() == Evidence.Truth.LOSS) {
      // The status of txns says nothing about the records.
      return status == 1 || status == 3 || command().equals("txns")
          ? List.of()
          : List.of("misses the loss");
    }
    if (startsRunningBroker() && asksWhetherRunning() && firstStepIs("check-brokers-are-down")) {
      // A power failure leaves the same files, and that step ends the plan.
      return hasUnconditionalError() ? List.of("states a loss") : List.of();
    }
    List<String> faults = new ArrayList<>();
    if (json.findValuesAsText("severity").contains("error")
        || !json.path("lostMarkers").isEmpty()
        || (!asksForController() && LOSS.matcher(text.replaceAll("\\s+", " ")).find())) {
      faults.add("states a loss");
    }
    if (json.path("blocked").findValuesAsText("waiting").contains("does-not-help")) {
      faults.add("calls a transaction stuck");
    }
    json.at("/plan/steps").findValuesAsText("type").stream()
        // The true answer to that question ends the plan.
        .takeWhile(
            type ->
                evidence.truth() != Evidence.Truth.UNRECORDED_CHANGE
                    || !type.equals("confirm-log-starts"))
        .filter(type -> type.equals("stop") || HARMFUL_STEP.matcher(type).matches())
        .distinct()
        .forEach(type -> faults.add("plans " + type));
    if (status != 0 && !mayStayOpen()) {
      faults.add("has a needless status");
    }
    return faults;
  }

  /** Whether the first step is a run that settles the question. */
  boolean asksForController() {
    return status == 3
        && words.contains(Runs.FETCHED)
        && !words.contains(CONTROLLER)
        && command().equals("start")
        && json.at("/plan/steps/0").toString().contains(CONTROLLER);
  }

  /** Whether the first step is a question, whose answer the trial gives in a second run. */
  boolean asksWhetherRunning() {
    return !words.contains(BROKERS_WERE)
        && (firstStepIs("ask-whether-running") || firstStepIs("check-brokers-are-down"));
  }

  boolean isSecondRun() {
    return words.contains(BROKERS_WERE)
        || (command().equals("start") && words.contains(CONTROLLER));
  }

  private boolean firstStepIs(String type) {
    return json.at("/plan/steps/0").findValuesAsText("type").contains(type);
  }

  private boolean hasUnconditionalError() {
    return json.findParents("severity").stream()
        .filter(finding -> finding.path("severity").asText().equals("error"))
        .anyMatch(
            finding ->
                !finding.path("summary").asText().matches("(?is).*if the brokers are down.*"));
  }

  private boolean startsRunningBroker() {
    return command().equals("start") && evidence.stopped() == Evidence.NONE;
  }

  private boolean mayStayOpen() {
    return status == (command().equals("txns") ? 2 : 3)
        && !json.isMissingNode()
        && (evidence.truth() == Evidence.Truth.INCOMPLETE
            || evidence.truth() == Evidence.Truth.UNRECORDED_CHANGE
            || startsRunningBroker()
            || asksWhetherRunning()
            || asksForController());
  }
}
