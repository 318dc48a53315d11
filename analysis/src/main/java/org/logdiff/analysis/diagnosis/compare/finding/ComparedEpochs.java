package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;

/**
 * Holds each replica's leader-epoch-checkpoint against its batches, at the offsets where the
 * replicas' checkpoints differ. They often do without a fault, because a leader notes its epoch
 * before it writes. Only {@code check} compares the file with every batch.
 */
public final class ComparedEpochs {
  private ComparedEpochs() {}

  public static List<NotExamined> notes(List<Replica> replicas) throws IOException {
    List<Replica> known =
        replicas.stream()
            .filter(each -> each.fetched().isEmpty() && !each.leaderEpochs().entries().isEmpty())
            .toList();
    Map<LeaderEpochs.Entry, Long> holders =
        known.stream()
            .flatMap(each -> each.leaderEpochs().entries().stream())
            .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    SortedSet<Long> offsets = new TreeSet<>();
    holders.forEach((entry, count) -> {
      if (count < known.size()) {
        offsets.add(entry.startOffset());
      }
    });
    List<NotExamined> notes = new ArrayList<>();
    for (Replica replica : known) {
      contradicted(replica, offsets)
          .ifPresent(batch ->
              notes.add(
                  new NotExamined(
                          replica.name(),
                          LeaderEpochCheckpoint.FILE_NAME,
                          "it does not have leader epoch %d for the batch at offset %d, so a follower may truncate wrongly. Run logdiff check on that broker for the steps"
                              .formatted(batch.partitionLeaderEpoch(), batch.baseOffset()),
                          true)
                      .withCause(NotExamined.Cause.FILES_DISAGREE)));
    }
    return notes;
  }

  private static Optional<RecordBatchHeader> contradicted(Replica replica, SortedSet<Long> offsets)
      throws IOException {
    LeaderEpochs epochs = replica.leaderEpochs();
    BatchLocator locator = new BatchLocator();
    for (long offset : offsets.tailSet(replica.logStartOffset())) {
      Optional<RecordBatchHeader> wrong =
          locator
              .firstEndingAtOrAbove(replica, offset)
              .map(BatchLocator.Located::header)
              .filter(batch ->
                  batch.partitionLeaderEpoch() >= 0
                      && batch.baseOffset() >= replica.logStartOffset())
              .filter(batch -> !epochs.allows(batch.partitionLeaderEpoch(), batch.baseOffset()));
      if (wrong.isPresent()
          && (wrong.get().partitionLeaderEpoch() <= epochs.latest().orElseThrow()
              || !Copying.mayExplainMissingEntry(
                  replica, wrong.get().baseOffset(), Long.MAX_VALUE))) {
        return wrong;
      }
    }
    return Optional.empty();
  }
}
