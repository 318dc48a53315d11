package org.logdiff.live.state;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.fetched.ObservedAbsence;
import org.logdiff.analysis.evidence.fetched.ObservedHistory;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.live.ReportedTransactions;

/**
 * All that is remembered of one partition.
 *
 * @param openTransactions those that were open on all replicas when they were last asked; empty
 *     unless {@code risk --metadata-only} observes the partition
 * @param emptyAtMs a time at which the partition did not exist or had no record, or {@link
 *     StoredVerdict#NEVER}. It is kept only if a replica was outside the ISR at the first
 *     observation
 */
public record PartitionState(
    ObservedHistory history,
    StoredVerdict verdict,
    Optional<List<OpenSince>> openTransactions,
    Presence presence,
    CompactionDelay delay,
    FetchedSize size,
    long emptyAtMs,
    Blockage blockage,
    LastSettings lastSettings) {

  /** A transaction, and the time since which it is known to be open. */
  public record OpenSince(long producerId, long firstOffset, long sinceMs) {}

  /**
   * What the observations have seen of the partition's stuck transactions.
   *
   * @param stuck as each replica last reported them
   * @param releasedAtMs since when no replica has a transaction of the stored findings open, or
   *     {@link StoredVerdict#NEVER}
   */
  public record Blockage(List<ReportedTransactions.Transaction> stuck, long releasedAtMs) {
    static final Blockage NONE = new Blockage(List.of(), StoredVerdict.NEVER);
  }

  /** How the last run saw the partition. */
  public enum Presence {
    /** Its topic is compacted, or was so during an outage that no comparison has followed. */
    COMPACTED,
    UNCOMPACTED,
    /** The brokers no longer show it to this client, and do not say that it is deleted. */
    HIDDEN,
    DELETED
  }

  /** The cleaners have left each new record alone for so long, at all observations since a time. */
  public record CompactionDelay(long delayMs, long sinceMs) {
    static final CompactionDelay NONE = new CompactionDelay(0, 0);

    /**
     * A longer delay waits until no replica is out of the ISR, which would lose the shorter one.
     */
    CompactionDelay then(long nowDelayMs, ObservedPeriod now) {
      if (nowDelayMs <= delayMs) {
        return nowDelayMs == 0 ? NONE : new CompactionDelay(nowDelayMs, sinceMs);
      }
      return now.isr().containsAll(now.replicas())
          ? new CompactionDelay(nowDelayMs, now.firstMs())
          : this;
    }
  }

  /**
   * The size of all replicas at the last fetch, for a client to which the brokers report no sizes.
   *
   * @param isWhole false if the budget ended the fetch, so that the replicas are larger
   */
  public record FetchedSize(long bytes, boolean isWhole, long atMs) {
    static final FetchedSize UNKNOWN = new FetchedSize(0, false, 0);
  }

  public PartitionState(
      ObservedHistory history, StoredVerdict verdict, Optional<List<OpenSince>> openTransactions) {
    this(
        history,
        verdict,
        openTransactions,
        Presence.COMPACTED,
        CompactionDelay.NONE,
        FetchedSize.UNKNOWN,
        StoredVerdict.NEVER,
        Blockage.NONE,
        LastSettings.NONE);
  }

  /** As in the history, but no replica has missed anything before the first record was written. */
  List<ObservedAbsence> absences() {
    return lastSettings.absencesIn(history).stream()
        .map(each ->
            each.earliestMs().isEmpty() && emptyAtMs != StoredVerdict.NEVER
                ? each.notBefore(emptyAtMs)
                : each)
        .toList();
  }

  /** The brokers outside the assignment that may still have a log with an error. */
  List<Integer> brokersWithLeftLogs() {
    return verdict.findings().stream()
        .filter(each -> each.isLeftOnBroker(history.last().replicas()))
        .map(each -> each.node().getAsInt())
        .distinct()
        .toList();
  }

  /**
   * The least time for which the cleaners keep a tombstone or marker that an absent replica lacks.
   */
  long horizonMs(ObservedAbsence absence) {
    return horizonMs(absence.deleteRetentionMs(), absence.earliestMs().orElse(Long.MIN_VALUE));
  }

  /**
   * The same for an absence that began at some time.
   *
   * @param retentionMs {@code delete.retention.ms}, or {@link ObservedPeriod#UNKNOWN}
   */
  long horizonMs(long retentionMs, long fromMs) {
    long assumedMs =
        ObservedAbsence.assumed(
            retentionMs == ObservedPeriod.UNKNOWN ? lastSettings.deleteRetentionMs() : retentionMs);
    return assumedMs
        + (fromMs >= delay.sinceMs() ? Math.min(delay.delayMs(), Long.MAX_VALUE - assumedMs) : 0);
  }

  /** Whether a cleaner can have removed a tombstone or a marker that the replica did not have. */
  boolean mayHaveMissed(ObservedAbsence absence) {
    return absence.mayHaveOutlasted(horizonMs(absence));
  }

  /** Whether an earlier observation had the topic's settings, and the last one did not. */
  boolean hasLostSettings() {
    return lastSettings.areUsedIn(history);
  }

  /** Whether compaction was paused when the settings were last read. */
  boolean isPaused() {
    return hasLostSettings() ? lastSettings.isPaused() : history.last().isPaused();
  }

  /** The replicas that were outside the ISR at the last observation. */
  List<Integer> absentReplicas() {
    return history.last().replicas().stream().filter(history.last()::isOutOfSync).toList();
  }

  PartitionState with(ObservedHistory other) {
    return new PartitionState(
        other, verdict, openTransactions, presence, delay, size, emptyAtMs, blockage, lastSettings);
  }

  PartitionState with(StoredVerdict other) {
    return new PartitionState(
        history, other, openTransactions, presence, delay, size, emptyAtMs, blockage, lastSettings);
  }

  PartitionState with(Presence other) {
    return new PartitionState(
        history, verdict, openTransactions, other, delay, size, emptyAtMs, blockage, lastSettings);
  }

  PartitionState with(CompactionDelay other) {
    return new PartitionState(
        history,
        verdict,
        openTransactions,
        presence,
        other,
        size,
        emptyAtMs,
        blockage,
        lastSettings);
  }

  PartitionState with(FetchedSize other) {
    return new PartitionState(
        history,
        verdict,
        openTransactions,
        presence,
        delay,
        other,
        emptyAtMs,
        blockage,
        lastSettings);
  }

  PartitionState with(Blockage other) {
    return new PartitionState(
        history, verdict, openTransactions, presence, delay, size, emptyAtMs, other, lastSettings);
  }

  PartitionState with(LastSettings other) {
    return new PartitionState(
        history, verdict, openTransactions, presence, delay, size, emptyAtMs, blockage, other);
  }

  PartitionState emptyAt(long atMs) {
    return new PartitionState(
        history, verdict, openTransactions, presence, delay, size, atMs, blockage, lastSettings);
  }

  PartitionState withOpen(Optional<List<OpenSince>> others) {
    return new PartitionState(
        history, verdict, others, presence, delay, size, emptyAtMs, blockage, lastSettings);
  }
}
