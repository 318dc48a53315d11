package org.logdiff.analysis.advice.plan.words;

import static org.logdiff.analysis.advice.plan.Operation.Type.SIMULATE_START;
import static org.logdiff.analysis.advice.plan.Operation.Type.START_IN_ORDER;
import static org.logdiff.analysis.advice.plan.Provision.BACK_UP_IF_ELECTION_IS_UNCLEAN;
import static org.logdiff.analysis.advice.plan.Provision.ELECTION_CAN_BE_UNCLEAN;
import static org.logdiff.analysis.advice.plan.Provision.ORDER_ALLOWS_WRONG_LEADER;
import static org.logdiff.analysis.advice.plan.Provision.ORDER_AVOIDS_WRONG_LEADER;
import static org.logdiff.analysis.advice.plan.Provision.ORDER_DECIDES_ON_TAIL;

import java.util.List;
import org.logdiff.analysis.advice.plan.StartOrder;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;

/** The words for starting a cluster that is wholly down. */
record StartOrderWords(Subject subject) {
  Advice advice() {
    List<Assessment> partitions = subject.action().assessments();
    boolean isUnclean = subject.has(ELECTION_CAN_BE_UNCLEAN);
    List<Broker> ifUnclean = StartOrder.ifUnclean(partitions);
    List<Broker> order = subject.nodes(START_IN_ORDER).brokers();
    String losing = subject.partitions(BACK_UP_IF_ELECTION_IS_UNCLEAN);

    boolean isIsrKnown = partitions.stream().allMatch(each -> each.placement().isKnown());

    return new AdviceBuilder(
            "If the cluster is still down"
                + (isUnclean
                    ? " and all its partitions were compared, "
                    : " and unclean leader election is disabled, ")
                + "start "
                + inWords(order))
        .inShort(
            "If the cluster is still down, start it in this order",
            "Start "
                + inWords(order)
                + (isUnclean
                    ? ", if all partitions were compared."
                    : ", if unclean leader election is disabled."))
        .say(
            "The first broker of the ISR or the ELR that starts is elected, and the others truncate what it lacks. A broker whose shutdown was unclean leaves the ELR instead."
                + (isIsrKnown ? "" : " The files do not show which brokers these are."))
        .sayIf(
            subject.has(ORDER_DECIDES_ON_TAIL),
            "The last records of "
                + subject.partitions(ORDER_DECIDES_ON_TAIL)
                + " are kept only if the broker that has them is elected. They were never committed, so any order is safe for producers with acks=all.")
        .sayIf(
            subject.has(ORDER_AVOIDS_WRONG_LEADER),
            "This order keeps a wrong replica from leading "
                + subject.partitions(ORDER_AVOIDS_WRONG_LEADER)
                + (isIsrKnown ? "." : ", if a correct one is in the ISR or the ELR."))
        .sayIf(
            subject.has(ORDER_ALLOWS_WRONG_LEADER),
            "Even in this order a wrong replica can become the leader of "
                + subject.partitions(ORDER_ALLOWS_WRONG_LEADER)
                + ".")
        .say(
            (isUnclean
                    ? "unclean.leader.election.enable is true for "
                        + subject.partitions(ELECTION_CAN_BE_UNCLEAN)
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
            HostCommands.SIMULATE_START)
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
}
