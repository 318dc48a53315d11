package org.logdiff.analysis.advice.repair;

import java.util.Arrays;
import java.util.Optional;

/**
 * What the runs on one saved file remember. Each column has a byte for each saved key. Release
 * 0.6.0 stored only the first column, and later ones all before the reversals, or up to them.
 */
public final class AnswerStore {
  /** A byte is 0 without a decision, and otherwise {@link Decision#valueIndex} plus this. */
  private static final int BIAS = 2;

  private static final int CHOSEN = 0;
  private static final int RELEASED = 1;
  private static final int MARKS = 2;
  private static final int REVERSALS = 4;
  private static final int SERVED_BEFORE = 5;
  private static final int COLUMNS = 6;

  /** The ordinals are stored as bits. */
  enum Mark {
    /** A table says that the key exists, and has chosen no value. */
    EXISTS,
    TABLE_IS_CHECKED,
    LISTED,
    UNLISTED,
    LIST_IS_CHECKED,
    PUT_BACK,
    /** A change has passed the gate that takes the key's values off the replicas. */
    REMOVED,
    /** A change has passed the gate that writes the key. */
    WRITTEN,
    /** Some answer has kept the key, even if a later one has replaced it. */
    ONCE_KEPT,
    /** See {@link AnswerStanding#UNCHECKED}. An answer with neither mark is doubted. */
    TABLE_IS_UNCHECKED,
    LIST_IS_UNCHECKED,
    /** Released stores may have this bit set. */
    UNUSED,
    /** The last answer is a list that may have the key in another spelling, or may be cut short. */
    OPEN_IN_LIST,
    /**
     * A run has seen a newer record of the key that was no tombstone of the repair. If the log has
     * no newer record any more, a producer has deleted the key.
     */
    HAD_NEWER_RECORD,
    /** A list has kept the key from being put back, and nothing has changed the key since. */
    SPARED_BY_LIST
  }

  private final int size;
  private final byte[] bytes;

  /**
   * @param stored has no bytes before the first run
   */
  public AnswerStore(int size, byte[] stored) {
    this.size = size;
    bytes = Arrays.copyOf(stored, COLUMNS * size);
  }

  public static boolean fits(int size, byte[] stored) {
    return stored.length == size
        || stored.length == REVERSALS * size
        || stored.length == SERVED_BEFORE * size
        || stored.length == COLUMNS * size;
  }

  public byte[] bytes() {
    return bytes.clone();
  }

  /** By a table, or by --put-back. */
  Optional<Decision> chosen(SavedKey key) {
    return get(CHOSEN, key);
  }

  void choose(SavedKey key, Optional<Decision> decision) {
    bytes[key.number()] = (byte) (int) decision.map(each -> each.valueIndex() + BIAS).orElse(0);
  }

  /** The last decision that has passed the gate. */
  Optional<Decision> released(SavedKey key) {
    return get(RELEASED, key);
  }

  /** What the leader served when the key first passed the gate; empty if that is not known. */
  Optional<Decision> servedBefore(SavedKey key) {
    return get(SERVED_BEFORE, key);
  }

  /** Whether another decision was the last to pass the gate. */
  boolean isReversedBy(SavedKey key, Decision decision) {
    return !released(key).orElse(decision).equals(decision);
  }

  /** How often the key is reversed once this decision has passed. Passing leaves that the same. */
  byte reversalsWith(SavedKey key, Decision decision) {
    return (byte) (bytes[REVERSALS * size + key.number()] + (isReversedBy(key, decision) ? 1 : 0));
  }

  void release(SavedKey key, Decision decision, Optional<Decision> served) {
    if (released(key).isEmpty() && served.isPresent()) {
      bytes[SERVED_BEFORE * size + key.number()] = (byte) (served.get().valueIndex() + BIAS);
    }
    bytes[REVERSALS * size + key.number()] = reversalsWith(key, decision);
    bytes[RELEASED * size + key.number()] = (byte) (decision.valueIndex() + BIAS);
  }

  private Optional<Decision> get(int column, SavedKey key) {
    byte stored = bytes[column * size + key.number()];
    return stored == 0 ? Optional.empty() : Optional.of(new Decision(stored - BIAS));
  }

  private int indexOf(SavedKey key, Mark mark) {
    return (MARKS + mark.ordinal() / Byte.SIZE) * size + key.number();
  }

  private static int bitOf(Mark mark) {
    return 1 << (mark.ordinal() % Byte.SIZE);
  }

  boolean has(SavedKey key, Mark mark) {
    return (bytes[indexOf(key, mark)] & bitOf(mark)) != 0;
  }

  void set(SavedKey key, Mark mark, boolean holds) {
    int at = indexOf(key, mark);
    int bit = bitOf(mark);
    bytes[at] = (byte) (holds ? bytes[at] | bit : bytes[at] & ~bit);
  }
}
