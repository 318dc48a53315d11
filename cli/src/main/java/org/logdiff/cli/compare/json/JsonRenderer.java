package org.logdiff.cli.compare.json;

import java.io.IOException;
import java.io.Writer;
import java.util.Optional;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.json.RunJson;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.monitoring.ShownState;

/** A comparison as data for programs. */
public final class JsonRenderer {
  private final ToolJson tool;
  private final RunJson run;
  private final RequestJson request;
  private final KeyDisclosure keys;
  private final BrokerNames brokerNames;
  private int mostKeys = ComparisonRequest.DEFAULT_LISTED_FINDINGS;
  private Progress progress = Progress.NONE;
  private GivenInputs inputs = GivenInputs.UNKNOWN;

  /** For a report that does not say what was requested. */
  public JsonRenderer(ToolJson tool, RunJson run, KeyDisclosure keys, BrokerNames brokerNames) {
    this(tool, run, null, keys, brokerNames);
  }

  public JsonRenderer(
      ToolJson tool,
      RunJson run,
      RequestJson request,
      KeyDisclosure keys,
      BrokerNames brokerNames) {
    this.request = request;
    this.tool = tool;
    this.run = run;
    this.keys = keys;
    this.brokerNames = brokerNames;
  }

  /** Lists the findings of so many keys of each partition. */
  public JsonRenderer listing(int maxKeys) {
    mostKeys = maxKeys;
    return this;
  }

  /** Has the plan's commands repeat the statements of a run. */
  public JsonRenderer with(GivenInputs given) {
    inputs = request == null ? given : given.withOptions(request.options());
    return this;
  }

  /** Shows how many partitions or findings have been written. */
  public JsonRenderer showing(Progress shown) {
    progress = shown;
    return this;
  }

  public void render(Result<ComparisonReport> result, Writer out) throws IOException {
    render(result, Optional.empty(), out);
  }

  /** With what a state file adds. */
  public void render(Result<ComparisonReport> result, Optional<ShownState> state, Writer out)
      throws IOException {
    StateSummaryJson summary = state.map(StateSummaryJson::of).orElse(null);
    JsonDocument.write(
        EvidenceJson.of(
            result, tool, run, request, keys, inputs, mostKeys, null, summary, progress),
        brokerNames,
        out);
  }

  /** With what somebody has seen and noted in a shell. */
  public void render(Result<ComparisonReport> result, SessionJson session, Writer out)
      throws IOException {
    JsonDocument.write(
        EvidenceJson.of(
            result, tool, run, request, keys, inputs, mostKeys, session, null, progress),
        brokerNames,
        out);
  }

  /** The short document of {@code --incident}. */
  public void renderIncident(
      Result<ComparisonReport> result, Optional<ShownState> state, Writer out) throws IOException {
    JsonDocument.write(
        IncidentJson.of(
            result, tool, run, request, keys, null, state.map(StateSummaryJson::of).orElse(null)),
        brokerNames,
        out);
  }

  /** The same with what somebody has noted in a shell. */
  public void renderIncident(Result<ComparisonReport> result, SessionJson session, Writer out)
      throws IOException {
    JsonDocument.write(
        IncidentJson.of(result, tool, run, request, keys, session, null), brokerNames, out);
  }
}
