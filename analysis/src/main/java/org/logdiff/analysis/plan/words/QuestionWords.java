package org.logdiff.analysis.plan.words;

import static org.logdiff.analysis.plan.Provision.ASK_ABOUT_ELECTIONS;
import static org.logdiff.analysis.plan.Provision.ASK_ABOUT_OUTAGES;
import static org.logdiff.analysis.plan.Provision.FETCH_FROM_CONTROLLERS;
import static org.logdiff.analysis.plan.Provision.LEAVE_COMPACTION_PAUSED;
import static org.logdiff.analysis.plan.Provision.NAME_BROKERS_AWAY;
import static org.logdiff.analysis.plan.Provision.SUGGEST_CANNOT_ANSWER;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.plan.Action;
import org.logdiff.analysis.plan.Target;
import org.logdiff.analysis.report.Premises;
import org.logdiff.analysis.report.Words;

/** The words for the question with which a plan ends. */
public final class QuestionWords {
  private static final String OUTAGES = "which brokers had an outage";
  private static final String ELECTIONS = "whether there was an unclean leader election";
  private static final String CANNOT_ANSWER =
      "If you cannot find out, add --cannot-answer instead: that plan can lose data.";

  private final Subject subject;
  private final List<Premises.Question> questions;
  private final Premises.Answer likeliest;
  private final boolean asksOutages;
  private final boolean asksElections;

  QuestionWords(Subject subject) {
    this.subject = subject;
    questions =
        subject.targets().stream().flatMap(each -> each.assessment().question().stream()).toList();
    likeliest = questions.get(0).likeliest();
    asksOutages = subject.has(ASK_ABOUT_OUTAGES);
    asksElections = subject.has(ASK_ABOUT_ELECTIONS);
  }

  /** What one screen shows below the title of the step. */
  public static List<Advice.Instruction> inShort(Action question) {
    return new QuestionWords(new Subject(question)).inShort();
  }

  private List<Advice.Instruction> inShort() {
    List<String> metrics = new ArrayList<>();
    if (asksOutages) {
      metrics.add("UnderReplicatedPartitions");
    }
    if (asksElections) {
      metrics.add("UncleanLeaderElectionsPerSec");
    }

    return new AdviceBuilder("")
        .say(
            "See the history of "
                + (metrics.size() == 1 ? "the metric " : "the metrics ")
                + Words.and(metrics)
                + (subject.has(FETCH_FROM_CONTROLLERS)
                    ? ", or fetch with --bootstrap-controller, which makes the question unnecessary. "
                    : ". ")
                + condition(),
            command())
        .say(
            (subject.has(LEAVE_COMPACTION_PAUSED)
                    ? "Leave compaction of " + subject.topics() + " paused until then. "
                    : "")
                + CANNOT_ANSWER)
        .build()
        .instructions();
  }

  Advice advice() {
    AdviceBuilder advice =
        new AdviceBuilder(
            "Find out "
                + (!asksOutages
                    ? ELECTIONS
                    : asksElections ? OUTAGES + " and " + ELECTIONS : OUTAGES)
                + "; the repair of "
                + subject.partitions()
                + " depends on it");
    advice.say(questions.get(0).text());
    if (subject.targets().size() > 1) {
      advice.say(
          "That offset is of %s. The answer must hold for all of %s, since their differing records were written."
              .formatted(
                  subject.targets().get(0).partition(),
                  Words.and(subject.targets().stream().map(Target::partition).toList())));
    }
    questions.stream()
        .flatMap(question -> question.howToFindOut().stream())
        .distinct()
        .forEach(advice::say);
    return advice
        .say(condition(), command())
        .say(
            "Follow the plan that it prints. Until then, "
                + (subject.has(LEAVE_COMPACTION_PAUSED) ? "leave compaction paused and " : "")
                + "rebuild none of these replicas: the better data may be lost with one.")
        .say(
            (asksElections ? "If there was an unclean election, or if" : "If")
                + " you cannot find out, add --cannot-answer instead. That plan has the owners of the data choose what to keep.")
        .risk("An answer that is not true can make a wrong replica look correct.");
  }

  private String condition() {
    if (subject.has(SUGGEST_CANNOT_ANSWER)) {
      return "The files suggest that there was one. In that case, run this.";
    }
    if (subject.has(NAME_BROKERS_AWAY)) {
      return (likeliest.hadNoUncleanElection() ? "If no election was unclean, run" : "Then run")
          + " this with the node ids of those brokers for BROKERS.";
    }
    List<String> clauses = new ArrayList<>();
    List<String> away = likeliest.brokersAway();
    if (!away.isEmpty()) {
      clauses.add(
          "only %s %s had an outage"
              .formatted(away.size() == 1 ? "broker" : "brokers", Words.and(away)));
    }
    if (likeliest.hadNoUncleanElection()) {
      clauses.add("no election was unclean");
    }
    return "If " + String.join(" and ", clauses) + ", run this.";
  }

  private Command command() {
    List<String> parts = new ArrayList<>(List.of("logdiff"));
    if (likeliest.commandLine().isEmpty()) {
      parts.add("DIR DIR...");
    }
    likeliest.commandLine().stream().map(Shell::word).forEach(parts::add);
    // After "--" every argument is a directory.
    int end = parts.contains("--") ? parts.indexOf("--") : parts.size();
    parts.addAll(end, answer());
    return new Command(parts);
  }

  private List<String> answer() {
    List<String> options = new ArrayList<>(likeliest.stated().stream().map(Shell::word).toList());
    if (!likeliest.brokersAway().isEmpty()) {
      options.add("--away " + Shell.word(String.join(",", likeliest.brokersAway())));
    } else if (subject.has(NAME_BROKERS_AWAY)) {
      options.add("--away BROKERS");
    }
    if (likeliest.hadNoUncleanElection()) {
      options.add("--no-unclean-election");
    } else if (subject.has(SUGGEST_CANNOT_ANSWER)) {
      options.add("--cannot-answer");
    }
    return options;
  }
}
