package org.logdiff.analysis.command.key;

import org.logdiff.analysis.inspect.Explained.Outcome;

/**
 * The records of one key on one replica that decide its state. Transactions end in another order
 * than they began, so the records may be added in any order. A field is null without such a record.
 */
final class KeyTrace {
  final KeyForm key;
  Write value;
  Write tombstone;

  /** The last of each kind that is aborted or in an open transaction. */
  Write uncommittedValue;

  Write uncommittedTombstone;

  /** Null unless the key is that of a group's committed offset. */
  CommitTrail commits;

  /** Null unless the value will outlive the tombstone. */
  StoredKey.Return comesBack;

  long earliestMs = Long.MAX_VALUE;

  KeyTrace(KeyForm key) {
    this.key = key;
  }

  void add(Write write) {
    earliestMs = Math.min(earliestMs, write.timestampMs());
    boolean counts = write.outcome() == Outcome.NONE || write.outcome() == Outcome.COMMITTED;
    if (counts && write.commit() != null) {
      commits = commits == null ? new CommitTrail() : commits;
      commits.add(write);
    }
    if (write.isTombstone() && counts) {
      tombstone = Write.later(tombstone, write);
    } else if (write.isTombstone()) {
      uncommittedTombstone = Write.later(uncommittedTombstone, write);
    } else if (counts) {
      value = Write.later(value, write);
    } else {
      uncommittedValue = Write.later(uncommittedValue, write);
    }
  }

  Write latest() {
    return Write.later(value, tombstone);
  }

  /** What a consumer with read_committed ends with; null if it has no value. */
  Write served() {
    return latest() == value ? value : null;
  }
}
