package org.logdiff.analysis.plan.words;

import java.util.List;
import org.logdiff.analysis.assess.AssessedReplica;
import org.logdiff.analysis.assess.Broker;
import org.logdiff.analysis.plan.StartOrder;
import org.logdiff.analysis.plan.Target;

/** The words for starting a cluster that is wholly down. */
record StartOrderWords(Subject subject) {
  Advice advice() {
    List<String> order =
        StartOrder.of(subject.targets().stream().map(Target::assessment).toList()).stream()
            .map(Broker::name)
            .toList();
    String tails =
        subject.partitions(
            target ->
                StartOrder.eligible(target.assessment()).stream().anyMatch(StartOrder::hasTail));
    String wrong =
        subject.partitions(
            target ->
                StartOrder.eligible(target.assessment()).stream()
                    .anyMatch(AssessedReplica::lacksSomething));
    return new AdviceBuilder("If the cluster is still down, start " + String.join(", then ", order))
        .say(
            "The first broker of the ISR or the ELR that starts is elected, and the others truncate what it lacks.")
        .say(
            tails.isEmpty()
                ? ""
                : "The last records of "
                    + tails
                    + " are kept only if the broker that has them is elected. They were never committed, so any order is safe for producers with acks=all.")
        .say(wrong.isEmpty() ? "" : "This order keeps a wrong replica from leading " + wrong + ".")
        .say(
            "Simulate the start of each broker on its host. If that is not safe, follow its plan first.",
            BrokerFiles.SIMULATE_START)
        .say(
            "Start separate controllers first. If the brokers are also controllers, nobody is elected until a majority of them runs, so start that many together, in this order. Start each further broker only when the partitions have a leader.",
            KafkaTools.WITH_VARIABLES.describe(subject.topicNames()))
        .build();
  }
}
