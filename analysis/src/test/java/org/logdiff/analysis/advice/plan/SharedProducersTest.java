package org.logdiff.analysis.advice.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.StatedPartition;

/** No producer is stopped for one partition while its records in another may be committed. */
class SharedProducersTest {
  private static final List<String> ONLY_8_IS_STOPPED =
      List.of("keep-shared-producer [7]", "stop-producer [8]");

  private static final Map<String, Consumer<FindingDetail.Draft>> FACTS =
      Map.of(
          "COMMITTED",
          it -> it.open.isCommitted = true,
          "MAY_BE_COMMITTED",
          it -> it.open.mayBeCommitted = true,
          "ABANDONED",
          it -> it.open.isAbandoned = true,
          "JOINS_LATER_TRANSACTION",
          it -> it.open.joinsLaterTransaction = true,
          "MAY_BEGIN_EARLIER",
          it -> it.open.mayBeginEarlier = true);

  /** Producers 7 and 8 are to be stopped for foo-0, and producer 7 has another step in bar-0. */
  @ParameterizedTest
  @CsvSource({
    "COMMIT_LATER_TRANSACTION, COMMITTED, true, true",
    "COMMIT_BEFORE_COORDINATOR, COMMITTED, true, true",
    "KEEP_COMMITTED_TRANSACTION, JOINS_LATER_TRANSACTION, true, true",
    "KEEP_COMMITTED_TRANSACTION, MAY_BEGIN_EARLIER, true, true",
    "KEEP_COMMITTED_TRANSACTION, ABANDONED, false, false",
    "DECIDE_BEFORE_COORDINATOR, MAY_BE_COMMITTED, true, false",
    "FIND_OUTCOME, JOINS_LATER_TRANSACTION, true, false",
    "FIND_OUTCOME, MAY_BEGIN_EARLIER, true, false",
    "FIND_OUTCOME, ABANDONED, false, false",
    "STOP_PRODUCER, JOINS_LATER_TRANSACTION, false, false"
  })
  void theOtherPartitionDecides(
      Note step, String fact, boolean forbidsStop, boolean forbidsChoice) {
    Action other = action(step, open("bar-0", FindingDetail.of(FACTS.get(fact)), 7));
    assertEquals(
        forbidsStop ? ONLY_8_IS_STOPPED : List.of("stop-producer [7, 8]"),
        beside(other, Note.STOP_PRODUCER, 7, 8));
    assertEquals(
        forbidsChoice
            ? List.of("keep-shared-producer [7]", "decide-before-coordinator [8]")
            : List.of("decide-before-coordinator [7, 8]"),
        beside(other, Note.DECIDE_BEFORE_COORDINATOR, 7, 8));
  }

  @Test
  void noStepIsLeftWithoutAProducer() {
    Action other = action(Note.COMMIT_LATER_TRANSACTION, open("bar-0", joined(), 7));
    assertEquals(List.of("keep-shared-producer [7]"), beside(other, Note.STOP_PRODUCER, 7));
    assertEquals(List.of("stop-producer [8]"), beside(other, Note.STOP_PRODUCER, 8));
  }

  @ParameterizedTest
  @CsvSource({"COMMITTED", "MAY_BE_COMMITTED"})
  void thePlanOfBothPartitionsKeepsTheProducerRunning(String outcome) {
    Plan plan =
        Planner.of(
            List.of(
                Planner.resultOf(open("foo-0", joined(), 7, 8)),
                Planner.resultOf(open("bar-0", joined().with(FACTS.get(outcome)), 7))));
    assertEquals(
        ONLY_8_IS_STOPPED,
        inFoo(plan.actions()).stream().filter(each -> each.contains("producer")).toList());
  }

  private static FindingDetail joined() {
    return FindingDetail.of(it -> {
      it.open.wasOutcomeSought = true;
      it.open.joinsLaterTransaction = true;
    });
  }

  private static List<String> beside(Action other, Note step, long... producerIds) {
    Action own = action(step, open("foo-0", joined(), producerIds));
    return inFoo(SharedProducers.keptRunningIn(List.of(own, other)));
  }

  private static List<String> inFoo(List<Action> actions) {
    return actions.stream()
        .flatMap(action ->
            action.targets().stream()
                .filter(target -> target.partition().equals("foo-0"))
                .map(target -> new TreeSet<>(target.startOffsetsByProducer().keySet()))
                .map(producers -> action.type().id() + " " + producers))
        .toList();
  }

  private static PartitionFacts open(String partition, FindingDetail detail, long... producerIds) {
    return new StatedPartition()
        .named(partition)
        .assess()
        .facts()
        .withOpen(
            LongStream.of(producerIds)
                .mapToObj(id -> new PartitionFacts.OpenTransaction(id, 10 + id, detail))
                .toList());
  }

  private static Action action(Note step, PartitionFacts facts) {
    PartitionActions actions = new PartitionActions(Assessment.of(facts));
    facts
        .command()
        .open()
        .forEach(each -> actions.add(step, null, List.of()).at(each.firstOffset()));
    return actions.toList().get(0);
  }
}
