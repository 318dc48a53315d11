package org.logdiff.cli.input.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.Progress;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.ClusterListing;
import org.logdiff.live.FetchEstimate;
import org.logdiff.live.ListedPartition;
import org.logdiff.live.ScratchSpace;

class FetchReporterTest {
  private static final long GIB = 1L << 30;

  @TempDir Path folder;
  private final List<String> lines = new ArrayList<>();
  private long seconds;

  private static ListedPartition partition(String name, OptionalLong bytes) {
    return new ListedPartition(
        TopicPartition.parse(name).orElseThrow(),
        null,
        1,
        0,
        List.of(1, 2),
        List.of(1, 2),
        Map.of(),
        bytes);
  }

  private static FetchEstimate estimate(
      OptionalLong bytesEach, List<String> assumedCompacted, List<ListedPartition> refused) {
    List<ListedPartition> partitions =
        List.of(partition("foo-0", bytesEach), partition("foo-1", bytesEach));
    ClusterListing listing =
        new ClusterListing(
            "cluster",
            0,
            Map.of(),
            partitions,
            List.of(),
            assumedCompacted,
            Optional.of("an ACL is missing").filter(why -> bytesEach.isEmpty()));
    return new FetchEstimate(
        listing, partitions, 4, 0, 0, bytesEach.orElse(0), 0, 3 * GIB, refused, List.of());
  }

  private FetchReporter reporter(FetchReporter.Mode mode) throws IOException {
    EstimateText text =
        new EstimateText(Path.of("/scratch"), ScratchSpace.of(folder, ScratchSpace.Rule.TEMPORARY));
    return new FetchReporter(lines::add, Progress.NONE, mode, text, () -> seconds * 1_000_000_000);
  }

  @Test
  void aPipeGetsTheTotalAndALineFromTimeToTime() throws IOException {
    FetchReporter reporter = reporter(FetchReporter.Mode.LINES);
    reporter.begins(estimate(OptionalLong.of(2 * GIB), List.of(), List.of()));
    for (seconds = 1; seconds <= 200; seconds++) {
      reporter.fetched((int) (seconds / 100), 4 * GIB * seconds / 200);
    }
    reporter.ended();
    assertEquals(10, lines.size(), lines::toString);
    assertEquals(
        "Fetching 4 replicas of 2 partitions: 4.0 GiB, of which up to 2.0 GiB at a time are in /scratch.",
        lines.get(0));
    assertEquals(
        "Fetched 1 of 2 partitions (2.4 GiB of 4.0 GiB) in 2 min; about 1 min 20 s left.",
        lines.get(7));
    assertEquals("Fetched 2 partitions (4.0 GiB) in 3 min 21 s.", lines.get(9));
  }

  @Test
  void aLongComparisonShowsItsOwnProgress() throws IOException {
    FetchReporter reporter = reporter(FetchReporter.Mode.LINES);
    reporter.begins(estimate(OptionalLong.empty(), List.of(), List.of()));
    reporter.fetched(1, GIB);
    seconds = 10;
    reporter.advanced("foo-0: finding the causes", 1, 4);
    assertEquals(
        "Fetched 1 of 2 partitions (1.0 GiB) in 10 s; now at foo-0: finding the causes, 25%.",
        lines.get(1));
  }

  @Test
  void withoutSizesThePartitionsAreCounted() throws IOException {
    FetchReporter reporter = reporter(FetchReporter.Mode.LINES);
    reporter.begins(estimate(OptionalLong.empty(), List.of(), List.of()));
    seconds = 10;
    reporter.fetched(1, GIB);
    assertEquals(
        List.of(
            "Fetching 4 replicas of 2 partitions into /scratch. The size is not known, because an ACL is missing.",
            "Fetched 1 of 2 partitions (1.0 GiB) in 10 s; about 10 s left."),
        lines);
  }

  @Test
  void aQuietRunStillWarnsBeforeItFetches() throws IOException {
    reporter(FetchReporter.Mode.QUIET)
        .begins(
            estimate(
                OptionalLong.of(GIB),
                List.of("foo"),
                List.of(partition("big-0", OptionalLong.of(9 * GIB)))));
    assertEquals(2, lines.size(), lines::toString);
    assertTrue(
        lines.get(0).contains("may not read the settings of 1 topic (foo)"), lines::toString);
    assertTrue(
        lines.get(1).startsWith("Too large to be fetched: big-0 (9.0 GiB)."), lines::toString);
  }
}
