package org.logdiff.cli.verify;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.command.compare.HeldReplicas;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.compare.ReportRecipe;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.cli.output.redact.Pseudonyms;
import org.logdiff.format.disk.EvidenceView;
import picocli.CommandLine.ParameterException;
import tools.jackson.databind.JsonNode;

/**
 * Checks one report: against its schema, against itself and, given directories, against the files
 * and against a new comparison.
 */
final class Verifier {
  /** One wrong verdict makes many fields differ, and the first ones say enough. */
  private static final int MOST_DIFFERENCES = 10;

  private static final String HOW_TO_KEEP =
      "For a report that can be verified, compare the copies of logdiff collect --whole, or use the folder of the repair";

  /** Writes the report that this build gives for a recorded request. */
  interface Comparer {
    /**
     * @param hasAllHashes whether it has the hashes that earlier releases wrote by default
     */
    JsonNode compare(
        JsonNode document, RecordedRequest request, List<List<Path>> brokers, boolean hasAllHashes);
  }

  private final EvidenceView view;
  private final JsonNode document;
  private final Optional<Salt> salt;
  private final boolean isOfThisBuild;
  private final List<Problem> judgedDifferently = new ArrayList<>();
  private final List<Problem> problems = new ArrayList<>();
  private final List<Problem> notChecked = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private Integer reproduced;

  /**
   * @param salt that a redacted document was made with; empty if it is not there
   * @param today the build that checks it
   */
  Verifier(EvidenceView view, JsonNode document, Optional<Salt> salt, ToolJson today) {
    this.view = view;
    JsonNode tool = document.path("tool");
    this.isOfThisBuild =
        today.version().equals(tool.path("version").stringValue(null))
            && Objects.equals(today.build(), tool.path("build").stringValue(null));
    this.document = document;
    this.salt = salt.filter(any -> document.path("isRedacted").booleanValue(false));
  }

  /**
   * @param brokers the directories of each broker; empty to check the document alone
   */
  Verification verify(List<List<Path>> brokers, Comparer comparer) {
    List<Path> directories = brokers.stream().flatMap(List::stream).toList();
    UnaryOperator<String> reveal =
        salt.map(secret -> Pseudonyms.revealing(view, directories, secret))
            .orElse(UnaryOperator.identity());
    DocumentCheck inside = new DocumentCheck();
    FilesCheck outside = new FilesCheck(view, directories, salt, reveal);
    problems.addAll(EvidenceSchema.problems(document));
    if (!problems.isEmpty()) {
      notChecked.add(new Problem("", "the content, because the report does not match its schema"));
    } else {
      inside.check(document);
      if (brokers.isEmpty()) {
        notes.add(
            isOfRunningCluster()
                ? "The report was made from a running cluster, whose replicas were not kept. "
                    + HOW_TO_KEEP
                    + "."
                : "To verify the report, name the brokers' log dirs after it.");
      } else if (document.path("isRedacted").booleanValue(false) && salt.isEmpty()) {
        notChecked.add(
            new Problem(
                "/isRedacted",
                "the files: the report is redacted, so pass its secret with --redact FILE"));
      } else {
        outside.check(document);
        compareAgain(brokers, comparer, reveal);
      }
    }
    problems.addAll(outside.problems());
    notChecked.addAll(outside.notChecked());
    if (reproduced != null
        && isOfRunningCluster()
        && !(problems.isEmpty() && notChecked.isEmpty())) {
      // Each cited file was a temporary one, so a list of the differences would say nothing.
      problems.clear();
      judgedDifferently.clear();
      notChecked.clear();
      notChecked.add(
          new Problem(
              "",
              "the report was made from a running cluster, whose replicas were not kept, and these directories differ from those. "
                  + HOW_TO_KEEP));
    }
    problems.addAll(0, inside.problems());
    return new Verification(
        problems,
        notChecked,
        judgedDifferently,
        notes,
        isOfThisBuild,
        inside.exhibitsWithBytes(),
        outside.exhibits(),
        exhibits(),
        outside.files(),
        digests(),
        reproduced,
        fingerprints(document).size());
  }

  private boolean isOfRunningCluster() {
    return document
        .at("/request/options")
        .valueStream()
        .anyMatch(each -> each.asString("").equals(ReportRecipe.FETCHED));
  }

  private void compareAgain(
      List<List<Path>> given, Comparer comparer, UnaryOperator<String> reveal) {
    RecordedRequest request;
    try {
      request = new RecordedRequest(view, document, reveal);
    } catch (ParameterException e) {
      (isOfThisBuild ? problems : notChecked)
          .add(new Problem("/request", "the recorded options cannot be read: " + e.getMessage()));
      return;
    }
    Optional<List<List<Path>>> brokers = brokersOf(request, given);
    if (brokers.isEmpty()) {
      return;
    }
    JsonNode today = comparer.compare(document, request, brokers.get(), !isOfThisBuild);
    Set<String> found = new HashSet<>(fingerprints(today));
    reproduced = (int) fingerprints(document).stream().filter(found::contains).count();
    JsonNode claimed =
        salt.isPresent() && !isOfThisBuild ? EarlierRedaction.updated(document) : document;
    Relocation relocation = new Relocation(claimed, today);
    List<Problem> differences =
        new ArrayList<>(Differences.of(claimed, today, relocation, isOfThisBuild));
    if (isOfThisBuild && !request.hasRequest()) {
      differences.add(0, new Problem("/request", "the report lacks it"));
    }
    record(differences, request);
    if (!differences.isEmpty() && !timesOf(document).equals(timesOf(today))) {
      notes.add(
          "The files have other modification times than the report lists, and some conclusions"
              + " depend on those times. Copy log dirs with cp -a or rsync -a.");
    }
    if (claimed.findValues(Differences.DECODED_KEY).size()
        > today.findValues(Differences.DECODED_KEY).size()) {
      notes.add(
          "The directories lack the schemas of some keys, so only the bytes of those keys are verified.");
    }
    describe(request, relocation);
  }

