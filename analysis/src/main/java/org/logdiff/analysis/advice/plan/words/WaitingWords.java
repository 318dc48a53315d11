package org.logdiff.analysis.advice.plan.words;

import java.util.List;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.evidence.words.Words;

/** The words for open records that a coordinator will end, with an ABORT if the time runs out. */
record WaitingWords(Subject subject) {

  Advice decideFirst() {
    return new AdviceBuilder(
            "Before you bring back any broker, ask the application's team about the first open records in "
                + subject.namedPartitions()
                + ". Kill a producer only if its old open records in all topics were aborted (logdiff txns --open lists them); otherwise have it begin the commit of its current transaction now, keep retrying, and begin no other")
        .headed("Decide the open records before any broker returns")
        .say(subject.whereToFindProducers())
        .say(
            "One marker will end all open records of the producer, and can come as soon as the brokers are back. The COMMIT of a producer that is retrying would expose aborted records. An ABORT would hide committed records, and the coordinator writes one at once if the timeout has passed.")
        .say(
            "If the current transaction does not include the partition, the old records stay open, and a later ABORT would hide them. So pause the producer's input until logdiff txns has asked the coordinator, and you have followed that plan. If the producer of committed records cannot be paused, leave it running.")
        .say(
            "A killed producer's latest transaction is aborted too. Kafka Streams and Kafka Connect repeat that transaction, but a Flink job commits it on a restore, and so exposes the first records after all.")
        .say(TransactionWords.ABORT_REACHES_OTHER_PARTITIONS)
        .say(
            "If the cluster cannot wait for the answer, go on. Afterwards, have the team check the saved records against those that consumers get, and correct any difference.")
        .build();
  }

  Advice keepSharedProducer() {
    List<String> ids =
        subject.targets().stream()
            .flatMap(each -> each.startOffsetsByProducer().keySet().stream())
            .distinct()
            .sorted()
            .map(String::valueOf)
            .toList();
    return new AdviceBuilder(
            Title.of(
                    "Do not stop "
                        + Subject.few(
                            ids.stream().map(id -> "producer " + id).toList(), "producers"))
                .tail(
                    " ",
                    "Do not try ",
                    "to hide the first open records in "
                        + subject.namedPartitions()
                        + ", because that can hide committed records in other partitions. Pause the consumers that must not read aborted records"))
        .sayIf(
            ids.size() > 1,
            "The producer ids are "
                + subject.ofEach(each ->
                    Words.and(
                        each.startOffsetsByProducer().keySet().stream()
                            .sorted()
                            .map(String::valueOf)
                            .toList()))
                + ".")
        .say(
            "The producer's transaction gets the same marker in all its partitions. A COMMIT exposes these records even if they were aborted, and an ABORT hides the older open records in the partitions that the other steps name. Kill the producer only if none of those records were committed. Otherwise let it commit its current transaction, and run logdiff txns again before it begins another.")
        .say(
            "After a COMMIT, have the application's team find the aborted records in the saved file, and correct or skip them. Then resume the consumers.")
        .build();
  }

  Advice await() {
    boolean hasTimeout = subject.has(Provision.RESTORE_JOB_BEFORE_TIMEOUT);
    return new AdviceBuilder(
            (hasTimeout
                    ? "If the producer is a stopped job that commits on a restore, as Flink does, restore it before the timeout. "
                    : "")
                + "Wait for the transactions that may still be running in "
                + subject.partitions()
                + " to end")
        .inShort(
            "Wait for the transactions in " + subject.partitions() + " to end",
            hasTimeout
                ? "If the producer is a stopped job that commits on a restore, as Flink does, restore it before the timeout."
                : "")
        .sayIf(
            hasTimeout,
            "Restore the job from its latest checkpoint, because a start without that checkpoint aborts the transaction. Restore it in time even if a lost marker of another transactional id is not written yet. If the timeout comes first, have the application's team send those saved records again that the job does not repeat.")
        .say(
            "The producer ends a running transaction, or the coordinator aborts it after transaction.timeout.ms. If one is still open then, run logdiff txns again: on new copies that include __transaction_state, or with --bootstrap-server and --open.")
        .build();
  }

  Advice commitLater() {
    return commit(
        "Have the producer commit its later transaction in "
            + subject.partitions()
            + " before the timeout; if it cannot, have the committed records sent again",
        "The commit needs the coordinator. If a partition of __transaction_state is offline or below min.insync.replicas, bring back its brokers. If the timeout will pass before they are back, begin the commit first, and keep retrying it.");
  }

  /**
   * Only the periodic {@code TransactionCoordinator.abortTimedOutTransactions} applies a timeout
   * (seen on Kafka 4.4.0).
   */
  Advice commitFirst() {
    return commit(
        "Before you bring back any broker, have the producer begin to commit its later transaction in "
            + subject.partitions()
            + ", and keep retrying. The timeout has passed, so the coordinator will abort within seconds of its return. If the commit fails, have the committed records sent again",
        "Only a commit that reaches the coordinator before its next check for timeouts succeeds. By default, that check runs every 10 seconds, and commitTransaction() retries for 60 seconds (max.block.ms). If the call times out, the producer must repeat it, and must not abort.");
  }

  private static Advice commit(String title, String aboutCoordinator) {
    return new AdviceBuilder(title)
        .say(
            "One marker will end both transactions. A COMMIT releases the old records, and an ABORT hides them although they were committed. Do not restart the producer, because that aborts its transaction. Write no marker by hand, because it would decide the later records too.")
        .say(aboutCoordinator)
        .say(
            "The COMMIT also exposes the producer's older open records in that transaction's other partitions. If those may have been aborted, first pause the consumers that must not read them.")
        .say(
            "Run logdiff again after that marker. If it was an ABORT, the report names the hidden records. Send only those again, because the saved file also has the later transaction, which was never committed.")
        .build();
  }
}
