package org.logdiff.analysis.diagnosis.check.start;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.AtStart;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Mutation;
import org.logdiff.samples.Samples;

/** Every statement about a start outside the replay is listed, and true by the replay. */
class AtStartTest {
  private static final String FIRST = "foo-0/00000000000000000000";
  private static final String ACTIVE = "foo-0/00000000000000000686";
  private static final String SNAPSHOT = "foo-0/00000000000000000690.snapshot";
  private static final Mutation CRASH = new Mutation.DropFile(".kafka_cleanshutdown");
  private static final String UNCHANGED = "SERVED 0-690, recovers [], []";

  @TempDir Path folder;
  @TempDir Path listed;

  @ParameterizedTest
  @EnumSource
  @Tag(Effort.SLOW)
  void holds(AtStart statement) throws IOException {
    switch (statement) {
      case CUTS_TORN_BATCH ->
          gives(
              "SERVED 0-690, recovers [686], []",
              CRASH,
              new Mutation.AppendCopy(ACTIVE + ".log", 0, 40));
      case CUTS_DAMAGE ->
          gives(
              "SERVED 0-686, recovers [686], [RECOVERY_TRUNCATES]",
              CRASH,
              new Mutation.FlipBit(ACTIVE + ".log", 8 * 70));
      case OVERLOOKS_DAMAGE -> gives(UNCHANGED, new Mutation.FlipBit(ACTIVE + ".log", 8 * 70));
      case TAKES_SHORT_LOG ->
          gives("SERVED 0-686, recovers [], []", new Mutation.CutAt(ACTIVE + ".log", 0));
      case FINISHES_SWAP ->
          gives(UNCHANGED, new Mutation.Rename(FIRST + ".log", "00000000000000000000.log.swap"));
      case DELETES_LEFTOVERS ->
          gives(
              "SERVED 592-690, recovers [], []",
              new Mutation.Rename(FIRST + ".log", "00000000000000000000.log.deleted"));
      case DROPS_LOG ->
          gives(
              "SERVED 900-900, recovers [], [LOG_START_BEYOND_END]",
              new Mutation.SetText("log-start-offset-checkpoint", "0\n1\nfoo 0 900\n"));
      case DROPS_DAMAGED_SNAPSHOT -> gives(UNCHANGED, new Mutation.FlipBit(SNAPSHOT, 8 * 20));
      case DROPS_SNAPSHOT_BEYOND_END ->
          gives(UNCHANGED, new Mutation.Copy(SNAPSHOT, "00000000000000000900.snapshot"));
      // No segment is recovered, so nothing restores the producer state.
      case FORGETS_OPEN_TRANSACTION -> gives(UNCHANGED, withoutSnapshots());
      case OVERLOOKS_INDEX_ENTRY ->
          gives(UNCHANGED, new Mutation.SetText(FIRST + ".index", "\0\0\0\1\0\0\0\1"));
      case BUILDS_OFFSET_INDEX ->
          gives("SERVED 0-690, recovers [0], []", new Mutation.DropFile(FIRST + ".index"));
      case MAKES_EMPTY_TIME_INDEX -> gives(UNCHANGED, new Mutation.DropFile(FIRST + ".timeindex"));
      case RENAMES_TO_STRAY ->
          gives(
              "RENAMED_TO_STRAY 0-690, recovers [], [OTHER_TOPIC_ID]",
              new Mutation.SetText(
                  "foo-0/partition.metadata", "version: 0\ntopic_id: c0qhth5BTCiYb1kfZt6KVw\n"));
    }
  }

  /** The two others are what a follower truncates, which the replay takes from them. */
  @Test
  void noOtherClassSaysWhatABrokerDoesWhenItStarts() throws IOException {
    Pattern claim =
        Pattern.compile(
            "\"[^\"\n]*(broker that starts|(?<!will use it )when (it|its broker|the broker) starts|at its next start|at startup (it|the broker))");
    Set<String> saying = new TreeSet<>();
    try (Stream<Path> files =
        Files.walk(Samples.directory().resolve("../../analysis/src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.getParent().endsWith("start")
            && !file.getParent().endsWith("words")
            && claim.matcher(Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", "")).find()) {
          saying.add(file.getFileName().toString());
        }
      }
    }
    assertEquals(Set.of("AtStart.java", "OnlyCopyFindings.java", "PartingFindings.java"), saying);
  }

  private Mutation[] withoutSnapshots() throws IOException {
    Path logDir = Samples.named("healthy").copyTo(listed).broker("kafka2");
    try (Stream<Path> files = Files.list(logDir.resolve("foo-0"))) {
      return files
          .filter(file -> file.toString().endsWith(".snapshot"))
          .map(file -> new Mutation.DropFile("foo-0/" + file.getFileName()))
          .toArray(Mutation[]::new);
    }
  }

  private void gives(String expected, Mutation... mutations) throws IOException {
    Path logDir = Samples.named("healthy").copyTo(folder).broker("kafka2");
    for (Mutation mutation : mutations) {
      mutation.apply(logDir);
    }
    LogDirStart start =
        new LogDirStart(
            LogDirectory.list(logDir).orElseThrow(),
            ClusterMetadataLog.read(EvidenceView.shared(), List.of(logDir), Set.of("foo")));
    LoadedLog log =
        start.load(
            PartitionDirectoryName.parse("foo-0").orElseThrow(),
            start.wasClean(),
            GivenConfig.NONE,
            System.currentTimeMillis());
    assertEquals(
        expected,
        "%s %d-%d, recovers %s, %s"
            .formatted(
                log.use(),
                log.logStartOffset(),
                log.logEndOffset(),
                log.segments().stream()
                    .filter(LoadedLog.LoadedSegment::isRecovered)
                    .map(LoadedLog.LoadedSegment::baseOffset)
                    .toList(),
                log.hazards().stream().map(Hazard::cause).toList()));
  }
}