  /** The given brokers that the report was made from; empty if some of them are missing. */
  private Optional<List<List<Path>>> brokersOf(RecordedRequest request, List<List<Path>> given) {
    Set<Integer> recorded = request.nodeIds();
    Set<Integer> missing = new TreeSet<>(recorded);
    List<List<Path>> brokers = new ArrayList<>();
    for (List<Path> broker : given) {
      Optional<Integer> nodeId = ReportRecipe.nodeIdOf(view, broker);
      nodeId.ifPresent(missing::remove);
      // A report of an earlier release names only the nodes that have replicas in it.
      if (nodeId.isPresent()
          && !recorded.contains(nodeId.get())
          && (request.hasRequest() || holdsAPartition(broker))) {
        notes.add(
            "The report was made without node id %d, so %s was left out."
                .formatted(nodeId.get(), broker.get(0)));
      } else {
        // Relocation can distinguish an absolute path from a replica's name.
        brokers.add(broker.stream().map(path -> path.toAbsolutePath().normalize()).toList());
      }
    }
    if (!missing.isEmpty() || brokers.size() < Math.max(2, mostReplicas())) {
      notChecked.add(
          new Problem(
              "",
              "the verdicts and findings: give the directories of all brokers that were compared"
                  + (missing.isEmpty()
                      ? ""
                      : ", also those with node id "
                          + Words.some(missing.stream().map(String::valueOf).toList(), 5))));
      return Optional.empty();
    }
    return Optional.of(brokers);
  }

  private boolean holdsAPartition(List<Path> broker) {
    Set<String> names =
        partitions(document)
            .filter(partition -> !partition.each("replicas").isEmpty())
            .map(partition -> partition.text("partition"))
            .collect(Collectors.toSet());
    return HeldReplicas.of(view, List.of(broker)).replicas().stream()
        .anyMatch(replica -> names.contains(replica.partition().toString()));
  }

  private int mostReplicas() {
    return partitions(document).mapToInt(each -> each.each("replicas").size()).max().orElse(0);
  }

  private void record(List<Problem> differences, RecordedRequest request) {
    List<Problem> list = isOfThisBuild ? problems : judgedDifferently;
    if (!differences.isEmpty() && !request.lacking().isEmpty()) {
      list = notChecked;
      notChecked.add(
          new Problem(
              "",
              "the following fields differ, but the comparison could not be repeated exactly: "
                  + String.join("; ", request.lacking())));
    }
    list.addAll(differences.subList(0, Math.min(differences.size(), MOST_DIFFERENCES)));
    if (differences.size() > MOST_DIFFERENCES) {
      int more = differences.size() - MOST_DIFFERENCES;
      list.add(new Problem("", Figures.count(more, "more field differs", "more fields differ")));
    }
  }

  /** Says what the report's author has contributed, because no file can confirm that. */
  private void describe(RecordedRequest request, Relocation relocation) {
    if (!request.premises().isEmpty()) {
      notes.add("The report was made with " + Words.some(request.premises(), 8) + ".");
    }
    long known =
        partitions(document)
            .mapToLong(each -> each.node().path("findingsKnown").longValue(0))
            .sum();
    if (known > 0) {
      notes.add(
          "The report leaves out "
              + Figures.count(known, "finding")
              + " that its author has marked as known.");
    }
    relocation
        .names()
        .forEach(
            (now, then) -> notes.add("The report's replica " + then + " is " + now + " here."));
    if (!document.at("/session/notes").isEmpty() || !document.at("/session/marks").isEmpty()) {
      notes.add("The notes and marks are the author's own, and cannot be verified.");
    }
    if (citesBytesWithoutHash()) {
      notes.add(
          "The report has no hashes of the records that it cites, so other keys and values of the"
              + " same sizes would pass too. A report with --redact or --manifest has hashes.");
    }
    if (document.has("state")) {
      notes.add("The field state comes from earlier runs, and cannot be verified.");
    }
  }

  private boolean citesBytesWithoutHash() {
    return digests() == 0
        && document.findValues("exhibits").stream()
            .flatMap(JsonNode::valueStream)
            .anyMatch(exhibit -> exhibit.path("sha256").isNull());
  }

  private static Set<JsonNode> timesOf(JsonNode report) {
    return new HashSet<>(report.findValues("lastModified"));
  }

  private static Stream<DocumentNode> partitions(JsonNode report) {
    return DocumentNode.root(report).each("partitions").stream();
  }

  private static List<String> fingerprints(JsonNode report) {
    return Stream.concat(
            partitions(report).flatMap(partition -> partition.each("findings").stream()),
            DocumentNode.root(report).each("losses").stream())
        .map(finding -> finding.text("fingerprint"))
        .toList();
  }

  /** The exhibits of findings and readers, and the batches that were seen in the shell. */
  private int exhibits() {
    return DocumentNode.root(document).member("session").each("seen").size()
        + DocumentNode.root(document).exhibitsOfLosses().size()
        + partitions(document)
            .flatMap(partition -> partition.withExhibits().stream())
            .mapToInt(finding -> finding.each("exhibits").size())
            .sum();
  }

  private int digests() {
    return (int)
        partitions(document)
            .flatMap(partition -> partition.each("replicas").stream())
            .flatMap(replica -> replica.each("files").stream())
            .filter(file -> !file.text("sha256").isEmpty())
            .count();
  }
}
