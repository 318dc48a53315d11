package org.logdiff.analysis.plan;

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
    Set<Long> needed =
        actions.stream()
            .filter(
                action ->
                    action.type() == Note.COMMIT_LATER_TRANSACTION
                        || action.has(Provision.KEEP_PRODUCER_RUNNING))
            .flatMap(action -> action.targets().get(0).startOffsetsByProducer().keySet().stream())
            .collect(Collectors.toSet());
    return actions.stream()
        .flatMap(
            action ->
                action.type() == Note.STOP_PRODUCER && !needed.isEmpty()
                    ? Stream.concat(
                        partOf(action, Note.KEEP_SHARED_PRODUCER, needed::contains),
                        partOf(action, Note.STOP_PRODUCER, Predicate.not(needed::contains)))
                    : Stream.of(action))
        .toList();
  }

  private static Stream<Action> partOf(Action stop, Note type, Predicate<Long> producerIds) {
    return Stream.of(stop.targets().get(0).ofProducers(producerIds))
        .filter(target -> !target.startOffsets().isEmpty())
        .map(target -> new Action(type, stop.phase(), stop.broker(), List.of(target)));
  }
}
