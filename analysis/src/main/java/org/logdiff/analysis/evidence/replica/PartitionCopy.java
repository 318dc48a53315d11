package org.logdiff.analysis.evidence.replica;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/**
 * One of several directories that a broker has of one partition, with what tells them apart.
 *
 * @param leaderEpoch the latest that it knows; -1 for none
 * @param logEndOffset -1 if it cannot be read
 * @param extent its offsets and times, in words
 * @param isRead false if a file could not be read, so that this copy may be the latest one
 */
public record PartitionCopy(
    Path directory, int leaderEpoch, long logEndOffset, String extent, boolean isRead) {
  private static final Comparator<PartitionCopy> BY_LAST_USE =
      Comparator.comparingInt(PartitionCopy::leaderEpoch)
          .thenComparingLong(PartitionCopy::logEndOffset);

  public static PartitionCopy of(EvidenceView view, Path directory, TopicPartition partition) {
    UnreadFiles unread = UnreadFiles.fromNowOn(view).in(List.of(directory)).withoutIndexes();
    ReplicaSource source =
        new ReplicaSource("", LogDir.unknown(view, directory), directory, partition);
    try (Replica replica =
        ReplicaOpener.open(source, new ArrayList<>(), new ArrayList<>()).orElse(null)) {
      if (replica == null) {
        return new PartitionCopy(directory, -1, -1, "no segments", unread.isEmpty());
      }
      DirectoryEntry last =
          view.describe(replica.segments().get(replica.segments().size() - 1).log().path());
      return new PartitionCopy(
          directory,
          replica.leaderEpochs().latest().orElse(-1),
          replica.logEndOffset(),
          (replica.sizeBytes() == 0
                  ? "empty"
                  : "offsets " + replica.logStartOffset() + " to " + (replica.logEndOffset() - 1))
              + (last == null ? "" : ", modified " + Instant.ofEpochMilli(last.lastModifiedMs())),
          unread.isEmpty());
    } catch (IOException e) {
      return new PartitionCopy(directory, -1, -1, Unreadable.why(e), false);
    }
  }

  /**
   * The one of at least two that was in use last, by leader epoch and log end; empty if they do not
   * tell.
   */
  public static Optional<PartitionCopy> usedLast(List<PartitionCopy> copies) {
    List<PartitionCopy> sorted = latestFirst(copies);
    return areRead(copies) && BY_LAST_USE.compare(sorted.get(0), sorted.get(1)) > 0
        ? Optional.of(sorted.get(0))
        : Optional.empty();
  }

  /** The same, with the one that was in use last first. */
  public static List<PartitionCopy> latestFirst(List<PartitionCopy> copies) {
    return copies.stream().sorted(BY_LAST_USE.reversed()).toList();
  }

  /** Which of several counts, in words. */
  public static String whichCounts(List<PartitionCopy> copies) {
    return usedLast(copies)
        .map(copy ->
            Shown.path(copy.directory())
                + " counts: its leader epoch and log end offset show that it was in use last")
        .orElse(
            areRead(copies)
                ? "their leader epochs and log ends do not tell which was in use last"
                : "the one that could not be read may have been in use last");
  }

  private static boolean areRead(List<PartitionCopy> copies) {
    return copies.stream().allMatch(PartitionCopy::isRead);
  }

  @Override
  public String toString() {
    return Shown.path(directory) + " (" + extent + ")";
  }
}
