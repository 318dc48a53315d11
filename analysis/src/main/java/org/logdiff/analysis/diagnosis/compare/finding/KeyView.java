package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.report.Effect;

/**
 * What a consumer gets last for one key from one replica as leader (docs/internals/semantics.md,
 * section 7).
 */
final class KeyView {
  private final KeyEvaluation key;
  private final PartitionContext context;
  private final PartitionTransactions transactions;

  KeyView(KeyEvaluation key, PartitionContext context, PartitionTransactions transactions) {
    this.key = key;
    this.context = context;
    this.transactions = transactions;
  }

  /** The last record of the key that a read_uncommitted consumer gets; null for none. */
  KeyRecord uncommitted(int replica) {
    return last(replica, false);
  }

  /** The last record of the key that a read_committed consumer gets; null for none. */
  KeyRecord committed(int replica) {
    return last(replica, true);
  }

  /**
   * What a replica hides of the key since it takes a committed transaction for aborted, and whether
   * that is history only. A value that another replica has removed was superseded, be it by what is
   * gone too; a tombstone may only have expired.
   *
   * @return null if the replica has no record of the key in that transaction
   */
  Effect hidden(int replica, TransactionPart part, AssumedOutcomes reading) {
    KeyRecord hidden = null;
    for (KeyRecord record : key.history.records()) {
      hidden = record.isOn(replica) && part.equals(key.partOf(record)) ? record : hidden;
    }
    if (hidden == null) {
      return null;
    }
    boolean isSuperseded =
        key.highestOffset(reading) > hidden.offset()
            || (!hidden.isTombstone() && isGoneSomewhere(hidden));
    return new Effect(
        context.name(replica),
        "read_committed",
        "hides "
            + text(hidden)
            + (isSuperseded ? ", which was superseded since" : ", still the latest of its key"),
        new Effect.Seen(Effect.Kind.RECORD_HIDDEN, hidden.offset()));
  }

  private boolean isGoneSomewhere(KeyRecord record) {
    for (int r = 0; r < context.replicas().size(); r++) {
      if (!record.isOn(r) && context.ranges().get(r).covers(record.offset())) {
        return true;
      }
    }
    return false;
  }

  private KeyRecord last(int replica, boolean isCommitted) {
    List<KeyRecord> records = key.history.records();
    for (int i = records.size() - 1; i >= 0; i--) {
      KeyRecord record = records.get(i);
      if (record.isOn(replica)
          && record.offset() >= context.replicas().get(replica).logStartOffset()
          && (!isCommitted || isVisible(replica, record))) {
        return record;
      }
    }
    return null;
  }

  private boolean isVisible(int replica, KeyRecord record) {
    if (record.offset() >= context.lastStableOffsets()[replica]) {
      return false;
    }
    if (!record.isTransactional() || key.partOf(record) == null) {
      return true;
    }
    return transactions
        .ownOutcome(replica, key.partOf(record))
        .filter(kind -> kind == ProducerEvent.Kind.COMMIT)
        .isPresent();
  }

  /** What each replica serves, replicas that serve the same together. */
  List<Effect> effects() {
    List<Effect> effects = new ArrayList<>();
    Map<String, Integer> uncommitted = new LinkedHashMap<>();
    Map<String, Integer> committed = new LinkedHashMap<>();
    for (int r = 0; r < context.replicas().size(); r++) {
      uncommitted.merge(text(uncommitted(r)), 1 << r, (a, b) -> a | b);
      committed.merge(text(committed(r)), 1 << r, (a, b) -> a | b);
    }
    if (uncommitted.equals(committed)) {
      add(effects, null, uncommitted);
    } else {
      add(effects, "read_uncommitted", uncommitted);
      add(effects, "read_committed", committed);
    }
    return effects;
  }

  private void add(List<Effect> effects, String isolationLevel, Map<String, Integer> served) {
    served.forEach((text, mask) -> {
      int first = Integer.numberOfTrailingZeros(mask);
      effects.add(
          new Effect(
              context.names(mask),
              isolationLevel,
              text,
              context.nameList(mask),
              seen(last(first, "read_committed".equals(isolationLevel)), null)));
    });
  }

  static String text(KeyRecord record) {
    if (record == null) {
      return "no record of the key";
    }
    return record.isTombstone()
        ? "the tombstone at offset " + record.offset()
        : "the value at offset " + record.offset();
  }

  static Effect.Seen seen(KeyRecord record, Effect elsewhere) {
    return record == null
        ? new Effect.Seen(Effect.Kind.NOTHING, -1, null, elsewhere)
        : new Effect.Seen(
            record.isTombstone() ? Effect.Kind.TOMBSTONE : Effect.Kind.VALUE,
            record.offset(),
            null,
            elsewhere);
  }
}
