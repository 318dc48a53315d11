package org.logdiff.analysis.command.key;

import org.logdiff.analysis.evidence.replica.key.ClientHashes;
import org.logdiff.format.Bytes;

/** The default partitioners of the common clients: a hash of the key, modulo the partitions. */
public enum Partitioner {
  /** {@code BuiltInPartitioner.partitionForKey} and {@code Utils.murmur2} of kafka-clients. */
  JAVA,
  /** {@code rd_kafka_msg_partitioner_consistent_random}, for a key that is not empty. */
  LIBRDKAFKA,
  /** Sarama's {@code hashPartitioner}: FNV-1a as a signed number, without its sign. */
  SARAMA;

  /** Not negative. */
  public long hash(Bytes key) {
    return switch (this) {
      case JAVA -> ClientHashes.java(key);
      case LIBRDKAFKA -> ClientHashes.librdkafka(key);
      case SARAMA -> ClientHashes.sarama(key);
    };
  }

  public int partitionOf(Bytes key, int partitions) {
    return (int) (hash(key) % partitions);
  }
}
