package org.logdiff.analysis.advice.plan;

import static org.logdiff.analysis.advice.plan.ClusterAction.CHOOSE_REPLICA;
import static org.logdiff.analysis.advice.plan.ClusterAction.CHOOSE_VALUES;
import static org.logdiff.analysis.advice.plan.ClusterAction.COMPARE;
import static org.logdiff.analysis.advice.plan.ClusterAction.COMPARE_FIRST;
import static org.logdiff.analysis.advice.plan.ClusterAction.COPY_AGAIN;
import static org.logdiff.analysis.advice.plan.ClusterAction.DECIDE;
import static org.logdiff.analysis.advice.plan.ClusterAction.EXPORT_RECORDS;
import static org.logdiff.analysis.advice.plan.ClusterAction.KEEP_STOPPED;
import static org.logdiff.analysis.advice.plan.ClusterAction.MOVE_LEADERSHIP;
import static org.logdiff.analysis.advice.plan.ClusterAction.PAUSE_COMPACTION;
import static org.logdiff.analysis.advice.plan.ClusterAction.REBUILD_BY_REASSIGNMENT;
import static org.logdiff.analysis.advice.plan.ClusterAction.RESTORE_PREFERRED_LEADERS;
import static org.logdiff.analysis.advice.plan.ClusterAction.RESUME_COMPACTION;
import static org.logdiff.analysis.advice.plan.ClusterAction.SAVE_COPIES;
import static org.logdiff.analysis.advice.plan.ClusterAction.START_BROKER;
import static org.logdiff.analysis.advice.plan.ClusterAction.START_IN_ORDER;

import java.util.List;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.DivergenceFacts;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.KeyRepair;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.LogStartFacts;
import org.logdiff.analysis.diagnosis.assess.OpenFacts;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Impact;

/**
 * An instruction, a command or a warning that an action has only for some partitions. Each constant
 * lists the actions that can have it, and {@link #rule} decides for which partitions they do.
 */
public enum Provision {
  FETCH_FROM_CLUSTER(SAVE_COPIES, COMPARE_FIRST, COMPARE, Note.EXPORT_BEGINNING),
  OFFER_PURGE(Note.EXPORT_BEGINNING),
  BEGINNING_HAD_EXPIRED(Note.EXPORT_BEGINNING),
  ASK_ABOUT_RAISED_RETENTION(Note.CONFIRM_LOG_STARTS),
  /** Brokers refuse DeleteRecords for a topic that is only compacted. */
  PURGE_BY_ELECTION(ClusterAction.FINISH_PURGE),
  BEGINNING_IS_UNCONFIRMED(
      REBUILD_BY_REASSIGNMENT, ClusterAction.REBUILD_ON_DISK, ClusterAction.FINISH_PURGE),
  EXPORT_FROM_CLUSTER(Note.SAVE_OPEN_RECORDS, Note.SAVE_WRONG_OUTCOMES),
  /** The evidence is a slim copy. */
  EXPORT_ON_BROKERS(EXPORT_FROM_CLUSTER.types),
  CORRECT_COMMITTED_OFFSETS(Note.CORRECT_WRONG_OUTCOMES),
  RESTORE_JOB_BEFORE_TIMEOUT(Note.WAIT_FOR_TRANSACTION, Note.FIND_OUTCOME),
  /** The plan has no step that waits for the running transaction, whose timeout may be ahead. */
  RESTORE_JOB_MEANWHILE(Note.SAVE_OPEN_RECORDS),
  /** No timeout is ahead that the report could name. */
  SAVE_BEFORE_NEXT_MARKER(Note.SAVE_OPEN_RECORDS),
  /** A later step lets the coordinator act again. */
  SAVE_BEFORE_COORDINATOR(Note.SAVE_OPEN_RECORDS),
  /** The first records may be those of a healthy transaction. */
  MAY_BE_ONE_TRANSACTION(Note.STOP_PRODUCER, Note.FIND_OUTCOME),
  START_COORDINATORS(Note.ASK_COORDINATOR),
  /** A restart aborts the later transaction, and the older records with it. */
  KEEP_PRODUCER_RUNNING(Note.FIND_OUTCOME),
  ADD_METADATA_LOG(Note.FIND_OUTCOME),
  ADD_CONTROLLERS(Note.FIND_OUTCOME),
  ADD_OTHER_PARTITIONS(Note.FIND_OUTCOME),

