package org.logdiff.analysis.diagnosis.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.diagnosis.check.core.ReplicaWalk;
import org.logdiff.analysis.diagnosis.transaction.ProducerState;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.SmallFiles;
import org.logdiff.analysis.evidence.replica.walk.SpareThreads;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.Histories;
import org.logdiff.analysis.model.HistoryOptions;
import org.logdiff.analysis.model.OpenedByKafka;
import org.logdiff.analysis.model.ProducerEntry;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.model.ReplicaWriter;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * What a log gives of each producer is what Kafka's own log makes of it when it has no snapshots:
 * epoch, last sequence, offset and size of the last data, time, coordinator epoch, and where the
 * open transaction begins.
 */
@Tag(Effort.SLOW)
class ProducerReplayOracleTest {
  private static final String PARTITION = "foo-0";
  private static final int HISTORIES = Integer.getInteger("logdiff.histories", 300) / 3;

  static Stream<Sample> samples() {
    return Samples.all().stream()
        .filter(sample -> Files.isDirectory(sample.brokers().get(0).resolve(PARTITION)));
  }

  @ParameterizedTest
  @MethodSource("samples")
  void ofCapturedLogs(Sample sample) {
    for (Path logDir : sample.brokers()) {
      compare(logDir);
    }
  }

  @Test
  void ofRandomLogs() {
    int[] producers = new int[1];
    Histories.forEach(
        HistoryOptions.small().withTransactions(),
        8000,
        HISTORIES,
        history -> producers[0] += compare(history.replay()));
    assertTrue(producers[0] > HISTORIES, () -> producers[0] + " producers");
  }

  /** What lies below the log start is there for us, and not for a broker. */
  private static int compare(Aftermath aftermath) {
    try (RamDirectory directory = new RamDirectory()) {
      ReplicaWriter.write(aftermath, directory.path());
      return aftermath.replicas().stream()
          .filter(replica -> replica.logStartOffset() == 0)
          .mapToInt(ReplicaState::nodeId)
          .map(nodeId -> compare(directory.path().resolve("kafka" + nodeId)))
          .sum();
    }
  }

  /** How many producers there were. */
  private static int compare(Path logDir) {
    SortedMap<Long, ProducerEntry> byKafka =
        OpenedByKafka.replay(logDir.resolve(PARTITION)).producers();
    // An empty control batch makes an entry for a producer that the broker does not know.
    byKafka.values().removeIf(entry -> entry.producerEpoch() < 0);
    assertEquals(byKafka, replayed(logDir), logDir::toString);
    return byKafka.size();
  }

  private static SortedMap<Long, ProducerEntry> replayed(Path logDirPath) {
    List<String> failures = new ArrayList<>();
    try {
      LogDir logDir =
          LogDir.read(
              LogDirectory.list(logDirPath).orElseThrow(),
              new SmallFiles("test", new ArrayList<>(), failures));
      ReplicaSource source =
          new ReplicaSource(
              "test",
              logDir,
              logDirPath.resolve(PARTITION),
              TopicPartition.parse(PARTITION).orElseThrow());
      try (Replica replica =
          ReplicaOpener.open(source, new ArrayList<>(), failures).orElseThrow()) {
        ReplicaWalk walk = new ReplicaWalk(replica, List.of(), false, SpareThreads.none());
        walk.tell(bytes -> {});
        SortedMap<Long, ProducerEntry> entries = new TreeMap<>();
        walk.log().producers().forEach(state -> entries.put(state.producerId(), entry(state)));
        return entries;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static ProducerEntry entry(ProducerState state) {
    return new ProducerEntry(
        state.producerId(),
        state.epoch(),
        state.lastSequence(),
        state.lastOffset(),
        state.offsetDelta(),
        state.timestampMs(),
        state.coordinatorEpoch(),
        state.isOpen() ? OptionalLong.of(state.openFirstOffset()) : OptionalLong.empty());
  }
}
