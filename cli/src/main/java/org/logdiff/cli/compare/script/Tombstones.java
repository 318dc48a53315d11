package org.logdiff.cli.compare.script;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.logdiff.analysis.assess.AssessedReplica;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.assess.FurtherKeys;
import org.logdiff.analysis.bulk.LazyList;
import org.logdiff.analysis.deletion.Partitioner;
import org.logdiff.analysis.report.Finding;
import org.logdiff.cli.output.key.WellFormedText;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.format.Bytes;

/** The keys that a script deletes with Kafka's console producer, and those that it cannot. */
final class Tombstones {
  private final List<Assessment> partitions = new ArrayList<>();
  private final List<List<String>> rows = new ArrayList<>();
  private final List<List<String>> binary = new ArrayList<>();
  private final List<String> omissions = new ArrayList<>();
  private final ScriptedKeys counts = new ScriptedKeys();

  /**
   * @param findings whose keys the assessment allows to be deleted
   */
  void add(Assessment partition, List<Finding> findings) {
    if (!findings.stream().allMatch(FurtherKeys::isEachChecked)) {
      throw new IllegalStateException("a script may delete only keys that were each diagnosed");
    }
    List<Bytes> keys = FurtherKeys.keys(findings);
    if (keys.isEmpty()) {
      return;
    }
    String name = partition.partition();
    if (hasHashedKeys(partition)) {
      omissions.add(
          name + ". The keys of these slim copies are hashes: collect again without --redact.");
      counts.leaveOut(keys.size(), "the slim copies have only hashes of the keys");
      return;
    }
    if (!ScriptText.isOfTopic(partition)) {
      omissions.add(name + ", since no topic of Kafka can have that name.");
      counts.leaveOut(keys.size(), "no topic of Kafka can have the name of their directory");
      return;
    }
    // From here on, some replica may have records that were not compared with all.
    long since =
        partition.replicas().stream()
            .map(AssessedReplica::logEndOffset)
            .filter(Objects::nonNull)
            .min(Long::compare)
            .orElse(0L);
    BitSet areText = new BitSet();
    BitSet areBinary = new BitSet();
    for (int i = 0; i < keys.size(); i++) {
      (lineOf(keys.get(i)).isPresent() ? areText : areBinary).set(i);
    }
    if (!areText.isEmpty()) {
      partitions.add(partition);
      counts.list(areText.cardinality());
      rows.add(LazyList.map(LazyList.select(keys, areText), key -> row(partition, since, key)));
    }
    if (!areBinary.isEmpty()) {
      counts.leaveOut(
          areBinary.cardinality(), "Kafka's console producer cannot write keys that are not text");
      binary.add(
          LazyList.map(
              LazyList.select(keys, areBinary),
              key -> "  " + name + " " + Base64.getEncoder().encodeToString(key.toArray())));
      omissions.add(
          Phrases.count(areBinary.cardinality(), "key", "keys")
              + " of "
              + name
              + " that the console producer cannot write as text. Rebuild the replica, or see the comments in this script.");
    }
  }

  private static String row(Assessment partition, long since, Bytes key) {
    String name = partition.partition();
    String line = lineOf(key).orElseThrow();
    return String.join(
        "\t",
        partition.topic(),
        name.substring(name.lastIndexOf('-') + 1),
        Long.toString(since),
        Long.toString(Partitioner.JAVA.hash(key)),
        line,
        asProperty(line));
  }

  static boolean hasHashedKeys(Assessment partition) {
    return partition.replicas().stream()
        .map(AssessedReplica::directory)
        .anyMatch(
            directory -> directory != null && partition.facts().copies().isRedacted(directory));
  }

  /**
   * What the console producer makes the key of: it reads lines of UTF-8 (Kafka's
   * LineMessageReader). Empty for bytes that no such line gives, or that an editor may change.
   */
  private static Optional<String> lineOf(Bytes key) {
    return WellFormedText.of(key)
        .filter(text -> text.chars().noneMatch(Character::isISOControl))
        .filter(text -> text.chars().noneMatch(c -> c == 0x2028 || c == 0x2029 || c == 0xfeff));
  }

  /** As in a properties file, which is how the console consumer is given the key to print. */
  static String asProperty(String key) {
    return key.chars()
        .mapToObj(
            c ->
                c < 0x80 && (Character.isLetterOrDigit(c) || c == '-')
                    ? Character.toString(c)
                    : "\\u" + HexFormat.of().toHexDigits((char) c))
        .collect(Collectors.joining());
  }

  /** Those that have rows. */
  List<Assessment> partitions() {
    return partitions;
  }

  /** As write_tombstones of tombstones.sh takes them. */
  List<String> rows() {
    return LazyList.concat(rows);
  }

  List<String> omissions() {
    return omissions;
  }

  ScriptedKeys counts() {
    return counts;
  }

  void comment(ScriptText script) throws IOException {
    if (!binary.isEmpty()) {
      script.comment(
          "These keys are no lines of text, and stand here in base64. Write each with a null value into its partition, with the application's own producer:");
      script.comment(LazyList.concat(binary));
    }
    if (!rows.isEmpty()) {
      script.comment(
          "The keys to delete, each with its topic, its partition, the offset up to which the replicas were compared, and its murmur2 hash; the last column has the key again, as in a properties file. Take out the line of a key that is to stay.");
    }
  }
}
