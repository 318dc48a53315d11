package org.logdiff.brokers.campaign;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.logdiff.brokers.campaign.Recording.Fate;
import org.logdiff.brokers.campaign.Recording.Write;

/** The application of one partition, which notes what Kafka tells it. */
final class PartitionWriter {
  /** Passes within an outage. */
  static final int SHORT_TIMEOUT_MS = 20_000;

  /** Older keys are not written again, so a wrong value stays wrong. */
  private static final int RECENT_KEYS = 6;

  enum Kind {
    ACKS_ALL,
    ACKS_ONE,
    TRANSACTIONS,
    TRANSACTIONS_WITH_OFFSETS,
    TRANSACTIONS_THAT_TIME_OUT
  }

  final TopicPartition partition;
  final List<Write> writes = new ArrayList<>();

  /** The offsets that its transactions commit: the key is the partition, the value the metadata. */
  final List<Write> offsetCommits = new ArrayList<>();

  private final Workload.Topic topic;
  private final Kind kind;
  private final Workload workload;
  private final Random random;

  /** Null unless the writer has a transactional producer. */
  private KafkaProducer<String, String> own;

  /** The index of the open transaction's first write; -1 if none is open. */
  private int openFrom = -1;

  PartitionWriter(Workload workload, Workload.Topic topic, int number, Kind kind, long seed) {
    this.workload = workload;
    this.topic = topic;
    this.kind = kind;
    partition = new TopicPartition(topic.name(), number);
    random = new Random(seed);
  }

  /** Writes a few records. A transaction can also end while its partition has no leader. */
  void step() {
    boolean isWritable = workload.accepts(partition, kind == Kind.ACKS_ONE ? 1 : topic.minIsr());
    if (kind == Kind.ACKS_ALL || kind == Kind.ACKS_ONE) {
      if (isWritable) {
        send(workload.shared(kind), kind == Kind.ACKS_ALL ? Fate.COMMITTED : Fate.UNKNOWN);
      }
    } else if (workload.hasCoordinators()) {
      if (random.nextInt(4) > 0) {
        endTransaction();
      }
      if (isWritable && openFrom < 0 && random.nextInt(4) > 0) {
        beginTransaction();
      }
    }
  }

  private void beginTransaction() {
    try {
      if (own == null) {
        own =
            workload.producer(
                Map.of(
                    "transactional.id",
                    "app-" + partition,
                    "transaction.timeout.ms",
                    kind == Kind.TRANSACTIONS_THAT_TIME_OUT ? SHORT_TIMEOUT_MS : 900_000));
        own.initTransactions();
      }
      own.beginTransaction();
      openFrom = writes.size();
      // A transaction is aborted unless its producer asks for the commit.
      if (!send(own, Fate.ABORTED)) {
        crash();
      } else if (kind == Kind.TRANSACTIONS_WITH_OFFSETS) {
        String metadata = partition + "/" + offsetCommits.size();
        offsetCommits.add(new Write(partition.toString(), metadata, -1, true, Fate.ABORTED));
        own.sendOffsetsToTransaction(
            Map.of(partition, new OffsetAndMetadata(0, metadata)), workload.group());
      }
    } catch (KafkaException | IllegalStateException e) {
      crash();
    }
  }

  void endTransaction() {
    if (openFrom < 0) {
      return;
    }
    List<Write> open = writes.subList(openFrom, writes.size());
    openFrom = -1;
    try {
      if (random.nextBoolean()) {
        note(open, Fate.UNKNOWN);
        own.commitTransaction();
        note(open, Fate.COMMITTED);
      } else if (kind == Kind.TRANSACTIONS_THAT_TIME_OUT) {
        crash();
      } else {
        own.abortTransaction();
      }
    } catch (KafkaException | IllegalStateException e) {
      crash();
    }
  }

  private void note(List<Write> open, Fate fate) {
    open.replaceAll(write -> write.with(fate));
    if (kind == Kind.TRANSACTIONS_WITH_OFFSETS) {
      int last = offsetCommits.size() - 1;
      offsetCommits.set(last, offsetCommits.get(last).with(fate));
    }
  }

  /** Leaves an open transaction to the coordinator. */
  void crash() {
    if (own != null) {
      own.close(Duration.ZERO);
    }
    own = null;
    openFrom = -1;
  }

  /**
   * @return whether all records were acknowledged
   */
  private boolean send(KafkaProducer<String, String> producer, Fate ifAcknowledged) {
    for (int left = 1 + random.nextInt(2); left > 0; left--) {
      int number = writes.size();
      String key =
          partition.partition()
              + "k"
              + (topic.isCompacted() ? number / 3 + random.nextInt(RECENT_KEYS) : number);
      String value = topic.isCompacted() && random.nextInt(3) == 0 ? null : "v" + number;
      try {
        long offset =
            producer
                .send(new ProducerRecord<>(topic.name(), partition.partition(), key, value))
                .get()
                .offset();
        writes.add(new Write(key, value, offset, kind != Kind.ACKS_ONE, ifAcknowledged));
      } catch (ExecutionException | KafkaException | IllegalStateException e) {
        writes.add(
            new Write(
                key,
                value,
                -1,
                false,
                ifAcknowledged == Fate.ABORTED ? Fate.ABORTED : Fate.UNKNOWN));
        return false;
      } catch (InterruptedException e) {
        throw new InterruptException(e);
      }
    }
    return true;
  }
}
