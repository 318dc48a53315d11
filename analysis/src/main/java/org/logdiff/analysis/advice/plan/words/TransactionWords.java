package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.advice.plan.Precondition.ALL_REPLICAS_IN_ISR;
import static org.logdiff.analysis.advice.plan.Precondition.LISTED_AS_HANGING;
import static org.logdiff.analysis.advice.plan.Precondition.OPEN_ON_ALL_REPLICAS;
import static org.logdiff.analysis.advice.plan.Precondition.SAME_TOPIC_ID;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.format.TopicPartition;

/** The words for an abort or a commit by hand, and for the steps that must come before. */
record TransactionWords(Subject subject) {
  private static final String MAY_BE_HEALTHY =
      "If the application's team finds that the first saved records belong to the running transaction, do nothing. A healthy producer can leave the same files, for example if it sets its own timestamps or the brokers' clocks are seconds apart.";
  static final String ABORT_REACHES_OTHER_PARTITIONS =
      "The abort also hides the producer's older open records in that transaction's other partitions, so do not kill the producer if any of those were committed. logdiff txns --open lists them if you give it all topics.";
  private static final int ISRS_NAMED = 5;
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;

  Advice abort() {
    List<Target> orphaned = subject.targets(Provision.ABORT_WITHOUT_SECOND_PLAN);
    List<Target> others =
        subject.targets().stream().filter(each -> !orphaned.contains(each)).toList();
    AdviceBuilder advice =
        new AdviceBuilder(
                "Abort the open transaction in "
                    + subject.namedPartitions()
                    + ", only if it is open on all replicas"
                    + (subject.isBrief() ? "" : "; that discards its records"))
            .inShort(
                "Abort the transaction, only if it is open on all replicas",
                "That discards its records in " + subject.namedPartitions() + ".")
            .say(
                subject.checks(SAME_TOPIC_ID, OPEN_ON_ALL_REPLICAS)
                    + " If another replica has its marker, or none of its data, abort nothing.");
    if (!others.isEmpty()) {
      advice.say(
          "If the producer has begun another transaction here in the meantime, the abort would hide its records too. "
              + subject.checks(LISTED_AS_HANGING),
          askCluster());
      advice.say("If that run asks for --bootstrap-controller, repeat it with that option.");
      advice.say("Only if its plan has the same abort, run the abort at once.", aborts(others));
    }
    if (!orphaned.isEmpty()) {
      advice.say(
          "In "
              + subject.partitions(Provision.ABORT_WITHOUT_SECOND_PLAN)
              + ", the producer can no longer reach a coordinator. Only the metadata log shows that, so logdiff txns --bootstrap-server does not confirm it.");
      advice.say(
          "Abort the transaction in "
              + subject.partitions(Provision.ABORT_WITHOUT_SECOND_PLAN)
              + ". The command aborts nothing unless it is still open from that offset.",
          aborts(orphaned));
    }
    advice.sayIf(
        subject.has(Provision.REPLACE_TRANSACTIONAL_ID),
        "The coordinator keeps a transaction with producer epoch 32767 as Ongoing, even after this abort. Stop the producer, because its next record would block the partition again, and give it a new transactional.id. Run logdiff txns on all topics, to find the transaction's other partitions. An upgrade to Kafka 4.4 frees the old id.");
    return advice.risk(
        "Its records stay hidden from read_committed consumers for good. Without the abort, the producer's next COMMIT in this partition would expose them.");
  }

  private static List<Command> aborts(List<Target> targets) {
    List<Command> aborts = new ArrayList<>();
    for (Target target : targets) {
      TopicPartition partition = target.assessment().topicPartition().orElseThrow();
      target.offsets().stream()
          .map(offset -> TOOLS.abort(partition.topic(), partition.partition(), offset))
          .forEach(aborts::add);
    }
    return aborts;
  }

