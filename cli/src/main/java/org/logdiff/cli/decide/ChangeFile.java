package org.logdiff.cli.decide;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.csv.CSVFormat;
import org.logdiff.analysis.repair.Copies;
import org.logdiff.analysis.repair.Decision;
import org.logdiff.analysis.repair.Gate;
import org.logdiff.analysis.repair.KeyChange;
import org.logdiff.analysis.repair.ListedDeletions;
import org.logdiff.analysis.repair.SavedKey;
import org.logdiff.cli.writer.Escaped;
import org.logdiff.cli.writer.Row;
import org.logdiff.cli.writer.RowReader;
import org.logdiff.format.Bytes;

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
    Cells.writeHead(out, HEAD);
    gate.forEach(
        change -> {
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
                means(change.means()),
                ChangeText.words(change.ruling().ground()),
                change.concern().map(ChangeText::words).orElse(""));
          }
        });
  }

  /** For the tombstones that a script carries. Returns how many there are. */
  static long write(Path rows, Copies backup, String decidedBy, Appendable out) throws IOException {
    Cells.writeHead(out, HEAD);
    long count = 0;
    try (RowReader reader = new RowReader(rows)) {
      while (reader.peek() != null) {
        Row first = reader.peek();
        List<Bytes> keys = new ArrayList<>();
        while (reader.peek() != null && reader.peek().partition().equals(first.partition())) {
          keys.add(Bytes.copyOf(Escaped.bytes(reader.take().message().key())));
        }
        count += keys.size();
        ListedDeletions.find(
            backup,
            first.partition().toString(),
            keys,
            (key, value, brokers) -> {
              try {
                CSVFormat.RFC4180.printRecord(
                    out,
                    Cells.of(first.partition().topic()),
                    first.partition().partition(),
                    Cells.of(key),
                    value.map(Cells::of).orElse(NO_VALUE),
                    NO_VALUE,
                    means(KeyChange.Means.WRITE),
                    decidedBy,
                    brokers.isEmpty() ? "" : "the value is on " + ChangeText.brokers(brokers));
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            });
      }
    }
    return count;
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
