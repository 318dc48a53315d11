package org.logdiff.analysis.evidence.witness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.internal.MetadataBody;
import org.logdiff.format.internal.MetadataRecord;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/** A history that is worked out backwards must be the end of the one that the whole log gives. */
class EarlierChangesTest {
  private static final String METADATA_LOG = "__cluster_metadata-0";

  @TempDir Path scratch;

  private record Written(MetadataBody body, RecordPoint at) {}

  static List<Sample> samples() {
    return Effort.oneIn(
        4,
        0,
        Samples.all().stream()
            .filter(each -> Files.isDirectory(each.brokers().getFirst().resolve(METADATA_LOG)))
            .toList());
  }

  @ParameterizedTest
  @MethodSource("samples")
  void eachBeginningGivesTheEndOfTheTrueHistory(Sample sample) throws IOException {
    List<Written> log = read(sample.brokers().getFirst());
    MetadataState whole = stateAfter(log);
    for (int from = 1; from < log.size(); from++) {
      if (log.get(from).at().timestampMs() == log.get(from - 1).at().timestampMs()) {
        continue; // a fetch begins with a whole batch
      }
      EarlierChanges earlier = changes(whole, log.subList(from, log.size()));
      for (TopicHistory topic : whole.topics()) {
        topic
            .partitions()
            .forEach((number, history) ->
                assertEndsWith(
                    history.events(), earlier.leadingTo(topic.topicId(), number, history.last())));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"lost-tombstone-tv2-killed", "lost-tombstone-tv2-stopped"})
  void anOutageIsSeenFromItsBeginning(String name) throws IOException {
    // The capture goes on to elect each replica, so that a consumer can read it.
    List<Written> log =
        read(Samples.named(name).brokers().getFirst()).stream()
            .takeWhile(each ->
                !(each.body() instanceof MetadataBody.PartitionChange change
                    && change.replicas().isPresent()))
            .toList();
    MetadataState whole = stateAfter(log);
    TopicHistory foo =
        whole.topics().stream().filter(each -> each.name().equals("foo")).findAny().orElseThrow();
    PartitionHistory history = foo.partitions().get(0);
    PartitionEvent left = history.absences(2).getFirst().left();

    List<Written> served =
        log.stream().filter(each -> each.at().timestampMs() >= left.timestampMs()).toList();
    EarlierChanges earlier = changes(whole, served);

    PartitionHistory found =
        new PartitionHistory(0, earlier.leadingTo(foo.topicId(), 0, history.last()));
    assertEquals(left.at(), found.absences(2).getFirst().left().at());
    assertEquals(history.absences(2).size(), found.absences(2).size());
    assertEquals(
        whole.brokerEvents().stream()
            .filter(each -> each.timestampMs() >= left.timestampMs())
            .toList(),
        earlier.leadingTo(List.of()).stream().filter(each -> !each.at().isSnapshot()).toList());
  }

  /** A fetch from a controller that has restarted has the segments, and the last snapshot. */
  @Test
  void aFetchedLogIsReadBelowItsOnlySnapshot() throws IOException {
    Path release = Samples.directory().resolveSibling("metadata").resolve("4.4.0");
    Path fetched = Files.createDirectories(scratch.resolve(METADATA_LOG));
    for (String name :
        List.of(
            "00000000000000000014.log",
            "00000000000000000057.log",
            "00000000000000000074-0000000002.checkpoint")) {
      Files.copy(release.resolve(METADATA_LOG).resolve(name), fetched.resolve(name));
    }
    ClusterMetadataLog whole = replay(release);

    ClusterMetadataLog log = replay(scratch);

    assertTrue(log.brokerEvents(1).getFirst().at().offset() < 74);
    assertTrue(
        log.topics().stream()
            .flatMap(topic -> topic.partitions().values().stream())
            .anyMatch(history -> history.events().getFirst().at().offset() < 57));
    for (TopicHistory topic : log.topics()) {
      topic
          .partitions()
          .forEach((number, history) -> {
            assertEndsWith(
                whole.topic(topic.topicId()).orElseThrow().partitions().get(number).events(),
                history.events());
          });
    }
  }

  private static ClusterMetadataLog replay(Path logDir) {
    return ClusterMetadataLog.readMatching(
        EvidenceView.shared(), List.of(logDir), _ -> true, false);
  }

  private static void assertEndsWith(List<PartitionEvent> whole, List<PartitionEvent> end) {
    assertEquals(
        whole.subList(whole.size() - end.size(), whole.size()).stream()
            .map(EarlierChangesTest::state)
            .toList(),
        end.stream().map(EarlierChangesTest::state).toList());
  }

  private static List<Object> state(PartitionEvent event) {
    return List.of(
        event.leader(),
        event.leaderEpoch(),
        event.replicas().stream().collect(Collectors.toMap(node -> node, event::directoryOf)),
        Set.copyOf(event.isr()),
        event.isUnclean(),
        Set.copyOf(event.eligibleLeaderReplicas()),
        event.partitionEpoch(),
        event.lastKnownElr());
  }

  private static EarlierChanges changes(MetadataState snapshot, List<Written> log) {
    EarlierChanges earlier = new EarlierChanges(snapshot, Long.MAX_VALUE);
    log.forEach(each -> earlier.add(each.body(), each.at()));
    return earlier;
  }

  private static MetadataState stateAfter(List<Written> log) {
    MetadataState state = new MetadataState(_ -> true);
    log.stream()
        .filter(each -> state.concerns(each.body()))
        .forEach(each -> state.apply(each.body(), each.at()));
    return state;
  }

  private static List<Written> read(Path logDir) throws IOException {
    List<Written> log = new ArrayList<>();
    RecordVisitor visitor =
        new RecordVisitor() {
          @Override
          public void batch(SegmentCursor batch) {}

          @Override
          public void record(SegmentCursor batch, RecordCursor record) {
            Sighting sighting =
                new Sighting(logDir, batch.file().path(), batch.position(), batch.length());
            log.add(
                new Written(
                    MetadataRecord.decode(record.array(), record.valueAt(), record.valueLength())
                        .value()
                        .orElseThrow()
                        .body(),
                    new RecordPoint(record.offset(), record.timestamp(), false, sighting)));
          }

          @Override
          public boolean trouble(Path file, long position, String why) {
            return false;
          }
        };
    new RecordWalk(EvidenceView.shared(), visitor)
        .walk(
            PartitionDirectory.list(EvidenceView.shared(), logDir.resolve(METADATA_LOG))
                .orElseThrow()
                .segments());
    return log;
  }
}
