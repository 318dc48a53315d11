package org.logdiff.analysis.diagnosis.transaction.health;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OutlookTableTest {
  private static final Pattern ROW = Pattern.compile("(?m)^\\| `[a-z-]+` \\| `(?!waiting)[a-z-]+`");

  @Test
  void theManualHasTheSameRowsInTheSameOrder() throws IOException {
    String page = Files.readString(Path.of("..", "docs", "reference", "transactions.md"));
    assertEquals(
        Stream.concat(
                OutlookTable.ROWS.stream().map(OutlookTable.Row::reason),
                OutlookTable.CORRECTIONS.stream().map(OutlookTable.Correction::reason))
            .map(reason -> "| `%s` | `%s`".formatted(reason, reason.waiting()))
            .map(row -> row.toLowerCase(Locale.ROOT).replace('_', '-'))
            .toList(),
        ROW.matcher(page).results().map(MatchResult::group).toList());
  }
}