  Advice commit() {
    List<Command> commit = new ArrayList<>();
    for (Target target : subject.targets()) {
      TopicPartition partition = target.assessment().topicPartition().orElseThrow();
      target.startOffsets().forEach(offset -> commit.add(TOOLS.commit(partition, offset)));
    }
    return new AdviceBuilder(
            "Write the lost COMMIT marker in "
                + subject.partitions()
                + (subject.isBrief()
                    ? " to release the consumers"
                    : " again; that releases the consumers, and keeps the records"))
        .say(
            "Have the application's owner confirm that the saved records of this producer were committed. "
                + subject.checks(SAME_TOPIC_ID))
        .say(
            subject.checks(ALL_REPLICAS_IN_ISR, OPEN_ON_ALL_REPLICAS, LISTED_AS_HANGING)
                + " The command below does that by itself, and writes nothing otherwise. To see every running transaction, it needs Describe on all transactional ids, on __transaction_state and on the cluster.")
        .say(
            "Kafka's tools can only abort, so logdiff-repair writes the marker. Run it as a user who may abort transactions.",
            commit)
        .say(
            "If an empty control batch is left of the lost marker, comparisons report that marker until compaction has removed the transaction's records.")
        .risk(
            "Consumers get all open records of this producer, and that cannot be undone. Without this step, the producer's next ABORT in this partition would hide the committed records.");
  }

  Advice keepCommitted() {
    boolean isOnlyLikely =
        subject.targets().stream()
            .flatMap(Target::details)
            .anyMatch(each -> each.open().isCommitted() && each.open().isOutcomeOnlyLikely());
    String committed = isOnlyLikely ? "most likely committed" : "committed";
    AdviceBuilder advice =
        new AdviceBuilder(
                "Do not abort the open transaction in "
                    + subject.partitions()
                    + ": it was "
                    + committed)
            .inShort(
                "Do not abort the open transaction in " + subject.partitions(),
                "It was " + committed + ".")
            .say(
                "The evidence shows that it was "
                    + committed
                    + ". An ABORT would hide committed records for good.")
            .sayIf(
                subject.targets().stream()
                    .anyMatch(each ->
                        each.assessment().facts().command().open().size() > each.offsets().size()),
                "Other transactions are open there too. The committed records begin at offset "
                    + firstOffsets()
                    + ".");
    if (subject.has(Provision.COORDINATOR_WRITES_COMMIT)) {
      advice.say(
          "In "
              + subject.partitions(Provision.COORDINATOR_WRITES_COMMIT)
              + ", the coordinator is in PrepareCommit. It writes the COMMIT marker by itself as soon as it can, and that releases the records.");
    }
    advice.sayIf(
        subject.targets(Provision.COORDINATOR_WRITES_COMMIT).size() < subject.targets().size(),
        "Where no replica has the COMMIT and no coordinator writes it, only another COMMIT marker releases the records: that of the producer's next transaction in the partition, or one that is written by hand.");
    return advice.build();
  }

  Advice restoreIsr() {
    Map<String, ShortIsr> byPartition = new TreeMap<>();
    for (Target target : subject.targets()) {
      target.shortIsrs().forEach(each -> byPartition.put(each.partition(target.partition()), each));
    }
    List<Integer> awaited =
        byPartition.values().stream()
            .flatMap(each -> each.awaited().stream())
            .distinct()
            .sorted()
            .toList();
    List<String> states =
        byPartition.entrySet().stream()
            .map(each -> each.getValue().inWords(each.getKey()))
            .toList();
    boolean isOne = awaited.size() == 1;
    // A producer writes again as soon as a leader is back, and its next marker cannot be undone.
    boolean mayBeSkipped =
        byPartition.values().stream()
            .anyMatch(each -> each.statePartition() == null && each.isr().isEmpty());
    return new AdviceBuilder(
            (mayBeSkipped
                    ? "With Kafka 4.3 or 4.4, keep the transactions' producers stopped until logdiff txns shows no skipped marker. "
                    : "")
                + "Bring "
                + ShortIsr.brokers(awaited)
                + " back into the ISR of "
                + Subject.few(List.copyOf(byPartition.keySet()), "partitions")
                + (isOne
                    ? (subject.isBrief()
                        ? "; if it is down, check it with logdiff start first"
                        : "; if it is down, check it with logdiff start, and start it")
                    : "; check those that are down with logdiff start, and start them"))
        .headed("Restore the ISR that the transactions wait for")
        .say(
            "A transaction cannot end while its partition, or its partition of __transaction_state, has no leader or is below min.insync.replicas. "
                + String.join(". ", states.subList(0, Math.min(states.size(), ISRS_NAMED)))
                + ". This lists the partitions that are below it now.",
            TOOLS.underMinIsr())
        .say(
            "A broker that was down for long may have missed tombstones and markers. Compare its compacted topics with the other replicas before it rejoins.")
        .say(
            "The transaction then ends by itself, so write no marker by hand. If the commit of a producer has timed out, have that producer repeat it while the brokers return. Kafka 4.3 and 4.4 skip the marker of a partition without a leader (KAFKA-20734), so after such an outage, run logdiff txns again before the producer goes on. If a follower cannot return, reassign its replica to another broker.")
        .build();
  }

