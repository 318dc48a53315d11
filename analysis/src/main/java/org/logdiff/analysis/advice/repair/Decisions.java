package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.repair.AnswerStore.Mark;
import org.logdiff.analysis.advice.repair.Ruling.Ground;

/**
 * Weighs the comparison, the tables and the lists. An inference only proposes, and a contradiction
 * leaves the key undecided. Only a row of a table settles a contradiction, because it is about that
 * one key. The operator's statement about the past is no proof, so any answer overrules it.
 */
public final class Decisions {
  private final SavedKeys saved;
  private final Map<String, ScopedPartition> scope;
  private final AnswerStore store;

  public Decisions(SavedKeys saved, Map<String, ScopedPartition> scope, AnswerStore store) {
    Set<String> withCopy =
        scope.values().stream()
            .filter(each -> each.plan().filter(RepairScope::showsCopy).isPresent())
            .map(ScopedPartition::name)
            .collect(Collectors.toSet());
    this.saved =
        withCopy.isEmpty()
            ? saved
            : saved.map(key -> withCopy.contains(key.partitionName()) ? key.unproven() : key);
    this.scope = scope;
    this.store = store;
  }

  public SavedKeys saved() {
    return saved;
  }

  public Map<String, ScopedPartition> scope() {
    return scope;
  }

  public AnswerStore store() {
    return store;
  }

  public ScopedPartition partitionOf(SavedKey key) {
    return scope.get(key.partitionName());
  }

  /** The keys of the partitions on which the script works. */
  public void forEach(SavedKeys.Listener listener) throws IOException {
    saved.forEach(key -> {
      if (partitionOf(key) != null) {
        listener.accept(key);
      }
    });
  }

  /** Whoever gives a list expects it to check a put-back or a statement, for every key. */
  public Ruling of(SavedKey key) {
    Ruling ruling = weigh(key);
    boolean yieldsToList =
        ruling.ground() == Ground.PUT_BACK || ruling.ground() == Ground.STATEMENT;
    return yieldsToList && store.has(key, Mark.OPEN_IN_LIST)
        ? Ruling.undecided(Ground.OPEN_IN_LIST)
        : ruling;
  }

  private Ruling weigh(SavedKey key) {
    Optional<Decision> chosen = store.chosen(key);
    if (chosen.isPresent() || store.has(key, Mark.EXISTS)) {
      if (contradictsList(key, chosen.filter(Decision::deletes).isPresent())) {
        return Ruling.undecided(
            isPutBack(key) ? Ground.LIST_AGAINST_PUT_BACK : Ground.LIST_AGAINST_TABLE);
      }
      return chosen
          .map(each -> Ruling.of(each, isPutBack(key) ? Ground.PUT_BACK : Ground.TABLE))
          .orElseGet(
              () -> Ruling.undecided(hasChoice(key) ? Ground.SEVERAL_VALUES : Ground.OUTDATED));
    }
    Ruling compared = ofComparison(key);
    boolean isStated = compared.ground() == Ground.STATEMENT;
    if (isStated && store.has(key, Mark.UNLISTED)) {
      return Ruling.of(Decision.DELETE, Ground.LIST);
    } else if (compared
        .decision()
        .filter(each -> contradictsList(key, each.deletes()))
        .isPresent()) {
      if (isStated) {
        return ofListed(key);
      }
      return Ruling.undecided(
          isUnprovenDeletion(key, compared) ? Ground.OUTDATED : Ground.LIST_AGAINST_COMPARISON);
    } else if (compared.ground() != Ground.NO_ANSWER
        && !(isOnlyReplicaProven(key) && store.has(key, Mark.UNLISTED))) {
      return compared;
    } else if (store.has(key, Mark.UNLISTED)) {
      return Ruling.of(Decision.DELETE, Ground.LIST);
    } else if (store.has(key, Mark.LISTED)) {
      return ofListed(key);
    }
    ScopedPartition partition = partitionOf(key);
    return partition
        .acceptance()
        .flatMap(ground -> key.servedBy(partition.sources()).map(each -> Ruling.of(each, ground)))
        .orElse(compared);
  }

  private static boolean hasChoice(SavedKey key) {
    return key.values().size() > 1
        && key.values().stream().anyMatch(each -> !each.isOutdated().orElse(false));
  }

