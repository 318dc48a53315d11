package org.logdiff.analysis.diagnosis.check.account;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;

/**
 * Tells of a segment that seems to be missing, in the comparison and in the check of one replica.
 */
public final class MissingSegmentFinding {
  private MissingSegmentFinding() {}

  /**
   * Replaces the warnings about a segment that all replicas lack with one error. A copy hardly
   * leaves out the same segment of every replica.
   */
  public static void join(String partition, String topicId, List<Finding> findings, int replicas) {
    Map<List<OffsetRange>, List<Finding>> byOffsets = new LinkedHashMap<>();
    findings.stream()
        .filter(each -> each.kind() == FindingKind.MISSING_SEGMENT)
        .forEach(each ->
            byOffsets.computeIfAbsent(each.candidateOffsets(), any -> new ArrayList<>()).add(each));

    byOffsets.forEach((offsets, ofEach) -> {
      if (ofEach.stream().map(Finding::replica).distinct().count() == replicas) {
        findings.removeAll(ofEach);
        findings.add(onAll(partition, topicId, offsets.get(0), ofEach));
      }
    });
  }

  /** For a gap in all fetched replicas of a topic that was never compacted. */
  public static Finding onAllFetched(String partition, String topicId, OffsetRange offsets) {
    return lostOnAll(partition, topicId, offsets)
        .confidence(Confidence.DERIVED)
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    "every broker has answered a fetch of these offsets with later records",
                    null),
                new Step(
                    Confidence.DERIVED,
                    "the metadata log shows that the topic was never compacted, so its offsets have no gaps",
                    "5.5")))
        .build();
  }

  private static Finding onAll(
      String partition, String topicId, OffsetRange offsets, List<Finding> ofEach) {
    return lostOnAll(partition, topicId, offsets)
        .confidence(Confidence.INFERRED)
        .reasoning(ofEach.stream().flatMap(each -> each.reasoning().stream()).distinct().toList())
        .assumptions(List.of("the segment was not left out of every copy"))
        .exhibits(ofEach.stream().flatMap(each -> each.exhibits().stream()).toList())
        .build();
  }

  private static FindingBuilder lostOnAll(String partition, String topicId, OffsetRange offsets) {
    FindingKind kind = FindingKind.SEGMENT_LOST_ON_ALL_REPLICAS;
    return new FindingBuilder(
            kind,
            Fingerprint.of(kind, partition, topicId, "", null, offsets.first()),
            null,
            "all replicas lack the segment with offsets %d to %d, so its records are lost"
                .formatted(offsets.first(), offsets.last()))
        .among(offsets.first(), List.of(offsets));
  }

  /**
   * @param topicId null if unknown
   * @throws IOException if the medium fails
   */
  public static Finding of(String partition, String topicId, Replica replica, Entry missing)
      throws IOException {
    OffsetRange offsets = missing.offsets();

    FindingKind kind = FindingKind.MISSING_SEGMENT;
    return new FindingBuilder(
            kind,
            Fingerprint.of(
                kind,
                partition,
                topicId,
                Fingerprint.node(replica.nodeId(), replica.name()),
                null,
                offsets.first()),
            replica.name(),
            "offsets %d to %d are missing on %s, which is exactly one segment"
                .formatted(offsets.first(), offsets.last(), replica.name()))
        .confidence(Confidence.INFERRED)
        .among(offsets.first(), List.of(offsets))
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    replica.name()
                        + " has no batch there, and its next segment begins at "
                        + (offsets.last() + 1),
                    null),
                new Step(Confidence.DERIVED, missing.why(), "5.5")))
        .doubted(CopyDoubt.Reason.FILE_LEFT_OUT, null)
        .causes(
            List.of(
                new Reading(
                    FindingKind.UNEXPLAINED_LOSS,
                    List.of("the file is missing on the broker too"))))
        .exhibits(new Exhibits().absence(replica, offsets.last(), "the next batch").toList())
        .build();
  }
}
