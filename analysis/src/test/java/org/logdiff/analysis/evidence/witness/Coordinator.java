package org.logdiff.analysis.evidence.witness;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionLogRecord;
import org.logdiff.format.internal.TransactionStatus;

/**
 * A transaction coordinator's bookkeeping of one transactional id, as Kafka 4.4 does it: says which
 * states it writes, and knows the truth about each transaction.
 */
final class Coordinator {
  private static final long MARKERS_MS = 20;
  private static final Path LOG_DIR = Path.of("kafka1");

  static final long FIRST_PRODUCER_ID = 1_000;

  /** A state that was written. */
  record Written(
      long offset, long timestampMs, TransactionLogRecord.State state, int coordinatorEpoch) {}

  /** A transaction as it really was. */
  record Truth(
      long producerId, short dataEpoch, TreeSet<TopicPartition> partitions, boolean isCommit) {}

  private final List<Written> written = new ArrayList<>();
  private final List<Truth> truths = new ArrayList<>();
  private final Set<Long> failedOffsets = new HashSet<>();
  private long nextOffset;
  private long nowMs = 1_000_000;
  private int coordinatorEpoch;
  private int protocol;
  private int clusterVersion;
  private long producerId = FIRST_PRODUCER_ID;
  private int epoch = -1;
  private long startMs = -1;
  private TreeSet<TopicPartition> partitions = new TreeSet<>();

  Coordinator(int protocol) {
    this.protocol = protocol;
    this.clusterVersion = protocol;
  }

  /** Whatever the client speaks, the cluster has transaction.version=2. */
  Coordinator onNewBrokers() {
    clusterVersion = 2;
    return this;
  }

  List<Written> written() {
    return written;
  }

  List<Truth> truths() {
    return truths;
  }

  long nowMs() {
    return nowMs;
  }

  /** What another transactional id writes to the same partition in between. */
  Coordinator others(int records) {
    nextOffset += records;
    return this;
  }

  Coordinator after(long ms) {
    nowMs += ms;
    return this;
  }

  Coordinator protocol(int newProtocol) {
    protocol = newProtocol;
    clusterVersion = Math.max(clusterVersion, newProtocol);
    return this;
  }

  /** The append of a change times out, so its entry stays and the state is as before. */
  Coordinator failsTo(Consumer<Coordinator> change) {
    int oldEpoch = epoch;
    long oldStartMs = startMs;
    TreeSet<TopicPartition> oldPartitions = new TreeSet<>(partitions);
    int decided = truths.size();
    failedOffsets.add(nextOffset);
    change.accept(this);
    epoch = oldEpoch;
    startMs = oldStartMs;
    partitions = oldPartitions;
    truths.subList(decided, truths.size()).clear();
    return after(10_000);
  }

  boolean hasFailed(Written entry) {
    return failedOffsets.contains(entry.offset());
  }

  /** The append of the Complete entry has timed out. */
  Coordinator repeatsLastEntry() {
    after(10_000);
    written.add(
        new Written(
            nextOffset++, nowMs, written.get(written.size() - 1).state(), coordinatorEpoch));
    return this;
  }

  /** Another broker takes over, whose clock differs by some milliseconds. */
  Coordinator moves(long aheadMs) {
    coordinatorEpoch++;
    return after(aheadMs);
  }

  int coordinatorEpoch() {
    return coordinatorEpoch;
  }

  /** A new instance of the producer, outside of a transaction. */
  Coordinator init() {
    epoch++;
    startMs = -1;
    return write(TransactionStatus.EMPTY, producerId, epoch, -1);
  }

  /** As if a lot of transactions had happened. */
  Coordinator atEpoch(int newEpoch) {
    epoch = newEpoch;
    return this;
  }

  Coordinator begin(String... names) {
    startMs = nowMs;
    partitions = new TreeSet<>();
    return add(names);
  }

