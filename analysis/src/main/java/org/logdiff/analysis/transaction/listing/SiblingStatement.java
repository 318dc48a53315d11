package org.logdiff.analysis.transaction.listing;

import java.util.List;

/**
 * How a transaction ended by a marker in another of its partitions.
 *
 * @param assumptions empty if it is proven
 */
public record SiblingStatement(boolean isCommit, String text, List<String> assumptions) {
  public SiblingStatement {
    assumptions = List.copyOf(assumptions);
  }
}
