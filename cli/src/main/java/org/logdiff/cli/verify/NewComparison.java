package org.logdiff.cli.verify;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.diagnosis.assess.EarlierFingerprints;
import org.logdiff.analysis.evidence.brokerlog.BrokerLogs;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.compare.Excerpt;
import org.logdiff.cli.compare.ReportRecipe;
import org.logdiff.cli.compare.json.JsonRenderer;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.file.ScratchFile;
import org.logdiff.cli.option.RedactOptions;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.decode.SchemaSources;
import org.logdiff.cli.output.json.JsonTree;
import org.logdiff.cli.output.json.RunJson;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.cli.output.redact.Redaction;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Compares the replicas again as a report says they were compared, and writes a new report. */
final class NewComparison implements Verifier.Comparer {
  private final Console console;
  private final ToolJson tool;
  private final Optional<Salt> salt;
  private final Optional<GivenConfig> config;
  private final Optional<BrokerLogs> logs;

  /**
   * @param config the settings that the user has given again
   */
  NewComparison(
      Console console,
      ToolJson tool,
      Optional<Salt> salt,
      Optional<GivenConfig> config,
      Optional<BrokerLogs> logs) {
    this.logs = logs;
    this.console = console;
    this.tool = tool;
    this.salt = salt;
    this.config = config;
  }

  @Override
  public JsonNode compare(
      JsonNode document, RecordedRequest request, List<List<Path>> brokers, boolean hasAllHashes) {
    BrokerNames names = BrokerNames.byNodeId(document.path("isRedacted").booleanValue(false));
    Optional<Salt> secret = salt.filter(any -> document.path("isRedacted").booleanValue(false));
    ReportRecipe recipe = request.recipe(brokers, config, logs, names);
    boolean isIncident = EvidenceSchema.isIncident(document);
    Redaction redaction = request.redaction(brokers, secret, names);
    RedactOptions.Privacy privacy = new RedactOptions.Privacy(secret, redaction);
    recipe =
        recipe.withRequest(
            privacy.settingApart(
                request.findings(),
                privacy.settingApart(
                    recipe.known(),
                    recipe.request().withLosses(ScratchFile.forLosses(!isIncident)))));
    Result<ComparisonReport> compared;
    try (ProgressLine progress = console.progress()) {
      compared = Comparison.result(console.view(), recipe.request(), progress);
    }
    if (!request.hasRequest()) {
      recipe =
          new ReportRecipe(
              recipe.request(),
              recipe.requiresAllReplicas(),
              knownIn(document, redaction.of(compared.report(), ComparisonReport.class)),
              List.of());
    }
    Instant at = startOf(document);
    Result<ComparisonReport> shown =
        recipe.redacted(console.view(), recipe.finished(console.view(), compared, at), redaction);
    StringWriter json = new StringWriter();
    try {
      KeyDisclosure keys =
          request
              .keys(secret)
              .decodedBy(
                  RecordDecoder.of(
                      console.view(),
                      new SchemaSources(List.of(), () -> brokers, Optional.empty()),
                      RecordDecoder.MessageTypes.NONE,
                      _ -> {}));
      JsonRenderer renderer =
          new JsonRenderer(
                  tool,
                  RunJson.since(at, null),
                  hasAllHashes ? keys.showingBytes(true) : keys,
                  names)
              .with(console.printable().inputs().withOptions(request.repeatedOptions()))
              .listing(recipe.request().listedFindings());
      Result<ComparisonReport> chosen = Excerpt.of(shown, request.findings());
      if (isIncident) {
        renderer.renderIncident(chosen, Optional.empty(), json);
      } else {
        renderer.render(chosen, json);
      }
      JsonNode today = JsonTree.read(json.toString().getBytes(StandardCharsets.UTF_8));
      if (hasAllHashes) {
        useEarlierFingerprints(today, chosen.report(), document);
      }
      return today;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Gives each finding of the new report its earlier fingerprint, if the document has that. */
  private static void useEarlierFingerprints(
      JsonNode today, ComparisonReport report, JsonNode document) {
    Set<String> stated =
        document.findValues("fingerprint").stream()
            .map(each -> each.asString(""))
            .collect(Collectors.toSet());
    Map<String, String> earlierByPresent = new HashMap<>();
    for (PartitionReport partition : report.partitions()) {
      EarlierFingerprints.forEach(
          partition.findings(),
          (earlier, present) -> {
            if (stated.contains(earlier)) {
              earlierByPresent.put(present, earlier);
            }
          });
    }
    for (JsonNode owner : today.findParents("fingerprint")) {
      String earlier = earlierByPresent.get(owner.path("fingerprint").asString(""));
      if (earlier != null) {
        ((ObjectNode) owner).put("fingerprint", earlier);
      }
    }
  }

  /** Earlier releases have only counted the findings that {@code --known} left out. */
  private static Set<String> knownIn(JsonNode document, ComparisonReport today) {
    Set<String> known = new HashSet<>();
    for (DocumentNode partition : DocumentNode.root(document).each("partitions")) {
      Set<String> listed = new HashSet<>();
      partition.each("findings").forEach(finding -> listed.add(finding.text("fingerprint")));
      List<String> others =
          today.partitions().stream()
              .filter(each -> each.partition().equals(partition.text("partition")))
              .flatMap(each -> EarlierFingerprints.of(each.findings()).stream())
              .filter(fingerprint -> !listed.contains(fingerprint))
              .toList();
      if (others.size() == partition.node().path("findingsKnown").longValue(0)) {
        known.addAll(others);
      }
    }
    return known;
  }

  /** What retention deletes when a broker starts, and so the plan, depends on the time. */
  private static Instant startOf(JsonNode document) {
    try {
      return Instant.ofEpochMilli(
          Instant.parse(document.at("/run/startedAt").asString("")).toEpochMilli());
    } catch (DateTimeParseException | ArithmeticException e) {
      return Instant.now();
    }
  }
}
