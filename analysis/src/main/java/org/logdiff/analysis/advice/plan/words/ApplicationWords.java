package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.advice.plan.Provision.APPLICATION_MAY_BE_ONLY_COPY;
import static org.logdiff.analysis.advice.plan.Provision.CORRECT_CONSUMED_OFFSETS;
import static org.logdiff.analysis.advice.plan.Provision.RESTART_BLOCKED_CONSUMERS;
import static org.logdiff.analysis.advice.plan.Provision.WRONG_REPLICA_HAS_LED;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.ApplicationAction;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.diagnosis.assess.Application;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Downstream;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Impact;

/** The words for the applications that keep what they have read from a wrong replica. */
record ApplicationWords(Subject subject) {

  Advice of(ApplicationAction action) {
    return switch (action) {
      case CHECK_CONSUMER_GROUPS -> groups();
      case RESTART_SCHEMA_REGISTRY -> registry();
      case RESTART_CONNECT_WORKERS -> connect();
      case RESTORE_STREAMS_STORES -> streams();
      case RESTORE_STUCK_CONSUMERS -> stuckConsumers();
      case RESEND_KEYS -> resentKeys();
      case CHECK_REWRITTEN_KEYS -> rewrittenKeys();
    };
  }

  private Advice groups() {
    return begun(
            Title.of(
                "Check the consumer groups"
                    + (subject.isBrief() ? "" : " that are stored in " + subject.partitions())),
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
            "A consumer that started from a wrong offset has committed later offsets since, and the repair keeps those. If it has skipped records that its application needs, stop the group, and set the correct offset with kafka-consumer-groups.sh --reset-offsets --to-offset (kafka-share-groups.sh for a share group). The group then reads everything after that offset again.")
        .build();
  }

  /** Source: {@code KafkaStoreReaderThread} of Confluent Schema Registry. */
  private Advice registry() {
    return begun(
            Title.of("Restart the Schema Registry instances that use " + subject.topics()),
            "An instance reads the whole topic only when it starts, and keeps what it has read in memory.")
        .say(
            "First save each instance's answer to GET /schemas?deleted=true, because an instance may have schemas that the topic lacks. Then restart the instances one after the other.")
        .say(
            "Compare their answers with the saved ones. If an id has two different schemas, it was given out twice: tell the teams that use both subjects.")
        .build();
  }

