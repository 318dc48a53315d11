package org.logdiff.repair.gate;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.Gate;
import org.logdiff.analysis.advice.repair.KeyChange;
import org.logdiff.analysis.advice.repair.Ruling;
import org.logdiff.analysis.advice.repair.ScopedPartition;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.decide.BlankTable;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.row.Messages;
import org.logdiff.cli.row.Row;
import org.logdiff.format.disk.EvidenceView;

/** Writes what the gate has found into the files for people, beside the saved file. */
final class GateResult {
  private final Gate gate;
  private final Decisions decisions;
  private final RecordDecoder decoder;
  private final String stem;
  private final String resendFile;
  private final boolean wasResendAsked;
  private final boolean writesAll;
  private final BlankTable table;
  private final ChangeText text = new ChangeText();
  private final Set<TopicPartition> undecided = new LinkedHashSet<>();
  private final Set<String> writtenFrameworks = new TreeSet<>();
  private boolean hasOutdated;
  private boolean suggestsSecondCause;

  /**
   * @param stem with which the paths of the files for people begin
   */
  GateResult(Gate gate, Decisions decisions, RecordDecoder decoder, String stem, boolean writesAll)
      throws IOException {
    this.decoder = decoder;
    resendFile = stem + ".resend.txt";
    wasResendAsked = Files.exists(Path.of(resendFile));
    this.gate = gate;
    this.decisions = decisions;
    this.stem = stem;
    this.writesAll = writesAll;
    table = new BlankTable(decisions, decoder);
    gate.forEach(this::add);
  }

  private void add(KeyChange change) {
    text.add(change);
    // A key that was created again contradicts nothing, unless it was sent again at our request.
    suggestsSecondCause |=
        (wasResendAsked || change.means() != KeyChange.Means.SUPERSEDED)
            && decisions.contradictsEvidence(change.key());
    ScopedPartition partition = decisions.partitionOf(change.key());
    if (change.means() == KeyChange.Means.WRITE && partition.isOfFramework()) {
      writtenFrameworks.add(partition.topic());
    }
    // A framework's keys have one question for the whole application.
    if (change.means() == KeyChange.Means.UNDECIDED && (writesAll || !partition.isOfFramework())) {
      table.add(change.key());
      undecided.add(nameOf(partition));
      hasOutdated |= isOutdated(change);
    }
  }

  private static boolean isOutdated(KeyChange change) {
    return change.means() == KeyChange.Means.UNDECIDED
        && change.ruling().ground() == Ruling.Ground.OUTDATED;
  }

  /** The script's own saved file has the name of its backup, which has the control keys too. */
  void writeTable(EvidenceView view, Optional<Copies> fresh) throws IOException {
    if (table.size() == 0 || Files.exists(table.path(stem))) {
      return;
    }
    Optional<Copies> backup =
        fresh.isEmpty() && Files.isDirectory(Path.of(stem))
            ? Optional.of(FreshCopies.in(view, Path.of(stem)))
            : Optional.empty();
    table.addControls(
        backup
            .filter(each -> each.directories().keySet().containsAll(decisions.scope().keySet()))
            .or(() -> fresh)
            .orElseThrow(FreshCopies.Needed::new));
    OutputFile.at(table.path(stem).toString()).write(table::write, true);
  }

