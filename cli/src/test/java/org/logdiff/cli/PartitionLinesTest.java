package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.OldCluster.assertSays;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** Which broker a line of {@code --by-partition} names, and the order of the lines. */
class PartitionLinesTest {
  @TempDir Path folder;

  @Test
  void aLineClearsNoBrokerWhereEitherSideMayBeWrong() throws IOException {
    Sample copy = Samples.named(OldCluster.PROBABLE_TOMBSTONE).copyTo(folder.resolve("copy"));
    for (String suffix : List.of("log", "index", "timeindex", "snapshot")) {
      Files.delete(copy.broker("kafka3").resolve("foo-0/00000000000000000005." + suffix));
    }

    assertSays(table(copy.directory()), "foo-0 broker 2?, maybe others");
    assertSays(
        table(copy.broker("kafka1"), copy.broker("kafka3")), "foo-0 broker 3?, maybe others");
  }

  @Test
  void aLineNamesTheBrokerWhoseFilesMakeItsStartUnsafe() throws IOException {
    Sample copy = Samples.named("healthy").copyTo(folder.resolve("copy"));
    Files.writeString(copy.broker("kafka2").resolve("foo-0/partition.metadata"), "junk\n");

    assertSays(table(copy.directory()), "foo-0 broker 2 ", "log-dir-goes-offline");
  }

  @Test
  void aSoundBrokerWhoseStartElectsAShortLogIsNotCalledWrong() throws IOException {
    EditedCluster cluster = new EditedCluster(folder);
    cluster.killed(2).running(1, 3).shortened(3, 0).offline(0, 3, 2);

    assertSays(
        table(cluster.broker(1).getParent()), "foo-0 unknown no leader now start-loses-records");
  }

  @Test
  void aDangerousStartDoesNotHideThatConsumersAreStuck() throws IOException {
    OldCluster cluster =
        new OldCluster(folder)
            .with("unclean-election", "foo", 2)
            .with("stuck-lso-tv2-killed", "carts", 2);
    for (String broker : List.of("kafka1", "kafka2", "kafka3")) {
      Files.copy(
          Samples.named("unclean-election").broker(broker).resolve("replication-offset-checkpoint"),
          cluster.logDirs().resolve(broker).resolve("replication-offset-checkpoint"));
    }

    String table = cluster.screen("--by-partition");

    assertSays(table, "would destroy committed records.", "consumers are stuck");
    assertSays(table, "carts-0 broker 2 stuck now", "foo-0 unknown");
    assertTrue(table.indexOf("  carts-0 ") < table.indexOf("  foo-0 "), table);
  }

  private static String table(Path... logDirs) {
    List<String> words = new ArrayList<>(List.of("-p", "foo-0", "--by-partition"));
    for (Path logDir : logDirs) {
      words.add(logDir.toString());
    }
    TestConsole test = TestConsole.pipe();
    Program.run(test.console, words.toArray(String[]::new));
    return test.out() + test.err();
  }
}
