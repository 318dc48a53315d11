package org.logdiff.cli.verify;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.diagnosis.compare.evidence.FileDigest;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.output.json.Names;
import org.logdiff.format.batch.BatchChecksum;
import org.logdiff.format.batch.RecordBatchHeader;
import tools.jackson.databind.JsonNode;

/**
 * Holds a document against itself: bytes against hashes and headers, offsets against candidates.
 */
final class DocumentCheck {
  private final List<Problem> problems = new ArrayList<>();
  private final FileDigest digest = new FileDigest();
  private int exhibitsWithBytes;

  List<Problem> problems() {
    return problems;
  }

  /** How many exhibits have their bytes in the document, all in agreement with it. */
  int exhibitsWithBytes() {
    return exhibitsWithBytes;
  }

  void check(JsonNode document) {
    boolean hasError = false;
    Map<String, String> owners = new HashMap<>();
    for (DocumentNode partition : DocumentNode.root(document).each("partitions")) {
      for (DocumentNode finding : partition.each("findings")) {
        hasError |= finding.text("severity").equals("error");
        finding(finding);
      }
      blame(partition, partition.each("findings"), "right");
      partition
          .each("replicas")
          .forEach(each -> owners.put(each.text("directory"), each.text("name")));
      partition.each("readers").forEach(reader -> reader.each("exhibits").forEach(this::exhibit));
    }
    DocumentNode.root(document).member("session").each("seen").forEach(each -> seen(each, owners));
    for (DocumentNode loss : DocumentNode.root(document).each("losses")) {
      hasError |= loss.text("severity").equals("error");
      finding(loss);
      blame(loss, List.of(loss), "correct");
    }
    String verdict = document.path("verdict").asString("");
    if (hasError && verdict.equals("consistent")) {
      problem(
          DocumentNode.root(document),
          "the verdict is consistent, but there is a finding of severity error");
    }
  }

  /** No replica is both wrong and correct, and a correct one has lost nothing. */
  private void blame(DocumentNode partition, List<DocumentNode> findings, String correct) {
    Set<String> faulty = new HashSet<>();
    partition.each("wrong").forEach(name -> faulty.add(name.node().asString("")));
    for (DocumentNode finding : findings) {
      if (finding.text("id").startsWith("lost-") && finding.text("severity").equals("error")) {
        faulty.add(finding.text("replica"));
      }
    }
    for (DocumentNode name : partition.each(correct)) {
      if (faulty.contains(name.node().asString(""))) {
        problem(
            name, "the report calls " + name.node().asString("") + " correct, and also blames it");
      }
    }
  }

  /**
   * No comparison repeats a batch that was seen in the shell, so its fields are checked here.
   *
   * @param owners the names of the report's replicas, by their directories
   */
  private void seen(DocumentNode exhibit, Map<String, String> owners) {
    exhibit(exhibit);
    String owner = owners.get(exhibit.text("file").replaceFirst("/[^/]*$", ""));
    if (owner != null && !owner.equals(exhibit.text("replica"))) {
      problem(exhibit, "its file belongs to " + owner + ", not to " + exhibit.text("replica"));
    }
    JsonNode baseOffset = exhibit.node().path("header").path("baseOffset");
    if (baseOffset.isNumber() && !baseOffset.equals(exhibit.node().path("offset"))) {
      problem(exhibit.member("offset"), "it is not the base offset of the batch");
    }
    JsonNode batchLength = exhibit.node().path("header").path("batchLength");
    if (batchLength.isNumber()
        && batchLength.longValue(0) + RecordBatchHeader.LOG_OVERHEAD_BYTES
            != exhibit.node().path("length").longValue(0)) {
      problem(exhibit.member("length"), "it is not the length of the batch");
    }
  }

  private void finding(DocumentNode finding) {
    Optional<FindingKind> kind =
        Arrays.stream(FindingKind.values())
            .filter(k -> k.id().equals(finding.text("id")))
            .findFirst();
    if (kind.isEmpty()) {
      problem(finding, "this version does not know the finding '" + finding.text("id") + "'");
    } else if (!Names.of(kind.get().severity()).equals(finding.text("severity"))) {
      problem(finding, "its severity is not that of " + kind.get().id());
    }
    offset(finding);
    for (DocumentNode exhibit : finding.each("exhibits")) {
      exhibit(exhibit);
    }
  }

  private void offset(DocumentNode finding) {
    List<DocumentNode> candidates = finding.each("candidateOffsets");
    JsonNode offset = finding.node().path("offset");
    if (offset.isIntegralNumber()
        && !candidates.isEmpty()
        && candidates.stream().noneMatch(range -> contains(range.node(), offset.longValue(0)))) {
      problem(finding, "its offset " + offset.longValue(0) + " is not one of its candidateOffsets");
    }
  }

  private static boolean contains(JsonNode range, long offset) {
    return range.path(0).longValue(0) <= offset && offset <= range.path(1).longValue(0);
  }

  private void exhibit(DocumentNode exhibit) {
    if (!exhibit.node().hasNonNull("bytes")) {
      return;
    }
    byte[] bytes;
    try {
      bytes = Base64.getDecoder().decode(exhibit.text("bytes"));
    } catch (IllegalArgumentException e) {
      problem(exhibit, "its bytes are not base64");
      return;
    }
    int before = problems.size();
    if (bytes.length != exhibit.node().path("length").longValue(0)) {
      problem(exhibit, "it has " + bytes.length + " bytes, which differs from its stated length");
    }
    if (!digest.of(bytes).equals(exhibit.text("sha256"))) {
      problem(exhibit, "the SHA-256 of its bytes does not match");
    }
    if (exhibit.node().hasNonNull("header")) {
      header(exhibit, bytes);
    }
    exhibitsWithBytes += problems.size() == before ? 1 : 0;
  }

  private void header(DocumentNode exhibit, byte[] bytes) {
    if (bytes.length < RecordBatchHeader.SIZE_BYTES) {
      problem(exhibit, "it has too few bytes for a batch");
      return;
    }
    RecordBatchHeader header = RecordBatchHeader.read(bytes, 0);
    HeaderClaims.differing(header, exhibit.node().path("header"))
        .forEach(field -> problem(exhibit, field + " in its bytes differs from the stated header"));
    if (header.sizeBytes() == bytes.length && BatchChecksum.of(bytes) != header.crc()) {
      problem(
          exhibit,
          "the batch's checksum does not match: stored "
              + HexFormat.of().toHexDigits((int) header.crc()));
    }
  }

  private void problem(DocumentNode place, String what) {
    problems.add(new Problem(place.pointer(), what));
  }
}
