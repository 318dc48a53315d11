package org.logdiff.analysis.diagnosis.cleaner;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.diagnosis.cleaner.outliving.OutlivingFinding;
import org.logdiff.analysis.diagnosis.cleaner.outliving.OutlivingValues;
import org.logdiff.analysis.diagnosis.cleaner.outliving.OutlivingValues.ReturningKey;
import org.logdiff.analysis.diagnosis.cleaner.outliving.PassedTombstones;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.Finding;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Finds the {@link ReturningKeys} after some passes. A skipped tombstone and its value are still in
 * the replica's own files, so the search reads those, and not what the passes have written.
 */
public final class ReturningKeySearch {
  private static final long MEMORY_BYTES = 128L << 20;

  private final OffsetRanges skippedTombstones;
  private final long newHorizonMs;
  private final Optional<Bytes> explainedKey;
  private final List<ReturningKey> listed = new ArrayList<>();
  private long count;
  private long skipped;
  private long firstHorizonMs = Long.MAX_VALUE;
  private OptionalLong tombstoneOfExplained = OptionalLong.empty();

  /**
   * @param log as it was before the passes
   * @param newHorizonMs the delete horizon that the passes set
   */
  public ReturningKeySearch(LogState log, CleaningPasses passes, long newHorizonMs)
      throws IOException {
    skippedTombstones = passes.skippedTombstones();
    this.newHorizonMs = newHorizonMs;
    Optional<Explanation> explained =
        passes.explanation().filter(each -> each.where() == Explanation.Where.RECORD);
    explainedKey =
        explained.isEmpty()
            ? Optional.empty()
            : FollowedRecord.at(log, explained.get().offset(), new SegmentCursor())
                .flatMap(record -> record.key);
  }

  /**
   * Empty if no key comes back. Call this once.
   *
   * @hidden takes a type that is not exported
   */
  public Optional<ReturningKeys> in(
      String partition, Replica replica, TopicConfiguration configuration) throws IOException {
    PagePool memory = new PagePool(MEMORY_BYTES);
    Optional<Finding> inFiles =
        new OutlivingFinding(new PassedTombstones(replica, configuration), Optional.empty())
            .find(partition, null, memory);
    PassedTombstones passed = new PassedTombstones(replica, configuration, skippedTombstones);
    if (inFiles.isPresent() || !skippedTombstones.isEmpty()) {
      OutlivingValues.find(passed, memory, this::add);
    }
    return count == 0
        ? Optional.empty()
        : Optional.of(
            new ReturningKeys(
                inFiles,
                count,
                skipped,
                skipped == 0 ? OptionalLong.empty() : OptionalLong.of(firstHorizonMs),
                passed.mayRetentionComeFirst(),
                listed,
                tombstoneOfExplained));
  }

  private void add(ReturningKey key) {
    count++;
    OptionalLong horizonMs = key.deleteHorizonMs();
    if (skippedTombstones.intersects(key.offset(), key.offset())) {
      skipped++;
      horizonMs = OptionalLong.of(horizonMs.orElse(newHorizonMs));
      firstHorizonMs = Math.min(firstHorizonMs, horizonMs.getAsLong());
    }
    if (listed.size() < ReturningKeys.MOST_LISTED) {
      listed.add(
          new ReturningKey(
              key.key(),
              key.offset(),
              key.writtenMs(),
              horizonMs,
              key.isTransactional(),
              key.isBesideValue()));
    }
    if (explainedKey.equals(Optional.of(key.key()))) {
      tombstoneOfExplained = OptionalLong.of(key.offset());
    }
  }
}
