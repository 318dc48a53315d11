package org.logdiff.analysis.report;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.report.OverallRemedy.Action;
import org.logdiff.analysis.report.OverallRemedy.Step;
import org.logdiff.analysis.slim.SlimCopies;
import org.logdiff.format.message.InternalTopic;

/**
 * The actions of an {@link OverallRemedy}: what saves evidence first, and nothing that heals from a
 * replica in doubt.
 */
final class RemedyPlan {
  private static final Set<FindingKind> WORSENED_BY_COMPACTION =
      EnumSet.of(
          FindingKind.LOST_TOMBSTONE,
          FindingKind.LOST_ABORT_MARKER,
          FindingKind.LOST_COMMIT_MARKER,
          FindingKind.LOST_END_MARKER,
          FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP,
          FindingKind.MARKER_GONE_BEFORE_CATCH_UP,
          FindingKind.TOMBSTONE_AT_RISK,
          FindingKind.MARKER_AT_RISK);
  private static final Set<FindingKind> LOST_ENDS =
      EnumSet.of(
          FindingKind.LOST_ABORT_MARKER,
          FindingKind.LOST_COMMIT_MARKER,
          FindingKind.LOST_END_MARKER);

  private final PartitionReport partition;
  private final Trust trust;
  private final String topic;

  RemedyPlan(PartitionReport partition, Trust trust) {
    this.partition = partition;
    this.trust = trust;
    topic = partition.topic();
  }

  List<Action> actions() {
    List<Action> actions = new ArrayList<>();
    trust.withOnlyCopy().forEach(replica -> actions.add(save(replica)));
    if (!trust.incomplete().isEmpty()) {
      actions.add(checkCopies());
    }
    if (hasAny(WORSENED_BY_COMPACTION)) {
      actions.add(pauseCompaction());
    }
    if (trust.right().isEmpty()) {
      actions.add(decide());
    } else {
      trust.lacking().forEach(replica -> actions.add(rebuild(replica)));
    }
    if (!OverallRemedy.lostDeletions(partition).isEmpty() && InternalTopic.of(topic).isEmpty()) {
      actions.add(writeAgain());
    }
    if (hasAny(LOST_ENDS)) {
      hanging().forEach(transaction -> actions.add(abort(transaction)));
    }
    if (hasAny(WORSENED_BY_COMPACTION)) {
      actions.add(resumeCompaction());
    }
    Optional.ofNullable(partition.background().premises().question())
        .map(RemedyPlan::ask)
        .ifPresent(actions::add);
    return actions;
  }

  private boolean hasAny(Set<FindingKind> kinds) {
    return partition.findings().stream().map(Finding::kind).anyMatch(kinds::contains);
  }

  private Action save(String replica) {
    return new Action(
        "Copy the directory of " + replica + " before its broker starts",
        List.of(
            new Step(
                "Do not start " + broker(replica) + " until this copy is safe:",
                "cp -a " + directory(replica) + " BACKUP_DIR/"),
            new Step(
                "Read the records that the findings name in that copy, and write again what is still wanted.")),
        "Starting the broker destroys these records. A record written again supersedes newer ones of its key.");
  }

  private Action checkCopies() {
    return new Action(
        "See whether the files of " + Words.and(trust.incomplete()) + " were copied whole",
        List.of(
            new Step(
                "If these are copies, compare the names and sizes of the .log files with the originals. The findings say which."),
            new Step("Copy again what differs, and compare the replicas again.")),
        "None. The brokers' own replicas may be sound.");
  }

  /** Instead of rebuilding one from another, as long as either may be the one at fault. */
  private Action decide() {
    return new Action(
        "Keep copies until it is known who is right",
        List.of(
            new Step(
                "Copy "
                    + partition.partition()
                    + " from all brokers, from a stopped one before it starts."),
            new Step("Rebuild no replica from another yet: the better data may be lost with it.")),
        "None.");
  }

  private static Action ask(Premises.Question question) {
    return new Action(
        "The question that decides: " + question.text(),
        Stream.concat(
                question.howToFindOut().stream(),
                question.options().isEmpty()
                    ? Stream.empty()
                    : Stream.of("Then compare again, with " + Words.and(question.options()) + "."))
            .map(Step::new)
            .toList(),
        question.options().isEmpty()
            ? "None."
            : "An answer that is not true can make a wrong replica look right.");
  }

  private Action pauseCompaction() {
    return new Action(
        "Pause compaction first",
        List.of(
            new Step(
                "See what is set for the topic, and note it down:",
                KafkaCommands.describeConfig(topic)),
            new Step("Keep all cleaners off the topic:", KafkaCommands.stopTheClock(topic)),
            new Step(
                "Keep full copies of all replicas as they are, before you change anything else.")),
        "While compaction is paused, the topic's logs grow.");
  }

