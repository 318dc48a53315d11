package org.logdiff.brokers.drill;

import java.util.List;
import java.util.Optional;
import org.logdiff.brokers.campaign.RandomHistories;
import org.logdiff.brokers.campaign.healthy.HealthyCluster;
import org.logdiff.brokers.campaign.markers.RandomTransactions;
import org.logdiff.brokers.trial.AbortTrial;
import org.logdiff.brokers.trial.AccidentTrial;
import org.logdiff.brokers.trial.AlarmTrial;
import org.logdiff.brokers.trial.ApplicationTrial;
import org.logdiff.brokers.trial.BrokerLogsTrial;
import org.logdiff.brokers.trial.CommitTrial;
import org.logdiff.brokers.trial.FrameworksTrial;
import org.logdiff.brokers.trial.FullDisk;
import org.logdiff.brokers.trial.GatedRebuildsTrial;
import org.logdiff.brokers.trial.KilledRepairTrial;
import org.logdiff.brokers.trial.LargeClusterTrial;
import org.logdiff.brokers.trial.LargeOutageTrial;
import org.logdiff.brokers.trial.LostDisksTrial;
import org.logdiff.brokers.trial.MaintenanceTrial;
import org.logdiff.brokers.trial.ManyMarkersTrial;
import org.logdiff.brokers.trial.ManyPartitionsTrial;
import org.logdiff.brokers.trial.MisleadingReplicasTrial;
import org.logdiff.brokers.trial.MistakesTrial;
import org.logdiff.brokers.trial.OpenTransactionsTrial;
import org.logdiff.brokers.trial.OversizedBatch;
import org.logdiff.brokers.trial.PodTrial;
import org.logdiff.brokers.trial.ProductionTrial;
import org.logdiff.brokers.trial.RepairTrial;
import org.logdiff.brokers.trial.SecondFailureTrial;
import org.logdiff.brokers.trial.SecuredRepairTrial;
import org.logdiff.brokers.trial.ShortRepairTrial;
import org.logdiff.brokers.trial.SkippedMarkerTrial;
import org.logdiff.brokers.trial.StartOrderTrial;
import org.logdiff.brokers.trial.StateTrial;
import org.logdiff.brokers.trial.TimedRepairTrial;
import org.logdiff.brokers.trial.TransactionTrial;
import org.logdiff.brokers.trial.WatchTrial;
import org.logdiff.brokers.trial.WayBackTrial;
import org.logdiff.brokers.trial.WholeQuorums;
import org.logdiff.brokers.trial.WholeStarts;
import org.logdiff.brokers.trial.WrongOutcomesTrial;
import org.logdiff.brokers.trial.rebuilds.RebuildsTrial;

/** Longer runs on clusters of their own, which check more than the records. */
final class Trials {
  /** Gets the directory, and then the words after the trial's name. Throws if the trial fails. */
  interface Program {
    void main(String[] arguments) throws Exception;
  }

  record Trial(String name, String arguments, String purpose, Program program) {}

