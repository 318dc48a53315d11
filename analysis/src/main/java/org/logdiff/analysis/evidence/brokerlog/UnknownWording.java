package org.logdiff.analysis.evidence.brokerlog;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.format.TopicPartition;

/**
 * Finds the lines that may report a change of a setting, a leader or an ISR in words that no {@link
 * LinePattern} has. Such a line makes that fact unknown. Since its grammar is unknown, each of its
 * words may be the topic or the partition that it is about. Loggers and messages are those of Kafka
 * 2.8 to 4.4.
 *
 * <p>A setting stays unknown until the settings are listed again, unless the operator states it.
 * Such a line after the last state is a gap that the replica's own files cannot clear. Before the
 * last state, the partition epochs show the gap.
 */
final class UnknownWording {
  /** Begins the messages that stand for such a line. Nothing else of the line is kept. */
  static final String MARKER = "Unread line about ";

  private static final String RETENTION = "delete.retention.ms";

  /** The ends of loggers' names, and the beginnings of messages for layouts without the logger. */
  private static final List<String> OF_SETTINGS =
      List.of(
          "ConfigManager",
          "ConfigPublisher",
          "ConfigHandler",
          "DynamicBrokerConfig",
          "Processing override",
          "Updating topic ",
          "Created log for ");

  private static final List<String> OF_STATES =
      List.of(
          "state.change.logger",
          "kafka.cluster.Partition",
          "[Broker id=",
          "[Partition ",
          "[Controller id=");

  private static final List<String> SIGNS =
      Stream.of(OF_SETTINGS, OF_STATES, List.of(RETENTION)).flatMap(List::stream).toList();

  /** Requests, failures and announcements. A broker logs another line when it applies a setting. */
  private static final Pattern APPLIES_NO_SETTING =
      Pattern.compile(
          "Creating topic |CreateTopics result|Error processing |Replayed ConfigRecord"
              + "|ConfigResource\\([^)]{0,400}\\): set configuration |Completed request:"
              + "|Config values:|InitializeNewPublishers"
              + "|Processing override for entity(?:Path|Type): (?:brokers|clients|users|ips)\\b"
              + "|Updating (?:cluster configuration|(?:node|brokers?) \\S{0,20} ?with new configuration)");

  /** The same for a partition's leader and ISR. KafkaController's prefix has no epoch. */
  private static final Pattern CHANGES_NO_STATE =
      Pattern.compile(
          "(?:LeaderAndIsr|UpdateMetadata|StopReplica) ?[rR]equest|Cached leader info"
              + "|state change after marking|Skipped the adding-fetcher|St(?:opp|art)ed fetchers"
              + "|failed to change state|The replica state of replica|\\[Controller id=\\d+\\]");

  private static final Pattern ABOUT_STATE =
      Pattern.compile("(?i)leader|follower|\\bisr|in.sync|recovering");
  private static final Pattern LEVEL = Pattern.compile("\\b(?:(TRACE|DEBUG)|INFO|WARN|ERROR)\\b ?");
  private static final Pattern NODE =
      Pattern.compile(
          "\\[(?:Broker id|Controller id|Partition \\S{1,300} broker|\\w+ broker id)=(\\d{1,9})\\b");
  private static final Pattern WORD = Pattern.compile("(?<![\\w.-])[\\w.-]{1,270}+(?![\\w.-])");
  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d.*|[\\d.]{10,}");

  private UnknownWording() {}

  /** Whether a line is worth a closer look. */
  static boolean mayBeIn(String line) {
    return hasAny(line, SIGNS);
  }

  /** Whether a field of a JSON entry names a logger of such lines. */
  static boolean isLogger(String value) {
    return value.indexOf(' ') < 0
        && SIGNS.stream().anyMatch(value::endsWith)
        && !value.endsWith(RETENTION);
  }

  private static boolean hasAny(String line, List<String> signs) {
    for (String sign : signs) {
      if (line.contains(sign)) {
        return true;
      }
    }
    return false;
  }

  /** What a line that no pattern matches makes unknown; nothing for most lines. */
  static List<LogMessage> in(String line) {
    Matcher level = LEVEL.matcher(line);
    if (level.find() && level.group(1) != null) {
      return List.of();
    }
    Stream<String> subjects = Stream.empty();
    boolean isOfSettings = hasAny(line, OF_SETTINGS);
    if ((isOfSettings || line.contains(RETENTION)) && !APPLIES_NO_SETTING.matcher(line).find()) {
      subjects =
          line.contains("cleaner." + RETENTION)
              ? Stream.of("the broker's retention").filter(any -> isOfSettings)
              : words(line).flatMap(UnknownWording::topics).map(name -> "the settings of " + name);
    } else if (hasAny(line, OF_STATES)
        && ABOUT_STATE.matcher(line).find()
        && !CHANGES_NO_STATE.matcher(line).find()) {
      subjects =
          words(line)
              .filter(word -> TopicPartition.parse(word).isPresent())
              .map(partition -> "the state of " + partition);
    }
    String beginning = beginning(line);
    return subjects.distinct().flatMap(each -> LogMessage.in(beginning + each).stream()).toList();
  }

  /** For a line that a pattern matches, but whose list of settings cannot be read. */
  static List<LogMessage> ofSettings(String line, String topic) {
    return LogMessage.in(beginning(line) + "the settings of " + topic).stream().toList();
  }

  private static String beginning(String line) {
    Matcher node = NODE.matcher(line);
    return (node.find() ? "[Broker id=" + node.group(1) + "] " : "") + MARKER;
  }

  /** Where the message begins at the latest. The line's time stands before that. */
  static int start(String line) {
    Matcher level = LEVEL.matcher(line);
    return SIGNS.stream()
        .mapToInt(line::indexOf)
        .filter(index -> index >= 0)
        .reduce(level.find() ? level.end() : line.length(), Math::min);
  }

  private static Stream<String> words(String line) {
    return WORD.matcher(line)
        .results()
        .map(MatchResult::group)
        .filter(word -> !TIME.matcher(word).matches())
        .flatMap(word -> Stream.of(word, word.replaceFirst("\\.+$", "")))
        .filter(word -> !word.isEmpty());
  }

  private static Stream<String> topics(String word) {
    return Stream.concat(
        Stream.of(word), TopicPartition.parse(word).map(TopicPartition::topic).stream());
  }
}
