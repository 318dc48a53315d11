package org.logdiff.cli.step;

import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.commons.csv.CSVFormat;
import org.logdiff.analysis.repair.Decision;
import org.logdiff.analysis.repair.Gate;
import org.logdiff.analysis.repair.KeyChange;
import org.logdiff.analysis.repair.SavedKey;
import org.logdiff.cli.output.csv.Cells;

/**
 * Writes the file that a colleague reviews: each key, what consumers get today and afterwards, and
 * who decided that.
 */
final class ChangeFile {
  private static final String NO_VALUE = "(no value)";
  private static final List<String> HEAD =
      List.of(
          "topic",
          "partition",
          "key",
          "consumers get today",
          "consumers will get",
          "by means of",
          "decided by",
          "attention");

  private ChangeFile() {}

  static void write(Gate gate, Appendable out) throws IOException {
    write(gate, UnaryOperator.identity(), out);
  }

  static void write(Gate gate, UnaryOperator<KeyChange> shown, Appendable out) throws IOException {
    Cells.writeHead(out, HEAD);
    gate.forEach(
        line -> {
          KeyChange change = shown.apply(line);
          SavedKey key = change.key();
          if (change.ruling().decision().isPresent()) {
            String today =
                change
                    .today()
                    .map(each -> value(key, each))
                    .orElse("(a value that is not in the saved file)");
            CSVFormat.RFC4180.printRecord(
                out,
                Cells.of(key.topic()),
                key.partition(),
                Cells.of(key.readable()),
                today,
                change.means() == KeyChange.Means.SUPERSEDED
                    ? today
                    : value(key, change.ruling().decision().get()),
                change.isAlreadyWritten()
                    ? "nothing: the record is already written"
                    : means(change.means()),
                ChangeText.words(change.ruling().ground()),
                change.concern().map(ChangeText::words).orElse(""));
          }
        });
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
