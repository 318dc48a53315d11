package org.logdiff.analysis.diagnosis.assess;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.logdiff.format.TopicPartition;

/**
 * What a finding knows beyond its kind and its place, as far as the plan or the summary depends on
 * it.
 *
 * @param hazard what the same file does to a start; null for nothing
 * @param aliases the fingerprints that the same fault gets from other evidence; see {@code
 *     Fingerprint.aliases}
 * @param commits the offsets that a group has lost
 * @param timeout null unless a timeout is known whose abort will discard open records
 * @param further the findings that this one is the example of
 */
public record FindingDetail(
    Hazard hazard,
    Set<Fact> facts,
    List<Citation> citations,
    LossDetail loss,
    List<String> aliases,
    List<LostCommit> commits,
    List<ShortIsr> shortIsrs,
    Timeout timeout,
    FurtherKeys further) {
  public static final FindingDetail NONE =
      new FindingDetail(
          null,
          Set.of(),
          List.of(),
          LossDetail.NONE,
          List.of(),
          List.of(),
          List.of(),
          null,
          FurtherKeys.NONE);

  /**
   * A line of a broker's text log.
   *
   * @param line counted from 1
   * @param shows in logdiff's words, with nothing of the line's own text
   */
  public record Citation(String file, long line, String shows) {}

  /**
   * When a coordinator will abort a producer's open records in a partition, and how many those are.
   *
   * @param hasPassed whether the transaction is known to have been Ongoing after that time
   */
  public record Timeout(long producerId, long atMs, long records, boolean hasPassed) {}

  /** A committed offset that the group's coordinator no longer finds. */
  public record LostCommit(String group, TopicPartition partition, long offset) {}

  public FindingDetail {
    facts = facts.isEmpty() ? Set.of() : EnumSet.copyOf(facts);
  }

  /** Something that is so. */
  public enum Fact {
    /** The coordinator's log and the other partitions were asked how an open transaction ended. */
    OUTCOME_WAS_SOUGHT,
    /** The open transaction was read from a running broker, so the user may have no log dir. */
    FROM_RUNNING_BROKER,
    /** The partition of {@code __transaction_state} that has the producer may not be given. */
    COORDINATOR_LOG_NOT_GIVEN,
    /** The replica's cleaner has removed the records of the transaction whose marker is lost. */
    TRANSACTION_IS_GONE,
    /** The transaction's first record is below the log start offset. */
    BEGINS_BELOW_LOG_START,
    /** So is its last record. */
    ENDS_BELOW_LOG_START,
    /**
     * Other such transactions fit the same keys, and nothing shows which of them deleted which key.
     */
    KEYS_FIT_OTHER_TRANSACTIONS,
    /** The finding's replica has taken a later COMMIT for the marker that it lacks. */
    SERVED_AS_COMMITTED,
    /** The finding's replica has taken a later ABORT for the marker that it lacks. */
    SERVED_AS_ABORTED,
    /**
     * The committed records that the replica hides are obsolete, and no other replica serves them.
     */
    HIDES_ONLY_OBSOLETE_RECORDS,
    /** The marker that a replica has yet to fetch is proven to be a COMMIT. */
    NEEDS_COMMIT,
    /** The marker that a replica has yet to fetch is proven to be an ABORT. */
    NEEDS_ABORT,
    /**
     * Only timestamps or a count of faults give the marker its type, so none is written by hand.
     */
    OUTCOME_IS_ONLY_LIKELY,
    /** The marker of the open transaction was written. */
    MARKER_WAS_WRITTEN,
    /** The open transaction was committed, or probably was. */
    COMMITTED,
    /** The files do not show whether the open transaction was committed, or came late. */
    MAY_BE_COMMITTED,
    /** No coordinator will ever end the open transaction. No abort is planned without this. */
    ABANDONED,
    /** The coordinators look for its transactional id in another partition. */
    HAS_NO_COORDINATOR,
    /** The open transaction has the last producer epoch, at which no coordinator commits. */
    EPOCH_IS_EXHAUSTED,

    /** All replicas were read, and have the transaction open. */
    OPEN_ON_ALL_REPLICAS,
    /** The producer runs a later transaction, whose marker will end the open one too. */
    JOINS_LATER_TRANSACTION,
    /** The first open records may be of an earlier transaction than the last ones. */
    MAY_BEGIN_EARLIER,
    /** A partition that may have the coordinator's entry is offline, or was not served whole. */
    COORDINATOR_MAY_BE_DOWN,
    /** The metadata log was not given, and its times without a leader may decide the outcome. */
    METADATA_MAY_DECIDE,
    /** The transaction's other partitions were not read, and may decide the outcome. */
    OTHER_PARTITIONS_MAY_DECIDE,
    /** The coordinator runs the open transaction, and is not late. */
    MAY_BE_RUNNING,

    /** The open transaction is running, and the repair of a stuck one must not wait for it. */
    IS_NOT_AWAITED,
    /** The coordinator runs the open transaction, and should have ended it by now. */
    COORDINATOR_IS_LATE,
    /** The coordinator has the open transaction, and ends it once enough replicas are in sync. */
    WAITS_FOR_ISR,
    /** The coordinator has decided the outcome, and keeps sending the marker. */
    COORDINATOR_WRITES_MARKER,
    /** The log has no producer snapshot that its broker would load. */
    HAS_NO_SNAPSHOT,
    /** The open transaction is one of two-phase commit, which no coordinator aborts. */
    HAS_NO_TIMEOUT,
    /** Every replica lacks the marker, and the producer's next COMMIT has taken its place. */
    REPLACED_BY_COMMIT,
    /** Every replica lacks the marker, and the producer's next ABORT has taken its place. */
    REPLACED_BY_ABORT,
    /** Every replica lacks the marker, and the partition may have had no leader when it was due. */
    MAY_BE_LOST_WITHOUT_LEADER,
    /** The open transaction has lost its marker on all replicas in a change of leader. */
    LOST_IN_LEADER_CHANGE,
    /** The marker that all replicas lack is a COMMIT. */
    LACKS_COMMIT,
    /** The marker that all replicas lack is an ABORT. */
    LACKS_ABORT,
    /** A cleaner has passed the open transaction, so every replica has lost its marker. */
    PASSED_BY_CLEANER,
    /** Only the other replicas show whether the open transaction has a marker. */
    MARKER_MAY_BE_ELSEWHERE,
    /** A transaction that has not ended, or not provably, has a later record of the key. */
    KEY_IN_UNDECIDED_TRANSACTION,
    /** The conflicting replica is a copy of another partition, so it is the wrong one. */
    IS_OTHER_PARTITIONS_LOG,
    /**
     * The replica may have copied the loss from a leader, and need not have missed the record
     * itself.
     */
    MAY_BE_COPIED,
    /** The replica may have missed the record in an outage that the timeline does not have. */
    MAY_BE_OTHER_OUTAGE,
    /**
     * The only such outages are far shorter, and a known delete.retention.ms might rule them out.
     */
    OTHER_OUTAGES_ARE_SHORT,
    /** The history of the ISR rules out every known cause of the difference. */
    NO_CAUSE_FITS,

    /**
     * The gaps are too few for the tombstones of all such keys, so some of them were not deleted.
     */
    TOO_FEW_OFFSETS,

    /** By that count, the key is one of a set of which most were not deleted. */
    PROBABLY_NOT_DELETED,

    /**
     * The replica lacks the marker under every cause. A cause on another replica would come on top.
     */
    MISSING_UNDER_EVERY_CAUSE,
    /** The first outage of the timeline may have begun before the time that is given. */
    OUTAGE_MAY_BEGIN_EARLIER,
    /** The last outage of the timeline may have ended after the time that is given. */
    OUTAGE_MAY_END_LATER,
    /** An outage counts as harmless by a delete.retention.ms that the operator has stated. */
    RETENTION_WAS_STATED,
    /** Another cause is left out only because the files of other replicas show no outage. */
    ASSUMES_NO_OUTAGE_OF_OTHERS,
    /** The other replicas are correct only if an unrecorded change of leader cost no marker. */
    ASSUMES_NO_MARKER_LOST_ON_ALL,

    /** A marker that all replicas lost is ruled out only by the clocks of different hosts. */
    ASSUMES_CLOCKS_AGREE,
    /** It also takes that a crash has lost only the latest writes. */
    ASSUMES_CRASH_LOSES_LITTLE,
    /** The batches are intact, and out of order only because two segments overlap. */
    SEGMENTS_OVERLAP,

    /** Another replica ends before the damage does, and has records to fetch from this one. */
    BLOCKS_FOLLOWER,

    /** The logs differ where no follower truncates, so no start or election makes them equal. */
    SURVIVES_TRUNCATION,
    /** The replica would truncate its tail as a follower, but has lost its leader epochs. */
    HAS_NO_LEADER_EPOCHS,
    /** The replicas have the same records, but the value or the headers of some differ. */
    RECORD_IS_ALTERED,

    /** The broker builds the missing index by itself. */
    INDEX_IS_BUILT_AT_START,
    /** A start without the clean shutdown file costs no other partition anything. */
    MAY_START_UNCLEAN,
    /** The logs have not diverged yet: the next election decides whether the tail is kept. */
    AWAITS_ELECTION,
    /**
     * The log ends below its own stored high watermark, and no fetch is sure to make up for that.
     */
    LOST_COMMITTED_END,
    /** Even the longest compared log ends below that high watermark. */
    END_LOST_ON_ALL,
    /** Of a finding about {@code -delete} directories: their broker is known to be down. */
    BROKER_IS_DOWN,
    /** The controllers of a running cluster know whether the records were committed. */
    CONTROLLERS_KNOW,
    /** The later leader has the same batches at the same offsets. */
    SENT_AGAIN,
    /** The elected broker had come back with new log dirs. */
    ELECTED_WITH_EMPTY_DISK,
    /** The report does not list it: it was found by simulating a start that the plan has. */
    FOUND_FOR_PLAN,
    /** It is about partitions that were not selected, and that no step of the plan harms. */
    OUTSIDE_QUESTION,
    /** Of several directories of one partition, the first that is named was in use last. */
    FIRST_WAS_USED_LAST,
    /** The log dirs that were given for one broker name different node ids or cluster ids. */
    LOG_DIRS_OF_SEVERAL_NODES,
    /**
     * The records that the replica lacks had expired under a lasting setting, which was then
     * raised.
     */
    EXPIRED_BY_EARLIER_SETTING,
    /** The evidence has no history of the settings, so a raised retention looks like a purge. */
    RETENTION_MAY_BE_RAISED,
    /** The topic is only compacted. */
    REFUSES_DELETE_RECORDS,
    /** The cleaner waits for an open transaction. */
    CLEANER_WAITS_FOR_TRANSACTION,
    /** The cleaner has met a damaged batch. */
    CLEANER_MET_DAMAGE,
    /** The cleaner has met a batch that was too large for it up to Kafka 1.1. */
    CLEANER_MET_LARGE_BATCH
  }

  public static FindingDetail of(Fact... facts) {
    FindingDetail detail = NONE;
    for (Fact fact : facts) {
      detail = detail.with(fact, true);
    }
    return detail;
  }

  public static FindingDetail of(Hazard hazard) {
    return NONE.with(hazard);
  }

  public static FindingDetail of(LossDetail loss) {
    return NONE.with(loss);
  }

  public static FindingDetail ofCommits(List<LostCommit> commits) {
    return new FindingDetail(
        null,
        Set.of(),
        List.of(),
        LossDetail.NONE,
        List.of(),
        commits,
        List.of(),
        null,
        FurtherKeys.NONE);
  }

  /**
   * Whether the finding is about a marker that no replica has, so that no rebuild brings it back.
   */
  boolean isOfMarkerLackedByAll() {
    return has(Fact.OPEN_ON_ALL_REPLICAS) || isMarkerReplaced();
  }

  /** Whether every replica takes the producer's next marker for the lost one. */
  public boolean isMarkerReplaced() {
    return has(Fact.REPLACED_BY_COMMIT) || has(Fact.REPLACED_BY_ABORT);
  }

  public boolean has(Fact fact) {
    return facts.contains(fact);
  }

  /** The same with a further fact, if that is so. */
  public FindingDetail with(Fact fact, boolean isSo) {
    if (!isSo) {
      return this;
    }
    Set<Fact> all = EnumSet.of(fact);
    all.addAll(facts);
    return new FindingDetail(
        hazard, all, citations, loss, aliases, commits, shortIsrs, timeout, further);
  }

  public FindingDetail without(Fact fact) {
    return new FindingDetail(
        hazard,
        Set.copyOf(facts.stream().filter(each -> each != fact).toList()),
        citations,
        loss,
        aliases,
        commits,
        shortIsrs,
        timeout,
        further);
  }

  /** The same with another hazard. */
  public FindingDetail with(Hazard other) {
    return new FindingDetail(
        other, facts, citations, loss, aliases, commits, shortIsrs, timeout, further);
  }

  public FindingDetail with(LossDetail other) {
    return new FindingDetail(
        hazard, facts, citations, other, aliases, commits, shortIsrs, timeout, further);
  }

  public FindingDetail citing(List<Citation> lines) {
    return new FindingDetail(
        hazard, facts, List.copyOf(lines), loss, aliases, commits, shortIsrs, timeout, further);
  }

  public FindingDetail withAliases(List<String> others) {
    return new FindingDetail(
        hazard, facts, citations, loss, List.copyOf(others), commits, shortIsrs, timeout, further);
  }

  public FindingDetail withShortIsrs(List<ShortIsr> others) {
    return new FindingDetail(
        hazard, facts, citations, loss, aliases, commits, others, timeout, further);
  }

  public FindingDetail with(FurtherKeys others) {
    return new FindingDetail(
        hazard, facts, citations, loss, aliases, commits, shortIsrs, timeout, others);
  }

  /** Whether the coordinator can neither commit nor abort until some brokers are back. */
  public boolean waitsForCoordinator() {
    return timeout != null
        && shortIsrs.stream()
            .anyMatch(each -> each.statePartition() != null && each.refusesWrites());
  }

  /**
   * Whether the undecided transaction can end as soon as brokers are back or its coordinator works
   * again. A known outcome and a known later transaction have steps of their own.
   */
  public boolean endsWhenCoordinatorIsBack() {
    return (has(Fact.WAITS_FOR_ISR)
            || has(Fact.COORDINATOR_IS_LATE)
            || has(Fact.COORDINATOR_MAY_BE_DOWN))
        && !has(Fact.COORDINATOR_WRITES_MARKER)
        && !has(Fact.JOINS_LATER_TRANSACTION)
        && !has(Fact.COMMITTED);
  }

  /** Whether a coordinator may abort the open records while nobody acts, at a known time or not. */
  public boolean mayTimeOut() {
    return timeout != null
        || (has(Fact.MAY_BEGIN_EARLIER)
            || (has(Fact.COORDINATOR_MAY_BE_DOWN) && endsWhenCoordinatorIsBack()));
  }

  public FindingDetail withTimeout(Timeout other) {
    return new FindingDetail(
        hazard, facts, citations, loss, aliases, commits, shortIsrs, other, further);
  }

  /**
   * Whether the COMMIT of a running transaction may also expose records that were not committed.
   */
  public boolean mayBeExposedByNextCommit() {
    return (has(Fact.JOINS_LATER_TRANSACTION) || has(Fact.MAY_BEGIN_EARLIER))
        && !has(Fact.COMMITTED);
  }
}
