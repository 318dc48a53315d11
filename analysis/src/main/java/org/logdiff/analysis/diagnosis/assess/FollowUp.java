package org.logdiff.analysis.diagnosis.assess;

/** The option or command that tells more about a finding. */
public enum FollowUp {
  /** The option {@code --keys} and the command {@code key}. */
  KEYS,
  /** The option {@code --keys} and the command {@code txns}. */
  KEYS_AND_TRANSACTIONS,
  /** The command {@code txns}. */
  TRANSACTIONS,
  RISK,
  START,
  CHECK,
  NONE
}
