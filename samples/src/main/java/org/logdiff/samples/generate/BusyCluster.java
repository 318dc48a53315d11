package org.logdiff.samples.generate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.metadata.NoOpRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.transaction.TransactionState;
import org.apache.kafka.coordinator.transaction.generated.TransactionLogValue;

/**
 * Writes a cluster whose internal topics are far larger than its topic {@code foo}. In each round,
 * every producer commits a transaction, and its group commits three offsets. Their topic {@code
 * traffic} is left out. The first producer also writes to {@code foo-0} in some of the rounds.
 */
final class BusyCluster {
  private static final String OTHER_TOPIC = "traffic";
  private static final int OTHER_PARTITIONS = 12;
  private static final int ENTRIES_PER_TRANSACTION = 3;
  private static final int TRANSACTIONS_IN_FOO = 100;
  private static final int EPOCHS_PER_PRODUCER_ID = 32_000;
  private static final int COMMIT_INTERVAL_MS = 100;
  private static final int HALF_OUTAGE_MS = 40_000;

  /** Damage in a closed segment does not make a start unsafe, so a reassignment repairs it. */
  private static final int SMALL_SEGMENT_BYTES = 4096;

  /** The default of metadata.max.idle.interval.ms. */
  private static final int NO_OP_INTERVAL_MS = 500;

  /** At the default size, that is a week, which is the default of metadata.max.retention.ms. */
  private static final int NO_OPS_PER_ENTRY = 6;

  private final ReplicaOptions options;
  private final List<LogDirFiles> logDirs;
  private final InternalTopics internal;
  private final List<EqualReplicas> foo = new ArrayList<>();
  private final Random random;
  private long nowMs = History.FIRST_TIMESTAMP_MS;
  private long noOpMs = nowMs;
  private int sequence;

  BusyCluster(ReplicaOptions options) throws IOException {
    this.options = options;
    random = new Random(options.seed());
    logDirs =
        IntStream.range(0, options.replicas())
            .mapToObj(each -> new LogDirFiles(options, each))
            .toList();
    internal = new InternalTopics(options, logDirs);
    long segmentBytes =
        options.shape() == Shape.BUSY_COPIED ? SMALL_SEGMENT_BYTES : options.segmentBytes();
    for (int partition = 0; partition < options.partitions(); partition++) {
      foo.add(new EqualReplicas(logDirs, LogDirFiles.TOPIC, partition, segmentBytes));
    }
  }

  void write() throws IOException {
    boolean isBroken = options.shape() == Shape.BUSY_BROKEN;
    long rounds =
        Math.max(
            4,
            options.records()
                * InternalTopics.PARTITIONS
                / ENTRIES_PER_TRANSACTION
                / options.producers());
    pass(options.records() * NO_OPS_PER_ENTRY * NO_OP_INTERVAL_MS);
    for (long round = 0; round < rounds; round++) {
      for (int producer = 1; producer < options.producers(); producer++) {
        end(producer, begin(producer, round, -1), true);
      }
      if (isBroken && round == rounds / 2) {
        skipAbort(round);
      } else if (round % Math.max(1, rounds / TRANSACTIONS_IN_FOO) == 0) {
        TransactionLogValue state = begin(0, round, 0);
        end(0, state, true);
        foo.get(0).appendCommit(state.producerId(), state.producerEpoch(), nowMs);
      } else {
        end(0, begin(0, round, -1), true);
      }
      pass(COMMIT_INTERVAL_MS);
    }
    if (foo.size() > 1) {
      for (int producer = 0; producer < options.producers(); producer++) {
        begin(producer, rounds, 1 + producer % (foo.size() - 1));
      }
    }
    close();
    if (options.shape() == Shape.BUSY_COPIED) {
      foo.get(0).damageFirstBatch(1);
    }
  }

  private void skipAbort(long round) throws IOException {
    TransactionLogValue state = begin(0, round, 0);
    pass(COMMIT_INTERVAL_MS);
    elect(-1);
    pass(HALF_OUTAGE_MS);
    end(0, state, false);
    pass(HALF_OUTAGE_MS);
    elect(1);
    foo.get(0).beginEpoch(2);
  }

  private void elect(int leader) throws IOException {
    internal.metadata(
        nowMs,
        new PartitionChangeRecord()
            .setTopicId(logDirs.get(0).topicId(LogDirFiles.TOPIC))
            .setPartitionId(0)
            .setLeader(leader));
  }

  /**
   * @param partition of {@code foo} that gets a record; -1 for none
   */
  private TransactionLogValue begin(int producer, long round, int partition) throws IOException {
    long epochs = options.usesOldProtocol() ? 0 : round;
    int other = random.nextInt(OTHER_PARTITIONS);
    TransactionLogValue state =
        new TransactionLogValue()
            .setProducerId(producer + epochs / EPOCHS_PER_PRODUCER_ID * options.producers())
            .setProducerEpoch((short) (epochs % EPOCHS_PER_PRODUCER_ID))
            .setClientTransactionVersion((short) (options.usesOldProtocol() ? 0 : 2))
            .setTransactionStartTimestampMs(nowMs)
            .setTransactionPartitions(
                partition < 0
                    ? InternalTopics.only(OTHER_TOPIC, other)
                    : InternalTopics.only(LogDirFiles.TOPIC, partition));
    internal.state("app-" + producer, state, TransactionState.ONGOING, nowMs);
    for (int i = 0; i < ENTRIES_PER_TRANSACTION; i++) {
      internal.commit("app-" + producer, OTHER_TOPIC, (other + i) % OTHER_PARTITIONS, round, nowMs);
    }
    if (partition >= 0) {
      byte[] key = Utils.utf8("key-" + round);
      foo.get(partition)
          .appendTransactional(
              state.producerId(),
              state.producerEpoch(),
              options.usesOldProtocol() && partition == 0 ? sequence++ : 0,
              new SimpleRecord(nowMs, key, new byte[options.valueBytes()]));
    }
    return state;
  }

  private void end(int producer, TransactionLogValue state, boolean isCommit) throws IOException {
    if (!options.usesOldProtocol()) {
      state.setProducerEpoch((short) (state.producerEpoch() + 1));
    }
    internal.end("app-" + producer, state, isCommit, nowMs);
  }

  private void pass(long ms) throws IOException {
    for (nowMs += ms; noOpMs <= nowMs; noOpMs += NO_OP_INTERVAL_MS) {
      internal.metadata(noOpMs, new NoOpRecord());
    }
  }

  private void close() throws IOException {
    internal.close();
    for (EqualReplicas partition : foo) {
      partition.close();
    }
    for (LogDirFiles logDir : logDirs) {
      logDir.write();
    }
  }
}
