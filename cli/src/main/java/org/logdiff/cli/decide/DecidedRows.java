package org.logdiff.cli.decide;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.output.text.Phrases;

/**
 * Writes what the script does next into a directory: {@code decided} has the writer's rows, {@code
 * hidden} those of them whose value the owners want and the leader lacks, and {@code undecided} the
 * rows {@code TOPIC PARTITION} of the partitions that still need an answer.
 */
final class DecidedRows {
  private final Decisions decisions;
  private final Set<String> undecidedPartitions = new LinkedHashSet<>();
  private final Map<String, Long> undecidedByTopic = new TreeMap<>();
  private long kept;
  private long deleted;
  private long proven;
  private long withoutHeaders;
  private int mostValues;
  private int undecidedDigest;

  DecidedRows(Decisions decisions) {
    this.decisions = decisions;
  }

  void write(Predicate<SavedKey> isWanted, Path directory) throws IOException {
    try (Writer all = Files.newBufferedWriter(directory.resolve("decided"));
        Writer hidden = Files.newBufferedWriter(directory.resolve("hidden"))) {
      decisions.forEach(
          key -> {
            if (isWanted.test(key)) {
              add(key, all, hidden);
            }
          });
    }
    Files.write(directory.resolve("undecided"), undecidedPartitions);
  }

  private void add(SavedKey key, Writer all, Writer hidden) throws IOException {
    Decision decision = decisions.of(key).orElse(null);
    if (decision == null) {
      undecidedPartitions.add(key.topic() + " " + key.partition());
      undecidedByTopic.merge(key.topic(), 1L, Long::sum);
      mostValues = Math.max(mostValues, key.values().size());
      undecidedDigest =
          Objects.hash(
              undecidedDigest, key.partitionName(), KeyHash.of(key.key()).low(), key.sinceOffset());
      return;
    }
    String line = decision.row(key).line() + "\n";
    all.write(line);
    proven += decisions.ofOwner(key).isEmpty() ? 1 : 0;
    if (decision.equals(Decision.DELETE)) {
      deleted++;
      return;
    }
    kept++;
    withoutHeaders += decision.kept(key).orElseThrow().headers().isEmpty() ? 1 : 0;
    int leader = decisions.scope().get(key.partitionName()).leader();
    if (decisions.ofOwner(key).isPresent()
        && key.agreedBy(each -> each.nodeId() == leader && !each.isOpen())
            .filter(served -> !served.equals(decision))
            .isPresent()) {
      hidden.write(line);
    }
  }

  /**
   * Says where the decision stands, and writes the table of the undecided keys.
   *
   * @param stem with which the table's path begins
   */
  void report(String stem, Consumer<String> out) throws IOException {
    if (kept + deleted > 0) {
      out.accept(
          "The decision is to keep %s and to delete %s.%s"
              .formatted(
                  Phrases.count(kept, "key", "keys"),
                  deleted,
                  proven == 0
                      ? ""
                      : " The files prove that for " + Phrases.count(proven, "key", "keys") + "."));
    }
    if (withoutHeaders > 0) {
      out.accept(
          "The saved file is of an earlier release, and has no headers. Its values are written without any. If consumers need headers, save the values again from the backup.");
    }
    long undecided = undecidedByTopic.values().stream().mapToLong(Long::longValue).sum();
    if (undecided == 0) {
      return;
    }
    // The owners may be filling in an earlier table, so other keys get another name.
    Path table = Path.of("%s.table-%08x.csv".formatted(stem, undecidedDigest));
    if (!Files.exists(table)) {
      OutputFile.at(table.toString())
          .write(text -> BlankTable.write(decisions, mostValues, text), true);
    }
    out.accept(
        "%s undecided: %s."
            .formatted(
                Phrases.count(undecided, "key is", "keys are"),
                undecidedByTopic.entrySet().stream()
                    .map(each -> each.getValue() + " of " + each.getKey())
                    .collect(Collectors.joining(", "))));
    out.accept("The table of the undecided keys is " + table);
  }
}
