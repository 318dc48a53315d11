package org.logdiff.brokers.trial;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.logdiff.brokers.application.Entities;
import org.logdiff.brokers.application.Entities.Change;
import org.logdiff.brokers.application.EntityProducer;
import org.logdiff.brokers.application.Shop;
import org.logdiff.brokers.application.Shop.Mode;

/** Broker 2 is killed inside seven transactions, and misses their markers and many tombstones. */
final class MarkersHistory implements ProductionHistory {
  /** The topics with a transaction, and what becomes of that transaction. */
  private enum Fate {
    /** Commits. */
    BALANCES(true, Mode.TRANSACTIONS_WITH_OFFSETS),
    /** Aborts two updates, and is retried. */
    PAYMENTS(false, Mode.TRANSACTIONS_WITH_OFFSETS),
    /** Aborts two inserts, which broker 2 serves after the producer's next COMMIT. */
    INVOICES(false, Mode.TRANSACTIONS),
    /** Aborts two updates, for which the cleaner of broker 2 removes the committed values. */
    ORDERS(false, Mode.TRANSACTIONS),
    /** Commits a delete, which the producer's next marker, an ABORT, hides on broker 2. */
    STOCK(true, Mode.TRANSACTIONS),
    /** Aborts two inserts. The producer retires, so the LSO of broker 2 is stuck. */
    IMPORTS(false, Mode.TRANSACTIONS),
    /** Commits. The producer retires, so the LSO is stuck in __consumer_offsets too. */
    CARTS(true, Mode.TRANSACTIONS_WITH_OFFSETS);

    final boolean commits;
    final Mode mode;

    Fate(boolean commits, Mode mode) {
      this.commits = commits;
      this.mode = mode;
    }

    String topic() {
      return name().toLowerCase(Locale.ROOT);
    }

    String firstId() {
      return topic() + "-first-writer";
    }

    /** Ordinary traffic uses no negative numbers. */
    List<Change> changes(Entities entities) {
      Change total = entities.put(Entities.TOTAL);
      return switch (this) {
        case BALANCES, CARTS -> List.of(total);
        case PAYMENTS, ORDERS -> List.of(total, entities.put(1), entities.put(2));
        case INVOICES, IMPORTS -> List.of(total, entities.put(-1), entities.put(-2));
        case STOCK -> List.of(total, entities.delete(1));
      };
    }
  }

  @Override
  public String name() {
    return "markers";
  }

  @Override
  public int brokers() {
    return 3;
  }

  @Override
  public List<Shop.Topic> topics() {
    return Stream.concat(
            Stream.of(new Shop.Topic("customers", 3, Mode.PLAIN)),
            Stream.of(Fate.values()).map(fate -> new Shop.Topic(fate.topic(), 3, fate.mode)))
        .toList();
  }

  @Override
  public void play(ProductionCluster production) throws Exception {
    Shop shop = production.shop;
    Map<String, String> usualIds = new HashMap<>();
    for (Fate fate : List.of(Fate.STOCK, Fate.IMPORTS, Fate.CARTS)) {
      usualIds.put(fate.topic(), shop.transactionalId(fate.topic()));
      shop.useTransactionalId(fate.topic(), fate.firstId());
    }
    production.live(1);
    Map<Fate, EntityProducer> open = new LinkedHashMap<>();
    for (Fate fate : Fate.values()) {
      open.put(fate, shop.begin(fate.topic(), fate::changes));
    }
    LongOutage outage = new LongOutage(production, 2);
    production.cluster.node(2).kill();
    production.awaitIsrs();
    open.forEach((fate, producer) -> producer.end(fate.commits));
    shop.begin(Fate.PAYMENTS.topic(), Fate.PAYMENTS::changes).end(true);
    usualIds.forEach(shop::useTransactionalId);
    production.idleIds.add(Fate.STOCK.firstId());
    // The marker of a committed delete goes only after the tombstone has gone.
    production.live(3);
    outage.pass();

    shop.useTransactionalId(Fate.STOCK.topic(), Fate.STOCK.firstId());
    shop.begin(Fate.STOCK.topic(), entities -> List.of(entities.put(Entities.TOTAL))).end(false);
    usualIds.forEach(shop::useTransactionalId);
    production.live(4);
  }
}