  Coordinator add(String... names) {
    for (String name : names) {
      partitions.add(TopicPartition.parse(name).orElseThrow());
    }
    return write(TransactionStatus.ONGOING, producerId, epoch, producerId);
  }

  Coordinator commit() {
    return end(true, protocol >= 2 ? 1 : 0);
  }

  Coordinator abort() {
    return end(false, protocol >= 2 ? 1 : 0);
  }

  /** The coordinator itself aborts: a timeout, or a new instance in the middle of a transaction. */
  Coordinator fence() {
    return abortByItself(1);
  }

  /** As {@link #fence} by brokers 4.0.0 under protocol 2. */
  Coordinator fenceOf400() {
    return abortByItself(2);
  }

  /** It notes the cluster's version then, not the client's. */
  private Coordinator abortByItself(int bump) {
    int ofClient = protocol;
    protocol = clusterVersion;
    end(false, bump);
    protocol = ofClient;
    return this;
  }

  private Coordinator end(boolean isCommit, int bump) {
    decide(isCommit, bump);
    return complete(isCommit);
  }

  /** Only the decision: the markers are on the way. */
  Coordinator decide(boolean isCommit, int bump) {
    truths.add(new Truth(producerId, (short) epoch, new TreeSet<>(partitions), isCommit));
    epoch += bump;
    return write(
        isCommit ? TransactionStatus.PREPARE_COMMIT : TransactionStatus.PREPARE_ABORT,
        producerId,
        epoch,
        producerId);
  }

  Coordinator complete(boolean isCommit) {
    nowMs += MARKERS_MS;
    long previous = producerId;
    if (epoch == Short.MAX_VALUE) {
      producerId++;
      epoch = 0;
    }
    partitions = new TreeSet<>();
    return write(
        isCommit ? TransactionStatus.COMPLETE_COMMIT : TransactionStatus.COMPLETE_ABORT,
        producerId,
        epoch,
        previous);
  }

  private Coordinator write(TransactionStatus status, long id, int producerEpoch, long previous) {
    boolean isFlexible = clusterVersion >= 1;
    written.add(
        new Written(
            nextOffset++,
            nowMs,
            new TransactionLogRecord.State(
                "payments",
                (short) (isFlexible ? 1 : 0),
                id,
                isFlexible ? previous : -1,
                -1,
                (short) producerEpoch,
                (short) -1,
                60_000,
                (byte) status.id(),
                List.copyOf(partitions),
                // A coordinator prepares the Complete entry before it sends the markers.
                status.isComplete() ? nowMs - MARKERS_MS : nowMs,
                startMs,
                (short) (status == TransactionStatus.EMPTY ? 0 : protocol),
                List.of()),
            coordinatorEpoch));
    return this;
  }

  /** The history of a producer id by what is left of what was written. */
  static ProducerHistory history(
      long producerId, List<Written> left, ReadableOffsets readable, boolean isEndKnown) {
    List<CoordinatorEntry> entries =
        left.stream()
            .filter(record ->
                record.state().producerId() == producerId
                    || record.state().previousProducerId() == producerId)
            .map(Coordinator::entry)
            .toList();
    return ProducerHistory.of(
        producerId,
        entries,
        new StateLog(
            Map.of(),
            0,
            0,
            0,
            readable,
            isEndKnown ? Set.of(LOG_DIR, Path.of("kafka2")) : Set.of(),
            Map.of(),
            new StateCoverage(
                true,
                left.stream().mapToLong(Written::timestampMs).max().orElse(-1),
                -1,
                false,
                List.of())));
  }

  private static CoordinatorEntry entry(Written record) {
    return new CoordinatorEntry(
        new TopicPartition(TransactionCoordinatorLog.TOPIC, 0),
        record.offset(),
        record.coordinatorEpoch(),
        record.timestampMs(),
        record.state(),
        true,
        List.of(new Sighting(LOG_DIR, LOG_DIR.resolve("0.log"), 0, 0)));
  }
}
