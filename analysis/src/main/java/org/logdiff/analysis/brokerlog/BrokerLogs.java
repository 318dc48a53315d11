package org.logdiff.analysis.brokerlog;

import java.io.IOException;
import java.io.Reader;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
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
  static final String BROKER_SETTINGS = " broker settings";

  /** Of one partition, the latest are used. A partition's ISR changes a few times in a week. */
  public static final int MOST_LINES = 20_000;

  /** Longer lines are cut. The recognised messages have less than 1,000 characters. */
  private static final int MOST_LINE_CHARS = 65_536;

  private static final long QUARTER_HOUR_MS = 900_000;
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

  /** For each node, and under -1 for all: by local time, how far local time is ahead of UTC. */
  private Map<Integer, TreeMap<Long, Long>> zones;

  /** Of the file that is being read. */
  private SettingsList settingsList;

  /** Every partition asks for these lines. */
  private List<LogLine> brokerSettings;

  public BrokerLogs(Store store) {
    this.store = store;
  }

  static String settingsOf(String topic) {
    return topic + " settings";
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
    zones = null;
    brokerSettings = null;
    settingsList = new SettingsList();
    int file = files.size();
    files.add(name);
    folders.add(folder);
    long number = 0;
    long recognised = 0;
    char[] buffer = new char[MOST_LINE_CHARS];
    StringBuilder line = new StringBuilder();
    for (int count = text.read(buffer); count >= 0; count = text.read(buffer)) {
      String piece = new String(buffer, 0, count);
      int from = 0;
      for (int end = piece.indexOf('\n'); end >= 0; end = piece.indexOf('\n', from)) {
        recognised +=
            take(
                file,
                ++number,
                line.isEmpty()
                    ? piece.substring(from, end)
                    : line.append(piece, from, end).toString());
        line.setLength(0);
        from = end + 1;
      }
      if (line.length() < MOST_LINE_CHARS) {
        line.append(piece, from, count);
      }
    }
    return recognised + take(file, ++number, line.toString());
  }

  boolean hasRead(String name) {
    return files.contains(name);
  }

  private int take(int file, long number, String line) throws IOException {
    Optional<Layouts.Found> found = Layouts.read(line).flatMap(settingsList::join);
    if (found.isEmpty()) {
      return 0;
    }
    LogMessage message = found.get().message();
    message
        .node()
        .ifPresent(
            node -> {
              nodeOfFile.merge(file, node, (one, other) -> one.equals(other) ? one : SEVERAL);
              nodeOfFolder.merge(
                  folders.get(file), node, (one, other) -> one.equals(other) ? one : SEVERAL);
            });
    store.add(message.subject(), new Stored(file, number, found.get().time(), message.text(-1)));
    return 1;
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
          .ifPresent(
              partition ->
                  subjects.addAll(
                      List.of(
                          subject,
                          passesOf(subject),
                          settingsOf(partition.topic()),
                          BROKER_SETTINGS)));
    }
    for (String subject : subjects) {
      about(subject).forEach(action);
    }
  }

  private List<LogLine> about(String subject) throws IOException {
    Map<Integer, TreeMap<Long, Long>> known = zones();
    return latest(subject).stream()
        .map(line -> inUtc(line, known))
        .sorted(LogLine.IN_ORDER)
        .toList();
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
      int ofFile =
          nodeOfFile.getOrDefault(line.file, nodeOfFolder.getOrDefault(folders.get(line.file), -1));
      lines.add(
          new LogLine(
              files.get(line.file),
              line.number,
              message.node().orElse(Math.max(-1, ofFile)),
              line.time,
              message));
    }
    return lines;
  }

  private synchronized Map<Integer, TreeMap<Long, Long>> zones() throws IOException {
    if (zones == null) {
      zones = new HashMap<>();
      Set<Long> all = new HashSet<>();
      for (LogLine start : latest(STARTS)) {
        if (start.time() != null && !start.time().hasZone()) {
          long aheadMs =
              Math.round(
                      (double)
                              (start.time().ms()
                                  - start.message().offset("startTimeMs").orElseThrow())
                          / QUARTER_HOUR_MS)
                  * QUARTER_HOUR_MS;
          if (Math.abs(aheadMs) <= ZoneOffset.MAX.getTotalSeconds() * 1000L) {
            zones
                .computeIfAbsent(start.node(), any -> new TreeMap<>())
                .put(start.time().ms(), aheadMs);
            all.add(aheadMs);
          }
        }
      }
      if (all.size() > 1) {
        zones.remove(-1);
      }
    }
    return zones;
  }

  /** By the zone at the broker's last start before the line. */
  private static LogLine inUtc(LogLine line, Map<Integer, TreeMap<Long, Long>> zones) {
    TreeMap<Long, Long> zone = zones.getOrDefault(line.node(), zones.get(-1));
    if (line.time() == null || line.time().hasZone() || zone == null) {
      return line;
    }
    long aheadMs =
        Objects.requireNonNullElse(zone.floorEntry(line.time().ms()), zone.firstEntry()).getValue();
    return new LogLine(
        line.file(),
        line.number(),
        line.node(),
        new LogTime(line.time().ms() - aheadMs, true),
        line.message());
  }
}
