package org.logdiff.analysis.inspect;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * What is to be shown of a log.
 *
 * @param firstOffset the lowest, MIN_VALUE for any
 * @param lastOffset the highest, inclusive, MAX_VALUE for any
 * @param fromMs the earliest timestamp, MIN_VALUE for any
 * @param toMs the latest timestamp, inclusive, MAX_VALUE for any
 * @param producerEpoch only with a producer id
 * @param leaderEpoch partitionLeaderEpoch of the batch
 * @param kinds empty for all
 * @param grep to be found in the decoded value
 * @param limit the most entries of a partition or a file; MAX_VALUE for all
 * @param fromEnd whether the last entries count for the limit, not the first
 * @param isDescending whether entries are told from the last to the first
 * @param isExhaustive whether every batch is read, whatever indexes and the order of timestamps say
 * @param filters further conditions, all of which a record must meet
 */
public record Selection(
    long firstOffset,
    long lastOffset,
    long fromMs,
    long toMs,
    Optional<KeyFilter> key,
    OptionalLong producerId,
    OptionalInt producerEpoch,
    OptionalInt leaderEpoch,
    Set<RecordKind> kinds,
    Optional<Pattern> grep,
    long limit,
    boolean fromEnd,
    boolean isDescending,
    boolean isExhaustive,
    List<RecordFilter> filters) {
  /** Everything, in order. */
  public static final Selection ALL =
      new Selection(
          Long.MIN_VALUE,
          Long.MAX_VALUE,
          Long.MIN_VALUE,
          Long.MAX_VALUE,
          Optional.empty(),
          OptionalLong.empty(),
          OptionalInt.empty(),
          OptionalInt.empty(),
          Set.of(),
          Optional.empty(),
          Long.MAX_VALUE,
          false,
          false,
          false,
          List.of());

  public Selection {
    kinds = Set.copyOf(kinds);
    filters = List.copyOf(filters);
  }

  /** The same with another pattern for values, and other further conditions. */
  Selection searching(Optional<Pattern> pattern, List<RecordFilter> conditions) {
    return changed(copy -> {
      copy.grep = pattern;
      copy.filters = conditions;
    });
  }

  /** The same from one offset to another, both inclusive. */
  public Selection between(long first, long last) {
    return changed(copy -> {
      copy.firstOffset = first;
      copy.lastOffset = last;
    });
  }

  public Selection ofKey(Optional<KeyFilter> wanted) {
    return changed(copy -> copy.key = wanted);
  }

  public Selection ofProducer(OptionalLong id) {
    return changed(copy -> copy.producerId = id);
  }

  Selection ofKinds(Set<RecordKind> wanted) {
    return changed(copy -> copy.kinds = wanted);
  }

  Selection since(long ms) {
    return changed(copy -> copy.fromMs = ms);
  }

  Selection descending(boolean value) {
    return changed(copy -> copy.isDescending = value);
  }

  /** The same without a limit or further conditions, in ascending order and from every batch. */
  public Selection exhaustive() {
    return changed(copy -> {
      copy.limit = Long.MAX_VALUE;
      copy.fromEnd = false;
      copy.isDescending = false;
      copy.isExhaustive = true;
      copy.filters = List.of();
    });
  }

  boolean hasTimes() {
    return fromMs != Long.MIN_VALUE || toMs != Long.MAX_VALUE;
  }

  /** Whether something is asked for that only a look at each record can tell. */
  boolean asksForRecords() {
    return key.isPresent()
        || grep.isPresent()
        || !filters.isEmpty()
        || hasTimes()
        || kinds.contains(RecordKind.DATA)
        || kinds.contains(RecordKind.TOMBSTONE);
  }

  /** Whether anything at all is asked for. */
  public boolean isNarrowed() {
    return !equals(ALL);
  }

  /**
   * Whether a batch covers the first offset that is wanted, and nothing else is asked of records.
   */
  boolean asksOnlyForOffsetsFrom(RecordBatchHeader batch) {
    return batch.baseOffset() <= firstOffset
        && firstOffset <= batch.lastOffset()
        && kinds.isEmpty()
        && !asksForRecords();
  }

  boolean allows(RecordKind kind) {
    return kinds.isEmpty() || kinds.contains(kind);
  }

  boolean allowsOffset(long offset) {
    return firstOffset <= offset && offset <= lastOffset;
  }

  boolean allowsTime(long timestamp) {
    return fromMs <= timestamp && timestamp <= toMs;
  }

  private Selection changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return copy.build();
  }

  /** The components that a copy can replace. It takes the others from this record. */
  private final class Copy {
    long firstOffset = Selection.this.firstOffset;
    long lastOffset = Selection.this.lastOffset;
    long fromMs = Selection.this.fromMs;
    Optional<KeyFilter> key = Selection.this.key;
    OptionalLong producerId = Selection.this.producerId;
    Set<RecordKind> kinds = Selection.this.kinds;
    Optional<Pattern> grep = Selection.this.grep;
    long limit = Selection.this.limit;
    boolean fromEnd = Selection.this.fromEnd;
    boolean isDescending = Selection.this.isDescending;
    boolean isExhaustive = Selection.this.isExhaustive;
    List<RecordFilter> filters = Selection.this.filters;

    Selection build() {
      return new Selection(
          firstOffset,
          lastOffset,
          fromMs,
          toMs,
          key,
          producerId,
          producerEpoch,
          leaderEpoch,
          kinds,
          grep,
          limit,
          fromEnd,
          isDescending,
          isExhaustive,
          filters);
    }
  }
}
