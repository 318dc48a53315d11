package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.compare.scan.DeletedSegments;
import org.logdiff.analysis.diagnosis.transaction.MarkerCase;
import org.logdiff.analysis.diagnosis.transaction.MarkerLoss;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;

/** What is seen of a transaction and its end, step by step, for the reasoning of findings. */
final class MarkerSteps {
  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final DeletedSegments deletedSegments;

  MarkerSteps(
      PartitionContext context,
      PartitionTransactions transactions,
      DeletedSegments deletedSegments) {
    this.context = context;
    this.transactions = transactions;
    this.deletedSegments = deletedSegments;
  }

  Step dataStep(int replica, TransactionPart part) {
    return new Step(
        Confidence.OBSERVED,
        context.name(replica)
            + " has data of producer "
            + part.producerId()
            + ", epoch "
            + part.producerEpoch()
            + ", at "
            + Offsets.named(new OffsetRange(part.firstOffset(), part.lastOffset())),
        null);
  }

  List<Step> rowSteps(MarkerLoss loss) {
    String replica = context.name(loss.replica());
    String witness = loss.witness() < 0 ? null : context.name(loss.witness());
    Optional<TransactionEnd> end = loss.transaction().end();
    String markerLaw =
        "compaction never removes a marker while data of its transaction remains, so "
            + replica
            + " never received it";
    return switch (loss.row()) {
      case MARKER_ELSEWHERE ->
          List.of(
              new Step(
                  Confidence.OBSERVED,
                  end.flatMap(this::inDeleted).map(DeletedSegments.Found::where).orElse(witness)
                      + " has the "
                      + end.orElseThrow().kind().orElseThrow()
                      + " marker of that producer at "
                      + end.get().offset()
                      + "; "
                      + replica
                      + " covers that offset and lacks it",
                  "5.2 i"),
              new Step(Confidence.DERIVED, markerLaw, "law M"));
      case ONLY_EMPTY_BATCH ->
          List.of(
              new Step(
                  Confidence.OBSERVED,
                  context.names(end.orElseThrow().gravestoneMask())
                      + (Integer.bitCount(end.get().gravestoneMask()) == 1 ? " has" : " have")
                      + " an empty control batch of that producer at offset "
                      + end.get().offset()
                      + (loss.isExact()
                          ? ": its marker was there"
                          : ": its marker was there or in a gap before")
                      + ", but an empty batch ends no transaction",
                  "law E, 5.2 j"),
              new Step(Confidence.DERIVED, markerLaw, "law M"));
      case DATA_REMOVED ->
          List.of(
              new Step(
                  Confidence.DERIVED,
                  witness
                      + " has compacted data of that transaction away; compaction never passes an open"
                      + " transaction, so it had ended",
                  "law D, 5.2 k"),
              new Step(
                  Confidence.DERIVED, "no replica has its marker any more; " + markerLaw, "law M"));
      case EPOCH_RAISED ->
          List.of(
              new Step(
                  Confidence.DERIVED,
                  "the producer continues at "
                      + loss.transaction().nextOffset()
                      + " with a higher epoch, so the transaction had ended; no replica has its marker any more",
                  "5.2 k"),
              new Step(Confidence.DERIVED, markerLaw, "law M"));
      case INDEXES_DIFFER ->
          List.of(
              new Step(
                  Confidence.OBSERVED,
                  "on "
                      + replica
                      + " the ABORT at offset "
                      + end.orElseThrow().offset()
                      + ((end.get().fullMask() & 1 << loss.replica()) == 0 ? " will end" : " ends")
                      + " this data too, but according to the .txnindex of "
                      + witness
                      + " its transaction begins later: there this data had an earlier marker",
                  "5.2 k"),
              new Step(
                  Confidence.DERIVED,
                  "no replica has that marker any more; " + markerLaw,
                  "law M"));
      case GONE_BEFORE_CATCH_UP, AT_RISK -> new BehindSteps(context, transactions).of(loss);
      case HIDDEN_BY_DAMAGE -> List.of();
    };
  }

  /** For a replica that is behind, and to which a deleted segment is of no use. */
  Optional<Step> deletedStep(MarkerLoss loss) {
    return loss.row() == MarkerCase.MARKER_ELSEWHERE
        ? Optional.empty()
        : loss.transaction()
            .end()
            .flatMap(this::inDeleted)
            .map(found ->
                new Step(
                    Confidence.OBSERVED,
                    found.where()
                        + " still has the marker at "
                        + found.offset()
                        + ", in a segment that awaits deletion",
                    "section 6"));
  }

  /** Where the marker still is, if that is a deleted segment only. */
  Optional<DeletedSegments.Found> inDeleted(TransactionEnd end) {
    return end.isInDeletedOnly() ? deletedSegments.marker(end.offset()) : Optional.empty();
  }

  Optional<Step> decidingStep(int replica, TransactionPart part) {
    return transactions
        .ledger()
        .decidingOn(replica, part)
        .map(event ->
            new Step(
                Confidence.OBSERVED,
                "on "
                    + context.name(replica)
                    + " the producer's next marker, the "
                    + event.kind()
                    + " at "
                    + event.firstOffset()
                    + ", ends it instead",
                "section 4"));
  }

  /** For a replica that is behind: what will decide a part there once it has caught up. */
  Optional<Step> stillDecidingStep(int replica, TransactionPart part) {
    return transactions
        .ledger()
        .stillToDecideOn(replica, part)
        .map(event ->
            new Step(
                Confidence.DERIVED,
                "once "
                    + context.name(replica)
                    + " has caught up, the producer's next marker, the "
                    + event.kind()
                    + " at "
                    + event.firstOffset()
                    + ", ends it there instead",
                "section 4, 5.2 l"));
  }
}
