package org.logdiff.cli.option;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.output.monitoring.JUnitReport;
import org.logdiff.cli.output.monitoring.MarkdownSummary;
import org.logdiff.cli.output.monitoring.Metrics;
import org.logdiff.cli.output.monitoring.RunSummary;
import org.logdiff.cli.output.monitoring.ShownState;
import picocli.CommandLine.Option;

/** The result for other tools: Prometheus, a chat or ticket, a pipeline. */
public final class MonitoringOptions {
  @Option(
      names = "--metrics",
      paramLabel = "FILE",
      description = "Write metrics for Prometheus' textfile collector; - is standard output.")
  private String metrics;

  @Option(
      names = "--run-name",
      paramLabel = "NAME",
      description = "The value of the label 'run' in all metrics. Default: the name of their file.")
  private String runName;

  @Option(
      names = "--markdown",
      paramLabel = "FILE",
      description = "Write a summary in Markdown, for a chat or a ticket; - is standard output.")
  private String markdown;

  @Option(
      names = "--junit",
      paramLabel = "FILE",
      description = "Write JUnit XML, for a CI pipeline; - is standard output.")
  private String junit;

  /**
   * Writes those that are wanted.
   *
   * @return false if one could not be written; this has then been complained about
   */
  public boolean write(
      Console console,
      ComparisonReport shown,
      Optional<ShownState> state,
      int exitStatus,
      FormOptions.Rendering asMarkdown,
      FormOptions.Rendering asJUnit) {
    return write(
        console,
        exitStatus,
        out ->
            Metrics.write(
                shown, state, console.brokerNames(), runName(), exitStatus, Instant.now(), out),
        asMarkdown,
        asJUnit);
  }

  /** The same for the other commands; the summary is made only if it is wanted. */
  public boolean write(Console console, Supplier<RunSummary> summary, int exitStatus) {
    return write(console, summary, Metrics.Gauges.NONE, exitStatus);
  }

  /** The same with further metrics. */
  public boolean write(
      Console console, Supplier<RunSummary> summary, Metrics.Gauges more, int exitStatus) {
    return write(console, summary, exitStatus, () -> new Measured(summary.get(), more, exitStatus));
  }

  /** What the metrics of a run describe. */
  public record Measured(RunSummary summary, Metrics.Gauges more, int exitStatus) {}

  /** The same with metrics that describe more than the run has selected. */
  public boolean write(
      Console console, Supplier<RunSummary> summary, int exitStatus, Supplier<Measured> measured) {
    return write(
        console,
        exitStatus,
        out -> {
          Measured all = measured.get();
          Metrics.write(
              all.summary(),
              all.more(),
              console.brokerNames(),
              runName(),
              all.exitStatus(),
              Instant.now(),
              out);
        },
        out -> MarkdownSummary.write(summary.get(), out),
        out -> JUnitReport.write(summary.get(), console.brokerNames(), out));
  }

  private boolean write(
      Console console,
      int exitStatus,
      FormOptions.Rendering asMetrics,
      FormOptions.Rendering asMarkdown,
      FormOptions.Rendering asJUnit) {
    boolean isWritten =
        !List.of(
                FormOptions.writeMetricsTo(metrics, console, asMetrics),
                FormOptions.writeTo(markdown, console, asMarkdown),
                FormOptions.writeTo(junit, console, asJUnit))
            .contains(false);
    console.log().monitored(exitStatus);
    return isWritten;
  }

  /** The textfile collector reads one directory, in which no two files have the same name. */
  private String runName() {
    return runName != null ? runName : runNameOf(metrics);
  }

  /** The default name of a run whose metrics go to a file. */
  public static String runNameOf(String metrics) {
    return metrics.equals("-")
        ? "logdiff"
        : metrics.replaceFirst(".*/", "").replaceFirst("\\.prom$", "");
  }
}
