package org.logdiff.cli.txns;

import java.util.Collection;
import java.util.List;
import org.logdiff.analysis.transaction.health.Outlook;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.Times;

/** What the coordinators' timeouts will discard, for the headline. */
final class Timeouts {
  private Timeouts() {}

  /**
   * A sentence after a space; empty if no timeout needs a step.
   *
   * @param open each transaction once for each of its partitions
   */
  static String headline(Collection<Outlook> open) {
    List<Outlook> losing =
        open.stream().filter(each -> each.losesRecordsAtTimeout() && !each.isYoung()).toList();
    if (losing.isEmpty()) {
      return "";
    }
    long transactions = losing.stream().map(each -> each.data().producerId()).distinct().count();
    String first =
        Times.readable(losing.stream().mapToLong(Outlook::abortsAtMs).min().orElseThrow());
    String records =
        Phrases.count(
            losing.stream().mapToLong(each -> each.data().records()).sum(), "record", "records");
    return transactions == 1
        ? " Unless its producer commits first, the coordinator aborts a transaction at %s, which discards %s."
            .formatted(first, records)
        : " Unless their producers commit first, the coordinators abort %d transactions from %s on, which discards %s."
            .formatted(transactions, first, records);
  }
}
