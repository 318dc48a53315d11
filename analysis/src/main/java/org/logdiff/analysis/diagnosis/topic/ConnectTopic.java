package org.logdiff.analysis.diagnosis.topic;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * The topics of Kafka Connect. Operators choose their names, so they are known by their records.
 * Source: {@code KafkaConfigBackingStore}, {@code KafkaStatusBackingStore} and {@code
 * OffsetStorageWriter}, Kafka 4.0.
 */
public enum ConnectTopic {
  CONFIGS(
      "session-key|(connector|target-state|commit|tasks-fencing|restart-connector|logger-cluster)-.+"
          + "|task-.+-\\d+",
      // Users' keys can begin with "task-" too; a cluster that has run a connector has these.
      "session-key|commit-.+"),
  STATUS("status-connector-.+|status-task-.+-\\d+|status-topic-.+:connector-.+", ".*"),
  /** A connector's name and a source partition in JSON; older workers put an envelope around. */
  OFFSETS("(\\{\"schema\":null,\"payload\":)?\\[\".+\",(\\{.*\\}|null)\\]\\}?", ".*");

  /** Each has the connector's name as its first group. */
  private static final List<Pattern> KEYS_OF_CONNECTOR =
      Stream.of(
              "(?:connector|target-state|commit|tasks-fencing|restart-connector|status-connector)-(.+)",
              "(?:status-)?task-(.+)-\\d+",
              "status-topic-[^:]+:connector-(.+)",
              "[^\\[]*\\[\"(.+?)\",.*")
          .map(Pattern::compile)
          .toList();

  private static final int RECORDS_TRIED = 1000;

  /** No key of Connect is so long, and patterns on long keys are slow. */
  private static final int LONGEST_KEY_BYTES = 2048;

  private final Pattern everyKey;
  private final Pattern someKey;

  ConnectTopic(String everyKey, String someKey) {
    this.everyKey = Pattern.compile(everyKey);
    this.someKey = Pattern.compile(someKey);
  }

  /**
   * The one that all of a replica's first records fit.
   *
   * @param hasValues false for a slim copy
   */
  public static Optional<ConnectTopic> of(Replica replica, boolean hasValues) throws IOException {
    Trial trial = new Trial(hasValues);
    LogRecords.read(replica, replica.logStartOffset(), replica.logEndOffset(), trial);
    return trial.fitting.stream().filter(trial.shown::contains).findFirst();
  }

  /** The connector to which a key of any of these topics belongs. */
  public static Optional<NamedText> connectorOf(String key) {
    return KEYS_OF_CONNECTOR.stream()
        .map(pattern -> pattern.matcher(key))
        .filter(Matcher::matches)
        .findFirst()
        .map(found ->
            NamedText.of(
                "connector ", new NamedText.Name(NamedText.Role.CONNECTOR, found.group(1))));
  }

  private static final class Trial implements LogRecords.Visitor {
    final Set<ConnectTopic> fitting = EnumSet.allOf(ConnectTopic.class);
    final Set<ConnectTopic> shown = EnumSet.noneOf(ConnectTopic.class);
    private final boolean hasValues;
    private int tried;

    Trial(boolean hasValues) {
      this.hasValues = hasValues;
    }

    @Override
    public void record(SegmentCursor batch, RecordCursor record) {
      tried++;
      boolean isJsonObject = record.valueLength() > 0 && record.array()[record.valueAt()] == '{';
      if (record.keyLength() > LONGEST_KEY_BYTES
          || (hasValues && record.hasValue() && !isJsonObject)) {
        fitting.clear();
        return;
      }
      String key =
          new String(record.array(), record.keyAt(), record.keyLength(), StandardCharsets.UTF_8);
      fitting.removeIf(topic -> !topic.everyKey.matcher(key).matches());
      fitting.stream().filter(topic -> topic.someKey.matcher(key).matches()).forEach(shown::add);
    }

    @Override
    public boolean isDone() {
      return fitting.isEmpty() || tried >= RECORDS_TRIED;
    }
  }
}
