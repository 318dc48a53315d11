package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;

/**
 * Recognises a lost COMMIT that changes nothing for consumers. Its replica hides records that a
 * correct replica has compacted away, no replica serves them, and read_committed consumers of all
 * replicas end with the same value for each of their keys.
 */
final class ObsoleteRecords {
  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final DifferingKeys differing;
  private final TransactionKeys written;
  private final Set<String> suspects = new HashSet<>();

  /** Made when it is first needed, because it takes a hash of each differing key. */
  private Set<TransactionKeys.Data> withDifferingKey;

  /**
   * @param findings all of the partition
   */
  ObsoleteRecords(
      PartitionEvidence evidence,
      List<Finding> findings,
      DifferingKeys differing,
      TransactionKeys written) {
    context = evidence.context();
    transactions = evidence.transactions();
    this.differing = differing;
    this.written = written;
    for (Finding finding : findings) {
      if (KindMeaning.asksWhoIsCorrect(finding)) {
        suspects.add(finding.replica());
        finding.readings().forEach(cause -> suspects.add(cause.replica()));
      }
    }
  }

  /**
   * @param data the finding's transaction, whose keys have been read
   */
  Finding notedIn(Finding finding, TransactionKeys.Data data) {
    if (finding.kind() != FindingKind.LOST_COMMIT_MARKER
        || finding.effects().stream().noneMatch(ObsoleteRecords::hidesData)
        || transactions
            .ledger()
            .partOf(data.producerId(), data.offsets().first())
            .filter(this::isCompactedElsewhere)
            .isEmpty()
        || mayKeysDiffer(finding, data)) {
      return finding;
    }
    return finding
        .withDetail(it -> it.marker.hidesOnlyObsoleteRecords = true)
        .withEffects(
            finding.effects().stream()
                .map(each -> hidesData(each) ? harmless(each) : each)
                .toList());
  }

  private static boolean hidesData(Effect effect) {
    return effect.seen() != null
        && effect.seen().kind() == Effect.Kind.DATA_HIDDEN
        && effect.seen().offset() < 0;
  }

  private static Effect harmless(Effect hidden) {
    return new Effect(
        hidden.replica(),
        hidden.isolationLevel(),
        "the transaction's data is hidden, but has been compacted away elsewhere, so consumers get the same from each replica",
        hidden.seen());
  }

  private boolean isCompactedElsewhere(TransactionPart part) {
    boolean isCompacted = false;
    for (int r = 0; r < context.replicas().size(); r++) {
      if (!transactions.ledger().hasRecords(r, part)) {
        ReplicaRange range = context.ranges().get(r);
        isCompacted |=
            !suspects.contains(context.name(r))
                && range.covers(part.firstOffset())
                && range.covers(part.lastOffset());
      } else if (transactions.ownOutcome(r, part).equals(Optional.of(ProducerEvent.Kind.COMMIT))) {
        return false;
      }
    }
    return isCompacted;
  }

  private boolean mayKeysDiffer(Finding finding, TransactionKeys.Data data) {
    if (differing.notListed() > 0 || differing.hasUnreadableRecords()) {
      return true;
    }
    if (differing.listed().isEmpty()) {
      return false;
    }
    if (withDifferingKey == null) {
      withDifferingKey =
          written.havingAnyOf(
              differing.listed().stream()
                  .filter(DifferingKeys.Key::isReadCommitted)
                  .map(each -> each.key().bytes()));
    }
    return withDifferingKey.contains(data) || hidesEarlierRecords(finding, data);
  }

  /** The same ABORT can also hide earlier records, whose keys have not been read. */
  private boolean hidesEarlierRecords(Finding finding, TransactionKeys.Data data) {
    int r = context.replicas().stream().map(Replica::name).toList().indexOf(finding.replica());
    long first = data.offsets().first();
    return transactions.abortedOn(r, data.producerId()).stream()
        .anyMatch(entry -> entry.firstOffset() < first && first <= entry.lastOffset());
  }
}
