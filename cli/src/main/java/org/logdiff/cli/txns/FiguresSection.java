package org.logdiff.cli.txns;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.logdiff.analysis.diagnosis.transaction.health.HealthFigures;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyReport;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.output.text.Columns;
import org.logdiff.cli.output.text.Page;

/** The figures of transactional health, by topic and by transactional id. */
final class FiguresSection {
  private static final int INDENT = 2;
  private static final String NONE = "-";

  private final Page page;

  FiguresSection(Page page) {
    this.page = page;
  }

  /**
   * @param most how many rows each table has
   */
  void render(SurveyReport report, int most) throws IOException {
    if (report.topics().isEmpty()) {
      return;
    }
    table(
        "topic",
        report.topics().stream()
            .sorted(
                Comparator.comparing(
                    SurveyReport.OfTopic::figures, HealthFigures.MOST_HOLDING_FIRST))
            .map(each -> Map.entry(each.topic(), each.figures()))
            .toList(),
        most);
    table(
        "transactional id",
        report.producers().stream()
            .map(each ->
                Map.entry(
                    Objects.requireNonNullElse(
                        each.transactionalId(), "producer " + each.producerIds().get(0)),
                    each.figures()))
            .toList(),
        most);
    long untimed = report.topics().stream().mapToLong(each -> each.figures().untimed()).sum();
    page.blank();
    page.paragraph(
        INDENT,
        "A transaction counts once for each of its partitions. Its duration runs from the timestamp of its first record to that of its marker. The broker sets the marker's timestamp. The producer sets the record's, unless the topic has LogAppendTime. Median and p99 are such durations, and held is the share of time for which the last stable offset was held back."
            + (untimed == 0
                ? ""
                : " These figures leave out "
                    + Figures.count(untimed, "transaction")
                    + " whose timestamps the application has set.")
            + " Lag is in offsets.");
  }

  private void table(String heading, List<Map.Entry<String, HealthFigures>> rows, int most)
      throws IOException {
    Columns table =
        new Columns(
            "lrrrrrrrr",
            heading,
            "ended",
            "aborted",
            "median",
            "p99",
            "markers/s",
            "rec/txn",
            "lag",
            "held");
    for (Map.Entry<String, HealthFigures> row : rows.subList(0, Math.min(most, rows.size()))) {
      HealthFigures figures = row.getValue();
      table.add(
          row.getKey(),
          Long.toString(figures.committed() + figures.aborted()),
          percent(figures.abortShare()),
          duration(figures.medianMs()),
          duration(figures.percentile99Ms()),
          number(figures.markersPerSecond()),
          number(figures.recordsPerTransaction()),
          Long.toString(figures.stableOffsetLag()),
          percent(figures.heldShare()));
    }
    page.blank();
    table.renderInParts(page, INDENT);
    if (rows.size() > most) {
      page.paragraph(INDENT, "and " + (rows.size() - most) + " more: see --limit N or --json.");
    }
  }

  private static String percent(Double share) {
    return share == null ? NONE : number(100 * share) + "%";
  }

  private static String duration(Long ms) {
    return ms == null ? NONE : Figures.duration(ms);
  }

  /** Whole from 10 on, and with two significant digits below. */
  private static String number(Double value) {
    if (value == null) {
      return NONE;
    }
    return value >= 10
        ? Long.toString(Math.round(value))
        : BigDecimal.valueOf(value).round(new MathContext(2)).stripTrailingZeros().toPlainString();
  }
}
