package org.logdiff.analysis.advice.repair;

import java.util.Optional;

/** What is decided about a key and by whom, or why nothing is. */
public record Ruling(Optional<Decision> decision, Ground ground) {
  /** Those from {@link #NO_ANSWER} on leave the key undecided. */
  public enum Ground {
    COMPARISON,
    /** The comparison, provided that the operator's statement is true. */
    STATEMENT,
    TABLE,
    LIST,
    PUT_BACK,
    /** The list in which an owner confirms what misdirected tombstones have left behind. */
    CANDIDATES,
    /** The answer to the one question about a framework's application. */
    APPLICATION,
    /** The answer none, which allows a rebuild and never a write. */
    SAMPLE,
    /** The answer that no group or transactional id needs the entries that a rebuild removes. */
    ENTRIES,
    NO_ANSWER,
    SEVERAL_VALUES,
    /** The key exists, but a later record had replaced the saved value. */
    OUTDATED,
    LIST_AGAINST_TABLE,
    LIST_AGAINST_COMPARISON,
    BACKUP_AGAINST_PLAN,
    LIST_AGAINST_PUT_BACK,
    /** A list that could overrule a put-back or a statement cannot decide the key. */
    OPEN_IN_LIST
  }

  static Ruling of(Decision decision, Ground ground) {
    return new Ruling(Optional.of(decision), ground);
  }

  static Ruling undecided(Ground ground) {
    return new Ruling(Optional.empty(), ground);
  }

  /** Whether a file of the owners has decided this very key. */
  public boolean isOfOwners() {
    return ground == Ground.TABLE || ground == Ground.LIST;
  }
}
