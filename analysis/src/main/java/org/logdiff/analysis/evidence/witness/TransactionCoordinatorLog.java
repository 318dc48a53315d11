package org.logdiff.analysis.evidence.witness;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.logdiff.analysis.evidence.witness.alignment.DataInLog;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.internal.TransactionLogRecord;

/**
 * The transaction coordinator's word: what {@code __transaction_state} in some log dirs says of
 * producer ids. Of each transaction the coordinator notes when it began, what it writes to, how its
 * end was decided and when all markers were written.
 *
 * <p>Any log dir may lack any of it. What could not be read is in {@link #notes()}, and nothing is
 * concluded across it.
 */
public final class TransactionCoordinatorLog {
  public static final String TOPIC = "__transaction_state";

  /** A record is appended this soon after its creation: the default of delivery.timeout.ms. */
  public static final long DELIVERY_MS = 120_000;

  private final StateTopic topic;

  private final KeptHistories histories;

  private TransactionCoordinatorLog(StateTopic topic, KeptHistories histories) {
    this.topic = topic;
    this.histories = histories;
  }

  /**
   * Reads what log dirs say of some producer ids. The entries of a long log are read at the first
   * question about their producer, so the files must stay until then.
   */
  public static TransactionCoordinatorLog read(
      EvidenceView view, List<Path> logDirs, LongPredicate isAskedFor) {
    return read(view, logDirs, isAskedFor, state -> {});
  }

  /**
   * The same, for a caller that wants a summary of all other producers from the same pass.
   *
   * @param observer gets every state at least once, one segment after the other
   */
  public static TransactionCoordinatorLog read(
      EvidenceView view,
      List<Path> logDirs,
      LongPredicate isAskedFor,
      Consumer<TransactionLogRecord.State> observer) {
    return read(view, logDirs, isAskedFor, partition -> observer, 1);
  }

  /**
   * The same, several partitions of the topic at once.
   *
   * @param observers by the number of a partition, who gets its states
   */
  public static TransactionCoordinatorLog read(
      EvidenceView view,
      List<Path> logDirs,
      LongPredicate isAskedFor,
      IntFunction<Consumer<TransactionLogRecord.State>> observers,
      int threads) {
    StateTopic topic = new StateTopic(view, logDirs, isAskedFor, observers, threads);
    return new TransactionCoordinatorLog(topic, new KeptHistories(topic::historyOf));
  }

  /** Reads what log dirs say of all producer ids, several partitions of the topic at once. */
  public static TransactionCoordinatorLog readAll(
      EvidenceView view, List<Path> logDirs, int threads) {
    return read(view, logDirs, producerId -> true, partition -> state -> {}, threads);
  }

  /**
   * The same log, for a caller that asks about one partition and then drops the log. Such callers
   * share the producers' histories, and each keeps the sequences of its own partition.
   */
  public TransactionCoordinatorLog forOneTask() {
    return new TransactionCoordinatorLog(
        topic, new KeptHistories(id -> histories.of(id).map(ProducerHistory::withOwnSequence)));
  }

  /** Null if no entry is left. */
  private ProducerHistory history(long producerId) {
    return histories.of(producerId).orElse(null);
  }

  /** What the callers so far could have learnt from further partitions of the topic. */
  public StateQuestions openQuestions() {
    return topic.openQuestions();
  }

  /** What was not read, and why. */
  public List<NotExamined> notes() {
    return topic.notes();
  }

  /**
   * Up to when all entries about a producer id are known, by the coordinator's clock or by the time
   * of a fetch; -1 if that is unknown or no entry is left.
   */
  public long currentAsOfMs(long producerId) {
    ProducerHistory history = history(producerId);
    return history == null ? -1 : history.currentAsOfMs();
  }

  /**
   * Whether a producer's log goes as far as on a broker that had some of its data. That broker may
   * be a follower that lags, so this is enough to name an outcome, and not to write a marker.
   */
  public boolean isCheckpointedWith(long producerId, TopicPartition partition, long dataOffset) {
    return presentEntryOf(producerId).stream()
        .flatMap(entry -> coverage().get(entry.log().partition()).checkpoints().stream())
        .anyMatch(each -> each.highWatermarks().offset(partition).orElse(-1) > dataOffset);
  }

  /** By the number of each partition of the topic that a log dir has. */
  public Map<Integer, StateCoverage> coverage() {
    return Collections.unmodifiableMap(topic.coverage());
  }

  /**
   * Whether a producer id's transactional id has expired, or has got another producer id. No
   * coordinator accepts the producer id again ({@code TransactionCoordinator}, Kafka 4.4.0, answers
   * INVALID_PRODUCER_ID_MAPPING).
   */
  public boolean isRetired(long producerId) {
    ProducerHistory history = history(producerId);
    return history != null && history.isRetired();
  }

  /** Whether the entries about a producer id follow each other as a coordinator writes them. */
  public boolean isConsistent(long producerId) {
    ProducerHistory history = history(producerId);
    return history == null || history.isConsistent();
  }

