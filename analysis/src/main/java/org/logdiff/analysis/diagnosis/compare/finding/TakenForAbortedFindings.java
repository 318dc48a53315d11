package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.compare.diagnosis.TakenForAborted;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;

/** Findings that a replica took a committed tombstone for aborted, as its own files show. */
final class TakenForAbortedFindings {
  private static final int CANDIDATES = 1000;

  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final List<NotExamined> notes;

  TakenForAbortedFindings(
      PartitionContext context, PartitionTransactions transactions, List<NotExamined> notes) {
    this.context = context;
    this.transactions = transactions;
    this.notes = notes;
  }

  /**
   * The replica's own transaction index says that it took the tombstone for aborted, or its
   * snapshot that it had the transaction's data, which leads to the same unless it copied it
   * emptied.
   */
  Finding finding(KeyEvaluation key, KeyJudgement judgement, TakenForAborted taken)
      throws IOException {
    Replica replica = context.replicas().get(judgement.replica());
    TransactionPart part = taken.part();
    CandidateOffsets candidates =
        taken
            .end()
            .map(end ->
                new CandidateOffsets(List.of(new OffsetRange(end.offset(), end.offset())), false))
            .orElse(transactions.endCandidates(part, CANDIDATES));
    CutCandidates.note(notes, candidates, replica.name(), "the marker");
    OffsetRange data = new OffsetRange(part.firstOffset(), part.lastOffset());
    String transaction =
        "producer " + part.producerId() + "'s transaction at " + Offsets.named(data);
    boolean isReceived =
        taken.hasReceived(key.history.at(judgement.tombstoneOffset()).batchBaseOffset());
    Confidence confidence = taken.isInIndex() ? Confidence.DERIVED : Confidence.INFERRED;
    List<Step> steps =
        List.of(
            new Step(
                Confidence.OBSERVED,
                context.names(key.history.at(judgement.tombstoneOffset()).mask())
                    + ": the tombstone of a key at "
                    + judgement.tombstoneOffset()
                    + ", in "
                    + transaction
                    + "; "
                    + replica.name()
                    + " has a value of the key at "
                    + judgement.offset(),
                null),
            new Step(Confidence.OBSERVED, part.proof(), "5.2"),
            wrongEnd(replica, taken),
            new Step(
                confidence,
                "its COMMIT would have ended it before, so "
                    + replica.name()
                    + " never received that; its own cleaner then removed the data as aborted",
                "law A, section 6"));
    Exhibits exhibits = new Exhibits();
    exhibits.batch(replica, judgement.offset(), "a deleted value that has reappeared");
    exhibits.batch(
        context.replicas().get(judgement.witness()),
        judgement.tombstoneOffset(),
        "the tombstone that deleted it");
    exhibits.absence(
        replica, judgement.tombstoneOffset(), "lacks the tombstone; its next batch is here");
    if (taken.showsOpen() != null) {
      exhibits.snapshot(replica, taken.showsOpen(), "shows the transaction open");
    }
    return new FindingBuilder(
            FindingKind.LOST_COMMIT_MARKER,
            context.fingerprint(FindingKind.LOST_COMMIT_MARKER, replica, part.firstOffset()),
            replica.name(),
            replica.name() + " missed the COMMIT marker of " + transaction)
        .aliases(context.aliases(FindingKind.LOST_COMMIT_MARKER, replica, part.firstOffset()))
        .confidence(confidence)
        .event(LifeEvent.MISLED_CLEANER)
        .records(List.of(data))
        .among(
            candidates.only().isPresent() ? candidates.only().getAsLong() : null,
            candidates.ranges())
        .producerId(part.producerId())
        .detail(FindingDetail.of(LossDetail.among(candidates)))
        .reasoning(steps)
        .assumptions(KeyFindings.CLEANER_ASSUMPTIONS)
        .effects(new KeyView(key, context, transactions).effects())
        .exhibits(exhibits.toList())
        .causes(isReceived ? List.of() : readings(FindingKind.LOST_COMMIT_MARKER, taken))
        .picture(
            new Pictures(context)
                .range(data, part.holders(), "data of the transaction", false)
                .next(part.lastOffset())
                .toPicture())
        .build();
  }

  /** Both readings, that of a kind first. */
  static List<Reading> readings(FindingKind kind, TakenForAborted taken) {
    Reading received =
        new Reading(
            FindingKind.LOST_COMMIT_MARKER,
            List.of(
                "the transaction's data was received and its COMMIT was not; the ABORT at "
                    + taken.abortOffset()
                    + " ended it there instead, and the cleaner removed it"));
    Reading notReceived =
        new Reading(
            kind == FindingKind.LOST_COMMIT_MARKER ? FindingKind.LOST_TOMBSTONE : kind,
            List.of("nothing of the tombstone was received"));
    return kind == FindingKind.LOST_COMMIT_MARKER
        ? List.of(received, notReceived)
        : List.of(notReceived, received);
  }

  private static Step wrongEnd(Replica replica, TakenForAborted taken) {
    String statement =
        taken.isInIndex()
            ? "the transaction index of "
                + replica.name()
                + " lets the ABORT at "
                + taken.abortOffset()
                + " end a transaction of that producer that holds this data"
            : replica.name()
                + "'s snapshot at "
                + taken.showsOpen().offset()
                + " shows the transaction open and this data received; it has none of it any more";
    return new Step(Confidence.OBSERVED, statement, "section 6");
  }
}
