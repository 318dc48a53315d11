package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.format.batch.RecordBatchHeader;

/** Steps that are taken on all replicas that the position means, in step. */
final class Steps {
  private final ShellSession session;

  /** Whether what was not found may only not have been read. */
  private boolean isUnread;

  Steps(ShellSession session) {
    this.session = session;
  }

  /** A replica and what was found on it. */
  record Found(HeldReplica replica, LogEntry entry) {}

  /**
   * The nearest entry on any of the replicas.
   *
   * @param isBackward whether the highest offset is the nearest
   */
  Optional<Found> nearest(boolean isBackward, Function<LogSteps, Optional<LogEntry>> step)
      throws NotHere {
    Optional<Found> nearest = Optional.empty();
    try (SearchProgress progress = new SearchProgress(session, isBackward)) {
      for (HeldReplica replica : session.replicas()) {
        LogSteps log = progress.steps(replica, nearest.map(found -> found.entry().offset()));
        Optional<Found> own = step.apply(log).map(entry -> new Found(replica, entry));
        finish(log, own.isEmpty());
        nearest = Stream.concat(nearest.stream(), own.stream()).min(order(isBackward));
      }
    }
    return nearest;
  }

  /** The nearest entries on any of the replicas, the nearest first, and one for each offset. */
  List<Found> several(boolean isBackward, int most, Function<LogSteps, List<LogEntry>> step)
      throws NotHere {
    Set<Found> all = new TreeSet<>(order(isBackward));
    for (HeldReplica replica : session.replicas()) {
      LogSteps log = session.steps(replica);
      List<LogEntry> entries = step.apply(log);
      finish(log, entries.isEmpty());
      entries.forEach(entry -> all.add(new Found(replica, entry)));
    }
    return all.stream().limit(most).toList();
  }

  private static Comparator<Found> order(boolean isBackward) {
    Comparator<Found> byOffset = Comparator.comparingLong(found -> found.entry().offset());
    return isBackward ? byOffset.reversed() : byOffset;
  }

  private void finish(LogSteps log, boolean isNothingFound) {
    session.complainOfUnread(log.failures());
    isUnread |= isNothingFound && !log.failures().isEmpty();
    session.console().interruption().check(); // what was not found may only not be read
  }

  /** Goes to what was found and shows it; or says that there is none. */
  int go(Optional<Found> found, String otherwise) throws NotHere, IOException {
    return go(found.stream().toList(), otherwise);
  }

  /** Goes to the last of some entries, and shows them all. */
  int go(List<Found> passed, String otherwise) throws NotHere, IOException {
    if (passed.isEmpty() && isUnread) {
      return SessionCommand.NOT_DONE; // and it has been said why
    } else if (passed.isEmpty()) {
      throw new NotHere(otherwise);
    }
    Found last = passed.get(passed.size() - 1);
    session.see(last.replica(), last.entry());
    new EntryView(session).show(passed.stream().map(Found::entry).toList());
    return SessionCommand.DONE;
  }

  /** Goes to an offset, whatever is there, and shows it or what is beside it. */
  int goTo(long offset) throws NotHere, IOException {
    List<HeldReplica> replicas = session.replicas();
    Optional<Found> there = nearest(false, steps -> steps.at(offset));
    session.move(session.position().at(offset));
    if (there.isPresent() && replicas.size() == 1) {
      session.record().see(replicas.get(0), there.get().entry());
      new EntryView(session).show(List.of(there.get().entry()));
      return SessionCommand.DONE;
    }
    there.ifPresent(found -> session.record().see(found.replica(), found.entry()));
    if (replicas.size() == 1) {
      session.say(beside(replicas.get(0), offset));
    }
    new EntryView(session).around(offset, 3, 3);
    return isUnread ? SessionCommand.NOT_DONE : SessionCommand.DONE;
  }

  /** That a replica has nothing at an offset, and where its nearest entries are. */
  String beside(HeldReplica replica, long offset) {
    LogSteps steps = session.steps(replica);
    Optional<LogEntry> before = steps.below(offset, 1).stream().findFirst();
    Optional<LogEntry> after = steps.from(offset, 1).stream().findFirst();
    if (before.isEmpty() && after.isEmpty() && !steps.failures().isEmpty()) {
      return replica.broker() + " cannot be read";
    }
    Optional<RecordBatchHeader> batch = spanning(steps, offset);
    String lack =
        batch.isPresent()
            ? " has the batch %d..%d, but no record"
                .formatted(batch.get().baseOffset(), batch.get().lastOffset())
            : steps.damageMet().isEmpty()
                ? " has nothing"
                : " has damage nearby, and no readable record";
    return replica.broker() + lack + " at offset " + offset + neighbours(before, after);
  }

  /** The batch that spans an offset. It keeps its offsets when compaction removes some records. */
  static Optional<RecordBatchHeader> spanning(LogSteps log, long offset) {
    return log.batchesFrom(offset, 1).stream()
        .map(Item.Batch::header)
        .filter(header -> header.baseOffset() <= offset)
        .findFirst();
  }

  private static String neighbours(Optional<LogEntry> before, Optional<LogEntry> after) {
    if (before.isEmpty()) {
      return after
          .map(entry -> "; its first offset is " + entry.offset())
          .orElse("; its log is empty");
    }
    long previous = before.get().lastOffset();
    return after
        .map(
            entry -> "; the previous offset is " + previous + ", and the next is " + entry.offset())
        .orElse("; its last offset is " + previous);
  }
}
