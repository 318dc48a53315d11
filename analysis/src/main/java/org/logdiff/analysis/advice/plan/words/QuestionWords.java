package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.advice.plan.Provision.ASK_ABOUT_ELECTIONS;
import static org.logdiff.analysis.advice.plan.Provision.ASK_ABOUT_OUTAGES;
import static org.logdiff.analysis.advice.plan.Provision.FETCH_FROM_CONTROLLERS;
import static org.logdiff.analysis.advice.plan.Provision.LEAVE_COMPACTION_PAUSED;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.diagnosis.assess.PastFact;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Premises;
import org.logdiff.format.TopicPartition;

/** The words for the question with which a plan ends. No command in them contains an answer. */
public final class QuestionWords {

  private final Subject subject;
  private final List<Premises.Question> questions;
  private final Premises.Answer known;
  private final Premises.Inquiry inquiry;
  private final boolean asksOutages;
  private final boolean asksElections;

  QuestionWords(Subject subject) {
    this.subject = subject;
    questions =
        subject.targets().stream().flatMap(each -> each.assessment().question().stream()).toList();
    known = questions.get(0).likeliest();
    inquiry = widest(questions.stream().map(Premises.Question::inquiry).toList());
    asksOutages = subject.has(ASK_ABOUT_OUTAGES);
    asksElections = subject.has(ASK_ABOUT_ELECTIONS);
  }

  /** One answer must hold for all partitions. */
  private static Premises.Inquiry widest(List<Premises.Inquiry> all) {
    return new Premises.Inquiry(
        lowest(all, Premises.Inquiry::sinceMs),
        all.stream().anyMatch(Premises.Inquiry::isByProducerClock),
        lowest(all, Premises.Inquiry::shortestOutageMs),
        all.get(0).outcomes(),
        all.get(0).logFolders(),
        all.stream().allMatch(Premises.Inquiry::areLogsComplete));
  }

  private static Long lowest(List<Premises.Inquiry> all, Function<Premises.Inquiry, Long> value) {
    List<Long> values = all.stream().map(value).toList();
    return values.stream().anyMatch(Objects::isNull) ? null : Collections.min(values);
  }

  /** What one screen shows below the title of the step. */
  public static List<Advice.Instruction> inShort(Action question) {
    return new QuestionWords(new Subject(question)).inShort();
  }

  /** The JSON leaves these folders out, since it must not depend on where the evidence lies. */
  public static Optional<String> logsNearby(Action question) {
    List<String> folders = new QuestionWords(new Subject(question)).inquiry.logFolders();
    return folders.isEmpty() || question.targets(Provision.OFFER_BROKER_LOGS).isEmpty()
        ? Optional.empty()
        : Optional.of("The brokers' text logs seem to be in " + Words.some(folders, 3) + ".");
  }

  private List<Advice.Instruction> inShort() {
    return new AdviceBuilder("")
        .say(
            (subject.has(LEAVE_COMPACTION_PAUSED)
                    ? "Leave compaction of " + subject.topics() + " paused until then. "
                    : "")
                + "--plan has the questions.")
        .build()
        .instructions();
  }

  Advice advice() {
    AdviceBuilder advice =
        ask(
            new AdviceBuilder(
                    "Find out what happened "
                        + PastFact.period(inquiry)
                        + "; the repair of "
                        + subject.partitions()
                        + " depends on it")
                .inShort(
                    "Find out what happened " + PastFact.period(inquiry),
                    "The repair of " + subject.partitions() + " depends on it."));
    questions.stream()
        .flatMap(question -> question.howToFindOut().stream())
        .distinct()
        .forEach(advice::say);
    return advice
        .say(
            "Follow the plan that the new comparison prints. Until then, "
                + (subject.has(LEAVE_COMPACTION_PAUSED) ? "leave compaction paused and " : "")
                + "rebuild none of these replicas: the better data may be lost with one.")
        .say(
            "If you cannot find out, repeat this run with --cannot-answer. That plan has the producers' teams choose what to keep.")
        .risk("An answer that is not true can make a wrong replica look correct.");
  }

