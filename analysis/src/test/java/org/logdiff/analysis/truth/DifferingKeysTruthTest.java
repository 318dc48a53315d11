package org.logdiff.analysis.truth;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.diagnosis.transaction.IsolationLevel;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** The keys that differ are those on which real consumers, one for each leader, disagreed. */
@Tag(Effort.SLOW)
class DifferingKeysTruthTest {
  private static final String NULL = "\\N";

  static Stream<Sample> samples() {
    return Samples.all().stream();
  }

  @ParameterizedTest
  @MethodSource("samples")
  void areThoseOnWhichConsumersDisagreed(Sample sample) throws IOException {
    CapturedCase captured = new CapturedCase(sample.directory());
    List<ConsumedView> views = ConsumedView.of(captured);
    for (PartitionReport partition : captured.compare().partitions()) {
      List<Map<String, Long>> read = new ArrayList<>();
      partition
          .replicas()
          .forEach(replica ->
              views.stream()
                  .filter(view -> view.partition().equals(partition.partition()))
                  .filter(view -> view.broker().equals(replica.name()))
                  .filter(view -> view.isolation() == IsolationLevel.READ_COMMITTED)
                  .forEach(view -> read.add(valueOffsets(view))));
      if (read.size() == partition.replicas().size()) {
        Map<String, List<Long>> listed = new TreeMap<>();
        partition.background().differingKeys().listed().stream()
            .filter(DifferingKeys.Key::isReadCommitted)
            .forEach(key -> listed.put(text(key), key.valueOffsets()));
        assertEquals(disagreements(read), listed, sample + " " + partition.partition());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"behind", "diverged-tail", "last-surviving-tombstone"})
  void whatIsOnlyNotFetchedOrNeverCommittedDoesNotDiffer(String name) {
    // In the last one, one of the two other replicas has removed the tombstone: that key differs.
    int expected = name.startsWith("last") ? 1 : 0;
    assertEquals(expected, keysOf(name, 1000).listed().size());
  }

  @Test
  void recordsOfDivergedLogsDiffer() {
    assertTrue(
        keysOf("unclean-election", 1000).listed().stream()
            .anyMatch(key -> key.valueOffsets().get(0) >= 0));
  }

  @Test
  void keysBeyondTheLimitAreCounted() {
    List<DifferingKeys.Key> all = keysOf("lost-abort-marker-tv2-killed", 1000).listed();
    DifferingKeys cut = keysOf("lost-abort-marker-tv2-killed", 1);
    assertEquals(3, all.size());
    assertEquals(all.subList(0, 1), cut.listed());
    assertEquals(2, cut.notListed());
  }

  private static DifferingKeys keysOf(String sample, int limit) {
    ComparisonRequest.Builder request =
        ComparisonRequest.builder().partition("foo-0").listedFindings(limit);
    for (Path broker : Samples.named(sample).brokers()) {
      request.broker(broker);
    }
    return Comparison.run(request.build(), Progress.NONE)
        .partitions()
        .get(0)
        .background()
        .differingKeys();
  }

  private static String text(DifferingKeys.Key key) {
    return new String(key.key().bytes().toArray(), StandardCharsets.UTF_8);
  }

  /** By key, the offset of the value that a consumer ended with. */
  private static Map<String, Long> valueOffsets(ConsumedView view) {
    Map<String, Long> offsets = new HashMap<>();
    for (String line : view.lines()) {
      String[] fields = line.split("\t", -1);
      if (fields[3].equals(NULL)) {
        offsets.remove(fields[2]);
      } else if (!fields[2].equals(NULL)) {
        offsets.put(fields[2], Long.parseLong(fields[0]));
      }
    }
    return offsets;
  }

  private static Map<String, List<Long>> disagreements(List<Map<String, Long>> read) {
    Set<String> keys = new TreeSet<>();
    read.forEach(each -> keys.addAll(each.keySet()));
    Map<String, List<Long>> differing = new TreeMap<>();
    for (String key : keys) {
      List<Long> offsets = read.stream().map(each -> each.getOrDefault(key, -1L)).toList();
      if (Set.copyOf(offsets).size() > 1) {
        differing.put(key, offsets);
      }
    }
    return differing;
  }
}
