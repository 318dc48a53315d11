package org.logdiff.repair.gate;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.repair.Gate;
import org.logdiff.analysis.advice.repair.KeyChange;
import org.logdiff.analysis.advice.repair.Rebuild;
import org.logdiff.analysis.advice.repair.RebuildClearance;
import org.logdiff.analysis.advice.repair.Ruling;
import org.logdiff.analysis.advice.repair.SavedIndex;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.analysis.advice.repair.SavedKeys;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.format.message.InternalTopic;

/**
 * Shows what the gate says about the rebuilds of one broker, and writes the files for people.
 *
 * @param incomplete the partitions in which more keys may differ than are saved
 */
public record RebuildResult(
    Gate gate, SavedKeys saved, List<Rebuild> rebuilds, List<String> incomplete) {
  /** Before a question, which names the entries itself. */
  public void showFile(Path directory, Consumer<String> out) throws IOException {
    if (saved.size() > 0) {
      out.accept("Each entry that a rebuild changes is in " + keep(directory) + ".change.csv");
    }
  }

  public void showKeys(Path directory, Consumer<String> out) throws IOException {
    if (saved.size() > 0) {
      ChangeText text = new ChangeText();
      Set<String> topics = new HashSet<>();
      gate.forEach(change -> {
        text.add(change);
        topics.add(change.key().topic());
      });
      text.show(out);
      String stem = keep(directory);
      out.accept("Each key of this change is in " + stem + ".change.csv");
      out.accept("The values of all replicas for these keys are saved in " + stem + ".jsonl");
      if (topics.stream().anyMatch(topic -> InternalTopic.of(topic).isEmpty())) {
        out.accept(
            "To put back the values that the rebuild removes, run this script with --execute --write-keys THAT_FILE --put-back-all.");
      }
      if (topics.contains("__consumer_offsets")) {
        out.accept(
            "To put a group's offset back, use kafka-consumer-groups.sh --reset-offsets --to-offset.");
      }
    }
    if (!incomplete.isEmpty()) {
      out.accept(
          "The script could not compare all records of %s, so it cannot list every key that the rebuild changes."
              .formatted(Phrases.partitions(incomplete)));
    }
  }

  /** The name comes from the content, so that a later run replaces no value of an earlier one. */
  private String keep(Path directory) throws IOException {
    long digest;
    try (Stream<String> lines = Files.lines(saved.path())) {
      digest = lines.mapToLong(line -> SavedIndex.hash(line).low()).sum();
    }
    String stem = directory.resolve("rebuild.%012x".formatted(digest >>> 16)).toString();
    OutputFile.at(stem + ".jsonl").write(this::copyValues, true);
    OutputFile.at(stem + ".change.csv").write(this::writeChange, true);
    return stem;
  }

  /** An approved rebuild also gives a contradicted key what the sources have. */
  private void writeChange(Appendable out) throws IOException {
    Map<String, Set<Integer>> sources =
        rebuilds.stream().collect(Collectors.toMap(Rebuild::partition, Rebuild::sources));
    ChangeFile.write(
        gate,
        RecordDecoder.NONE,
        change -> {
          SavedKey key = change.key();
          Ruling copied =
              new Ruling(key.servedBy(sources.get(key.partitionName())), change.ruling().ground());
          return new KeyChange(
              key, copied, change.today(), KeyChange.Means.REBUILD, false, change.concern());
        },
        out);
  }

  private void copyValues(Appendable out) throws IOException {
    try (BufferedReader lines = Files.newBufferedReader(saved.path())) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        out.append(line).append('\n');
      }
    }
  }

  /** One sentence for all partitions with the same clearance, and the gravest first. */
  public Set<RebuildClearance> showClearances(Consumer<String> out) {
    Map<RebuildClearance, Map<String, List<String>>> names = new EnumMap<>(RebuildClearance.class);
    for (Rebuild each : rebuilds) {
      RebuildClearance clearance = gate.clear(each);
      names
          .computeIfAbsent(clearance, any -> new LinkedHashMap<>())
          .computeIfAbsent(words(clearance, each), any -> new ArrayList<>())
          .add(each.partition());
    }
    for (Map<String, List<String>> alike : names.values()) {
      alike.forEach((words, partitions) ->
          out.accept("For " + Phrases.partitions(partitions) + ", " + words));
    }
    return names.keySet();
  }

  private static String words(RebuildClearance clearance, Rebuild rebuild) {
    String replica = "the replica of broker " + rebuild.broker();
    return switch (clearance) {
      case CONTRADICTED ->
          "the copies contradict the plan, so "
              + replica
              + " may be the correct one. Compare again, or ask the topic's team, before you approve.";
      case NOT_SAVED ->
          "the backup of "
              + replica
              + " has failed, and the rebuild deletes that replica. Copy its directory on the broker's host before you approve.";
      case IN_BACKUP ->
          replica + " is saved in " + rebuild.backup().get(rebuild.broker()).getParent();
      case DIRECTORY_IS_KEPT ->
          "the script has no copy of " + replica + ", so keep the directory that you move away.";
      case KEYS_ARE_SAVED ->
          "the script has no copy of "
              + replica
              + ", but the values in which it differed are saved.";
    };
  }
}
