package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.LogStartFacts;
import org.logdiff.analysis.diagnosis.check.account.CompactedLogStart;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.UnequalRetention;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.layout.LogFileName;

/**
 * Reports a topic that is only compacted, and whose replicas all lack the first segments. One
 * replica that has lost them is enough: once it leads, the followers adopt its log start and delete
 * theirs ({@code ReplicaFetcherThread.processPartitionData}, Kafka 4.2.1).
 */
final class LostBeginning {
  private LostBeginning() {}

  static void addTo(PartitionDraft draft, PartitionContext context) throws IOException {
    List<Replica> replicas = context.replicas();
    if (!context.cluster().assignedNodes().isEmpty() && !context.areAllGiven()) {
      return;
    }
    Optional<CompactedLogStart.Loss> loss =
        CompactedLogStart.onAll(replicas, context.cluster().configuration());
    if (loss.isEmpty()) {
      CompactedLogStart.unproven(replicas, context.cluster().configuration())
          .ifPresent(note -> draft.addNotes(List.of(note)));
      return;
    }
    long start = loss.get().offsets().last() + 1;
    draft.addFindings(List.of(finding(context, loss.get())));
    draft.removeNotes(
        draft.notExamined().stream()
            .filter(note -> note.has(NotExamined.Cause.ABSENT_OFFSETS))
            .filter(note ->
                replicas.stream()
                    .anyMatch(each ->
                        each.logStartOffset() == start && each.name().equals(note.replica())))
            .toList());
  }

  private static Finding finding(PartitionContext context, CompactedLogStart.Loss loss)
      throws IOException {
    FindingKind kind = FindingKind.SEGMENT_LOST_ON_ALL_REPLICAS;
    OffsetRange offsets = loss.offsets();
    long start = offsets.last() + 1;
    List<Step> steps = new ArrayList<>();
    steps.add(new Step(Confidence.OBSERVED, "no replica's log starts below offset " + start, null));
    steps.add(new Step(Confidence.OBSERVED, loss.sign(), null));
    steps.add(
        new Step(
            Confidence.DERIVED,
            "compaction never moves the log start, and a follower adopts that of its leader",
            "5.5"));
    return new FindingBuilder(
            kind,
            context.fingerprint(kind, null, start),
            null,
            "all replicas lack %s, although the topic is only compacted. Keys that were last written below offset %d may be lost%s"
                .formatted(
                    Offsets.named(offsets),
                    start,
                    loss.unequal()
                            .map(each -> ". The brokers' settings differ: " + each.inWords())
                            .orElse("")
                        + leftovers(context.replicas(), offsets)))
        .confidence(Confidence.INFERRED)
        .among(offsets.first(), List.of(offsets))
        .reasoning(steps)
        .assumptions(List.of("the first segments were not left out of every copy"))
        .detail(
            FindingDetail.of(it ->
                it.logStart =
                    new LogStartFacts(
                        LogStartFacts.Retention.OTHER,
                        true,
                        loss.unequal().map(UnequalRetention::inWords).orElse(null))))
        .exhibits(
            new Exhibits()
                .absence(context.replicas().get(0), offsets.last(), "the first batch")
                .toList())
        .build();
  }

  /** A further sentence if a follower has only just adopted the log start, and else nothing. */
  private static String leftovers(List<Replica> replicas, OffsetRange lost) {
    return replicas.stream()
        .filter(replica ->
            replica.deletedLogs().stream()
                .flatMapToLong(
                    log -> LogFileName.parse(log.getFileName().toString()).offset().stream())
                .anyMatch(lost::contains))
        .findFirst()
        .map(replica ->
            ". Keep the .log.deleted files that %s has from that range, because a running broker erases them within a minute"
                .formatted(replica.name()))
        .orElse("");
  }
}
