package org.logdiff.analysis.diagnosis.assess;

/** What speaks against the deletion of a key that some replicas lack. */
public enum KeyFact {
  NONE,
  /** A transaction that has not ended, or not provably, has a later record of the key. */
  IN_UNDECIDED_TRANSACTION,
  /** The gaps are too few for the tombstones of all such keys, so some of them were not deleted. */
  TOO_FEW_OFFSETS,
  /** By that count, the key is one of a set of which most were not deleted. */
  PROBABLY_NOT_DELETED;

  public boolean hasTooFewOffsets() {
    return this == TOO_FEW_OFFSETS || this == PROBABLY_NOT_DELETED;
  }
}
