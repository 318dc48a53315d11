package org.logdiff.repair.gate;

import static org.logdiff.repair.gate.ChangeText.keys;

import java.nio.file.Path;
import java.util.function.Consumer;
import org.logdiff.analysis.advice.repair.AnswerCheck;
import org.logdiff.analysis.advice.repair.ListCheck;
import org.logdiff.analysis.advice.repair.TableCheck;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.decide.Answers;
import org.logdiff.cli.decide.FilledTable;
import org.logdiff.cli.decide.KeyList;

/** Says what each given file answers, and what its checks have shown. */
record AnswerText(Consumer<String> out) {
  private static final int MOST_NAMED_FILES = 5;

  void show(Answers.Read answers) {
    answers.tables().forEach(this::showTable);
    answers.lists().forEach(this::showList);
    if (!answers.skipped().isEmpty()) {
      out.accept(
          "These files are not read, because no topic with disputed keys has their name: %s."
              .formatted(
                  Words.some(
                      answers.skipped().stream().map(Path::toString).toList(), MOST_NAMED_FILES)));
    }
  }

  private static String whyUnchecked(TableCheck.Result table) {
    if (table.changedControls() > 0) {
      return "it contradicts control keys that the application may have deleted or created since";
    }
    if (table.controls().live().right() + table.controls().deleted().right() == 0) {
      return "no control row confirms it";
    }
    String accepts = "\"accept\" only repeats logdiff's proposal";
    String tooFew = "too few control rows with similar keys confirm it";
    if (table.uncheckedAccepts() == 0) {
      return tooFew;
    }
    return table.uncheckedAccepts() == table.uncheckedRows()
        ? accepts
        : "%s (%s), and for the others %s"
            .formatted(accepts, keys(table.uncheckedAccepts()), tooFew);
  }

  private void showTable(FilledTable.Read read) {
    TableCheck.Result table = read.checked();
    long live = table.controls().live().right();
    long deleted = table.controls().deleted().right();
    out.accept(
        read.file()
            + " answers for "
            + keys(table.rows())
            + "."
            + (live + deleted == 0
                ? ""
                : " It is right about %s live and %s deleted control keys."
                    .formatted(live, deleted)));
    if (read.hiddenRows() > 0) {
      out.accept(
          "  It has %s, as a filter leaves them. Are their decisions meant too? Approve the change only if they are."
              .formatted(Figures.count(read.hiddenRows(), "hidden row")));
    } else if (table.uncheckedRows() > 0) {
      out.accept(
          "  The answer could not be checked for %s, because %s."
              .formatted(keys(table.uncheckedRows()), whyUnchecked(table)));
    } else if (table.keptRows() > 0 && deleted == 0) {
      out.accept("  Without a deleted control key, it could not be checked for soft-deleted rows.");
    }
    if (table.unmatchedRows() > 0) {
      out.accept(
          "  It says delete for %s and keep for no similar key, as a lookup does that never finds a match.%s"
              .formatted(
                  keys(table.unmatchedRows()),
                  table.hasOldForm()
                      ? " The apostrophe before this table's keys makes every lookup fail."
                      : ""));
    }
    if (read.unfit() > 0) {
      out.accept(
          "  %s not used, because the column key was changed there."
              .formatted(Figures.count(read.unfit(), "row is", "rows are")));
    }
    if (read.unused() > 0) {
      out.accept(
          "  %s no longer disputed, or not part of this run."
              .formatted(
                  Figures.count(read.unused(), "key of the table is", "keys of the table are")));
    }
  }

  private void showList(KeyList.Read read) {
    ListCheck.Result list = read.checked();
    long live = list.controls().live().right();
    long deleted = list.controls().deleted().right();
    out.accept(
        "The list of %s was checked against %s live and %s deleted keys. It has %s of the disputed keys, and lacks %s."
            .formatted(list.topic(), live, deleted, list.listed(), list.absent()));
    if (live < AnswerCheck.LEAST_CONTROLS) {
      out.accept("  With so few live keys, it could not be checked for completeness.");
    }
    if (list.listedDeletions() > 0) {
      out.accept(
          "  It contradicts the comparison: it has %s of the %s that seem to be deleted."
              .formatted(list.listedDeletions(), keys(list.proposedDeletions())));
    }
    if (list.listedUnchanged() > 0 && deleted < AnswerCheck.LEAST_CONTROLS) {
      out.accept("  Make sure that it has no soft-deleted rows, which could not be checked.");
    }
    if (list.repeatsLikeLog()) {
      out.accept(
          "  It seems to be read from the topic itself, and then proves nothing. Export the keys from the system that the data comes from.");
    } else if (list.isLikeReplica() && list.listedDeletions() > 0) {
      out.accept(
          "  It agrees with one replica on every key. If it was read from the topic, or from a store that the topic fills, it proves nothing.");
    }
    if (read.behindTheEnd() > 0) {
      out.accept(
          "  It cannot decide %s that a cut at its end could have removed. If the list is whole, add a last line END."
              .formatted(keys(read.behindTheEnd())));
    }
    if (read.unclear() > 0) {
      out.accept(
          "  It cannot decide %s that it may have in another spelling or column."
              .formatted(keys(read.unclear())));
      read.unreadableFields()
          .forEach(
              field -> out.accept("  The key's field " + field + " cannot be read in some rows."));
    }
    if (read.unprovenEncoding() > 0) {
      out.accept(
          "  It cannot decide %s with characters outside ASCII, because it does not prove that its encoding has kept those characters."
              .formatted(keys(read.unprovenEncoding())));
    }
    if (list.isTooLong()) {
      out.accept(
          "  It has %s entries, but the topic has only about %s keys. It may be of another table, or have soft-deleted rows."
              .formatted(list.entries(), list.keysOfTopic()));
    }
  }
}
