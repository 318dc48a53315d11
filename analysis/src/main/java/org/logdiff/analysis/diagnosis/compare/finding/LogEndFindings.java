package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.diagnosis.check.account.UnreachableLogEnd;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.scan.Survey;
import org.logdiff.analysis.evidence.replica.AtStart;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.checkpoint.OffsetCheckpoint;

/** A log never ends below what its own checkpoint and producer snapshots say it has reached. */
public final class LogEndFindings {
  private final PartitionContext context;
  private final Survey survey;

  LogEndFindings(PartitionContext context, Survey survey) {
    this.context = context;
    this.survey = survey;
  }

  List<Finding> findings() throws IOException {
    List<Finding> findings = new ArrayList<>();
    for (int r = 0; r < context.replicas().size(); r++) {
      if (isDamagedAtEnd(r)) {
        continue; // that is why, and told already
      }
      Replica replica = context.replicas().get(r);
      if (context.ranges().get(r).unknown().isEmpty()) {
        UnreachableLogEnd.of(context.partition(), context.topicId(), replica)
            .ifPresent(findings::add);
      }
      List<Step> steps = new ArrayList<>();
      Exhibits exhibits = new Exhibits();
      long end = replica.logEndOffset();
      if (replica.highWatermark().orElse(end) > end
          && Copying.ofCheckpointAhead(replica, OffsetCheckpoint.Kind.HIGH_WATERMARK)
              != Copying.EXPLAINS) {
        steps.add(observed("its stored high watermark is " + replica.highWatermark().getAsLong()));
      }
      for (Replica.SnapshotAt snapshot : replica.snapshots()) {
        if (snapshot.offset() > end
            && Copying.ofFileAhead(replica, snapshot.file()) != Copying.EXPLAINS) {
          steps.add(observed("it has a producer snapshot of offset " + snapshot.offset()));
          exhibits.snapshot(
              replica, snapshot, "taken when the log had reached " + snapshot.offset());
        }
      }
      if (!steps.isEmpty()) {
        findings.add(finding(replica, steps, exhibits));
      }
    }
    return findings;
  }

  private boolean isDamagedAtEnd(int replica) {
    return survey.damages.stream().anyMatch(span -> span.replica() == replica && span.reachesEnd());
  }

  private static Step observed(String statement) {
    return new Step(Confidence.OBSERVED, statement, null);
  }

  private Finding finding(Replica replica, List<Step> seen, Exhibits exhibits) {
    long end = replica.logEndOffset();
    List<Step> steps = new ArrayList<>();
    steps.add(observed("the log of " + replica.name() + " ends at " + end));
    steps.addAll(seen);
    return new FindingBuilder(
            FindingKind.TORN_TAIL,
            context.fingerprint(FindingKind.TORN_TAIL, replica, end),
            replica.name(),
            "the log of " + replica.name() + " once reached further than " + end)
        .among(end, List.of())
        .reasoning(steps)
        .effects(
            List.of(
                new Effect(
                    replica.name(),
                    null,
                    (replica.copy().mayHaveRun()
                            ? "unless the broker was running during the copy, "
                            : "")
                        + "the later records are missing; "
                        + AtStart.TAKES_SHORT_LOG.words()
                        + ", and if it becomes the leader, they are lost",
                    null)))
        .exhibits(exhibits.toList())
        .build();
  }
}
