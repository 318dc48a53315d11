package org.logdiff.cli.option;

import org.logdiff.cli.console.Console;
import picocli.CommandLine.Option;

/** Files for people that are written beside the results. */
public final class PageOptions {
  @Option(
      names = "--report",
      paramLabel = "FILE",
      description =
          "Write a report for people as one HTML page, with pictures, that needs no network and no"
              + " script.")
  private String report;

  @Option(
      names = "--remedy-script",
      paramLabel = "FILE",
      description =
          "Write a shell script that writes lost deletions again with Kafka's console producer, and"
              + " says in comments what else to do. It holds the keys.")
  private String remedyScript;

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
