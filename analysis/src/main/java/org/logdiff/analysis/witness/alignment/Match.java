package org.logdiff.analysis.witness.alignment;

import java.util.List;
import java.util.Optional;

/**
 * What all alignments together say of some data.
 *
 * @param owners the transactions to which any of the data can belong, in order
 * @param mayBeLate whether any of the data can have arrived outside a transaction (KAFKA-12671)
 * @param mayGoOn whether the transaction can have lasted until the producer's next batch
 * @param mayLastToEnd whether it can have lasted until the producer's next marker, or else the log
 *     end
 * @param isByEpoch whether the data's epoch had only one transaction, under transaction.version=2
 */
public record Match(
    List<LoggedTransaction> owners,
    boolean mayBeLate,
    boolean mayGoOn,
    boolean mayLastToEnd,
    boolean isByEpoch,
    List<String> assumptions) {

  /** Of several parts of some data, in order. */
  public static Match ofAll(List<Match> parts) {
    Match last = parts.get(parts.size() - 1);
    return parts.size() == 1
        ? last
        : new Match(
            parts.stream().flatMap(each -> each.owners().stream()).distinct().toList(),
            parts.stream().anyMatch(Match::mayBeLate),
            last.mayGoOn(),
            last.mayLastToEnd(),
            parts.stream().allMatch(Match::isByEpoch),
            parts.stream().flatMap(each -> each.assumptions().stream()).distinct().toList());
  }

  /** The outcome on which all owners agree. */
  public Optional<Boolean> isCommit() {
    return outcomeOf(owners);
  }

  static Optional<Boolean> outcomeOf(List<LoggedTransaction> transactions) {
    return transactions.stream()
        .findFirst()
        .map(LoggedTransaction::isCommit)
        .filter(first -> transactions.stream().allMatch(each -> first.equals(each.isCommit())));
  }

  /** Whether the entries of the data's transaction may be gone. */
  public boolean mayBeRemoved() {
    return owners.stream().anyMatch(each -> each.kind() == LoggedTransaction.Kind.REMOVED);
  }

  /** Whether the data has owners, and the coordinator's log has all of them. */
  public boolean isLogged() {
    return !owners.isEmpty() && owners.stream().allMatch(LoggedTransaction::hasEntries);
  }

  /** Whether no coordinator will write a marker for any owner again. */
  public boolean isComplete() {
    return isLogged() && owners.stream().allMatch(each -> each.times().isComplete());
  }

  public Optional<LoggedTransaction> lastDecided() {
    return owners.stream()
        .filter(each -> each.isCommit() != null)
        .reduce((earlier, later) -> later);
  }
}
