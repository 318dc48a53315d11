package org.logdiff.analysis.advice.plan;

import static org.logdiff.analysis.advice.plan.Operation.Type.KEEP_STOPPED;
import static org.logdiff.analysis.advice.plan.Operation.Type.SIMULATE_START;
import static org.logdiff.analysis.advice.plan.Operation.Type.START;
import static org.logdiff.analysis.advice.plan.Operation.Type.START_IN_ORDER;
import static org.logdiff.analysis.advice.plan.Operation.Type.START_WHEN_SAFE;
import static org.logdiff.analysis.advice.plan.Operation.Type.STOP;
import static org.logdiff.analysis.advice.plan.Operation.Type.WAIT_UNTIL_DIRECTORY_DROPPED;
import static org.logdiff.analysis.advice.plan.Operation.Type.WAIT_UNTIL_IN_ISR;
import static org.logdiff.analysis.advice.plan.Operation.Type.WAIT_UNTIL_OBSERVER;
import static org.logdiff.analysis.advice.plan.Operation.Type.WAIT_UNTIL_OUT_OF_ISR_AND_ELR;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Broker;

/** Decides which nodes an action stops, starts and waits for. */
final class Operations {
  /** These leave a restart to the operator's judgement, and so have no operations. */
  private static final Set<ActionType> RESTARTING =
      Set.of(
          Note.CHECK_CLEANER,
          Note.RAISE_MAX_MESSAGE_BYTES,
          Note.RAISE_SEGMENT_BYTES,
          SpaceAction.ENABLE_CLEANER);

  private final Action action;

  private Operations(Action action) {
    this.action = action;
  }

  static List<Operation> of(Action action) {
    Operations operations = new Operations(action);
    if (action.type() instanceof ClusterAction type) {
      return operations.of(type);
    }
    if (action.type() instanceof FileAction type) {
      return operations.of(type);
    }
    if (action.type() instanceof SpaceAction type) {
      return operations.of(type);
    }
    return action.type() == Note.USE_LAST_RELEASE ? operations.own(START) : List.of();
  }

  /**
   * The nodes that an action stops or restarts; empty if there are none, or if it stops the whole
   * cluster.
   */
  static Optional<Nodes> stoppedBy(Action action) {
    if (action.type() == SpaceAction.RESUME_UPLOADS) {
      return Optional.of(Nodes.of(List.of())); // whichever broker leads by then
    }
    if (RESTARTING.contains(action.type())) {
      return Optional.of(nodesOf(action));
    }
    return of(action).stream()
        .filter(each -> each.type() == STOP)
        .map(Operation::nodes)
        .filter(nodes -> !nodes.equals(Nodes.ALL))
        .findFirst();
  }

  /**
   * The brokers that some actions start; empty if one of them leaves the choice to the operator.
   */
  static List<Broker> startedBy(List<Action> starts) {
    List<List<Broker>> each = starts.stream().flatMap(Operations::startedBy).toList();
    return each.contains(List.of())
        ? List.of()
        : each.stream().flatMap(List::stream).distinct().toList();
  }

  private static Stream<List<Broker>> startedBy(Action start) {
    if (start.type() == Note.RESTORE_ISR) {
      return Stream.of(
          start.targets().stream()
              .flatMap(target -> target.shortIsrs().stream())
              .flatMap(isr -> isr.awaited().stream())
              .distinct()
              .map(node -> SafeElection.broker(node, start.assessments()))
              .toList());
    }
    List<Operation> named = of(start).stream().filter(Operation::starts).toList();
    return named.isEmpty()
        ? Stream.of(List.of())
        : named.stream().map(each -> each.nodes().brokers());
  }

