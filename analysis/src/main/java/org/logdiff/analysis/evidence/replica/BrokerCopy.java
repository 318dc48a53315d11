package org.logdiff.analysis.evidence.replica;

import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.format.layout.LogDirectory;

/**
 * What the files of one log dir are a copy of (docs/internals/semantics.md, "What a copy is"). Only
 * {@code BrokerCopies} goes beyond the log dir's own files.
 *
 * @param fromMs the earlier of the times of the broker's metadata log and its high watermark
 *     checkpoint; -1 if the copy has not kept the files' times
 * @param untilMs the later of those times
 * @param isActive whether the latest metadata log has the broker as unfenced, or does not know it,
 *     and no running cluster contradicts that
 * @param hasStartedSince whether the broker has registered again after its own metadata log ends
 */
public record BrokerCopy(
    Reason reason, long fromMs, long untilMs, boolean isActive, boolean hasStartedSince) {
  /** Files whose times are closer than this can come from one round of copying. */
  public static final long ONE_COPYING_MS = 15 * 60_000;

  /** The state of the broker while its files were copied or read. */
  public enum State {
    RUNNING,
    STOPPED_CLEANLY,
    CRASHED,
    UNKNOWN
  }

  /** Whether a plan will find the broker running, from the surest yes to no. */
  public enum Presence {
    RUNS,
    /** Only a statement about all brokers, or a start or stop during the copy, speaks for that. */
    PROBABLY_RUNS,
    UNKNOWN,
    DOWN
  }

  /** How the state is known. */
  public enum Reason {
    FETCHED(State.RUNNING, "it has served the records"),
    READ_IN_PLACE(State.RUNNING, "its files changed while logdiff read them"),
    COLLECTED_RUNNING(State.RUNNING, "its files changed while logdiff collect read them"),
    CLEAN_SHUTDOWN_FILE(State.STOPPED_CLEANLY, "its log dir has .kafka_cleanshutdown"),
    RESTARTED(
        State.RUNNING,
        "its partitions have the preallocated indexes of a running broker beside .kafka_cleanshutdown"),
    FENCED(State.CRASHED, "the controller has fenced it without a shutdown"),
    STATED_DOWN(State.CRASHED, "--brokers-were says so"),
    NOT_FENCED(
        State.RUNNING, "the metadata log goes on after its files end, and has it as unfenced"),
    COPIED_NEXT(State.RUNNING, "it is unfenced, and was copied shortly after running brokers"),
    STATED_RUNNING(State.RUNNING, "--brokers-were says so"),
    NO_SIGN(State.UNKNOWN, "its files fit both a running and a crashed broker"),
    NO_LOG_DIR(State.UNKNOWN, "the files at the top of its log dir were not given");

    private final State state;
    private final String words;

    Reason(State state, String words) {
      this.state = state;
      this.words = words;
    }

    /** A clause about the broker. */
    public String words() {
      return words;
    }
  }

  /** Without any knowledge from the metadata log. */
  public static BrokerCopy because(Reason reason) {
    return new BrokerCopy(reason, -1, -1, true, false);
  }

  /** By the log dir's own files alone. */
  public static BrokerCopy of(LogDirectory logDir) {
    if (FetchManifest.isIn(logDir.view(), logDir.path())) {
      return because(Reason.FETCHED);
    }
    if (SlimCopies.of(logDir.view())
        .holding(logDir.path())
        .filter(copy -> copy.manifest().showsRunningBroker())
        .isPresent()) {
      return because(Reason.COLLECTED_RUNNING);
    }
    return because(
        logDir
            .stoppedCleanly()
            .map(isClean -> isClean ? Reason.CLEAN_SHUTDOWN_FILE : Reason.NO_SIGN)
            .orElse(Reason.NO_LOG_DIR));
  }

  public BrokerCopy with(Reason other) {
    return new BrokerCopy(other, fromMs, untilMs, isActive, hasStartedSince);
  }

  public State state() {
    return reason.state;
  }

  public boolean wasRunning() {
    return state() == State.RUNNING;
  }

  /** Whether logdiff itself has seen the broker at work. */
  public boolean wasSeenRunning() {
    return reason == Reason.FETCHED
        || reason == Reason.READ_IN_PLACE
        || reason == Reason.COLLECTED_RUNNING;
  }

  public boolean wasStoppedCleanly() {
    return state() == State.STOPPED_CLEANLY;
  }

  /** Whether the broker was running, or its log dir looks as if it was. */
  public boolean mayHaveRun() {
    return wasRunning() || reason == Reason.NO_SIGN;
  }

  /** The same, and no given metadata log shows that the broker has stopped since. */
  public boolean mayStillRun() {
    return mayHaveRun() && isActive;
  }

  /** Whether the broker is known to go on with other files than these. */
  public boolean stillRuns() {
    return wasSeenRunning() || (wasRunning() && isActive);
  }

  /** Whether the broker was started after this copy, and has not been fenced since. */
  public boolean runsAgain() {
    return hasStartedSince && isActive;
  }

  /** The broker's last known state, which can be later than its copy. */
  public Presence presence() {
    if (!isActive || state() == State.CRASHED) {
      return Presence.DOWN;
    }
    if (wasRunning()) {
      return reason == Reason.STATED_RUNNING || reason == Reason.RESTARTED
          ? Presence.PROBABLY_RUNS
          : Presence.RUNS;
    }
    return wasStoppedCleanly() && !hasStartedSince ? Presence.DOWN : Presence.UNKNOWN;
  }

  public boolean hasFileTimes() {
    return untilMs >= 0;
  }
}
