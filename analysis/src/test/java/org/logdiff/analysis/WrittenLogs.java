package org.logdiff.analysis;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.brokerlog.BrokerLogs;
import org.logdiff.analysis.evidence.brokerlog.LinesInMemory;
import org.logdiff.analysis.model.Brokers;
import org.logdiff.analysis.model.ControllerNote;
import org.logdiff.analysis.model.Event;
import org.logdiff.analysis.model.LogEnd;
import org.logdiff.analysis.model.Witnessed;

/**
 * The text logs that the brokers of a life have written, in the words of Kafka 4.4 on KRaft or of
 * Kafka 3.9 on ZooKeeper. {@code BrokerLogsOracleTest} holds these words against real brokers. A
 * seed chooses each broker's time zone and clock error, the rotation, and the holes.
 */
public final class WrittenLogs {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss,SSS").withZone(ZoneOffset.UTC);

  /** Known words, and what another release or distribution might log in their place. */
  private static final List<List<String>> REWORDINGS =
      List.of(
          List.of("entityPath: topics/", "resource TOPIC "),
          List.of(" with new configuration :", ", whose settings are now"),
          List.of("delete.retention.ms -> ", "delete.retention.ms: "),
          List.of(" with properties ", " and its settings "),
          List.of("ISR updated to ", "The ISR is now "),
          List.of(" starts at leader epoch ", " enters leader epoch "),
          List.of("Skipped the become-", "No become-"),
          List.of("was marked as RECOVERING", "has a recovering leader"));

  private record Line(long atMs, String message) {}

  private final boolean isOnZooKeeper;
  private final SplittableRandom random;
  private final Map<Integer, List<Line>> lines = new TreeMap<>();
  private final Map<Integer, Long> zonesMs = new HashMap<>();
  private final Map<Integer, Long> skewsMs = new HashMap<>();
  private final Set<Integer> running = new TreeSet<>();

  /** The leader epoch that each running broker has last acted on. */
  private final Map<Integer, Integer> epochs = new HashMap<>();

  /** The leader that each broker has last acted on. */
  private final Map<Integer, Integer> leaders = new HashMap<>();

  private final Map<String, String> settings = new TreeMap<>();
  private final long brokerRetentionMs;
  private ControllerNote.PartitionState state;
  private int leaderEpoch;
  private int partitionEpoch;

  private final String topic;
  private final String partitionName;

  WrittenLogs(Witnessed life, long seed) {
    topic = life.history().topic();
    partitionName = topic + "-0";
    isOnZooKeeper = life.brokers() == Brokers.V3;
    random = new SplittableRandom(seed);
    settings.put("cleanup.policy", "compact");
    boolean isInFiles = life.history().events().contains(new Event.UsePropertiesFiles());
    brokerRetentionMs = isInFiles ? life.history().config().deleteRetentionMs() : 86_400_000;
    if (!isInFiles) {
      settings.put("delete.retention.ms", "" + life.history().config().deleteRetentionMs());
    }
    for (int i = 0; i < life.controllerNotes().size(); i++) {
      take(life.controllerNotes().get(i), life.logEnds().get(i));
    }
  }

  /** All that the brokers have logged, without times. */
  List<String> messages() {
    return lines.values().stream().flatMap(List::stream).map(Line::message).toList();
  }

  private void take(ControllerNote note, Map<Integer, LogEnd> ends) {
    if (note instanceof ControllerNote.BrokerRegistered broker) {
      epochs.remove(broker.nodeId());
      write(
          broker.nodeId(),
          note,
          "KafkaConfig values: \n\tbroker.id = "
              + broker.nodeId()
              + "\n\tlog.cleaner.delete.retention.ms = "
              + brokerRetentionMs
              + "\n");
      write(broker.nodeId(), note, "Kafka startTimeMs: " + (note.atMs() + skewMs(broker.nodeId())));
    } else if (note instanceof ControllerNote.BrokerFenced broker) {
      if (broker.isFenced()) {
        running.remove(broker.nodeId());
      } else if (running.add(broker.nodeId()) && state != null) {
        if (!isOnZooKeeper) {
          configure(broker.nodeId(), note);
        }
        act(broker.nodeId(), note, ends);
      }
    } else if (note instanceof ControllerNote.TopicConfigured set) {
      settings.put(set.name(), set.value());
      running.stream().filter(any -> state != null).forEach(node -> configure(node, note));
    } else {
      change(note, ends);
    }
  }

