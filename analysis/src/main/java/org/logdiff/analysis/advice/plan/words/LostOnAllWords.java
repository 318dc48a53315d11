package org.logdiff.analysis.advice.plan.words;

import java.util.List;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;

/** The words for the steps about a marker that a change of leader costs all replicas. */
record LostOnAllWords(Subject subject) {

  /**
   * Even the brief title names the partitions, because a stop of another producer can abort
   * committed records.
   */
  Advice holdProducer() {
    return new AdviceBuilder(
            subject.isBrief()
                ? "Keep the producer from writing to "
                    + subject.namedPartitions()
                    + " until the marker is written; stop it only between two transactions"
                : "Keep the transaction's producer from writing to "
                    + subject.partitions()
                    + " until the lost marker is written. Stop it only between two transactions, because an abort can hide its committed records in other topics")
        .inShort(
            "Hold the producer until the marker is written",
            "It must not write to "
                + subject.namedPartitions()
                + ". Stop it only between two transactions, because an abort can hide its committed records in other topics.")
        .sayIf(subject.targets().size() > 1, subject.whereToFindProducers())
        .say(
            "The producer's next marker there would give the old records its own outcome, and that cannot be undone. Stop the application between two transactions, or do not start it yet. No rebuild helps, because no replica has the marker.")
        .say(
            "A kill or a restart aborts the producer's running transaction. If that transaction includes another partition that has lost a COMMIT, the abort hides those records. logdiff txns --open shows such partitions if you give it all topics.")
        .say(
            "Only a leader takes a marker. If a partition has none, check its brokers with logdiff start, and start them first.")
        .build();
  }

  Advice correct() {
    boolean hasOrdinaryTopic =
        subject.targets(Provision.CORRECT_COMMITTED_OFFSETS).size() < subject.targets().size();
    String task =
        (isAnyReplacedBy(Lack.COMMIT) || isAnyReplacedBy(Lack.ABORT)
                ? (subject.findings().stream()
                        .anyMatch(each -> KindTable.of(each).lack().isKnownMarker())
                    ? "correct the saved records of "
                    : "check the saved records of ")
                : "check whether their consumers lack records of ")
            + subject.partitions();
    return new AdviceBuilder(
            "Have the applications' teams "
                + task
                + (subject.isBrief() ? "" : "; no rebuild or marker helps"))
        .inShort("Have the teams " + task)
        .sayIf(
            subject.findings().stream()
                .anyMatch(each -> !KindTable.of(each).lack().isKnownMarker()),
            "Where the outcome is not known, compare again with the log dirs of all brokers, or ask the application's team. The records can be of two transactions with different outcomes. If the later marker has the right type, nothing is wrong.")
        .sayIf(
            hasOrdinaryTopic
                && subject.findings().stream()
                    .anyMatch(each -> each.detail().marker().beginsBelowLogStart()),
            "Records below the log start offset have expired or were deleted on purpose. They matter only to consumers that read that part of the log earlier, so write nothing for them unless those consumers need it. The earlier values of their keys are deleted too, so take those from the application. Write a tombstone only if the application confirms that the key should not exist.")
        .sayIf(
            hasOrdinaryTopic && isAnyReplacedBy(Lack.COMMIT),
            "Consumers may have read the saved records that were aborted. The producer has often sent them again, so look for duplicates downstream. In a compacted topic, restore the earlier values with the command beside the save, and write a tombstone for each key that should not exist.")
        .sayIf(
            hasOrdinaryTopic && isAnyReplacedBy(Lack.ABORT),
            "No read_committed consumer gets the saved records that were committed. Produce them again with the command beside the save, which skips each key that has a newer value.")
        .sayIf(
            hasOrdinaryTopic
                && subject.findings().stream()
                    .anyMatch(each -> each.detail().marker().isTransactionGone()),
            "Where the records are gone, the files do not show an earlier repair, and the finding has a new fingerprint. If the marker was written by hand, or the records were already sent again, send nothing. Otherwise only the application, tiered storage or an earlier copy has them. logdiff txns --transactional-id lists the transaction's records in its other partitions. Send no key again that has a newer value.")
        .sayIf(
            subject.has(Provision.CORRECT_COMMITTED_OFFSETS),
            "Never produce to __consumer_offsets. Its records are offset commits, so a group may have skipped or repeated input. Check those groups, and reset their offsets with kafka-consumer-groups.sh if needed.")
        .say(
            "The finding stays as long as the files show the loss. Give it to --known once the data is right.")
        .build();
  }

  /** Of the transactions that still have records. */
  private boolean isAnyReplacedBy(Lack marker) {
    return subject.findings().stream()
        .anyMatch(each ->
            each.detail().marker().replacedBy() == marker
                && !each.detail().marker().isTransactionGone());
  }

  Advice startLeadersFirst() {
    List<String> order = subject.action().started().stream().map(each -> each.name()).toList();
    return new AdviceBuilder(
            order.isEmpty()
                ? "Keep the transactional producers stopped until all brokers run and logdiff txns --open is clean; no order of starts is sure to keep all markers"
                : "Bring up "
                    + String.join(", then ", order)
                    + (subject.isBrief()
                        ? " before any other broker, so that no marker is skipped"
                        : " before any other broker, so that each open transaction's partition has a leader in time"))
        .inShort(
            order.isEmpty()
                ? "Keep the transactional producers stopped"
                : "Bring up the brokers in this order",
            order.isEmpty()
                ? "Wait until all brokers run and logdiff txns --open is clean, because no order of starts is sure to keep all markers."
                : "Bring up "
                    + String.join(", then ", order)
                    + " before any other broker, so that no marker is skipped.")
        .say(
            order.isEmpty()
                ? "A coordinator can return before a partition of its transaction has a leader. The shorter that time is, the less likely is a loss. If other steps say when a broker may start, follow them."
                : "Each of those brokers must have joined the cluster before the next one begins. Brokers that are also controllers join only once a majority runs, so they may not keep this order. If logdiff start says DO NOT START for one of them, that verdict and its plan come first.")
        .say(
            (order.isEmpty()
                    ? "When all partitions have leaders,"
                    : "Keep the transactional producers stopped until all partitions have leaders. Then")
                + " list the open transactions. A skipped marker can be written as long as its producer has not ended another transaction there.",
            ClusterWords.fromCluster("logdiff txns").and("--open", "--plan"))
        .build();
  }
}
