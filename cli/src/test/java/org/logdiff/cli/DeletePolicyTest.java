package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where cleanup.policy has or had delete, compaction does not explain every absent record. */
class DeletePolicyTest {
  private static final String DELETE = "--config=cleanup.policy=delete";
  private static final String COMPACT = "--config=cleanup.policy=compact";

  @TempDir Path cluster;

  @Test
  void theComparisonNamesTheWholeReplicaAndRebuildsNothing() throws IOException {
    compactTwoOfThree();
    String text = words(run(0, cluster, DELETE));
    assertFalse(text.contains("consistent"), text);
    assertTrue(text.contains("Consumers get different records, depending on the leader"), text);
    assertTrue(text.contains("Broker 3 has 4 records that broker 1"), text);
    assertEquals(
        List.of("export-uncompacted-records"),
        JsonRun.of(cluster, DELETE).get("plan").findValuesAsString("type"));
    assertTrue(run(0, cluster, COMPACT).out().startsWith("foo-0: consistent. "));
  }

  @Test
  void aDescriptionWithoutAPolicyShowsThatItsOverrideWasDeleted(@TempDir Path folder)
      throws IOException {
    compactTwoOfThree();
    String config =
        "--config="
            + Files.writeString(
                folder.resolve("topics.txt"),
                "Topic: foo\tTopicId: AAAAAAAAAAAAAAAAAAAAAg\tPartitionCount: 1\tConfigs: \n");
    assertTrue(words(run(0, cluster, "-p", "foo-0", config)).contains("Broker 3 has 4 records"));
    assertEquals("0,1,2,3,4,5,6,", exportOfAll(0, config).out());
  }

  @Test
  void exportTakesTheWholeReplica() throws IOException {
    compactTwoOfThree();
    assertEquals("0,1,2,3,4,5,6,", exportOfAll(0, DELETE).out());
  }

  @Test
  void exportNamesRecordsOfAWholeReplicaThatIsBehind() throws IOException {
    compactTwoOfThree();
    write(3, 0, 0, 1, 2, 3, 4, 5);
    TestConsole all = exportOfAll(3, DELETE);
    assertEquals("2,5,6,", all.out());
    assertTrue(words(all).contains("has 4 records that"), words(all));
    assertEquals("5,6,", exportOfAll(0, DELETE, "--offsets=5..").out());
  }

  @Test
  void notOnCountsSupersededRecordsUnlessTheTopicIsCompacted() throws IOException {
    compactTwoOfThree();
    Path whole = cluster.resolve("kafka3");
    Path other = cluster.resolve("kafka1");
    assertEquals("0,1,3,4,", export(0, whole, DELETE, "--not-on", other).out());
    assertEquals("", export(0, whole, COMPACT, "--not-on", other).out());
    TestConsole unknown = export(0, whole, "--not-on", other);
    assertEquals("", unknown.out());
    assertTrue(words(unknown).contains("add --config cleanup.policy=delete"), words(unknown));
  }

  /** Under compact alone, the records were deleted before the policy changed. */
  @ParameterizedTest
  @ValueSource(strings = {"compact,delete", "compact"})
  void keyProtectsAStoreThatMayHaveTheLastCopy(String policy) throws IOException {
    for (int node = 1; node <= 3; node++) {
      write(node, 6, 6, 7);
    }
    String text = words(run(0, "key", "k0", cluster, "--config=cleanup.policy=" + policy));
    assertTrue(text.contains("all records below offset 6 of foo-0"), text);
    assertTrue(text.contains("may have the last copy"), text);
    assertEquals(policy.contains("delete"), text.contains("raise retention.ms"), text);
    assertFalse(text.contains("empty store") || text.contains("delete.retention.ms"), text);
  }

  private void compactTwoOfThree() throws IOException {
    write(1, 0, 2, 5, 6);
    write(2, 0, 2, 5, 6);
    write(3, 0, 0, 1, 2, 3, 4, 5, 6);
  }

  /** Each key has three offsets in a row. */
  private void write(int node, long logStart, int... offsets) throws IOException {
    Path directory = Files.createDirectories(cluster.resolve("kafka" + node + "/foo-0"));
    Files.writeString(
        directory.resolveSibling("meta.properties"),
        "version=1\ncluster.id=c\nnode.id=" + node + "\n");
    Files.writeString(
        directory.resolveSibling("cleaner-offset-checkpoint"),
        node == 3 ? "0\n0\n" : "0\n1\nfoo 0 6\n");
    Files.writeString(directory.resolve("leader-epoch-checkpoint"), "0\n1\n0 " + logStart + "\n");
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    for (int offset : offsets) {
      ManyFindingsTest.append(log, offset, "k" + offset / 3);
    }
    Files.write(directory.resolve("%020d.log".formatted(logStart)), log.toByteArray());
  }

  private TestConsole exportOfAll(int status, String... options) {
    return export(
        status,
        Stream.concat(
                Stream.of("kafka1", "kafka2", "kafka3").map(cluster::resolve), Stream.of(options))
            .toArray());
  }

  private static TestConsole export(int status, Object... arguments) {
    return run(
        status,
        Stream.concat(Stream.of("export", "-p", "foo-0", "-f", "%o,"), Stream.of(arguments))
            .toArray());
  }

  private static TestConsole run(int status, Object... arguments) {
    TestConsole test = TestConsole.pipe();
    assertEquals(
        status,
        Program.run(
            test.console, Stream.of(arguments).map(Object::toString).toArray(String[]::new)),
        () -> test.out() + test.err());
    return test;
  }

  private static String words(TestConsole test) {
    return (test.out() + test.err()).replaceAll("\\s+", " ");
  }
}