  private void change(ControllerNote note, Map<Integer, LogEnd> ends) {
    ControllerNote.PartitionState before = state;
    if (note instanceof ControllerNote.PartitionState next) {
      state = next;
    }
    if (before != null) {
      partitionEpoch++;
      leaderEpoch += state == before || state.leader() != before.leader() ? 1 : 0;
    }
    if (before != null
        && state.leader() == before.leader()
        && state.leader() >= 0
        && state != before
        && (isOnZooKeeper || !before.isr().containsAll(state.isr()))) {
      write(
          state.leader(),
          note,
          "[Partition %s broker=%d] ISR updated to %s  and version updated to %d"
              .formatted(partitionName, state.leader(), commas(state.isr()), partitionEpoch));
    }
    epochs.keySet().retainAll(state.replicas());
    running.forEach(node -> act(node, note, ends));
  }

  private void act(int node, ControllerNote note, Map<Integer, LogEnd> ends) {
    if (!state.replicas().contains(node)) {
      return;
    }
    LogEnd end = ends.getOrDefault(node, new LogEnd(0, 0));
    Integer previous = epochs.put(node, leaderEpoch);
    Integer led = leaders.put(node, state.leader());
    String previousLeader = previous == null ? "None" : "Some(" + led + ")";
    if (previous == null) {
      if (end.offset() == 0) {
        write(
            node,
            note,
            "Created log for partition %s in /data/%s with properties %s"
                .formatted(partitionName, partitionName, settings));
      }
      write(
          node,
          note,
          "[Partition %s broker=%d] Log loaded for partition %s with initial high watermark %d"
              .formatted(partitionName, node, partitionName, end.highWatermark()));
    }
    String broker = "[Broker id=" + node + "] ";
    if (previous != null && previous == leaderEpoch) {
      if (!isOnZooKeeper) {
        write(node, note, broker + unchanged(node, end));
      }
    } else if (state.leader() == node) {
      if (state.isRecovering()) {
        write(
            node,
            note,
            broker
                + "The topic partition "
                + partitionName
                + " was marked as RECOVERING. Marking the topic partition as RECOVERED.");
      }
      write(
          node,
          note,
          broker
              + "Leader %s with topic id None starts at leader epoch %d from offset %d with partition epoch %d, high watermark %d, ISR [%s], adding replicas [%s] and removing replicas [%s] . Previous leader %s and previous leader epoch was %d."
                  .formatted(
                      partitionName,
                      leaderEpoch,
                      end.offset(),
                      partitionEpoch,
                      end.highWatermark(),
                      commas(state.isr()),
                      commas(state.adding()),
                      commas(state.removing()),
                      previousLeader,
                      previous == null ? -1 : previous));
    } else {
      write(
          node,
          note,
          broker
              + "Follower %s starts at leader epoch %d from offset %d with partition epoch %d and high watermark %d. Current leader is %d. Previous leader %s and previous leader epoch was %d."
                  .formatted(
                      partitionName,
                      leaderEpoch,
                      end.offset(),
                      partitionEpoch,
                      end.highWatermark(),
                      state.leader(),
                      isOnZooKeeper ? "Some(" + state.leader() + ")" : previousLeader,
                      isOnZooKeeper ? leaderEpoch : previous == null ? -1 : previous));
      fetch(node, note, end);
    }
  }

  private void fetch(int node, ControllerNote note, LogEnd end) {
    if (state.leader() >= 0) {
      write(
          node,
          note,
          "[ReplicaFetcherManager on broker %d] Added fetcher to broker %d for partitions Map(%s -> InitialFetchState(None,BrokerEndPoint(id=%d, host=kafka:9092),%d,%d))"
              .formatted(
                  node, state.leader(), partitionName, state.leader(), leaderEpoch, end.offset()));
    }
  }

  private String unchanged(int node, LogEnd end) {
    boolean leads = state.leader() == node;
    return "Skipped the become-%s state change for %s with topic id None, partition registration PartitionRegistration(replicas=%s, directories=[], isr=%s, removingReplicas=%s, addingReplicas=%s, elr=[], lastKnownElr=[], leader=%d, leaderRecoveryState=%s, leaderEpoch=%d, partitionEpoch=%d) and isNew=false since it is already %s with leader epoch %d."
            .formatted(
                leads ? "leader" : "follower",
                partitionName,
                state.replicas(),
                state.isr(),
                state.removing(),
                state.adding(),
                state.leader(),
                state.isRecovering() ? "RECOVERING" : "RECOVERED",
                leaderEpoch,
                partitionEpoch,
                leads ? "the leader" : "a follower",
                leaderEpoch)
        + (leads
            ? " Current high watermark "
                + end.highWatermark()
                + ", ISR ["
                + commas(state.isr())
                + "]."
            : "");
  }

