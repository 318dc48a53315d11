package org.logdiff.cli.watch;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.logdiff.cli.file.OutputFile;

/** Runs the comparisons of one kind, one after the other, and keeps their record. */
final class Comparer {
  private final ComparisonKind kind;
  private final Runs runs;
  private final WatchDirectory directory;
  private final WatchLog log;
  private final Runnable onExit;
  private ComparisonRecord record;
  private ComparisonProcess process;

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

  ComparisonRecord record() {
    return record;
  }

  boolean isRunning() {
    return process != null;
  }

  /**
   * The stored record says that the comparison has failed until it ends otherwise. So one that
   * takes the whole container down is not begun again at each restart.
   */
  void start(List<String> arguments, String what, long nowMs) {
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
  void check(long stallLimitMs) throws InterruptedException {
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
    Optional<ComparisonRecord.Result> result = process.result(System.currentTimeMillis());
    if (result.isPresent()) {
      keep(record.finished(result.get()));
      log.say("The " + kind.id() + " comparison has ended.", result.get().text());
      process.complaints().forEach(log::complain);
    }
    return result.isPresent();
  }

  private void fail(long nowMs, String why) {
    keep(record.failed(nowMs, why));
    log.complain("the " + kind.id() + " comparison has failed, and will be tried again: " + why);
  }

  /** For when nothing is left of what the failed comparisons were meant to do. */
  void forgetFailures() {
    if (record.isUnfinished()) {
      keep(record.withoutFailures());
    }
  }

  /** The next start of {@code watch} continues a comparison that this interrupts. */
  void stop() throws InterruptedException {
    if (process != null) {
      process.end();
      if (!takeResult()) {
        keep(record);
      }
      process = null;
    }
  }

  private void keep(ComparisonRecord fresh) {
    record = fresh;
    directory.write(kind, fresh, log::complain);
  }
}
