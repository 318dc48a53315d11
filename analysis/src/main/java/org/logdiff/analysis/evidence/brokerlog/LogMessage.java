package org.logdiff.analysis.evidence.brokerlog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The recognised part of a line, and its fields. */
public final class LogMessage {
  private static final Pattern RETENTION =
      Pattern.compile("(?:^|[ {(,])delete\\.retention\\.ms(?:=| -> )\"?(\\d{1,18}+)(?!\\w|\\.\\d)");
  private static final Pattern WHOLE_MAP =
      Pattern.compile(" ?(?:\\{[^}]*+\\}|\\w*Map\\([^()]*+\\))");
  private static final Pattern BROKER_ID = Pattern.compile("brokerId=(\\d{1,9})");
  private static final Pattern NUMBER = Pattern.compile("(\\d{1,9})");
  private static final Pattern FIELD = Pattern.compile("(\\w+)=(\\[[^\\]]*\\]|-?\\w{1,18})");
  private static final List<String> RARELY_SET = List.of("preallocate", "segment.jitter.ms");
  private static final Pattern NEXT_PARTITION = Pattern.compile("(?<=\\d\\)), ");
  private static final List<LinePattern> PATTERNS = List.of(LinePattern.values());

  private final LinePattern pattern;
  private final int start;
  private final String matched;

  /** The pattern's named groups, and the fields of the partition's state. */
  private final Map<String, String> fields = new HashMap<>();

  private LogMessage(LinePattern pattern, Matcher match) {
    this.pattern = pattern;
    start = match.start();
    matched = match.group();
    pattern.groups().forEach(name -> fields.put(name, match.group(name)));
    for (Matcher field = FIELD.matcher(text("fields").orElse("")); field.find(); ) {
      fields.putIfAbsent(
          field.group(1).equals("addingReplicas") ? "adding" : field.group(1), field.group(2));
    }
  }

  /** Whether a line is worth a closer look. */
  static boolean mayBeIn(String line) {
    for (LinePattern pattern : PATTERNS) {
      if (line.contains(pattern.marker())) {
        return true;
      }
    }
    return UnknownWording.mayBeIn(line);
  }

  public static Optional<LogMessage> in(String line) {
    for (LinePattern pattern : PATTERNS) {
      if (line.contains(pattern.marker())) {
        Matcher match = pattern.matcher(line);
        if (match.find()) {
          return Optional.of(new LogMessage(pattern, match));
        }
      }
    }
    return Optional.empty();
  }

  /** One message for each partition that the line is about. */
  static List<LogMessage> allIn(String line) {
    Optional<LogMessage> first = in(line);
    if (first.isPresent() && first.get().pattern == LinePattern.MARKER_SKIPPED) {
      LogMessage all = first.get();
      Stream<LogMessage> others =
          Stream.of(all.fields.get("others").split(", "))
              .flatMap(partition -> in(all.skipOf(partition, -1)).stream());
      return Stream.concat(first.stream(), others).toList();
    }
    if (first.isEmpty() || first.get().pattern != LinePattern.FETCHER_ADDED) {
      return first.stream().toList();
    }
    String prefix = first.get().fetcherPrefix();
    return Stream.concat(
            first.stream(),
            NEXT_PARTITION
                .splitAsStream(line.substring(first.get().start))
                .skip(1)
                .flatMap(partition -> in(prefix + partition).stream()))
        .toList();
  }

  private String skipOf(String partition, int orNode) {
    int known = node().orElse(orNode);
    return (known < 0 ? "" : "[Transaction Marker Channel Manager " + known + "]: Couldn't ")
        + pattern.marker()
        + "Set("
        + partition
        + ")";
  }

  private String fetcherPrefix() {
    return "[ReplicaFetcherManager on broker "
        + fields.get("node")
        + "] Added fetcher to broker "
        + fields.get("leader")
        + " for partitions Map(";
  }

  public LinePattern pattern() {
    return pattern;
  }

  int start() {
    return start;
  }

