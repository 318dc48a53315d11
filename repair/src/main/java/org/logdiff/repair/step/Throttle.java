package org.logdiff.repair.step;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.logdiff.repair.cluster.ClusterFailure;
import org.logdiff.repair.cluster.KafkaCluster;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/**
 * Limits the brokers that copy. The throttles that others have set stay, unlike with
 * kafka-reassign-partitions.sh, and so does what others change meanwhile.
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
    set(key, earlier(key, own.get(RATE)), List.of(rate), rate);
  }

  /** The replicas are added to the topic's list. */
  void limitReplicas(int broker, List<TopicPartition> partitions) throws IOException {
    for (String topic : isWanted() ? Lists.topics(partitions) : List.<String>of()) {
      Notes.Line key = Notes.Line.of(TOPICS, topic, REPLICAS);
      // The whole list is written, so an old picture would drop what somebody else has added.
      run.picture.look();
      String described = described(key).get(REPLICAS);
      String earlier = earlier(key, described);
      List<String> others = items(noted(key).isPresent() ? described : earlier);
      if (!others.contains("*")) {
        List<String> wanted =
            partitions.stream()
                .filter(each -> each.topic().equals(topic))
                .map(each -> each.partition() + ":" + broker)
                .toList();
        set(
            key,
            earlier,
            Lists.except(wanted, items(earlier)),
            union(others, ownValues(key).orElse(List.of()), wanted));
      }
    }
  }

  private static List<String> items(String list) {
    return Stream.ofNullable(list)
        .flatMap(each -> Stream.of(each.split(",", -1)))
        .map(String::strip)
        .filter(each -> !each.isEmpty())
        .toList();
  }

  private static String union(List<String> first, List<String> second, List<String> third) {
    return Stream.of(first, second, third)
        .flatMap(List::stream)
        .distinct()
        .collect(Collectors.joining(","));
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
    boolean isOwn = last != null && last.getKey().equals(described);
    return noted(key).orElse(isOwn ? last.getValue() : Objects.requireNonNullElse(described, ""));
  }

  private Optional<String> noted(Notes.Line key) {
    return valueIn(run.state().throttle, key);
  }

  /**
   * The rates that scripts have set, or the replicas that they have added; unknown for old notes.
   */
  private Optional<List<String>> ownValues(Notes.Line key) {
    return valueIn(run.state().throttled, key).map(Throttle::items);
  }

  private static Optional<String> valueIn(Notes notes, Notes.Line key) {
    return notes.lines().stream()
        .filter(line -> keyOf(line).equals(key))
        .map(line -> line.from(3).text())
        .findFirst();
  }

  private static Notes.Line keyOf(Notes.Line line) {
    return Notes.Line.of(line.field(0), line.field(1), line.field(2));
  }

  private void set(Notes.Line key, String earlier, List<String> own, String value)
      throws IOException {
    Notes throttles = run.state().throttle;
    List<Notes.Line> before = throttles.lines();
    List<String> inherited =
        noted(key).isEmpty()
            ? List.of()
            : ownValues(key)
                .orElseGet(
                    () -> Lists.except(items(described(key).get(key.field(2))), items(earlier)));
    List<Notes.Line> rows =
        new ArrayList<>(Lists.those(run.state().throttled.lines(), row -> !keyOf(row).equals(key)));
    rows.add(Notes.Line.of(key.text(), union(inherited, own, List.of())));
    run.state().throttled.replace(rows);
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

  /** Removes each throttle by itself. One that cannot be removed stays noted. */
  void remove(Attempts attempts) {
    for (Notes.Line line : run.state().throttle.lines()) {
      Notes.Line key = keyOf(line);
      attempts.make(() -> {
        if (key.field(0).equals(TOPICS)) {
          removeReplicas(key, line.from(3).text());
        } else {
          removeRate(key, line.from(3).text());
        }
        run.state().throttle.forget(line::equals);
        run.state().throttled.forget(row -> keyOf(row).equals(key));
      });
    }
  }

  /** After a copy. The end of the repair tries again what fails now, and reports it. */
  void removeIfPossible() {
    remove(new Attempts());
  }

  private void removeReplicas(Notes.Line key, String earlier) {
    if (!run.picture.topics().containsKey(key.field(1))) {
      throw new Stop(
          "the throttle of topic %s stays, because this client lacks the ACL Describe on that topic."
              .formatted(key.field(1)));
    }
    Supplier<List<String>> present = () -> items(described(key).get(REPLICAS));
    run.picture.lookUntil(() -> present.get().containsAll(ownValues(key).orElse(List.of())));
    List<String> own = ownValues(key).orElse(Lists.except(present.get(), items(earlier)));
    List<String> rest = Lists.except(present.get(), own);
    if (!rest.equals(present.get())) {
      run.changes.restore(
          resourceOf(key),
          REPLICAS,
          rest.equals(items(earlier)) ? earlier : String.join(",", rest));
    }
    if (!lastSet.containsKey(key)) {
      takenOver.add(key.field(1));
    }
    lastSet.computeIfPresent(key, (_, last) -> Map.entry(last.getKey(), String.join(",", rest)));
  }

  private void removeRate(Notes.Line key, String earlier) {
    String broker = key.field(1);
    if (!run.cluster().racks().containsKey(Integer.valueOf(broker))) {
      throw new Stop(
          "broker %s is down, and keeps its %s. Run this again when it runs."
              .formatted(broker, RATE));
    }
    run.picture.lookUntil(() -> isOwnRate(key, described(key)));
    Map<String, String> present = described(key);
    String command = run.kafkaConfigs("brokers", broker) + " --delete-config " + RATE;
    if (isOwnRate(key, present)) {
      run.changes.restore(resourceOf(key), RATE, earlier);
      if (!earlier.isEmpty()) {
        run.operator.say(
            "  broker %s has its earlier %s=%s again. If that rate was of work that has ended meanwhile, remove it: %s"
                .formatted(broker, RATE, earlier, command));
      }
    } else if (present.containsKey(RATE) && !earlier.equals(present.get(RATE))) {
      run.operator.say(
          "  broker %s keeps %s=%s, which somebody else has set meanwhile."
              .formatted(broker, RATE, present.get(RATE)));
    }
  }

  /** A rate whose value the broker does not show is taken for the one that a script has set. */
  private boolean isOwnRate(Notes.Line key, Map<String, String> settings) {
    String rate = settings.get(RATE);
    return settings.containsKey(RATE)
        && (rate == null || ownValues(key).map(own -> own.contains(rate)).orElse(true));
  }

  private Map<String, String> described(Notes.Line key) {
    return key.field(0).equals(TOPICS)
        ? run.picture.topics().get(key.field(1)).ownSettings()
        : run.cluster().settingsOfBroker(Integer.parseInt(key.field(1)));
  }

  private static ConfigResource resourceOf(Notes.Line line) {
    return line.field(0).equals(TOPICS)
        ? KafkaCluster.topic(line.field(1))
        : KafkaCluster.broker(Integer.parseInt(line.field(1)));
  }
}