  /** That stays true after the application has sent the key again. */
  public boolean contradictsEvidence(SavedKey key) {
    Ruling ruling = of(key);
    return ruling.isOfOwners()
        ? proposal(key).filter(each -> !ruling.decision().equals(Optional.of(each))).isPresent()
        : EnumSet.range(Ground.OUTDATED, Ground.BACKUP_AGAINST_PLAN).contains(ruling.ground());
  }

  /** A sample, or a proof that is not about the key itself, allows a rebuild and never a write. */
  Ruling forWriting(SavedKey key) {
    Ruling ruling = of(key);
    boolean isOfComparison =
        ruling.ground() == Ground.COMPARISON || ruling.ground() == Ground.STATEMENT;
    return ruling.ground() == Ground.SAMPLE || (isOfComparison && isOnlyReplicaProven(key))
        ? Ruling.undecided(Ground.NO_ANSWER)
        : ruling;
  }

  boolean isProven(SavedKey key) {
    return ofComparison(key).decision().isPresent() && !isOnlyReplicaProven(key);
  }

  /** Even a correct replica can have lost a key's value, to an unclean election or to retention. */
  private boolean isOnlyReplicaProven(SavedKey key) {
    ScopedPartition partition = partitionOf(key);
    return !key.isProven()
        && !partition.correct().isEmpty()
        && partition.plan().filter(plan -> plan.basis() == RepairScope.Basis.PER_KEY).isPresent();
  }

  private boolean isUnprovenDeletion(SavedKey key, Ruling compared) {
    return isOnlyReplicaProven(key) && compared.decision().filter(Decision::deletes).isPresent();
  }

  private boolean contradictsList(SavedKey key, boolean deletes) {
    return store.has(key, deletes ? Mark.LISTED : Mark.UNLISTED);
  }

  /** A list shows that a key exists, and not its value. A cleaner only removes a replaced value. */
  private Ruling ofListed(SavedKey key) {
    if (key.values().size() != 1) {
      return Ruling.undecided(Ground.SEVERAL_VALUES);
    }
    boolean isGoneElsewhere =
        key.versions().stream().anyMatch(each -> each.offset() == SavedKey.NONE);
    return key.values().get(0).isOutdated().orElse(isGoneElsewhere) && !wasRemovedByStatement(key)
        ? Ruling.undecided(Ground.OUTDATED)
        : Ruling.of(new Decision(0), Ground.LIST);
  }

  /**
   * An answer that such a key exists refutes the statement, and with it the trust in the replica
   * that lacked the value. It takes the repair back, even if the value seemed outdated.
   */
  private boolean wasRemovedByStatement(SavedKey key) {
    return store.has(key, Mark.REMOVED)
        && ofComparison(key).equals(Ruling.of(Decision.DELETE, Ground.STATEMENT));
  }

  /** The plan and the saved file come from two comparisons, and each may have a proof. */
  Ruling ofComparison(SavedKey key) {
    ScopedPartition partition = partitionOf(key);
    if (partition.hasListedDeletions()) {
      return key.proposal()
          .map(each -> Ruling.of(each, partition.acceptance().orElseThrow()))
          .orElse(Ruling.undecided(Ground.BACKUP_AGAINST_PLAN));
    }
    Optional<Decision> ofBackup = key.isProven() ? key.proposal() : Optional.empty();
    Optional<Decision> proven =
        partition.correct().isEmpty()
            ? ofBackup
            : key.agreedBy(each -> partition.correct().contains(each.nodeId()));
    if (proven.isEmpty()) {
      return Ruling.undecided(Ground.NO_ANSWER);
    } else if (ofBackup.isPresent() && !ofBackup.equals(proven)) {
      return Ruling.undecided(Ground.BACKUP_AGAINST_PLAN);
    }
    if (partition.acceptance().equals(Optional.of(Ground.ENTRIES))) {
      return new Ruling(proven, Ground.ENTRIES);
    }
    boolean isStated =
        ofBackup.isPresent() ? key.isStated() : partition.basis() == RepairScope.Basis.STATED;
    return new Ruling(proven, isStated ? Ground.STATEMENT : Ground.COMPARISON);
  }

  /** The plan's evidence usually shows more of the past than the backup, so the plan proposes. */
  public Optional<Decision> proposal(SavedKey key) {
    Ruling compared = ofComparison(key);

    if (compared.ground() != Ground.NO_ANSWER && !isUnprovenDeletion(key, compared)) {
      return compared.decision();
    }
    return partitionOf(key)
        .plan()
        .map(plan -> plan.proposal(key))
        .orElseGet(key::proposal)
        .filter(each -> !each.isOutdated(key));
  }

