package org.logdiff.analysis.diagnosis.check;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.check.core.FindingDraft;
import org.logdiff.analysis.diagnosis.check.core.ReplicaCheck;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.evidence.replica.AtStart;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.layout.LeftoverSuffix;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.privacy.Shown;

/**
 * Reports the files that compaction, a split or a deletion has left behind. A running broker keeps
 * replaced files for a minute ({@code log.segment.delete.delay.ms}), so those are not reported. On
 * a stopped broker a swap file matters, because it replaces segments at the next start.
 *
 * <p>Source: {@code LogLoader.removeTempFilesAndCollectSwapFiles}, Kafka 4.4.0.
 */
final class LeftoversCheck implements ReplicaCheck {
  private final ReplicaFindings findings;
  private final PartitionDirectory directory;
  private final boolean isInUse;

  /**
   * @param isInUse whether a broker seems to run with these files
   */
  LeftoversCheck(ReplicaFindings findings, PartitionDirectory directory, boolean isInUse) {
    this.findings = findings;
    this.directory = directory;
    this.isInUse = isInUse;
  }

  @Override
  public void end(WalkedLog state) {
    List<LogFile> files =
        Stream.concat(
                directory.leftoverSegments().stream().map(SegmentFiles::log),
                directory.leftoverFiles().stream())
            .toList();
    List<LogFile> swaps = files.stream().filter(f -> has(f, LeftoverSuffix.SWAP)).toList();
    List<LogFile> others = files.stream().filter(f -> !has(f, LeftoverSuffix.SWAP)).toList();
    if (!swaps.isEmpty() && !isInUse) {
      findings.add(
          draft(FindingKind.UNFINISHED_SWAP, "a swap of segments was not finished", swaps)
              .derived(AtStart.FINISHES_SWAP.words(), "1")
              .effect("the segments will be different after the next start"));
    }
    if (!others.isEmpty() && !isInUse) {
      findings.add(
          draft(
                  FindingKind.LEFTOVER_FILES,
                  "leftover files of a compaction or deletion: " + others.size(),
                  others)
              .derived(AtStart.DELETES_LEFTOVERS.words(), "1"));
    }
  }

  private FindingDraft draft(FindingKind kind, String summary, List<LogFile> files) {
    Path first = files.get(0).path();
    FindingDraft draft =
        findings
            .draft(kind, summary)
            .about(first.getFileName().toString().hashCode())
            .observed(
                Shown.fileName(first)
                    + (files.size() > 1 ? " and " + (files.size() - 1) + " more" : ""));
    files.stream()
        .limit(10)
        .forEach(f -> draft.exhibit(f.path(), 0, f.sizeBytes(), null, "the file"));
    return draft;
  }

  private static boolean has(LogFile file, LeftoverSuffix suffix) {
    return file.name().leftover().filter(suffix::equals).isPresent();
  }
}
