package org.logdiff.analysis.command.start;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.assess.Election;

class MarkerSafeOrderTest {
  private static Election waitingFor(int minIsr, Integer... eligible) {
    return new Election(
        new Election.Rules(List.of(1, 2, 3), true, minIsr, minIsr, false),
        Election.NOBODY,
        Set.of(),
        Set.of(eligible),
        eligible[0],
        Set.of(),
        Election.Way.FROM_ISR_OR_ELR);
  }

  private static Optional<List<Integer>> order(Election coordinator, boolean isDecided) {
    return MarkerSafeOrder.of(
        Stream.of(2, 3)
            .map(leader ->
                new MarkerSafeOrder.Open(waitingFor(1, leader), List.of(coordinator), isDecided))
            .toList(),
        node -> true);
  }

  @Test
  void theCoordinatorsBrokerComesLast() {
    assertEquals(Optional.of(List.of(3, 2)), order(waitingFor(1, 2), false));
  }

  @Test
  void everyOrderIsSafeIfTheCoordinatorWaitsForThePartitionsLeader() {
    assertEquals(
        List.of(true, false),
        Stream.of(2, 3)
            .map(coordinator ->
                new MarkerSafeOrder.Open(
                        waitingFor(1, 3), List.of(waitingFor(1, coordinator)), false)
                    .mayLoseMarkerInSomeOrder(node -> true))
            .toList());
  }

  /** All brokers have crashed at once, and the metadata log still shows different leaders. */
  @Test
  void theControllerFencesInOneOrderForAllPartitions() {
    assertEquals(
        List.of(false, true),
        Stream.of(crashed(2, 1, 3), crashed(2, 1))
            .map(coordinator ->
                crashed(1, 2, 3).withTransaction(List.of(coordinator), false).stream()
                    .anyMatch(open -> open.mayLoseMarkerInSomeOrder(node -> false)))
            .toList());
  }

  private static FencingOrders crashed(Integer... isr) {
    return FencingOrders.of(
        new Election(
            new Election.Rules(List.of(isr), true, 1, 1, false),
            isr[0],
            Set.of(isr),
            Set.of(),
            Election.NOBODY,
            Set.of(isr),
            Election.Way.FROM_ISR_OR_ELR),
        any -> true);
  }

  @Test
  void noOrderHelpsIfEachLeaderBringsBackTheCoordinator() {
    assertEquals(Optional.empty(), order(waitingFor(1, 2, 3), false));
  }

  @Test
  void aCoordinatorBelowItsMinimumIsrSendsOnlyMarkersThatAreDecided() {
    assertEquals(Optional.of(List.of(2, 3)), order(waitingFor(2, 2, 3), false));
    assertEquals(Optional.empty(), order(waitingFor(2, 2, 3), true));
  }
}
