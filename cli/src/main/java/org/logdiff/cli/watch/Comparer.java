package org.logdiff.cli.watch;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.output.monitoring.ComparisonOutcome;

/**
 * Runs the comparisons of one kind, one after the other, and keeps their record. The thread of a
 * signal may stop it while the rounds go on.
 */
final class Comparer {
  private final ComparisonKind kind;
  private final Runs runs;
  private final WatchDirectory directory;
  private final WatchLog log;
  private final Runnable onExit;
  private ComparisonRecord record;
  private ComparisonProcess process;
  private OptionalLong account = OptionalLong.empty();
  private boolean isStopped;

  Comparer(
      ComparisonKind kind, Runs runs, WatchDirectory directory, WatchLog log, Runnable onExit) {
    this.kind = kind;
    this.runs = runs;
    this.directory = directory;
    this.log = log;
    this.onExit = onExit;
    record = directory.read(kind, log::complain);
  }

  ComparisonKind kind() {
    return kind;
  }

  synchronized ComparisonRecord record() {
    return record;
  }

  synchronized boolean isRunning() {
    return process != null;
  }

  /**
   * The stored record says that the comparison has failed until it ends otherwise. So one that
   * takes the whole container down is not begun again at each restart.
   *
   * @param account to which its bytes are charged; see {@link ComparisonRecord#charged}
   */
  synchronized void start(List<String> arguments, String what, OptionalLong account, long nowMs) {
    if (isStopped) {
      return;
    }
    this.account = account;
    record = record.started(nowMs);
    directory.write(
        kind, record.failed(nowMs, "logdiff watch was killed while it ran"), log::complain);
    log.say("The " + kind.id() + " comparison begins" + what + ".");
    try {
      process = new ComparisonProcess(runs, arguments, directory, kind, onExit);
    } catch (IOException e) {
      fail(nowMs, "it could not be started: " + OutputFile.reason(e));
    }
  }

  /** Takes the outcome of a comparison that has ended, and ends one that hangs. */
  synchronized void check(long stallLimitMs) throws InterruptedException {
    if (process != null && process.isRunning()) {
      process.endIfStalled(stallLimitMs);
    }
    if (process != null && !process.isRunning()) {
      if (!takeResult()) {
        fail(System.currentTimeMillis(), process.problem());
      }
      process = null;
    }
  }

  private boolean takeResult() {
    Optional<ComparisonOutcome> result = process.outcome();
    if (result.isPresent()) {
      ComparisonRecord finished =
          record.finished(new ComparisonRecord.Result(System.currentTimeMillis(), result.get()));
      keep(account.isPresent() ? finished.charged(account.getAsLong()) : finished);
      log.say("The " + kind.id() + " comparison has ended.", process.text());
      process.complaints().forEach(log::complain);
    }
    return result.isPresent();
  }

  private void fail(long nowMs, String why) {
    keep(record.failed(nowMs, why));
    log.complain("the " + kind.id() + " comparison has failed, and will be tried again: " + why);
  }

  /** For when nothing is left of what the failed comparisons were meant to do. */
  synchronized void forgetFailures() {
    if (record.isUnfinished()) {
      keep(record.withoutFailures());
    }
  }

  /** The next start of {@code watch} continues a comparison that this interrupts. */
  synchronized void stop() throws InterruptedException {
    isStopped = true;
    if (process != null) {
      keep(record); // first, because a scheduler's SIGKILL can come while the process is ended
      process.end();
      takeResult();
      process = null;
    }
  }

  private void keep(ComparisonRecord fresh) {
    record = fresh;
    directory.write(kind, fresh, log::complain);
  }
}
