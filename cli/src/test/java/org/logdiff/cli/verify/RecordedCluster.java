package org.logdiff.cli.verify;

import java.io.IOException;
import java.util.List;
import org.logdiff.brokers.mock.ProtocolMock;

/**
 * The cluster for {@code tools/record-release}. It prints its address, and runs until it is killed.
 */
public final class RecordedCluster {
  private RecordedCluster() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    try (ProtocolMock brokers = new ProtocolMock("O3IgtqWmTB2ivtQPBCpRkw", 3)) {
      ProtocolMock.Partition foo = brokers.createTopic("foo", 1).partitions().get(0);
      foo.reassign(List.of(1, 2));
      foo.append("key", "value");

      // Broker 2 has missed the tombstones of orders 0 and 1. Apart from the gap in the value's own
      // batch, one offset is left for the first tombstone, and two are left for the second.
      ProtocolMock.Topic orders = brokers.createTopic("orders", 2);
      for (int partition = 0; partition < 2; partition++) {
        ProtocolMock.Partition log = orders.partitions().get(partition);
        log.appendWithGap(key(partition), "saved", 2);
        log.append(key(2 + partition), "kept");
        for (int gap = 0; gap <= partition; gap++) {
          log.skipOffset();
        }
        log.append(key(4 + partition), "kept");
      }
      System.out.println(brokers.address());
      Thread.currentThread().join();
    }
  }

  public static String key(int order) {
    return "{\"order_id\":%d,\"day\":\"2026-02-23\"}".formatted(order);
  }
}
