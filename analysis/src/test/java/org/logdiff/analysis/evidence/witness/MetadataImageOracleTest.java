package org.logdiff.analysis.evidence.witness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Samples;

/**
 * The replay of real metadata logs against the {@code MetadataImage} of the broker that wrote them.
 * {@code tools/replay-metadata-logs} captures both, and names its captures with {@code
 * -Dlogdiff.metadata=DIR}.
 */
class MetadataImageOracleTest {
  private static final String METADATA_LOG = "__cluster_metadata-0";
  private static final int NODE = 1;

  @TempDir Path scratch;

  static List<Path> releases() throws IOException {
    String given = System.getProperty("logdiff.metadata");
    return list(given == null ? Samples.directory().resolveSibling("metadata") : Path.of(given));
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theReplayFromTheFirstRecordGivesTheBrokersImage(Path release) throws IOException {
    assertEquals(Files.readString(release.resolve("image.txt")), replayed(release, release));
  }

  /** A node that trims its log keeps a snapshot, and the segment in which that snapshot ends. */
  @ParameterizedTest
  @MethodSource("releases")
  void theReplayFromEachSnapshotGivesTheBrokersImage(Path release) throws IOException {
    List<Path> files = list(release.resolve(METADATA_LOG));
    int replays = 0;
    long segment = 0;
    for (Path snapshot : files) {
      segment = snapshot.toString().endsWith(".log") ? offset(snapshot) : segment;
      if (snapshot.toString().endsWith(".log") || segment == 0) {
        continue;
      }
      Path logDir = scratch.resolve("trimmed" + replays++);
      Path trimmed = Files.createDirectories(logDir.resolve(METADATA_LOG));
      for (Path file : files) {
        if (file.toString().endsWith(".log") ? offset(file) >= segment : file.equals(snapshot)) {
          Files.copy(file, trimmed.resolve(file.getFileName()));
        }
      }
      assertEquals(
          Files.readString(release.resolve("image.txt")),
          replayed(logDir, release),
          snapshot::toString);
    }
    assertTrue(replays > 0, "no snapshot lies beyond the first segment");
  }

  /** In the form of {@code image.txt}. */
  private static String replayed(Path logDir, Path release) throws IOException {
    Set<String> names = new TreeSet<>(Set.of("deleted"));
    Files.readAllLines(release.resolve("image.txt")).stream()
        .filter(line -> line.startsWith("topic "))
        .forEach(line -> names.add(line.split(" ", -1)[1]));
    ClusterMetadataLog log = ClusterMetadataLog.read(EvidenceView.shared(), List.of(logDir), names);
    assertEquals(List.of(), log.notes());
    Set<String> lines = new TreeSet<>();
    for (TopicHistory topic : log.topics()) {
      if (topic.removed().isEmpty()) {
        lines.add("topic " + topic.name() + " " + topic.topicId());
        topic.config().values().forEach(setting -> lines.add(line("TOPIC", setting)));
        topic
            .partitions()
            .forEach((number, history) ->
                lines.add("partition " + topic.name() + " " + number + state(history.last())));
      }
    }
    log.brokerConfigChanges().stream()
        .collect(Collectors.groupingBy(ConfigSetting::resource))
        .values()
        .stream()
        .flatMap(changes -> TopicHistory.ofLast(changes).values().stream())
        .forEach(setting -> lines.add(line("BROKER", setting)));
    List<BrokerEvent> events = log.brokerEvents(NODE);
    lines.add(
        "broker %d fenced=%s metadata.version=%d"
            .formatted(
                NODE,
                events.get(events.size() - 1).kind() != BrokerEvent.Kind.UNFENCED,
                log.metadataVersion(NODE).orElseThrow()));
    return String.join("\n", lines) + "\n";
  }

  private static String line(String type, ConfigSetting setting) {
    return "config %s '%s' %s=%s"
        .formatted(type, setting.resource(), setting.name(), setting.value().orElseThrow());
  }

  private static String state(PartitionEvent last) {
    return " leader=%d epoch=%d replicas=%s isr=%s elr=%s directories=%s"
        .formatted(
            last.leader(),
            last.leaderEpoch(),
            last.replicas(),
            last.isr(),
            last.eligibleLeaderReplicas(),
            last.directories());
  }

  private static long offset(Path file) {
    return Long.parseLong(file.getFileName().toString().substring(0, 20));
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.sorted().toList();
    }
  }
}
