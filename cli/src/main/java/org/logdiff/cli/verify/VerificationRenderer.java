package org.logdiff.cli.verify;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Page;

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
    boolean isAgainstFiles =
        verification.exhibitsInFiles() > 0
            || verification.filesInManifest() > 0
            || verification.findingsReproduced() != null;
    headline(page, verification.outcome());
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
    if (verification.findingsReproduced() != null) {
      page.paragraph(
          2,
          of(verification.findingsReproduced(), verification.findings(), "finding")
              + " found again by comparing the replicas.");
    }
    switch (verification.outcome()) {
      case VERIFIED ->
          page.paragraph(2, "Every field that follows from the files equals a new comparison.");
      case VERIFIED_WITHOUT_WORDING ->
          page.paragraph(
              2,
              "The verdicts, findings, replicas and cited batches equal a new comparison. Do not rely on"
                  + " the report's sentences and commands; compare the replicas yourself for those.");
      case JUDGED_DIFFERENTLY ->
          page.paragraph(
              2,
              "Either the report was changed, or logdiff's rules were. Compare the replicas"
                  + " yourself, and follow the new plan. The wording was not checked.");
      case CONSISTENT_IN_ITSELF -> page.paragraph(2, "An edited report can pass this check.");
      case FAILED, INCOMPLETE -> {}
    }
    for (String note : verification.notes()) {
      page.paragraph(2, note);
    }
  }

  private static void headline(Page page, Verification.Outcome outcome) throws IOException {
    page.heading(
        0,
        switch (outcome) {
          case FAILED -> Style.BAD;
          case VERIFIED, VERIFIED_WITHOUT_WORDING -> Style.GOOD;
          case INCOMPLETE, JUDGED_DIFFERENTLY, CONSISTENT_IN_ITSELF -> Style.WARNING;
        },
        switch (outcome) {
          case FAILED -> "The report failed verification.";
          case INCOMPLETE -> "The report is not verified, because some of it could not be checked.";
          case JUDGED_DIFFERENTLY ->
              "The report is not verified: this build judges the files differently.";
          case CONSISTENT_IN_ITSELF ->
              "Only the report's own consistency was checked, and no fault was found.";
          case VERIFIED_WITHOUT_WORDING ->
              "The report is verified. Its wording was not checked, because another build of"
                  + " logdiff wrote it.";
          case VERIFIED -> "The report is verified.";
        });
  }

  private static String of(int verified, int all, String what) {
    return Figures.number(verified) + " of " + Figures.count(all, what);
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
