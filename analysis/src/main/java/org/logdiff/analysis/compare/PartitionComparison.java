package org.logdiff.analysis.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.align.ParallelWalk;
import org.logdiff.analysis.diagnosis.Diagnosis;
import org.logdiff.analysis.diagnosis.OutcomeDecisions;
import org.logdiff.analysis.evidence.EvidenceScan;
import org.logdiff.analysis.evidence.PartitionContext;
import org.logdiff.analysis.evidence.PartitionEvidence;
import org.logdiff.analysis.evidence.ScanRequest;
import org.logdiff.analysis.finding.PartitionFindings;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.transaction.Outcomes;

/** Compares the replicas of one partition: scan, evidence, diagnosis, findings. */
public final class PartitionComparison implements AutoCloseable {
  private final ParallelWalk walk;
  private final List<NotExamined> notes;
  private final EvidenceScan scan;
  private PartitionEvidence evidence;
  private List<OutcomeDecisions.Decision> settled = List.of();

  /**
   * @param chunkBytes about what one thread works on at a time; the result does not depend on it
   * @param notes what is known already of what could not be examined
   */
  public PartitionComparison(ScanRequest request, long chunkBytes, List<NotExamined> notes)
      throws IOException {
    this.notes = new ArrayList<>(notes);
    walk = new ParallelWalk(request.replicas(), request.threads(), chunkBytes);
    scan = new EvidenceScan(request, walk, this.notes);
  }

  /**
   * @throws IOException if the medium fails or a file shrinks while it is read
   */
  public PartitionReport run() throws IOException {
    evidence = scan.run();
    Optional<Diagnosis> diagnosis = Diagnosis.of(evidence);
    diagnosis.ifPresent(found -> settled = found.outcomes().all());
    return new PartitionFindings(evidence, scan.coordinator(), notes).report(diagnosis);
  }

  /**
   * What was found out on the way, for those who ask further. After {@link #run}, and until it is
   * closed.
   */
  public ExaminedPartition examined() {
    PartitionContext context = evidence.context();
    return new ExaminedPartition(
        context.partition(),
        context.topic(),
        context.topicId(),
        context.replicas(),
        context.ranges(),
        evidence.transactions().ledger(),
        this::settledOutcome,
        evidence.survey().events,
        context.lastStableOffsets(),
        List.of(evidence.survey().lacking),
        walk);
  }

  @Override
  public void close() {
    scan.close();
  }

  /** What is proven, or else an ABORT that keys or the coordinator's clocks have settled. */
  private Outcomes.Outcome settledOutcome(long producerId, long offset) {
    Outcomes.Outcome proven = evidence.transactions().ledger().of(producerId, offset);
    boolean isSettledAbort =
        proven == Outcomes.Outcome.UNPROVEN
            && evidence
                .transactions()
                .ledger()
                .partOf(producerId, offset)
                .flatMap(part -> settled.stream().filter(d -> d.part().equals(part)).findFirst())
                .filter(decision -> decision.isSettled() && !decision.isCommit())
                .isPresent();
    return isSettledAbort ? Outcomes.Outcome.ABORTED : proven;
  }
}
