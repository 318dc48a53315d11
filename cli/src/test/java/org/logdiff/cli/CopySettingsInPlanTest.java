package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Samples;

/** What a plan does about the settings under which a replica cannot be rebuilt safely. */
class CopySettingsInPlanTest {
  private static final String TAKE_OUT = "--reassignment-json-file without-2.json";
  private static final String RAISE = "First raise segment.bytes of foo";

  @TempDir Path folder;
  private final List<String> arguments =
      new ArrayList<>(List.of("-p", "foo-0", "--no-unclean-election"));

  @BeforeEach
  void copyWithoutMetadata() throws IOException {
    for (Path broker : Samples.named("lost-tombstone").copyTo(folder.resolve("copy")).brokers()) {
      Files.move(broker.resolve("__cluster_metadata-0"), folder.resolve(broker.getFileName()));
      Files.delete(broker.resolve(".kafka_cleanshutdown"));
      arguments.add(broker.toString());
    }
  }

  @Test
  void withoutASignOfAProblemTheRebuildOnlyChecks() throws IOException {
    String plan = run("segment.bytes=1048576", "--plan");
    assertInOrder(
        plan,
        "segment.bytes=",
        "unclean.leader.election.enable=",
        "cordoned.log.dirs",
        TAKE_OUT,
        "With a spare broker");
    assertFalse(plan.contains("Change the settings") || plan.contains(RAISE), plan);
  }

  @ParameterizedTest
  @ValueSource(strings = {"segment.bytes", "internal.segment.bytes"})
  void smallSegmentsAreRaisedForTheRebuild(String name) throws IOException {
    assertInOrder(run(name + "=100"), RAISE);
    assertInOrder(
        run(name + "=100", "--plan"),
        "--add-config " + name + "=1048576",
        TAKE_OUT,
        "back in the ISR",
        "--add-config " + name + "=100\n");
  }

  @Test
  void aLogThatFitsIntoOneSegmentNeedsNoLargerOnes() throws IOException {
    assertFalse(run("segment.bytes=500000").contains(RAISE));
  }

  @Test
  void uncleanElectionsAreOffDuringBothKindsOfRebuild() throws IOException {
    String off = "--add-config unclean.leader.election.enable=false\n";
    String on = "--add-config unclean.leader.election.enable=true\n";
    assertInOrder(
        run("unclean.leader.election.enable=true", "--plan", "--verbose"),
        off,
        TAKE_OUT,
        "back in the ISR",
        on,
        off,
        "Move the directory away",
        "back in the ISR",
        on);
  }

  private static void assertInOrder(String text, String... parts) {
    int from = 0;
    for (String part : parts) {
      from = text.indexOf(part, from);
      assertTrue(from >= 0, part + " is not in its place in:\n" + text);
    }
  }

  private String run(String setting, String... options) throws IOException {
    Path described =
        Files.writeString(
            folder.resolve("described.txt"),
            """
            Topic: foo\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: cleanup.policy=compact,%s
            \tTopic: foo\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3
            """
                .formatted(setting));
    List<String> all = new ArrayList<>(arguments);
    all.addAll(List.of("--config", described.toString()));
    all.addAll(List.of(options));
    TestConsole test = TestConsole.pipe();
    assertEquals(1, Program.run(test.console, all.toArray(String[]::new)), test.err());
    return test.out();
  }
}
