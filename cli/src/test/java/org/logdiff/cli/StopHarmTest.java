package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Corpus;
import org.logdiff.samples.Samples;

/** Broker 1 is the last in-sync replica of some partitions that the run does not select. */
class StopHarmTest {
  @Test
  void salvageNamesThePartitionsOfOtherTopics(@TempDir Path folder) throws IOException {
    Path sample =
        Corpus.unpack(
            Samples.directory().resolveSibling("random-transactions"), "lagging-replica", folder);
    String partition = "delete.rf2.min1-11";

    String plan =
        JsonRun.of(
                "salvage",
                sample.resolve("kafka1"),
                "-p",
                partition,
                "--out",
                folder.resolve("new/" + partition),
                "--beside",
                sample.resolve("kafka100"))
            .toString();

    assertTrue(
        plan.contains("while broker 1 is down, compact.rf2.min1 (partitions 1, 8, 10-12), "), plan);
    assertTrue(plan.contains(" and delete.rf3.min2-4 will be offline; "), plan);
    assertTrue(
        plan.contains(
            "delete.rf3.min2.unclean (partitions 0-12) will be below min.insync.replicas."),
        plan);
  }

  @Test
  void redactionHidesTheirNames(@TempDir Path folder) throws IOException {
    Path sample =
        Corpus.unpack(
            Samples.directory().resolveSibling("random-transactions"), "lagging-replica", folder);
    Files.writeString(sample.resolve("kafka1/delete.rf2.min1-11/partition.metadata"), "damaged");

    String plan =
        JsonRun.of(
                "check",
                sample.resolve("kafka1"),
                "--redact",
                Files.writeString(folder.resolve("secret"), "0123456789abcdef".repeat(4)),
                "--redact-topics")
            .toString();

    assertTrue(plan.contains("will be offline"), plan);
    assertFalse(plan.contains("rf2"), plan);
  }
}
