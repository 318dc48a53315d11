package org.logdiff.brokers.campaign.markers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.logdiff.brokers.campaign.Questions;
import org.logdiff.brokers.cluster.DataFiles;

/**
 * What the given files show of one partition.
 *
 * @param offsets of the records and markers that the log still has, from its start offset on
 * @param hasCoordinators whether all coordinators' logs were given, with every entry
 */
record Shown(
    BitSet offsets,
    long logStartOffset,
    boolean isAtRest,
    boolean hasCoordinators,
    boolean hasTextLogs) {

  static Shown of(Path history, Variety variety, Copy copy, Evidence evidence, String partition)
      throws IOException {
    long start = logStartOffset(copy.in(history), Variety.partition(partition));
    BitSet offsets = new BitSet();
    for (RecordBatch batch : TrueLogs.batches(copy.in(history), partition)) {
      batch.forEach(record -> offsets.set((int) record.offset(), record.offset() >= start));
    }
    return new Shown(
        offsets,
        start,
        copy.isAtRest(),
        evidence.hasAllCoordinators() && !(copy == Copy.CLEANED && variety.compactsCoordinators()),
        evidence == Evidence.WITH_TEXT_LOGS);
  }

  /** The checkpoint has only the start offsets that lie within a segment. */
  private static long logStartOffset(Path copy, TopicPartition partition) throws IOException {
    Path logDir = Questions.logDir(copy, Variety.VICTIM);
    String prefix = partition.topic() + " " + partition.partition() + " ";
    Stream<String> checkpointed =
        Files.readAllLines(logDir.resolve("log-start-offset-checkpoint")).stream()
            .filter(line -> line.startsWith(prefix))
            .map(line -> line.substring(prefix.length()));
    Stream<String> firstSegment =
        DataFiles.list(logDir.resolve(partition.toString())).stream()
            .map(file -> file.getFileName().toString())
            .filter(name -> name.endsWith(".log"))
            .limit(1)
            .map(name -> name.replace(".log", ""));
    return Stream.concat(checkpointed, firstSegment).mapToLong(Long::parseLong).max().orElse(0);
  }

  /** Whether logdiff must report this wrong record. */
  boolean reveals(TrueRecord record) {
    if (record.isStuck()) {
      // Without the coordinator's log, the transaction may still be running.
      return hasCoordinators;
    }
    if (offsets.nextClearBit((int) record.offset()) > record.markerOffset()) {
      return hasCoordinators || record.isLeftBehind();
    }
    // The marker could have been in a gap, but the coordinator has logged that it skipped it.
    return hasCoordinators && hasTextLogs && record.offset() >= logStartOffset;
  }
}
