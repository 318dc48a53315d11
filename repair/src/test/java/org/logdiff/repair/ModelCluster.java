package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.logdiff.analysis.evidence.config.FetchFit;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.console.Console;
import org.logdiff.format.Bytes;
import org.logdiff.live.ClientSettings;
import org.logdiff.repair.cluster.Cluster;
import org.logdiff.repair.cluster.ClusterFailure;
import org.logdiff.repair.cluster.PartitionState;
import org.logdiff.repair.cluster.TopicState;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Outside;
import org.logdiff.repair.writer.Leaders;
import org.logdiff.repair.writer.ModelLeaders;

/**
 * Brokers 1, 2 and 3, or more if a test adds them, with kubectl and a clock that only sleeping
 * moves. The writer is the real one, on logs in memory. The drills hold the same requests against
 * real brokers.
 */
final class ModelCluster implements Outside, Cluster {
  static final String ID = "O3IgtqWmTB2ivtQPBCpRkw";

  /** The status of an answer that the cluster would give again. */
  static final int REFUSED = 9;

  final Map<String, Topic> topics = new TreeMap<>();

  /** Those of broker 2. */
  final Map<String, String> brokerSettings = new TreeMap<>();

  /** The brokers, each with its rack. */
  final Map<Integer, String> racks = new TreeMap<>(Map.of(1, "", 2, "", 3, ""));

  final Set<Integer> cordoned = new HashSet<>();
  final Map<Integer, Long> usableBytes = new HashMap<>();

  /** How long a new replica needs to reach the ISR. Meanwhile its reassignment is under way. */
  long copyMs;

  /** A test takes these brokers out of the ISRs itself. */
  final Set<Integer> stopped = new HashSet<>();

  /** As in "ALTER -" and "READ foo". */
  final Set<String> denied = new HashSet<>();

  /** Each call, and each call that has changed something. */
  final List<String> calls = new ArrayList<>();

  final List<String> changes = new ArrayList<>();

  /** By the number of changes after which it happens. */
  final Map<Integer, Runnable> events = new HashMap<>();

  /** These three are by a regular expression that is found in the call. Edits are for logdiff. */
  final Map<String, UnaryOperator<Answer>> edits = new HashMap<>();

  final Map<String, Answer> refusals = new HashMap<>();
  final Map<String, Answer> refusedOnce = new HashMap<>();

  /** The keys that only broker 2 has in a backup, unless a test answers for logdiff itself. */
  final List<Bytes> lostDeletions = new ArrayList<>(List.of(Bytes.ofUtf8("K")));

  final ModelLeaders leaders = new ModelLeaders();

  /** Answers the calls of logdiff, by their arguments. */
  Function<List<String>, Answer> logdiff = this::collectOrAgree;

  /** How a broker describes each partition. */
  UnaryOperator<PartitionState> shown = UnaryOperator.identity();

  UnaryOperator<LogDirs> shownLogDirs = UnaryOperator.identity();
  Consumer<String> beforeCall = _ -> {};
  Runnable afterMove = () -> {};
  Runnable whileSleeping = () -> {};
  String id = ID;
  String annotation = "";
  String managed = "";
  String conditionReason = "";
  OptionalLong firstOpenOffset = OptionalLong.empty();

  /** The number of the call at which the program dies, before or after the cluster has got it. */
  int killAtCall = -1;

  boolean isKilledAfterCall;

  /** If there is one, it draws which descriptions come from a broker that lacks the last change. */
  Random lag;

  private final Map<Integer, Map<String, String>> ownSettings =
      new TreeMap<>(Map.of(2, brokerSettings));
  private Map<String, TopicState> beforeChange = Map.of();
  private long changedAtMs = Long.MIN_VALUE;
  private long nowMs;
  private boolean wasKilled;
  private Runnable watcher = () -> {};
  private boolean isTicking;

  /** A topic, whose partitions are all alike. */
  static final class Topic {
    final Map<String, String> settings =
        new TreeMap<>(Map.of("cleanup.policy", "compact", "min.insync.replicas", "2"));