  COORDINATOR_WRITES_COMMIT(Note.KEEP_COMMITTED_TRANSACTION),
  REBUILD_IF_COPY_IS_WHOLE(COPY_AGAIN),
  SEGMENT_MAY_BE_REPLACED(COPY_AGAIN),
  START_IS_UNSAFE(KEEP_STOPPED, START_BROKER),
  START_TRUNCATES(KEEP_STOPPED, START_BROKER),
  START_KEEPS_TAIL(KEEP_STOPPED),
  START_MAKES_LOSS_FINAL(KEEP_STOPPED),
  START_MISSES_TOMBSTONES(KEEP_STOPPED),
  START_LETS_WRONG_REPLICA_LEAD(KEEP_STOPPED),
  /**
   * When it unfences a broker, the controller does not elect a replica whose log dir is gone. Nor
   * does it when the broker then reports the replica in another log dir (seen on Kafka 4.4.0).
   */
  ELECT_ONLY_REPLICA(START_BROKER),
  ELECTION_CAN_BE_UNCLEAN(START_IN_ORDER),
  BACK_UP_IF_ELECTION_IS_UNCLEAN(START_IN_ORDER),

  ORDER_DECIDES_ON_TAIL(START_IN_ORDER),
  TAIL_AWAITS_ELECTION(Note.KEEP_UNCOMMITTED_TAIL),
  ORDER_AVOIDS_WRONG_LEADER(START_IN_ORDER),
  ORDER_ALLOWS_WRONG_LEADER(START_IN_ORDER),
  FOLLOWS_LIKELIEST_CAUSE(MOVE_LEADERSHIP),
  /** The leader stays, and the step only keeps the next election from choosing a short replica. */
  ONLY_DEMOTES_SHORT_REPLICAS(MOVE_LEADERSHIP),
  WRONG_REPLICA_LEADS_FIRST(MOVE_LEADERSHIP),

  /** All wrong replicas stay stopped, so the start of the other brokers elects the next leader. */
  ELECTED_BY_START(MOVE_LEADERSHIP),

  /** {@code ReassignPartitionsCommand.verifyBrokerIds} (Kafka 4.4.0) knows only running brokers. */
  LIST_MAY_HAVE_STOPPED_BROKER(MOVE_LEADERSHIP),

  /** The partition cannot get its next leader without a broker that a later step starts. */
  MOVE_AFTER_REPAIR(MOVE_LEADERSHIP),
  BROKER_STILL_STOPPED(ClusterAction.REBUILD_ON_DISK),
  BROKER_MAY_BE_STOPPED(REBUILD_BY_REASSIGNMENT),
  LIST_REPLICAS_BY_HAND(MOVE_LEADERSHIP, REBUILD_BY_REASSIGNMENT),
  /** Compaction resumes on a replica that was not compared too, so the last comparison needs it. */
  ADD_UNSEEN_REPLICAS(COMPARE),
  /** A pause of compaction protects all partitions of its topic, and so does not end for one. */
  COMPARE_WHOLE_TOPIC(COMPARE),
  /**
   * The assignment is unknown, but so many replicas were compared that no step of its own asks for
   * more.
   */
  LOOK_FOR_MORE_REPLICAS(SAVE_COPIES),
  /** A broker that was not compared starts too, and can be elected. */
  START_MAY_ELECT_UNSEEN(MOVE_LEADERSHIP),
  /** The evidence does not show the leader, and the partition probably has more replicas. */
  UNSEEN_REPLICA_MAY_LEAD(MOVE_LEADERSHIP),
  PREFERRED_LEADER_IS_UNSEEN(RESTORE_PREFERRED_LEADERS),
  CORRECT_REPLICA_ORDER(RESTORE_PREFERRED_LEADERS),
  ONLY_ELECT_PREFERRED_LEADER(RESTORE_PREFERRED_LEADERS),
  RESTS_ON_STATEMENT(
      REBUILD_BY_REASSIGNMENT,
      ClusterAction.SAVE_VALUES,
      ClusterAction.WRITE_KEYS,
      ClusterAction.WRITE_FOR_CONSUMERS,
      ClusterAction.REBUILD_ON_DISK,
      ClusterAction.WRITE_TOMBSTONES),
  /** The replica may be the correct one, and another answer leaves it as it is. */
  RESTS_ON_OWNERS_ANSWER(REBUILD_BY_REASSIGNMENT, ClusterAction.REBUILD_ON_DISK),
  /** Nobody is asked about some entries of an internal topic, because they have expired. */
  DROPS_EXPIRED_ENTRIES(REBUILD_BY_REASSIGNMENT, ClusterAction.REBUILD_ON_DISK),

