package org.logdiff.analysis.plan.words;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.assess.KindMeaning;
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
    asksOutages = asks("--away");
    asksElections = asks("--no-unclean-election");
  }

  private boolean asks(String option) {
    return questions.stream().anyMatch(question -> question.options().contains(option));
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
    boolean mayControllersKnow =
        questions.stream().anyMatch(question -> question.likeliest().mayControllersKnow());
    return new AdviceBuilder("")
        .say(
            "See the history of "
                + (metrics.size() == 1 ? "the metric " : "the metrics ")
                + Words.and(metrics)
                + (mayControllersKnow
                    ? ", or fetch with --bootstrap-controller, which makes the question unnecessary. "
                    : ". ")
                + condition(),
            command())
        .say(
            (isCompactionPaused()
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
                + (isCompactionPaused() ? "leave compaction paused and " : "")
                + "rebuild none of these replicas: the better data may be lost with one.")
        .say(
            (asksElections ? "If there was an unclean election, or if" : "If")
                + " you cannot find out, add --cannot-answer instead. That plan has the owners of the data choose what to keep.")
        .risk("An answer that is not true can make a wrong replica look correct.");
  }

  private boolean isCompactionPaused() {
    return subject.findings().stream()
        .anyMatch(finding -> KindMeaning.of(finding).isWorsenedByCompaction());
  }

  private boolean isSuggested() {
    return asksOutages ? !likeliest.brokersAway().isEmpty() : likeliest.hadNoUncleanElection();
  }

  private String condition() {
    if (!isSuggested()) {
      return asksOutages
          ? (likeliest.hadNoUncleanElection() ? "If no election was unclean, run" : "Then run")
              + " this with the node ids of those brokers for BROKERS."
          : "The files suggest that there was one. In that case, run this.";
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
    } else if (asksOutages) {
      options.add("--away BROKERS");
    }
    if (likeliest.hadNoUncleanElection()) {
      options.add("--no-unclean-election");
    } else if (!asksOutages) {
      options.add("--cannot-answer");
    }
    return options;
  }
}
