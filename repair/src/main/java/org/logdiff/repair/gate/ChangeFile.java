package org.logdiff.repair.gate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.logdiff.analysis.advice.repair.Decision;
import org.logdiff.analysis.advice.repair.Gate;
import org.logdiff.analysis.advice.repair.KeyChange;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.cli.decide.KeyColumns;
import org.logdiff.cli.output.csv.Cells;
import org.logdiff.cli.output.decode.RecordDecoder;

/**
 * Writes the file that a colleague reviews: each key, what consumers get today and afterwards, and
 * who decided that.
 */
final class ChangeFile {
  private static final String NO_VALUE = "(no value)";
  private static final List<String> HEAD_AFTER_KEY =
      List.of(
          "consumers get today", "consumers will get", "by means of", "decided by", "attention");

  private ChangeFile() {}

  static void write(Gate gate, RecordDecoder decoder, Appendable out) throws IOException {
    write(gate, decoder, UnaryOperator.identity(), out);
  }

  static void write(
      Gate gate, RecordDecoder decoder, UnaryOperator<KeyChange> shown, Appendable out)
      throws IOException {
    KeyColumns fields = new KeyColumns(decoder);
    gate.forEach(change -> fields.add(change.key()));
    Cells.writeHead(
        out,
        Stream.of(List.of("topic", "partition", "key"), fields.head(), HEAD_AFTER_KEY)
            .flatMap(List::stream)
            .toList());
    gate.forEach(change -> {
      SavedKey key = change.key();
      List<Object> cells =
          new ArrayList<>(
              List.of(Cells.of(key.topic()), key.partition(), Cells.of(key.readable())));
      cells.addAll(fields.cells(key));
      cells.addAll(cellsAfterKey(shown.apply(change)));
      CSVFormat.RFC4180.printRecord(out, cells.toArray());
    });
  }

  private static List<String> cellsAfterKey(KeyChange change) {
    SavedKey key = change.key();
    String today =
        change
            .today()
            .map(each -> value(key, each))
            .orElse("(a value that is not in the saved file)");
    String means =
        change.isAlreadyWritten()
            ? "nothing: the record is already written"
            : means(change.means());
    String ground = ChangeText.words(change.ruling().ground());
    if (change.means() == KeyChange.Means.SUPERSEDED) {
      return List.of(today, today, means, "the producer", "");
    }
    return change
        .ruling()
        .decision()
        .map(decision ->
            List.of(
                today,
                value(key, decision),
                means,
                ground,
                change.concern().map(ChangeText::words).orElse("")))
        .orElseGet(() -> List.of(today, "(undecided)", means, "", ground));
  }

  private static String value(SavedKey key, Decision decision) {
    return decision.kept(key).map(each -> Cells.of(each.readable())).orElse(NO_VALUE);
  }

  private static String means(KeyChange.Means means) {
    return switch (means) {
      case REBUILD -> "a rebuild of the replicas that differ";
      case WRITE -> "a new record";
      case SUPERSEDED -> "nothing: a producer has written the key since";
      case WAIT, UNDECIDED -> "nothing yet: the partition has to wait";
    };
  }
}
