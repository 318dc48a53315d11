package org.logdiff.analysis.diagnosis.check.account;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.evidence.replica.LogEnd;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;

/**
 * Finds a log whose last batches were compacted away before an empty active segment (KAFKA-17076).
 * A consumer or a follower advances only by the batches that it gets, so it never reaches the end.
 */
public final class UnreachableLogEnd {
  private UnreachableLogEnd() {}

  /**
   * @param replica without damage
   */
  public static Optional<Finding> of(String partition, String topicId, Replica replica)
      throws IOException {
    List<Segment> segments = replica.segments();
    long end = replica.logEndOffset();
    if (segments.size() < 2
        || segments.get(segments.size() - 1).baseOffset() < end
        || replica.cleanedTo().orElse(-1) < end) {
      return Optional.empty();
    }
    long reached = replica.logStartOffset();
    for (int i = segments.size() - 2; i >= 0; i--) {
      if (segments.get(i).sizeBytes() > 0) {
        reached = Math.max(reached, LogEnd.of(segments.get(i)));
        break;
      }
    }
    if (reached >= end) {
      return Optional.empty();
    }
    FindingKind kind = FindingKind.UNREACHABLE_LOG_END;
    return Optional.of(
        new FindingBuilder(
                kind,
                Fingerprint.of(
                    kind,
                    partition,
                    topicId,
                    Fingerprint.node(replica.nodeId(), replica.name()),
                    null,
                    end),
                replica.name(),
                "%s has no batch between offset %d and its log end offset %d. While it is the leader, consumers and new replicas cannot reach the end until a record is written (KAFKA-17076)"
                    .formatted(replica.name(), reached, end))
            .confidence(Confidence.DERIVED)
            .among(reached, List.of(new OffsetRange(reached, end - 1)))
            .reasoning(
                List.of(
                    new Step(
                        Confidence.OBSERVED,
                        "the active segment is empty and begins at offset %d, and the cleaner has compacted the log up to there"
                            .formatted(end),
                        null)))
            .exhibits(
                List.of(
                    new Exhibit(
                        replica.name(),
                        segments.get(segments.size() - 1).log().path(),
                        0,
                        0,
                        null,
                        "the empty active segment")))
            .build());
  }
}
