package org.logdiff.repair.gate;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.repair.AnswerStore;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.Gate;
import org.logdiff.analysis.advice.repair.ListedDeletions;
import org.logdiff.analysis.advice.repair.PresentLogs;
import org.logdiff.analysis.advice.repair.Ruling;
import org.logdiff.analysis.advice.repair.SavedKeys;
import org.logdiff.analysis.advice.repair.ScopedPartition;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.compare.script.PlanFields;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.file.ScratchFile;
import org.logdiff.cli.output.csv.Cells;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.row.Escaped;
import org.logdiff.cli.row.Row;
import org.logdiff.cli.row.RowReader;
import org.logdiff.format.Bytes;
import org.logdiff.repair.cluster.TopicState;

/** Takes the tombstones that a script carries through the gate: all of them, or none. */
public final class TombstoneCheck {
  private final Ruling.Ground ground;
  private final Map<String, TopicState> topics;
  private final Map<String, Integer> partitionsAtCreation;
  private final Consumer<String> out;
  private final Map<String, ScopedPartition> scope = new LinkedHashMap<>();

  /**
   * @param ground who has chosen the keys
   * @param topics as the cluster describes them
   * @param partitionsAtCreation by topic, as far as the plan knows them
   */
  public TombstoneCheck(
      Ruling.Ground ground,
      Map<String, TopicState> topics,
      Map<String, Integer> partitionsAtCreation,
      Consumer<String> out) {
    this.ground = ground;
    this.topics = topics;
    this.partitionsAtCreation = partitionsAtCreation;
    this.out = out;
  }

  /**
   * @param stem with which the paths of the saved values and the change file begin
   * @param released gets the writer's rows
   * @return the partitions in which the keys must have no new value, each from its offset on; none
   *     if a key counts only in its own partition
   */
  public Map<TopicPartition, Long> run(
      Path rows, Copies backup, Path stem, boolean hasJournal, Path released) throws IOException {
    try (ListedDeletions keys =
        new ListedDeletions(
            Path.of(stem + ".jsonl"), backup, lineCount(rows), ScratchFile.next(), Cells::textOf)) {
      list(rows, keys);
      keys.readBackup();
      OutputFile.at(keys.path().toString()).write(file -> save(keys, file), true);
      Decisions decisions = new Decisions(keys, scope, new AnswerStore(keys.size(), new byte[0]));
      Gate gate =
          new Gate(
              decisions,
              Optional.of(new PresentLogs(decisions, backup)),
              new Gate.Request(true, hasJournal, false, keys::isNeeded));
      showNeedless(keys);
      show(gate, keys.path(), stem + ".change.csv");
      release(gate, rows, keys, released);
      return ground == Ruling.Ground.CANDIDATES ? Map.of() : searched(gate.grownTopics());
    }
  }

  private static int lineCount(Path file) throws IOException {
    try (Stream<String> lines = Files.lines(file, ISO_8859_1)) {
      return Math.toIntExact(lines.count());
    }
  }

  private void list(Path rows, ListedDeletions keys) throws IOException {
    try (RowReader reader = new RowReader(rows)) {
      while (reader.peek() != null) {
        Row row = reader.take();
        TopicState topic = topics.get(row.partition().topic());
        if (topic == null
            || !topic.partitions().containsKey(row.partition())
            || row.message().value() != null) {
          throw new BadInput(
              "The line of key "
                  + row.message().key()
                  + " is not as logdiff wrote it into the script.");
        }
        ScopedPartition partition =
            scope.computeIfAbsent(
                row.partition().toString(),
                name ->
                    new ScopedPartition(
                        row.partition().topic(),
                        row.partition().partition(),
                        row.sinceOffset(),
                        Set.of(),
                        topic.partitions().get(row.partition()).leader(),
                        topic.partitions().size(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(ground),
                        partitionsAtCreation.getOrDefault(row.partition().topic(), 0)));
        keys.add(partition, topic.id(), keyOf(row));
      }
    }
  }

  private static Bytes keyOf(Row row) {
    return Bytes.copyOf(Escaped.bytes(row.message().key()));
  }

  private static void save(SavedKeys keys, Appendable file) throws IOException {
    keys.forEach(key -> {
      if (!key.values().isEmpty()) {
        file.append(SavedLine.of(key)).append('\n');
      }
    });
  }

  private void showNeedless(ListedDeletions keys) throws IOException {
    BitSet needless = new BitSet();
    keys.forEach(key -> needless.set(key.number(), !keys.isNeeded(key)));
    if (!needless.isEmpty()) {
      out.accept(
          "No tombstone is written for %s that no replica has any more."
              .formatted(Figures.count(needless.cardinality(), "key")));
    }
  }

  private void show(Gate gate, Path saved, String changeFile) throws IOException {
    ChangeText text = new ChangeText();
    gate.forEach(text::add);
    if (text.hasContradictions()) {
      text.showContradictions(out);
      throw new BadInput(
          "No replica shows any more that such a key was deleted. Compare again for a new script. To delete keys that every replica has, give %s to the script of --plan-script, with --write-keys and a filled table."
              .formatted(saved));
    }
    text.show(out);
    OutputFile.at(changeFile).write(csv -> ChangeFile.write(gate, RecordDecoder.NONE, csv), true);
    out.accept("Each key of this change is in " + changeFile);
  }

  /**
   * A tombstone also deletes a key that has moved, in each store that is filled from all
   * partitions.
   */
  private Map<TopicPartition, Long> searched(Set<String> grownTopics) {
    Map<TopicPartition, Long> searched = new LinkedHashMap<>();
    for (String topic : grownTopics) {
      out.accept(
          "The keys of %s are not all where Kafka's default partitioner puts them, so the script also stops for a key that has a value in another partition. Take the line of such a key out of the script."
              .formatted(topic));
      topics.get(topic).partitions().keySet().forEach(each -> searched.put(each, 0L));
    }
    if (!grownTopics.isEmpty()) {
      scope.forEach(
          (name, each) -> searched.put(PlanFields.partition(name), each.comparedOffset()));
    }
    return searched;
  }

  private void release(Gate gate, Path rows, ListedDeletions keys, Path into) throws IOException {
    BitSet released = new BitSet();
    gate.release(null, change -> released.set(change.key().number()));
    try (RowReader reader = new RowReader(rows);
        Writer file = Files.newBufferedWriter(into)) {
      for (Row row = reader.take(); row != null; row = reader.take()) {
        if (released.get(keys.numberOf(row.partition().toString(), keyOf(row)))) {
          file.write(row.line() + "\n");
        }
      }
    }
  }
}