  private void configure(int node, ControllerNote note) {
    String all =
        settings.entrySet().stream()
            .map(each -> each.getKey() + " -> " + each.getValue())
            .collect(Collectors.joining(", "));

    write(
        node,
        note,
        isOnZooKeeper
            ? "Processing override for entityPath: topics/"
                + topic
                + " with config: HashMap("
                + all
                + ")"
            : "[DynamicConfigPublisher broker id="
                + node
                + "] Updating topic "
                + topic
                + " with new configuration : "
                + all);
  }

  private static String commas(List<Integer> nodes) {
    return nodes.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  private long skewMs(int node) {
    return skewsMs.computeIfAbsent(
        node, any -> random.nextInt(3) == 0 ? random.nextLong(-600_000, 600_000) : 0);
  }

  private void write(int node, ControllerNote note, String message) {
    lines.computeIfAbsent(node, any -> new ArrayList<>()).add(new Line(note.atMs(), message));
  }

  /** Each broker's log is rotated into several files. */
  Map<String, String> whole() {
    return files((node, line) -> true);
  }

  /** As a log store with a limited retention leaves them. */
  Map<String, String> since(long fromMs) {
    return files((node, line) -> line.atMs >= fromMs);
  }

  Map<String, String> withoutStateChanges() {
    return files((node, line) -> !line.message.startsWith("[Broker id="));
  }

  /** As after an upgrade at some time, to a release that has reworded some messages. */
  Map<String, String> inUnknownWords() {
    List<Long> times =
        lines.values().stream().flatMap(List::stream).map(Line::atMs).sorted().toList();
    long fromMs = times.get(random.nextInt(times.size()));
    for (List<String> words : REWORDINGS) {
      if (random.nextBoolean()) {
        for (List<Line> own : lines.values()) {
          own.replaceAll(line ->
              line.atMs < fromMs
                  ? line
                  : new Line(line.atMs, line.message.replace(words.get(0), words.get(1))));
        }
      }
    }
    return whole();
  }

  /** Of the brokers and the controller. */
  Set<Long> clocksAheadMs() {
    Set<Long> all = new TreeSet<>(skewsMs.values());
    all.add(0L);
    return all;
  }

  /** As rotation, a lost pod or an outage of the log store leaves them. */
  Map<String, String> withHoles() {
    List<Long> times =
        lines.values().stream().flatMap(List::stream).map(Line::atMs).sorted().toList();
    BiPredicate<Integer, Line> isKept = (node, line) -> true;
    for (int holes = 1 + random.nextInt(3); holes > 0; holes--) {
      int only = random.nextBoolean() ? -1 : 1 + random.nextInt(lines.size());
      int kind = random.nextInt(5);
      int first = kind == 0 || kind == 1 ? 0 : random.nextInt(times.size());
      int last =
          (kind == 0 && only > 0) || kind == 2
              ? times.size() - 1
              : random.nextInt(first, times.size());
      long salt = random.nextLong();
      isKept =
          isKept.and((node, line) ->
              (only > 0 && node != only)
                  || line.atMs < times.get(first)
                  || line.atMs > times.get(last)
                  || (kind == 3 && new SplittableRandom(salt + line.hashCode()).nextBoolean()));
    }
    return files(isKept);
  }

  /** Reads files, given by their paths. */
  public static BrokerLogs read(Map<String, String> files) {
    BrokerLogs logs = new BrokerLogs(new LinesInMemory());
    try {
      for (Map.Entry<String, String> file : files.entrySet()) {
        logs.read(
            file.getKey(),
            file.getKey().replaceFirst("[^/]*$", ""),
            new StringReader(file.getValue()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return logs;
  }

  private Map<String, String> files(BiPredicate<Integer, Line> isKept) {
    Map<String, String> logs = new TreeMap<>();
    lines.forEach((node, own) -> {
      long aheadMs =
          skewMs(node) + zonesMs.computeIfAbsent(node, any -> random.nextInt(-16, 20) * 1_800_000L);
      for (int from = 0, file = 0; from < own.size(); file++) {
        int until = Math.min(own.size(), from + 1 + random.nextInt(20));
        String text =
            own.subList(from, until).stream()
                .filter(line -> isKept.test(node, line))
                .map(line ->
                    "["
                        + TIME.format(Instant.ofEpochMilli(line.atMs + aheadMs))
                        + "] INFO "
                        + line.message
                        + " (state.change.logger)\n")
                .collect(Collectors.joining());
        logs.put("kafka%d/server.log.%03d".formatted(node, file), text);
        from = until;
      }
    });
    return logs;
  }
}
