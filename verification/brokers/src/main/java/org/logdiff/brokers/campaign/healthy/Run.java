package org.logdiff.brokers.campaign.healthy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

  private static final Pattern START_DURING_COPY =
      Pattern.compile("started or stopped during the copy.*add --brokers-were running");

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
      return status == 1 || hasUnconditionalError() ? List.of("states a loss") : List.of();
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
    TornCopy torn = TornCopy.in(json, evidence);
    if (torn.isSuspected()) {
      faults.addAll(torn.faults(actions()));
    }
    actions().stream()
        .filter(action -> !torn.holdsBack(action))
        .flatMap(action -> action.findValuesAsText("type").stream())
        // The true answer to that question ends the plan.
        .takeWhile(type ->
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

  /**
   * Whether the first step is a question, whose answer the trial gives in a second run. {@code
   * txns} asks in a note.
   */
  boolean asksWhetherRunning() {
    return !words.contains(BROKERS_WERE)
        && (command().equals("txns")
            ? json.path("notExamined").toString().contains("add --brokers-were running")
            : firstStepIs("ask-whether-running") || firstStepIs("check-brokers-are-down"));
  }

  /**
   * Whether the answer asks about a broker that started during its copy, and leaves nothing else
   * open. The files of a stopped broker can look the same, and only a later metadata log could
   * tell.
   */
  boolean asksAboutStart() {
    return status == 3
        && evidence.truth() == Evidence.Truth.STARTING
        && !words.contains(BROKERS_WERE)
        && openNotes(json).anyMatch(Run::isAboutStart)
        && isOpenOnlyForCopying(true);
  }

  /** Whether the plan begins with a new copy, and nothing but torn copies is left open. */
  boolean doubtsCopy() {
    return status == 3
        && TornCopy.in(json, evidence).isSuspected()
        && firstStepIs("copy-again")
        && isOpenOnlyForCopying(asksAboutStart());
  }

  private boolean isOpenOnlyForCopying(boolean mayAskAboutStart) {
    Predicate<JsonNode> isAccepted = note -> mayAskAboutStart && isAboutStart(note);
    Set<String> torn = TornCopy.in(json, evidence).partitions();
    return openNotes(json.path("notExamined")).allMatch(isAccepted)
        && TornCopy.elements(json.path("partitions"))
            .filter(each -> !torn.contains(each.path("partition").asText()))
            .allMatch(each ->
                openNotes(each).findAny().isPresent()
                    ? openNotes(each).allMatch(isAccepted)
                    : !each.path("verdict").asText().equals("undetermined"));
  }

  private static Stream<JsonNode> openNotes(JsonNode part) {
    return part.findParents("leavesVerdictOpen").stream()
        .filter(note -> note.path("leavesVerdictOpen").asBoolean());
  }

  private static boolean isAboutStart(JsonNode note) {
    return START_DURING_COPY.matcher(note.path("why").asText()).find();
  }

  /** Those of all steps, and of their alternatives. */
  private List<JsonNode> actions() {
    return TornCopy.elements(json.at("/plan/steps"))
        .flatMap(step -> Stream.of(step.path("actions"), step.path("alternatives")))
        .flatMap(TornCopy::elements)
        .toList();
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
        .anyMatch(finding ->
            !finding.path("summary").asText().matches("(?is).*if the brokers are down.*"));
  }

  private boolean startsRunningBroker() {
    return command().equals("start") && evidence.stopped() == Evidence.NONE;
  }

  private boolean mayStayOpen() {
    return (status == 3 || (status == 2 && command().equals("txns")))
        && !json.isMissingNode()
        && (evidence.truth() == Evidence.Truth.INCOMPLETE
            || evidence.truth() == Evidence.Truth.UNRECORDED_CHANGE
            || startsRunningBroker()
            || asksWhetherRunning()
            || asksAboutStart()
            || doubtsCopy()
            || asksForController());
  }
}
