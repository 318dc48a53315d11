package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;

/**
 * Which of the transactions without a proven outcome are assumed to have committed. There may be as
 * many as there are keys, so an assumption that differs in a few shares all the rest.
 */
public final class AssumedOutcomes {
  /** Speaks of no transaction. Records of such are left out. */
  public static final AssumedOutcomes NONE = new Draft(any -> false).assumed();

  private final Draft shared;
  private final Map<TransactionPart, Boolean> changed;

  /** Outcomes while they are being decided. */
  public static final class Draft {
    private final Map<TransactionPart, Boolean> committed = new HashMap<>();
    private final Map<Integer, Set<TransactionPart>> abortedByHolders = new HashMap<>();

    private final Predicate<TransactionPart> isCommittedUnlessSet;

    public Draft(Predicate<TransactionPart> isCommittedUnlessSet) {
      this.isCommittedUnlessSet = isCommittedUnlessSet;
    }

    public void set(TransactionPart part, boolean isCommitted) {
      committed.put(part, isCommitted);
      Set<TransactionPart> aborted =
          abortedByHolders.computeIfAbsent(part.holders(), mask -> new LinkedHashSet<>());
      if (isCommitted) {
        aborted.remove(part);
      } else {
        aborted.add(part);
      }
    }

    /** A view, which follows what is set later. */
    public AssumedOutcomes assumed() {
      return new AssumedOutcomes(this, Map.of());
    }
  }

  private AssumedOutcomes(Draft shared, Map<TransactionPart, Boolean> changed) {
    this.shared = shared;
    this.changed = changed;
  }

  public boolean isCommitted(TransactionPart part) {
    Boolean set = changed.getOrDefault(part, shared.committed.get(part));
    return set == null ? shared.isCommittedUnlessSet.test(part) : set;
  }

  boolean isAborted(TransactionPart part) {
    return !changed.getOrDefault(part, shared.committed.getOrDefault(part, true));
  }

  /** Tests the parts of which it says ABORT, and of which a replica has data. */
  boolean isAnyAbortedOn(int replica, Predicate<TransactionPart> test) {
    return changed.keySet().stream()
            .anyMatch(part ->
                !isCommitted(part) && (part.holders() & 1 << replica) != 0 && test.test(part))
        || shared.abortedByHolders.entrySet().stream()
            .filter(entry -> (entry.getKey() & 1 << replica) != 0)
            .anyMatch(entry ->
                entry.getValue().stream()
                    .anyMatch(part -> !changed.containsKey(part) && test.test(part)));
  }

  public AssumedOutcomes with(TransactionPart part, boolean isCommitted) {
    if (changed.isEmpty()) {
      return new AssumedOutcomes(shared, Map.of(part, isCommitted));
    }
    Map<TransactionPart, Boolean> more = new HashMap<>(changed);
    more.put(part, isCommitted);
    return new AssumedOutcomes(shared, more);
  }
}
