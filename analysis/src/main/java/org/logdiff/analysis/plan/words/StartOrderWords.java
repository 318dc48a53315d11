package org.logdiff.analysis.plan.words;

import static org.logdiff.analysis.plan.Operation.Type.SIMULATE_START;
import static org.logdiff.analysis.plan.Operation.Type.START_IN_ORDER;

import java.util.List;
import java.util.function.Predicate;
import org.logdiff.analysis.assess.AssessedReplica;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.Broker;
import org.logdiff.analysis.plan.StartOrder;
import org.logdiff.analysis.plan.Target;

/** The words for starting a cluster that is wholly down. */
record StartOrderWords(Subject subject) {
  Advice advice() {
    List<Assessment> partitions = subject.targets().stream().map(Target::assessment).toList();
    boolean isUnclean = partitions.stream().anyMatch(Assessment::allowsUncleanElection);
    List<Broker> ifUnclean = StartOrder.ifUnclean(partitions);
    List<Broker> order = subject.nodes(START_IN_ORDER).brokers();
    String losing = where(each -> StartOrder.losesRecordsIfUnclean(each, ifUnclean));
    String losingForCertain =
        where(
            each ->
                each.allowsUncleanElection() && StartOrder.losesRecordsIfUnclean(each, ifUnclean));
    boolean isIsrKnown = partitions.stream().allMatch(each -> each.placement().isKnown());
    String tails = where(partition -> has(partition, StartOrder::hasTail));
    Predicate<Assessment> hasWrongOne = each -> has(each, AssessedReplica::lacksSomething);
    Predicate<Assessment> electsWrongOne = each -> StartOrder.elected(each, order).lacksSomething();
    String kept = where(hasWrongOne.and(electsWrongOne.negate()));
    String notKept = where(hasWrongOne.and(electsWrongOne));
    return new AdviceBuilder(
            "If the cluster is still down"
                + (isUnclean
                    ? " and all its partitions were compared, "
                    : " and unclean leader election is disabled, ")
                + (losingForCertain.isEmpty()
                    ? ""
                    : "back up all replicas of "
                        + losingForCertain
                        + ", which can lose records in an unclean leader election, and ")
                + "start "
                + inWords(order))
        .say(
            "The first broker of the ISR or the ELR that starts is elected, and the others truncate what it lacks."
                + (isIsrKnown ? "" : " The files do not show which brokers these are."))
        .say(
            tails.isEmpty()
                ? ""
                : "The last records of "
                    + tails
                    + " are kept only if the broker that has them is elected. They were never committed, so any order is safe for producers with acks=all.")
        .say(
            kept.isEmpty()
                ? ""
                : "This order keeps a wrong replica from leading "
                    + kept
                    + (isIsrKnown ? "." : ", if a correct one is in the ISR or the ELR."))
        .say(
            notKept.isEmpty()
                ? ""
                : "Even in this order a wrong replica can become the leader of " + notKept + ".")
        .say(
            (isUnclean
                    ? "unclean.leader.election.enable is true for "
                        + where(Assessment::allowsUncleanElection)
                        + ". There"
                    : "If unclean.leader.election.enable is true for a topic,")
                + " the first broker to start is elected even if it is behind, and the others truncate committed records. "
                + (isUnclean
                    ? "This order"
                    : ifUnclean.equals(order)
                        ? "In that case keep this order, which"
                        : "In that case start " + inWords(ifUnclean) + ". That order")
                + " starts the brokers last that are behind in the compared partitions, so it holds only if all partitions were compared."
                + (losing.isEmpty()
                    ? ""
                    : " Even so, the first broker of "
                        + losing
                        + " is behind: back up all replicas of "
                        + losing
                        + " before you start a broker."))
        .say(
            "Simulate the start of each broker on its host. If that is not safe, follow its plan first.",
            BrokerFiles.SIMULATE_START)
        .asking(SIMULATE_START)
        .say(
            "Start separate controllers or ZooKeeper first. If the brokers are also controllers, nobody is elected until a majority of them runs, so start that many together, in this order. Start each further broker only when the brokers before it have finished starting. This shows who was elected.",
            KafkaTools.WITH_VARIABLES.describe(
                partitions.stream()
                    .filter(StartOrder::dependsOnOrder)
                    .map(Assessment::topic)
                    .distinct()
                    .toList()))
        .asking(START_IN_ORDER)
        .build();
  }

  private static String inWords(List<Broker> order) {
    return String.join(", then ", order.stream().map(Broker::name).toList());
  }

  private static boolean has(Assessment partition, Predicate<AssessedReplica> which) {
    return StartOrder.dependsOnOrder(partition)
        && StartOrder.eligible(partition).stream().anyMatch(which);
  }

  private String where(Predicate<Assessment> which) {
    return subject.partitions(target -> which.test(target.assessment()));
  }
}