  private String aboutLogs() {
    if (subject.has(Provision.OFFER_BROKER_LOGS)) {
      return "The brokers' server.log and state-change.log can tell, if they reach back to "
          + logsStart()
          + ": repeat this run with --broker-logs PATH. ";
    }
    return inquiry.areLogsComplete()
        ? ""
        : "Give --broker-logs the server.log and state-change.log of all brokers, back to "
            + logsStart()
            + ". ";
  }

  private String logsStart() {
    return inquiry.sinceMs() == null
        ? "the topic's creation"
        : "each broker's last start before " + Times.readable(inquiry.sinceMs());
  }

  private AdviceBuilder askRetention(AdviceBuilder advice) {
    return advice.say(
        "The evidence shows outages, but not the delete.retention.ms of that time. For MS, give the lowest value that the topic had, or else the lowest log.cleaner.delete.retention.ms in any broker's server.properties. If neither was ever set, that is 86400000.",
        command("--config delete.retention.ms=MS"));
  }

  private AdviceBuilder ask(AdviceBuilder advice) {
    if (subject.has(Provision.ASK_ABOUT_RETENTION)) {
      askRetention(advice);
    }
    String evidence =
        aboutLogs()
            + (subject.has(FETCH_FROM_CONTROLLERS)
                ? "A fetch with --bootstrap-controller can tell too. "
                : "");
    if (!evidence.isEmpty() || subject.has(Provision.ASK_ABOUT_RETENTION)) {
      advice.say(evidence + "Otherwise answer this.");
    }
    char letter = 'a';
    List<PastFact> facts =
        PastFact.takenBy(questions.stream().flatMap(each -> each.options().stream()).toList());
    for (PastFact fact : facts) {
      advice.say(
          (facts.size() > 1 ? "(" + letter++ + ") " : "")
              + fact.question(inquiry)
              + " "
              + fact.whereToLook());
    }
    advice.say(
        (inquiry.sinceMs() != null && inquiry.isByProducerClock()
                ? "If a producer's clock may have been ahead, look further back in time. "
                : "")
            + howToAnswer(),
        command(asksOutages ? "--away BROKERS" : "ANSWER"));
    if (asksElections
        && subject.targets().stream()
                .map(each ->
                    TopicPartition.parse(each.assessment().partition()).map(TopicPartition::topic))
                .distinct()
                .count()
            > 1) {
      advice.say(
          "If only some topics had an unclean election, decide the others first: select them with --topic, and answer for them.");
    }
    if (!inquiry.outcomes().isEmpty()) {
      advice.say(
          "Do not guess: the files fit more than one answer."
              + (inquiry.outcomes().size() == 1 ? " " + inquiry.outcomes().get(0) : "")
              + (asksElections ? " After an unclean election, any replica may be wrong." : ""));
      inquiry.outcomes().stream().filter(any -> inquiry.outcomes().size() > 1).forEach(advice::say);
    }
    return advice.sayIf(
        subject.action().assessments().stream()
            .anyMatch(each -> each.restsOnSilence(each.sources())),
        "No file shows why some keys differ, so the next plan can still ask about those keys. Its proposals then follow from your answer.");
  }

  private String howToAnswer() {
    if (!asksOutages) {
      return "If there was no such election or loss, write --no-unclean-election in place of ANSWER. Otherwise write --cannot-answer.";
    }
    return "For BROKERS, give all brokers from (a) and (b), and any that you are unsure about."
        + (asksElections ? " Add --no-unclean-election only if the answer to (c) is no." : "");
  }

  private Command command(String placeholder) {
    return again(known, placeholder);
  }

  /** The command of this run, with further options. */
  static Command again(Premises.Answer known, String... options) {
    List<String> parts = new ArrayList<>(List.of("logdiff"));
    if (known.commandLine().isEmpty()) {
      parts.add(Command.ALL_BROKERS);
    }
    known.commandLine().stream().map(PosixShell::word).forEach(parts::add);
    // After "--" every argument is a directory.
    int end = parts.contains("--") ? parts.indexOf("--") : parts.size();
    parts.addAll(
        end,
        Stream.concat(known.stated().stream().map(PosixShell::word), Stream.of(options)).toList());
    return new Command(parts);
  }
}
