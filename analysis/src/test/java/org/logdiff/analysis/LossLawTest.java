package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.assess.Aliases;
import org.logdiff.analysis.assess.EachMarker;
import org.logdiff.analysis.assess.FurtherKeys;
import org.logdiff.analysis.assess.ListedFindings;
import org.logdiff.analysis.assess.PartitionFacts;
import org.logdiff.analysis.bulk.LossOptions;
import org.logdiff.analysis.bulk.MemoryScratch;
import org.logdiff.analysis.model.Event;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.Write;
import org.logdiff.analysis.plan.PartitionResult;
import org.logdiff.analysis.plan.Planner;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingGroup;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import org.logdiff.samples.generate.GenerateReplicas;

/**
 * A diagnosis that asks about a few keys of each loss gives the findings, the fingerprints and the
 * plan of one that asks about each key. {@code -Dlogdiff.histories} runs more lives.
 */
class LossLawTest {
  private static final LossOptions BY_KEY =
      new LossOptions(MemoryScratch::new, true, List.of(), Integer.MAX_VALUE, false);
  private static final LossOptions BY_LOSS =
      new LossOptions(MemoryScratch::new, true, List.of(), 0, false);
  private static final List<LossOptions> WAYS =
      List.of(BY_KEY, BY_LOSS, BY_LOSS.storingFindings(false));
  private static final List<Knowledge> KNOWLEDGE =
      List.of(
          Knowledge.METADATA, Knowledge.NO_METADATA, Knowledge.BROKER_LOGS, Knowledge.STATEMENTS);

  /** Each key of a life becomes so many, which is more than a group has samples. */
  private static final int COPIES = 45;

  @Test
  void inLivesWithManyKeys() {
    long first = Long.getLong("logdiff.seed", 0);
    List<Executable> lives = new ArrayList<>();
    AtomicInteger withFurtherKeys = new AtomicInteger();
    LongStream.range(first, first + Integer.getInteger("logdiff.histories", Effort.of(40, 400)))
        .forEach(
            seed ->
                lives.add(
                    () -> {
                      List<ComparisonReport> reports =
                          withManyKeys(seed)
                              .compare(KNOWLEDGE.get((int) (seed % KNOWLEDGE.size())), WAYS);
                      withFurtherKeys.addAndGet(
                          reports.get(2).partitions().stream()
                                  .anyMatch(
                                      each ->
                                          FurtherKeys.count(each.findings())
                                              > each.findings().size())
                              ? 1
                              : 0);
                      assertSameAnswer(reports, "seed " + seed);
                    }));
    Assertions.assertAll(lives);
    assertTrue(
        withFurtherKeys.get() >= lives.size() / 10, withFurtherKeys + " lives had a large loss");
  }

  @Test
  void inLivesWithManyProducers() {
    long first = Long.getLong("logdiff.seed", 0);
    int count = Integer.getInteger("logdiff.histories", Effort.of(12, 120));
    AtomicInteger withFurtherMarkers = new AtomicInteger();
    Assertions.assertAll(
        LongStream.iterate(first, seed -> seed + 1)
            .filter(ManyProducers::losesMarker)
            .limit(count)
            .mapToObj(
                seed ->
                    (Executable)
                        () -> {
                          List<ComparisonReport> results =
                              ManyProducers.in(seed)
                                  .compare(KNOWLEDGE.get((int) (seed % KNOWLEDGE.size())), WAYS);
                          List<Finding> examples = results.get(2).partitions().get(0).findings();
                          withFurtherMarkers.addAndGet(
                              examples.stream().anyMatch(EachMarker::isExample) ? 1 : 0);
                          assertSameAnswer(results, "seed " + seed);
                        }));
    assertTrue(
        withFurtherMarkers.get() >= count / 3, withFurtherMarkers + " lives had many lost markers");
  }

  /** More transactions were open at once than {@code UncontestedCommits} weighs in any case. */
  @ParameterizedTest
  @ValueSource(longs = {41, 2727})
  void withManyOpenTransactionsOfTheOlderProtocol(long seed) {
    assertSameAnswer(
        ManyProducers.in(seed).compare(KNOWLEDGE.get((int) (seed % KNOWLEDGE.size())), WAYS),
        "seed " + seed);
  }

  @TestFactory
  @Tag(Effort.SLOW)
  Stream<DynamicTest> inAllCaptures() {
    return Samples.all().stream()
        .map(
            sample ->
                DynamicTest.dynamicTest(
                    sample.name(),
                    () -> assertSameAnswer(compare(sample.brokers()), sample.name())));
  }

