package org.logdiff.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.Host.SERVER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Premises;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.cli.Reports;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.repair.Host.Run;
import org.logdiff.repair.ModelCluster.Answer;
import org.logdiff.repair.produce.ListedLog;
import org.logdiff.samples.Effort;

/**
 * Before a rebuild that rests on the operator's statement, the script saves the replica's values.
 * Its calls of collect and export run the real program, against a mock that has the records.
 */
@Tag(Effort.SLOW)
class SavedValuesTest {
  private static final String REBUILD = "reassign 1,3";
  private static final String BY_HAND = "Have you done it?";
  private static final String AWKWARD = "two\nlines, \"quotes\", \0 and größe";

  @TempDir Path directory;

  private final ModelCluster cluster = new ModelCluster();
  private ProtocolMock brokers;
  private ProtocolMock.Partition log;
  private Host tools;

  @BeforeEach
  void writeScript() throws Exception {
    brokers = new ProtocolMock(ModelCluster.ID, 3);
    log = brokers.createTopic("foo", 1).partitions().get(0);
    log.append("changed", "old");
    log.append("only-here", AWKWARD, 2);
    log.skipOffset();
    log.append("deleted", "old");
    log.append("deleted", null);
    cluster.topic("foo");
    cluster.mirror("foo", log);
    cluster.logdiff = this::runLogdiff;
    tools = new Host(directory, cluster);
    tools.environment.put(
        "BACKUP_DIR", Files.createDirectory(directory.resolve("the backups")).toString());

    PartitionReport report =
        Compared.of("foo", 9, 0, List.of(Reports.lostTombstone().withCauses(List.of())));
    Premises stated = new Premises(List.of("only broker 2 was away"), List.of(), null);
    report = report.withBackground(report.background().withPremises(stated));
    tools.write("script", Comparison.resultOf(EvidenceView.shared(), Reports.of(report)).plan());
  }

  @AfterEach
  void stopBrokers() throws IOException {
    brokers.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theLatestCommittedValuesAreSaved(boolean hasOpenTransaction) throws Exception {
    log.appendInTransaction(5, "aborted", "never");
    log.appendMarker(5, false);
    if (hasOpenTransaction) {
      log.appendInTransaction(6, "open", "not yet");
    }
    log.append("changed", "new");
    if (hasOpenTransaction) {
      execute("yes\n").ends(0, BY_HAND, "is carried out");
    } else {
      execute("").ends(0, "is carried out").never(BY_HAND);
    }
    assertTrue(cluster.changes.contains(REBUILD));
    assertEquals(2, calls("collect --whole")); // for the look and for the proof
    assertEquals(List.of("only-here " + AWKWARD, "changed new"), produced(savedFile()));
  }

  @Test
  void aReplicaWithoutValuesGivesAnEmptyFile() throws Exception {
    log.append("changed", null);
    log.append("only-here", null);
    tools.replan("script", "    showInFetch: true\n", ""); // or nothing would be left to repair

    execute("approve\n").ends(0, "is carried out");
    assertEquals("", Files.readString(savedFile()));
  }

  @Test
  void aDryRunSavesNothing() throws Exception {
    tools.run("script", "", SERVER).ends(0, "It would export the values of foo-0 on broker 2");
    assertEquals(0, calls("collect") + calls("export"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 137})
  void theRebuildWaitsForAnExportThatIsComplete(int status) throws Exception {
    cluster.edits.put("logdiff export", written -> new Answer(status, "", ""));
    execute("").ends(1, BY_HAND);
    assertFalse(cluster.changes.contains(REBUILD));
    cluster.edits.clear();
    execute("").ends(0, "Exporting the values", "is carried out");
  }

  @Test
  void nothingIsExportedFromABackupThatFailed() throws Exception {
    cluster.edits.put("logdiff collect", written -> new Answer(2, "", ""));
    execute("yes\n").ends(1, BY_HAND);
    assertEquals(0, calls("export"));
    assertFalse(cluster.changes.contains(REBUILD));
  }

  @Test
  void withoutAFolderForTheBackupItStops() throws Exception {
    tools.environment.put("BACKUP_DIR", directory.resolve("absent").toString());
    execute("yes\n").ends(1, "Set BACKUP_DIR");
    assertFalse(cluster.changes.contains(REBUILD));
    assertEquals(0, calls("export"));
  }

  private Answer runLogdiff(List<String> arguments) {
    if (!List.of("collect", "export").contains(arguments.get(0))) {
      return Answer.of("");
    }
    return Answer.ofLogdiff(arguments, brokers, Map.of());
  }

  private Run execute(String typed) throws Exception {
    return tools.run("script", typed, "--execute", SERVER);
  }

  private long calls(String command) {
    return cluster.calls.stream().filter(call -> call.startsWith("logdiff " + command)).count();
  }

  private Path savedFile() throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files
          .filter(file -> file.endsWith("foo-0.broker-2.values.jsonl"))
          .findFirst()
          .orElseThrow();
    }
  }

  private List<String> produced(Path values) throws IOException {
    return new ListedLog(directory.resolve("journal"))
        .produce(values, null).stream()
            .map(each -> each.key() + " " + new String(each.value(), UTF_8))
            .toList();
  }
}