  /** Whether nothing at all is known of the producer ids that were asked for. */
  public boolean isSilent() {
    return !topic.hasProducers();
  }

  /** Whether an entry that is left has a partition among those of its transaction. */
  public boolean names(TopicPartition partition) {
    return topic.names(partition);
  }

  /** The producer ids of those entries, in order. */
  public LongStream producerIdsIn(TopicPartition partition) {
    return topic.suspects(index -> index.in(partition));
  }

  /** All entries about a producer id, in order; empty if none is left. */
  public List<CoordinatorEntry> of(long producerId) {
    ProducerHistory history = history(producerId);
    return history == null ? List.of() : history.entries();
  }

  /**
   * The last entry about a producer id; empty if none is left, or if it is known not to be the
   * coordinator's present state because the transactional id has expired or has another producer
   * id.
   */
  public Optional<CoordinatorEntry> presentEntryOf(long producerId) {
    return Optional.ofNullable(history(producerId))
        .filter(history -> !history.isRetired())
        .map(history -> history.entries().get(history.entries().size() - 1));
  }

  /** The transactions of a producer id, in order, as far as entries are left. */
  public List<CoordinatorTransaction> transactionsOf(long producerId) {
    ProducerHistory history = history(producerId);
    return history == null ? List.of() : history.transactions();
  }

  /** The coordinator's side of an alignment with a producer's batches in a partition. */
  public List<LoggedTransaction> sequenceOf(long producerId, TopicPartition partition) {
    ProducerHistory history = history(producerId);
    return history == null ? TransactionSequence.UNKNOWN : history.sequenceIn(partition);
  }

  /**
   * How the transaction ended to which some data belongs; empty if the entries leave it open, and
   * when in doubt.
   *
   * @param dataEpoch producer epoch of the data batches
   * @param firstDataTimestampMs of the transaction's first record known, -1 for none
   * @param lastDataTimestampMs of its last one
   * @param partition that holds the data
   */
  public Optional<CoordinatorOutcome> outcomeOf(
      long producerId,
      short dataEpoch,
      long firstDataTimestampMs,
      long lastDataTimestampMs,
      TopicPartition partition) {
    return outcomeOf(
        producerId, dataEpoch, firstDataTimestampMs, lastDataTimestampMs, partition, () -> false);
  }

  /**
   * The same for a caller that has read the producer's batches. An ABORT does not tell which
   * protocol the client spoke, and so whether its epoch had other transactions.
   *
   * @param batchesShowProtocol2 whether they show protocol 2 at the data's epoch; asked if needed
   */
  public Optional<CoordinatorOutcome> outcomeOf(
      long producerId,
      short dataEpoch,
      long firstDataTimestampMs,
      long lastDataTimestampMs,
      TopicPartition partition,
      BooleanSupplier batchesShowProtocol2) {
    return outcomeAfter(
        -1,
        producerId,
        dataEpoch,
        firstDataTimestampMs,
        lastDataTimestampMs,
        partition,
        batchesShowProtocol2);
  }

  /**
   * The same for data that follows a COMMIT of its own producer epoch in the partition.
   *
   * @param markerMs the timestamp of that marker; -1 if there is none
   */
  public Optional<CoordinatorOutcome> outcomeAfter(
      long markerMs,
      long producerId,
      short dataEpoch,
      long firstDataTimestampMs,
      long lastDataTimestampMs,
      TopicPartition partition,
      BooleanSupplier batchesShowProtocol2) {
    return outcomeOf(
        producerId,
        DataInLog.alone(markerMs, dataEpoch, firstDataTimestampMs, lastDataTimestampMs),
        partition,
        batchesShowProtocol2);
  }

  /** The same for a caller that knows the data's neighbours in the partition. */
  public Optional<CoordinatorOutcome> outcomeOf(
      long producerId,
      DataInLog data,
      TopicPartition partition,
      BooleanSupplier batchesShowProtocol2) {
    return Optional.ofNullable(history(producerId))
        .flatMap(
            history -> new OutcomeQuery(history, data, partition, batchesShowProtocol2).answer());
  }

  /**
   * The first entry by which all transactions of a producer epoch had ended, in whichever way, and
   * had their markers written; empty if none shows that.
   */
  public Optional<CoordinatorEntry> endOfEpoch(long producerId, short epoch) {
    ProducerHistory history = history(producerId);
    return history == null || !history.isConsistent()
        ? Optional.empty()
        : history.epochEnds().of(epoch);
  }

  /** The producer ids that a transactional id has had, as far as entries are left. */
  public List<Long> producerIdsOf(String transactionalId) {
    return topic
        .suspects(index -> index.perhapsOf(transactionalId))
        .filter(id ->
            of(id).stream().anyMatch(entry -> entry.transactionalId().equals(transactionalId)))
        .boxed()
        .toList();
  }
}