    /** The leader at each time that a replica was added. */
    final List<Integer> copiedLeaders = new ArrayList<>();

    List<Integer> replicas = List.of(2, 1, 3);
    Set<Integer> isr = new TreeSet<>(replicas);
    int leader = 2;
    int partitions = 1;
    String id;
    long bytes = 1024;
    long largestSegmentBytes = 1024;
    List<Integer> elr = List.of();
    List<Integer> adding = List.of();
    List<Integer> removing = List.of();

    /** The fewest replicas that any reassignment has left, without those that were being added. */
    int fewestReplicas = Integer.MAX_VALUE;

    private long copiedAtMs;

    boolean hasLeader() {
      return leader != PartitionState.NO_LEADER;
    }

    boolean isBeingReassigned() {
      return !adding.isEmpty() || !removing.isEmpty();
    }

    Topic(String name) {
      id = "id-of-" + name;
    }
  }

  record Answer(int status, String out, String err) {
    static Answer of(String out) {
      return new Answer(0, out, "");
    }

    static Answer failed(String err) {
      return new Answer(1, "", err + "\n");
    }

    /** The real program's, where the model's address stands for that of a mock. */
    static Answer ofLogdiff(
        List<String> arguments, ProtocolMock brokers, Map<String, String> environment) {
      TestConsole test = new TestConsole(false, environment);
      String[] forMock =
          arguments.stream()
              .map(word -> word.replace(Host.SERVER, brokers.address()))
              .toArray(String[]::new);
      return new Answer(Program.run(test.console, forMock), test.out(), test.err());
    }
  }

  ModelCluster() {
    leaders.mayWrite = topic -> !denied.contains("WRITE " + topic);
  }

  Topic topic(String name) {
    return topics.computeIfAbsent(name, Topic::new);
  }

  /** Lets the log of a mock follow the reassignments and elections of a topic. */
  void mirror(String name, ProtocolMock.Partition log) {
    Runnable others = afterMove;
    afterMove =
        () -> {
          others.run();
          log.reassign(topic(name).replicas);
          log.elect(topic(name).leader);
        };
  }

  /** All that a repair must leave as it was. */
  String state() {
    return topics.values().stream()
            .map(each -> List.of(each.leader, each.replicas, each.isr, each.settings))
            .toList()
        + " "
        + Lists.those(ownSettings.entrySet(), each -> !each.getValue().isEmpty())
        + annotation;
  }

  /** Whether the last run was killed. */
  boolean takeKill() {
    boolean was = wasKilled;
    wasKilled = false;
    return was;
  }

  void kill(int broker) {
    stopped.add(broker);
    for (Topic topic : topics.values()) {
      if (topic.isr.remove(broker) && topic.isr.isEmpty()) {
        topic.elr = List.of(broker);
      }
      if (topic.leader == broker) {
        elect(topic);
      }
    }
  }

  /** As PartitionChangeBuilder.electAnyLeader: from the ISR, from the ELR, and then uncleanly. */
  private void elect(Topic topic) {
    List<Integer> running = Lists.except(topic.replicas, stopped);
    boolean mayBeUnclean = "true".equals(topic.settings.get("unclean.leader.election.enable"));
    topic.leader =
        Stream.of(topic.isr, topic.elr, mayBeUnclean ? running : List.of())
            .flatMap(electable -> running.stream().filter(electable::contains))
            .findFirst()
            .orElse(PartitionState.NO_LEADER);
    if (topic.hasLeader() && topic.isr.add(topic.leader)) {
      topic.elr = List.of();
    }
  }

  void start(int broker) {
    stopped.remove(broker);
    topics.values().stream().filter(topic -> !topic.hasLeader()).forEach(this::elect);
    topics.values().stream()
        .filter(topic -> topic.replicas.contains(broker) && !topic.adding.contains(broker))
        .filter(Topic::hasLeader)
        .forEach(topic -> topic.isr.add(broker));
    topics.values().forEach(this::catchUp);
  }

