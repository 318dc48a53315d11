package org.logdiff.analysis.diagnosis.transaction.survey;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.logdiff.analysis.diagnosis.transaction.survey.WrittenBroker.PRODUCER;
import static org.logdiff.format.internal.TransactionStatus.EMPTY;
import static org.logdiff.format.internal.TransactionStatus.ONGOING;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/**
 * A veto only withdraws an outcome. Each history is judged without a second witness, and with one
 * that speaks for a rival. The coordinator's log is whole, so that witness has nothing else to add.
 * More histories: {@code -Dlogdiff.vetoes=N}.
 */
class VetoLawTest {
  private static final int COUNT = Integer.getInteger("logdiff.vetoes", 40);
  private static final double EVENT_TIME = -500_000;
  private static final Set<ActionType> MARKERS =
      Set.of(ClusterAction.ABORT_TRANSACTION, ClusterAction.COMMIT_TRANSACTION);

  @TempDir Path temporary;

  private enum Witness {
    NONE,
    TIMESTAMPS,
    OTHER_PARTITION
  }

  /**
   * @param claims the replicas that are blamed, the markers that are said to be lost, and the
   *     planned repairs
   */
  private record Answer(Set<String> claims, boolean plansMarker, boolean showsVeto) {}

  @Test
  @Tag(Effort.SLOW)
  void aVetoNeverAddsBlameAndNeverPlansAMarker() throws IOException {
    List<String> problems = new ArrayList<>();
    Set<Witness> stoppingMarkers = EnumSet.noneOf(Witness.class);
    for (long seed = 0; seed < COUNT; seed++) {
      Answer without = answer(seed, Witness.NONE);
      Witness witness = seed % 2 == 0 ? Witness.TIMESTAMPS : Witness.OTHER_PARTITION;
      Answer with = answer(seed, witness);
      if (!without.claims().containsAll(with.claims())
          || (with.showsVeto() && with.plansMarker())) {
        problems.add("%nseed %d: %s became %s".formatted(seed, without, with));
      }
      if (without.plansMarker() && !with.plansMarker()) {
        stoppingMarkers.add(witness);
      }
    }
    assertEquals(List.of(), problems);
    assertEquals(EnumSet.of(Witness.TIMESTAMPS, Witness.OTHER_PARTITION), stoppingMarkers);
  }

  /** The rival ends after 12 seconds, and the transaction that loses its marker after 100. */
  private static WrittenBroker draw(SplittableRandom random, Witness witness) {
    boolean isCommit = random.nextBoolean();
    WrittenBroker other = new WrittenBroker().goesOn(1);
    if (witness == Witness.OTHER_PARTITION) {
      other.data(0, EVENT_TIME).marker(PRODUCER, 0, 100.1, !isCommit);
    }
    WrittenBroker broker =
        new WrittenBroker()
            .beside(other)
            .entry(EMPTY, 0, 0)
            .entry(ONGOING, 0, 10)
            .data(0, 10.5)
            .decided(!isCommit, 0, 12)
            .marker(PRODUCER, 0, 12.1, !isCommit)
            .entry(ONGOING, 0, 20)
            .data(0, witness == Witness.TIMESTAMPS ? 10.6 : EVENT_TIME)
            .decided(isCommit, 0, 100);
    boolean isEnded = random.nextInt(3) > 0;
    int placeOfGap = random.nextInt(isEnded ? 3 : 6);
    if (placeOfGap == 0) {
      broker.gap();
    }
    switch (random.nextInt(5)) {
      case 0 -> broker.newLeader();
      case 1 -> broker.outage();
      case 2 -> broker.outage(30, 200);
      case 3 -> broker.outage(99.9, 200);
      default -> broker.outage(110, 200);
    }
    if (placeOfGap == 1) {
      broker.gap();
    }
    if (isEnded) {
      goOn(broker, random);
    }
    return broker.goesOn(300).coordinatorGoesOn(400);
  }

  /** The producer, or a new instance of it, ends another transaction, which may be empty. */
  private static void goOn(WrittenBroker broker, SplittableRandom random) {
    int epoch = random.nextInt(2);
    boolean isCommit = random.nextBoolean();
    if (epoch > 0) {
      broker.entry(EMPTY, epoch, 205);
    }
    broker.entry(ONGOING, epoch, 210);
    if (isCommit || random.nextBoolean()) {
      broker.data(epoch, 211);
    }
    broker.decided(isCommit, epoch, 220).marker(PRODUCER, epoch, 220.1, isCommit);
  }

  private Answer answer(long seed, Witness witness) throws IOException {
    WrittenBroker broker = draw(new SplittableRandom(seed), witness);
    Path folder = temporary.resolve(seed + "-" + witness);
    Path first = broker.writeTo(folder, 1);
    Path second = broker.writeTo(folder, 2);
    ComparisonReport report =
        Comparison.run(
            ComparisonRequest.builder().broker(first).broker(second).partition("foo-0").build(),
            Progress.NONE);
    CheckReport check =
        Checkup.run(CheckRequest.builder().broker(first).partition("foo-0").build(), Progress.NONE);
    List<ActionType> steps =
        Stream.of(
                Comparison.resultOf(EvidenceView.shared(), report).plan(),
                Checkup.resultOf(EvidenceView.shared(), check).plan())
            .flatMap(plan -> plan.actions().stream())
            .map(Action::type)
            .toList();
    Set<String> claims = new TreeSet<>();
    claimsOf(report.partitions().get(0).findings()).forEach(claims::add);
    claimsOf(check.partitions().get(0).findings()).forEach(claims::add);
    steps.stream()
        .filter(each -> MARKERS.contains(each) || each.phase() == Phase.REBUILD)
        .forEach(each -> claims.add(each.toString()));
    return new Answer(
        claims,
        !Collections.disjoint(steps, MARKERS),
        report.toString().contains("other evidence contradicts")
            || report.toString().contains("The evidence disagrees"));
  }

  private static Stream<String> claimsOf(List<Finding> findings) {
    return findings.stream()
        .filter(each ->
            each.severity() == Severity.ERROR || each.kind() == FindingKind.HARMLESS_MARKER_LOSS)
        .flatMap(VetoLawTest::claimsOf);
  }

  /** Times may still rank the two outcomes, so a marker's type is a claim only if it is proven. */
  private static Stream<String> claimsOf(Finding finding) {
    if (finding.replica() == null) {
      return Stream.of("all lack a marker");
    }
    String blame = finding.replica() + " is wrong at " + finding.offset();
    return finding.detail().marker().isOutcomeOnlyLikely()
        ? Stream.of(blame)
        : Stream.of(blame, blame + ": " + finding.kind().id());
  }
}