  void show(
      boolean showsRoutes,
      boolean hasAnswers,
      Map<String, Set<Integer>> alreadyRebuilt,
      Consumer<String> out)
      throws IOException {
    text.show(out);
    if (!writtenFrameworks.isEmpty()) {
      out.accept(
          "This writes to topics of frameworks, which the plan only rebuilds: %s. Use --only to leave them out."
              .formatted(String.join(", ", writtenFrameworks)));
    }
    if (text.hasDecisions() || text.hasContradictions() || hasAnswers) {
      if (showsRoutes) {
        text.showRoutes(gate.routes(), decisions.scope().values(), alreadyRebuilt, writesAll, out);
      }
      String file = stem + ".change-" + gate.code() + ".csv";
      // Once a change has passed, its file is the record of what consumers got before.
      if (!gate.hasPassedBefore() || !Files.exists(Path.of(file))) {
        OutputFile.at(file).write(csv -> ChangeFile.write(gate, decoder, csv), true);
      }
      out.accept("Each key of this change is in " + file);
    }
    if (hasOutdated) {
      OutputFile.at(resendFile).write(this::writeOutdated, true);
      out.accept(
          "First make sure that the keys with outdated values do exist: an export that is old, of another table or with soft-deleted rows has deleted keys too. If they do, their latest records are lost. Then have the application send the keys in %s again, and run this again. To take an old value instead, copy the cell \"decision for value 1\" into the table's column \"decision\"."
              .formatted(resendFile));
    }
    if (table.size() > 0) {
      out.accept(
          "%s undecided: %s."
              .formatted(Figures.count(table.size(), "key is", "keys are"), table.countsByTopic()));
      out.accept(
          "Ask the teams that produce to these topics. They look in the system that the data comes from, and not in the topic, and give one of these:");
      out.accept(
          "  - The table, with keep or delete in the column \"decision\" of every row, or accept for a proposal. If a row has several values, copy the decision beside the right one. Some rows test the answer, and are never written.");
      out.accept(
          "  - For each topic, a list of all keys that exist today, with one key on each line and a last line END. A key with several fields needs a named column for each. A list that was read from the topic, or from a store that the topic fills, passes the checks and proves nothing.");
      if (!table.topicsWithNumbers().isEmpty()) {
        out.accept(
            "The table shows binary keys of %s as numbers, because they have 4 or 8 bytes, as those of Kafka's IntegerSerializer and LongSerializer do. If they are not numbers, a lookup by that column fails. The comparison's --keys FILE lists their bytes."
                .formatted(Words.and(table.topicsWithNumbers())));
      }
      out.accept("The table of the undecided keys is " + table.path(stem));
    }
  }

  private void writeOutdated(Appendable out) throws IOException {
    Printable printable = new Printable(true);
    gate.forEach(change -> {
      if (isOutdated(change)) {
        out.append(change.key().partitionName())
            .append('\t')
            .append(printable.text(change.key().readable()))
            .append('\n');
      }
    });
  }

  /**
   * @param rows gets the writer's rows
   */
  Passage handOn(Path rows, String approvedCode) throws IOException {
    boolean isOpen = gate.isOpenWith(approvedCode);
    Set<String> readers = new TreeSet<>();
    Set<TopicPartition> written = new LinkedHashSet<>();
    try (Writer out = Files.newBufferedWriter(rows)) {
      gate.release(
          approvedCode,
          change -> {
            Row row =
                Messages.row(change.key(), change.ruling().decision().orElseThrow())
                    .unchangedBelow(gate.unseenOffset(change.key()));
            out.write(row.line() + "\n");
            written.add(row.partition());
            decisions
                .partitionOf(change.key())
                .plan()
                .ifPresent(plan -> readers.addAll(plan.streamsReaders()));
          });
    }
    Map<TopicPartition, Passage.Way> routes = new LinkedHashMap<>();
    for (ScopedPartition each : decisions.scope().values()) {
      gate.routes()
          .of(each)
          .filter(route -> isOpen && !writesAll && !route.isBlocked())
          .ifPresent(route ->
              routes.put(nameOf(each), new Passage.Way(route, gate.routes().isAsProven(each))));
    }
    return new Passage(
        gate.code(),
        !isOpen,
        routes,
        rows,
        List.copyOf(written),
        List.copyOf(undecided),
        decisions.scope().values().stream()
            .filter(gate.routes()::refutePrintedRebuild)
            .map(GateResult::nameOf)
            .toList(),
        List.copyOf(readers),
        suggestsSecondCause);
  }

  private static TopicPartition nameOf(ScopedPartition partition) {
    return new TopicPartition(partition.topic(), partition.partition());
  }
}
