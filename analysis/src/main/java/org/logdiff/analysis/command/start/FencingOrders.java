package org.logdiff.analysis.command.start;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Election;

/**
 * A partition's states once the controller has fenced the stopped brokers that the metadata log
 * still has in the ISR. The order is not known, but it is the same in all partitions, because one
 * fencing changes them all ({@code ReplicationControlManager.handleBrokerFenced}, Kafka 4.3.0).
 *
 * @param states by the node ids in the order of their fencing
 */
record FencingOrders(Map<List<Integer>, Election> states) {
  /** Only the last brokers stay eligible, and the orders of a large ISR would be too many. */
  private static final int LAST_BROKERS_VARIED = 3;

  static FencingOrders of(Election logged, Predicate<Integer> isStopped) {
    Map<Boolean, List<Integer>> byIsInIsr =
        logged.replicas().stream()
            .filter(isStopped)
            .sorted()
            .collect(Collectors.partitioningBy(logged.isr()::contains));
    Map<List<Integer>, Election> states = new LinkedHashMap<>();
    for (List<Integer> order : orders(byIsInIsr.get(true), LAST_BROKERS_VARIED)) {
      Election state = logged.afterStops(byIsInIsr.get(false));
      for (int node : order) {
        state = state.afterStop(node);
      }
      states.put(order, state);
    }
    return new FencingOrders(states);
  }

  private static List<List<Integer>> orders(List<Integer> nodes, int varied) {
    if (nodes.isEmpty() || varied == 0) {
      return List.of(nodes);
    }
    List<List<Integer>> orders = new ArrayList<>();
    for (int last : nodes) {
      for (List<Integer> before :
          orders(nodes.stream().filter(node -> node != last).toList(), varied - 1)) {
        orders.add(Stream.concat(before.stream(), Stream.of(last)).toList());
      }
    }
    return orders;
  }

  boolean mayBe(Predicate<Election> condition) {
    return states.values().stream().anyMatch(condition);
  }

  /** A transaction in this partition, once for each order. */
  List<MarkerSafeOrder.Open> withTransaction(List<FencingOrders> coordinators, boolean isDecided) {
    return states.keySet().stream()
        .map(order ->
            new MarkerSafeOrder.Open(
                states.get(order),
                coordinators.stream().flatMap(each -> each.agreeingWith(order)).distinct().toList(),
                isDecided))
        .toList();
  }

  private Stream<Election> agreeingWith(List<Integer> other) {
    return states.keySet().stream()
        .filter(own ->
            own.stream()
                .filter(other::contains)
                .toList()
                .equals(other.stream().filter(own::contains).toList()))
        .map(states::get);
  }
}
