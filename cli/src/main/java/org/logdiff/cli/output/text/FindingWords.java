package org.logdiff.cli.output.text;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;

/** The parts of a finding's proof that text and page say alike. */
public final class FindingWords {
  /**
   * By the names that docs/internals/semantics.md gives them, and that steps carry for the JSON.
   */
  private static final Map<String, String> RULES =
      Map.of(
          "law T", "Compaction never removes a tombstone while an older value of its key is left.",
          "law M",
              "Compaction never removes a transaction marker while data of its transaction is left.",
          "law V",
              "Compaction never removes a key's last value, unless a tombstone followed or its transaction was aborted.",
          "law A", "Compaction removes aborted records in the first pass that reaches them.",
          "law E",
              "An empty control batch is what compaction leaves of a transaction marker. It ends no transaction.",
          "law D", "Compaction never goes past an open transaction.");

  private FindingWords() {}

  /** What Kafka guarantees and the reasoning relies on, as sentences. */
  public static List<String> rules(Finding finding) {
    return finding.reasoning().stream()
        .map(Step::rule)
        .filter(Objects::nonNull)
        .flatMap(names -> Stream.of(names.split(", ")))
        .distinct()
        .map(RULES::get)
        .filter(Objects::nonNull)
        .toList();
  }

  public static String certainty(Confidence confidence) {
    return switch (confidence) {
      case OBSERVED -> "Observed: it was read from the files.";
      case DERIVED -> "Derived: it follows from the files by Kafka's own rules.";
      case INFERRED -> "Inferred: it follows if the assumptions hold.";
    };
  }

  /** The heading of one of several possible causes; its assumptions go on from it. */
  public static String cause(Finding finding, Reading cause) {
    return (finding.replica() == null
            ? "Possible cause: "
            : finding.readings().indexOf(cause) == 0 ? "Most likely cause: " : "Alternative: ")
        + cause.kind().id()
        + (cause.replica() == null ? "" : " on " + cause.replica())
        + (cause.assumptions().isEmpty() ? "" : ", if");
  }

  /** Where in its file a piece of evidence is; no position if it is the file as a whole. */
  public static String place(Exhibit evidence, BrokerNames names) {
    return Stream.of(
            names.holding(evidence.file()).orElse(evidence.replica()),
            evidence.offset() == null ? null : "offset " + evidence.offset(),
            evidence.position() == 0 && evidence.length() == 0
                ? null
                : Figures.count(evidence.length(), "byte") + " at position " + evidence.position())
        .filter(Objects::nonNull)
        .collect(Collectors.joining(", "));
  }
}
