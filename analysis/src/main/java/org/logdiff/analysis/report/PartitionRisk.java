package org.logdiff.analysis.report;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.evidence.bulk.LazyList;

/**
 * What of a partition is about to be lost.
 *
 * @param partition as in {@code foo-0}
 * @param topicId null if no replica says
 * @param replicas by node id
 * @param replicasAssigned how many the cluster's metadata names; null if it is silent
 * @param settings what the brokers go by, as far as the answer depends on it
 * @param atRisk the most urgent: last copies first, then by the time left
 * @param atRiskNotListed how many more there are
 * @param kept what is needed too, and stays as long as the configuration is as it is
 * @param keptNotListed how many more there are
 * @param held markers that a replica needs and that cannot go as long as records of their
 *     transaction are the latest of their keys
 * @param findings replicas that cannot catch up cleanly any more, and cleaners that stand still
 * @param errorsElsewhere findings of severity error that the comparison has, and that are no risk
 *     any more but have come true
 * @param errors those findings
 * @param absent the replicas that do not get what is written now
 * @param compared what the comparison says, with the findings about cleaners; null if it is not at
 *     hand
 * @param unreadTombstones by consumer group, the most urgent first; they do not change the answer
 * @param retention by the name of a replica that has a needed record, what retention deletes there
 *     next, in whole sentences; it does not change the answer
 */
public record PartitionRisk(
    String partition,
    String topicId,
    Answer answer,
    List<ReplicaBounds> replicas,
    Integer replicasAssigned,
    List<Setting> settings,
    List<RecordAtRisk> atRisk,
    long atRiskNotListed,
    List<RecordAtRisk> kept,
    long keptNotListed,
    long held,
    List<Finding> findings,
    long errorsElsewhere,
    List<NotExamined> notExamined,
    List<Finding> errors,
    List<AbsentReplica> absent,
    PartitionReport compared,
    List<UnreadTombstones> unreadTombstones,
    Map<String, String> retention) {

  public PartitionRisk {
    retention = Collections.unmodifiableMap(new LinkedHashMap<>(retention));
    unreadTombstones = List.copyOf(unreadTombstones);
    errors = LazyList.copyOf(errors);
    absent = List.copyOf(absent);
    replicas = List.copyOf(replicas);
    settings = List.copyOf(settings);
    atRisk = List.copyOf(atRisk);
    kept = List.copyOf(kept);
    findings = LazyList.copyOf(findings);
    notExamined = List.copyOf(notExamined);
  }

  /** The same risk with the comparison that it was assessed from. */
  public PartitionRisk withCompared(PartitionReport report) {
    return new PartitionRisk(
        partition,
        topicId,
        answer,
        replicas,
        replicasAssigned,
        settings,
        atRisk,
        atRiskNotListed,
        kept,
        keptNotListed,
        held,
        findings,
        errorsElsewhere,
        notExamined,
        errors,
        absent,
        report,
        unreadTombstones,
        retention);
  }

  /**
   * A replica that is out of the ISR; or, where the ISR is not known, behind.
   *
   * @param name the replica's, or as in {@code node 2} if it was not given
   * @param losesFromMs from when on the others may have removed a tombstone or marker that is
   *     written at the report's time; {@link Long#MAX_VALUE} while compaction is paused
   * @param losesEarlierFromMs the same for what was written right after it left; null if that time
   *     is not known, or the replica was given, so that its needs are listed
   * @param assumes the setting in words, if the times rest on one that is not known; else null
   * @param isGiven whether its replica was examined, so that the report has what it has missed
   */
  public record AbsentReplica(
      String name,
      boolean isOutOfIsr,
      long losesFromMs,
      Long losesEarlierFromMs,
      String assumes,
      boolean isGiven) {

    /** Whether the others may have removed something that it needs, and the report cannot tell. */
    public boolean mayBeTooLate(long atMs) {
      return !isGiven
          && (losesEarlierFromMs == null
              || losesEarlierFromMs <= atMs
              || losesEarlierFromMs == Long.MAX_VALUE);
    }
  }

  /** Whether anything is at risk. */
  public enum Answer {
    AT_RISK,
    /** Nothing is, as far as was seen; but not everything was. */
    UNDETERMINED,
    NOT_AT_RISK
  }

  /**
   * A configuration and where it is from.
   *
   * @param replicas that go by it
   * @param from in words, as in {@code set for the topic}
   */
  public record Setting(List<String> replicas, String name, String value, String from) {}

  /** MTRO: a tombstone below it is needed by none of the replicas given. Exclusive. */
  public long maxTombstoneRemovalOffset() {
    return replicas.stream().mapToLong(ReplicaBounds::maxCleanlyCompactedOffset).min().orElse(0);
  }

  /** MXRO: an end marker below it is needed by none of the replicas given. Exclusive. */
  public long maxTransactionRemovalOffset() {
    return replicas.stream().mapToLong(ReplicaBounds::maxTransactionFreeOffset).min().orElse(0);
  }

  /** Whether replicas are missing that may need more than those given. */
  public boolean isMissingReplicas() {
    return replicasAssigned != null && replicasAssigned > replicas.size();
  }
}
