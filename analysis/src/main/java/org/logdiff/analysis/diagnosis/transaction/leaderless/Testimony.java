package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.List;

/**
 * What the evidence has about open or vetoed data whose outcome it does not prove.
 *
 * @param isVetoed whether a witness contradicts the alignment, so that nothing may decide instead
 * @param needsMetadata whether the times without a leader are unknown, and may decide
 * @param needsOtherPartitions whether only the transaction's marker in another partition is missing
 *     for a proof
 */
public record Testimony(
    List<String> clauses, boolean isVetoed, boolean needsMetadata, boolean needsOtherPartitions) {
  public static final Testimony NONE = new Testimony(List.of(), false, false, false);

  /** Sentences, each after a space. */
  public String inWords() {
    return (clauses.isEmpty()
            ? ""
            : (isVetoed
                    ? " The evidence disagrees about the outcome: "
                    : " These facts prove no outcome, because they may be of another transaction: ")
                + String.join("; ", clauses)
                + ".")
        + (needsMetadata
            ? " The metadata log may decide. Give whole log dirs, or add --bootstrap-controller for a running cluster."
            : "")
        + (needsOtherPartitions
            ? " The transaction's other partitions may decide. Give whole log dirs, or select the whole topic with --topic. Of a running cluster, only other partitions of up to 64 KiB are searched."
            : "");
  }

  /** The same for the end of a note, which has no full stop. */
  public String afterClause() {
    String words = "." + inWords();
    return words.substring(0, words.length() - 1);
  }
}
