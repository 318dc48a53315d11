package org.logdiff.brokers.campaign.markers;

import java.util.List;

/**
 * What an answer says about some records of one producer.
 *
 * @param offsets empty if it names no records, as when they are gone
 * @param ending unknown unless it is stated as a fact
 */
record Claim(Kind kind, long producerId, List<Range> offsets, Ending ending) {
  enum Kind {
    /** A finding says that their marker is missing. */
    LOST,
    /** Likewise, but that consumers get the right records. */
    HARMLESS,
    /** They block consumers. */
    OPEN,
    /** They are reported in another way, which states no outcome. */
    MENTIONED,
    /** A note asks whether their marker is missing. */
    QUESTIONED,
    /** They are in the comparison's list of all transactions. */
    LISTED
  }

  record Range(long first, long last) {
    @Override
    public String toString() {
      return first + "-" + last;
    }
  }

  boolean names(TrueRecord record) {
    return record.producerId() == producerId
        && (offsets.isEmpty()
            || offsets.stream()
                .anyMatch(each -> each.first <= record.offset() && record.offset() <= each.last));
  }

  boolean warnsOf(TrueRecord record) {
    return kind != Kind.HARMLESS && kind != Kind.LISTED && kind != Kind.QUESTIONED && names(record);
  }
}
