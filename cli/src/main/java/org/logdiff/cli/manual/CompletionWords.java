package org.logdiff.cli.manual;

import java.util.Arrays;
import java.util.List;
import org.logdiff.analysis.report.FindingKind;

/** What the value of an option or parameter can be, by its label, where there is a list of it. */
public final class CompletionWords {
  private CompletionWords() {}

  /** Empty if there is no list, or none that fits every place. */
  public static List<String> of(String label) {
    return switch (label) {
      case "FINDING_ID" -> Arrays.stream(FindingKind.values()).map(FindingKind::id).toList();
      case "KIND" -> List.of("data", "marker", "tombstone", "empty", "damaged");
      case "WHEN" -> List.of("auto", "always", "never");
      case "HOW" -> List.of("auto", "none", "string", "hex", "json", "int64");
      case "VERSION" -> List.of("3.9", "4.0", "4.1", "4.4");
      default -> List.of();
    };
  }
}
