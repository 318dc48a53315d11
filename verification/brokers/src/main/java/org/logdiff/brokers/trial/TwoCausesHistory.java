package org.logdiff.brokers.trial;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.logdiff.brokers.application.Entities;
import org.logdiff.brokers.application.Shop;
import org.logdiff.brokers.cluster.ReplicaLog;

/**
 * Binary keys have a value only on broker 2, for opposite reasons. Broker 2 has missed the
 * tombstones of some. The other brokers compacted the values of others away after an update, and
 * truncated that update when broker 2 was elected uncleanly. No log has such an update any more, so
 * only the application knows the current value.
 */
final class TwoCausesHistory implements ProductionHistory {
  private static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";
  private static final Map<String, List<Integer>> DELETED =
      Map.of("deleted", List.of(1, 2, 3, 4, 5, 6, 7, 8), "both", List.of(1, 2, 3, 6, 7, 8, 9, 10));
  private static final Map<String, List<Integer>> UPDATED =
      Map.of("unclean", List.of(1, 2, 3, 4, 5, 6, 7, 8), "both", List.of(4, 5));

  @Override
  public String name() {
    return "two-causes";
  }

  @Override
  public int brokers() {
    return 3;
  }

  @Override
  public List<Shop.Topic> topics() {
    return Stream.of("deleted", "unclean", "both")
        .map(name -> new Shop.Topic(name, 3, Shop.Mode.BINARY_KEYS))
        .toList();
  }

  @Override
  public void play(ProductionCluster production) throws Exception {
    production.stop(2);
    for (String topic : DELETED.keySet()) {
      production
          .shop
          .begin(topic, each -> DELETED.get(topic).stream().map(each::delete).toList())
          .end(true);
    }
    compact(production, DELETED, 0);
    production.start(2);
    production.live(2);

    production.stop(2);
    for (String topic : UPDATED.keySet()) {
      production
          .shop
          .begin(topic, each -> UPDATED.get(topic).stream().map(each::put).toList())
          .end(true);
    }
    compact(production, UPDATED, 1);
    electUncleanly(production);
    production.live(2);
  }

  private static void electUncleanly(ProductionCluster production) throws Exception {
    for (String topic : UPDATED.keySet()) {
      production.control.setTopic(topic, UNCLEAN_ELECTION, "true");
    }
    production.stop(3);
    production.stop(1);
    production.cluster.node(2).start();
    ProductionCluster.await(
        "broker 2 is elected",
        () ->
            production.control.partitions().entrySet().stream()
                .filter(each -> UPDATED.containsKey(each.getKey().topic()))
                .map(each -> each.getValue().leader())
                .allMatch(leader -> leader != null && leader.id() == 2));
    for (String topic : UPDATED.keySet()) {
      production.control.setTopic(topic, UNCLEAN_ELECTION, "false");
    }
    production.start(1, 3);
  }

  /** Writes only totals, until the running brokers have so many records of each of these keys. */
  private static void compact(
      ProductionCluster production, Map<String, List<Integer>> numbers, int recordsPerKey)
      throws Exception {
    ProductionCluster.await(
        "the cleaners have compacted " + numbers,
        () -> {
          production.shop.write(entities -> List.of(entities.put(Entities.TOTAL)));
          production.awaitNextSegment();
          for (Entities entities : production.shop.model()) {
            List<String> keys =
                numbers.getOrDefault(entities.topic(), List.of()).stream()
                    .map(entities::key)
                    .toList();
            for (ReplicaLog log : production.logs(entities.partition())) {
              long records =
                  log.batches().stream()
                      .flatMap(batch -> batch.records().stream())
                      .filter(entry -> keys.contains(entry.key()))
                      .count();
              if (records > (long) recordsPerKey * keys.size()) {
                return false;
              }
            }
          }
          return true;
        });
  }
}
