package org.logdiff.cli.option;

import java.util.function.Function;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Results;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.cli.output.redact.Redaction;

/** Redacts a command's report and plans it again, so that no step has a hidden name. */
public final class RedactedResult {
  private RedactedResult() {}

  /**
   * @param resultOf the command's way from a report to its result
   */
  public static <R extends Record> Result<R> of(
      Redaction redaction, Result<R> plain, Class<R> type, Function<R, Result<R>> resultOf) {
    return redaction == Redaction.NONE
        ? plain
        : Results.redacted(
            plain,
            redaction.of(plain.report(), type),
            plain.ofStarts().stream()
                .map(each -> redaction.of(each, PartitionFacts.class))
                .toList(),
            resultOf);
  }
}
