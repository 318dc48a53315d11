package org.logdiff.analysis.advice.plan;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;

/**
 * The data that a step can destroy if the diagnosis is wrong. It follows from what the step has the
 * operator do, and never from a transaction's outcome or from which replica is correct.
 */
enum Stake {
  /**
   * An ABORT hides a producer's open records, and a COMMIT lets them replace their keys' values.
   */
  OPEN_RECORDS(
      ClusterAction.ABORT_TRANSACTION,
      ClusterAction.COMMIT_TRANSACTION,
      Note.RELEASE_CONSUMERS,
      Note.FIND_OUTCOME,
      Note.HOLD_PRODUCER,
      Note.STOP_PRODUCER,
      Note.KEEP_SHARED_PRODUCER,
      Note.KEEP_COMMITTED_TRANSACTION,
      Note.WAIT_FOR_TRANSACTION,
      Note.DECIDE_BEFORE_COORDINATOR,
      Note.COMMIT_BEFORE_COORDINATOR,
      Note.COMMIT_LATER_TRANSACTION,
      Note.FINISH_TWO_PHASE_COMMIT,
      Note.ASK_COORDINATOR,
      Note.CHECK_COORDINATOR,
      Note.RESTORE_ISR,
      Note.START_LEADERS_FIRST),

  /**
   * The same for records that a later marker has ended, and whose keys the step has written again.
   */
  ENDED_RECORDS(Note.CHECK_LATER_MARKER, Note.CORRECT_WRONG_OUTCOMES),

  /** A marker that is written by hand lets the cleaner go on, which makes a wrong outcome final. */
  UNCOMPACTED_LOG(
      ClusterAction.ABORT_TRANSACTION,
      ClusterAction.COMMIT_TRANSACTION,
      Note.RELEASE_CONSUMERS,
      Note.FIND_OUTCOME),

  /** After a start, each follower truncates the batches that the leader lacks. */
  LOG_TAILS(
      ClusterAction.START_BROKER,
      ClusterAction.START_IN_ORDER,
      ClusterAction.CATCH_UP,
      ClusterAction.WIDEN_ISR,
      Note.USE_LAST_RELEASE,
      Note.RESTORE_ISR,
      Note.START_LEADERS_FIRST),

  /** The brokers start before their files are repaired, so they can lose more than a tail. */
  UNREPAIRED_LOGS(ClusterAction.ELECT_COMPLETE_REPLICA),

  REPLICAS(
      ClusterAction.REBUILD_BY_REASSIGNMENT,
      ClusterAction.REBUILD_ON_DISK,
      ClusterAction.FINISH_PURGE,
      ClusterAction.WRITE_TOMBSTONES,
      ClusterAction.WRITE_KEYS,
      ClusterAction.WRITE_FOR_CONSUMERS,
      ClusterAction.CHOOSE_VALUES,
      ClusterAction.CHOOSE_REPLICA,
      FileAction.REPLACE_METADATA_LOG,
      FileAction.RESTORE_QUORUM,
      FileAction.CORRECT_LOG_START),

  GROUP_OFFSETS(Note.COMMIT_OFFSETS_AGAIN);

  private final Set<ActionType> types;

  Stake(ActionType... types) {
    this.types = Set.of(types);
  }

  static boolean isListed(ActionType type) {
    return Stream.of(values()).anyMatch(stake -> stake.types.contains(type));
  }

  /** The partitions in which an action puts this at stake. */
  List<Target> in(Action action) {
    return isRaisedBy(action) && !SaveException.covers(action.type())
        ? action.targets()
        : List.of();
  }

  /** A replica that is stopped or has diverged joins the ISR only after a start. */
  private static boolean impliesStart(Target target) {
    Assessment partition = target.assessment();
    return target.preconditions().contains(Precondition.ALL_REPLICAS_IN_ISR)
        && (partition.replicas().stream().anyMatch(partition::isAboutToStart)
            || new LogTails(partition, List.of()).divergences().findAny().isPresent());
  }

  boolean isRaisedBy(RescueStep step) {
    return switch (this) {
      case LOG_TAILS -> step.started().isPresent();
      case REPLICAS -> !step.overwriting().isEmpty();
      default -> false;
    };
  }

  /** Some steps have the instruction in question only with an operation or a provision. */
  private boolean isRaisedBy(Action action) {
    boolean isListed = types.contains(action.type());
    return switch (this) {
      case LOG_TAILS ->
          isListed
              || action.has(Provision.START_COORDINATORS)
              || action.targets().stream().anyMatch(Stake::impliesStart)
              || action.operations().stream().anyMatch(Operation::starts);
      case GROUP_OFFSETS ->
          isListed
              || Stream.of(Provision.CORRECT_CONSUMED_OFFSETS, Provision.CORRECT_COMMITTED_OFFSETS)
                  .anyMatch(action::has);
      // That instruction forbids a marker by hand.
      case UNCOMPACTED_LOG ->
          isListed
              && action.targets(Provision.KEEP_PRODUCER_RUNNING).size() < action.targets().size();
      default -> isListed;
    };
  }
}
