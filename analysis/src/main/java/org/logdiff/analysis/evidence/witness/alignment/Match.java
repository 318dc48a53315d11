package org.logdiff.analysis.evidence.witness.alignment;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What all alignments together say of some data.
 *
 * @param owners the transactions to which any of the data can belong, in order
 * @param mayBeLate whether any of the data can have arrived outside a transaction (KAFKA-12671)
 * @param mayGoOn whether the transaction can have lasted until the producer's next batch
 * @param mayLastToEnd whether it can have lasted until the producer's next marker, or else the log
 *     end
 * @param isByEpoch whether the data's epoch had only one transaction, under transaction.version=2
 * @param vetoes clauses about other evidence that contradicts the owners' outcome
 */
public record Match(
    List<LoggedTransaction> owners,
    boolean mayBeLate,
    boolean mayGoOn,
    boolean mayLastToEnd,
    boolean isByEpoch,
    List<String> assumptions,
    List<String> vetoes) {

  /** Of data that can belong to any of some transactions, or to none. */
  static Match anyOf(List<LoggedTransaction> owners) {
    return new Match(owners, true, true, true, false, List.of(), List.of());
  }

  public Match vetoedBy(List<String> more) {
    return new Match(
        owners,
        mayBeLate,
        mayGoOn,
        mayLastToEnd,
        isByEpoch,
        assumptions,
        Stream.concat(vetoes.stream(), more.stream()).toList());
  }

  /** With the only owner that other evidence leaves, under some assumptions. */
  public Match narrowedTo(LoggedTransaction owner, String... assumed) {
    return new Match(
        List.of(owner),
        mayBeLate,
        mayGoOn,
        mayLastToEnd,
        isByEpoch,
        Stream.concat(assumptions.stream(), Stream.of(assumed)).toList(),
        vetoes);
  }

  /** If the copy of the coordinator's log is newer than the data. */
  public Match beforeCopy() {
    return new Match(
        owners.stream().filter(each -> each.kind() != LoggedTransaction.Kind.AFTER_COPY).toList(),
        mayBeLate,
        mayGoOn,
        mayLastToEnd,
        isByEpoch,
        assumptions,
        vetoes);
  }

  public boolean isVetoed() {
    return !vetoes.isEmpty();
  }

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
            parts.stream().flatMap(each -> each.assumptions().stream()).distinct().toList(),
            parts.stream().flatMap(each -> each.vetoes().stream()).distinct().toList());
  }

  /** The outcome on which all owners agree, unless other evidence contradicts it. */
  public Optional<Boolean> isCommit() {
    return isVetoed() ? Optional.empty() : isCommitByOrder();
  }

  /** The same in spite of any veto. This may only clear a replica, and must never be stated. */
  public Optional<Boolean> isCommitByOrder() {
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
