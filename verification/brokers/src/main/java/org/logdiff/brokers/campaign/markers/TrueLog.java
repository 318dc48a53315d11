package org.logdiff.brokers.campaign.markers;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A partition before any compaction, with the producers' knowledge.
 *
 * @param hasLoggedSkip whether a coordinator has skipped a marker here, also one without data
 */
record TrueLog(List<TrueRecord> records, boolean hasLoggedSkip) {
  /** The first wrong record of each transaction. */
  List<TrueRecord> wrongTransactions() {
    Set<String> seen = new HashSet<>();
    return records.stream().filter(each -> each.isWrong() && seen.add(each.transaction())).toList();
  }

  /** The records that a marker ends if it is written for the transaction open at this offset. */
  List<TrueRecord> openWith(long offset) {
    return records.stream()
        .filter(first -> first.offset() == offset)
        .flatMap(first ->
            records.stream()
                .filter(each ->
                    each.producerId() == first.producerId()
                        && each.markerOffset() == first.markerOffset()))
        .toList();
  }
}
