package org.logdiff.brokers.trial.rebuilds;

import static org.logdiff.brokers.trial.rebuilds.Site.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.logdiff.brokers.trial.rebuilds.Schedule.Phase;

/** One part of the trial, with topics and a directory of its own. */
final class Part {
  static final List<Integer> TWO_REPLICAS = List.of(2, 1);
  static final List<Integer> THREE_REPLICAS = List.of(2, 1, 3);

  final Site site;
  final Engineer engineer;

  private final String name;
  private final List<Topic> topics = new ArrayList<>();
  private final List<Future<Void>> producers = new ArrayList<>();
  private volatile boolean isProducing;

  Part(Site site, String name) throws IOException {
    this.site = site;
    this.name = name;
    Path directory = Files.createDirectories(site.work.resolve("parts").resolve(name));
    engineer = new Engineer(site, directory);
  }

  Topic topic(List<Integer> replicas) throws Exception {
    return topic(replicas, Map.of());
  }

  Topic topic(List<Integer> replicas, Map<String, String> settings) throws Exception {
    topics.add(new Topic(site, name + "." + (char) ('a' + topics.size()), replicas, settings));
    return topics.getLast();
  }

  void deleteTopic(Topic topic) throws Exception {
    site.control.deleteTopic(topic.name);
    topics.remove(topic);
    engineer.forget(topic);
  }

  /** Lets broker 2 miss six tombstones in each topic. */
  void missTombstones() throws Exception {
    for (Topic topic : topics) {
      Site.until("broker 2 has " + topic.name, () -> topic.wrongKeys(2).isEmpty());
    }
    site.awaitStop(Phase.FIRST_OUTAGE, 2);
    for (Topic topic : topics) {
      topic.deleteWithoutTrace(Topic.GONE);
    }
    site.awaitReturn(Phase.FIRST_OUTAGE, 2);
    for (Topic topic : topics) {
      topic.awaitAllInSync();
      Site.expectSoon(Set.copyOf(Topic.GONE), () -> topic.wrongKeys(2), "wrong on broker 2");
    }
  }

  /** Writes new keys with {@code acks=all} to each topic, until {@link #stopProducers}. */
  void startProducers() {
    isProducing = true;
    for (Topic topic : topics) {
      FutureTask<Void> producer =
          new FutureTask<>(() -> {
            while (isProducing) {
              topic.writeNewKey();
              Thread.sleep(200);
            }
            return null;
          });
      producers.add(producer);
      Thread.ofPlatform().daemon().start(producer);
    }
  }

  /** Throws if a write has failed. */
  void stopProducers() throws Exception {
    isProducing = false;
    for (Future<Void> producer : producers) {
      producer.get();
    }
  }

  /** Every replica must have the truth after Kafka's timers, and the repair must leave nothing. */
  void expectRepaired() throws Exception {
    stopProducers();
    for (Topic topic : topics) {
      topic.expectNothingLeft();
    }
    site.awaitCleaners(topics.stream().map(topic -> topic.name).toList());
    for (Topic topic : topics) {
      topic.expectTruth();
      Assignment last = topic.now();
      expect(Set.copyOf(last.replicas()), Set.copyOf(last.isr()), "the ISR of " + topic.name);
    }
  }

  /** After a failure, so that nothing of this part disturbs the others. */
  void abandon() {
    isProducing = false;
    engineer.killAll();
  }
}
