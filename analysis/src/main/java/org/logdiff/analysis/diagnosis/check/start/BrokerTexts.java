package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.EpochEntry;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;

/**
 * Parses the small text files exactly as a broker does, which accepts some texts that no broker
 * writes. In Kafka, an IOException takes the log dir offline, but a NumberFormatException gets past
 * that handler. Source: {@code CheckpointFile.CheckpointReadBuffer}, {@code
 * PartitionMetadataReadBuffer}, Kafka 4.4.0.
 */
public final class BrokerTexts {
  private static final Pattern COLON = Pattern.compile(":\\s+");
  private static final Pattern BLANKS = Pattern.compile("\\s+");

  private BrokerTexts() {}

  /** The entries of a checkpoint of a log dir; none if it is not there or a number is none. */
  static Map<TopicPartition, Long> offsets(EvidenceView view, Path file)
      throws IOException, LoadFailure {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    try {
      entries(
          view,
          file,
          3,
          Hazard.Cause.MALFORMED_CHECKPOINT,
          words ->
              offsets.put(
                  new TopicPartition(words[0], Integer.parseInt(words[1])),
                  Long.parseLong(words[2])));
      return offsets;
    } catch (NumberFormatException e) {
      return Map.of();
    }
  }

  static void readLeaderEpochs(EvidenceView view, Path file) throws IOException, LoadFailure {
    List<Long> numbers = new ArrayList<>();
    try {
      entries(
          view,
          file,
          2,
          Hazard.Cause.MALFORMED_PARTITION_FILE,
          words -> numbers.add(Math.min(Integer.parseInt(words[0]), Long.parseLong(words[1]))));
    } catch (NumberFormatException e) {
      throw new LoadFailure(Hazard.Cause.FATAL_PARTITION_FILE, file, "an entry is not a number");
    }
    require(
        numbers.stream().allMatch(number -> number >= 0),
        Hazard.Cause.FATAL_PARTITION_FILE,
        file,
        "an entry is negative");
  }

  /** Empty if there is no such file. */
  static Optional<KafkaUuid> topicId(EvidenceView view, Path file) throws IOException, LoadFailure {
    if (view.describe(file) == null) {
      return Optional.empty();
    }
    Hazard.Cause malformed = Hazard.Cause.MALFORMED_PARTITION_FILE;
    List<String> lines = lines(view, file, malformed);
    require(
        number(value(lines, 0, file), malformed, file) >= 0,
        malformed,
        file,
        "its version is negative");
    Optional<KafkaUuid> id = KafkaUuid.parse(value(lines, 1, file));
    require(id.isPresent(), Hazard.Cause.FATAL_PARTITION_FILE, file, "it has no valid topic id");
    require(!id.get().equals(KafkaUuid.ZERO), malformed, file, "its topic id is zero");
    return id;
  }

  /** Of a partition directory; empty also if the file is malformed, which loading it tells. */
  public static Optional<KafkaUuid> topicIdIfAny(EvidenceView view, Path directory)
      throws IOException {
    try {
      return topicId(view, directory.resolve(PartitionMetadata.FILE_NAME));
    } catch (LoadFailure e) {
      return Optional.empty();
    }
  }

  /** Of a partition directory; -1 if it knows none. */
  public static int latestLeaderEpoch(EvidenceView view, Path directory) throws IOException {
    Optional<PartitionDirectory> listing = PartitionDirectory.list(view, directory);
    return listing.isEmpty()
        ? -1
        : listing.get().leaderEpochs().value().stream()
            .flatMap(checkpoint -> checkpoint.entries().stream())
            .mapToInt(EpochEntry::epoch)
            .max()
            .orElse(-1);
  }

  private static String value(List<String> lines, int line, Path file) throws LoadFailure {
    require(line < lines.size(), Hazard.Cause.FATAL_PARTITION_FILE, file, "it is truncated");
    String[] words = COLON.split(lines.get(line));
    require(
        words.length == 2,
        Hazard.Cause.MALFORMED_PARTITION_FILE,
        file,
        "line " + (line + 1) + " is malformed");
    return words[1];
  }

  private static void entries(
      EvidenceView view, Path file, int wordCount, Hazard.Cause malformed, Consumer<String[]> entry)
      throws IOException, LoadFailure {
    List<String> lines = view.describe(file) == null ? List.of() : lines(view, file, malformed);
    require(
        lines.isEmpty() || number(lines.get(0), malformed, file) == 0,
        malformed,
        file,
        "its version is not 0");
    if (lines.size() < 2) {
      return;
    }
    int count = number(lines.get(1), malformed, file);
    if (count < 0) {
      throw new NumberFormatException(); // as unchecked as what new ArrayList(count) throws
    }
    for (int i = 2; i < lines.size(); i++) {
      String[] words = BLANKS.split(lines.get(i));
      require(words.length == wordCount, malformed, file, "line " + (i + 1) + " is malformed");
      entry.accept(words);
    }
    require(
        count == lines.size() - 2,
        malformed,
        file,
        "it counts " + count + " entries and has " + (lines.size() - 2));
  }

  static List<String> lines(EvidenceView view, Path file, Hazard.Cause malformed)
      throws IOException, LoadFailure {
    try {
      return StandardCharsets.UTF_8
          .newDecoder()
          .decode(ByteBuffer.wrap(view.readAll(file, OffsetCheckpoint.LIMIT_BYTES)))
          .toString()
          .lines()
          .toList();
    } catch (java.nio.charset.CharacterCodingException e) {
      throw new LoadFailure(malformed, file, "it is not text");
    }
  }

  private static int number(String text, Hazard.Cause malformed, Path file) throws LoadFailure {
    try {
      return Integer.parseInt(text);
    } catch (NumberFormatException e) {
      throw new LoadFailure(malformed, file, "it cannot be parsed");
    }
  }

  private static void require(boolean holds, Hazard.Cause cause, Path file, String seen)
      throws LoadFailure {
    if (!holds) {
      throw new LoadFailure(cause, file, seen);
    }
  }
}
