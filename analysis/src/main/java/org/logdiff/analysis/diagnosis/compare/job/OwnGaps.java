package org.logdiff.analysis.diagnosis.compare.job;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.MissingSegmentFinding;
import org.logdiff.analysis.diagnosis.check.account.Reason;
import org.logdiff.analysis.diagnosis.compare.cluster.Witnesses;
import org.logdiff.analysis.diagnosis.compare.evidence.ClusterWord;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.analysis.diagnosis.compare.scan.Survey;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Replicas can agree on every key although one of them has lost a segment, or all have. So each
 * replica's own account, as {@code check} draws it up, judges the gaps between its segments. A
 * fetch shows no segments, but it shows the offsets that no replica has.
 */
record OwnGaps(
    PartitionEvidence evidence, Witnesses witnesses, Function<Replica, ReplicaSource> sources) {
  private static final int LISTED_GAPS = 100;

  void addTo(PartitionDraft draft) throws IOException {
    PartitionContext context = evidence.context();
    List<Finding> findings = new ArrayList<>();
    for (Replica replica : context.replicas()) {
      for (Entry gap : gapsOf(replica)) {
        // Settings that are known only for today leave room for an earlier compaction.
        if (gap.reason() == Reason.MISSING
            && context.cluster().policy() == ClusterWord.Policy.NEVER_COMPACTED) {
          findings.add(MissingSegmentFinding.of(draft.partition(), draft.topicId(), replica, gap));
        } else {
          draft.addNotes(List.of(gap.openNote(replica.name())));
        }
      }
    }
    if (context.areAllGiven()) {
      MissingSegmentFinding.join(
          draft.partition(), draft.topicId(), findings, context.replicas().size());
    }
    draft.addFindings(findings);
    if (context.replicas().stream().allMatch(replica -> replica.fetched().isPresent())) {
      addGapsOfFetch(draft);
    }
  }

  /** Only a cleaner leaves gaps, and a fetch does not show whether one has ever run. */
  private void addGapsOfFetch(PartitionDraft draft) {
    PartitionContext context = evidence.context();
    List<OffsetRange> gaps =
        evidence
            .survey()
            .nobody
            .within(
                context.ranges().stream().mapToLong(ReplicaRange::start).max().orElseThrow(),
                context.ranges().stream().mapToLong(ReplicaRange::end).min().orElseThrow() - 1,
                LISTED_GAPS + 1); // the last range can span several gaps
    TopicConfiguration topic = context.cluster().configuration();
    if (gaps.isEmpty()
        || evidence.survey().cleanedMask != 0
        || topic.wasSetToCompact(Optional.empty())
        || !context.replicas().stream().allMatch(each -> topic.isShownUncompacted(each.nodeId()))) {
      return;
    }
    boolean isLost = context.cluster().policy() == ClusterWord.Policy.NEVER_COMPACTED;
    if (isLost && context.areAllGiven()) {
      draft.addFindings(
          gaps.stream()
              .limit(LISTED_GAPS)
              .map(gap ->
                  MissingSegmentFinding.onAllFetched(draft.partition(), draft.topicId(), gap))
              .toList());
      return;
    }
    draft.addNotes(
        List.of(
            new NotExamined(
                    null,
                    Offsets.named(gaps.getFirst()) + (gaps.size() > 1 ? " and later gaps" : ""),
                    isLost
                        ? "no fetched replica has them, although the topic was never compacted; compare all replicas"
                        : "no replica has them. Unless the topic was once compacted, their records are lost; compare the log dirs to tell",
                    isLost)
                .withCause(isLost ? NotExamined.Cause.OTHER : NotExamined.Cause.FAULT_FITS_TOO)));
  }

  private List<Entry> gapsOf(Replica replica) throws IOException {
    if (replica.fetched().isPresent() || !hasGapAboveCleaner(replica)) {
      return List.of();
    }
    ReplicaSource source = sources.apply(replica);
    List<Replica> others =
        evidence.context().replicas().stream()
            .filter(other -> !other.name().equals(replica.name()))
            .toList();
    return witnesses
        .accountOf(source.logDir())
        .of(source.partition(), replica, others)
        .entries()
        .stream()
        .filter(
            entry -> entry.isOpenGapIn(replica, source.logDir().isInUse(), witnesses.metadata()))
        .toList();
  }

  /** Spares a healthy log the reads of an account. */
  private boolean hasGapAboveCleaner(Replica replica) throws IOException {
    Survey survey = evidence.survey();
    boolean lacksRecords =
        !survey.lacking[evidence.context().replicas().indexOf(replica)].isEmpty();
    for (int next = 1; next < replica.segments().size(); next++) {
      long last = replica.segments().get(next).baseOffset() - 1;
      if (last >= replica.cleanedTo().orElse(0)
          && (lacksRecords
              || last < survey.firstBatchOffset
              || survey.nobody.intersects(last, last))
          && replica.gapAfter(next - 1).isPresent()) {
        return true;
      }
    }
    return false;
  }
}
