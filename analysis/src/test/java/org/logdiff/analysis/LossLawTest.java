package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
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
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.words.Remedies;
import org.logdiff.analysis.diagnosis.assess.Aliases;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.ListedFindings;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.evidence.bulk.MemoryScratch;
import org.logdiff.analysis.model.Event;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.Write;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.Bytes;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import org.logdiff.samples.generate.GenerateReplicas;

/**
 * A diagnosis that asks about a few keys of each loss gives the findings, the fingerprints and the
 * plan of one that asks about each key. {@code -Dlogdiff.histories} runs more lives.
 */
class LossLawTest {
  private static final LossOptions BY_KEY =
      new LossOptions(
          MemoryScratch::new, true, List.of(), Integer.MAX_VALUE, false, false, Set.of());
  private static final LossOptions BY_LOSS =
      new LossOptions(MemoryScratch::new, true, List.of(), 0, false, false, Set.of());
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
        .forEach(seed ->
            lives.add(() -> {
              List<ComparisonReport> reports =
                  withManyKeys(seed).compare(KNOWLEDGE.get((int) (seed % KNOWLEDGE.size())), WAYS);
              withFurtherKeys.addAndGet(
                  reports.get(2).partitions().stream()
                          .anyMatch(
                              each -> FurtherKeys.count(each.findings()) > each.findings().size())
                      ? 1
                      : 0);
              assertSameAnswer(reports, "seed " + seed);
            }));
    Assertions.assertAll(lives);
    assertTrue(
        withFurtherKeys.get() >= lives.size() / 10, withFurtherKeys + " lives had a large loss");
  }

  /**
   * Broker 1 misses the ABORT of some tombstones, and compacts those keys away. The other keys are
   * written later, and really deleted. Neither the first nor the last record of a key shows which
   * kind it is of. The metadata log begins between the two.
   */
  @Test
  void whereOnlyAMiddleRecordTellsTheKeysApart() {
    for (int seed = 0; seed < Effort.of(4, 40); seed++) {
      Random random = new Random(seed);
      List<String> keys = IntStream.range(0, 300).mapToObj(key -> "k" + key).toList();
      List<String> alive = shuffled(keys, random).subList(0, 3);
      List<String> deleted = keys.stream().filter(key -> !alive.contains(key)).toList();
      String history =
          String.join(
              " | ",
              "brokers 4 | leader 3",
              batch(shuffled(keys, random), "1") + " | away 2 | wait 5000",
              batch(alive, "2"),
              "p1: begin " + batch(alive, "-"),
              "cut 1 | p1: abort | x=1 | clean 3 | back 1 | p1: begin a=1 commit | a=2 | clean",
              "wait 100000 | retention 1000 | p2: begin b=1 commit",
              batch(shuffled(deleted, random), "2"),
              // These leave gaps, so that no bound of the later outage lies between the two kinds.
              "c=1 c=2 d=1 d=2 e=1 e=2 f=1 f=2",
              "cut 3 | " + batch(deleted, "-") + " | y=1 | clean 1 | back 3 | clean",
              "p3: begin " + batch(shuffled(keys, random), "3") + " abort");
      RealLife life = new RealLife(History.history(history), seed);
      life.trimMetadataAt(
          life.witnessed().absences().stream()
                  .filter(away -> away.nodeId() == 1)
                  .findFirst()
                  .orElseThrow()
                  .untilMs()
                  .orElseThrow()
              + 50_000);
      List<LossOptions> ways = new ArrayList<>(WAYS);
      ways.add(BY_LOSS.storingFindings(false).checkingEachKey(true));
      List<ComparisonReport> reports = life.compare(Knowledge.NO_METADATA, ways);
      for (ComparisonReport report : reports) {
        assertEquals(
            deleted.stream().map(Bytes::ofUtf8).collect(Collectors.toSet()),
            deletedKeys(report.partitions().get(0)),
            "seed " + seed);
      }
      assertSameAnswer(reports, "seed " + seed);
      assertEquals(
          List.of(true, false, false, true),
          reports.stream()
              .map(report -> DiagnosisAlone.of(report.partitions().get(0)))
              .map(Assessment::deletedKeys)
              .map(findings -> findings.stream().allMatch(FurtherKeys::isEachChecked))
              .toList());
    }
  }

  private static <T> List<T> shuffled(List<T> list, Random random) {
    List<T> copy = new ArrayList<>(list);
    Collections.shuffle(copy, random);
    return copy;
  }

  private static String batch(List<String> keys, String value) {
    return keys.stream().map(key -> key + "=" + value).collect(Collectors.joining(" ", "[", "]"));
  }

  private static Set<Bytes> deletedKeys(PartitionReport report) {
    return Set.copyOf(FurtherKeys.keys(DiagnosisAlone.of(report).deletedKeys()));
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
            .mapToObj(seed ->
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
        .map(sample ->
            DynamicTest.dynamicTest(
                sample.name(), () -> assertSameAnswer(compare(sample.brokers()), sample.name())));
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
  @Tag(Effort.LONG)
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
        .map(way ->
            Comparison.result(
                    EvidenceView.shared().newRun(), request.build().withLosses(way), Progress.NONE)
                .report())
        .toList();
  }

  private static RealLife withManyKeys(long seed) {
    RealLife life = RealLife.of(seed);
    Random random = new Random(seed);
    List<Event> events = new ArrayList<>();
    for (Event event : life.history().events()) {
      if (event instanceof Event.Append append) {
        events.addAll(copies(append, random));
      } else {
        events.add(event);
      }
    }
    try {
      return new RealLife(
          new History(life.history().config(), life.history().replicas(), events), seed);
    } catch (IllegalArgumentException | IllegalStateException e) {
      return life; // an event names an offset or a segment that is elsewhere now
    }
  }

  /**
   * In two batches, and in another order each time, so that one record of a copy says nothing about
   * the offsets of its others. Some copies lack most writes, and some a few. So the copies of a key
   * have several histories, and their records of one kind lie in distant parts of the log.
   */
  private static List<Event> copies(Event.Append append, Random random) {
    List<Write> writes =
        shuffled(IntStream.range(0, COPIES).boxed().toList(), random).stream()
            .filter(copy -> copy % 9 > 1 || random.nextInt(4) <= 2 * (copy % 9))
            .flatMap(copy ->
                append.writes().stream()
                    .map(write ->
                        new Write(
                            write.key() == null ? null : write.key() + "x" + copy, write.value())))
            .toList();
    int middle = random.nextInt(1, writes.size());
    return Stream.of(writes.subList(0, middle), writes.subList(middle, writes.size()))
        .<Event>map(some -> new Event.Append(append.producer(), some, append.codec()))
        .toList();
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
            .map(group ->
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
            .map(step ->
                Stream.concat(step.actions().stream(), step.alternatives().stream())
                    .map(action -> action.type() + " " + action.broker())
                    .toList())
            .toList(),
        deletedKeys(report));
  }

  /** A finding about a marker quotes some of its keys, and those may be other ones. */
  private static List<Object> findings(PartitionReport report) {
    Remedies remedies = new Remedies(List.of(Planned.of(report).result()));
    return ListedFindings.<Object>allOf(
        report.findings(),
        (each, example) ->
            each.key() != null
                ? List.of(each, remedies.of(example))
                : Arrays.asList(
                    each.fingerprint(),
                    each.confidence(),
                    each.summary(),
                    each.offset(),
                    each.candidateOffsets(),
                    each.timeline(),
                    remedies.of(example),
                    each.detail().facts()));
  }
}
