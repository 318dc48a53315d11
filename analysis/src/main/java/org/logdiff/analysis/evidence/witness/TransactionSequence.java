package org.logdiff.analysis.evidence.witness;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction.Kind;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction.Protocol;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction.Time;
import org.logdiff.analysis.evidence.witness.alignment.LoggedTransaction.Times;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.internal.TransactionStatus;

/**
 * Lists the transactions of a producer id that may have added a partition, and the places at which
 * more can be missing. Compaction removes a transactional id's entries from the oldest on. But a
 * broker that was away has older ones, so each offset without a readable record may hide an entry.
 */
final class TransactionSequence {
  /** For a producer id whose entries show nothing. */
  static final List<LoggedTransaction> UNKNOWN =
      List.of(missing(Kind.REMOVED, 0, Short.MAX_VALUE, Time.EARLIEST, Time.LATEST));

  private final ProducerHistory history;
  private final TopicPartition partition;
  private final List<LoggedTransaction> sequence = new ArrayList<>();

  /** Null before the first entry. */
  private CoordinatorEntry previous;

  /** The lowest that the data of a later transaction can have. */
  private int epoch;

  private TransactionSequence(ProducerHistory history, TopicPartition partition) {
    this.history = history;
    this.partition = partition;
  }

  static List<LoggedTransaction> of(ProducerHistory history, TopicPartition partition) {
    return history.isConsistent() && !history.entries().isEmpty()
        ? new TransactionSequence(history, partition).build()
        : UNKNOWN;
  }

  private List<LoggedTransaction> build() {
    List<CoordinatorEntry> entries = history.entries();
    for (int row = 0, index = 0; row < entries.size(); ) {
      CoordinatorEntry entry = entries.get(row);
      if (entry.status() == TransactionStatus.EMPTY) {
        addRemoved(entry, entry.producerEpoch() - 1, entry.lastUpdateMs());
        row++;
      } else {
        row += history.transactions().get(index).entries().size();
        addTransaction(index++, row < entries.size() ? timeOf(entries.get(row)) : Time.LATEST);
      }
      previous = entries.get(row - 1);
      epoch = Math.max(epoch, previous.producerEpoch());
    }
    if (previous.producerId() == history.producerId()) {
      Kind kind = history.outdatedEntries() == entries.size() ? Kind.REMOVED : Kind.AFTER_COPY;
      sequence.add(missing(kind, epoch, Short.MAX_VALUE, updateTimeOf(previous), Time.LATEST));
    }
    return List.copyOf(sequence);
  }

  private void addRemoved(CoordinatorEntry next, int highestEpoch, long untilMs) {
    if (epoch <= highestEpoch
        && !history
            .readable()
            .containsAll(previous == null ? 0 : previous.offset(), next.offset())) {
      sequence.add(
          missing(
              Kind.REMOVED,
              epoch,
              highestEpoch,
              previous == null ? Time.EARLIEST : updateTimeOf(previous),
              new Time(next.leaderEpoch(), untilMs)));
    }
  }

  private static LoggedTransaction missing(
      Kind kind, int lowestEpoch, int highestEpoch, Time from, Time until) {
    return new LoggedTransaction(
        kind,
        -1,
        null,
        lowestEpoch,
        highestEpoch,
        -1,
        Protocol.UNKNOWN,
        new Times(from.ms(), from.ms(), from, until, false, Long.MAX_VALUE));
  }

  /**
   * @param next the time of the entry after the transaction's last one
   */
  private void addTransaction(int index, Time next) {
    CoordinatorTransaction transaction = history.transactions().get(index);
    List<Short> epochs = transaction.dataEpochs();
    int highestEpoch = epochs.isEmpty() ? -1 : epochs.get(epochs.size() - 1);
    addRemoved(transaction.first(), highestEpoch, transaction.startMs());
    if (highestEpoch < epoch || !transaction.mayHold(partition)) {
      return;
    }
    CoordinatorEntry last = transaction.last();
    int markerEpoch =
        transaction.isCommit().isEmpty()
            ? -1
            : last.producerId() == history.producerId() ? last.producerEpoch() : Short.MAX_VALUE;
    Protocol protocol = protocolOf(transaction, markerEpoch);
    boolean isProtocolOfNext =
        protocol == Protocol.VERSION_2 && transaction.clientSpeaksProtocol2().isEmpty();
    // If the entries after an Ongoing one are missing, its append may have failed.
    boolean isRegistered =
        transaction.prepare().isPresent()
            || (next.equals(Time.LATEST) && last.isOngoingIn(partition));
    sequence.add(
        new LoggedTransaction(
            isRegistered ? Kind.REGISTERED : Kind.MAY_BE_REGISTERED,
            index,
            transaction.isCommit().orElse(null),
            isProtocolOfNext ? highestEpoch : Math.max(epoch, epochs.get(0)),
            highestEpoch,
            markerEpoch,
            protocol,
            timesOf(index, next)));
  }

  /**
   * After a fence or a timeout, a new instance of the producer begins one epoch above the ABORT.
   */
  private Protocol protocolOf(CoordinatorTransaction transaction, int markerEpoch) {
    return transaction
        .clientSpeaksProtocol2()
        .map(speaks -> speaks ? Protocol.VERSION_2 : Protocol.OLDER)
        .orElseGet(() ->
            history.transactionsAt((short) markerEpoch).stream()
                    .anyMatch(next ->
                        history.transactions().get(next).clientSpeaksProtocol2().orElse(false))
                ? Protocol.VERSION_2
                : Protocol.UNKNOWN);
  }

  private Times timesOf(int index, Time next) {
    CoordinatorTransaction transaction = history.transactions().get(index);
    CoordinatorEntry first = transaction.first();
    CoordinatorEntry last = transaction.last();
    boolean isComplete = last.status().isComplete();
    Optional<MarkerTime> before =
        index == 0 ? Optional.empty() : history.transactions().get(index - 1).markerTime();
    boolean hasOneClock =
        first.status() == TransactionStatus.ONGOING
            && first.lastUpdateMs() == first.startMs()
            && first.leaderEpoch() == last.leaderEpoch();
    return new Times(
        before.map(MarkerTime::decidedMs).orElse(transaction.startMs() - ClockSkew.UNRELATED_MS),
        transaction.startMs(),
        updateTimeOf(transaction.prepare().orElse(last)),
        isComplete ? timeOf(last) : next,
        isComplete,
        isComplete && hasOneClock ? last.timestampMs() - first.startMs() : Long.MAX_VALUE);
  }

  private static Time timeOf(CoordinatorEntry entry) {
    return new Time(entry.leaderEpoch(), entry.timestampMs());
  }

  /**
   * A coordinator prepares the Complete entry before it sends the markers, and appends it
   * afterwards.
   */
  private static Time updateTimeOf(CoordinatorEntry entry) {
    return new Time(entry.leaderEpoch(), entry.lastUpdateMs());
  }
}