  /** The replicas differ only in keys that were deleted, if the sources are right. */
  WRITES_ONLY_TOMBSTONES(ClusterAction.WRITE_FOR_CONSUMERS),

  /** The partition is so large, and its disputed keys are so few, that writing saves hours. */
  WRITING_IS_QUICKER(ClusterAction.WRITE_KEYS, ClusterAction.WRITE_TOMBSTONES),
  /** No replica was read, so this is the warning of an outage, and each second counts. */
  PAUSE_AT_ONCE(PAUSE_COMPACTION),
  NOTE_DOWN_UNREAD_LAGS(PAUSE_COMPACTION),
  PAUSE_FOR_DAMAGE(PAUSE_COMPACTION),

  END_EARLIER_PAUSE(RESUME_COMPACTION),
  ASK_ABOUT_OUTAGES(DECIDE),
  ASK_ABOUT_ELECTIONS(DECIDE),
  /** Only an assumed delete.retention.ms makes an outage in the evidence look harmless. */
  ASK_ABOUT_RETENTION(DECIDE),
  FETCH_FROM_CONTROLLERS(DECIDE),
  /** No text logs were given. */
  OFFER_BROKER_LOGS(DECIDE),

  LEAVE_COMPACTION_PAUSED(DECIDE),
  ACCEPT_MARKER_FINDINGS(CHOOSE_VALUES),
  ACCEPT_REPLACED_MARKERS(COMPARE),
  /** Only the next comparison can show which marker has ended the transaction. */
  FINISH_BY_NEXT_PLAN(COMPARE),
  /**
   * Only the metadata log proves that a transaction has no coordinator, and no broker serves it.
   */
  ABORT_WITHOUT_SECOND_PLAN(ClusterAction.ABORT_TRANSACTION),
  PRODUCE_AGAIN(
      EXPORT_RECORDS,
      CHOOSE_REPLICA,
      FileAction.MOVE_DUPLICATE_DIRECTORY,
      FileAction.RESTORE_STRAY_DIRECTORY,
      Note.ASK_ABOUT_LOST_RECORDS),
  NEVER_PRODUCE(PRODUCE_AGAIN.types),
  RESET_GROUP_OFFSETS(PRODUCE_AGAIN.types),
  SALVAGE_FOR_FOLLOWERS(FileAction.SALVAGE),
  REBUILD_DIVERGED_REPLICA(CHOOSE_REPLICA),
  COMPARE_ALTERED_RECORDS(CHOOSE_REPLICA),
  RELEASE_BY_OUTCOME(Note.RELEASE_CONSUMERS),
  STOP_CONSUMERS_BEFORE_START(Note.COMMIT_OFFSETS_AGAIN),
  REPLACE_TRANSACTIONAL_ID(ClusterAction.ABORT_TRANSACTION),
  FIND_WRONG_TOPIC_ID(FileAction.MOVE_DIRECTORY_OF_OTHER_TOPIC),
  WRITE_TOPIC_ID_BY_HAND(FileAction.RESTORE_STRAY_DIRECTORY),
  CONSIDER_OTHER_REPLICAS(FileAction.RESTORE_MISSING_FILES, FileAction.RESTORE_DELETED_SEGMENTS),
  INSPECT_FOREIGN_LOG(FileAction.RESTORE_MISSING_FILES),
  WRONG_REPLICA_HAS_LED(ApplicationAction.values()),
  APPLICATION_MAY_BE_ONLY_COPY(
      ApplicationAction.RESTART_CONNECT_WORKERS, ApplicationAction.RESTORE_STREAMS_STORES),
  RESTART_BLOCKED_CONSUMERS(ApplicationAction.CHECK_CONSUMER_GROUPS),
  CORRECT_CONSUMED_OFFSETS(ApplicationAction.CHECK_CONSUMER_GROUPS),
  CHECK_RETENTION_IS_UNCHANGED(SpaceAction.MAKE_ROOM),
  SET_LOCAL_RETENTION(SpaceAction.ENABLE_UPLOADS);

