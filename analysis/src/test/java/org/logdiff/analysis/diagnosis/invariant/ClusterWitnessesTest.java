package org.logdiff.analysis.diagnosis.invariant;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.InternalLog;
import org.logdiff.analysis.evidence.witness.WrittenMetadata;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;

/** Broker 1 has a directory of foo-0, which is assigned to broker 2. */
class ClusterWitnessesTest {

  @TempDir Path folder;

  private final int records = 2 + new Random(Long.getLong("logdiff.seed", 1)).nextInt(50);
  private final WrittenMetadata metadata =
      new WrittenMetadata("foo", 1000).registers(1).registers(2);

  private void holds(int broker, int count) throws IOException {
    InternalLog log = new InternalLog();
    for (int offset = 0; offset < count; offset++) {
      log.record(offset, 2000, null, new byte[1]);
    }
    Path directory = log.writeTo(logDir(broker), "foo-0").resolve("foo-0");
    Files.writeString(
        directory.resolve("partition.metadata"),
        "version: 0\ntopic_id: " + WrittenMetadata.TOPIC_ID);
  }

  private Path logDir(int broker) throws IOException {
    Path logDir = Files.createDirectories(folder.resolve("kafka" + broker));
    Files.writeString(
        logDir.resolve("meta.properties"),
        "version=1\nnode.id=" + broker + "\ncluster.id=afnsffthQmKv3uQLiOjwqA\n");
    return logDir;
  }

  private List<Path> doubtedFor(int broker, int... given) throws IOException {
    metadata.writeTo(logDir(1));
    List<ClusterWitnesses.Node> nodes = new ArrayList<>();
    for (int id : given) {
      nodes.add(
          new ClusterWitnesses.Node(id, List.of(LogDirectory.list(logDir(id)).orElseThrow())));
    }
    return new ClusterWitnesses(
            ClusterMetadataLog.read(EvidenceView.shared(), List.of(logDir(1)), Set.of("foo")),
            nodes,
            2)
        .misplaced(broker).values().stream().map(Contradiction::doubted).toList();
  }

  @Test
  void aDirectoryThatWasMovedByHandIsNamedToBothBrokers() throws IOException {
    metadata.partition(0, 2);
    holds(1, records);
    List<Path> moved = List.of(logDir(1).resolve("foo-0"));

    assertEquals(moved, doubtedFor(1, 1));
    assertEquals(moved, doubtedFor(1, 1, 2));
    assertEquals(moved, doubtedFor(2, 1, 2));
    holds(2, records - 1);
    assertEquals(moved, doubtedFor(1, 1, 2));
    holds(2, records);
    assertEquals(List.of(), doubtedFor(1, 1, 2));
  }

  @Test
  void theOtherCommandsNameItOnceItsBrokerHasShutDown() throws IOException {
    metadata.partition(0, 2).writeTo(logDir(1));
    holds(1, records);
    List<List<Path>> both = List.of(List.of(logDir(1)), List.of(logDir(2)));
    ComparisonRequest request =
        ComparisonRequest.builder()
            .brokers(both)
            .threads(1)
            .memoryBytes(1 << 26)
            .listedFindings(10)
            .build();
    Predicate<NotExamined> namesIt =
        note -> note.leavesVerdictOpen() && note.why().contains("broker 1 holds foo-0");
    holds(2, records - 1);
    assertEquals(
        0, Comparison.run(request, Progress.NONE).notExamined().stream().filter(namesIt).count());
    Files.createFile(logDir(1).resolve(".kafka_cleanshutdown"));
    assertEquals(
        1, Comparison.run(request, Progress.NONE).notExamined().stream().filter(namesIt).count());
  }

  @Test
  void theLeftoverOfAReassignmentMattersOnlyIfItIsTheLastCopy() throws IOException {
    metadata.partition(0, 1).changes(0, 2);
    holds(1, records);

    assertEquals(List.of(), doubtedFor(1, 1));
    assertEquals(List.of(logDir(1).resolve("foo-0")), doubtedFor(2, 1, 2));
    holds(2, records - 1);
    assertEquals(List.of(), doubtedFor(1, 1, 2));
  }
}