  static final List<Trial> ALL =
      List.of(
          new Trial(
              "random-histories",
              "[play] [answers] [elections] [repairs] [purges] RELEASE@SEED...",
              "draws outages for 130 partitions, and holds start, the comparison and their plans against Kafka",
              RandomHistories::main),
          new Trial(
              "random-transactions",
              "[play] [answers] [repairs] SEED...",
              "draws producers, clocks and outages, and holds each stated outcome and planned marker against what the producers were told",
              RandomTransactions::main),
          new Trial(
              "healthy",
              "[play] [answers] [retention] [upgrade] [WORD...]",
              "takes evidence from a healthy, busy cluster in each way of the manual, and fails on any alarm",
              HealthyCluster::main),
          new Trial(
              "repair",
              "[4.4.0] [3.9.1]",
              "runs the plan and both scripts on three brokers under load",
              RepairTrial::main),
          new Trial(
              "short-repair",
              "[slim|fetched-slim]",
              "repairs three partitions by the commands that --plan prints, also for slim copies",
              ShortRepairTrial::main),
          new Trial(
              "misleading-replicas",
              "[SITUATION...]",
              "follows the printed plan where the obvious repair leaves wrong keys, and reads every key after the timers",
              MisleadingReplicasTrial::main),
          new Trial(
              "wrong-outcomes",
              "",
              "follows wrong plans, and gets the records back from their saves",
              WrongOutcomesTrial::main),
          new Trial(
              "way-back",
              "[3.9.1]",
              "writes keys after a false statement or a wrong table, and undoes that with the printed command",
              WayBackTrial::main),
          new Trial(
              "second-failure",
              "[3.9.1] [BROKER...] [@CHANGE...]",
              "kills each broker after each change that the script makes, and runs the script again",
              SecondFailureTrial::main),
          new Trial(
              "killed-repair",
              "[3.9.1] [all] [POINT...]",
              "kills logdiff-repair at each step and change, and goes on with the same script, a new plan or --restore",
              KilledRepairTrial::main),
          new Trial(
              "rebuilds",
              "[3.9.1] [PART...]",
              "changes the cluster between a plan and its run, and during rebuilds on three and four brokers, and reads every replica",
              RebuildsTrial::main),
          new Trial(
              "timed-repair",
              "[LAUNCHER...]",
              "times the dry run and the repair of 100 partitions, also with other builds of logdiff",
              TimedRepairTrial::main),
          new Trial(
              "gated-rebuilds",
              "",
              "rebuilds an internal topic and two damaged replicas with the script, and checks what it has saved",
              GatedRebuildsTrial::main),
          new Trial(
              "secured-repair",
              "[4.4.0] [3.9.1]",
              "repairs in two rounds with SASL_SSL and ACLs, an interruption and a reverting operator",
              SecuredRepairTrial::main),
          new Trial(
              "mistaken-answers",
              "[3.9.1] [changing] [customers] [later] [raced]",
              "gives the script an operator's ordinary mistakes and true answers over changing data, under SASL and ACLs",
              MistakesTrial::main),
          new Trial(
              "applications",
              "",
              "carries out the plan's last steps on a Connect worker and a Streams store that have read a wrong replica",
              ApplicationTrial::main),
          new Trial(
              "frameworks",
              "",
              "repairs under Streams with standbys and under Connect, and judges both before and after",
              FrameworksTrial::main),
          new Trial(
              "broker-logs",
              "[4.4.0] [3.9.1] [2.8.2]",
              "decides a copied fault from the brokers' text logs alone, and repairs it",
              BrokerLogsTrial::main),
          new Trial(
              "production",
              "[markers] [two-outages] [two-causes]",
              "repairs old outages beside producers, and compares all replicas and a consumer's store with the application's model",
              ProductionTrial::main),
          new Trial(
              "state",
              "[4.4.0] [3.9.1]",
              "watches an outage with a state file: the warning, a budget, a killed run and the first plan",
              StateTrial::main),
          new Trial(
              "alarms",
              "[4.4.0] [3.9.1]",
              "sees what ends a stored finding, and tries the pause and a budget with a monitor's ACLs",
              AlarmTrial::main),
          new Trial(
              "watch",
              "[MINUTES [3.9.1]]",
              "runs logdiff watch under the prometheus on the PATH, through restarts, a loss and its repair",
              WatchTrial::main),
          new Trial(
              "maintenance",
              "[4.4.0] [3.9.1]",
              "follows the status page of logdiff watch through reassignments, also of a stopped broker",
              MaintenanceTrial::main),
          new Trial(
              "pod",
              "",
              "pastes the commands of the manual and the status page into the chart's containers; needs root",
              PodTrial::main),
          new Trial(
              "many-partitions",
              "",
              "measures risk --metadata-only on 100,000 partitions of a mock of the protocol",
              ManyPartitionsTrial::main),
          new Trial(
              "starts",
              "",
              "holds the predictions of start against three brokers",
              WholeStarts::main),
          new Trial(
              "accidents",
              "[COUNT [FIRST_SEED]]",
              "counts the wrong green answers and false alarms of start, salvage and export",
              AccidentTrial::main),
          new Trial(
              "quorums",
              "[RELEASE[/SCENARIO]...]",
              "damages metadata logs and quorums, and tries the ways back",
              WholeQuorums::main),
          new Trial(
              "lost-disks",
              "",
              "follows start for an eligible replica without its log, and a voter with a new disk",
              LostDisksTrial::main),
          new Trial(
              "usage-remedies",
              "[SMALL_VOLUME]",
              "sees each remedy of usage free its space",
              FullDisk::main),
          new Trial(
              "transactions",
              "[4.4.0] [3.9.1]",
              "holds txns against Kafka's tools, a timeout and a known schedule",
              TransactionTrial::main),
          new Trial(
              "aborts",
              "[4.4.0] [3.9.1]",
              "carries out the plans of txns with a coordinator that is hidden or down, and after a late write",
              AbortTrial::main),
          new Trial(
              "commits",
              "[4.4.0] [3.9.1]",
              "carries out the plan for COMMIT markers that all replicas lack",
              CommitTrial::main),
          new Trial(
              "open-transactions",
              "",
              "carries out the steps that leave an open transaction to its producer, its coordinator or its owner",
              OpenTransactionsTrial::main),
          new Trial(
              "skipped-markers",
              "",
              "carries out the plan for markers that a coordinator has skipped",
              SkippedMarkerTrial::main),
          new Trial(
              "start-order",
              "",
              "starts a stopped cluster as start says, with open transactions and a tail of acks=1",
              StartOrderTrial::main),
          new Trial(
              "large-cluster",
              "SCALE SMALL_VOLUME",
              "compares 2,000 partitions and 20 GiB, times SCALE, with little scratch space and memory",
              LargeClusterTrial::main),
          new Trial(
              "large-outage",
              "[KEYS [3.9.1]]",
              "checks the key list of half a million lost tombstones against consumers, and repairs them",
              LargeOutageTrial::main),
          new Trial(
              "many-markers",
              "[PRODUCERS]",
              "has a broker miss the markers of 2,000 producers, checks the key list, and repairs the broker",
              ManyMarkersTrial::main),
          new Trial(
              "oversized-batch",
              "",
              "tries the remedy for a batch that the cleaner of Kafka 0.10 cannot take",
              OversizedBatch::main));

  private Trials() {}

  static Optional<Trial> named(String name) {
    return ALL.stream().filter(trial -> trial.name.equals(name)).findAny();
  }
}
