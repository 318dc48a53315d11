package org.logdiff.cli.verify;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.cli.output.redact.HiddenNames;

/**
 * Checks a document: against its schema, against itself, and, given directories, against the files
 * and by comparing the replicas again.
 */
public final class Verifier {
  private static final int FINGERPRINT_DIGITS = 24;

  private final JsonNode document;
  private final Optional<Salt> salt;
  private final boolean isOfThisBuild;
  private final List<Problem> judgedDifferently = new ArrayList<>();
  private final List<Problem> problems = new ArrayList<>();
  private final List<Problem> notChecked = new ArrayList<>();

  /**
   * @param salt that a redacted document was made with; empty if it is not there
   * @param today the build that checks it
   */
  public Verifier(JsonNode document, Optional<Salt> salt, ToolJson today) {
    JsonNode tool = document.path("tool");
    this.isOfThisBuild =
        today.version().equals(tool.path("version").textValue())
            && Objects.equals(today.build(), tool.path("build").textValue());
    this.document = document;
    this.salt = salt;
  }

  /** Partitions that the document speaks of. */
  public List<String> partitions() {
    return Place.root(document).each("partitions").stream().map(p -> p.text("partition")).toList();
  }

  /**
   * Checks it.
   *
   * @param directories all that were given; empty to check the document alone
   * @param comparison compares the partitions named; null if there are not two brokers to compare
   */
  public Verification verify(
      List<Path> directories, Function<List<String>, ComparisonReport> comparison) {
    problems.addAll(EvidenceSchema.problems(document));
    boolean hasShape = problems.isEmpty();
    DocumentCheck inside = new DocumentCheck();
    UnaryOperator<String> plain =
        salt.map(secret -> HiddenNames.revealing(directories, secret))
            .orElse(UnaryOperator.identity());
    FilesCheck outside = new FilesCheck(directories, this::sealed, plain);
    boolean isSealed = document.path("isRedacted").booleanValue() && salt.isEmpty();
    Integer reproduced = null;
    if (hasShape) {
      inside.check(document);
      if (isSealed && !directories.isEmpty()) {
        notChecked.add(
            new Problem(
                "/isRedacted",
                "the files: the report is redacted, so pass its secret with --redact FILE"));
      }
      if (!isSealed && !directories.isEmpty()) {
        outside.check(document);
      }
      if (!isSealed && comparison != null) {
        reproduced = reproduce(comparison.apply(partitions().stream().map(plain).toList()));
      }
    } else {
      notChecked.add(new Problem("", "the content, because the report does not match its schema"));
    }
    problems.addAll(inside.problems());
    problems.addAll(outside.problems());
    notChecked.addAll(outside.notChecked());
    return new Verification(
        problems,
        notChecked,
        judgedDifferently,
        inside.exhibitsWithBytes(),
        outside.exhibits(),
        count("exhibits"),
        outside.files(),
        digests(),
        reproduced,
        fingerprints().size());
  }

  private int reproduce(ComparisonReport report) {
    Set<String> found = new TreeSet<>();
    report.partitions().stream()
        .flatMap(partition -> partition.findings().stream())
        .map(finding -> sealedFingerprint(finding.fingerprint()))
        .forEach(found::add);
    report.failures().forEach(failure -> notChecked.add(new Problem("", failure)));
    // Another build may find more or less in the same files, and nobody has forged anything.
    List<Problem> differences = isOfThisBuild ? problems : judgedDifferently;
    int reproduced = 0;
    for (Place partition : Place.root(document).each("partitions")) {
      for (Place finding : partition.each("findings")) {
        if (found.remove(finding.text("fingerprint"))) {
          reproduced++;
        } else {
          differences.add(
              new Problem(
                  finding.pointer(), "comparing again does not find " + finding.text("id")));
        }
      }
    }
    if (!found.isEmpty() && !isCutShort()) {
      differences.add(new Problem("", "comparing again finds what is not in the report: " + found));
    }
    return reproduced;
  }

  private String sealed(String digest) {
    return document.path("isRedacted").booleanValue() && salt.isPresent()
        ? salt.get().digest(digest)
        : digest;
  }

  private String sealedFingerprint(String fingerprint) {
    return sealed(fingerprint).substring(0, FINGERPRINT_DIGITS);
  }

  private boolean isCutShort() {
    return Place.root(document).each("partitions").stream()
        .anyMatch(
            partition ->
                partition.node().path("findingsNotListed").longValue() > 0
                    || partition.node().path("findingsKnown").longValue() > 0);
  }

  /** Of the document's findings. */
  public List<String> fingerprints() {
    return Place.root(document).each("partitions").stream()
        .flatMap(partition -> partition.each("findings").stream())
        .map(finding -> finding.text("fingerprint"))
        .toList();
  }

  /** What the findings have of something, and what was seen beside them. */
  private int count(String array) {
    return Place.root(document).member("session").each("seen").size()
        + Place.root(document).each("partitions").stream()
            .flatMap(partition -> partition.withExhibits().stream())
            .mapToInt(finding -> finding.each(array).size())
            .sum();
  }

  private int digests() {
    return (int)
        Place.root(document).each("partitions").stream()
            .flatMap(partition -> partition.each("replicas").stream())
            .flatMap(replica -> replica.each("files").stream())
            .filter(file -> !file.text("sha256").isEmpty())
            .count();
  }
}
