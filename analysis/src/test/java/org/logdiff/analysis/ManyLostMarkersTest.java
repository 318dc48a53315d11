package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.assess.MarkerKeyCount;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;

/** Many producers have a transaction open when broker 2 goes down. */
class ManyLostMarkersTest {
  private static final int PRODUCERS = 40;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void theKeysOfAnySetOfMarkersAreCountedOnce(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<List<String>> keys =
        Stream.generate(() -> random.ints(6, 0, 150).mapToObj(key -> "k" + key).toList())
            .limit(PRODUCERS)
            .toList();
    List<Finding> markers =
        ComparedHistory.report(
                each(producer -> "begin " + String.join(" ", keys.get(producer)))
                    + "away 2 | "
                    + each(any -> "abort")
                    + "x | clean 1 3 | back 2")
            .findings()
            .stream()
            .sorted(Comparator.comparing(Finding::producerId))
            .toList();
    assertEquals(PRODUCERS, markers.size());
    for (int count = 1; count <= PRODUCERS; count++) {
      List<Integer> some = random.ints(0, PRODUCERS).distinct().limit(count).boxed().toList();
      LossDetail.Keys counted = MarkerKeyCount.of(some.stream().map(markers::get).toList());
      assertEquals(
          some.stream().map(keys::get).flatMap(List::stream).distinct().count(), counted.count());
      assertTrue(counted.isCountExact());
    }
  }

  @Test
  void eachLostCommitIsFoundAlthoughOneExplainsAllKeys() {
    List<Finding> findings =
        afterLostCommits("").compare(Knowledge.METADATA).partitions().get(0).findings();
    assertEquals(
        Collections.nCopies(PRODUCERS, FindingKind.LOST_COMMIT_MARKER),
        findings.stream().map(Finding::kind).toList());
    assertEquals(PRODUCERS, findings.stream().map(Finding::producerId).distinct().count());
    assertEquals(PRODUCERS, MarkerKeyCount.of(findings).count());
  }

  @Test
  void withoutTheOutcomesNoOneTransactionIsBlamedForAllKeys() {
    List<Finding> findings =
        afterLostCommits("coordinator elsewhere | ")
            .compare(Knowledge.METADATA)
            .partitions()
            .get(0)
            .findings();
    assertEquals(
        List.of(true),
        findings.stream().map(each -> each.detail().marker().doKeysFitOthers()).toList());
  }

  /** Broker 2 takes each transaction for aborted, and its cleaner removes the tombstone in it. */
  private static RealLife afterLostCommits(String setting) {
    String values =
        IntStream.range(0, PRODUCERS).mapToObj(key -> "k" + key).collect(Collectors.joining(" "));
    return new RealLife(
        History.history(
            "brokers 4 | "
                + setting
                + values
                + " | "
                + each(producer -> "begin k" + producer + "=-")
                + "away 2 | "
                + each(any -> "commit")
                + "x | clean 1 3 | back 2 | "
                + each(any -> "begin y abort")
                + "z | roll | fullpass"),
        0);
  }

  private static String each(IntFunction<String> steps) {
    return IntStream.range(0, PRODUCERS)
        .mapToObj(producer -> "p" + producer + ": " + steps.apply(producer) + " | ")
        .collect(Collectors.joining());
  }
}
