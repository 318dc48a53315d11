package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.metadata.MetadataRecordSerde;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * A copy of a sample whose metadata logs end when a broker last became the leader of foo-0. The
 * samples themselves end with all brokers stopped.
 *
 * @param electedMs the time of that election, as Kafka's own classes read it
 */
record RewoundSample(SamplePartition partition, long electedMs) {
  private static final String LOG = "__cluster_metadata-0/00000000000000000000.log";

  static RewoundSample of(String name, int leader, Path folder) throws IOException {
    Sample copy = Samples.named(name).copyTo(folder.resolve("rewound"));
    byte[] log = Files.readAllBytes(copy.directory().resolve("kafka" + leader).resolve(LOG));
    Uuid foo = null;
    int position = 0;
    int end = 0;
    int current = -1;
    long electedMs = -1;
    for (var batch : MemoryRecords.readableRecords(ByteBuffer.wrap(log)).batches()) {
      position += batch.sizeInBytes();
      if (batch.isControlBatch()) {
        continue;
      }
      for (var record : batch) {
        Object message =
            MetadataRecordSerde.INSTANCE
                .read(new ByteBufferAccessor(record.value()), record.valueSize())
                .message();
        if (message instanceof TopicRecord topic && topic.name().equals("foo")) {
          foo = topic.topicId();
        } else if (message instanceof PartitionChangeRecord change
            && change.topicId().equals(foo)
            && change.leader() >= -1) {
          if (change.leader() == leader && current != leader) {
            end = position;
            electedMs = record.timestamp();
          }
          current = change.leader();
        }
      }
    }
    assertTrue(end > 0, "broker " + leader + " was never elected");
    for (Path broker : copy.brokers()) {
      Files.write(broker.resolve(LOG), Arrays.copyOf(log, end));
    }
    return new RewoundSample(
        new SamplePartition(
            copy, SamplePartition.of(Samples.named(name), "foo-0").truth(), "foo-0"),
        electedMs);
  }
}
