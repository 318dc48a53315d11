package org.logdiff.brokers.trial.rebuilds;

import static org.logdiff.brokers.trial.rebuilds.Site.expect;
import static org.logdiff.brokers.trial.rebuilds.Site.expectSoon;
import static org.logdiff.brokers.trial.rebuilds.Site.until;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.ReplicaLog;
import org.logdiff.brokers.stage.Stage;

/** A compacted topic with one partition, and the truth about it: what its producer was told. */
final class Topic {
  static final List<String> GONE = keys("gone", 6);

  final String name;
  final TopicPartition partition;

  private final Site site;
  private final Map<String, String> acknowledged = new ConcurrentHashMap<>();
  private List<Integer> replicas;
  private Map<String, String> settings;
  private int sent;
  private int mark;

  Topic(Site site, String name, List<Integer> replicas, Map<String, String> more) throws Exception {
    this.site = site;
    this.name = name;
    this.replicas = replicas;
    partition = new TopicPartition(name, 0);
    settings = Stage.compacted();
    settings.put("min.cleanable.dirty.ratio", "0.0");
    settings.putAll(more);
    site.control.createTopic(name, Map.of(0, replicas), settings);
    write(keys("live", 20), "value");
    // A plan asks about consecutive keys, because a lost segment leaves the same files.
    write(GONE.stream().flatMap(key -> Stream.of(key, "beside-" + key)).toList(), "value");
  }

  static List<String> keys(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(number -> prefix + "-" + number).toList();
  }

  /** A value of null deletes the keys. */
  void write(Collection<String> keys, String value) throws Exception {
    List<Future<RecordMetadata>> writes = new ArrayList<>();
    for (String key : keys) {
      writes.add(site.producer.send(new ProducerRecord<>(name, 0, key, value)));
    }
    for (Future<RecordMetadata> each : writes) {
      each.get();
    }
    keys.forEach(key -> acknowledged.compute(key, (_, _) -> value));
  }

  void writeLargeValues(String prefix, int count) throws Exception {
    write(keys(prefix, count), "v".repeat(2000));
  }

  synchronized void writeNewKey() throws Exception {
    write(List.of("new-" + sent++), "value");
  }

  boolean exists(String key) {
    return acknowledged.containsKey(key);
  }

  /** Changes a setting as the topic's owner would, so a repair must leave the new value. */
  void set(String setting, String value) throws Exception {
    site.control.setTopic(name, setting, value);
    settings.compute(setting, (_, _) -> value);
  }

  /** As {@link #set}, for the replicas. */
  void reassign(List<Integer> wanted) throws Exception {
    site.control.beginAssigning(partition, wanted);
    replicas = wanted;
  }

  /** Deletes the keys, and writes until the replicas in the ISR have no trace of them. */
  void deleteWithoutTrace(List<String> keys) throws Exception {
    write(keys, null);
    cleanUntil(record -> keys.contains(record.key()));
  }

  /** Writes until the cleaners have removed these records from the replicas in the ISR. */
  void cleanUntil(Predicate<ReplicaLog.Entry> isToGo) throws Exception {
    site.control.setTopic(name, "segment.ms", "700");
    List<Integer> isr = now().isr();
    until(
        "the cleaners have passed " + name,
        () -> {
          writeNewKey();
          Thread.sleep(1500);
          for (int broker : isr) {
            if (records(broker).stream().anyMatch(isToGo)) {
              return false;
            }
          }
          return true;
        });
    site.control.setTopic(name, "segment.ms", settings.get("segment.ms"));
  }

  void awaitAllInSync() throws Exception {
    until(
        "all replicas of " + name + " are in sync",
        () -> site.control.inSync(partition).containsAll(site.control.replicas(partition)));
  }

  void electPreferredLeader() throws Exception {
    awaitAllInSync();
    site.control.elect(partition, site.control.replicas(partition).getFirst());
  }

  Path directory(int broker) {
    return site.cluster.node(broker).home().resolve(partition.toString());
  }

  private List<ReplicaLog.Entry> records(int broker) throws IOException {
    return Files.isDirectory(directory(broker))
        ? ReplicaLog.read(directory(broker)).batches().stream()
            .flatMap(batch -> batch.records().stream())
            .toList()
        : List.of();
  }

  /** The keys for which a consumer of this replica would not get what the producer was told. */
  Set<String> wrongKeys(int broker) throws IOException {
    Map<String, String> truth = Map.copyOf(acknowledged);
    Map<String, String> served = new HashMap<>();
    records(broker).forEach(record -> served.put(record.key(), record.value()));
    Set<String> wrong = new TreeSet<>(truth.keySet());
    // A key that is new since the copy of the truth can still await its acknowledgement.
    served.keySet().stream().filter(key -> !key.startsWith("new-")).forEach(wrong::add);
    wrong.removeIf(key -> Objects.equals(truth.get(key), served.get(key)));
    return wrong;
  }

  void expectTruth() throws Exception {
    for (int broker : now().replicas()) {
      expectSoon("none", () -> some(wrongKeys(broker)), "wrong keys of " + name + " on " + broker);
    }
  }

  /** Each key that exists must still be on some broker. */
  void expectNoLoss() throws IOException {
    Set<String> lost = new TreeSet<>(acknowledged.keySet());
    for (int broker : Site.BROKERS) {
      lost.retainAll(wrongKeys(broker));
    }
    expect("none", some(lost), "the keys of " + name + " that no broker has");
  }

  private static String some(Set<String> keys) {
    return keys.isEmpty() ? "none" : keys.size() + ", such as " + keys.stream().limit(6).toList();
  }

  /** The settings and the replicas must be those of the topic's owner. */
  void expectNothingLeft() throws Exception {
    expectSoon(settings, () -> site.control.topicConfig(name), "the settings of " + name);
    expect(replicas, now().replicas(), "the replicas of " + name);
  }

  Assignment now() throws IOException {
    return Assignment.historyOf(name, site.cluster).getLast();
  }

  /** Begins the time that {@link #sinceMark} covers. */
  void mark() throws IOException {
    mark = Assignment.historyOf(name, site.cluster).size() - 1;
  }

  /** The assignment at the mark, and each later one. */
  List<Assignment> sinceMark() throws IOException {
    List<Assignment> all = Assignment.historyOf(name, site.cluster);
    return all.subList(mark, all.size());
  }

  /** Whether the broker has been added to the replicas since the mark. */
  boolean hasAdded(int broker) throws IOException {
    return sinceMark().stream()
        .dropWhile(each -> each.replicas().contains(broker))
        .anyMatch(each -> each.replicas().contains(broker));
  }

  /** Since the mark, no leader may have moved, and no replica may have been added or dropped. */
  void expectUntouched() throws Exception {
    expect(List.of(), sinceMark().stream().skip(1).toList(), "the changes of " + name);
    expectNothingLeft();
  }

  /**
   * Since the mark, the partition must always have had its number of replicas, and of replicas in
   * the ISR.
   *
   * @param dead the brokers that the trial has killed, and that count as if they were in the ISR
   */
  void expectNeverShort(Set<Integer> dead) throws IOException {
    List<Assignment> tooShort =
        sinceMark().stream()
            .filter(each ->
                each.replicas().stream()
                        .filter(broker -> each.isr().contains(broker) || dead.contains(broker))
                        .count()
                    < replicas.size())
            .toList();
    expect(List.of(), tooShort, "the states in which " + name + " was short of a replica");
  }
}
