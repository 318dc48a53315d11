package org.logdiff.repair.gate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.RepairScope;
import org.logdiff.analysis.advice.repair.Route;
import org.logdiff.analysis.advice.repair.ScopedPartition;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.decide.SavedFile;
import org.logdiff.cli.option.SchemaOptions;
import org.logdiff.cli.row.Row;
import org.logdiff.cli.row.RowReader;
import org.logdiff.format.disk.EvidenceView;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/** Asks the gate about the file saved.jsonl of a folder, as a step would, and keeps its answer. */
final class GateRun {
  final Map<String, ScopedPartition> scope = new LinkedHashMap<>();
  final Map<String, Set<Integer>> rebuilt = new HashMap<>();

  KeyGate.Writes writes = KeyGate.Writes.ALL;
  Path copies;
  Passage passage;

  private final Path folder;

  /** What a run of a script can be given. */
  @CommandLine.Command
  private static final class Given {
    @Option(names = "--answer")
    List<String> answers = new ArrayList<>();

    @Option(names = "--approve")
    String approval = "";

    @Option(names = "--put-back")
    String putBack;

    @Option(names = "--put-back-all")
    boolean putsBackAll;

    @Option(names = "--attended")
    boolean isAttended;

    @Option(names = "--journal")
    Path journal;

    @CommandLine.Mixin SchemaOptions schemas;
  }

  /** Work that can be refused. */
  interface Work {
    void on(Consumer<String> out) throws IOException;
  }

  GateRun(Path folder) {
    this.folder = folder;
  }

  /** Broker 1 leads. */
  void include(
      String topic,
      int partition,
      long comparedOffset,
      Set<Integer> correct,
      int partitionCount,
      RepairScope plan,
      Route begun) {
    scope.put(
        topic + "-" + partition,
        new ScopedPartition(
            topic,
            partition,
            comparedOffset,
            correct,
            1,
            partitionCount,
            Optional.ofNullable(plan),
            Optional.ofNullable(begun),
            Optional.empty()));
  }

  void include(String topic, int partition, long comparedOffset) {
    include(topic, partition, comparedOffset, Set.of(), 0, null, null);
  }

  /**
   * @param status 1 if the gate is to refuse, and else 0
   * @return what it has said
   */
  String decide(int status, String... options) throws IOException {
    Given given = CommandLine.populateCommand(new Given(), options);
    KeyGate.Question question =
        new KeyGate.Question(
            writes,
            given.answers,
            given.putsBackAll,
            given.approval,
            Objects.requireNonNullElse(given.journal, folder),
            given.isAttended,
            rebuilt,
            given.schemas.decoder(TestConsole.pipe().console, List.of()));
    KeyGate.Selection selection =
        new KeyGate.Selection(scope, Optional.ofNullable(given.putBack), given.putsBackAll);
    return said(
        status,
        out ->
            gate(out)
                .decide(
                    new EvidenceView(),
                    selection,
                    question,
                    Optional.of(FreshCopies.in(new EvidenceView(), copies)))
                .ifPresent(each -> passage = each));
  }

  String verify(int status) throws IOException {
    KeyGate.Selection selection = new KeyGate.Selection(scope, Optional.empty(), false);
    return said(
        status,
        out -> gate(out).verify(selection, FreshCopies.in(new EvidenceView(), copies), Map.of()));
  }

  private KeyGate gate(Consumer<String> out) throws IOException {
    return new KeyGate(
        new SavedFile(folder.resolve("saved.jsonl")), folder.resolve("store"), folder, out);
  }

  static String said(int status, Work work) throws IOException {
    StringBuilder said = new StringBuilder();
    Consumer<String> out = line -> said.append(new Printable(true).text(line)).append('\n');
    int actual = 1;
    try {
      work.on(out);
      actual = 0;
    } catch (KeyGate.Refusal e) {
      e.reasons().forEach(out);
    } catch (BadInput e) {
      out.accept(e.getMessage());
    }
    assertEquals(status, actual, said::toString);
    return said.toString();
  }

  /** Approves the change. For each escaped key, it has "delete" or the value. */
  Map<String, String> decided() throws IOException {
    if (passage.needsApproval()) {
      decide(0, "--approve=" + passage.code());
    }
    Map<String, String> decided = new LinkedHashMap<>();
    try (RowReader rows = new RowReader(passage.rows())) {
      for (Row row = rows.take(); row != null; row = rows.take()) {
        byte[] value = row.message().value();
        decided.put(row.message().key(), value == null ? "delete" : new String(value, UTF_8));
      }
    }
    return decided;
  }
}