  private List<Operation> of(ClusterAction type) {
    return switch (type) {
      case KEEP_STOPPED ->
          action.isForQuorum() ? List.of(KEEP_STOPPED.of(Nodes.ALL)) : own(KEEP_STOPPED);
      case ELECT_COMPLETE_REPLICA -> SafeElection.of(action.assessments()).operations();
      case COPY_LOG_TAILS -> TailCopies.stopsRecipient(action) ? own(STOP) : List.of();
      case START_IN_ORDER -> startInOrder();
      case MOVE_LEADERSHIP -> startFirst();
      case CATCH_UP ->
          action.isOnRunningBroker()
              ? own(WAIT_UNTIL_IN_ISR)
              : own(SIMULATE_START, START, WAIT_UNTIL_IN_ISR);
      case REBUILD_BY_REASSIGNMENT ->
          action.leftStopped().isEmpty()
              ? Stream.concat(
                      startFirst().stream(),
                      own(WAIT_UNTIL_DIRECTORY_DROPPED, WAIT_UNTIL_IN_ISR).stream())
                  .toList()
              : List.of();
      case REBUILD_ON_DISK ->
          own(STOP, SIMULATE_START, WAIT_UNTIL_OUT_OF_ISR_AND_ELR, START, WAIT_UNTIL_IN_ISR);
      case START_BROKER -> own(SIMULATE_START, START, WAIT_UNTIL_IN_ISR);
      case CHOOSE_REPLICA -> rebuildOutdated();
      case REPLACE_VOTER -> List.of(START.of(Nodes.ALL), WAIT_UNTIL_OBSERVER.of(own()));
      default -> stopIfRequired();
    };
  }

  private List<Operation> of(FileAction type) {
    return switch (type) {
      case RESTORE_QUORUM -> List.of(STOP.of(Nodes.ALL), START_WHEN_SAFE.of(Nodes.ALL));
      case RESET_CLEANER_CHECKPOINT ->
          action.phase() == Phase.REPAIR_FILES
              ? own(STOP)
              : own(STOP, SIMULATE_START, START, WAIT_UNTIL_IN_ISR);
      case RECREATE_TOPICS ->
          action.directories().keptByStart().isEmpty() ? List.of() : own(SIMULATE_START, START);
      default -> stopIfRequired();
    };
  }

  private List<Operation> of(SpaceAction type) {
    return switch (type) {
      case MAKE_ROOM, RESTART_FOR_RETENTION, RAISE_RECORD_LIMIT ->
          own(STOP, SIMULATE_START, START_WHEN_SAFE);
      case SPEED_UP_CLEANER ->
          Relief.throttleFor(action.targets()).isPresent()
              ? own(STOP, SIMULATE_START, START_WHEN_SAFE)
              : List.of();
      case ENLARGE_VOLUME -> own(SIMULATE_START, START_WHEN_SAFE);
      case CHECK_UNSERVED_RECORDS ->
          own(action.phase() == Phase.KEEP_STOPPED ? KEEP_STOPPED : SIMULATE_START);
      default -> stopIfRequired();
    };
  }

  private List<Operation> startFirst() {
    return action.started().isEmpty()
        ? List.of()
        : List.of(START_WHEN_SAFE.of(Nodes.of(action.started())));
  }

  private List<Operation> stopIfRequired() {
    return action.preconditions().contains(Precondition.BROKER_STOPPED) ? own(STOP) : List.of();
  }

  private List<Operation> rebuildOutdated() {
    Nodes outdated =
        Nodes.of(
            action.targets().stream()
                .flatMap(target -> target.outdated().stream())
                .distinct()
                .toList());
    return outdated.brokers().isEmpty()
        ? List.of()
        : List.of(WAIT_UNTIL_DIRECTORY_DROPPED.of(outdated), WAIT_UNTIL_IN_ISR.of(outdated));
  }

  private List<Operation> startInOrder() {
    Nodes order = Nodes.of(StartOrder.advised(action.assessments()));
    return List.of(SIMULATE_START.of(order), START_IN_ORDER.of(order));
  }

  private List<Operation> own(Operation.Type... types) {
    return Stream.of(types).map(type -> type.of(own())).toList();
  }

  private Nodes own() {
    return nodesOf(action);
  }

  static Nodes nodesOf(Action action) {
    return action.broker() == null ? Nodes.REPLICAS : Nodes.of(action.broker());
  }
}
