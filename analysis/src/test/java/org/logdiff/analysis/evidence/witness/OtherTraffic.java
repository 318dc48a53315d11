package org.logdiff.analysis.evidence.witness;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.coordinator.group.generated.OffsetCommitKey;
import org.apache.kafka.coordinator.group.generated.OffsetCommitValue;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionLogRecord;

/**
 * Puts other clients' records behind each batch of the coordinators' topics in a log dir. All
 * offsets are multiplied, so gaps stay gaps, and replicas that had the same batch get the same
 * records.
 */
record OtherTraffic(long seed, int factor) {
  private static final String TOPICS = "__(transaction_state|consumer_offsets)";

  void addTo(Path logDir) throws IOException {
    for (Path entry : list(logDir)) {
      String name = entry.getFileName().toString();
      if (name.matches(TOPICS + "-\\d+")) {
        addToPartition(entry, name.startsWith(TransactionCoordinatorLog.TOPIC));
      } else if (name.endsWith("-checkpoint")) {
        multiplyOffsets(entry, TOPICS + " \\d+");
      }
    }
  }

  private void addToPartition(Path directory, boolean isState) throws IOException {
    Map<String, byte[]> segments = new HashMap<>();
    for (Path file : list(directory)) {
      String name = file.getFileName().toString();
      if (name.endsWith(".log")) {
        long baseOffset = Long.parseLong(name.replace(".log", "")) * factor;
        segments.put("%020d.log".formatted(baseOffset), filled(Files.readAllBytes(file), isState));
      }
      if (name.matches("\\d+\\..*")) {
        Files.delete(file);
      } else if (name.equals("leader-epoch-checkpoint")) {
        multiplyOffsets(file, "\\d+");
      }
    }
    for (Map.Entry<String, byte[]> segment : segments.entrySet()) {
      Files.write(directory.resolve(segment.getKey()), segment.getValue());
    }
  }

  private byte[] filled(byte[] segment, boolean isState) {
    InternalLog log = new InternalLog();
    for (MutableRecordBatch batch :
        MemoryRecords.readableRecords(ByteBuffer.wrap(segment)).batches()) {
      Random random = new Random(seed ^ batch.baseOffset());
      long end = batch.nextOffset() * factor;
      batch.setLastOffset(batch.lastOffset() + batch.baseOffset() * (factor - 1));
      ByteBuffer bytes = ByteBuffer.allocate(batch.sizeInBytes());
      batch.writeTo(bytes);
      log.add(MemoryRecords.readableRecords(bytes.flip()))
          .leaderEpoch(batch.partitionLeaderEpoch(), 0);
      long nowMs = batch.maxTimestamp();
      for (long offset = batch.nextOffset(); offset < end; offset++) {
        if (isState) {
          log.state(offset, nowMs, state(random, nowMs));
        } else {
          commit(log, offset, random, nowMs);
        }
      }
    }
    return log.bytes();
  }

  private static TransactionLogRecord.State state(Random random, long nowMs) {
    int client = random.nextInt(20);
    return new TransactionLogRecord.State(
        "other-" + client,
        (short) (client % 2),
        900_000 + client,
        -1,
        -1,
        (short) random.nextInt(9),
        (short) -1,
        60_000,
        (byte) random.nextInt(6),
        List.of(new TopicPartition("other", random.nextInt(3))),
        nowMs,
        nowMs,
        (short) 2,
        List.of());
  }

  private static void commit(InternalLog log, long offset, Random random, long nowMs) {
    log.record(
        offset,
        nowMs,
        MessageUtil.toCoordinatorTypePrefixedBytes(
            new OffsetCommitKey().setGroup("other-" + random.nextInt(20)).setTopic("other")),
        MessageUtil.toVersionPrefixedBytes(
            (short) 3, new OffsetCommitValue().setOffset(offset).setCommitTimestamp(nowMs)));
  }

  private void multiplyOffsets(Path checkpoint, String prefix) throws IOException {
    Files.writeString(
        checkpoint,
        Pattern.compile("(?m)^(" + prefix + ") (\\d+)$")
            .matcher(Files.readString(checkpoint))
            .replaceAll(line -> "$1 " + Long.parseLong(line.group(line.groupCount())) * factor));
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    }
  }
}
