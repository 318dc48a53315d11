package org.logdiff.brokers.trial;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.common.Node;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.Control;

/** What a repair must leave as it was: replicas, leaders, ISRs, and all dynamic settings. */
final class ClusterShape {
  /** The broker that answers can be a moment behind the controller. */
  private static final long LAG_MS = 10_000;

  private final Predicate<String> isCovered;
  private final Map<String, String> facts = new TreeMap<>();

  private ClusterShape(Predicate<String> isCovered) {
    this.isCovered = isCovered;
  }

  static ClusterShape of(Control control) throws Exception {
    return of(control, _ -> true);
  }

  /** It covers all partitions and brokers, but the settings of the chosen topics only. */
  static ClusterShape of(Control control, Predicate<String> isCovered) throws Exception {
    ClusterShape shape = new ClusterShape(isCovered);
    for (var each : control.partitions().entrySet()) {
      shape.facts.put(
          each.getKey().toString(),
          "replicas %s, leader %s, ISR %s"
              .formatted(
                  each.getValue().replicas().stream().map(Node::id).toList(),
                  each.getValue().leader() == null ? "none" : each.getValue().leader().id(),
                  each.getValue().isr().stream().map(Node::id).sorted().toList()));
      String topic = each.getKey().topic();
      if (each.getKey().partition() == 0 && isCovered.test(topic)) {
        shape.facts.put("topic " + topic, control.topicConfig(topic).toString());
      }
    }
    for (int broker : Cluster.BROKERS) {
      shape.facts.put("broker " + broker, control.brokerConfig(broker).toString());
    }
    return shape;
  }

  /** Throws unless the cluster has this shape. */
  void expectIn(Control control, String when) throws Exception {
    long deadlineMs = System.currentTimeMillis() + LAG_MS;
    Map<String, String> now = of(control, isCovered).facts;
    while (!now.equals(facts) && System.currentTimeMillis() < deadlineMs) {
      Thread.sleep(200);
      now = of(control, isCovered).facts;
    }
    for (Map.Entry<String, String> fact : facts.entrySet()) {
      RepairTrial.expect(fact.getValue(), now.get(fact.getKey()), fact.getKey() + " " + when);
    }
  }
}
