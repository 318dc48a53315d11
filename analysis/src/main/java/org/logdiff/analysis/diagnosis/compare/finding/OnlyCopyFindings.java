package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.evidence.Leadership;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;

/**
 * Reports records that only a replica out of the ISR has, below the log start offset of all others.
 * That replica drops them when it follows a leader again. That is intended if the topic deletes old
 * records, but a loss if it is only compacted (docs/internals/semantics.md, 5.4).
 */
public final class OnlyCopyFindings {
  private final PartitionContext context;

  OnlyCopyFindings(PartitionContext context) {
    this.context = context;
  }

  List<Finding> findings() throws IOException {
    List<Finding> findings = new ArrayList<>();
    long start =
        context.replicas().stream()
            .filter(replica -> !isAway(replica))
            .mapToLong(Replica::logStartOffset)
            .min()
            .orElseGet(this::highestStart);
    for (Replica replica : context.replicas()) {
      long end = Math.min(start, replica.logEndOffset());
      if (replica.logStartOffset() < end && replica.sizeBytes() > 0 && isMeantToStay(replica)) {
        findings.add(finding(replica, new OffsetRange(replica.logStartOffset(), end - 1), start));
      }
    }
    return findings;
  }

  private long highestStart() {
    return context.replicas().stream().mapToLong(Replica::logStartOffset).max().orElseThrow();
  }

  private boolean isAway(Replica replica) {
    Leadership leadership = context.cluster().leadership();
    return leadership.events().isEmpty()
        ? leadership.isOutOfSync(replica) || replica.logEndOffset() <= highestStart()
        : !leadership.isInSync(replica)
            && !replica.nodeId().equals(Optional.of(leadership.lastLeader()));
  }

  /** A topic that was compacted from its creation on has lost nothing by retention. */
  private boolean isMeantToStay(Replica replica) {
    TopicConfiguration configuration = context.cluster().configuration();
    ReplicaConfig now = configuration.last(replica.nodeId());
    return now.isCompacted()
        && now.value(ConfigKey.CLEANUP_POLICY).isKnown()
        && !now.isDeleted()
        && configuration.history(ConfigKey.CLEANUP_POLICY, replica.nodeId()).stream()
            .anyMatch(policy ->
                policy.fromMs() == Long.MIN_VALUE
                    || policy.value().asPolicies().contains("delete"));
  }

  private Finding finding(Replica replica, OffsetRange range, long start) throws IOException {
    String offsets = Offsets.text(range);
    return new FindingBuilder(
            FindingKind.ONLY_COPY,
            context.fingerprint(FindingKind.ONLY_COPY, replica, range.first()),
            replica.name(),
            "the only copy of "
                + (range.first() == range.last() ? "offset " : "offsets ")
                + offsets
                + " is on "
                + replica.name()
                + ", which deletes it when it starts")
        .confidence(Confidence.DERIVED)
        .among(range.first(), List.of(range))
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    replica.name()
                        + " is out of sync, and the logs of the other replicas start at offset "
                        + start,
                    null),
                new Step(
                    Confidence.DERIVED,
                    "cleanup.policy is compact, which moves no log start: retention or DeleteRecords removed these records before the policy changed",
                    "5.4"),
                new Step(
                    Confidence.DERIVED,
                    "a follower takes over its leader's log start",
                    "section 5")))
        .exhibits(
            new Exhibits().batch(replica, range.first(), "the first of these records").toList())
        .build();
  }
}
