package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.LossDetail.RemovedValues;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.KeysOfParts;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.BeyondStable;
import org.logdiff.analysis.report.Effect;

/** What consumers see of a replica that ends a transaction in the wrong way, or not at all. */
final class MarkerEffects {
  private static final int KEYS_LISTED = 10;

  /** Of each transaction, so that thousands of lost markers do not read every key again. */
  private static final int KEYS_SEARCHED = 20;

  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final OutcomeDecisions decisions;
  private final KeysOfParts keys;

  MarkerEffects(
      PartitionContext context,
      PartitionTransactions transactions,
      OutcomeDecisions decisions,
      KeysOfParts keys) {
    this.context = context;
    this.transactions = transactions;
    this.decisions = decisions;
    this.keys = keys;
  }

  /** What consumers of the replica see, key by key where it differs from the others. */
  List<Effect> of(TransactionPart part, int r) {
    List<Effect> effects = new ArrayList<>();
    Optional<ProducerEvent.Kind> own = transactions.ownOutcome(r, part);
    if (own.isEmpty()) {
      effects.add(pinned(context, r));
    } else if (decisions.settled(part).isPresent() && transactions.ledger().hasRecords(r, part)) {
      long stable = context.lastStableOffsets()[r];
      boolean isHeldBack = part.firstOffsetOn(r) >= stable;
      String notYet = isHeldBack ? "once the last stable offset passes " + stable + ": " : "";
      effects.add(
          new Effect(
              context.name(r),
              "read_committed",
              notYet + ofOutcomes(part, r, decisions.settled(part).get()),
              dataSeen(part, own.get(), isHeldBack ? stable : -1)));
    }
    int listed = 0;
    for (KeyEvaluation key : keys.touchedBy(part)) {
      if (listed == KEYS_LISTED) {
        break;
      }
      boolean isTouched =
          key.history.records().stream().anyMatch(record -> part.equals(key.partOf(record)))
              || isConsequence(key, part, r);
      if (!isTouched) {
        continue;
      }
      List<Effect> ofKey = keyEffects(key, part, r);
      listed += ofKey.isEmpty() ? 0 : 1;
      effects.addAll(ofKey);
    }
    return effects;
  }

  /**
   * The committed values that another replica serves, and that this one has compacted away: in
   * favour of aborted records, or as the records of an aborted transaction.
   */
  RemovedValues removedValues(TransactionPart part, int r) {
    int other = withMarker(part, r);
    Optional<ProducerEvent.Kind> own = transactions.ownOutcome(r, part);
    Optional<Boolean> isCommit = decisions.settled(part);
    if (other < 0
        || own.isEmpty()
        || isCommit.isEmpty()
        || isCommit.get() == (own.get() == ProducerEvent.Kind.COMMIT)) {
      return new RemovedValues(List.of(), true);
    }
    List<KeyEvaluation> written = keys.writtenIn(part);
    List<Long> offsets = new ArrayList<>();
    for (KeyEvaluation key : written.subList(0, Math.min(written.size(), KEYS_SEARCHED))) {
      KeyRecord value = new KeyView(key, context, transactions).committed(other);
      if (value != null
          && !value.isTombstone()
          && !value.isOn(r)
          && context.ranges().get(r).covers(value.offset())
          && (isCommit.get()
              ? part.equals(key.partOf(value))
              : key.history.records().stream()
                  .anyMatch(later ->
                      later.offset() > value.offset() && part.equals(key.partOf(later))))) {
        offsets.add(value.offset());
      }
    }
    return new RemovedValues(offsets.stream().sorted().toList(), written.size() <= KEYS_SEARCHED);
  }

  /** Another replica that has not lost the marker; -1 if there is none. */
  private int withMarker(TransactionPart part, int r) {
    return IntStream.range(0, context.replicas().size())
        .filter(q -> q != r && transactions.loss(part, q).isEmpty())
        .findFirst()
        .orElse(-1);
  }

  /** Consumers of a replica on which a transaction stays open wait at its last stable offset. */
  static Effect pinned(PartitionContext context, int r) {
    long stable = context.lastStableOffsets()[r];
    long behind = context.replicas().get(r).logEndOffset() - stable;
    return new Effect(
        context.name(r),
        "read_committed",
        "the last stable offset is stuck at offset "
            + stable
            + ": consumers stop there, "
            + Figures.count(behind, "offset")
            + " before the log end; "
            + stuck(context.beyondStable().get(r)),
        new Effect.Seen(Effect.Kind.STUCK, stable));
  }