  /** A worker's {@code KafkaBasedLog} reads from the start only once (Kafka 4.4.0). */
  private Advice connect() {
    return begun(
            Title.of(
                    "Restart the Connect workers"
                        + (subject.isBrief() ? "" : " that use " + subject.topics() + ","))
                .tail(" ", "Do that ", "before you resume or create a connector"),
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
    List<String> names =
        subject.targets().stream()
            .map(target -> target.assessment().disputes().downstream())
            .flatMap(each ->
                Stream.concat(
                    each
                        .application()
                        .filter(any -> each.isOf(Application.Framework.STREAMS))
                        .map(Application::name)
                        .stream(),
                    each.streamsReaders().stream()))
            .distinct()
            .sorted()
            .toList();
    List<String> inputs =
        subject.targets().stream()
            .map(Target::assessment)
            .filter(each -> !each.disputes().downstream().streamsReaders().isEmpty())
            .map(Assessment::topic)
            .distinct()
            .toList();
    return begun(
            names.isEmpty()
                ? Title.of("Have Kafka Streams restore the stores of " + subject.topics())
                : Title.of(
                        "Have "
                            + streamsApplications(names)
                            + " restore "
                            + (names.size() == 1 ? "its" : "their")
                            + " stores")
                    .tailIf(
                        subject.action().assessments().stream()
                            .allMatch(each -> each.application().isEmpty()),
                        ", once ",
                        "Wait until ",
                        "all changelogs are found consistent"),
            "An instance that restored a store in that time keeps the wrong state on its disk, also through a restart. That includes standby tasks.")
        .sayIf(
            subject.has(APPLICATION_MAY_BE_ONLY_COPY),
            onlyCopy("instance") + " Agree on this step with the application's team.")
        .say(
            "The application restores all its stores. So if you have selected topics or partitions, first compare all its changelogs and inputs, and repair those that differ. Otherwise a wrong leader can spoil a store that is right.")
        .sayIf(
            !inputs.isEmpty(),
            "Ask the team whether the application has processed wrong records of "
                + Words.and(inputs)
                + ", as after a first start or a reset of its offsets. Its results then include those records, and only writing the keys corrects them. Write after this step if the table has its own changelog. If the table is restored from the input topic (topology.optimization), write before this step, while the store still has the wrong records.")
        .sayIf(
            !inputs.isEmpty(),
            "If keys were written instead of a rebuild, first check who leads the input. "
                + KeyWriteWords.RESTORE_FROM_INPUT)
        .say(
            "Stop every instance, move the application's whole directory out of each state.dir, and start them again. If you restart one instance at a time, a standby with the wrong state can become active meanwhile. Keep the moved directories: a store without a changelog cannot be restored.")
        .say(
            "Do not use kafka-streams-application-reset.sh, which deletes the changelogs. Results that were computed from the wrong state stay in the changelogs and in the output topics. The replicas agree on those, so a comparison cannot list them all.")
        .say(unsearched())
        .risk("The application processes nothing until its stores are restored.");
  }

  static String streamsApplications(List<String> names) {
    return (names.size() == 1 ? "the Streams application " : "the Streams applications ")
        + Words.some(names, 3);
  }

  private Advice rewrittenKeys() {
    int keys =
        subject.targets().stream()
            .mapToInt(target -> target.assessment().disputes().downstream().rewrittenKeys().size())
            .sum();
    return new AdviceBuilder(
            "Check "
                + (keys == 1 ? "a key" : keys + " keys")
                + " that may have been written on top of a deleted value")
        .say(
            "In "
                + subject.partitions()
                + ", one replica still had an old value of each such key when the key was written again, and another had removed that value. If the producer had loaded its state from the first replica, the new value includes the deleted one, as in a sum. All replicas have the new value, so no step corrects it: the application's team must compute it again. A value that does not depend on the earlier one is right.")
        .say(
            "There may be more such keys. The files show one only until its new record is compacted.")
        .build();
  }

  /** Empty if the step about such keys has all that the files show. */
  String unsearched() {
    List<String> partitions =
        subject.action().assessments().stream()
            .filter(each -> !each.disputes().downstream().rewritten().isSearchComplete())
            .map(Assessment::partition)
            .toList();
    return partitions.isEmpty()
        ? ""
        : "A producer that had loaded a deleted value may have computed the key's next value from it, as in a sum. logdiff could not look for all such keys in %s. That search needs a cleaner's checkpoint from the log dirs, skips logs above %s MiB, and ends at %s keys."
            .formatted(
                Words.some(partitions, 3),
                Downstream.Rewritten.LARGEST_LOG_MIB,
                Downstream.Rewritten.MOST_NAMED);
  }

  private Advice stuckConsumers() {
    return new AdviceBuilder(
            "If consumers of " + subject.topics() + " were stuck, refill their stores")
        .say(
            "Only read_committed consumers that were stuck in "
                + subject.partitions()
                + " for longer than delete.retention.ms have missed tombstones.")
        .say(
            subject.checks(Precondition.COMPARISON_CLEAN)
                + " Then have them read from the start into an empty store. Keep the old store until the new one is checked.")
        .risk("They process all records again, and miss those that retention has deleted.");
  }

  private Advice resentKeys() {
    return new AdviceBuilder(
            Title.of("Have the producer send the saved keys again")
                .onlyIf("consumers have stored wrong data"))
        .say(
            "Consumers may have read a wrong replica of "
                + subject.partitions()
                + ", and a rebuild does not correct what they have stored. That includes mirrors and other readers without a group. The correct replicas have no record of some saved keys, but retention or DeleteRecords may have removed their committed values. So only the team that produces to the topic knows whether those keys exist.")
        .say(
            subject.checks(Precondition.COMPARISON_CLEAN)
                + " Then give that team the file with the saved keys, and have it send the current value of each key, or a tombstone for a key that does not exist.")
        .risk(
            "A tombstone for a key that still exists deletes that key from the consumers' stores.");
  }

  private String onlyCopy(String holder) {
    return "No replica of "
        + subject.partitions(APPLICATION_MAY_BE_ONLY_COPY)
        + " is known to be correct, so a running "
        + holder
        + " may have the only correct state.";
  }

  private AdviceBuilder begun(Title title, String why) {
    String brokers =
        Words.or(
            subject.targets().stream()
                .flatMap(ApplicationWords::suspects)
                .distinct()
                .sorted()
                .toList());
    boolean mayBeFollower =
        subject.targets().stream()
            .map(Target::assessment)
            .anyMatch(each -> each.placement().isKnown() && each.mayBeReadOnWrongFollower());
    String cause =
        subject.has(WRONG_REPLICA_HAS_LED)
            ? "A replica that differs has been the leader of "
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
                : title.onlyIf(
                    "a wrong replica has been " + (mayBeFollower ? "read" : "the leader")))
        .say(cause + why)
        .say(subject.checks(Precondition.COMPARISON_CLEAN));
  }

  /** If no replica is treated as wrong, any of them may be. */
  private static Stream<String> suspects(Target target) {
    if (!target.servedImpacts().isEmpty()) {
      return target.servedImpacts().stream().map(Impact::replica);
    }
    List<AssessedReplica> wrong = target.assessment().wrong();
    return (wrong.isEmpty() ? target.assessment().replicas() : wrong)
        .stream().map(AssessedReplica::name);
  }
}
