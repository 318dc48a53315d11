package org.logdiff.cli.output.text;

import java.util.Objects;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;

/** An {@link AffectedTransaction} in the words that all views share. */
public final class OutcomeWords {
  private OutcomeWords() {}

  /**
   * The true outcome and the one that is served, as a sentence.
   *
   * @param subject the transaction or one of its records, as in {@code The value at offset 6}
   */
  public static String of(String subject, AffectedTransaction transaction) {
    return subject
        + " "
        + outcome(transaction)
        + (transaction.marker().isKnownMarker() ? ", but " : "; ")
        + transaction.lacking().stream()
            .map(each -> lack(each, transaction))
            .distinct()
            .collect(Collectors.joining("; "))
        + ".";
  }

  private static String outcome(AffectedTransaction transaction) {
    String outcome = transaction.marker() == Lack.COMMIT ? "committed" : "aborted";
    return switch (transaction.certainty().type()) {
      case PROVEN -> "was " + outcome;
      case PROBABLE -> "was probably " + outcome;
      case UNDECIDED -> "may have been committed or aborted";
    };
  }

  private static String lack(AffectedTransaction.Lacking lacking, AffectedTransaction transaction) {
    return Objects.requireNonNullElse(lacking.finding().replica(), "every replica")
        + (transaction.certainty().replica() == FindingCertainty.PROVEN ? "" : " probably")
        + " lacks the marker"
        + switch (lacking.served()) {
          case COMMITTED -> " and treats the transaction as committed";
          case ABORTED -> " and treats the transaction as aborted";
          case OPEN -> " and keeps the transaction open";
          case UNKNOWN -> "";
        };
  }

  /**
   * The coordinator's time, in parentheses to append to a range of offsets. Empty if the time is
   * unknown, or the marker's offset is known.
   */
  public static String decision(Finding finding) {
    Long decidedMs = finding.detail().loss().decidedMs();
    if (decidedMs == null
        || LossDetail.Offsets.possibleFor(finding)
            .filter(all -> all.span().count() == 1)
            .isPresent()) {
      return "";
    }
    Lack type = Lack.of(finding);
    return (finding.confidence() == Confidence.INFERRED ? " (probably " : " (")
        + (type == Lack.COMMIT ? "committed" : type == Lack.ABORT ? "aborted" : "ended")
        + " at "
        + Times.readable(decidedMs)
        + ")";
  }
}
