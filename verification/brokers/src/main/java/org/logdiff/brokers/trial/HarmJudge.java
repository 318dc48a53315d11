package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.logdiff.brokers.application.CheckedLoad;
import org.logdiff.brokers.cluster.Control;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.Stage;

/**
 * The rule of every repair trial: nothing that was right before the repair may become wrong.
 *
 * <p>Right replicas at the end do not show that, because a consumer acts on each event. So an
 * instance is a consumer that has read everything so far without a fault, and reads on during the
 * repair. Every record that it gets must have the key's true value.
 */
final class HarmJudge implements AutoCloseable {
  private static final int NAMED = 20;

  private final Control control;
  private final KafkaConsumer<String, String> consumer;
  private final BiFunction<TopicPartition, String, String> truth;
  private final List<ConsumerRecord<String, String>> unjudged = new ArrayList<>();
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final Future<?> reading;

  /**
   * @param truth the value of a key as its producer was told, or null. It may change once between
   *     two checks.
   */
  HarmJudge(
      Stage stage,
      Collection<TopicPartition> partitions,
      BiFunction<TopicPartition, String, String> truth)
      throws Exception {
    this.truth = truth;
    control = stage.control();
    consumer =
        new KafkaConsumer<>(
            Map.of(
                "bootstrap.servers",
                stage.bootstrapServers(),
                "isolation.level",
                "read_committed",
                "auto.offset.reset",
                "none",
                "max.poll.records",
                20_000),
            new StringDeserializer(),
            new StringDeserializer());
    consumer.assign(partitions);
    logEnds().forEach(consumer::seek);
    reading = thread.scheduleWithFixedDelay(this::read, 0, 1, TimeUnit.SECONDS);
  }

  /** Fails for any key, partition or result that is wrong now, and was not wrong before. */
  static <T> void expectNoHarm(String when, Set<T> wrongBefore, Collection<T> wrongNow) {
    expect(
        List.of(),
        wrongNow.stream().filter(each -> !wrongBefore.contains(each)).limit(NAMED).toList(),
        "what was right before the repair, and is wrong " + when);
  }

  /**
   * Reads up to the log ends.
   *
   * @return the number of events since the last check, without those of the load and the fillers
   */
  synchronized int check(String when) throws Exception {
    if (reading.isDone()) {
      reading.get(); // throws the consumer's failure
    }
    Map<TopicPartition, Long> ends = logEnds();
    Waiting.until(
        "the consumer that was right reaches the log ends",
        Server.WAIT_MS,
        () -> {
          read();
          return ends.keySet().stream().allMatch(each -> consumer.position(each) >= ends.get(each));
        });
    expectNoHarm(when, Set.of(), unjudged.stream().filter(this::isWrong).toList());
    int events = unjudged.size();
    unjudged.clear();
    System.out.printf(
        "The consumer that was right got %d events, and is right %s.%n", events, when);
    return events;
  }

  /** A rebuild is the least repair only if consumers do not notice it. */
  void expectNoEvent() throws Exception {
    expect(0, check("after the rebuild"), "the events that the rebuild has sent");
  }

  private boolean isWrong(ConsumerRecord<String, String> event) {
    return isTraffic(event)
        || !Objects.equals(
            event.value(),
            truth.apply(new TopicPartition(event.topic(), event.partition()), event.key()));
  }

  /** Such keys are never deleted. */
  private static boolean isTraffic(ConsumerRecord<String, String> event) {
    return event.key().startsWith(CheckedLoad.KEY) || event.key().startsWith(Stage.FILLER_KEY);
  }

  private synchronized void read() {
    for (ConsumerRecord<String, String> event : consumer.poll(Duration.ofMillis(100))) {
      if (event.value() == null || !isTraffic(event)) {
        unjudged.add(event);
      }
    }
  }

  private Map<TopicPartition, Long> logEnds() throws Exception {
    Map<TopicPartition, Long> ends = new HashMap<>();
    for (TopicPartition partition : consumer.assignment()) {
      ends.put(partition, control.latestOffset(partition, "read_uncommitted"));
    }
    return ends;
  }

  @Override
  public synchronized void close() {
    thread.shutdown();
    consumer.close();
  }
}
