package org.logdiff.analysis.plan.words;

import static org.logdiff.analysis.plan.Precondition.LISTED_AS_HANGING;
import static org.logdiff.analysis.plan.Precondition.OPEN_ON_ALL_REPLICAS;
import static org.logdiff.analysis.plan.Precondition.SAME_TOPIC_ID;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.plan.Target;
import org.logdiff.analysis.witness.TransactionCoordinatorLog;
import org.logdiff.format.TopicPartition;

/** The words for an abort, and for the steps that take its place while it is not proven safe. */
record TransactionWords(Subject subject) {
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;

  Advice abort() {
    List<Command> abort = new ArrayList<>();
    for (Target target : subject.targets()) {
      TopicPartition partition = target.assessment().topicPartition().orElseThrow();
      target.offsets().stream()
          .map(offset -> TOOLS.abort(partition.topic(), partition.partition(), offset))
          .forEach(abort::add);
    }
    return new AdviceBuilder(
            "Abort the open transaction in "
                + subject.partitions()
                + ", only if it is open on all replicas; that discards its records")
        .say(
            subject.checks(SAME_TOPIC_ID, OPEN_ON_ALL_REPLICAS)
                + " If another replica has its marker, or none of its data, abort nothing.")
        .say(
            "If the producer has begun another transaction here in the meantime, the abort would hide its records too. "
                + subject.checks(LISTED_AS_HANGING),
            askCluster())
        .say("Only if that plan has the same abort, run it at once.", abort)
        .risk(
            "Its records stay hidden from read_committed consumers for good. To keep them, use logdiff export --isolation read_uncommitted first. Without the abort, the producer's next COMMIT in this partition would expose them.");
  }

  Advice askCoordinator() {
    return new AdviceBuilder(
            "Get the coordinator's present state for the undecided transaction in "
                + subject.partitions()
                + "; do not abort that transaction before")
        .say(
            "The transaction may be healthy, and its producer may still commit it. Check that every partition of __transaction_state has a leader. Bring back the brokers of those that have none.",
            TOOLS.describe(List.of(TransactionCoordinatorLog.TOPIC)))
        .say(
            "Then ask the running cluster, as a user who may read __transaction_state, and follow the plan that it prints. Or copy that topic again from all brokers, some minutes after the data.",
            askCluster())
        .say(
            "kafka-transactions.sh find-hanging is no substitute. It also lists a healthy transaction whose coordinator is down, or whose transactional id you may not describe.")
        .build();
  }

  Advice stopProducer() {
    return new AdviceBuilder(
            "If the old records in "
                + subject.partitions()
                + " must stay hidden, stop their producer before it commits; do not abort them by hand")
        .say(
            "They were never committed, but the same producer now runs another transaction in that partition, and one marker will end both. Its COMMIT would expose the old records. An abort by hand would hide the new ones, although the producer is told that they were committed.")
        .say(
            "Kill or restart the application that has the transactional id. The coordinator then aborts both, and the application does the work of its transaction again.")
        .build();
  }

  Advice findOutcome() {
    return new AdviceBuilder(
            "Find out whether the open transaction in "
                + subject.partitions()
                + " was committed; do not abort it before")
        .say(
            "Save its records, and ask the application's owner whether they belong to a transaction that was committed.",
            exports())
        .say(
            "If they do, the same producer's next COMMIT in this partition releases them. If they do not, abort the transaction as logdiff explain open-on-all-replicas shows.")
        .build();
  }

  /** The commands that save the records of the open transactions. */
  List<Command> exports() {
    return subject.targets().stream()
        .map(
            target ->
                ClusterWords.export(target)
                    .and("--isolation read_uncommitted")
                    .and("--offsets " + target.offsets().get(0) + ".."))
        .toList();
  }

  private Command askCluster() {
    return ClusterWords.fromCluster("logdiff txns")
        .and(subject.partitionOptions())
        .and("--open", "--plan");
  }
}
