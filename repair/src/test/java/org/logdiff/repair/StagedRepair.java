package org.logdiff.repair;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.Host.SERVER;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.repair.ModelCluster.Answer;

/**
 * A {@link Site} with its plan, and an operator who runs that plan and answers truthfully. The real
 * program fetches and compares the replicas. An event can happen before any operation.
 */
final class StagedRepair implements AutoCloseable {
  static final String RUN = "run the script";
  static final String SEND = "send records";
  static final String SLEEP = "sleep";
  static final String THROTTLED_RATE = "follower.replication.throttled.rate";
  static final String THROTTLED_REPLICAS = "follower.replication.throttled.replicas";
  static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";

  /** The program looks a few times during a copy. */
  private static final long COPY_MS = 150;

  private static final List<String> TOPICS = List.of("foo", "bar");
  private static final Pattern SAVE = Pattern.compile("(\\d\\.log|\\.jsonl)$");
  private static final Pattern ROW = Pattern.compile("(?m)^(k\\w+),(,[^,]*,(\\w+),0,([\\w-]+),)");

  final Site site;
  final ModelCluster cluster = new ModelCluster();
  final Host host;
  final Map<String, ReplicatedTopic> topics = new LinkedHashMap<>();

  /** The settings that the owners want, which only an event changes. */
  final Map<String, Map<String, String>> wantedSettings = new HashMap<>();

  /** The same for each broker. */
  final Map<String, String> wantedBrokerSettings = new TreeMap<>();

  /** The calls, sends, sleeps and starts of the program so far. */
  final List<String> operations = new ArrayList<>();

  /** The topics that the program has fetched while all their replicas had the truth. */
  final Set<String> seenRight = new HashSet<>();

  /** Gets each operation before the cluster does. */
  Consumer<String> beforeOperation = _ -> {};

  Runnable afterWrittenRecord = () -> {};

  /** The owners of a deleted topic can still answer. */
  private final Map<String, ReplicatedTopic> histories = new HashMap<>();

  private final ProtocolMock brokers;
  private boolean isBetweenOperations;

  StagedRepair(Path directory, int seed) throws IOException {
    site = Site.of(seed);
    host = new Host(directory, cluster);
    brokers = new ProtocolMock(ModelCluster.ID, site.brokers());
    Random random = Site.random(~seed);
    for (Site.Fault fault : site.faults()) {
      String name = TOPICS.get(topics.size());
      ReplicatedTopic topic = new ReplicatedTopic(name, site, fault, cluster, brokers);
      topics.put(name, topic);
      histories.put(name, topic);
      configure(topic);
      topic.writeHistory(fault, random);
    }
    cluster.copyMs = COPY_MS;
    cluster.racks.clear();
    for (int broker : site.brokerIds()) {
      cluster.racks.put(broker, "");
      cluster.ownSettings(broker).putAll(wantedBrokerSettings);
    }
    replicate();
    writePlan(site.isStated());
    connect();
  }

  private void configure(ReplicatedTopic topic) {
    Map<String, String> settings = topic.state.settings;
    settings.put("delete.retention.ms", site.dropsTombstones() ? "1" : "86400000");
    if (site.allowsUncleanElection()) {
      settings.put(UNCLEAN_ELECTION, "true");
    }
    if (site.hasOwnSettings()) {
      settings.put(CompactionPause.MIN_LAG, "1");
      settings.put(THROTTLED_REPLICAS, "0:9");
      wantedBrokerSettings.put(THROTTLED_RATE, "70000000");
    }
    wantedSettings.put(topic.name, new TreeMap<>(settings));
  }

  /** The earlier statements about the past may no longer be true. */
  void planAgain() throws IOException {
    Files.delete(host.file("script"));
    Files.deleteIfExists(host.file("blank"));
    writePlan(false);
  }

  private void writePlan(boolean isStated) {
    List<String> words = new ArrayList<>(List.of("--bootstrap-server", SERVER));
    topics.keySet().forEach(name -> words.add("--topic=" + name));
    words.add("--plan-script=" + host.file("script"));
    words.add("--decision-table=" + host.file("blank"));
    if (isStated) {
      words.addAll(List.of("--away=" + Site.ODD_BROKER, "--no-unclean-election"));
    }
    Answer answer = Answer.ofLogdiff(words, brokers, host.environment);
    assertTrue(Files.exists(host.file("script")), answer.out() + answer.err());
  }

