package org.logdiff.analysis.diagnosis.cleaner;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongConsumer;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.format.batch.RecordCursor;

/** Passes one after the other, and the decisions of the first. */
public final class CleaningPasses {
  /** A range takes 16 bytes. The keys of further tombstones are not counted. */
  private static final int MOST_SKIPPED_RANGES = 1 << 22;

  private final OffsetRanges skippedTombstones = OffsetRanges.firstOf(MOST_SKIPPED_RANGES);
  private final ListingListener listener;
  private final OptionalLong explained;
  private final List<PassResult> results = new ArrayList<>();
  private Optional<Explanation> explanation = Optional.empty();

  /**
   * @param listed how many records' decisions are kept
   * @param explained an offset to be explained
   */
  public CleaningPasses(int listed, OptionalLong explained) {
    this.explained = explained;
    listener = new ListingListener(listed, explained);
  }

  /**
   * Replays one more pass.
   *
   * @return whether the cleaner made it, and it could be replayed
   * @throws IOException if the medium fails, or the output cannot be written
   */
  public boolean replay(
      LogState log,
      CleanerConfig config,
      CleanerProfile profile,
      long nowMs,
      CleanedOutput output,
      LongConsumer bytesRead)
      throws IOException {
    ListingListener decisions = results.isEmpty() ? listener : new ListingListener(0, explained);
    CleanerReplay replay = new CleanerReplay(config, profile, bytesRead);
    SkipListener skips =
        new SkipListener(
            decisions,
            replay.range(log, nowMs).firstDirtyOffset(),
            OffsetRanges.firstOf(MOST_SKIPPED_RANGES));
    PassResult result = replay.pass(log, nowMs, skips, output);
    results.add(result);
    if (result.isPass()) {
      skippedTombstones.addAll(skips.skipped);
    }
    if (explained.isPresent()) {
      if (result.isPass()) {
        explain(log, result, decisions);
      } else if (results.size() == 1) {
        explanation = Optional.of(byFullPass(log, config, profile, nowMs, bytesRead));
      }
    }
    return result.isPass();
  }

  /** Notes the dirty tombstones that a pass goes over although its offset map lacks them. */
  private record SkipListener(PassListener next, long firstDirtyOffset, OffsetRanges skipped)
      implements PassListener {
    @Override
    public void record(RecordCursor record, RecordCase row, long latestOffset) {
      if (row.isLatestTombstone()
          && record.offset() >= firstDirtyOffset
          && latestOffset < record.offset()) {
        skipped.add(record.offset(), record.offset());
      }
      next.record(record, row, latestOffset);
    }

    @Override
    public void batch(BatchDecision decision) {
      next.batch(decision);
    }
  }

  /** The last pass that comes by the offset has the last word. */
  private void explain(LogState log, PassResult result, ListingListener decisions)
      throws IOException {
    Explanation latest =
        Explanation.of(explained.getAsLong(), log, result, results.size(), decisions);
    boolean isDecided = latest.where() == Explanation.Where.RECORD;
    if (isDecided
        || explanation.isEmpty()
        || explanation.get().where() == Explanation.Where.BEYOND_PASS) {
      explanation = Optional.of(latest);
    }
  }

  /** Without a pass: by one over all of the log that may be cleaned. */
  private Explanation byFullPass(
      LogState log,
      CleanerConfig config,
      CleanerProfile profile,
      long nowMs,
      LongConsumer bytesRead)
      throws IOException {
    ListingListener full = new ListingListener(0, explained);
    PassResult result =
        new CleanerReplay(config.alwaysDirtyEnough(), profile, bytesRead)
            .pass(log.withoutCheckpoint(), nowMs, full, CleanedOutput.NOWHERE);
    return Explanation.of(explained.getAsLong(), log, result, Explanation.BY_FULL_PASS, full);
  }

  /** The committed tombstones that the passes have left out of their maps (KAFKA-21410). */
  OffsetRanges skippedTombstones() {
    return skippedTombstones;
  }

  public PassResult last() {
    return results.get(results.size() - 1);
  }

  public List<PassResult> results() {
    return List.copyOf(results);
  }

  public List<ListedBatch> listed() {
    return List.copyOf(listener.batches());
  }

  public long notListed() {
    return listener.notListed();
  }

  public Optional<Explanation> explanation() {
    return explanation;
  }
}
