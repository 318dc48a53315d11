package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.LargeLossTest.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.cli.output.redact.Redaction;
import org.logdiff.format.Bytes;
import org.logdiff.samples.Effort;
import tools.jackson.databind.JsonNode;

/** The fingerprints that 0.9.0 made from keys still mute their findings, and are not repeated. */
@Tag(Effort.SLOW)
class EarlierFingerprintsTest {
  private static final String SAMPLE = "samples/captured/lost-tombstone";
  private static final int LOST = 200;

  @TempDir Path cluster;
  @TempDir Path folder;

  @Test
  void aReportHasThePresentFingerprintInsteadAndCanBeVerified() throws IOException {
    String earlier = "2df81bbd3c2c4a8ba42d37fe";
    Path report = folder.resolve("report.json");
    run(0, SAMPLE, "--known", known(List.of(earlier)), "--json", report);

    assertFalse(Files.readString(report).contains(earlier));
    assertTrue(run(0, "verify-evidence", report, SAMPLE).contains("The report is verified."));
  }

  @Test
  void aLargeLossIsMutedWholeOrKeyByKey() throws IOException {
    ManyFindingsTest.write(cluster, "foo-0", LOST);
    List<String> earlier = earlier(JsonRun.of(cluster, "-k").at("/partitions/0"));
    assertEquals(LOST, earlier.size());
    run(0, cluster, "--known", known(List.of(Fingerprint.ofGroup(earlier))));

    Path secret = Files.writeString(folder.resolve("secret"), "sixteen bytes or more");
    Salt salt = Salt.read(secret, any -> {});
    List<String> redacted =
        earlier.stream().map(each -> Redaction.fingerprint(salt, each)).toList();
    run(0, cluster, "--redact", secret, "--known", known(List.of(Fingerprint.ofGroup(redacted))));

    String unknown = earlier.remove(LOST / 2);
    JsonNode left = JsonRun.of(cluster, "-k", "--known", known(earlier)).at("/partitions/0");
    assertEquals(List.of(unknown), earlier(left));
    assertEquals(
        List.of(unknown),
        earlier(JsonRun.of(cluster, "-k", "--finding", unknown).at("/partitions/0")));
  }

  @Test
  void aStateFileMutesByThemInARunThatComparesOtherPartitions() throws IOException {
    try (WatchedCluster watched = new WatchedCluster(folder, 3)) {
      watched.loseTombstone(0);
      JsonNode found = watched.compare("--partition=orders-0", "-k").json().at("/partitions/0");
      String onePartition = "--budget=" + (WatchedCluster.PARTITION_BYTES + 200);
      assertEquals(1, watched.compare(onePartition).status());

      String known = "--known=" + known(earlier(found));
      WatchedCluster.Run muted = watched.compare(onePartition, known);
      assertEquals(0, muted.status(), muted.out());
      assertFalse(
          muted.json().path("partitions").findValuesAsString("partition").contains("orders-0"));
    }
  }

  /** Of the lost tombstones of broker 2, from a report that shows the keys. */
  private static List<String> earlier(JsonNode partition) {
    List<String> fingerprints = new ArrayList<>();
    for (JsonNode finding : partition.path("findings")) {
      fingerprints.add(
          Fingerprint.of(
              FindingKind.LOST_TOMBSTONE,
              partition.path("partition").asString(),
              partition.path("topicId").stringValue(null),
              "node 2",
              KeyHash.of(Bytes.ofUtf8(finding.at("/key/text").asString())),
              finding.at("/exhibits/0/offset").asLong()));
    }
    return fingerprints;
  }

  private Path known(List<String> fingerprints) throws IOException {
    return Files.write(folder.resolve("known"), fingerprints);
  }
}
