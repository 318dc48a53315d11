package org.logdiff.repair.step;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.logdiff.repair.cluster.ClusterFailure;
import org.logdiff.repair.cluster.KafkaCluster;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;

/**
 * Limits the broker that copies. The throttles that others have set stay, and are restored, unlike
 * with kafka-reassign-partitions.sh.
 */
final class Throttle {
  private static final String RATE = "follower.replication.throttled.rate";
  private static final String REPLICAS = "follower.replication.throttled.replicas";
  private static final String TOPICS = "topics";

  private final Run run;

  /**
   * By the first fields of a row of the state, what this run has set last, and the value before. A
   * broker can still describe a throttle that was just removed, which must not pass for another's.
   */
  private final Map<Notes.Line, Map.Entry<String, String>> lastSet = new HashMap<>();

  /** The topics whose throttle an earlier run has noted, and this run has removed. */
  private final Set<String> takenOver = new HashSet<>();

  Throttle(Run run) {
    this.run = run;
  }

  boolean isWanted() {
    return run.arguments.throttleBytesPerSecond().isPresent();
  }

  /** Only a running broker takes a change of its own settings. */
  void limitBroker(int broker) throws IOException {
    if (!isWanted()) {
      return;
    }
    String rate = Long.toString(run.arguments.throttleBytesPerSecond().orElseThrow());
    Notes.Line key = Notes.Line.of("brokers", broker, RATE);
    Map<String, String> own = run.cluster().settingsOfBroker(broker);
    if (own.containsKey(RATE)
        && own.get(RATE) == null
        && noted(key).isEmpty()
        && !lastSet.containsKey(key)) {
      run.operator.say(
          "  broker %s has a %s whose value it does not show. That rate stays, and applies instead."
              .formatted(broker, RATE));
      return;
    }
    run.operator.say("  broker %s copies at most %s bytes per second".formatted(broker, rate));
    set(key, earlier(key, own.get(RATE)), rate);
  }

  /** The replicas are added to the topic's earlier list. */
  void limitReplicas(int broker, List<TopicPartition> partitions) throws IOException {
    for (String topic : isWanted() ? Lists.topics(partitions) : List.<String>of()) {
      Notes.Line key = Notes.Line.of(TOPICS, topic, REPLICAS);
      String earlier = earlier(key, run.picture.topics().get(topic).ownSettings().get(REPLICAS));
      if (!earlier.equals("*")) {
        set(
            key,
            earlier,
            partitions.stream()
                .filter(each -> each.topic().equals(topic))
                .map(each -> each.partition() + ":" + broker)
                .collect(Collectors.joining(",", earlier.isEmpty() ? "" : earlier + ",", "")));
      }
    }
  }

  /** Whether a replica is throttled as this class does it, but not by these notes. */
  boolean isUnnoted(int broker, TopicPartition partition) {
    Notes.Line key = Notes.Line.of(TOPICS, partition.topic(), REPLICAS);
    String described = run.picture.topics().get(partition.topic()).ownSettings().get(REPLICAS);
    return noted(key).isEmpty()
        && !takenOver.contains(partition.topic())
        && List.of(earlier(key, described).split(",", -1))
            .contains(partition.partition() + ":" + broker);
  }

  static String leftInWords(List<TopicPartition> throttled) {
    return "the throttle of %s, whose earlier settings are not noted here. Unless you want it, take those replicas out of the topics' %s, and check the broker's %s."
        .formatted(Lists.names(throttled), REPLICAS, RATE);
  }

  /** Empty if there was no such setting. */
  private String earlier(Notes.Line key, String described) {
    Map.Entry<String, String> last = lastSet.get(key);
    boolean isOwn = last != null && (described == null || described.equals(last.getKey()));
    return noted(key).orElse(isOwn ? last.getValue() : Objects.requireNonNullElse(described, ""));
  }

  private Optional<String> noted(Notes.Line key) {
    return run.state().throttle.lines().stream()
        .filter(line -> (line.text() + " ").startsWith(key.text() + " "))
        .map(line -> line.from(3).text())
        .findFirst();
  }

  private void set(Notes.Line key, String earlier, String value) throws IOException {
    Notes throttles = run.state().throttle;
    List<Notes.Line> before = throttles.lines();
    throttles.remember(3, List.of(Notes.Line.of(key.text(), earlier)));
    try {
      run.changes.configure(resourceOf(key), Map.of(key.field(2), value), List.of());
    } catch (ClusterFailure e) {
      if (e.isRefusal()) {
        throttles.replace(before);
      }
      throw e;
    }
    lastSet.put(key, Map.entry(value, earlier));
  }

  void remove() throws IOException {
    for (Notes.Line line : run.state().throttle.lines()) {
      String earlier = line.from(3).text();
      run.changes.configure(
          resourceOf(line),
          earlier.isEmpty() ? Map.of() : Map.of(line.field(2), earlier),
          earlier.isEmpty() ? List.of(line.field(2)) : List.of());
      run.state().throttle.forget(line::equals);
      if (line.field(0).equals(TOPICS)
          && !lastSet.containsKey(Notes.Line.of(TOPICS, line.field(1), REPLICAS))) {
        takenOver.add(line.field(1));
      }
    }
  }

  private static ConfigResource resourceOf(Notes.Line line) {
    return line.field(0).equals(TOPICS)
        ? KafkaCluster.topic(line.field(1))
        : KafkaCluster.broker(Integer.parseInt(line.field(1)));
  }
}
