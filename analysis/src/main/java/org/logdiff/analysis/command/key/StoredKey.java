package org.logdiff.analysis.command.key;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.inspect.Explained.Outcome;
import org.logdiff.format.TopicPartition;

/**
 * A key as Kafka knows it: the same bytes in the same partition. The replicas are compacted at
 * different times, so each record comes from any replica that still has it.
 *
 * @param value the one that consumers get; empty if there is none, or if a tombstone follows it
 * @param tombstone the last committed one, before or after the value
 * @param uncommitted the last record after both that is aborted or in an open transaction
 * @param servedBy the value that each replica serves, without the replicas that are only behind
 * @param deletedValueOn the replicas that still have a value before the tombstone
 * @param returns the replicas on which that value will outlive the tombstone
 * @param withoutCheckpoint the replicas whose cleaner checkpoint is not in the input, so that
 *     {@code returns} cannot name them
 * @param isStable whether the latest record is below the last stable offset
 * @param stops the replicas whose read_committed consumers do not reach the latest record
 * @param earliestMs the lowest timestamp of its records
 * @param heldBack present if the latest record is above the high watermark
 */
public record StoredKey(
    TopicPartition partition,
    KeyForm key,
    Optional<Write> value,
    Optional<Write> tombstone,
    Optional<Write> uncommitted,
    Map<String, Optional<Write>> servedBy,
    List<String> deletedValueOn,
    List<Return> returns,
    List<String> withoutCheckpoint,
    boolean isStable,
    List<Stop> stops,
    long earliestMs,
    Optional<HeldBack> heldBack) {

  /**
   * @param mayBeLag whether the replica may only have yet to fetch the marker
   */
  public record Stop(String replica, long lastStableOffset, boolean mayBeLag) {}

  /**
   * @param when the end of a sentence
   * @param isOnlyPossible whether the copy may be torn, or retention may delete the value first
   * @param isError whether {@code check} has an error for it
   */
  public record Return(String replica, String when, boolean isOnlyPossible, boolean isError) {}

  static StoredKey of(
      TopicPartition partition, KeyForm key, List<ReplicaScan> scans, Optional<ShortIsr> shortIsr) {
    ReplicaScan longest =
        Collections.max(scans, Comparator.comparingLong(scan -> scan.replica.logEndOffset()));
    KeyTrace reference = longest.trace(key.bytes()).orElse(new KeyTrace(key));
    long latestOffset = reference.latest() == null ? -1 : reference.latest().offset();
    Map<String, KeyTrace> traces = new LinkedHashMap<>();
    scans.stream()
        .filter(scan -> !isOnlyBehind(scan.replica, longest.replica, latestOffset))
        .forEach(scan ->
            traces.put(scan.replica.name(), scan.trace(key.bytes()).orElse(new KeyTrace(key))));
    Map<String, Optional<Write>> servedBy = new LinkedHashMap<>();
    traces.forEach((name, trace) -> servedBy.put(name, Optional.ofNullable(trace.served())));
    Write value = last(traces, KeyTrace::served);
    Write tombstone = last(traces, trace -> trace.tombstone);
    Write latest = Write.later(value, tombstone);
    // A transaction that is open only on a shorter replica has ended on the longest one.
    Write uncommitted =
        Write.later(
            last(
                traces,
                trace ->
                    Write.later(
                        ifAborted(trace.uncommittedValue), ifAborted(trace.uncommittedTombstone))),
            Write.later(reference.uncommittedValue, reference.uncommittedTombstone));
    return new StoredKey(
        partition,
        key,
        Optional.ofNullable(value),
        Optional.ofNullable(tombstone),
        Optional.ofNullable(uncommitted).filter(write -> Write.later(latest, write) == write),
        servedBy,
        traces.keySet().stream()
            .filter(name -> value == null && traces.get(name).value != null)
            .toList(),
        traces.values().stream().flatMap(trace -> Stream.ofNullable(trace.comesBack)).toList(),
        scans.stream()
            .filter(scan -> !scan.replica.inventory().knows(EvidenceKind.CLEANER_CHECKPOINT))
            .map(scan -> scan.replica.name())
            .toList(),
        latest == null || latest.offset() < longest.lastStableOffset,
        scans.stream()
            .filter(scan ->
                latest != null
                    && scan.lastStableOffset <= latest.offset()
                    && latest.offset() < scan.replica.logEndOffset())
            .map(scan ->
                new Stop(
                    scan.replica.name(),
                    scan.lastStableOffset,
                    scan.replica.logEndOffset() < longest.replica.logEndOffset()
                        && latest.offset() < longest.lastStableOffset))
            .toList(),
        traces.values().stream().mapToLong(trace -> trace.earliestMs).min().orElseThrow(),
        Optional.ofNullable(latest)
            .flatMap(write ->
                HeldBack.of(write, scans.stream().map(scan -> scan.replica).toList(), shortIsr)));
  }

  /** A replica with a later leader epoch never fetches the record: the longer log has diverged. */
  private static boolean isOnlyBehind(Replica replica, Replica longest, long offset) {
    return replica.logEndOffset() <= offset
        && replica.leaderEpochs().latest().orElse(-1)
            <= longest.leaderEpochs().latest().orElse(Integer.MAX_VALUE);
  }

  private static Write ifAborted(Write write) {
    return write != null && write.outcome() == Outcome.ABORTED ? write : null;
  }

  private static Write last(Map<String, KeyTrace> traces, Function<KeyTrace, Write> part) {
    Write last = null;
    for (KeyTrace trace : traces.values()) {
      last = Write.later(last, part.apply(trace));
    }
    return last;
  }

  /** Whether a replica still shows the value that the tombstone has deleted. */
  public boolean hasDeletedOwnValue() {
    return !deletedValueOn.isEmpty();
  }

  /** A tombstone is as good as no record. */
  boolean replicasDiffer() {
    return servedBy.values().stream().map(each -> each.map(Write::valueHash)).distinct().count()
        > 1;
  }
}
