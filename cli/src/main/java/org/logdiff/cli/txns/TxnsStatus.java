package org.logdiff.cli.txns;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.transaction.health.LostMarker;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.health.WholeFates;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyReport;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.analysis.transaction.listing.WholeTransactionsReport;
import org.logdiff.cli.command.ExitStatus;

/**
 * The exit status of each view of {@code txns}. It is an error what the comparison or {@code check}
 * calls one.
 */
final class TxnsStatus {
  private TxnsStatus() {}

  static ExitStatus of(SurveyReport report) {
    return of(
        report.lostMarkers(),
        report.blocked().stream().flatMap(each -> each.open().stream()),
        report.notExamined(),
        report.isIncomplete());
  }

  static ExitStatus of(TransactionsReport report) {
    return of(
        report.fates().lostMarkers(),
        report.fates().open().stream(),
        report.notExamined(),
        report.isIncomplete());
  }

  static ExitStatus of(WholeTransactionsReport report) {
    return of(
        report.fates().lostMarkers(),
        report.fates().open().stream().map(WholeFates.Open::outlook),
        report.notExamined(),
        !report.failures().isEmpty());
  }

  private static ExitStatus of(
      List<LostMarker> lost, Stream<Outlook> open, List<NotExamined> notes, boolean isIncomplete) {
    boolean isUndetermined =
        notes.stream().anyMatch(note -> note.has(NotExamined.Cause.COMPARISON_UNDETERMINED));
    return lost.stream()
        .map(each -> ExitStatus.of(each.verdict()))
        .reduce(ExitStatus.CLEAN, ExitStatus::and)
        .and(open.anyMatch(Outlook::hangs) ? ExitStatus.ERROR_FOUND : ExitStatus.CLEAN)
        .and(isIncomplete ? ExitStatus.NOT_DONE : ExitStatus.CLEAN)
        .and(isUndetermined ? ExitStatus.UNDETERMINED : ExitStatus.CLEAN);
  }
}