  Advice checkLaterMarker() {
    return new AdviceBuilder(
            "Check that the later marker in "
                + subject.partitions()
                + " has ended the transaction as its producer did; no rebuild helps")
        .headed("Check the outcome that the later marker has given the transaction")
        .say(
            "Every replica lacks the transaction's own marker, and takes the producer's next marker for it. If you wrote that marker by hand, or it has the type of the lost one, consumers read the right records, and nothing is left to repair.")
        .say(
            "Otherwise have the application write or delete the keys of the saved records again. If compaction has removed records, look for them in the backup and in any earlier copy.")
        .say(
            "The finding ends when compaction has removed the transaction's records. Let the consumers catch up before you resume compaction. Once the keys are right, you can give the finding to --known.")
        .build();
  }

  Advice askCoordinator() {
    return new AdviceBuilder(
            (subject.has(Provision.START_COORDINATORS)
                    ? "If a partition of __transaction_state has no leader or is below min.insync.replicas, start its brokers. "
                    : "")
                + "Ask the coordinator about the open transaction in "
                + subject.partitions()
                + " with logdiff txns, and write no marker until then")
        .inShort(
            "Ask the coordinator with logdiff txns",
            (subject.has(Provision.START_COORDINATORS)
                    ? "If a partition of __transaction_state has no leader or is below min.insync.replicas, start its brokers. "
                    : "")
                + "Write no marker in "
                + subject.partitions()
                + " until then.")
        .say(
            "The producer may be running a transaction there, and may still commit it. Check that every partition of __transaction_state has a leader, and is not below min.insync.replicas. Otherwise bring back its brokers.",
            TOOLS.describe(List.of(TransactionCoordinatorLog.TOPIC)))
        .say(
            "Then ask the running cluster, as a user who may read __transaction_state, and follow the plan that it prints.",
            askCluster())
        .say(
            "Without that permission, copy __transaction_state again from all brokers, some minutes after the data.")
        .say(
            "kafka-transactions.sh find-hanging is no substitute. It also lists a healthy transaction whose coordinator is down, or whose transactional id you may not describe.")
        .build();
  }

  Advice stopProducer() {
    boolean isSuspected = subject.has(Provision.MAY_BE_ONE_TRANSACTION);
    return new AdviceBuilder(
            (isSuspected
                    ? "Only if the application's team confirms that the first open records in "
                        + subject.namedPartitions()
                        + " were aborted"
                    : "If the first open records in "
                        + subject.namedPartitions()
                        + " must stay hidden")
                + ", stop their producer before it commits, but first check with logdiff txns --open on all topics that it has no later transaction after committed open records. Write no ABORT by hand")
        .headed("Decide whether the producer must be stopped")
        .say(
            "They have not been committed. But their producer now runs a transaction in that partition, and one marker will end all of its open records. Its COMMIT would expose the old records. An abort by hand would hide the new ones, although the producer is told that they were committed.")
        .sayIf(isSuspected, MAY_BE_HEALTHY)
        .sayIf(
            isSuspected,
            "A late batch is unlikely if the brokers have transaction.partition.verification.enable=true, the default from Kafka 3.6 on.")
        .say(
            "Kill or restart the application; logdiff txns --open names its transactional id. A restart ends the transaction at once, and a kill only at its timeout. The coordinator then aborts both, and the application does the work of its transaction again.")
        .say(ABORT_REACHES_OTHER_PARTITIONS)
        .say(
            "A job that commits its last transaction on a restore, as Flink does, would expose the old records then. Either accept that, or restore it only after the timeout, and have the newer records sent again.")
        .build();
  }