  /** Notes a call, and returns what a test has put in place of its answer. */
  private Optional<Answer> begin(String call) {
    beforeCall.accept(call);
    calls.add(call);
    if (!isKilledAfterCall) {
      dieIfDue();
    }
    Predicate<String> isFound = pattern -> Pattern.compile(pattern).matcher(call).find();
    return refusedOnce.keySet().stream()
        .filter(isFound)
        .findAny()
        .map(refusedOnce::remove)
        .or(() -> refusals.keySet().stream().filter(isFound).findAny().map(refusals::get));
  }

  private void dieIfDue() {
    if (calls.size() == killAtCall) {
      killProgram();
    }
  }

  void killProgram() {
    wasKilled = true;
    throw new UnknownError("killed");
  }

  private void request(String call) {
    begin(call)
        .ifPresent(answer -> {
          throw new ClusterFailure(answer.err().strip(), answer.status() == REFUSED);
        });
  }

  private void change(String what, Runnable change) {
    beforeChange = present(topics.keySet());
    changedAtMs = nowMs;
    change.run();
    changes.add(what);
    Optional.ofNullable(events.remove(changes.size())).ifPresent(Runnable::run);
    dieIfDue();
  }

  @Override
  public Cluster connect(ClientSettings settings, Duration patience) {
    request("connect " + settings.properties());
    return this;
  }

  @Override
  public String id() {
    return id;
  }

  @Override
  public Set<AclOperation> allowed() {
    return allowedOn("-");
  }

  private Set<AclOperation> allowedOn(String name) {
    return Stream.of(AclOperation.values())
        .filter(each -> !denied.contains(each + " " + name))
        .collect(Collectors.toSet());
  }

  @Override
  public Map<String, TopicState> describe(Collection<String> names) {
    if (isTicking) {
      return present(names);
    }
    request("describe " + names);
    Map<String, TopicState> states = present(names);
    if (lag != null && nowMs < changedAtMs + 300 && lag.nextBoolean()) {
      states.replaceAll(beforeChange::getOrDefault);
    }
    return states;
  }

  private Map<String, TopicState> present(Collection<String> names) {
    Map<String, TopicState> states = new LinkedHashMap<>();
    for (String name : names) {
      Topic topic = topics.get(name);
      if (topic != null && allowedOn(name).contains(AclOperation.DESCRIBE)) {
        Map<TopicPartition, PartitionState> partitions = new LinkedHashMap<>();
        for (int i = 0; i < topic.partitions; i++) {
          partitions.put(
              new TopicPartition(name, i),
              shown.apply(
                  new PartitionState(
                      topic.leader,
                      topic.replicas,
                      List.copyOf(topic.isr),
                      topic.elr,
                      topic.isBeingReassigned())));
        }
        Map<String, String> settings = Map.copyOf(topic.settings);
        states.put(name, new TopicState(topic.id, partitions, settings, settings, allowedOn(name)));
      }
    }
    return states;
  }

  @Override
  public boolean isDeleted(String topic) {
    request("exists " + topic);
    return !topics.containsKey(topic) && allowedOn(topic).contains(AclOperation.DESCRIBE);
  }

  @Override
  public Map<Integer, String> racks() {
    request("brokers");
    Map<Integer, String> running = new TreeMap<>(racks);
    running.keySet().removeAll(stopped);
    return running;
  }

  @Override
  public Set<Integer> fencedBrokers() {
    request("fenced brokers");
    return Set.copyOf(stopped);
  }

  @Override
  public long fetchMaxBytes(int broker) {
    return FetchFit.DEFAULT_FETCH_MAX_BYTES;
  }

  @Override
  public boolean hasUnfitFetch(int broker, TopicPartition partition, FetchFit fit) {
    request("fetch " + partition);
    return fit.failsOn(existing(partition.topic()).largestSegmentBytes);
  }

  private Topic existing(String name) {
    return Optional.ofNullable(topics.get(name))
        .orElseThrow(() -> new ClusterFailure("there is no topic " + name + ".", false));
  }

  Map<String, String> ownSettings(int broker) {
    return ownSettings.computeIfAbsent(broker, _ -> new TreeMap<>());
  }

