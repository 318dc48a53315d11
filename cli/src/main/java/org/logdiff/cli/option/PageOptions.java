package org.logdiff.cli.option;

import java.util.LinkedHashSet;
import java.util.Set;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.history.AffectedKeys;
import picocli.CommandLine.Option;

/** Files for people that are written beside the results. */
public final class PageOptions {
  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "Write the report as one self-contained HTML page; - is standard output.")
  private String report;

  @Option(
      names = "--remedy-script",
      paramLabel = "FILE",
      description =
          "Write a shell script that writes lost deletions again with Kafka's console producer, and"
              + " says in comments what else to do. It holds the keys.")
  private String remedyScript;

  @Option(
      names = "--keys",
      paramLabel = "FILE",
      description =
          "Write the affected keys, one per line: the partition, a tab, and the key as text or as 0x and hex; - is standard output.")
  private String keys;

  /**
   * Writes the affected keys, if they are wanted.
   *
   * @return false if they could not all be written; this has then been complained about
   */
  public boolean writeKeys(Console console, ComparisonReport report) {
    Set<String> gaps = new LinkedHashSet<>();
    boolean written =
        FormOptions.writeTo(keys, console, out -> AffectedKeys.write(report, out, gaps));
    gaps.forEach(gap -> console.complain("--keys: the list may be incomplete: " + gap));
    return written && gaps.isEmpty();
  }

  public boolean wantsReport() {
    return report != null;
  }

  /**
   * Writes those that are wanted.
   *
   * @return false if one could not be written; this has then been complained about
   */
  public boolean write(Console console, FormOptions.Rendering page, FormOptions.Rendering script) {
    boolean isPageWritten = FormOptions.writeTo(report, console, page);
    return FormOptions.writeTo(remedyScript, console, script) && isPageWritten;
  }
}