  /**
   * Takes a row of a table, which replaces the earlier answers about the key.
   *
   * @param namesValue whether the row chooses a value by its offset
   */
  void takeRow(SavedKey key, Decision decision, boolean namesValue, AnswerStanding standing) {
    boolean isChosen = store.chosen(key).equals(Optional.of(decision));
    boolean onlyExists =
        !namesValue
            && decision.isOutdated(key)
            && !isChosen
            && !wasRemovedByStatement(key)
            && !ofComparison(key).decision().equals(Optional.of(decision));
    choose(key, onlyExists ? Optional.empty() : Optional.of(decision), isChosen && isPutBack(key));
    store.set(key, Mark.TABLE_IS_CHECKED, standing == AnswerStanding.CHECKED);
    store.set(key, Mark.TABLE_IS_UNCHECKED, standing == AnswerStanding.UNCHECKED);
  }

  /** Takes a row that keeps a key and names none of its values. A value that is decided stays. */
  void takeExisting(SavedKey key) {
    if (of(key).decision().filter(each -> !each.deletes()).isEmpty()) {
      choose(key, Optional.empty(), false);
    }
  }

  public void putBack(SavedKey key, Decision decision) {
    choose(key, Optional.of(decision), true);
  }

  /** As one of all keys. That does not overrule a list which has stopped an earlier put-back. */
  void undo(SavedKey key, Decision decision) {
    if (store.has(key, Mark.SPARED_BY_LIST)) {
      store.choose(key, Optional.of(decision));
      store.set(key, Mark.PUT_BACK, true);
    } else {
      putBack(key, decision);
    }
  }

  public boolean isPutBack(SavedKey key) {
    return store.has(key, Mark.PUT_BACK);
  }

  private void choose(SavedKey key, Optional<Decision> decision, boolean isPutBack) {
    store.choose(key, decision);
    if (decision.filter(Decision::deletes).isEmpty()) {
      store.set(key, Mark.ONCE_KEPT, true);
    }
    store.set(key, Mark.EXISTS, decision.isEmpty());
    store.set(key, Mark.PUT_BACK, isPutBack);
    store.set(key, Mark.LISTED, false);
    store.set(key, Mark.UNLISTED, false);
    store.set(key, Mark.OPEN_IN_LIST, false);
    store.set(key, Mark.SPARED_BY_LIST, false);
  }

  /**
   * Takes what a list says, which replaces what earlier lists said, and overrules a put-back.
   *
   * @param isListed empty if the list leaves that open
   */
  void takeListed(SavedKey key, Optional<Boolean> isListed, AnswerStanding standing) {
    if (isPutBack(key) && isListed.equals(store.chosen(key).map(Decision::deletes))) {
      store.choose(key, Optional.empty());
      store.set(key, Mark.PUT_BACK, false);
      store.set(key, Mark.SPARED_BY_LIST, true);
    }
    if (isListed.orElse(false)) {
      store.set(key, Mark.ONCE_KEPT, true);
    }
    store.set(key, Mark.LISTED, isListed.orElse(false));
    store.set(key, Mark.UNLISTED, !isListed.orElse(true));
    store.set(key, Mark.OPEN_IN_LIST, isListed.isEmpty());
    store.set(key, Mark.LIST_IS_CHECKED, standing == AnswerStanding.CHECKED);
    store.set(key, Mark.LIST_IS_UNCHECKED, standing == AnswerStanding.UNCHECKED);
  }

  /** Of the answers that decide a key. They agree, so the better one counts. */
  AnswerStanding standingOf(SavedKey key) {
    boolean hasList = store.has(key, Mark.LISTED) || store.has(key, Mark.UNLISTED);
    if (store.has(key, Mark.TABLE_IS_CHECKED)
        || (hasList && store.has(key, Mark.LIST_IS_CHECKED))) {
      return AnswerStanding.CHECKED;
    }
    return store.has(key, Mark.TABLE_IS_UNCHECKED)
            || (hasList && store.has(key, Mark.LIST_IS_UNCHECKED))
        ? AnswerStanding.UNCHECKED
        : AnswerStanding.DOUBTED;
  }
}
