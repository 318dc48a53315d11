package org.logdiff.analysis.diagnosis.check.core;

import java.nio.file.Path;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.privacy.Shown;

/**
 * Reports the wrong entries of one index file, unless a truncation can have left them. Kafka's
 * {@code truncateToEntries} only moves the end of a preallocated index, and the log can then grow
 * past the discarded entries. Such entries are the last ones, and follow a change of leader.
 *
 * <p>Source: {@code OffsetIndex} and {@code TimeIndex}, Kafka 4.4.0.
 */
final class StaleEntries {
  private final ReplicaFindings findings;
  private final int segment;

  /** About an entry that may be stale, until a right entry follows; or null. */
  private FindingDraft withheld;

  StaleEntries(ReplicaFindings findings, int segment) {
    this.findings = findings;
    this.segment = segment;
  }

  void wrongEntry(FindingDraft draft, long offset, boolean isPreallocated) {
    if (isPreallocated && mayHaveBeenTruncatedAt(offset)) {
      withheld = draft;
    } else {
      findings.add(draft);
    }
  }

  void rightEntry() {
    if (withheld != null) {
      findings.add(withheld);
      withheld = null;
    }
  }

  /** Says which entries were given the benefit of the doubt. */
  void end(Path index) {
    if (withheld != null) {
      findings.note(
          new NotExamined(
                  findings.context().name(),
                  "the last entries of " + Shown.fileName(index),
                  "they do not fit the log. A truncation after a change of leader leaves such entries, which the broker does not use, but damage looks the same. Check again when that segment has rolled",
                  false)
              .withCause(NotExamined.Cause.FAULT_FITS_TOO));
    }
  }

  private boolean mayHaveBeenTruncatedAt(long offset) {
    Replica replica = findings.context().replica();
    long baseOffset = replica.segments().get(segment).baseOffset();
    return findings.context().isActive(segment)
        && !replica.copy().wasStoppedCleanly()
        && replica.leaderEpochs().entries().stream()
            .skip(1)
            .anyMatch(epoch -> baseOffset <= epoch.startOffset() && epoch.startOffset() <= offset);
  }
}
