package org.logdiff.analysis.diagnosis.invariant;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.privacy.Shown;

/**
 * Where a log begins and ends by the files beside its segments ({@link Invariant#LOG_BOUNDS}).
 * These files are the only trace of lost segments, so they are believed, with two exceptions.
 *
 * <table>
 * <caption>Rows</caption>
 * <tr><td>the batches contradict leader-epoch-checkpoint</td><td>that file is doubted</td></tr>
 * <tr><td>one kind of file names a later end, but the broker has closed the log at its present end, or the replicas in the ISR end there too</td><td>that file is doubted</td></tr>
 * </table>
 *
 * @param storedEndOffset how far the log went at least
 * @param epochs none if the batches contradict them
 */
public record LogBounds(
    long storedEndOffset, LeaderEpochs epochs, Optional<Contradiction> contradiction) {

  /** The batches are looked up at the borders of so many of the latest epochs. */
  private static final int SAMPLED_EPOCHS = 8;

  private enum Kind {
    HIGH_WATERMARK,
    RECOVERY_POINT,
    INDEX,
    SNAPSHOT,
    LEADER_EPOCH
  }

  /** A file that names an offset which the log has reached. */
  private record Claim(Kind kind, Path file, long offset) {}

  /**
   * @param orphanedIndexes the base offsets of segments of which only indexes are left
   */
  public static LogBounds of(LogWitnesses log, List<Long> orphanedIndexes) throws IOException {
    Replica replica = log.replica();
    long end = replica.logEndOffset();
    List<Claim> claims = claimsOf(replica, log.partition(), log.otherLogDirs());
    orphanedIndexes.forEach(base -> claims.add(new Claim(Kind.INDEX, replica.directory(), base)));
    // A number that no segment of this log could reach is itself damaged.
    claims.removeIf(claim -> claim.offset() - end >= Integer.MAX_VALUE);

    Optional<BatchLocator.Located> refuting =
        claimsMoreThanSegments(replica) ? batchAgainstEpochs(replica) : Optional.empty();
    Optional<Contradiction> contradiction = Optional.empty();
    if (refuting.isPresent()) {
      claims.removeIf(claim -> claim.kind() == Kind.LEADER_EPOCH);
      contradiction = Optional.of(ofEpochs(log, refuting.get()));
    }
    List<Claim> beyond = claims.stream().filter(claim -> claim.offset() > end).toList();
    if (beyond.stream().map(Claim::kind).distinct().count() == 1 && refuting.isEmpty()) {
      contradiction = outvoted(log, beyond.get(beyond.size() - 1));
      contradiction.ifPresent(any -> claims.removeAll(beyond));
    }
    return new LogBounds(
        claims.stream().mapToLong(Claim::offset).max().orElse(0),
        refuting.isPresent() ? LeaderEpochs.NONE : replica.leaderEpochs(),
        contradiction);
  }

  private static List<Claim> claimsOf(
      Replica replica, TopicPartition partition, List<LogDir> otherLogDirs) {
    List<Claim> claims = new ArrayList<>();
    Path logDir = replica.directory().resolveSibling("");
    addCheckpoints(claims, logDir, replica.highWatermark(), replica.lastStop().recoveryPoint());
    for (LogDir other : otherLogDirs) {
      addCheckpoints(
          claims,
          other.path(),
          LogDir.entry(other.highWatermarks(), partition),
          LogDir.entry(other.recoveryPoints(), partition));
    }
    replica
        .snapshots()
        .forEach(each -> claims.add(new Claim(Kind.SNAPSHOT, each.file(), each.offset())));
    Path epochs = replica.directory().resolve(LeaderEpochCheckpoint.FILE_NAME);
    for (LeaderEpochs.Entry entry : replica.leaderEpochs().entries()) {
      claims.add(new Claim(Kind.LEADER_EPOCH, epochs, entry.startOffset()));
    }
    return claims;
  }

  private static void addCheckpoints(
      List<Claim> claims, Path logDir, OptionalLong highWatermark, OptionalLong recoveryPoint) {
    Path highWatermarks = logDir.resolve(OffsetCheckpoint.Kind.HIGH_WATERMARK.fileName());
    Path recoveryPoints = logDir.resolve(OffsetCheckpoint.Kind.RECOVERY_POINT.fileName());
    highWatermark.ifPresent(
        offset -> claims.add(new Claim(Kind.HIGH_WATERMARK, highWatermarks, offset)));
    recoveryPoint.ifPresent(
        offset -> claims.add(new Claim(Kind.RECOVERY_POINT, recoveryPoints, offset)));
  }

  private static boolean claimsMoreThanSegments(Replica replica) {
    return replica.leaderEpochs().entries().stream()
        .map(LeaderEpochs.Entry::startOffset)
        .anyMatch(start ->
            start < replica.segments().get(0).baseOffset() || start > replica.logEndOffset());
  }

  /** Two batches have to contradict the file, because no checksum covers the epoch of one. */
  private static Optional<BatchLocator.Located> batchAgainstEpochs(Replica replica)
      throws IOException {
    LeaderEpochs epochs = replica.leaderEpochs();
    List<LeaderEpochs.Entry> entries = epochs.entries();
    Set<Long> offsets =
        new TreeSet<>(List.of(replica.logStartOffset(), replica.logEndOffset() - 1));
    for (LeaderEpochs.Entry entry :
        entries.subList(Math.max(0, entries.size() - SAMPLED_EPOCHS), entries.size())) {
      offsets.addAll(List.of(entry.startOffset() - 1, entry.startOffset()));
    }
    BatchLocator locator = new BatchLocator();
    for (long offset : offsets) {
      Optional<BatchLocator.Located> batch =
          replica.covers(offset) ? locator.firstEndingAtOrAbove(replica, offset) : Optional.empty();
      RecordBatchHeader header = batch.map(BatchLocator.Located::header).orElse(null);
      if (header == null
          || header.partitionLeaderEpoch() < 0
          || (epochs.allows(header.partitionLeaderEpoch(), header.baseOffset())
              && epochs.allows(header.partitionLeaderEpoch(), header.lastOffset()))) {
        continue;
      }
      for (long beside : List.of(header.baseOffset() - 1, header.nextOffset())) {
        if (replica.covers(beside)
            && locator
                .holding(replica, beside)
                .filter(
                    other -> other.header().partitionLeaderEpoch() == header.partitionLeaderEpoch())
                .isPresent()) {
          return batch;
        }
      }
    }
    return Optional.empty();
  }

  private static Contradiction ofEpochs(LogWitnesses log, BatchLocator.Located batch) {
    Replica replica = log.replica();
    long first = replica.segments().get(0).baseOffset();
    boolean isStartKnown =
        replica.leaderEpochs().firstStartOffset().orElse(first) >= first
            || replica.logStartOffset() > first
            || !log.inSync().isEmpty();
    return new Contradiction(
        Invariant.LOG_BOUNDS,
        log.epochsFile(),
        batch.segment().log().path(),
        "the batch at offset %d has leader epoch %d and the checkpoint has another, so logdiff does not trust the checkpoint's offsets"
            .formatted(batch.header().baseOffset(), batch.header().partitionLeaderEpoch()),
        !isStartKnown || (!isClosedAt(replica, replica.logEndOffset()) && log.inSync().isEmpty()));
  }

  private static Optional<Contradiction> outvoted(LogWitnesses log, Claim claim) {
    Replica replica = log.replica();
    long end = replica.logEndOffset();
    if (claim.kind() == Kind.INDEX
        || log.others().stream().anyMatch(other -> other.logEndOffset() > end)) {
      return Optional.empty();
    }
    boolean isClosedHere = isClosedAt(replica, end);
    boolean isClosedElsewhere =
        (isClosedHere ? log.others() : log.inSync())
            .stream().anyMatch(other -> isClosedAt(other, end));
    // An uncommitted tail leaves a snapshot or an epoch behind, but no checkpoint of the log dir.
    Optional<Replica> agreeing =
        log.inSync().stream()
            .filter(other -> claim.kind() == Kind.SNAPSHOT || claim.kind() == Kind.LEADER_EPOCH)
            .filter(other -> other.logEndOffset() == end)
            .filter(other ->
                claimsOf(other, log.partition(), List.of()).stream()
                    .allMatch(each -> each.offset() <= end))
            .findFirst();
    if (!isClosedHere && agreeing.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Contradiction(
            Invariant.LOG_BOUNDS,
            claim.file(),
            isClosedHere
                ? replica
                    .directory()
                    .resolveSibling(OffsetCheckpoint.Kind.RECOVERY_POINT.fileName())
                : agreeing.get().directory(),
            "only the first says that %s reached offset %d, and %s at offset %d"
                .formatted(
                    Shown.partition(log.partition()),
                    claim.offset(),
                    isClosedHere ? "the broker has closed the log" : "the other replica ends too",
                    end),
            !isClosedElsewhere));
  }

  private static boolean isClosedAt(Replica replica, long offset) {
    return replica.logEndOffset() == offset && replica.lastStop().hasClosedAt(offset);
  }
}