  @ParameterizedTest
  @Tag(Effort.SLOW)
  @ValueSource(
      strings = {
        "outage --records-per-batch 10",
        "outage --records-per-batch 1 --old-protocol --segment-bytes 20k",
        "outage --records-per-batch 1 --replicas 2 --segment-bytes 4k",
        "outage --records-per-batch 2 --old-protocol --producers 7",
        "outage --records-per-batch 1 --old-protocol --producers 3 --replicas 2",
        "lost-aborts --records-per-batch 1 --old-protocol --producers 30",
        "lost-commits --records-per-batch 1 --old-protocol --producers 30",
        "lost-aborts --records-per-batch 10 --producers 3",
        "lost-commits --records-per-batch 10 --producers 3"
      })
  void inGeneratedOutages(String shape, @TempDir Path directory) throws IOException {
    GenerateReplicas.generate(
        GenerateReplicas.options(
            Stream.concat(
                    Stream.of(
                        directory.toString(), "--records", "1500", "--partitions", "1", "--shape"),
                    Stream.of(shape.split(" ")))
                .toArray(String[]::new)));
    List<ComparisonReport> reports = compare(List.of(directory));
    assertEquals(Verdict.INCONSISTENT, reports.get(0).verdict());
    assertSameAnswer(reports, shape);
  }

  private static List<ComparisonReport> compare(List<Path> brokers) {
    ComparisonRequest.Builder request =
        ComparisonRequest.builder().threads(1).memoryBytes(16 << 20);
    brokers.forEach(request::broker);
    return WAYS.stream()
        .map(way -> Comparison.result(request.build().withLosses(way), Progress.NONE).report())
        .toList();
  }

  private static RealLife withManyKeys(long seed) {
    RealLife life = RealLife.of(seed);
    SplittableRandom random = new SplittableRandom(seed);
    List<Event> events =
        life.history().events().stream()
            .flatMap(
                event ->
                    event instanceof Event.Append append
                        ? copies(append, random)
                        : Stream.of(event))
            .toList();
    try {
      return new RealLife(
          new History(life.history().config(), life.history().replicas(), events), seed);
    } catch (IllegalArgumentException | IllegalStateException e) {
      return life; // an event names an offset or a segment that is elsewhere now
    }
  }

  /**
   * In two batches. A few writes are left out, so that the copies of a key have several histories.
   */
  private static Stream<Event> copies(Event.Append append, SplittableRandom random) {
    List<Write> writes =
        IntStream.range(0, COPIES)
            .filter(copy -> copy % 9 != 1 || random.nextBoolean())
            .boxed()
            .flatMap(
                copy ->
                    append.writes().stream()
                        .map(
                            write ->
                                new Write(
                                    write.key() == null ? null : write.key() + "x" + copy,
                                    write.value())))
            .toList();
    int middle = random.nextInt(1, writes.size());
    return Stream.of(writes.subList(0, middle), writes.subList(middle, writes.size()))
        .map(some -> new Event.Append(append.producer(), some, append.codec()));
  }

  private static void assertSameAnswer(List<ComparisonReport> reports, String name) {
    for (int p = 0; p < reports.get(0).partitions().size(); p++) {
      PartitionReport byKey = reports.get(0).partitions().get(p);
      PartitionReport byLoss = reports.get(1).partitions().get(p);
      Assertions.assertIterableEquals(
          judgement(byKey), judgement(reports.get(2).partitions().get(p)), name);
      Assertions.assertIterableEquals(judgement(byKey), judgement(byLoss), name);
      Assertions.assertIterableEquals(findings(byKey), findings(byLoss), name);
    }
  }

  private static List<Object> judgement(PartitionReport report) {
    PartitionResult result = Planner.resultOf(PartitionFacts.of(report));
    return List.of(
        report.verdict(),
        result.assessment().replicas(),
        report.background().premises(),
        FindingGroup.of(report.findings()).stream()
            .map(
                group ->
                    FindingGroup.cause(group.first())
                        + " "
                        + group.count()
                        + " "
                        + group.fingerprint()
                        + " "
                        + Aliases.lasting(group))
            .sorted()
            .toList(),
        report.notExamined().stream()
            .filter(NotExamined::leavesVerdictOpen)
            .map(note -> note.replica() + note.why())
            .collect(Collectors.toSet()),
        result.plan().steps().stream()
            .map(
                step ->
                    Stream.concat(step.actions().stream(), step.alternatives().stream())
                        .map(action -> action.type() + " " + action.broker())
                        .toList())
            .toList(),
        Set.copyOf(FurtherKeys.keys(result.assessment().deletedKeys())));
  }

  /** A finding about a marker quotes some of its keys, and those may be other ones. */
  private static List<Object> findings(PartitionReport report) {
    return ListedFindings.allOf(report.findings()).stream()
        .<Object>map(
            each ->
                each.key() != null
                    ? each
                    : Arrays.asList(
                        each.fingerprint(),
                        each.confidence(),
                        each.summary(),
                        each.offset(),
                        each.candidateOffsets(),
                        each.timeline(),
                        each.remedy(),
                        each.detail().facts()))
        .toList();
  }
}
