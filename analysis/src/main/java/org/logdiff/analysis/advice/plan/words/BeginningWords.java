package org.logdiff.analysis.advice.plan.words;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.advice.plan.ShortReplicas;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;

/** The words for replicas that lack the beginning of the log. */
record BeginningWords(Subject subject) {
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;

  private static ShortReplicas of(Target target) {
    return new ShortReplicas(target.assessment());
  }

  Advice avoidElections() {
    String brokers =
        subject.one(
            Words.or(Subject.names(subject.brokers(target -> of(target).replicas()))),
            "a short replica");
    return new AdviceBuilder(
            "Do not let "
                + brokers
                + " become the leader of "
                + subject.partitions()
                + ", because followers adopt a new leader's log start")
        .inShort("Do not let " + brokers + " become the leader of " + subject.partitions())
        .say(
            "One election makes the loss final. Until the repair is done, restart no broker that has the records, and pause any tool that moves leaders. If all brokers are stopped, start one that has the records first.")
        .say(
            "Kafka also elects the preferred leader by itself, every five minutes by default. So if a step below changes the order of the replicas, do that at once.")
        .build();
  }

  Advice confirm() {
    int unrecorded = subject.targets(Provision.ASK_ABOUT_RAISED_RETENTION).size();
    boolean onlyAsks = unrecorded == subject.targets().size();
    AdviceBuilder advice =
        new AdviceBuilder(
            onlyAsks
                ? Title.of("Find out whether the retention of " + subject.topics() + " was raised")
                    .tail(
                        ". ",
                        "",
                        "If so, the records had expired, and this finding needs no other step")
                : Title.of(
                    "Confirm on the brokers that the beginning of "
                        + subject.partitions()
                        + " is missing"));
    advice.sayIf(
        unrecorded > 0,
        "The controllers' metadata log has the recent changes of a topic's settings, so compare with --bootstrap-controller, or with a controller's log dir and a broker's properties file (--config). For older changes, for the brokers' properties files and on ZooKeeper, ask those who manage the topic. If a lasting retention.ms or retention.bytes was raised, or delete was taken out of cleanup.policy, mute the finding with --known. Otherwise the missing beginning is confirmed.");
    return onlyAsks
        ? advice.build()
        : advice
            .say(
                "Running brokers report their log starts and their retention. If this comparison finds the same, follow its plan.",
                ClusterWords.fromCluster("logdiff")
                    .andPartitions(subject.directories())
                    .and("--plan"))
            .say(
                "Otherwise compare the names of the segment files with the broker's own, because a broker notices removed files only at its next start. Copy again what differs, and add the broker's properties file with --config. If the finding is then gone, skip its other steps.")
            .build();
  }

  Advice export() {
    String holders = subject.ofEach(target -> of(target).holder().name());
    if (subject.targets(Provision.BEGINNING_HAD_EXPIRED).size() == subject.targets().size()) {
      return new AdviceBuilder(
              Title.of(
                      "Export them"
                          + subject.one(" from " + holders, "")
                          + " before the leader changes (logdiff export)")
                  .onlyIf("anybody still wants the expired records of " + subject.partitions()))
          .say(
              "No replica needs a repair. Read the records from " + holders + ".",
              subject.targets().stream().map(this::exportOf).toList())
          .build();
    }
    boolean offersPurge = subject.has(Provision.OFFER_PURGE);
    return new AdviceBuilder(
            "Export the missing records of "
                + subject.partitions()
                + subject.one(" from " + holders, "")
                + (offersPurge
                    ? ". If nobody wants them, you can finish the purge instead of the rebuild"
                    : " (logdiff export)"))
        .inShort(
            "Export the missing records of "
                + subject.partitions()
                + subject.one(" from " + holders, ""),
            offersPurge
                ? "If nobody wants them, you can finish the purge instead of the rebuild."
                : "")
        .say(
            "Read them from " + holders + ".",
            subject.targets().stream().map(this::exportOf).toList())
        .sayIf(
            offersPurge,
            "The files cannot show whether these records are wanted, so ask the teams that use "
                + subject.topics()
                + ". A rebuild keeps the records, and is the safe choice if nobody knows.")
        .build();
  }

  private Command exportOf(Target target) {
    OffsetRange offsets = of(target).offsets();
    Integer node = of(target).holder().broker().nodeId();
    return (node != null && subject.has(Provision.FETCH_FROM_CLUSTER)
            ? ClusterWords.exportFromCluster(target.partition(), node)
            : ClusterWords.export(target))
        .and(
            "--offsets " + offsets.first() + ".." + offsets.last(),
            "--out " + PosixShell.path(target.partition() + ".beginning.jsonl"));
  }

  Advice finishPurge() {
    List<Target> elected = subject.targets(Provision.PURGE_BY_ELECTION);
    Map<TopicPartition, Long> starts = new LinkedHashMap<>();
    for (Target target : subject.targets()) {
      if (!elected.contains(target)) {
        Subject.topicPartition(target)
            .forEach(each ->
                starts.put(each, target.findings().get(0).candidateOffsets().get(0).last() + 1));
      }
    }
    AdviceBuilder advice =
        new AdviceBuilder(
                "If nobody wants the records of "
                    + subject.partitions()
                    + " that "
                    + subject.broker()
                    + " lacks, finish the purge"
                    + subject.reservation())
            .inShort(
                "If nobody wants those records, finish the purge",
                "They are the records of %s that %s lacks%s."
                    .formatted(subject.partitions(), subject.broker(), subject.reservation()))
            .say(subject.checks(Precondition.values()), TOOLS.describe(subject.topicNames()));
    if (!starts.isEmpty()) {
      advice.say(
          "Move the log start of all replicas to that of " + subject.broker() + ".",
          TOOLS.deleteRecords(starts));
    }
    if (!elected.isEmpty()) {
      advice
          .say(
              "Kafka refuses DeleteRecords for a topic that is only compacted. So make "
                  + subject.broker()
                  + " the leader of "
                  + subject.partitions(Provision.PURGE_BY_ELECTION)
                  + ", and the other replicas adopt its log start.",
              RebuildWords.reassign(
                  elected,
                  "purge.json",
                  BeginningWords::withShortReplicaFirst,
                  TOOLS.electPreferred("purge.json")))
          .say(
              "Give the followers a few seconds to fetch, and then put the replicas back in their order.",
              RebuildWords.reassign(
                  elected,
                  "purged.json",
                  target -> target.leaders().order(),
                  TOOLS.electPreferred("purged.json")));
    }
    return advice
        .say(
            "If logdiff watch or --state has stored this finding, it may go on reporting the records as lost. Accept that with --known.")
        .risk(
            "The records are deleted for good, on all replicas. A consumer that has not read them goes by its auto.offset.reset.");
  }

  private static List<Integer> withShortReplicaFirst(Target target) {
    return target.leaders().order().stream()
        .sorted(Comparator.comparing(node -> !node.equals(target.replica().broker().nodeId())))
        .toList();
  }
}