  private static final long LARGE_PARTITION_BYTES = 50L << 30;
  private static final int FEW_KEYS = 1000;

  private final ActionType[] types;

  Provision(ActionType... types) {
    this.types = types;
  }

  List<Target> targetsIn(Action action) {
    return List.of(types).contains(action.type())
        ? action.targets().stream().filter(rule(action)).toList()
        : List.of();
  }

  private Predicate<Target> rule(Action action) {
    return switch (this) {
      case FETCH_FROM_CLUSTER -> partition(Assessment::isFetched);
      case EXPORT_FROM_CLUSTER ->
          partition(Assessment::isFetched)
              .or(target -> target.details().anyMatch(each -> each.open().isFromRunningBroker()));
      case OFFER_PURGE ->
          partition(each -> !each.sources().isEmpty() && new ShortReplicas(each).mayFinishPurge());
      case PURGE_BY_ELECTION -> partition(each -> new ShortReplicas(each).refusesDeleteRecords());
      case BEGINNING_IS_UNCONFIRMED -> Target::hasUnconfirmedBeginning;
      case BEGINNING_HAD_EXPIRED -> partition(each -> new ShortReplicas(each).replicas().isEmpty());
      case ASK_ABOUT_RAISED_RETENTION ->
          finding(each ->
              each.detail().logStart().retention() == LogStartFacts.Retention.MAY_BE_RAISED);
      case EXPORT_ON_BROKERS -> partition(Assessment::isOfSlimCopy);
      case PAUSE_FOR_DAMAGE -> finding(each -> each.kind() == FindingKind.DAMAGED_BATCH);

      case CORRECT_COMMITTED_OFFSETS -> partition(Assessment::isInternal);
      case RESTORE_JOB_BEFORE_TIMEOUT ->
          target ->
              target
                  .details()
                  .anyMatch(each -> each.timeout() != null && !each.timeout().hasPassed());
      case ADD_METADATA_LOG ->
          target -> target.details().anyMatch(each -> each.open().needsMetadata());
      case ADD_OTHER_PARTITIONS ->
          target -> target.details().anyMatch(each -> each.open().needsOtherPartitions());
      case ADD_CONTROLLERS ->
          target ->
              target
                  .details()
                  .anyMatch(
                      each -> each.open().needsMetadata() && each.open().isFromRunningBroker());
      case KEEP_PRODUCER_RUNNING ->
          target ->
              target
                  .details()
                  .anyMatch(
                      each -> each.open().joinsLaterTransaction() || each.open().mayBeginEarlier());
      case SAVE_BEFORE_NEXT_MARKER ->
          target ->
              target
                  .details()
                  .anyMatch(each -> each.open().mayBeginEarlier() && each.timeout() == null);
      case MAY_BE_ONE_TRANSACTION ->
          target ->
              target
                  .details()
                  .anyMatch(
                      each -> each.open().mayBeginEarlier() && !each.open().isLostInLeaderChange());
      case START_COORDINATORS ->
          target -> target.details().anyMatch(each -> each.open().mayCoordinatorBeDown());
      case RESTORE_JOB_MEANWHILE ->
          target ->
              target
                  .details()
                  .filter(each -> each.timeout() == null || !each.timeout().hasPassed())
                  .anyMatch(each ->
                      each.open().isNotAwaited()
                          || (each.endsWhenCoordinatorIsBack() && !each.open().mayBeginEarlier()));
      case SAVE_BEFORE_COORDINATOR ->
          target ->
              target
                  .details()
                  .anyMatch(each -> each.endsWhenCoordinatorIsBack() || each.waitsForCoordinator());

      case COORDINATOR_WRITES_COMMIT ->
          target -> target.details().anyMatch(each -> each.open().isMarkerPending());
      case REBUILD_IF_COPY_IS_WHOLE -> finding(Finding::mayBeOfIncompleteCopy);
      case SEGMENT_MAY_BE_REPLACED ->
          finding(each -> each.isDoubted(CopyDoubt.Reason.CHANGED_DURING_COPY));
      case START_IS_UNSAFE -> finding(each -> KindMeaning.of(each) == KindMeaning.UNSAFE_TO_START);
      case START_TRUNCATES ->
          target ->
              target.assessment().allFindings().stream()
                  .filter(each -> target.replica().name().equals(each.replica()))
                  .filter(each ->
                      action.type() == START_BROKER
                          || !each.detail().divergence().hasNoLeaderEpochs())
                  .anyMatch(FindingActions::isTruncatedByStart);
      case START_KEEPS_TAIL -> finding(each -> each.detail().divergence().hasNoLeaderEpochs());
      case COMPARE_WHOLE_TOPIC -> partition(each -> each.mayBeCompacted() || each.isPausedByPlan());
      case START_MAKES_LOSS_FINAL ->
          finding(each -> each.kind() == FindingKind.UNACCOUNTED_RECORDS);
      case START_MISSES_TOMBSTONES -> finding(each -> KindMeaning.of(each).isOfReplicaBehind());
      case START_LETS_WRONG_REPLICA_LEAD ->
          all(!action.has(START_MISSES_TOMBSTONES))
              .and(target -> target.replica().lacksSomething());
      case ELECT_ONLY_REPLICA ->
          all(action.broker().nodeId() != null)
              .and(partition(each -> each.hasOneReplica() && each.topicPartition().isPresent()))
              .and(hazard(Hazard.Cause.ABSENT_REPLICA));
      case ELECTION_CAN_BE_UNCLEAN -> partition(Assessment::allowsUncleanElection);
      case BACK_UP_IF_ELECTION_IS_UNCLEAN -> {
        List<Broker> order = StartOrder.ifUnclean(action.assessments());
        yield partition(each -> StartOrder.losesRecordsIfUnclean(each, order));
      }

      case TAIL_AWAITS_ELECTION ->
          finding(each -> each.detail().divergence().is(DivergenceFacts.Type.AWAITS_ELECTION));
      case ORDER_DECIDES_ON_TAIL ->
          partition(
              each -> StartOrder.mayElect(each, replica -> StartOrder.hasTail(each, replica)));
      case ORDER_AVOIDS_WRONG_LEADER, ORDER_ALLOWS_WRONG_LEADER -> {
        List<Broker> order = StartOrder.advised(action.assessments());
        yield partition(each ->
            StartOrder.mayElect(each, AssessedReplica::lacksSomething)
                && StartOrder.elected(each, order).lacksSomething()
                    == (this == ORDER_ALLOWS_WRONG_LEADER));
      }
      case FOLLOWS_LIKELIEST_CAUSE -> partition(each -> each.provenSources().isEmpty());
      case ONLY_DEMOTES_SHORT_REPLICAS ->
          target ->
              target.findings().stream().allMatch(KindTable::lacksBeginning)
                  && target.leaders().next().stream()
                      .anyMatch(next -> target.assessment().placement().isLeader(next.broker()));
      case RESTS_ON_OWNERS_ANSWER ->
          target ->
              target.preconditions().contains(Precondition.ASKED_KEYS_DELETED)
                  || target.preconditions().contains(Precondition.SOURCE_HAS_DECIDED_KEYS);
      case DROPS_EXPIRED_ENTRIES ->
          partition(each ->
              each.keyRepair().isPresent()
                  && each.disputes().unexpired().size() < each.disputes().keys().size()
                  && AskedEntries.in(each).size() < each.disputes().keys().size());
      case WRITES_ONLY_TOMBSTONES ->
          finding(each ->
                  each.kind() != FindingKind.DISPUTED_VALUE
                      && KindTable.of(each).lack() != Lack.TOMBSTONE)
              .negate()
              .and(
                  partition(
                      each -> each.keyRepair().map(KeyRepair::areSourcesLikelyRight).orElse(true)));
      case WRITING_IS_QUICKER ->
          target ->
              target.largestSourceBytes() >= LARGE_PARTITION_BYTES
                  && target.assessment().disputes().keys().size() <= FEW_KEYS;
      case WRONG_REPLICA_LEADS_FIRST ->
          target ->
              electsOnly(
                  target,
                  target.assessment().wrong().stream().map(AssessedReplica::broker).toList());
      case ELECTED_BY_START ->
          all(!action.started().isEmpty())
              .and(MOVE_AFTER_REPAIR.rule(action).negate())
              .and(
                  partition(each ->
                      each.placement().isOffline()
                          && each.wrong().stream()
                              .map(AssessedReplica::broker)
                              .allMatch(action.leftStopped()::contains)));
      case LIST_MAY_HAVE_STOPPED_BROKER ->
          ELECTED_BY_START
              .rule(action)
              .negate()
              .and(
                  partition(each ->
                          each.replicas().stream()
                              .anyMatch(replica ->
                                  each.isStopped(replica)
                                      || action.leftStopped().contains(replica.broker())))
                      .or(target -> !action.started().containsAll(target.leaders().outOfIsr())));
      case MOVE_AFTER_REPAIR ->
          target ->
              electsOnly(target, action.leftStopped())
                  || target.leaders().awaited().stream()
                      .anyMatch(next -> action.leftStopped().contains(next.broker()));
      case BROKER_MAY_BE_STOPPED -> target -> !target.assessment().isRunning(target.replica());
      case BROKER_STILL_STOPPED ->
          partition(each ->
              each.isCompared()
                  && each.placement().isOffline()
                  && !StartOrder.dependsOnOrder(each));
      case LOOK_FOR_MORE_REPLICAS ->
          partition(each ->
              each.isCompared()
                  && !each.isMetadataLog()
                  && each.provenSources().isEmpty()
                  && !each.placement().isKnown()
                  && !each.unseen().areLikely());
      case UNSEEN_REPLICA_MAY_LEAD -> partition(each -> each.unseen().areLikely());
      case ADD_UNSEEN_REPLICAS ->
          partition(each ->
              each.unseen().exist() && !each.unseen().areUnavailable() && !each.isFetched());
      case START_MAY_ELECT_UNSEEN ->
          ELECTED_BY_START
              .rule(action)
              .and(target ->
                  target.assessment().unseen().includePreferredLeader()
                      || target.assessment().unseen().brokers().stream()
                          .anyMatch(target.leaders().electable()::contains));
      case PREFERRED_LEADER_IS_UNSEEN -> partition(each -> each.unseen().includePreferredLeader());
      case LIST_REPLICAS_BY_HAND -> target -> target.leaders().assigned().isEmpty();
      case ONLY_ELECT_PREFERRED_LEADER -> action::findsOldOrder;
      case CORRECT_REPLICA_ORDER -> partition(each -> !each.placement().isKnown());
      case PAUSE_AT_ONCE ->
          all(action.assessments().stream().allMatch(each -> each.replicas().isEmpty()));
      case NOTE_DOWN_UNREAD_LAGS -> PAUSE_AT_ONCE.rule(action).and(partition(Assessment::hasGaps));
      case END_EARLIER_PAUSE -> partition(Assessment::isPausedByPlan);
      case ASK_ABOUT_RETENTION -> question("--config");
      case ASK_ABOUT_OUTAGES -> question("--away");
      case ASK_ABOUT_ELECTIONS -> question("--no-unclean-election");
      case OFFER_BROKER_LOGS ->
          partition(each -> each.facts().comparison().premises().brokerLogs() == null);
      case FETCH_FROM_CONTROLLERS ->
          partition(each -> each.question().orElseThrow().likeliest().mayControllersKnow());
      case RESTS_ON_STATEMENT -> partition(Assessment::restsOnStatement);
      case LEAVE_COMPACTION_PAUSED ->
          finding(each -> KindMeaning.of(each).isWorsenedByCompaction());
      case ACCEPT_REPLACED_MARKERS -> target -> !target.replacedMarkers().isEmpty();
      case FINISH_BY_NEXT_PLAN ->
          partition(own ->
              own.isPausedByPlan()
                  && own.findings().stream()
                      .anyMatch(each ->
                          FindingActions.isLackedByAll(own, each)
                              && !FindingActions.isReplacedOnAll(own, each)));
      case ACCEPT_MARKER_FINDINGS -> finding(each -> each.key() == null);
      case ABORT_WITHOUT_SECOND_PLAN ->
          target ->
              target
                  .details()
                  .allMatch(each -> each.open().state() == OpenFacts.State.NO_COORDINATOR);
      case PRODUCE_AGAIN -> partition(each -> !each.isInternal());
      case NEVER_PRODUCE -> partition(Assessment::isInternal);
      case RESET_GROUP_OFFSETS -> partition(each -> each.topic().equals("__consumer_offsets"));
      case SALVAGE_FOR_FOLLOWERS ->
          finding(each -> each.detail().files().blocksFollower())
              .or(target -> !target.sources().isEmpty());
      case COMPARE_ALTERED_RECORDS ->
          partition(each ->
              each.allFindings().stream()
                  .filter(KindMeaning::asksWhoIsCorrect)
                  .allMatch(
                      one -> one.detail().divergence().is(DivergenceFacts.Type.ALTERED_RECORD)));
      case REBUILD_DIVERGED_REPLICA ->
          finding(each -> each.detail().divergence().survivesTruncation());
      case RELEASE_BY_OUTCOME ->
          finding(each -> each.kind() != FindingKind.LOST_ABORT_MARKER)
              .or(target -> !target.openTransactions().isEmpty());
      case STOP_CONSUMERS_BEFORE_START ->
          partition(each -> !each.facts().command().aboutToStart().isEmpty());
      case REPLACE_TRANSACTIONAL_ID ->
          target ->
              target
                  .details()
                  .anyMatch(each -> each.open().state() == OpenFacts.State.EPOCH_IS_EXHAUSTED);
      case FIND_WRONG_TOPIC_ID -> finding(each -> Directories.of(each).size() != 1);
      case WRITE_TOPIC_ID_BY_HAND -> finding(each -> Directories.topicIdToWrite(each).isEmpty());
      case CONSIDER_OTHER_REPLICAS -> partition(each -> !each.hasOneReplica());
      case INSPECT_FOREIGN_LOG -> hazard(Hazard.Cause.OTHER_PARTITIONS_LOG);
      case WRONG_REPLICA_HAS_LED ->
          target ->
              target.servedImpacts().stream()
                      .anyMatch(impact -> hasLed(impact, target.assessment()))
                  || target.assessment().wrong().stream()
                      .map(AssessedReplica::broker)
                      .anyMatch(target.assessment().placement()::isLeader);
      case APPLICATION_MAY_BE_ONLY_COPY ->
          partition(each ->
              each.keyRepair()
                  .map(repair -> !repair.areSourcesLikelyRight())
                  .orElse(each.sources().isEmpty()));
      case RESTART_BLOCKED_CONSUMERS ->
          impact(Impact.Kind.COORDINATOR_CANNOT_LOAD, Impact.Kind.OFFSET_PENDING);
      case CORRECT_CONSUMED_OFFSETS ->
          impact(Impact.Kind.OFFSET_DIFFERS, Impact.Kind.GROUP_RETURNS);
      case CHECK_RETENTION_IS_UNCHANGED -> target -> target.relief().records() > 0;
      case SET_LOCAL_RETENTION -> target -> target.relief().settings().size() <= 1;
    };
  }

