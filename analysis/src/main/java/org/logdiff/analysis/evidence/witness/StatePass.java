package org.logdiff.analysis.evidence.witness;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.internal.TransactionLogRecord.State;
import org.logdiff.format.pattern.StatePatterns;

/**
 * One pass through all copies of a partition of {@code __transaction_state}. The copies share the
 * patterns that are decoded, and the room for entries.
 */
final class StatePass {
  private final LongPredicate isWanted;
  private final Consumer<State> observer;
  private final ProducerIndex.Builder index = new ProducerIndex.Builder();
  private final StatePatterns<Pattern> reader = new StatePatterns<>(this::study);
  private final List<State> patterns = new ArrayList<>();
  private final Map<State, Integer> numbers = new HashMap<>();
  private final Map<TopicPartition, TopicPartition> partitions = new HashMap<>();
  private long room;

  /**
   * @param number among the patterns of the kept entries; -1 if its entries are not kept
   */
  private record Pattern(State state, int number) {}

  /**
   * @param observer gets the states of all producers
   * @param room for so many entries; if more are wanted, only their index is made
   */
  StatePass(LongPredicate isWanted, Consumer<State> observer, long room) {
    this.isWanted = isWanted;
    this.observer = observer;
    this.room = room;
  }

  /**
   * Adds a state to the rows of its producer, if that one is wanted.
   *
   * @return its transactional id; null unless the record is an intact state
   */
  String readState(SegmentCursor batch, RecordCursor record, Map<Long, PackedRows> rows) {
    Pattern pattern = reader.read(record);
    if (pattern == null) {
      return null;
    }
    State state = reader.stateOf(pattern.state());
    observer.accept(state);
    if (pattern.number() >= 0 && hasKeptAll()) {
      room--;
      for (long producerId : wantedIdsOf(state)) {
        rows.computeIfAbsent(producerId, any -> new PackedRows(PackedEntries.COLUMNS))
            .add(PackedEntries.rowOf(batch, record, pattern.number(), state));
      }
    }
    return state.transactionalId();
  }

  private Pattern study(State pattern) {
    long[] producerIds = wantedIdsOf(pattern);
    for (long producerId : producerIds) {
      index.add(producerId, pattern);
    }
    return new Pattern(pattern, producerIds.length > 0 && hasKeptAll() ? numberOf(pattern) : -1);
  }

  private int numberOf(State pattern) {
    List<TopicPartition> shared =
        pattern.partitions().stream()
            .map(each -> partitions.computeIfAbsent(each, first -> first))
            .toList();
    return numbers.computeIfAbsent(
        StatePatterns.with(pattern, shared, (short) 0, 0, 0),
        first -> {
          patterns.add(first);
          return patterns.size() - 1;
        });
  }

  /**
   * The end of a transaction that used up the epochs belongs to the previous producer id too. It
   * has epoch 0 as every pattern does, so a pattern has all ids that its entries can have.
   */
  private long[] wantedIdsOf(State state) {
    long own = state.producerId();
    long previous = state.previousProducerId();
    boolean isMovedOn =
        previous >= 0
            && previous != own
            && state.producerEpoch() == 0
            && state.clientTransactionVersion() >= 2
            && state.status().isComplete();
    if (isMovedOn) {
      return LongStream.of(own, previous).filter(isWanted).toArray();
    }
    return isWanted.test(own) ? new long[] {own} : new long[0];
  }

  /** Whether the wanted entries have had enough room. */
  boolean hasKeptAll() {
    return room >= 0;
  }

  List<State> patterns() {
    return patterns;
  }

  ProducerIndex index() {
    return index.build();
  }
}
