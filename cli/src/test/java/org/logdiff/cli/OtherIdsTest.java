package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.SlimRuns.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** Brokers whose cluster ids differ: one log under a new id, or two logs. */
class OtherIdsTest {
  private static final String OTHER_ID = "b3RoZXIgaWQgb2YgMTYgYg";

  @TempDir Path folder;

  @Test
  void logsOfTwoClustersAreNoUncleanElection() {
    SlimRuns.Run run =
        run(
            Samples.named("lost-tombstone").broker("kafka1"),
            Samples.named("healthy").broker("kafka2"),
            "--ignore-ids",
            "--partition=foo-0");
    assertSays(3, "logs of two different clusters whose offsets do not match", run);
    assertFalse(run.out().contains("unclean"), run.out());
  }

  @Test
  void oneLogUnderNewIdsIsStillCompared() throws IOException {
    Sample sample = Samples.named("lost-tombstone").copyTo(folder);
    giveOtherId(sample.broker("kafka2").resolve("meta.properties"), "cluster.id=");
    giveOtherId(sample.broker("kafka2").resolve("foo-0/partition.metadata"), "topic_id: ");
    assertSays(
        1,
        "lost-tombstone on broker 2",
        run(sample.brokers(), "--ignore-ids", "--partition=foo-0"));
  }

  @Test
  void checkTellsOfDifferentClusterIds() throws IOException {
    Sample sample = Samples.named("healthy").copyTo(folder);
    assertSays(
        0,
        "That is fine if they belong to different clusters",
        run("check", sample.broker("kafka1"), Samples.named("not-compacted").broker("kafka2")));
    giveOtherId(sample.broker("kafka2").resolve("meta.properties"), "cluster.id=");
    assertSays(
        3,
        "broker 2 " + OTHER_ID + ". Their topic ids show that they were one cluster",
        run("check", sample.brokers()));
  }

  private static void giveOtherId(Path file, String before) throws IOException {
    Files.writeString(file, Files.readString(file).replaceAll(before + ".*", before + OTHER_ID));
  }

  private static void assertSays(int status, String words, SlimRuns.Run run) {
    assertTrue(run.out().replaceAll("\\s+", " ").contains(words), run.out());
    assertEquals(status, run.status(), run.out());
  }
}
