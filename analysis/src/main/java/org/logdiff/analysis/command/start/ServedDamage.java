package org.logdiff.analysis.command.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.check.start.BrokerTexts;
import org.logdiff.analysis.diagnosis.check.start.LoadedLog;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;

/**
 * Which errors in a replica's files are still there when the broker serves the replica.
 *
 * <table>
 * <caption>Rows; the first that applies</caption>
 * <tr><td>the simulated start has its own finding for the file</td><td>no</td></tr>
 * <tr><td>in a segment that is below the log start offset, or that known retention settings delete at once</td><td>no</td></tr>
 * <tr><td>in an index or in the leader epochs of a segment that the start recovers</td><td>no</td></tr>
 * <tr><td>in a producer snapshot that the broker does not load</td><td>no</td></tr>
 * <tr><td>in the leader epochs of a partition that has no followers, or the broker has no leader epochs at all</td><td>no</td></tr>
 * <tr><td>else</td><td>yes</td></tr>
 * </table>
 *
 * @param servedFromOffset see {@link AccountedLog}
 * @param isOnlyReplica by the metadata
 */
record ServedDamage(LoadedLog log, long servedFromOffset, boolean isOnlyReplica) {

  boolean remains(EvidenceView view, Finding finding) throws IOException {
    if (finding.kind().severity() != Severity.ERROR || KindMeaning.isOfStart(finding.kind())) {
      return false;
    }
    Optional<Path> file = finding.exhibits().stream().findFirst().map(Exhibit::file);
    if (log.hazards().stream().anyMatch(hazard -> isOf(hazard, file))) {
      return false;
    }
    long offset = file.map(ServedDamage::offsetInName).orElse(-1L);
    return switch (KindTable.faultyPartOf(finding)) {
      case LOADED_FILE -> false;
      case PRODUCER_SNAPSHOT ->
          finding.detail().files().hasNoSnapshot()
              ? from(0).noneMatch(LoadedLog.LoadedSegment::isRecovered)
              : offset == loadedSnapshot(view);
      case INDEX ->
          from(offset).limit(1).anyMatch(segment -> isServed(segment) && !segment.isRecovered());
      case LEADER_EPOCHS ->
          !isOnlyReplica
              && hasLeaderEpochs(view)
              && from(offset).anyMatch(segment -> !segment.isRecovered());
      case BATCHES -> !isInExpiredSegment(finding);
      case OTHER -> true;
    };
  }

  /**
   * Without any epoch, a leader finds no divergence and a follower truncates to its high watermark.
   * With only some of its epochs, a leader makes its followers truncate again and again ({@code
   * LeaderEpochFileCache.endOffsetFor}, Kafka 4.4.0).
   */
  private boolean hasLeaderEpochs(EvidenceView view) throws IOException {
    return BrokerTexts.latestLeaderEpoch(view, log.directory()) >= 0;
  }

  /**
   * Damage in a segment that is no longer served does not count, also if the comparison finds it.
   */
  boolean isInExpiredSegment(Finding finding) {
    return finding.exhibits().stream()
        .limit(1)
        .map(exhibit -> offsetInName(exhibit.file()))
        .anyMatch(base ->
            log.segments().stream()
                .anyMatch(segment -> segment.baseOffset() == base && !isServed(segment)));
  }

  /** The paths of a slim copy's findings are those of its broker. */
  private static boolean isOf(Hazard hazard, Optional<Path> file) {
    return hazard.leavesLogEndInDoubt()
        && file.map(Path::getFileName).equals(Optional.of(hazard.path().getFileName()));
  }

  static long offsetInName(Path file) {
    return LogFileName.parse(file.getFileName().toString()).offset().orElse(-1);
  }

  private Stream<LoadedLog.LoadedSegment> from(long baseOffset) {
    return log.segments().stream()
        .filter(segment -> segment.baseOffset() >= baseOffset)
        .filter(segment -> segment.fate() != LoadedLog.Fate.DELETED);
  }

  private boolean isServed(LoadedLog.LoadedSegment segment) {
    return from(segment.baseOffset() + 1)
            .findFirst()
            .map(LoadedLog.LoadedSegment::baseOffset)
            .orElse(log.logEndOffset() + (segment.isExpired() ? 0 : 1))
        > servedFromOffset;
  }

  /**
   * Recovery begins with the latest snapshot at or below its first segment, and deletes the later
   * ones ({@code ProducerStateManager.truncateAndReload}, Kafka 4.4.0).
   */
  private long loadedSnapshot(EvidenceView view) throws IOException {
    long limit =
        from(0)
            .filter(LoadedLog.LoadedSegment::isRecovered)
            .findFirst()
            .map(LoadedLog.LoadedSegment::baseOffset)
            .orElse(log.logEndOffset());
    return PartitionDirectory.list(view, log.directory()).stream()
        .flatMap(listing -> listing.producerSnapshots().stream())
        .mapToLong(file -> offsetInName(file.path()))
        .filter(offset -> offset <= limit)
        .max()
        .orElse(-1);
  }
}