  private static boolean electsOnly(Target target, List<Broker> brokers) {
    List<Broker> electable = target.leaders().electable();
    return !electable.isEmpty() && brokers.containsAll(electable);
  }

  private static Predicate<Target> all(boolean applies) {
    return target -> applies;
  }

  private static Predicate<Target> partition(Predicate<Assessment> which) {
    return target -> which.test(target.assessment());
  }

  private static Predicate<Target> finding(Predicate<Finding> which) {
    return target -> target.findings().stream().anyMatch(which);
  }

  private static Predicate<Target> impact(Impact.Kind... kinds) {
    return target ->
        target.servedImpacts().stream().anyMatch(each -> List.of(kinds).contains(each.kind()));
  }

  /** A description of the topic shows the present leader where no metadata log was given. */
  private static boolean hasLed(Impact impact, Assessment partition) {
    return impact.leadership() == Impact.Leadership.HAS_LED
        || partition
            .replica(impact.replica())
            .filter(replica -> partition.placement().isLeader(replica.broker()))
            .isPresent();
  }

  private static Predicate<Target> hazard(Hazard.Cause cause) {
    return finding(
        each -> each.detail().hazard() != null && each.detail().hazard().cause() == cause);
  }

  private static Predicate<Target> question(String option) {
    return partition(each -> each.question().orElseThrow().options().contains(option));
  }
}
