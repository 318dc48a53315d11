package org.logdiff.analysis.diagnosis.check.account;

import java.util.List;
import org.logdiff.analysis.report.NotExamined;

/**
 * Whether {@code start}, {@code salvage} or {@code export} may answer with status 0. Only {@link
 * #of} makes a conclusion, and it takes the balances of the logs, so no command can be green
 * without having accounted for every offset.
 */
public final class Conclusion {
  private final boolean hasError;
  private final boolean isOpen;
  private final boolean hasUnverifiedGaps;

  private Conclusion(boolean hasError, boolean isOpen, boolean hasUnverifiedGaps) {
    this.hasError = hasError;
    this.isOpen = isOpen;
    this.hasUnverifiedGaps = hasUnverifiedGaps;
  }

  /**
   * @param balances of all logs that the answer is about
   * @param hasError whether the command has proven a loss or another error
   */
  public static Conclusion of(List<Balance> balances, List<NotExamined> notes, boolean hasError) {
    List<Entry> absent = balances.stream().flatMap(each -> each.absent().stream()).toList();
    return new Conclusion(
        hasError || absent.stream().anyMatch(entry -> entry.reason() == Reason.UNREADABLE),
        absent.stream()
                .anyMatch(entry -> entry.status().isOpen() && entry.reason() != Reason.UNREADABLE)
            || notes.stream().anyMatch(NotExamined::leavesVerdictOpen),
        absent.stream().anyMatch(entry -> entry.status() == Reason.Status.UNVERIFIED));
  }

  public boolean hasError() {
    return hasError;
  }

  /** Whether records may be missing, apart from those whose loss is proven. */
  public boolean isOpen() {
    return isOpen;
  }

  public boolean isGreen() {
    return !hasError && !isOpen;
  }

  /** Whether a sentence may say that no record is lost, and not only that no loss was found. */
  public boolean isProven() {
    return isGreen() && !hasUnverifiedGaps;
  }
}
