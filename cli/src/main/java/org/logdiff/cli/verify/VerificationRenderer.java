package org.logdiff.cli.verify;

import java.io.IOException;
import java.util.List;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;

/** What has become of a document when it was checked, for people. */
public final class VerificationRenderer {
  private final Paint paint;
  private final Printable printable;

  public VerificationRenderer(Paint paint, Printable printable) {
    this.paint = paint;
    this.printable = printable;
  }

  public void render(Verification verification, Appendable out) throws IOException {
    Page page = new Page(out, paint, printable);
    list(page, "Failed", verification.problems());
    list(page, "Not checked", verification.notChecked());
    list(
        page,
        "Written by another build, and judged differently today",
        verification.judgedDifferently());
    page.blank();
    boolean holds = verification.problems().isEmpty();
    boolean isAgainstFiles =
        verification.exhibitsInFiles() > 0
            || verification.filesInManifest() > 0
            || verification.findingsReproduced() != null;
    page.heading(
        0,
        holds ? Style.GOOD : Style.BAD,
        !holds
            ? "The report failed verification."
            : isAgainstFiles
                ? "The report is verified."
                : "The report is valid in itself, but was not checked against the brokers' files.");
    String ranges = "cited byte range";
    if (verification.exhibitsInDocument() > 0) {
      page.paragraph(
          2,
          "Checked against the bytes that the report quotes: "
              + of(verification.exhibitsInDocument(), verification.exhibits(), ranges)
              + ".");
    }
    if (isAgainstFiles && verification.exhibits() > 0) {
      page.paragraph(
          2,
          "Checked against the brokers' files: "
              + of(verification.exhibitsInFiles(), verification.exhibits(), ranges)
              + ".");
    }
    if (isAgainstFiles && verification.files() > 0) {
      page.paragraph(
          2,
          "Checked by SHA-256: "
              + of(verification.filesInManifest(), verification.files(), "file")
              + ".");
    }
    page.paragraph(
        2,
        verification.findingsReproduced() != null
            ? of(verification.findingsReproduced(), verification.findings(), "finding")
                + " found again by comparing the replicas."
            : isAgainstFiles
                ? "The replicas were not compared again: that needs the directories of at least two"
                    + " brokers."
                : "To check the findings too, name the brokers' log dirs after the report.");
  }

  private static String of(int verified, int all, String what) {
    return verified + " of " + Phrases.count(all, what, what + "s");
  }

  private static void list(Page page, String title, List<Problem> problems) throws IOException {
    if (problems.isEmpty()) {
      return;
    }
    page.blank();
    page.heading(0, Style.STRONG, title);
    for (Problem problem : problems) {
      String where = problem.where().isEmpty() ? "" : problem.where() + ": ";
      page.item(2, "- ", where + problem.what());
    }
  }
}
