package org.logdiff.analysis;

import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.model.Witnessed;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.format.disk.EvidenceView;

/**
 * An operator who knows nothing of logdiff's rules, reads the question with which the plan ends,
 * and compares again until no new question comes.
 *
 * @param comparison compares the replicas under a statement
 */
record QuestionedOperator(
    Witnessed life, Function<OperatorStatement, ComparisonReport> comparison) {
  private static final Pattern SINCE =
      Pattern.compile("since (\\d{4}-\\S+?)[T ](\\d\\d:\\d\\d(:\\d\\d)?)");
  private static final Pattern AWAY = Pattern.compile("--away ([0-9,]+|none)");
  private static final int MOST_ROUNDS = 3;

  /** Runs each printed command that needs no input. */
  OperatorStatement runningWhatIsPrinted() {
    return rounds((question, earlier) -> {
      String commands =
          question.instructions().stream()
              .flatMap(each -> each.commands().stream())
              .map(command -> String.join(" ", command.parts()))
              .collect(Collectors.joining("\n"));
      Matcher away = AWAY.matcher(commands);
      return new OperatorStatement(
          commands.contains("--no-unclean-election"),
          away.find()
              ? Optional.of(
                  Stream.of(away.group(1).split(","))
                      .filter(each -> !each.equals("none"))
                      .map(OperatorStatement.Outage::new)
                      .toList())
              : Optional.empty());
    });
  }

  /**
   * Names only the events that a printed sentence asks for.
   *
   * @param forgetting chooses the one event that the operator forgets; empty for none
   */
  OperatorStatement answering(OptionalLong forgetting) {
    return rounds((question, earlier) -> {
      String text =
          question.title()
              + question.instructions().stream()
                  .map(Advice.Instruction::text)
                  .collect(Collectors.joining(" "));
      List<Witnessed.Away> events = eventsAskedFor(text);
      boolean asksElections = text.contains("Was there an unclean leader election");
      boolean wasUnclean = life.hadUncleanElection();
      int count = events.size() + (asksElections && wasUnclean ? 1 : 0);
      if (forgetting.isPresent() && count > 0) {
        int forgotten = new SplittableRandom(forgetting.getAsLong()).nextInt(count);
        wasUnclean &= forgotten < events.size();
        if (forgotten < events.size()) {
          events.remove(forgotten);
        }
      }
      return new OperatorStatement(
          earlier.hadNoUncleanElection() || (asksElections && !wasUnclean),
          text.contains("For BROKERS")
              ? Optional.of(
                  events.stream()
                      .map(away -> new OperatorStatement.Outage("" + away.nodeId()))
                      .distinct()
                      .toList())
              : earlier.outages());
    });
  }

  private List<Witnessed.Away> eventsAskedFor(String text) {
    Matcher since = SINCE.matcher(text);
    long sinceMs =
        since.find()
            ? LocalDateTime.parse(since.group(1) + "T" + since.group(2))
                .toInstant(ZoneOffset.UTC)
                .toEpochMilli()
            : Long.MIN_VALUE;
    List<Witnessed.Away> events = new ArrayList<>();
    if (text.contains("were down or out of the ISR for")) {
      life.absences().stream()
          .filter(away ->
              life.untilMs(away) >= sinceMs
                  && life.untilMs(away) - away.fromMs() >= life.shortestRetentionMs(away))
          .forEach(events::add);
    }
    if (text.contains("a replica added, moved in, or copied again")) {
      life.copyings().stream().filter(copying -> copying.fromMs() >= sinceMs).forEach(events::add);
    }
    return events;
  }

  private OperatorStatement rounds(
      BiFunction<Advice, OperatorStatement, OperatorStatement> answer) {
    OperatorStatement statement = OperatorStatement.NONE;
    for (int round = 0; round < MOST_ROUNDS; round++) {
      Optional<Advice> question =
          Comparison.resultOf(new EvidenceView(), comparison.apply(statement))
              .plan()
              .actionsAndAlternatives()
              .stream()
              .filter(action -> action.type() == ClusterAction.DECIDE)
              .map(PlanWords::of)
              .findFirst();
      if (question.isEmpty()) {
        break;
      }
      statement = answer.apply(question.get(), statement);
    }
    return statement;
  }
}
