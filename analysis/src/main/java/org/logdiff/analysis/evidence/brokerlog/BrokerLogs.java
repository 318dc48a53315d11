package org.logdiff.analysis.evidence.brokerlog;

import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;

/**
 * The recognised lines of the brokers' text logs, by partition. They are kept in a {@link Store},
 * so memory does not grow with the logs. After the last file is read, several threads may ask.
 */
public final class BrokerLogs {
  static final String STARTS = " starts";
  static final String CLUSTER_IDS = " cluster ids";
  static final String BROKER_SETTINGS = " broker settings";

  /** Of one partition, the latest are used. A partition's ISR changes a few times in a week. */
  public static final int MOST_LINES = 20_000;

  private static final int SEVERAL = -2;

  /**
   * A line as a store keeps it.
   *
   * @param file the index of its file
   * @param time null if the line has none
   */
  public record Stored(int file, long number, LogTime time, String text) {}

  /** Keeps lines under subjects, and returns them in any order. */
  public interface Store {
    void add(String subject, Stored line) throws IOException;

    void forEach(String subject, Consumer<Stored> action) throws IOException;

    Set<String> subjects();
  }

  private final Store store;
  private final List<String> files = new ArrayList<>();
  private final List<String> folders = new ArrayList<>();
  private final Map<Integer, Integer> nodeOfFile = new HashMap<>();
  private final Map<String, Integer> nodeOfFolder = new HashMap<>();
  private final List<NotExamined> notes = new ArrayList<>();

  private final List<FileTimes> times = new ArrayList<>();
  private final TimeZones zones = new TimeZones();
  private final Set<Integer> withStateChanges = new HashSet<>();
  private boolean areZonesSet;

  /** Every partition asks for these lines. */
  private List<LogLine> brokerSettings;

  public BrokerLogs(Store store) {
    this.store = store;
  }

  static String settingsOf(String topic) {
    return topic + " settings";
  }

  static String skipsOf(String partition) {
    return partition + " skips";
  }

  static String truncationsOf(String partition) {
    return partition + " truncations";
  }

  static String deletionsOf(String partition) {
    return partition + " deletions";
  }

  static String passesOf(String partition) {
    return partition + " passes";
  }

  /**
   * Reads one file. If that fails, the lines before the failure are kept.
   *
   * @param folder the files of a folder are taken as one broker's if their lines name no other
   * @return the number of recognised lines
   */
  public long read(String name, String folder, Reader text) throws IOException {
    areZonesSet = false;
    brokerSettings = null;
    int file = files.size();
    files.add(name);
    folders.add(folder);
    times.add(new FileTimes());
    Layouts layouts = new Layouts(found -> take(file, found));
    long recognised = layouts.read(text);
    layouts.complaints().forEach(why -> note("--broker-logs " + name, why));
    if (times.get(file).hasTimesOfReading()) {
      note(
          "--broker-logs " + name,
          "its times were not used, because they contradict the line \"Kafka startTimeMs\". They may be those of a log shipper. Export the lines with the broker's own timestamp");
    }
    return recognised;
  }

  boolean hasRead(String name) {
    return files.contains(name);
  }

  private void take(int file, Layouts.Found found) throws IOException {
    LogMessage message = found.message();
    times.get(file).take(found);
    zones.take(message, found.time());
    if (message.pattern().isStateChange()) {
      withStateChanges.add(message.node().orElseThrow());
    }
    message
        .node()
        .ifPresent(node -> {
          nodeOfFile.merge(file, node, (one, other) -> one.equals(other) ? one : SEVERAL);
          nodeOfFolder.merge(
              folders.get(file), node, (one, other) -> one.equals(other) ? one : SEVERAL);
        });
    store.add(
        message.subject(),
        new Stored(
            file,
            found.number(),
            times.get(file).isCollectedLate(found) ? null : found.time(),
            message.text(-1)));
  }

  /** The brokers of which some line of state-change.log was given, about any partition. */
  public Set<Integer> nodesWithStateChanges() {
    return Collections.unmodifiableSet(withStateChanges);
  }

  /** Whether summer time may have begun or ended between a line and all starts of brokers. */
  public boolean mayBeAnHourOff(LogLine line) {
    return line.time() != null && zones.isInDoubt(line.node(), line.time().ms());
  }

