package org.logdiff.cli.step;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.Gate;
import org.logdiff.analysis.advice.repair.KeyChange;
import org.logdiff.analysis.advice.repair.Ruling;
import org.logdiff.analysis.advice.repair.ScopedPartition;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.decide.FreshCopies;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.output.decode.RecordDecoder;

/**
 * Writes what the gate has found: the files for people beside the saved file, and those that
 * decisions.sh reads.
 */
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
  private final Set<String> undecided = new LinkedHashSet<>();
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
      undecided.add(ScopeFile.row(partition));
      hasOutdated |= isOutdated(change);
    }
  }

  private static boolean isOutdated(KeyChange change) {
    return change.means() == KeyChange.Means.UNDECIDED
        && change.ruling().ground() == Ruling.Ground.OUTDATED;
  }

  /** The script's own saved file has the name of its backup, which has the control keys too. */
  void writeTable(FreshCopies fresh) throws IOException {
    if (table.size() == 0 || Files.exists(table.path(stem))) {
      return;
    }
    Optional<Copies> copies =
        fresh.directory() == null && Files.isDirectory(Path.of(stem))
            ? Optional.of(FreshCopies.in(fresh.view(), Path.of(stem)))
            : Optional.empty();
    if (copies
        .filter(each -> each.directories().keySet().containsAll(decisions.scope().keySet()))
        .isEmpty()) {
      copies = fresh.ifPossible();
    }
    if (copies.isPresent()) {
      table.addControls(copies.get());
    }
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

  void handOn(Path work, String approvedCode) throws IOException {
    boolean isOpen = gate.isOpenWith(approvedCode);
    Set<String> readers = new TreeSet<>();
    try (Writer rows = Files.newBufferedWriter(work.resolve("decided"))) {
      gate.release(
          approvedCode,
          change -> {
            rows.write(
                Messages.row(change.key(), change.ruling().decision().orElseThrow()).line() + "\n");
            decisions
                .partitionOf(change.key())
                .plan()
                .ifPresent(plan -> readers.addAll(plan.streamsReaders()));
          });
    }
    List<String> routes = new ArrayList<>();
    for (ScopedPartition each : decisions.scope().values()) {
      gate.routes()
          .of(each)
          .filter(route -> isOpen && !writesAll && !route.isBlocked())
          .ifPresent(route ->
              routes.add(
                  String.join(
                      " ",
                      ScopeFile.row(each),
                      ScopeFile.list(route.sources()),
                      ScopeFile.list(route.rebuilt()),
                      gate.routes().isAsProven(each) ? "proven" : "decided")));
    }
    Files.write(work.resolve("routes"), routes);
    Files.write(work.resolve("undecided"), undecided);
    Files.write(
        work.resolve("refuted"),
        decisions.scope().values().stream()
            .filter(gate.routes()::refutePrintedRebuild)
            .map(ScopeFile::row)
            .toList());
    Files.writeString(work.resolve("unapproved"), isOpen ? "" : gate.code());
    Files.writeString(
        work.resolve("readers"), new Printable(true).text(String.join(", ", readers)));
    Files.writeString(work.resolve("second-cause"), suggestsSecondCause ? "true" : "");
  }
}