  private Action resumeCompaction() {
    Map<String, String> before = new TreeMap<>();
    partition.evidence().stream()
        .flatMap(evidence -> evidence.configuration().stream())
        .filter(
            setting ->
                KafkaCommands.LAGS.contains(setting.name()) && setting.valueToRestore() != null)
        .forEach(setting -> before.put(setting.name(), setting.valueToRestore()));
    return new Action(
        "Resume compaction last",
        List.of(
            new Step(
                "Only when a new comparison finds nothing more, undo the pause"
                    + (before.isEmpty()
                        ? ". If the topic had one of the two settings before the pause, set it again instead:"
                        : ", back to what the topic had:"),
                KafkaCommands.resumeCompaction(topic, before))),
        "What is still missing on a replica then can be lost for good.");
  }

  private Action rebuild(String replica) {
    if (topic.equals(InternalTopic.CLUSTER_METADATA.topic())) {
      return new Action(
          "Replace the metadata log of " + replica,
          List.of(
              new Step(
                  "See that a majority of the controllers runs without this node:",
                  "kafka-metadata-quorum.sh --bootstrap-server HOST:PORT describe --replication"),
              new Step("Then " + Rebuild.steps(partition.partition()))),
          "While a controller is stopped, the quorum has one voter fewer.");
    }
    String sources = Words.or(trust.right().stream().map(this::broker).toList());
    return new Action(
        "Rebuild " + replica + " from " + Words.or(trust.right()),
        List.of(
            new Step(
                "See who leads. Go on only if " + sources + " is in the ISR:",
                KafkaCommands.describeTopic(topic)),
            new Step("Stop " + broker(replica) + ". Go on only if " + sources + " leads now."),
            new Step(
                "On its host, move the partition's directory out of the log dir, and keep it. This is the path that was read; if that is a copy, take the original's:",
                "mv " + directory(replica) + " BACKUP_DIR/"),
            new Step(
                "Before it starts again, "
                    + Rebuild.NOT_ELIGIBLE
                    + ". If it is, move the directory back: it could lead with an empty log and wipe out the others.",
                KafkaCommands.describeTopic(topic)),
            new Step(
                "Start the broker. It copies the partition from the leader. Wait until it is back in the ISR."),
            new Step("Compare the replicas again.")),
        "Until it is back the partition has one replica fewer. What only this replica has is gone from the cluster: keep the directory. If any other replica leads meanwhile, its faults are copied.");
  }

  /** As one word for a shell. */
  private String directory(String replica) {
    return KafkaCommands.pathWord(
        partition.replicas().stream()
            .filter(each -> each.name().equals(replica))
            .map(ReplicaSummary::directory)
            .map(SlimCopies::originalOf)
            .findFirst()
            .orElse(Path.of("LOG_DIR", partition.partition())));
  }

  /** As its operators know it. */
  private String broker(String replica) {
    return partition.replicas().stream()
        .filter(r -> r.name().equals(replica) && r.nodeId() != null)
        .findFirst()
        .map(r -> "broker " + r.nodeId() + " (" + replica + ")")
        .orElse("the broker of " + replica);
  }

  private Action writeAgain() {
    return new Action(
        "Or write the lost deletions again",
        List.of(
            new Step(
                "Get the keys and the command: run logdiff again with" + " --remedy-script FILE."),
            new Step(
                "Look through the list, and run it while all replicas are in the ISR:",
                KafkaCommands.describeTopic(topic)),
            new Step("Compare the replicas again.")),
        "A key that was written again since these copies were taken is deleted too: look at its"
            + " latest record first. This does not repair a lost end marker.");
  }

  /** Open on some replica, or ended there by nothing any more. */
  private List<TouchedTransaction> hanging() {
    boolean isStuck =
        partition.replicas().stream().anyMatch(replica -> replica.beyondStable() != null);
    return partition.transactions().listed().stream()
        .filter(t -> isStuck && !t.endLostOn().isEmpty())
        .filter(
            t ->
                partition.replicas().stream()
                    .anyMatch(
                        replica ->
                            t.endLostOn().contains(replica.name())
                                && replica.beyondStable() != null
                                && replica.lastStableOffset() != null
                                && replica.lastStableOffset() <= t.data().first()))
        .toList();
  }

  private Action abort(TouchedTransaction transaction) {
    String lost = Words.and(transaction.endLostOn());
    String outcome =
        switch (transaction.outcome()) {
          case COMMITTED ->
              "It was committed: an ABORT hides data from consumers of "
                  + lost
                  + " that others have read. Rather rebuild.";
          case ABORTED -> "None for its data: it was aborted.";
          default ->
              "How it ended is not proven: if it was committed, an ABORT hides its data for good.";
        };
    return new Action(
        "Or end the transaction that holds back "
            + lost
            + " (producer "
            + transaction.producerId()
            + ", from offset "
            + transaction.data().first()
            + ")",
        List.of(
            new Step(
                "It is open only where "
                    + lost
                    + " leads. See who does; if it is another, there is nothing to end:",
                KafkaCommands.describeTopic(topic)),
            new Step(
                "See whether the leader lists it. It does so only once the transaction has been open"
                    + " for 15 minutes:",
                KafkaCommands.findHanging(topic, partition.number())),
            new Step(
                "Only then end it:",
                KafkaCommands.abort(topic, partition.number(), transaction.data().first()))),
        outcome);
  }
}