  private void connect() {
    cluster.logdiff = this::logdiff;
    cluster.beforeCall = this::begin;
    cluster.afterMove = this::replicate;
    cluster.whileSleeping = () -> begin(SLEEP);
    cluster.leaders.idOfTopic =
        name -> Optional.ofNullable(topics.get(name)).map(it -> it.state.id);
    cluster.leaders.beforeSend.add(this::beginSend);
    cluster.leaders.afterAppend =
        (name, message) -> {
          Optional.ofNullable(topics.get(name)).ifPresent(topic -> topic.append(message));
          afterWrittenRecord.run();
        };
  }

  private void beginSend() {
    cluster.leaders.beforeSend.add(this::beginSend);
    begin(SEND);
  }

  /** The requests with which the program watches the ISRs during an event are no operations. */
  private void begin(String operation) {
    if (isBetweenOperations) {
      return;
    }
    isBetweenOperations = true;
    try {
      replicate();
      operations.add(operation);
      beforeOperation.accept(operation);
      replicate();
    } finally {
      isBetweenOperations = false;
    }
  }

  private Answer logdiff(List<String> arguments) {
    Map<String, Map<Integer, Long>> before = servedBytes();
    Answer answer = Answer.ofLogdiff(arguments, brokers, host.environment);
    topics.forEach((name, topic) -> {
      if (!topic.log.servedBytes().equals(before.get(name)) && topic.isRight()) {
        seenRight.add(name);
      }
    });
    return answer;
  }

  /** By topic and broker. */
  Map<String, Map<Integer, Long>> servedBytes() {
    Map<String, Map<Integer, Long>> bytes = new HashMap<>();
    topics.forEach((name, topic) -> bytes.put(name, topic.log.servedBytes()));
    return bytes;
  }

  /** Lets the logs follow what has happened to the cluster. */
  void replicate() {
    brokers.setStopped(cluster.stopped);
    topics.values().forEach(ReplicatedTopic::replicate);
  }

  /** A restart takes so long that a program which watches the ISRs gets to see it. */
  void stop(int broker) {
    cluster.kill(broker);
    replicate();
    cluster.tick();
  }

  boolean hasSpare() {
    return !site.replicas().containsAll(site.brokerIds());
  }

  void startBrokers() {
    List.copyOf(cluster.stopped).forEach(cluster::start);
    replicate();
  }

  void delete(ReplicatedTopic topic) {
    topics.remove(topic.name);
    cluster.topics.remove(topic.name);
    brokers.deleteTopic(topic.name);
  }

  /** No batch is compressed, so a backup or a file of saved keys has a value in plain text. */
  List<String> lostValues(ReplicatedTopic topic) {
    List<String> lost = new ArrayList<>(topic.truth.values());
    lost.removeAll(topic.storedValues());
    try (Stream<Path> files = Files.walk(host.file(""))) {
      for (Path file : files.filter(each -> SAVE.matcher(each.toString()).find()).toList()) {
        lost.removeIf(Files.readString(file, ISO_8859_1)::contains);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return lost;
  }

  boolean asksFirst() throws IOException {
    return site.answersLater() && hasQuestion();
  }

  private boolean hasQuestion() throws IOException {
    return Files.exists(host.file("blank"))
        && ROW.matcher(Files.readString(host.file("blank"))).find();
  }

  /**
   * @param answers whether the operator gives the table, if the plan has a question
   */
  Host.Run run(boolean answers) throws IOException {
    begin(RUN);
    List<String> words = new ArrayList<>(List.of("--execute", SERVER));
    if (site.throttles()) {
      words.addFirst("--throttle=50M");
    }
    String typed = site.writesForConsumers() ? "write\n" : "";
    if (answers && hasQuestion()) {
      words.addAll(0, List.of("--decisions", fillTable().toString()));
      typed = "approve\n" + typed;
    }
    Host.Run run = host.run("script", answers ? typed : "", words.toArray(String[]::new));
    replicate();
    return run;
  }

  private Path fillTable() throws IOException {
    String filled =
        ROW.matcher(Files.readString(host.file("blank")))
            .replaceAll(row -> exists(row.group(3), row.group(4)) ? "$1,keep$2" : "$1,delete$2");
    return Files.writeString(host.file("answer"), filled, UTF_8);
  }

  private boolean exists(String topic, String key) {
    return histories.get(topic).exists(key);
  }

  @Override
  public void close() throws IOException {
    brokers.close();
  }
}
