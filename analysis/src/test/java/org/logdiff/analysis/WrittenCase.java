package org.logdiff.analysis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.OldCleanerBug;
import org.logdiff.analysis.model.TopicConfig;
import org.logdiff.analysis.report.ComparisonReport;

/**
 * A comparison that is written down as lines of {@code label: text}. A label may be repeated.
 *
 * <ul>
 *   <li>{@code history} has the steps of a {@link History}.
 *   <li>{@code given} may name the {@code metadata log}, {@code ZooKeeper}, {@code small segments},
 *       {@code --no-unclean-election}, a {@code small offset map} or the {@code default offset map}
 *       in the brokers' settings, and an {@link OldCleanerBug}.
 *   <li>{@code recorded} has another history for the metadata log.
 * </ul>
 */
final class WrittenCase {
  /** The settings that rule out KAFKA-21410 in a short log. */
  static final List<String> DEFAULT_MAP =
      List.of(
          "log.cleaner.dedupe.buffer.size=134217728",
          "log.cleaner.threads=1",
          "log.cleaner.io.buffer.load.factor=0.9");

  private final List<String> lines;
  private final String given;
  private final RealLife life;
  private final Map<String, byte[]> files;

  WrittenCase(String text) {
    lines = text.lines().toList();
    given = String.join(" ", lines("given"));
    TopicConfig config = TopicConfig.standard();
    for (OldCleanerBug bug : OldCleanerBug.values()) {
      if (given.contains(bug.name())) {
        config = config.withSegmentBytes(400).withKeysPerPass(3).withBug(bug);
      }
    }
    if (given.contains("small segments")) {
      config = config.withSegmentBytes(100);
    }
    life = life("history", config);
    files = life.files(Knowledge.METADATA);
    if (!given.contains("metadata log")) {
      files.keySet().removeIf(WrittenCase::isOfMetadataLog);
    }
    if (!lines("recorded").isEmpty()) {
      Map<String, byte[]> recorded = life("recorded", config).files(Knowledge.METADATA);
      recorded.keySet().removeIf(path -> !isOfMetadataLog(path));
      files.putAll(recorded);
    }
    if (given.contains("ZooKeeper")) {
      files.replaceAll(
          (path, bytes) -> path.endsWith("meta.properties") ? onZooKeeper(bytes) : bytes);
    }
  }

  private RealLife life(String label, TopicConfig config) {
    return new RealLife(History.history(config, String.join("\n", lines(label))), 0);
  }

  private static boolean isOfMetadataLog(String path) {
    return path.contains("__cluster_metadata");
  }

  private static byte[] onZooKeeper(byte[] metaProperties) {
    return new String(metaProperties, UTF_8)
        .replace("version=1", "version=0")
        .replace("node.id", "broker.id")
        .getBytes(UTF_8);
  }

  List<String> lines(String label) {
    return lines.stream()
        .filter(line -> line.startsWith(label + ":"))
        .map(line -> line.substring(label.length() + 1).strip())
        .toList();
  }

  Aftermath aftermath() {
    return life.aftermath();
  }

  ComparisonReport compare() {
    try (MemoryDirectory directory = new MemoryDirectory(files, aftermath().nowMs())) {
      ComparisonReport report =
          ComparedHistory.compare(
              life.logDirs(directory.path()),
              new OperatorStatement(given.contains("--no-unclean-election"), Optional.empty()),
              assertDoesNotThrow(() ->
                  GivenConfig.of(
                      given.contains("small offset map")
                          ? List.of("log.cleaner.dedupe.buffer.size=72")
                          : given.contains("default offset map") ? DEFAULT_MAP : List.of())));
      assertEquals(List.of(), report.failures());
      return report;
    }
  }

  /** As in "kafka1 correct, kafka2 wrong". */
  static String verdict(ComparisonReport report) {
    return Assessment.of(PartitionFacts.of(report.partitions().get(0))).replicas().stream()
        .map(replica -> replica.name() + " " + inWords(replica.state()))
        .collect(Collectors.joining(", "));
  }

  static String inWords(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
