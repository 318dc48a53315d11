package org.logdiff.analysis.advice.plan.words;

import java.util.LongSummaryStatistics;
import org.logdiff.analysis.advice.plan.Nodes;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.report.OffsetRange;

/** The words for replicas that differ only in the bytes of some records. */
record AlteredRecordWords(Subject subject) {
  Advice choose() {
    boolean isNamed = subject.targets().stream().noneMatch(each -> each.outdated().isEmpty());
    AdviceBuilder advice =
        new AdviceBuilder(
                Title.of("Read both versions of what differs in " + subject.partitions())
                    .tail(
                        ", and ",
                        "Then ",
                        "rebuild the replica that has the damaged one"
                            + (isNamed
                                ? subject.one(
                                    ", probably that of "
                                        + Subject.together(subject.targets().get(0).outdated()),
                                    "")
                                : "")))
            .say(
                subject.checks(Precondition.COPIES_SAVED)
                    + " Then export the records from each replica. A rebuilt replica has copied its leader's damage, so a majority is no proof.",
                subject.targets().stream().map(AlteredRecordWords::export).toList())
            .on(Nodes.REPLICAS)
            .say(
                "Make a replica with the intact records the leader, and rebuild the damaged one as logdiff explain unexplained-loss shows.");
    return new RebuildWords(subject)
        .ofOutdated(advice, "the replicas that agree")
        .risk(
            "Until the rebuilt replica has caught up, there is one replica fewer. Consumers that have read a damaged record keep it.");
  }

  private static Command export(Target target) {
    LongSummaryStatistics offsets =
        target.findings().stream()
            .flatMap(each -> each.candidateOffsets().stream())
            .mapToLong(OffsetRange::first)
            .summaryStatistics();
    return ClusterWords.export(target)
        .and("--offsets " + offsets.getMin() + ".." + offsets.getMax());
  }
}
