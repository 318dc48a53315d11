package org.logdiff.cli.watch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionRisk.Answer;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.WithoutVerdict;
import org.logdiff.cli.risk.ForecastAnswer;
import org.logdiff.cli.risk.ForecastSteps;
import org.logdiff.cli.risk.OutageWords;
import org.logdiff.cli.risk.ShownStep;
import org.logdiff.cli.watch.Concern.Level;
import org.logdiff.cli.watch.Observer.Observed;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.OutageForecast;
import org.logdiff.live.state.Standing;
import org.logdiff.live.state.StateSummary;

/**
 * Turns what the runs have found into the concerns of the status page. The gravest one is the
 * verdict in the metrics. It is healthy only if the exit statuses of both runs are 0.
 */
final class Concerns {

  private static final int MOST_OUTAGES = 3;

  private final WatchStatus status;
  private final PageCommands commands;
  private final long nowMs;
  private final List<Concern> all = new ArrayList<>();

  private Concerns(WatchStatus status, long nowMs) {
    this.status = status;
    commands = status.setup().commands();
    this.nowMs = nowMs;
  }

  /** The gravest first; never empty. */
  static List<Concern> of(WatchStatus status, long nowMs) {
    Concerns concerns = new Concerns(status, nowMs);
    status
        .state()
        .ifPresent(state -> concerns.all.addAll(new ErrorConcerns(state, concerns.commands).all()));
    concerns.ofObserver();
    status.forecast().filter(OutageForecast::isBlind).ifPresent(concerns::ofHidden);
    status.forecast().ifPresent(concerns::ofOutages);
    status.summary().ifPresent(concerns::ofVerdicts);
    concerns.ofComparisons();
    status.forecast().ifPresent(concerns::ofRestOfForecast);
    if (concerns.all.isEmpty()) {
      concerns.healthy(status.summary().orElseThrow(), status.forecast().orElseThrow());
    }
    return concerns.all.stream().sorted(Comparator.comparing(Concern::level)).toList();
  }

  private void add(Level level, String headline, List<String> facts, ShownStep action) {
    all.add(new Concern(level, headline, facts, List.of(action)));
  }

  private void ofObserver() {
    long lastMs = status.observed().map(Observed::endedAtMs).orElse(status.setup().startedAtMs());
    Optional<Observed> failed = status.observed().filter(each -> each.forecast().isEmpty());
    String consequence =
        "No warning can come before a loss. "
            + status
                .forecast()
                .map(each ->
                    "This page shows the ISRs of "
                        + Times.readable(each.observation().atMs())
                        + ".")
                .orElse("No observation has succeeded since logdiff watch started.");
    if (failed.isPresent() || !status.stateProblem().isEmpty()) {
      List<String> reasons =
          Stream.concat(
                  failed.stream().flatMap(each -> each.complaints().stream()),
                  Stream.of(status.stateProblem()))
              .filter(each -> !each.isEmpty())
              .distinct()
              .map(Concerns::sentence)
              .toList();
      add(
          Level.BLIND,
          status.stateProblem().isEmpty()
              ? "the last observation of the cluster failed."
              : "the state file cannot be read.",
          Stream.concat(reasons.stream(), Stream.of(consequence)).toList(),
          step(
              "Remove the cause that is named here. logdiff watch tries again every "
                  + Figures.duration(status.setup().timetable().observeEveryMs())
                  + ", and reads the client's properties each time."));
    } else if (nowMs - lastMs > status.setup().timetable().lateAfterMs()) {
      add(
          Level.BLIND,
          "no observation has ended for " + Figures.duration(nowMs - lastMs) + ".",
          List.of(consequence),
          step("Check that the brokers answer, and restart logdiff watch if they do."));
    } else if (status.observed().isEmpty() || status.state().isEmpty()) {
      add(
          Level.UNDETERMINED,
          "the first observation has not ended yet.",
          List.of(),
          step("Wait a moment."));
    }
  }

  private void ofHidden(OutageForecast forecast) {
    if (forecast.hidden().isEmpty()) {
      add(
          Level.BLIND,
          "the brokers show no topic to this client.",
          List.of("No warning can come before a loss."),
          step(
              "If the cluster has topics, give the client of logdiff watch the permissions Read and DescribeConfigs on them."));
      return;
    }
    add(
        Level.BLIND,
        "the brokers hide %s of %s from this client."
            .formatted(
                Figures.number(forecast.hidden().size()),
                Figures.count(forecast.partitions().size(), "partition")),
        List.of(
            "Hidden, and not known to be deleted: "
                + names(forecast.hidden())
                + ". This page shows their last known state, and cannot warn of a new outage."),
        step(
            "Give the client of logdiff watch the permissions Read and DescribeConfigs on these topics again, or give up a topic with --exclude-topic."));
  }

