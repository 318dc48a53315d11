package org.logdiff.analysis.evidence;

import java.util.HashMap;
import java.util.Map;
import org.logdiff.analysis.transaction.TransactionPart;

/** A reading of the transactions without a proven outcome: which of them committed. */
public record OutcomeReading(Map<TransactionPart, Boolean> committed) {
  /** Speaks of no transaction. Records of such are left out. */
  public static final OutcomeReading NONE = new OutcomeReading(Map.of());

  public OutcomeReading {
    committed = Map.copyOf(committed);
  }

  public boolean isCommitted(TransactionPart part) {
    return committed.getOrDefault(part, false);
  }

  /** Whether the reading says ABORT; of a part that it does not speak of, it says nothing. */
  boolean isAborted(TransactionPart part) {
    return Boolean.FALSE.equals(committed.get(part));
  }

  public OutcomeReading with(TransactionPart part, boolean isCommitted) {
    Map<TransactionPart, Boolean> changed = new HashMap<>(committed);
    changed.put(part, isCommitted);
    return new OutcomeReading(changed);
  }
}
