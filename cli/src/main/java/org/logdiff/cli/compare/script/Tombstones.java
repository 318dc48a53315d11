package org.logdiff.cli.compare.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.Finding;
import org.logdiff.cli.output.key.WellFormedText;
import org.logdiff.cli.row.Escaped;
import org.logdiff.cli.row.Message;
import org.logdiff.cli.row.Row;
import org.logdiff.format.Bytes;

/** The keys that a script deletes, and those that it cannot. */
final class Tombstones {
  private static final Pattern READABLE = Pattern.compile("[\\p{L}\\p{N} -~&&[^\\\\]]*");

  private final List<Assessment> partitions = new ArrayList<>();
  private final List<List<String>> rows = new ArrayList<>();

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
    if (!Scripted.isOfTopic(partition)) {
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
    partitions.add(partition);
    counts.list(keys.size());
    rows.add(LazyList.map(keys, key -> row(partition, since, key)));
  }

  private static String row(Assessment partition, long since, Bytes key) {
    Message tombstone = new Message(readable(key), null, List.of(), Message.NOW);
    return new Row(
            partition.topic(),
            partition.topicPartition().orElseThrow().partition(),
            since,
            tombstone)
        .line();
  }

  static boolean hasHashedKeys(Assessment partition) {
    return partition.replicas().stream()
        .map(AssessedReplica::directory)
        .anyMatch(
            directory -> directory != null && partition.facts().copies().isRedacted(directory));
  }

  /** Letters of all alphabets stay as they are, so that the operator can look through the keys. */
  private static String readable(Bytes key) {
    return WellFormedText.of(key)
        .filter(READABLE.asMatchPredicate())
        .orElseGet(() -> Escaped.of(key.toArray()));
  }

  /** Those that have rows. */
  List<Assessment> partitions() {
    return partitions;
  }

  /** As the writer reads them. */
  List<String> rows() {
    return LazyList.concat(rows);
  }

  List<String> omissions() {
    return omissions;
  }

  ScriptedKeys counts() {
    return counts;
  }
}