  private void ofOutages(OutageForecast forecast) {
    boolean isPauseShown = false;
    List<OutageWords> outages = OutageWords.of(forecast);
    for (Answer answer : List.of(Answer.AT_RISK, Answer.UNDETERMINED)) {
      List<OutageWords> own =
          outages.stream().filter(each -> each.stage().answer() == answer).toList();
      if (own.isEmpty()) {
        continue;
      }
      OutageWords first = own.get(0);
      List<ShownStep> actions = new ArrayList<>(List.of(step(first.action())));
      if (first.stage().isCountingDown()) {
        actions.addAll(
            isPauseShown
                ? List.of(step("The commands above pause these topics too."))
                : steps(true));
        isPauseShown = true;
      } else if (first.stage() == OutageForecast.Stage.RETURNED) {
        actions.set(0, step(whenCompared()));
      }
      all.add(
          new Concern(
              answer == Answer.AT_RISK ? Level.AT_RISK : Level.UNDETERMINED,
              answer == Answer.AT_RISK
                  ? first.warning(nowMs)
                  : "broker "
                      + first.node()
                      + " may have missed tombstones or transaction markers.",
              facts(own),
              actions));
    }
  }

  private static List<String> facts(List<OutageWords> outages) {
    return outages.stream()
        .limit(MOST_OUTAGES)
        .map(each -> each.fact() + " Affected: " + each.names() + ".")
        .toList();
  }

  /** The planner's steps that pause compaction, or those that resume it. */
  private List<ShownStep> steps(boolean areUrgent) {
    ForecastAnswer answer = status.answer().orElseThrow();
    return ForecastSteps.of(
        answer.plan().actions().stream()
            .filter(each -> each.phase().isUrgent() == areUrgent)
            .toList(),
        answer.forecast().observation(),
        commands.forTools());
  }

  private void ofVerdicts(StateSummary state) {
    List<WithoutVerdict> groups = WithoutVerdict.of(state);
    boolean isHidingShown = status.forecast().filter(OutageForecast::isBlind).isPresent();
    Optional<WithoutVerdict> first =
        groups.stream()
            .filter(each -> !isHidingShown || each.standing() != Standing.HIDDEN)
            .findFirst();
    if (first.isEmpty()) {
      return;
    }
    add(
        Level.UNDETERMINED,
        "%s of %s %s no current verdict."
            .formatted(
                Figures.number(state.withoutVerdict()),
                Figures.count(state.total(), "partition"),
                state.withoutVerdict() == 1 ? "has" : "have"),
        groups.stream().map(each -> each.why() + ": " + names(each.partitions()) + ".").toList(),
        toGetVerdicts(state, first.get()));
  }

  private ShownStep toGetVerdicts(StateSummary state, WithoutVerdict first) {
    if (first.standing() == Standing.HIDDEN) {
      return step("Let the client read the topic again; " + StateSummary.IF_HIDDEN + ".");
    }
    if (!state.awaited().isEmpty()) {
      return step(
          "Bring %s %s back into the ISR. A partition gets no verdict while one of its replicas is out of the ISR."
              .formatted(
                  state.awaited().size() == 1 ? "broker" : "brokers",
                  Words.some(
                      state.awaited().keySet().stream().map(Object::toString).toList(),
                      MOST_OUTAGES)));
    }
    if (isComparisonNear()) {
      return step(whenCompared());
    }
    return commands.comparison(
        first.standing() == Standing.UNDETERMINED
            ? "Compare the replicas. The report says what is missing for a verdict."
            : whenCompared() + " To get the verdicts now, compare the replicas yourself.",
        first.partitions());
  }

  private boolean isComparisonNear() {
    return status.awaitingFollowUp() > 0
        || status.comparisons().stream().anyMatch(WatchStatus.Comparisons::isRunning);
  }

  private String whenCompared() {
    if (!isComparisonNear()) {
      return "The partitions wait for the scheduled comparison at %s. If that happens often, raise --budget."
          .formatted(Times.readable(status.nextScheduledMs()));
    }
    return status.awaitingFollowUp() > 0
        ? "Wait: logdiff watch compares these partitions next."
        : "Wait: a comparison is running.";
  }

