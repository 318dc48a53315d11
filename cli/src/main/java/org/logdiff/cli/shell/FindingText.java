package org.logdiff.cli.shell;

import java.io.IOException;
import org.logdiff.analysis.report.Finding;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.FindingSection;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Page;

/** One finding by itself, for people, at 80 columns. */
public final class FindingText {
  private final FindingSection section;

  public FindingText(Appendable out, Paint paint, Printable printable, KeyDisclosure keys) {
    this.section =
        new FindingSection(new Page(out, paint, printable), new KeyLine(printable, keys));
  }

  public void render(Finding finding) throws IOException {
    section.render(finding);
  }

  /** What it is, on which replica and where. */
  public static String title(Finding finding) {
    return FindingSection.title(finding);
  }
}
