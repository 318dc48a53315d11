package org.logdiff.brokers.trial;

import java.util.List;
import org.logdiff.brokers.application.Shop;

/** Two of five brokers are away, one after the other. They have the only replicas of prices-1. */
final class TwoOutagesHistory implements ProductionHistory {
  @Override
  public String name() {
    return "two-outages";
  }

  @Override
  public int brokers() {
    return 5;
  }

  @Override
  public List<Shop.Topic> topics() {
    return List.of(
        new Shop.Topic("customers", 3, Shop.Mode.PLAIN),
        new Shop.Topic("balances", 3, Shop.Mode.TRANSACTIONS_WITH_OFFSETS),
        new Shop.Topic("prices", 2, Shop.Mode.PLAIN));
  }

  @Override
  public void play(ProductionCluster production) throws Exception {
    for (int broker : List.of(3, 2)) {
      LongOutage outage = new LongOutage(production, broker);
      production.stop(broker);
      outage.pass();
      production.live(2);
    }
  }
}