  @Override
  public Map<String, String> settingsOfBroker(int broker) {
    request("settings " + broker);
    return new HashMap<>(ownSettings(broker));
  }

  @Override
  public void configure(
      ConfigResource resource, Map<String, String> set, Collection<String> removed) {
    request("configure " + resource.name());
    Map<String, String> settings =
        resource.type() == ConfigResource.Type.TOPIC
            ? existing(resource.name()).settings
            : ownSettings(Integer.parseInt(resource.name()));
    change(
        "configure " + resource.name(),
        () -> {
          settings.putAll(set);
          removed.forEach(settings::remove);
        });
  }

  @Override
  public void reassign(Map<TopicPartition, List<Integer>> lists) {
    String call =
        lists.values().stream().map(Lists::ids).collect(Collectors.joining(" ", "reassign ", ""));
    request(call);
    lists.keySet().forEach(partition -> existing(partition.topic()));
    if (lists.values().stream().flatMap(List::stream).anyMatch(cordoned::contains)) {
      throw new ClusterFailure("all its log directories are cordoned. Run this again.", false);
    }
    change(
        call,
        () -> {
          lists.forEach((partition, replicas) -> assign(topics.get(partition.topic()), replicas));
          afterMove.run();
        });
  }

  /** As ReplicationControlManager.changePartitionReassignment does. */
  private void assign(Topic topic, List<Integer> replicas) {
    topic.adding = Lists.except(replicas, topic.replicas);
    topic.removing = Lists.except(topic.replicas, replicas);
    topic.replicas = Stream.concat(replicas.stream(), topic.removing.stream()).toList();
    topic.adding.forEach(_ -> topic.copiedLeaders.add(topic.leader));
    topic.copiedAtMs = nowMs + copyMs;
    catchUp(topic);
  }

  /** Kafka takes replicas away once the new ones are in the ISR. */
  private void catchUp(Topic topic) {
    if (nowMs >= topic.copiedAtMs && topic.hasLeader()) {
      topic.isr.addAll(Lists.except(topic.adding, stopped));
    }
    if (topic.isBeingReassigned() && topic.isr.containsAll(topic.adding)) {
      settle(topic, topic.removing);
    }
  }

  private void settle(Topic topic, List<Integer> dropped) {
    topic.replicas = Lists.except(topic.replicas, dropped);
    topic.isr.retainAll(topic.replicas);
    topic.adding = List.of();
    topic.removing = List.of();
    topic.fewestReplicas = Math.min(topic.fewestReplicas, topic.replicas.size());
    if (dropped.contains(topic.leader)) {
      elect(topic);
    }
  }

  @Override
  public void cancelReassignments(Set<TopicPartition> partitions) {
    request("cancel");
    List<Topic> moving = partitions.stream().map(each -> existing(each.topic())).toList();
    change("cancel", () -> moving.forEach(topic -> settle(topic, topic.adding)));
  }

  @Override
  public void electPreferredLeaders(Set<TopicPartition> partitions) {
    request("elect");
    List<Topic> elected = partitions.stream().map(each -> existing(each.topic())).toList();
    if (elected.stream().anyMatch(topic -> stopped.contains(topic.replicas.getFirst()))) {
      throw new ClusterFailure("the preferred leader is not available.", false);
    }
    change(
        "elect",
        () -> {
          elected.forEach(topic -> topic.leader = topic.replicas.getFirst());
          afterMove.run();
        });
  }

  @Override
  public Optional<LogDirs> logDirs(int broker) {
    if (begin("log-dirs " + broker).isPresent() || stopped.contains(broker)) {
      return Optional.empty();
    }
    Map<TopicPartition, Long> sizes = new HashMap<>();
    topics.forEach((name, topic) -> {
      if (topic.replicas.contains(broker)) {
        sizes.put(new TopicPartition(name, 0), topic.bytes);
      }
    });
    OptionalLong usable = OptionalLong.of(usableBytes.getOrDefault(broker, 1L << 30));
    return Optional.of(
        shownLogDirs.apply(new LogDirs(sizes, false, cordoned.contains(broker), usable)));
  }

