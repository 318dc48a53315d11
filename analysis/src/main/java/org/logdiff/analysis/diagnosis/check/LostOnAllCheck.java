package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.check.core.BatchCheck;
import org.logdiff.analysis.diagnosis.check.core.CheckContext;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedBatch;
import org.logdiff.analysis.diagnosis.check.core.WalkedLog;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.analysis.diagnosis.transaction.health.LostOnAllFindings;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptionScan;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * No transaction has lost its marker in a change of leader. {@code LostOnAllJudge} decides, as for
 * the comparison. This check must end after those whose findings it explains better.
 */
final class LostOnAllCheck implements BatchCheck {

  private final ReplicaFindings findings;
  private final Consumer<NotExamined> notes;
  private final Judge judge;
  private final JoinedRecords joined;
  private final boolean collectsGaps;

  /** The producers that were open at a change of leader, and have had no batch since. */
  private final Set<Long> interrupted = new HashSet<>();

  /** Null before the first batch. */
  private InterruptionScan scan;

  interface Judge {
    /**
     * @param mayBeJoined further producers whose open data needs an outlook
     */
    Judged of(List<InterruptedData> interrupted, Set<Long> mayBeJoined) throws IOException;
  }

  /**
   * @param outlooks of the open transactions that may have lost a marker
   * @param leaderless the data after which the partition may have had no leader
   * @param endedAhead the data that is open only because the replica lags, and is judged on a
   *     longer log
   */
  record Judged(
      List<LostOnAll> losses,
      List<Outlook> outlooks,
      List<InterruptedData> leaderless,
      List<InterruptedData> endedAhead) {}

  LostOnAllCheck(
      ReplicaFindings findings,
      Consumer<NotExamined> notes,
      boolean collectsGaps,
      JoinedRecords joined,
      Judge judge) {
    this.joined = joined;
    this.collectsGaps = collectsGaps;
    this.notes = notes;
    this.findings = findings;
    this.judge = judge;
  }

  @Override
  public void batch(WalkedBatch batch, WalkedLog before) {
    if (scan == null) {
      scan = scanFrom(batch.baseOffset(), before);
    }
    RecordBatchHeader header = batch.header();
    if (scan.leaderEpoch(batch.baseOffset(), header.partitionLeaderEpoch())) {
      before.open().forEach(producer -> interrupted.add(producer.producerId()));
    }
    if (header.isTransactional() && header.hasProducerId()) {
      ProducerState producer = before.producer(header.producerId());
      catchUp(producer);
      joined.batch(header, producer);
      if (!interrupted.isEmpty()) {
        interrupted.remove(header.producerId());
      }
      scan.batch(
          new ProducerEvent(
              0,
              batch.kind(),
              header.producerId(),
              header.producerEpoch(),
              batch.baseOffset(),
              batch.lastOffset(),
              header.maxTimestamp(),
              batch.coordinatorEpoch(),
              header.recordsCount()));
    }
  }

  private InterruptionScan scanFrom(long start, WalkedLog log) {
    return new InterruptionScan(
        collectsGaps,
        (after, until) ->
            after + 1 < until && (after + 1 < start || log.gaps().intersects(after + 1, until - 1)),
        log::hides);
  }

  /** Adds the ordinary batches of a producer, of which no check is told. */
  private void catchUp(ProducerState producer) {
    if (producer != null && producer.isOpen()) {
      scan.extend(producer.producerId(), producer.openLastOffset(), producer.timestampMs());
    }
  }

  @Override
  public long wantedOffset() {
    return interrupted.isEmpty() ? Long.MAX_VALUE : 0;
  }

  @Override
  public void end(WalkedLog state) throws IOException {
    CheckContext context = findings.context();
    if (scan == null) {
      scan = scanFrom(context.replica().logEndOffset(), state);
    }
    state.open().forEach(this::catchUp);
    Judged judged =
        judge.of(scan.finish(context.replica()), joined.suspectsIn(context.replica(), state, scan));
    for (LostOnAll loss :
        LostOnAllFindings.confirmed(judged.losses(), judged.outlooks()).toList()) {
      findings.removeIf(finding -> isExplainedBy(loss, finding));
    }
    // No offset is missing after such data, so the longer log has had no marker there either.
    findings.removeIf(finding ->
        finding.kind() == FindingKind.LATE_TRANSACTIONAL_DATA
            && judged.endedAhead().stream().anyMatch(data -> isAbout(data, finding)));
    Map<Boolean, List<LostOnAll>> isInDoubt =
        judged.losses().stream()
            .collect(Collectors.partitioningBy(loss -> mayHarmOthers(loss, state)));
    for (LostOnAll loss : isInDoubt.get(true)) {
      if (loss.isProven()) {
        note(
            loss.summary()
                + ". This replica has the right outcome, but the others may not; compare the replicas",
            false);
      } else if (findings.removeIf(finding -> isExplainedBy(loss, finding))) {
        note(
            "producer %d's data at offset %d %s the right outcome, but not its own marker. Either no replica got that marker while the partition had no leader, or this one missed it; compare the replicas"
                .formatted(
                    loss.producerId(),
                    loss.offsets().first(),
                    loss.isHarmless() ? "has" : "may have"),
            true);
      }
    }
    findings.replaceAll(finding ->
        finding.kind() == FindingKind.LOST_END_MARKER
                && judged.leaderless().stream().anyMatch(data -> isAbout(data, finding))
            ? finding.withDetail(it -> it.marker.mayBeLostWithoutLeader = true)
            : finding);
    new LostOnAllFindings(context.partition(), context.topicId(), List.of(context.replica()))
        .of(isInDoubt.get(false), judged.outlooks())
        .forEach(findings::add);
    judged.outlooks().forEach(each -> JoinedRecords.report(each, findings));
  }

  private static boolean isAbout(InterruptedData data, Finding finding) {
    return Long.valueOf(data.producerId()).equals(finding.producerId())
        && finding.candidateOffsets().stream().anyMatch(at -> data.isOpenAt(at.first()));
  }

  private void note(String why, boolean leavesVerdictOpen) {
    notes.accept(
        new NotExamined(
            findings.context().name(), "the effect of a lost marker", why, leavesVerdictOpen));
  }

  /**
   * This replica may have missed a marker of the other type, which has ended the data elsewhere.
   */
  private static boolean mayHarmOthers(LostOnAll loss, WalkedLog state) {
    return loss.mayBeHarmless() && loss.mayHaveEndedIn(state.gaps());
  }

  private static boolean isExplainedBy(LostOnAll loss, Finding finding) {
    return KindTable.isAboutUnendedData(finding)
        && Long.valueOf(loss.producerId()).equals(finding.producerId())
        && finding.candidateOffsets().stream()
            .anyMatch(at ->
                at.first() >= loss.offsets().first()
                    && (loss.isOpen() || at.first() < loss.nextMarker().offset()));
  }
}