  /**
   * What comes of the marker that ended a part in place of its own, which may be of its kind. As
   * long as the part's own outcome is in doubt, only what consumers get is said.
   */
  private String ofOutcomes(TransactionPart part, int r, boolean isCommit) {
    ProducerEvent deciding = transactions.ledger().decidingOn(r, part).orElseThrow();
    boolean isServed = deciding.kind() == ProducerEvent.Kind.COMMIT;
    if (isInDoubt(part)) {
      return isServed
          ? "data of the transaction is served as committed"
          : "data of the transaction is hidden as aborted";
    }
    if (isServed == isCommit) {
      return "the "
          + deciding.kind()
          + " at "
          + deciding.firstOffset()
          + " ended the transaction there in the same way: its data is served as elsewhere";
    }
    return isCommit
        ? "committed data of the transaction is hidden"
        : "aborted data of the transaction is served as committed";
  }

  private static String stuck(BeyondStable beyond) {
    return beyond.records()
        + (beyond.records() == 1 ? " record in " : " records in ")
        + beyond.batches()
        + (beyond.batches() == 1 ? " batch of " : " batches of ")
        + beyond.bytes()
        + " bytes "
        + (beyond.records() == 1 ? "is" : "are")
        + " stuck behind it";
  }

  private boolean isConsequence(KeyEvaluation key, TransactionPart part, int r) {
    for (KeyRecord record : key.history.records()) {
      if (!record.isOn(r)
          && context.ranges().get(r).covers(record.offset())
          && key.isExcusedBy(part, r, record.offset(), decisions.assumed())) {
        return true;
      }
    }
    return false;
  }

  private List<Effect> keyEffects(KeyEvaluation key, TransactionPart part, int r) {
    KeyView view = new KeyView(key, context, transactions);
    int other = withMarker(part, r);
    if (other < 0) {
      return List.of();
    }
    List<Effect> effects = new ArrayList<>();
    compare(effects, "read_committed", r, other, view.committed(r), view.committed(other));
    compare(effects, "read_uncommitted", r, other, view.uncommitted(r), view.uncommitted(other));
    boolean isHidden =
        decisions.settled(part).orElse(false)
            && transactions
                .ownOutcome(r, part)
                .filter(kind -> kind == ProducerEvent.Kind.ABORT)
                .isPresent();
    if (isHidden) {
      Optional.ofNullable(view.hidden(r, part, decisions.assumed())).ifPresent(effects::add);
    }
    if (isConsequence(key, part, r)) {
      long missing = lastMissing(key, r);
      // Above the transaction's last known record, no file shows what has superseded it.
      effects.add(
          new Effect(
              context.name(r),
              null,
              (missing > part.lastOffset() ? "its own cleaner may have" : "its own cleaner")
                  + " treated aborted data as committed and removed the committed record at offset "
                  + missing,
              null));
    }
    return effects;
  }

  private long lastMissing(KeyEvaluation key, int r) {
    long missing = -1;
    for (KeyRecord record : key.history.records()) {
      if (!record.isOn(r) && context.ranges().get(r).covers(record.offset())) {
        missing = record.offset();
      }
    }
    return missing;
  }

  private void compare(
      List<Effect> effects,
      String isolationLevel,
      int r,
      int other,
      KeyRecord here,
      KeyRecord there) {
    if (java.util.Objects.equals(KeyView.text(here), KeyView.text(there))) {
      return;
    }
    effects.add(
        new Effect(
            context.name(r),
            isolationLevel,
            "serves "
                + KeyView.text(here)
                + " where "
                + context.name(other)
                + " serves "
                + KeyView.text(there),
            KeyView.seen(
                here,
                new Effect(
                    context.name(other),
                    isolationLevel,
                    KeyView.text(there),
                    KeyView.seen(there, null)))));
  }

  private Effect.Seen dataSeen(TransactionPart part, ProducerEvent.Kind own, long heldAtOffset) {
    return new Effect.Seen(
        own == ProducerEvent.Kind.COMMIT ? Effect.Kind.DATA_SERVED : Effect.Kind.DATA_HIDDEN,
        heldAtOffset,
        isInDoubt(part) ? null : decisions.settled(part).orElseThrow(),
        null);
  }

  private boolean isInDoubt(TransactionPart part) {
    return decisions.of(part).filter(each -> !each.isProvenByOlderRecord()).isPresent();
  }
}
