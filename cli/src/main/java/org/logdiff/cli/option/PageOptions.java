package org.logdiff.cli.option;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.export.JUnitReport;
import org.logdiff.cli.export.MarkdownSummary;
import org.logdiff.cli.export.Metrics;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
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

  @Option(
      names = "--metrics",
      paramLabel = "FILE",
      description = "Write metrics for Prometheus' textfile collector.")
  private String metrics;

  @Option(
      names = "--run-name",
      paramLabel = "NAME",
      description = "The label run of all metrics. Default: the name of their file.")
  private String runName;

  @Option(
      names = "--markdown",
      paramLabel = "FILE",
      description = "Write a summary in Markdown, for a chat or a ticket.")
  private String markdown;

  @Option(
      names = "--junit",
      paramLabel = "FILE",
      description = "Write JUnit XML for a pipeline: a test for each partition.")
  private String junit;

  public boolean wantsReport() {
    return report != null;
  }

  /** What does not go together with a redaction; null if all does. */
  public String contradiction(boolean redacts) {
    return redacts && remedyScript != null ? "--redact hides what --remedy-script shows" : null;
  }

  /**
   * Says why a file cannot go where it should, before any work is done; null if it can.
   *
   * @param json where {@code --json} writes; null for nowhere
   */
  public String objection(List<List<Path>> examined, String json) {
    List<String> options =
        List.of("--json", "--report", "--remedy-script", "--metrics", "--markdown", "--junit");
    List<String> files = Arrays.asList(json, report, remedyScript, metrics, markdown, junit);
    for (int i = 0; i < files.size(); i++) {
      int first = files.indexOf(files.get(i));
      if (files.get(i) != null && first < i) {
        return "will not write both "
            + options.get(first)
            + " and "
            + options.get(i)
            + " to "
            + files.get(i);
      }
    }
    EvidenceGuard guard = EvidenceGuard.of(examined);
    return files.stream()
        .skip(1)
        .filter(Objects::nonNull)
        .map(file -> OutputFile.at(file).objection(guard))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  /**
   * Writes those that are wanted.
   *
   * @return false if one could not be written; this has then been complained about
   */
  public boolean write(Console console, FormOptions.Rendering page, FormOptions.Rendering script) {
    boolean isPageWritten = write(console, report, page);
    return write(console, remedyScript, script) && isPageWritten;
  }

  /** As {@link #write}, for other tools. */
  public boolean export(Console console, ComparisonReport shown, int exitStatus) {
    return !List.of(
            write(
                console,
                metrics,
                out -> Metrics.write(shown, runName(), exitStatus, Instant.now(), out)),
            write(console, markdown, out -> MarkdownSummary.write(shown, out)),
            write(console, junit, out -> JUnitReport.write(shown, out)))
        .contains(false);
  }

  /** The textfile collector reads one directory, in which no two files have the same name. */
  private String runName() {
    return runName != null ? runName : metrics.replaceFirst(".*/", "").replaceFirst("\\.prom$", "");
  }

  private static boolean write(Console console, String file, FormOptions.Rendering content) {
    if (file == null) {
      return true;
    }
    try {
      OutputFile.at(file).write(content::to);
      return true;
    } catch (IOException e) {
      console.complain("cannot write " + file + ": " + OutputFile.reason(e));
      return false;
    }
  }
}
