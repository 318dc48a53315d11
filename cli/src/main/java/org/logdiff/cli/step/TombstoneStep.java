package org.logdiff.cli.step;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.logdiff.analysis.advice.repair.AnswerStore;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.Gate;
import org.logdiff.analysis.advice.repair.ListedDeletions;
import org.logdiff.analysis.advice.repair.PresentLogs;
import org.logdiff.analysis.advice.repair.Ruling;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.analysis.advice.repair.SavedKeys;
import org.logdiff.analysis.advice.repair.ScopedPartition;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.file.ScratchFile;
import org.logdiff.cli.output.csv.Cells;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.writer.Escaped;
import org.logdiff.cli.writer.Row;
import org.logdiff.cli.writer.RowReader;
import org.logdiff.format.Bytes;

/**
 * Takes the tombstones that a script carries through the gate: all of them, or none. It reads the
 * files {@code rows}, {@code topics} and {@code today} of tombstones.sh, and leaves the writer's
 * rows in {@code released}.
 */
final class TombstoneStep {

  private final Path work;
  private final Ruling.Ground ground;
  private final Consumer<String> out;
  private final Map<String, String[]> topics = new HashMap<>();
  private final Map<String, Integer> leaders = new HashMap<>();
  private final Map<String, ScopedPartition> scope = new LinkedHashMap<>();

  TombstoneStep(Path work, String decidedBy, Consumer<String> out) throws IOException {
    this.work = work;
    this.out = out;
    ground =
        decidedBy.endsWith("candidates")
            ? Ruling.Ground.CANDIDATES
            : decidedBy.equals("statement") ? Ruling.Ground.STATEMENT : Ruling.Ground.COMPARISON;
    ScopeFile.rows(work.resolve("topics")).forEach(row -> topics.put(row[0], row));
    ScopeFile.rows(work.resolve("today"))
        .forEach(
            row -> ScopeFile.ids(row[2]).forEach(id -> leaders.put(row[0] + "-" + row[1], id)));
  }

  void run(Copies backup, Path stem, boolean hasJournal) throws IOException {
    Path rows = work.resolve("rows");
    try (ListedDeletions keys =
        new ListedDeletions(
            Path.of(stem + ".jsonl"),
            backup,
            ScopeFile.lineCount(rows),
            ScratchFile.next(),
            Cells::textOf)) {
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
      if (ground != Ruling.Ground.CANDIDATES) {
        writeSearched(gate.grownTopics());
      }
      release(gate, rows, keys);
    }
  }

  private void list(Path rows, ListedDeletions keys) throws IOException {
    try (RowReader reader = new RowReader(rows)) {
      while (reader.peek() != null) {
        Row row = reader.take();
        String[] topic = topics.get(row.partition().topic());
        if (topic == null || row.message().value() != null) {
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
                        topic[0],
                        row.partition().partition(),
                        row.sinceOffset(),
                        Set.of(),
                        leaders.getOrDefault(name, SavedKey.NONE),
                        Integer.parseInt(topic[2]),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(ground)));
        keys.add(partition, topic[1], keyOf(row));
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
  private void writeSearched(Set<String> grownTopics) throws IOException {
    List<String> searched = new ArrayList<>();
    for (String topic : grownTopics) {
      out.accept(
          "Partitions seem to have been added to %s, so the script also stops for a key that has a value in another partition. Take the line of such a key out of the script."
              .formatted(topic));
      IntStream.range(0, Integer.parseInt(topics.get(topic)[2]))
          .filter(each -> !scope.containsKey(topic + "-" + each))
          .forEach(each -> searched.add(topic + " " + each + " 0"));
    }
    if (!grownTopics.isEmpty()) {
      scope
          .values()
          .forEach(each -> searched.add(ScopeFile.row(each) + " " + each.comparedOffset()));
    }
    Files.write(work.resolve("searched"), searched);
  }

  private void release(Gate gate, Path rows, ListedDeletions keys) throws IOException {
    BitSet released = new BitSet();
    gate.release(null, change -> released.set(change.key().number()));
    try (RowReader reader = new RowReader(rows);
        Writer file = Files.newBufferedWriter(work.resolve("released"))) {
      for (Row row = reader.take(); row != null; row = reader.take()) {
        if (released.get(keys.numberOf(row.partition().toString(), keyOf(row)))) {
          file.write(row.line() + "\n");
        }
      }
    }
  }
}
