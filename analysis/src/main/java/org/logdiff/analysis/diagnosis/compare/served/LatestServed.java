package org.logdiff.analysis.diagnosis.compare.served;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.evidence.KeySieve;
import org.logdiff.analysis.diagnosis.compare.evidence.ScanRequest;
import org.logdiff.analysis.diagnosis.compare.scan.Suspects;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.HashRange;
import org.logdiff.analysis.evidence.replica.key.KeyNotes;
import org.logdiff.analysis.evidence.replica.key.KeyState;
import org.logdiff.analysis.evidence.replica.key.KeyTable;
import org.logdiff.analysis.evidence.replica.key.KeyUpdates;
import org.logdiff.analysis.evidence.replica.key.TouchedKeyFilter;
import org.logdiff.analysis.evidence.replica.key.TouchedKeys;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Finds the latest record in each view, for all keys that can differ. There are three ways to the
 * same result, of which the first that applies is taken: from the sieve's suspects, from the notes
 * of all records, or from two more passes over the logs.
 */
final class LatestServed {
  private final ScanRequest request;
  private final ParallelWalk walk;
  private final ConsumerViews views;

  LatestServed(ScanRequest request, ParallelWalk walk, ConsumerViews views) {
    this.request = request;
    this.walk = walk;
    this.views = views;
  }

  /**
   * @param visitor is called by several threads
   */
  void forEach(KeySieve sieve, KeyTable.Visitor visitor) throws IOException {
    if (views.isAnyBeginningMissing()) {
      fromLogs(visitor); // the sieve compares only the offsets that the logs share
      return;
    }
    Optional<Suspects> suspects = sieve.suspectsIfNoOtherKeyDiffers();
    if (suspects.isPresent() && !views.hasOpenTransaction()) {
      fromSuspects(suspects.get(), visitor);
      return;
    }
    Optional<KeyNotes> notes = sieve.notesOfAllRecords();
    if (notes.isPresent()) {
      notes.get().forEach(views, Collections.nCopies(request.threads(), visitor));
    } else {
      fromLogs(visitor);
    }
  }

  /** Without transactions, both views of a replica are the same as the sieve's. */
  private void fromSuspects(Suspects suspects, KeyTable.Visitor visitor) {
    long[] states = new long[views.count()];
    for (int key = 0; key < suspects.size(); key++) {
      for (int r = 0; r < views.replicas(); r++) {
        long own = suspects.stateOf(key, r);
        int holder = 0;
        while (suspects.stateOf(key, holder) != own) {
          holder++;
        }
        states[r] =
            KeyState.isNone(own)
                ? 0
                : views.state(KeyState.offset(own), KeyState.isTombstone(own), 1 << holder);
        states[views.replicas() + r] = states[r];
      }
      visitor.key(suspects.hashOf(key), states);
    }
  }

  /** Keys that do not fit into memory are worked off in rounds. */
  void fromLogs(KeyTable.Visitor visitor) throws IOException {
    KeyTable table =
        new KeyTable(
            request.memory(), request.replicas().stream().mapToLong(Replica::sizeBytes).sum());
    try {
      Deque<HashRange> rounds = new ArrayDeque<>(List.of(HashRange.ALL));
      while (!rounds.isEmpty()) {
        table.restart(rounds.poll());
        walk.walk(
            () -> new MissedRecords(table),
            scan -> {},
            request.progress().apply("finding the records that consumers miss"));
        if (!table.isEmpty()) {
          table.giveStates(views.count(), request.threads());
          TouchedKeyFilter noted = TouchedKeyFilter.of(table);
          walk.walk(
              () -> new LatestRecords(table, noted),
              scan -> {},
              request.progress().apply("finding the values that consumers get"));
          table.forEach(Collections.nCopies(request.threads(), visitor));
        }
        rounds.addAll(table.postponed());
      }
    } finally {
      table.close();
    }
  }

  /** Notes the keys of the records that one replica serves and another does not. */
  private final class MissedRecords extends ServedScan {
    private final KeyUpdates keys;

    MissedRecords(KeyTable table) {
      super(LatestServed.this.views);
      keys = new KeyUpdates(table);
    }

    @Override
    boolean wants(int serving, SegmentCursor batch) {
      return isMissed(serving, batch.baseOffset()) || isMissed(serving, batch.lastOffset());
    }

    private boolean isMissed(int serving, long offset) {
      return views.isMissed(serving & views.covering(offset), offset);
    }

    @Override
    void served(RecordCursor record, int serving, int holder) {
      if (views.isMissed(serving, record.offset())) {
        keys.add(keyOf(record));
      }
    }

    @Override
    public void end() {
      keys.flush();
    }
  }

  /** Finds the latest record of each noted key, in each view. */
  private final class LatestRecords extends ServedScan {
    private final TouchedKeys keys;

    LatestRecords(KeyTable table, TouchedKeyFilter noted) {
      super(LatestServed.this.views);
      keys = new TouchedKeys(new KeyUpdates(table), noted);
    }

    @Override
    boolean wants(int serving, SegmentCursor batch) {
      return true;
    }

    @Override
    void served(RecordCursor record, int serving, int holder) {
      keys.raise(
          keyOf(record), serving, views.state(record.offset(), !record.hasValue(), 1 << holder));
    }

    @Override
    public void end() {
      keys.flush();
    }
  }
}
