package org.logdiff.repair.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.logdiff.cli.console.Console;

/** The person at the terminal, or the pipe that answers for one. */
public final class Operator {
  private static final String YES = "yes";
  private static final String APPROVE = "approve";
  private static final String WRITE = "write";

  private final Console console;
  private final BufferedReader typed;
  private final RepairLog log;
  private final boolean acts;

  /** A dry run repeats at its end why steps would stop. */
  private final Set<String> refusals = new LinkedHashSet<>();

  private Optional<String> step = Optional.empty();
  private Optional<String> heading = Optional.empty();
  private Optional<String> lastLine = Optional.empty();
  private int omissions;
  private volatile Thread onlySpeaker;

  /**
   * @param acts false for a dry run, which asks nothing
   */
  public Operator(Console console, RepairLog log, boolean acts) {
    this.console = console;
    this.log = log;
    this.acts = acts;
    typed = new BufferedReader(new InputStreamReader(console.in(), UTF_8));
  }

  public boolean isAttended() {
    return console.inIsTerminal();
  }

  /**
   * After a signal, the steps go on until their next change, which is never made. So they must not
   * announce it.
   */
  public void listenOnlyToThisThread() {
    onlySpeaker = Thread.currentThread();
  }

  public void say(String line) {
    if (onlySpeaker != null && onlySpeaker != Thread.currentThread()) {
      return;
    }
    announce();
    console.out().println(console.printable().text(line));
    console.out().flush();
  }

  /** The same on standard error. */
  public void warn(String line) {
    announce();
    console.advise(line);
  }

  /** Shows a step's text for people. */
  public void show(String text) {
    text.lines().forEach(line -> say("  " + line));
  }

  /** The heading waits for the step's first line, so a step that has nothing to do has none. */
  public synchronized void begin(String number, String title) {
    step = Optional.of(number);
    heading = Optional.of(number + ": " + title);
  }

  /** Prints the heading of the present step, unless that is done. */
  public synchronized void announce() {
    Optional<String> due = heading;
    heading = Optional.empty();
    due.ifPresent(text -> {
      say("");
      say("Step " + text);
      log.add("step", text.replaceFirst(":", "."));
    });
  }

  public synchronized void endSteps() {
    step = Optional.empty();
    heading = Optional.empty();
  }

  /** Keeps a line for the very end of the run. */
  public void endWith(String line) {
    lastLine = Optional.of(line);
  }

  public void sayLastLine() {
    lastLine.ifPresent(this::say);
  }

  /** The answer is empty if the input has ended. */
  public String ask(String question, String prompt) throws IOException {
    if (!question.isEmpty()) {
      say(question);
    }
    say(prompt);
    String answer = Objects.requireNonNullElse(typed.readLine(), "").strip();
    log.add("answer", "\"%s\" to: %s".formatted(answer, (question + " " + prompt).strip()));
    return answer;
  }

  /** Whether the answer is yes. A dry run assumes that. */
  public boolean agrees(String question, String prompt) throws IOException {
    if (!acts) {
      say("It would ask: " + question);
    }
    return !acts || ask(question, prompt).equals(YES);
  }

  /** For what the program cannot check. */
  public void confirm(String question) throws IOException {
    if (!agrees(question, "Type yes to go on:")) {
      throw new Stop(
          "this was not confirmed."
              + (isAttended() ? "" : " An unattended run takes yes on standard input."));
    }
  }

  public boolean approves(String what) throws IOException {
    return consents(
        "Type yes to approve %s (in a pipe, give %s):".formatted(what, APPROVE), APPROVE);
  }

  /**
   * These writes have a word of their own, because an approval that was not needed stays unread.
   */
  public boolean wantsOfferedWrites() throws IOException {
    return consents(
        "Answer yes to write these keys (in a pipe, give %s), or anything else to go on without:"
            .formatted(WRITE),
        WRITE);
  }

  /**
   * For what cannot be taken back. A yes that was there before the question may be meant for
   * another one, and does not count.
   *
   * @param word the answer that counts whenever it was given
   */
  private boolean consents(String prompt, String word) throws IOException {
    boolean isEarly = typed.ready();
    String answer = ask("", prompt);
    if (isEarly && answer.equals(YES)) {
      say(
          "This yes came before the question, so it may be meant for another one. In a pipe, give the word %s."
              .formatted(word));
    }
    return answer.equals(word) || (!isEarly && answer.equals(YES));
  }

  /** Where the answers come from, for the log. */
  public String source() {
    return isAttended() ? "at the terminal" : "on standard input";
  }

  /** For what the program cannot do: it goes on, and ends with status 1. */
  public void leaveOut(String what) {
    warn("Left out: " + what);
    log.add("left out", what);
    noteRefusal("it leaves out " + what, List.of());
    noteOmission();
  }

  /** Makes the run end with status 1. */
  public void noteOmission() {
    omissions++;
  }

  /** How often something was left out so far. */
  public int omissions() {
    return omissions;
  }

  public void report(Stop stop) {
    stop.reasons().forEach(this::warn);
    boolean isForecast = !acts && step.isPresent();
    warn(
        (isForecast ? "As the cluster is now, it would stop here: " : "Stopped: ")
            + stop.getMessage());
    log.add("stop", stop.getMessage());
    noteRefusal(stop.getMessage(), stop.reasons());
    noteOmission();
  }

  private void noteRefusal(String message, List<String> reasons) {
    if (!acts && step.isPresent()) {
      refusals.add("  Step " + step.get() + ": " + message);
      reasons.forEach(reason -> refusals.add("    " + reason));
    }
  }

  public void repeatRefusals() {
    refusals.forEach(this::say);
  }
}