  @Override
  public OptionalLong firstOpenOffset(TopicPartition partition) {
    request("producers " + partition);
    return firstOpenOffset;
  }

  @Override
  public Leaders leaders() {
    request("leaders");
    return leaders;
  }

  /** The topic foo has the KafkaTopic "resource", and another cluster has a topic of that name. */
  @Override
  public Output kubectl(List<String> words) {
    begin("kubectl " + String.join(" ", words));
    if (words.contains("get")) {
      return new Output(
          0,
          """
          {"items": [{"metadata": {"name": "foo"}, "status": {"topicId": "id-of-another"}},
            {"metadata": {"name": "resource", "annotations": {"strimzi.io/pause-reconciliation": "%s", "strimzi.io/managed": "%s"}},
             "spec": {"topicName": "foo"}, "status": {"topicId": "id-of-foo", "conditions": [{"reason": "%s"}]}}]}\
          """
              .formatted(annotation, managed, conditionReason),
          "");
    }
    if (words.contains("wait")) {
      return (managed + conditionReason).isEmpty()
          ? new Output(0, "", "")
          : new Output(1, "", "error: timed out waiting for the condition on kafkatopics/resource");
    }
    String last = words.getLast();
    change(
        "annotate " + words.get(words.size() - 2).replaceAll(".*/", ""),
        () -> annotation = last.endsWith("-") ? "" : last.substring(last.indexOf('=') + 1));
    return new Output(0, "", "");
  }

  @Override
  public int logdiff(Console console, List<String> arguments) {
    String call = "logdiff " + String.join(" ", arguments);
    Answer answer = begin(call).orElseGet(() -> answerOfLogdiff(call, arguments));
    console.out().print(answer.out());
    console.out().flush();
    answer.err().lines().forEach(console::advise);
    nowMs += 1_000;
    return answer.status();
  }

  private Answer answerOfLogdiff(String call, List<String> arguments) {
    if (arguments.contains("--plan-script")) {
      Path next = Path.of(arguments.get(arguments.indexOf("--plan-script") + 1));
      assertDoesNotThrow(() -> Files.writeString(next, "the next round"));
    }
    Answer answer = logdiff.apply(arguments);
    for (Map.Entry<String, UnaryOperator<Answer>> edit : edits.entrySet()) {
      if (Pattern.compile(edit.getKey()).matcher(call).find()) {
        answer = edit.getValue().apply(answer);
      }
    }
    return answer;
  }

  /**
   * Makes a real backup of {@link #lostDeletions}, which a rebuild removes. Every other command
   * finds nothing.
   */
  private Answer collectOrAgree(List<String> arguments) {
    if (!arguments.getFirst().equals("collect")) {
      return Answer.of("");
    }
    try (ProtocolMock brokers = new ProtocolMock(ID, 3)) {
      for (String name : topics.keySet()) {
        ProtocolMock.Partition log = brokers.createTopic(name, 1).partitions().getFirst();
        log.append("first", "kept");
        for (Bytes key : lostDeletions) {
          if (topics.get(name).copiedLeaders.isEmpty()) {
            log.append(key.toArray(), "deleted", 2);
          } else {
            log.skipOffset();
          }
        }
        lostDeletions.forEach(_ -> log.skipOffset());
        log.append("last", "kept");
      }
      return Answer.ofLogdiff(arguments, brokers, Map.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Closeable watch(Runnable look) {
    watcher = look;
    return () -> watcher = () -> {};
  }

  /** Lets the program's background watch have its turn, which counts as no call. */
  void tick() {
    isTicking = true;
    try {
      watcher.run();
    } finally {
      isTicking = false;
    }
  }

  @Override
  public long elapsedMs() {
    return nowMs;
  }

  @Override
  public void sleep(long ms) {
    nowMs += ms;
    topics.values().forEach(this::catchUp);
    whileSleeping.run();
  }

  @Override
  public void close() {}
}
