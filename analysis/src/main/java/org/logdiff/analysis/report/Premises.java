package org.logdiff.analysis.report;

import java.util.List;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;

/**
 * What the answer for a partition takes from the operator, and what it would still need.
 *
 * @param stated what the operator has stated and the answer rests on, as clauses; empty if the
 *     files decide by themselves
 * @param contradictions how the files contradict the statement, as clauses. It is not used then
 * @param question the one that would decide who is right; null if nothing is open
 * @param brokerLogs what the brokers' text logs cover, as the end of a sentence about them; null if
 *     none were given
 */
public record Premises(
    List<String> stated, List<String> contradictions, Question question, String brokerLogs) {
  public static final Premises NONE = new Premises(List.of(), List.of(), null);

  public Premises {
    stated = List.copyOf(stated);
    contradictions = List.copyOf(contradictions);
  }

  /** Without the brokers' text logs. */
  public Premises(List<String> stated, List<String> contradictions, Question question) {
    this(stated, contradictions, question, null);
  }

  public Premises withBrokerLogs(String coverage) {
    return new Premises(stated, contradictions, question, coverage);
  }

  /**
   * A question for the operator.
   *
   * @param howToFindOut where to look, in sentences
   * @param options of logdiff that take the answer; empty if there is none
   * @param isDeclined whether the operator has said that it cannot be answered
   */
  public record Question(
      String text,
      List<String> howToFindOut,
      List<String> options,
      boolean isDeclined,
      Answer likeliest,
      Inquiry inquiry) {
    public Question {
      howToFindOut = List.copyOf(howToFindOut);
      options = List.copyOf(options);
    }

    /** About no period in particular. */
    public Question(
        String text,
        List<String> howToFindOut,
        List<String> options,
        boolean isDeclined,
        Answer likeliest) {
      this(text, howToFindOut, options, isDeclined, likeliest, Inquiry.NONE);
    }

    /** Without a command line to repeat. */
    public Question(String text, List<String> howToFindOut, List<String> options) {
      this(text, howToFindOut, options, false, Answer.NONE);
    }

    /** Whether options take its answer, and the operator has not said that it cannot be had. */
    public boolean awaitsAnswer() {
      return !options.isEmpty() && !isDeclined;
    }
  }

  /**
   * The details of a question about the cluster's past.
   *
   * @param sinceMs the answer must cover the time from then on; null for the topic's whole life
   * @param isByProducerClock whether that time comes from a record's timestamp
   * @param shortestOutageMs the lowest delete.retention.ms that the topic had; null if unknown
   * @param outcomes what follows from some answers that the whole run allows, as sentences
   * @param logFolders beside the given log dirs, in which the brokers' text logs seem to lie
   * @param areLogsComplete whether the given text logs have no gap that matters, so more cannot
   *     help
   */
  public record Inquiry(
      Long sinceMs,
      boolean isByProducerClock,
      Long shortestOutageMs,
      List<String> outcomes,
      List<String> logFolders,
      boolean areLogsComplete) {
    public static final Inquiry NONE = new Inquiry(null, false, null, List.of(), List.of(), false);

    public Inquiry {
      outcomes = List.copyOf(outcomes);
      logFolders = List.copyOf(logFolders);
    }

    public Inquiry with(List<String> otherOutcomes, List<String> otherFolders) {
      return new Inquiry(
          sinceMs,
          isByProducerClock,
          shortestOutageMs,
          otherOutcomes,
          otherFolders,
          areLogsComplete);
    }
  }

  /**
   * The part of the answering command that is known already. logdiff suggests no answer.
   *
   * @param brokersAway always empty
   * @param hadNoUncleanElection always false
   * @param commandLine the arguments of the run, without any answer; empty if they are not known
   * @param stated the options of the operator's earlier answer that still hold
   * @param mayControllersKnow whether the evidence was fetched without the metadata log
   */
  public record Answer(
      List<String> brokersAway,
      boolean hadNoUncleanElection,
      List<String> commandLine,
      List<String> stated,
      boolean mayControllersKnow) {
    public static final Answer NONE = new Answer(List.of(), false, List.of(), List.of(), false);

    public Answer {
      brokersAway = List.copyOf(brokersAway);
      commandLine = List.copyOf(commandLine);
      stated = List.copyOf(stated);
    }
  }

  /** As sentences; empty if nothing was stated, or it made no difference. */
  public String inWords() {
    if (!contradictions.isEmpty()) {
      return "Your statement was not used, since the files contradict it: "
          + String.join("; ", contradictions)
          + ".";
    }
    return stated.isEmpty()
        ? ""
        : "This rests on your statement that " + String.join(", and that ", stated) + ".";
  }
}
