package org.logdiff.cli.clean;

import java.util.List;
import org.logdiff.analysis.diagnosis.cleaner.OffsetRuling;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable.Column;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable.Row;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable.Section;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.json.NotExaminedJson;
import org.logdiff.cli.output.json.ToolJson;

/** The decisions of several brokers' cleaners, side by side. */
record CleanersJson(
    String schema,
    ToolJson tool,
    String partition,
    String verdict,
    long atMs,
    boolean passSupposed,
    List<CleanerJson> replicas,
    List<SectionJson> sections,
    boolean moreLosses,
    List<String> failures,
    List<NotExaminedJson> notExamined) {
  static CleanersJson of(
      CleanerTable table, ComparisonReport report, List<NotExamined> notes, ToolJson tool) {
    return new CleanersJson(
        /* schema= */ "logdiff-cleaners/1",
        tool,
        table.partition(),
        /* verdict= */ Names.hyphenated(report.verdict()),
        table.atMs(),
        table.isPassSupposed(),
        /* replicas= */ table.columns().stream().map(CleanerJson::of).toList(),
        /* sections= */ table.sections().stream().map(SectionJson::of).toList(),
        /* moreLosses= */ table.hasMoreLosses(),
        report.failures(),
        /* notExamined= */ notes.stream().map(NotExaminedJson::of).toList());
  }

  record CleanerJson(
      @BrokerName String name,
      String nextPass,
      long logStartOffset,
      long logEndOffset,
      long lastStableOffset,
      long deleteRetentionMs,
      boolean retention,
      List<String> assumedSettings,
      List<String> missingEvidence,
      Long stalledSinceMs) {
    static CleanerJson of(Column column) {
      return new CleanerJson(
          /* name= */ column.replica(),
          /* nextPass= */ Names.hyphenated(column.nextPass()),
          column.logStartOffset(),
          column.logEndOffset(),
          column.lastStableOffset(),
          column.deleteRetentionMs(),
          /* retention= */ column.hasRetention(),
          column.assumedSettings(),
          /* missingEvidence= */ column.missingEvidence().stream().map(Names::hyphenated).toList(),
          column.stalledSinceMs());
    }
  }

  record SectionJson(
      String finding,
      String fingerprint,
      boolean otherCauses,
      List<RowJson> rows,
      boolean moreRecords) {
    static SectionJson of(Section section) {
      return new SectionJson(
          /* finding= */ section.loss().map(loss -> loss.kind().id()).orElse(null),
          /* fingerprint= */ section.loss().map(Finding::fingerprint).orElse(null),
          /* otherCauses= */ section.hasOtherCauses(),
          /* rows= */ section.rows().stream().map(RowJson::of).toList(),
          /* moreRecords= */ section.hasMoreRecords());
    }
  }

  record RowJson(
      Long firstOffset,
      Long lastOffset,
      String type,
      boolean lost,
      boolean offsetInferred,
      List<CellJson> cells) {
    static RowJson of(Row row) {
      return new RowJson(
          /* firstOffset= */ row.offsets() == null ? null : row.offsets().first(),
          /* lastOffset= */ row.offsets() == null ? null : row.offsets().last(),
          /* type= */ Names.hyphenated(row.type()),
          /* lost= */ row.isLostRecord(),
          row.isOffsetInferred(),
          /* cells= */ row.cells().stream().map(CellJson::of).toList());
    }
  }

  record CellJson(
      String fate,
      boolean inferred,
      Long causeOffset,
      Long markerOffset,
      Long notBeforeMs,
      boolean waitsForRoll,
      boolean expired) {
    static CellJson of(OffsetRuling cell) {
      return new CellJson(
          /* fate= */ Names.hyphenated(cell.fate()),
          cell.fate().isInferred(),
          cell.causeOffset(),
          cell.markerOffset(),
          cell.notBeforeMs(),
          cell.waitsForRoll(),
          cell.isExpired());
    }
  }
}
