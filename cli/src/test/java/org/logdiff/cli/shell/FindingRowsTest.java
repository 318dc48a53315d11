package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.shell.FindingRows.Row;

/** The list of findings on a terminal of 80 columns. */
class FindingRowsTest {
  @Test
  void theKindsBecomeHeadingsBeforeAnythingIsShortened() throws IOException {
    String partition = "checkout-carts-items-changelog-12";
    assertEquals(
        List.of(
            "  lost-abort-marker:",
            "    1  checkout-carts-items-changelog-12  at 5, p1001",
            "  lost-tombstone:",
            "    2  checkout-carts-items-changelog-12  offset 471100, sha256:c4f39ab8"),
        lines(
            new Row("1", partition, "lost-abort-marker", "at 5, p1001"),
            new Row("2", partition, "lost-tombstone", "offset 471100, sha256:c4f39ab8")));
  }

  @Test
  void aRowOfAnyLengthKeepsItsPartitionNumberAndItsOffsetOnOneLine() throws IOException {
    for (int topicLength = 1; topicLength < 250; topicLength++) {
      for (String key : List.of("k", "k".repeat(90), "鍵".repeat(40))) {
        String partition = "t".repeat(topicLength) + "-12";
        List<String> lines =
            lines(new Row("1", partition, "lost-tombstone", "offset 9876543210, " + key));
        String row = lines.get(lines.size() - 1);
        assertTrue(row.matches(" +1  t.*-12  .*offset 9876543210, .+"), row);
        assertTrue(Printable.columns(row) <= 80, row);
        assertEquals(!row.contains(partition) || !row.endsWith(key), row.contains("~"), row);
      }
    }
  }

  private static List<String> lines(Row... rows) throws IOException {
    StringBuilder out = new StringBuilder();
    new FindingRows(new Page(out, new Paint(false), new Printable(true)), 80).render(List.of(rows));
    return out.toString().lines().toList();
  }
}
