package org.logdiff.cli.export;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.command.export.SaveReport;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.output.text.Page;

/** Says what a save has written, and all that it has left out. */
final class SaveRenderer {
  private static final int LISTED = 10;

  private SaveRenderer() {}

  static void render(SaveReport report, String folder, Page page) throws IOException {
    List<SaveReport.Saved> saved = report.saved();
    if (!report.omissions().isEmpty()) {
      page.paragraph(0, "The save is INCOMPLETE.");
      for (String omission : report.omissions()) {
        page.item(2, "- ", omission);
      }
    } else if (saved.isEmpty()) {
      page.paragraph(0, "The logs have no such records, so there is nothing to save.");
    }
    if (!saved.isEmpty()) {
      page.path(
          0,
          "Saved " + records(saved.stream().mapToLong(SaveReport.Saved::records).sum()) + " in ",
          folder);
    }
    list(
        saved.stream().map(each -> each.name() + ": " + records(each.records())).toList(), 2, page);
    list(report.remarks(), 0, page);
  }

  private static void list(List<String> lines, int indent, Page page) throws IOException {
    for (String line : lines.subList(0, Math.min(LISTED, lines.size()))) {
      page.paragraph(indent, line);
    }
    if (lines.size() > LISTED) {
      page.paragraph(indent, "... and " + (lines.size() - LISTED) + " more");
    }
  }

  private static String records(long count) {
    return Figures.count(count, "record");
  }
}