  Advice releaseConsumers() {
    if (subject.has(Provision.RELEASE_BY_OUTCOME)) {
      return new AdviceBuilder(
              "Release the consumers of "
                  + subject.partitions()
                  + ": commit the transaction if it was committed, and abort it if it was aborted")
          .inShort(
              "Release the consumers of " + subject.partitions(),
              "Commit the transaction if it was committed, and abort it if it was aborted.")
          .say(
              "Do this only when you know the outcome. "
                  + subject.checks(SAME_TOPIC_ID, OPEN_ON_ALL_REPLICAS, LISTED_AS_HANGING)
                  + " No rebuild helps then. Its first offset is "
                  + firstOffsets()
                  + ".")
          .say(
              "Stop the producer first, because the marker would also end a transaction that it is running. After the marker, let the producer resume. This page has both commands.",
              Command.of("logdiff explain open-on-all-replicas"))
          .risk(
              "Neither marker can be undone. A wrong ABORT hides committed records, and a wrong COMMIT exposes aborted ones.");
    }
    return new AdviceBuilder(
            Title.of("Run logdiff txns on " + subject.partitions() + ", and follow its plan")
                .tail(
                    " to ", "That plan has you ", "write the ABORT marker again; no rebuild helps"))
        .say(
            "Every replica lacks the marker. txns needs the replicas of all brokers, because it first checks with the coordinator's log that the producer has no transaction running.",
            subject.directories().stream()
                .map(name ->
                    Command.of("logdiff txns", Command.ALL_BROKERS, "-p " + PosixShell.word(name)))
                .toList())
        .build();
  }

  private String firstOffsets() {
    return subject.ofEach(
        target -> Words.and(target.startOffsets().stream().map(Object::toString).toList()));
  }

  Advice findOutcome() {
    return new AdviceBuilder(
            "Find out whether the open transaction in "
                + subject.namedPartitions()
                + " was committed"
                + (subject.has(Provision.ADD_CONTROLLERS)
                    ? ", first with --bootstrap-controller"
                    : subject.has(Provision.ADD_OTHER_PARTITIONS)
                        ? ", first with the whole topic (--topic)"
                        : "")
                + "; do not abort it before"
                + (subject.has(Provision.KEEP_PRODUCER_RUNNING)
                    ? ", and do not restart its producer yet"
                    : "")
                + (subject.has(Provision.RESTORE_JOB_BEFORE_TIMEOUT)
                    ? ". A stopped Flink job is the exception: restore it before the timeout, because that commits its checkpoint's records"
                    : ""))
        .headed("Find out the outcome of the open transaction")
        .sayIf(
            subject.has(Provision.ADD_METADATA_LOG),
            "The metadata log may decide. So first repeat this run with whole log dirs, or with --bootstrap-controller for a running cluster, and follow that plan.")
        .say(
            "Ask the application's owner whether the saved records belong to a transaction that was committed. If the producer has no open record above the log start offset, either marker releases the consumers.")
        .sayIf(subject.has(Provision.MAY_BE_ONE_TRANSACTION), MAY_BE_HEALTHY)
        .say(
            "Write no marker by hand while the producer runs a later transaction there, because one marker ends both. If the old records were committed, let that transaction commit. Kill the producer first only if its old records in all partitions were aborted.")
        .sayIf(subject.has(Provision.KEEP_PRODUCER_RUNNING), ABORT_REACHES_OTHER_PARTITIONS)
        .say(
            "If the producer runs no later transaction, write the marker yourself. If all the records were committed, write a COMMIT. If none or only some were committed, write an ABORT, because one marker ends all of them. Then have the committed ones sent again. logdiff explain open-on-all-replicas has both commands.")
        .sayIf(
            subject.has(Provision.KEEP_PRODUCER_RUNNING),
            "If the later transaction has ended in the meantime, write no marker. If its outcome is wrong for the old records, have the application's team correct them from the saved file.")
        .build();
  }

  private Command askCluster() {
    return ClusterWords.fromCluster("logdiff txns")
        .andPartitions(subject.directories())
        .and("--open", "--plan");
  }
}