  /**
   * All that may be kept of the line; {@link #in} reads it as the same message. Of a topic's
   * settings, only delete.retention.ms is kept.
   *
   * @param node the broker that logged it, for messages that name none; negative if it is unknown
   */
  public String text(int node) {
    if (pattern == LinePattern.MARKER_SKIPPED) {
      return skipOf(fields.get("partition"), node);
    }
    if (pattern == LinePattern.FETCHER_ADDED) { // without the leader's address
      return fetcherPrefix()
          + fields.get("partition")
          + " -> InitialFetchState("
          + text("topicId").orElse("None")
          + ",BrokerEndPoint(),"
          + fields.get("leaderEpoch")
          + ","
          + fields.get("offset")
          + "))";
    }
    int known = node().orElse(node);
    if (pattern == LinePattern.BROKER_RETENTION) {
      return (known < 0 ? "" : "[Broker id=" + known + "] ")
          + pattern.marker()
          + fields.get("retentionMs");
    }
    if (pattern == LinePattern.SEGMENT_EXPIRED) {
      return (known < 0 ? "" : "[Broker id=" + known + "] ")
          + "[Log partition=%s] Deleting segment LogSegment(baseOffset=%s) due to retention time %sms breach"
              .formatted(fields.get("partition"), fields.get("offset"), fields.get("retentionMs"));
    }
    if (fields.containsKey("settings")) {
      return (known < 0 ? "" : "[Broker id=" + known + "] ")
          + "Updating topic "
          + fields.get("topic")
          + " with new configuration :"
          + (deleteRetentionMs().isPresent()
              ? " delete.retention.ms -> " + deleteRetentionMs().getAsLong()
              : "")
          + (listsBrokerDefaults() ? ", " + String.join(", ", RARELY_SET) : "");
    }
    return (node().isEmpty() && known >= 0 ? "[Broker id=" + known + "] " : "") + matched;
  }

  /** The key under which {@link BrokerLogs} keeps it. */
  String subject() {
    if (pattern == LinePattern.TRUNCATED_COMMITTED) {
      return BrokerLogs.truncationsOf(fields.get("partition"));
    }
    if (pattern == LinePattern.SEGMENT_EXPIRED) {
      return BrokerLogs.deletionsOf(fields.get("partition"));
    }
    if (pattern == LinePattern.MARKER_SKIPPED) {
      return BrokerLogs.skipsOf(fields.get("partition"));
    }
    if (pattern == LinePattern.BROKER_RETENTION || pattern == LinePattern.UNREAD_BROKER_RETENTION) {
      return BrokerLogs.BROKER_SETTINGS;
    }
    if (fields.containsKey("clusterId")) {
      return BrokerLogs.CLUSTER_IDS;
    }
    return fields.containsKey("topic")
        ? BrokerLogs.settingsOf(fields.get("topic"))
        : pattern == LinePattern.CLEANER_PASS
            ? BrokerLogs.passesOf(fields.get("partition"))
            : text("partition").orElse(BrokerLogs.STARTS);
  }

  public OptionalInt node() {
    return integer("node");
  }

  public Optional<String> text(String name) {
    return Optional.ofNullable(fields.get(name));
  }

  public OptionalInt integer(String name) {
    OptionalLong number = offset(name);
    return number.isPresent() && number.getAsLong() == (int) number.getAsLong()
        ? OptionalInt.of((int) number.getAsLong())
        : OptionalInt.empty();
  }

  public OptionalLong offset(String name) {
    String text = fields.get(name);
    try {
      return text == null ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text));
    } catch (NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  /** A list of node ids, in ascending order. */
  public Optional<List<Integer>> nodes(String name) {
    return text(name)
        .map(list ->
            (list.contains("brokerId") ? BROKER_ID : NUMBER)
                .matcher(list)
                .results()
                .map(id -> Integer.valueOf(id.group(1)))
                .sorted()
                .toList());
  }

  /**
   * Whether a list of a topic's settings also has the values that the topic takes from the broker,
   * as when Kafka 2.8 creates a log.
   */
  public boolean listsBrokerDefaults() {
    return text("settings").filter(all -> RARELY_SET.stream().allMatch(all::contains)).isPresent();
  }

  /**
   * Whether a list of a topic's settings may set delete.retention.ms in a way that cannot be read:
   * in another notation, or after the place where the line was cut off.
   */
  boolean hasUnreadableSettings() {
    String settings = fields.get("settings");
    if (settings == null || deleteRetentionMs().isPresent()) {
      return false;
    }
    return settings.contains("delete.retention.ms")
        || (pattern == LinePattern.LOG_CREATED && !settings.contains("}"))
        || (pattern == LinePattern.TOPIC_OVERRIDDEN && !WHOLE_MAP.matcher(settings).lookingAt());
  }

  /** Whether it stands for a line in unknown words. */
  public boolean isUnread() {
    return pattern.marker().equals(UnknownWording.MARKER);
  }

  /** Empty if the topic does not set it. */
  public OptionalLong deleteRetentionMs() {
    // Most lists of settings lack it, and a plain search shows that much faster.
    String settings =
        text("settings").filter(all -> all.contains("delete.retention.ms")).orElse("");
    return RETENTION
        .matcher(settings)
        .results()
        .mapToLong(value -> Long.parseLong(value.group(1)))
        .min();
  }
}