  private void ofComparisons() {
    ComparisonRecord last = status.scheduled().record();
    if (last.failuresInARow() > 0) {
      add(
          Level.UNDETERMINED,
          "the scheduled comparison has failed.",
          List.of(
              "The attempt of %s failed: %s."
                  .formatted(Times.readable(last.endedAtMs()), last.problem())),
          step(
              "Remove the cause. The comparison is tried again at "
                  + Times.readable(status.nextScheduledMs())
                  + "."));
    } else if (last.result().outcome().failures() > 0) {
      add(
          Level.UNDETERMINED,
          "the last scheduled comparison could not do everything.",
          List.of(
              "It ended at %s, with %s."
                  .formatted(
                      Times.readable(last.result().atMs()),
                      Figures.count(last.result().outcome().failures(), "failure"))),
          step(
              "Read the report of the scheduled comparison, which names each failure. The link is at the end of this page."));
    }
  }

  private void ofRestOfForecast(OutageForecast forecast) {
    if (!forecast.longOpen().isEmpty()) {
      add(
          Level.UNDETERMINED,
          "a transaction that is open on all replicas may be hanging.",
          List.of(
              "Open for more than 15 minutes, which holds back read_committed consumers and compaction: "
                  + names(
                      forecast.longOpen().stream()
                          .map(each -> each.transaction().partition())
                          .distinct()
                          .toList())
                  + "."),
          commands.openTransactions("Find out whether the coordinator will end the transaction."));
    }
    if (forecast.isBlind() && forecast.observation().partitions().isEmpty()) {
      return; // the notes would only repeat that
    }
    List<String> notes =
        forecast.notExamined().stream()
            .filter(NotExamined::leavesVerdictOpen)
            .map(note -> "Not examined: " + note.what() + ": " + note.why() + ".")
            .toList();
    if (!notes.isEmpty() || (all.isEmpty() && forecast.answer() != Answer.NOT_AT_RISK)) {
      add(
          Level.UNDETERMINED,
          "the last observation could not examine everything.",
          notes,
          step(
              "Remove the cause that is named here. The log of logdiff watch has the whole report."));
    } else if (status.summary().filter(each -> each.total() == 0).isPresent()) {
      add(
          Level.UNDETERMINED,
          "no watched partition has two replicas.",
          List.of("A partition with one replica has nothing to be compared with."),
          step("Check --bootstrap-server, --topic and --exclude-topic."));
    }
  }

  private void healthy(StateSummary state, OutageForecast forecast) {
    List<OutageWords> outages = OutageWords.of(forecast);
    List<String> facts = new ArrayList<>(facts(outages));
    List<ShownStep> actions = new ArrayList<>();
    outages.stream()
        .filter(each -> each.stage().isCountingDown())
        .limit(1)
        .forEach(each -> actions.add(step(each.action())));
    if (!forecast.pausedTopics().isEmpty()) {
      facts.add(
          "Compaction of "
              + Words.some(forecast.pausedTopics(), MOST_OUTAGES)
              + " is paused, so the logs grow.");
      actions.addAll(steps(false));
    }
    if (!forecast.shortTopics().isEmpty()) {
      facts.add(
          "No warning can come in time for "
              + Words.some(forecast.shortTopics(), MOST_OUTAGES)
              + ", because delete.retention.ms is too short. Such a topic is compared after each outage.");
    }
    state
        .oldestVerdictAgeMs()
        .ifPresent(ms -> facts.add("The oldest verdict is " + Figures.duration(ms) + " old."));
    String partitions = Figures.count(state.total(), "partition");
    boolean isMuted = state.knownFindings() > 0 || forecast.known() > 0;
    if (isMuted) {
      facts.add(
          "--known leaves out "
              + Figures.count(Math.max(state.knownFindings(), forecast.known()), "finding")
              + "."
              + (state.muted().isEmpty()
                  ? ""
                  : " Muted, and not repaired: " + names(state.muted()) + "."));
    }
    if (actions.isEmpty()) {
      facts.add(0, "Nothing needs to be done.");
    }
    all.add(
        new Concern(
            Level.HEALTHY,
            isMuted
                ? "no new error and no new risk in " + partitions + "."
                : "the replicas of "
                    + partitions
                    + " are consistent, and "
                    + (outages.isEmpty() ? "nothing is at risk." : "no warning is due yet."),
            facts,
            actions));
  }

  static ShownStep step(String text, Command... commands) {
    return new ShownStep(text, List.of(commands));
  }

  static String names(Collection<TopicPartition> partitions) {
    return Phrases.partitions(partitions.stream().map(Object::toString).toList());
  }

  private static String sentence(String clause) {
    return "The reason: " + clause + (clause.endsWith(".") ? "" : ".");
  }
}