  /** Tells of a file that was not read, or not to its end, or in which nothing was recognised. */
  public void note(String what, String why) {
    notes.add(new NotExamined(null, what, why, false));
  }

  public List<NotExamined> notes() {
    return List.copyOf(notes);
  }

  /** The lines about a partition's leaders, ISRs and replicas, in order. */
  public List<LogLine> states(TopicPartition partition) throws IOException {
    return about(partition.toString());
  }

  /** The lines that show a topic's settings, in order. */
  public List<LogLine> settings(String topic) throws IOException {
    return about(settingsOf(topic));
  }

  /** The lines that show the brokers' log.cleaner.delete.retention.ms, in order. */
  public synchronized List<LogLine> brokerSettings() throws IOException {
    if (brokerSettings == null) {
      brokerSettings = about(BROKER_SETTINGS);
    }
    return brokerSettings;
  }

  /** The first line in which a broker has started in a cluster with none of these ids. */
  public Optional<LogLine> startInOtherCluster(Set<String> clusterIds) throws IOException {
    return about(CLUSTER_IDS).stream()
        .filter(line -> !clusterIds.contains(line.message().text("clusterId").orElseThrow()))
        .findFirst();
  }

  /** The lines in which a coordinator has skipped a marker of a partition, in order. */
  public List<LogLine> skippedMarkers(TopicPartition partition) throws IOException {
    return about(skipsOf(partition.toString()));
  }

  /** The lines in which a follower has truncated a partition below its high watermark, in order. */
  public List<LogLine> truncations(TopicPartition partition) throws IOException {
    return about(truncationsOf(partition.toString()));
  }

  /** The lines in which retention.ms has deleted a segment of a partition, in order. */
  public List<LogLine> deletions(TopicPartition partition) throws IOException {
    return about(deletionsOf(partition.toString()));
  }

  /** The passes of the cleaners over a partition, in order. */
  public List<LogLine> passes(TopicPartition partition) throws IOException {
    return about(passesOf(partition.toString()));
  }

  /** Passes on the lines about some partitions and their topics, one subject at a time. */
  public void forEach(Predicate<TopicPartition> isWanted, Consumer<LogLine> action)
      throws IOException {
    Set<String> subjects = new TreeSet<>();
    for (String subject : store.subjects()) {
      TopicPartition.parse(subject)
          .filter(isWanted)
          .ifPresent(partition ->
              subjects.addAll(
                  List.of(
                      subject,
                      passesOf(subject),
                      deletionsOf(subject),
                      skipsOf(subject),
                      truncationsOf(subject),
                      settingsOf(partition.topic()),
                      BROKER_SETTINGS,
                      CLUSTER_IDS)));
    }
    for (String subject : subjects) {
      about(subject).forEach(action);
    }
  }

  private List<LogLine> about(String subject) throws IOException {
    setZones();
    return latest(subject).stream().sorted(LogLine.IN_ORDER).toList();
  }

  private List<LogLine> latest(String subject) throws IOException {
    PriorityQueue<Stored> latest =
        new PriorityQueue<>(
            Comparator.comparingLong((Stored line) -> line.time == null ? 0 : line.time.ms())
                .thenComparingLong(Stored::number));
    store.forEach(
        subject,
        line -> {
          latest.add(line);
          if (latest.size() > MOST_LINES) {
            latest.remove();
          }
        });
    List<LogLine> lines = new ArrayList<>();
    for (Stored line : latest) {
      LogMessage message = LogMessage.in(line.text).orElseThrow();
      int node = message.node().orElse(nodeOf(line.file));
      LogTime time = zones.inUtc(node, times.get(line.file).believed(line.time));
      lines.add(new LogLine(files.get(line.file), line.number, node, time, message));
    }
    return lines;
  }

  private int nodeOf(int file) {
    return Math.max(
        -1, nodeOfFile.getOrDefault(file, nodeOfFolder.getOrDefault(folders.get(file), -1)));
  }

  private synchronized void setZones() {
    if (!areZonesSet) {
      zones.clearOffsets();
      for (int file = 0; file < files.size(); file++) {
        zones.addOffsets(times.get(file), nodeOf(file));
      }
      areZonesSet = true;
    }
  }
}
