package org.logdiff.analysis.advice.plan;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stop of a producer aborts its transaction in all partitions. So no plan stops a producer for
 * the sake of one partition if that may hide committed records in another.
 */
final class SharedProducers {
  private SharedProducers() {}

  /**
   * @param actions each for one partition
   */
  static List<Action> keptRunningIn(List<Action> actions) {
    Set<Long> committed = producersOf(actions, SharedProducers::needsCommit);
    Set<Long> perhapsCommitted =
        producersOf(
            actions,
            action ->
                needsCommit(action)
                    || action.type() == Note.DECIDE_BEFORE_COORDINATOR
                    || action.has(Provision.KEEP_PRODUCER_RUNNING));
    return actions.stream()
        .flatMap(action -> sparing(perhapsCommitted, Note.STOP_PRODUCER, action))
        // That step asks for the unknown outcomes itself.
        .flatMap(action -> sparing(committed, Note.DECIDE_BEFORE_COORDINATOR, action))
        .toList();
  }

  private static boolean needsCommit(Action action) {
    return action.type() == Note.COMMIT_LATER_TRANSACTION
        || action.type() == Note.COMMIT_BEFORE_COORDINATOR
        || (action.type() == Note.KEEP_COMMITTED_TRANSACTION
            && action
                .targets()
                .get(0)
                .details()
                .anyMatch(
                    each -> each.open().mayBeginEarlier() || each.open().joinsLaterTransaction()));
  }

  private static Set<Long> producersOf(List<Action> actions, Predicate<Action> which) {
    return actions.stream()
        .filter(which)
        .flatMap(action -> action.targets().get(0).startOffsetsByProducer().keySet().stream())
        .collect(Collectors.toSet());
  }

  private static Stream<Action> sparing(Set<Long> producerIds, Note stop, Action action) {
    return action.type() == stop && !producerIds.isEmpty()
        ? Stream.concat(
            partOf(action, Note.KEEP_SHARED_PRODUCER, producerIds::contains),
            partOf(action, stop, Predicate.not(producerIds::contains)))
        : Stream.of(action);
  }

  private static Stream<Action> partOf(Action stop, Note type, Predicate<Long> producerIds) {
    return Stream.of(stop.targets().get(0).ofProducers(producerIds))
        .filter(target -> !target.startOffsets().isEmpty())
        .map(target -> new Action(type, stop.phase(), stop.broker(), List.of(target)));
  }
}
