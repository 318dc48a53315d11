package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.logdiff.analysis.advice.repair.Ruling.Ground;

/**
 * Decides to put back what a repair has changed, and nothing else. Whether a producer has written
 * such a key since is for the gate and the writer to find out.
 */
public final class Undo {
  private Undo() {}

  /**
   * A key that is put back already keeps its decision, so that a second run does not undo the
   * first.
   *
   * @param logs empty if the replicas were not fetched
   */
  public static void decide(Decisions decisions, Optional<PresentLogs> logs) throws IOException {
    Set<String> recorded = new HashSet<>();
    decisions.forEach(key -> {
      if (!decisions.isPutBack(key) && decisions.store().released(key).isPresent()) {
        recorded.add(key.partitionName());
      }
    });
    decisions.forEach(key -> {
      if (!decisions.isPutBack(key)) {
        (recorded.contains(key.partitionName())
                ? byRecord(decisions, key)
                : logs.flatMap(each -> byLogs(each, key)))
            .ifPresent(each -> decisions.undo(key, each));
      }
    });
  }

  /**
   * The replicas differed, so a key has no single earlier state. What consumers got comes first,
   * then the value that was deleted, and then what the replicas had that only a statement blamed.
   */
  private static Optional<Decision> byRecord(Decisions decisions, SavedKey key) {
    Decision made = decisions.store().released(key).orElse(null);
    if (made == null) {
      return Optional.empty();
    }
    boolean isStated = decisions.ofComparison(key).equals(Ruling.of(made, Ground.STATEMENT));
    return decisions
        .store()
        .servedBefore(key)
        .filter(each -> !each.equals(made))
        .or(() ->
            made.deletes() || isStated
                ? newest(key, each -> !key.decisionFor(each).equals(made))
                : Optional.empty());
  }

  /**
   * After a repair by hand, or by a script without a store. It deletes no key, because the logs do
   * not show what consumers got before.
   */
  private static Optional<Decision> byLogs(PresentLogs logs, SavedKey key) {
    boolean isChanged =
        logs.hasNewerRecord(key) ? logs.serves(key, Decision.DELETE) : logs.lacksNewestValue(key);
    return isChanged ? newest(key, each -> each.value().isPresent()) : Optional.empty();
  }

  /** A value comes before a deletion. */
  private static Optional<Decision> newest(SavedKey key, Predicate<SavedKey.Version> counts) {
    return key.versions().stream()
        .filter(each -> !each.isOpen() && counts.test(each))
        .max(
            Comparator.comparing((SavedKey.Version each) -> each.value().isPresent())
                .thenComparingLong(SavedKey.Version::offset))
        .map(key::decisionFor);
  }
}
