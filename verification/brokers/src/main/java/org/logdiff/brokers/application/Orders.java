package org.logdiff.brokers.application;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.server.Server;

/**
 * The input of {@link OrderStreams}, and a model of the results that is made from that input alone.
 */
public final class Orders implements AutoCloseable {
  /** All get the same records. */
  public static final List<String> TOPICS = List.of("orders", "orders-copy", "orders-strict");

  public static final String CLICKS = "clicks";
  public static final String RESULTS = "results";
  static final long WINDOW_MS = 5000;

  /** The last order of each round has this key and region, and the round's number as its amount. */
  private static final String CLOCK = "clock";

  private static final int REGIONS = 6;

  private final KafkaProducer<String, String> producer;
  private final Random random = new Random(1);
  private final Map<String, String> orders = new TreeMap<>();
  private final Map<String, Long> visits = new HashMap<>();
  private final Map<String, Long> windows = new HashMap<>();
  private final List<Future<RecordMetadata>> sent = new ArrayList<>();
  private int round;
  private int lastOrder;

  public Orders(String bootstrapServers) {
    producer =
        new KafkaProducer<>(
            Map.of(
                "bootstrap.servers",
                bootstrapServers,
                "linger.ms",
                100,
                "delivery.timeout.ms",
                (int) Server.WAIT_MS),
            new StringSerializer(),
            new StringSerializer());
  }

  static String regionOf(String order) {
    return order.substring(0, order.indexOf(' '));
  }

  static long amountOf(String order) {
    return Long.parseLong(order.substring(order.indexOf(' ') + 1));
  }

  /** No deleted key is used again, and each user clicks in two successive rounds. */
  public synchronized void round(int created, int deleted) throws Exception {
    round++;
    List<String> keys = new ArrayList<>(orders.keySet());
    keys.remove(CLOCK);
    Collections.shuffle(keys, random);
    keys.subList(0, deleted).forEach(key -> put(key, null));
    keys.stream().skip(deleted).limit(1).forEach(key -> put(key, anyOrder()));
    for (int i = 0; i < created; i++) {
      put("order-" + ++lastOrder, anyOrder());
    }
    put(CLOCK, CLOCK + " " + round);
    click("user-" + (round - 1));
    click("user-" + round);
    for (Future<RecordMetadata> each : sent) {
      each.get();
    }
    sent.clear();
  }

  private String anyOrder() {
    return "region-" + random.nextInt(REGIONS) + " " + random.nextInt(10, 100);
  }

  private void put(String key, String order) {
    orders.compute(key, (same, earlier) -> order);
    TOPICS.forEach(topic -> sent.add(producer.send(new ProducerRecord<>(topic, key, order))));
  }

  private void click(String user) {
    long nowMs = System.currentTimeMillis();
    visits.merge(user, 1L, Long::sum);
    windows.merge(user + "@" + nowMs / WINDOW_MS * WINDOW_MS, 1L, Long::sum);
    sent.add(producer.send(new ProducerRecord<>(CLICKS, 0, nowMs, user, "click")));
  }

  public synchronized List<String> keys() {
    return List.copyOf(orders.keySet());
  }

  /**
   * What an application's stores and results should have, as in {@code active/sums/region-1}.
   *
   * @param roles active, and standby if it has a second instance
   */
  public synchronized Map<String, String> truth(List<String> roles) {
    Map<String, Long> sums = new HashMap<>();
    orders.values().forEach(order -> sums.merge(regionOf(order), amountOf(order), Long::sum));
    Map<String, String> truth = new TreeMap<>();
    for (String role : roles) {
      orders.forEach((key, order) -> truth.put(role + "/orders/" + key, order));
      sums.forEach((region, sum) -> truth.put(role + "/sums/" + region, sum.toString()));
      visits.forEach((user, count) -> truth.put(role + "/visits/" + user, count.toString()));
    }
    sums.forEach((region, sum) -> truth.put("totals/" + region, sum.toString()));
    String open =
        windows.keySet().stream()
            .map(key -> key.substring(key.indexOf('@')))
            .max(Comparator.naturalOrder())
            .orElseThrow();
    windows.keySet().stream()
        .filter(key -> !key.endsWith(open))
        .forEach(key -> truth.put("finals/" + key, windows.get(key).toString()));
    return truth;
  }

  /** Whether an entry of {@link #truth} is right only once the last round is processed. */
  public synchronized boolean isOfLastRound(String entry) {
    return entry.endsWith("/" + CLOCK) || entry.endsWith("/user-" + round);
  }

  @Override
  public void close() {
    producer.close(Duration.ofSeconds(5));
  }
}
