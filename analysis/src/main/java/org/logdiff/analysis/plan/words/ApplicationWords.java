package org.logdiff.analysis.plan.words;

import static org.logdiff.analysis.plan.Provision.APPLICATION_MAY_BE_ONLY_COPY;
import static org.logdiff.analysis.plan.Provision.CORRECT_CONSUMED_OFFSETS;
import static org.logdiff.analysis.plan.Provision.RESTART_BLOCKED_CONSUMERS;
import static org.logdiff.analysis.plan.Provision.WRONG_REPLICA_HAS_LED;

import org.logdiff.analysis.plan.ApplicationAction;
import org.logdiff.analysis.plan.Precondition;
import org.logdiff.analysis.plan.Target;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.Words;

/** The words for the applications that keep what they have read from a wrong replica. */
record ApplicationWords(Subject subject) {

  Advice of(ApplicationAction action) {
    return switch (action) {
      case CHECK_CONSUMER_GROUPS -> groups();
      case RESTART_SCHEMA_REGISTRY -> registry();
      case RESTART_CONNECT_WORKERS -> connect();
      case RESTORE_STREAMS_STORES -> streams();
      case RESTORE_STUCK_CONSUMERS -> stuckConsumers();
    };
  }

  private Advice groups() {
    return begun(
            "Check the consumer groups"
                + (subject.isBrief() ? "" : " that are stored in " + subject.partitions()),
            "The coordinator loads a partition again when its leadership moves, so no broker needs a restart.")
        .say(
            "The report names the groups. To see all their names and offsets after the repair, compare the backup with --verbose --show-keys.")
        .sayIf(
            subject.has(RESTART_BLOCKED_CONSUMERS),
            "Groups in "
                + subject.partitions(RESTART_BLOCKED_CONSUMERS)
                + " had no coordinator or got no offsets while that replica was the leader. See that their consumers make progress, and restart those that have given up.")
        .sayIf(
            subject.has(CORRECT_CONSUMED_OFFSETS),
            "A consumer that started from a wrong offset has committed later offsets since, and the repair keeps those. If it has skipped records that its owners need, stop the group, and set the correct offset with kafka-consumer-groups.sh --reset-offsets --to-offset (kafka-share-groups.sh for a share group). The group then reads everything after that offset again.")
        .build();
  }

  /** Source: {@code KafkaStoreReaderThread} of Confluent Schema Registry. */
  private Advice registry() {
    return begun(
            "Restart the Schema Registry instances that use " + subject.topics(),
            "An instance reads the whole topic only when it starts, and keeps what it has read in memory.")
        .say(
            "First save each instance's answer to GET /schemas?deleted=true, because an instance may have schemas that the topic lacks. Then restart the instances one after the other.")
        .say(
            "Compare their answers with the saved ones. If an id has two different schemas, it was given out twice: tell the owners of both subjects.")
        .build();
  }

  /** A worker's {@code KafkaBasedLog} reads from the start only once (Kafka 4.4.0). */
  private Advice connect() {
    return begun(
            "Restart the Connect workers that use "
                + subject.topics()
                + ", before you resume or create a connector",
            "A worker reads its topics from the start only when it starts, and keeps what it has read in memory. Restarting a connector or a task is not enough.")
        .sayIf(
            subject.has(APPLICATION_MAY_BE_ONLY_COPY),
            onlyCopy("worker")
                + " First save each worker's answers to GET /connectors?expand=info and GET /connectors/NAME/offsets.")
        .say("Restart the workers one after the other.")
        .say(
            "Check GET /connectors, and GET /connectors/NAME/offsets for each source connector. A connector that has run from a wrong offset has stored later offsets since: stop it, and set or reset its offsets again.")
        .build();
  }

  private Advice streams() {
    return begun(
            "Have Kafka Streams restore the state stores of " + subject.topics() + " again",
            "An instance that restored a store in that time keeps the wrong state on its disk, also through a restart. That includes standby tasks.")
        .sayIf(
            subject.has(APPLICATION_MAY_BE_ONLY_COPY),
            onlyCopy("instance") + " Agree on this step with the application's owners.")
        .say(
            "Stop one instance, move the application's whole directory out of state.dir, and start the instance. When it has restored its stores, go on with the next. Keep the moved directories: a store without a changelog cannot be restored.")
        .say(
            "Do not use kafka-streams-application-reset.sh, which deletes the changelogs. Results that were computed from the wrong state stay in the changelog and in the output topics: give the owners the keys from the comparison's --keys FILE.")
        .risk("An instance's tasks process nothing until their stores are restored.");
  }

  private Advice stuckConsumers() {
    return new AdviceBuilder(
            "If consumers of " + subject.topics() + " were stuck, refill their stores")
        .say(
            "A read_committed consumer that was stuck in "
                + subject.partitions()
                + " for longer than delete.retention.ms has missed the tombstones that the other replicas compacted away meanwhile, and keeps those keys. Skip this step for a consumer that was never stuck for that long, or that stores nothing.")
        .say(
            subject.checks(Precondition.COMPARISON_CLEAN)
                + " Then have the consumer read "
                + subject.one("that partition", "those partitions")
                + " from the start into an empty store. Keep the old store until the owners have checked the new one.")
        .risk(
            "The consumer processes all records again. The new store lacks whatever the topic's retention has deleted.");
  }

  private String onlyCopy(String holder) {
    return "No replica of "
        + subject.partitions(APPLICATION_MAY_BE_ONLY_COPY)
        + " is known to be correct, so a running "
        + holder
        + " may have the only correct state.";
  }

  private AdviceBuilder begun(String title, String why) {
    String brokers =
        Words.or(
            subject.targets().stream()
                .flatMap(target -> target.servedImpacts().stream())
                .map(Impact::replica)
                .distinct()
                .sorted()
                .toList());
    boolean mayBeFollower =
        subject.targets().stream()
            .map(Target::assessment)
            .anyMatch(each -> each.placement().isKnown() && each.mayBeReadOnWrongFollower());
    String cause =
        subject.has(WRONG_REPLICA_HAS_LED)
            ? "A wrong replica has been the leader of "
                + subject.partitions(WRONG_REPLICA_HAS_LED)
                + ". "
            : "Skip this step if you know that "
                + brokers
                + " has not been the leader of "
                + subject.partitions()
                + " since its replica went wrong, and has not copied that replica from a wrong leader. The evidence leaves that open. "
                + (mayBeFollower
                    ? "Do not skip the step for an application with client.rack, which can read a follower. "
                    : "");
    return new AdviceBuilder(
            subject.has(WRONG_REPLICA_HAS_LED)
                ? title
                : (mayBeFollower
                        ? "If a wrong replica has been read, "
                        : "If a wrong replica has been the leader, ")
                    + PlanWords.asClause(title))
        .say(cause + why)
        .say(subject.checks(Precondition.COMPARISON_CLEAN));
  }
}
