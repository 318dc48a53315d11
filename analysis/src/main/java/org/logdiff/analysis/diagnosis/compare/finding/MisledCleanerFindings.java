package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Assumption;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.MissedEnd;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;

/**
 * Findings that a replica missed an ABORT of which nothing is left on it, and that its own cleaner
 * then removed true values for aborted records (docs/internals/semantics.md, 5.1, row "superseded
 * by aborted data").
 *
 * <p>If no replica has the aborted record, nothing ties it to one transaction. The finding then
 * gives every producer and every offset that fits.
 */
public final class MisledCleanerFindings {
  private static final int CANDIDATES = 1000;
  private static final int KEYS_LISTED = 10;
  private static final int PLACES_DRAWN = 4;
  private static final int PRODUCERS_LISTED = 3;

  private final PartitionContext context;
  private final PartitionTransactions transactions;

  MisledCleanerFindings(PartitionContext context, PartitionTransactions transactions) {
    this.context = context;
    this.transactions = transactions;
  }

  /**
   * What a missed ABORT has cost a replica.
   *
   * @param abort the likeliest. If no replica has its record of the key any more, nothing ties it
   *     to the key, and the finding names every ABORT that fits
   */
  Finding finding(List<ValueFindings.Case> cases, MissedEnd abort) throws IOException {
    Map<Long, Difference> lost = new LinkedHashMap<>();
    cases.forEach(each -> lost.putIfAbsent(each.difference().offset(), each.difference()));
    Difference first = cases.get(0).difference();
    Replica replica = context.replicas().get(abort.replica());
    List<MissedEnd> aborts =
        abort.isRecordGone()
            ? first.key().everyMissedAbort(abort.replica(), first.offset())
            : List.of(abort);
    List<Long> producers = aborts.stream().map(MissedEnd::producerId).distinct().sorted().toList();
    CandidateOffsets places =
        aborts.isEmpty()
            ? new CandidateOffsets(
                List.of(new OffsetRange(first.offset() + 1, replica.logEndOffset() - 1)), true)
            : places(aborts, first.offset());
    Exhibits exhibits = new Exhibits();
    Pictures picture = new Pictures(context);
    List<Effect> effects = new ArrayList<>();
    for (Difference value : lost.values().stream().limit(KEYS_LISTED).toList()) {
      exhibits.batch(
          context.replicas().get(value.holder()), value.offset(), "the record that is lost");
      exhibits.absence(replica, value.offset(), "has no such record; its next batch is here");
      effects.addAll(new KeyView(value.key(), context, transactions).effects());
      picture.record(
          value.offset(), value.key().history.at(value.offset()).mask(), "value of a key", false);
    }
    places.ranges().stream()
        .limit(PLACES_DRAWN)
        .forEach(place -> picture.range(place, 0, "possible offset of lost ABORT", true));
    FindingDetail detail =
        LostTransactions.withoutRecords(
            LossDetail.among(places)
                .with(
                    new LossDetail.RemovedValues(
                        lost.keySet().stream().sorted().toList(),
                        lost.size() >= ValueFindings.Case.keysOf(cases))),
            lost.values(),
            ValueFindings.Case.keysOf(cases));
    return new FindingBuilder(
            FindingKind.LOST_ABORT_MARKER,
            context.fingerprint(FindingKind.LOST_ABORT_MARKER, replica, first.offset()),
            replica.name(),
            replica.name()
                + " missed an ABORT marker"
                + ofProducers(producers, abort.isRecordGone() ? ", most likely" : "")
                + ", and its cleaner has since removed committed records in favour of aborted ones")
        .aliases(context.aliases(FindingKind.LOST_ABORT_MARKER, replica, first.offset()))
        .confidence(Confidence.INFERRED)
        .among(places.only().isPresent() ? places.only().getAsLong() : null, places.ranges())
        .producerId(producers.size() == 1 ? producers.get(0) : null)
        .reasoning(steps(cases.get(0), replica.name(), producers, ValueFindings.Case.keysOf(cases)))
        .assumptions(assumptions(abort))
        .effects(effects)
        .exhibits(exhibits.toList())
        .event(LifeEvent.MISLED_CLEANER)
        .detail(
            abort.isRecordGone() ? detail.assuming(Assumption.PRODUCER_HAS_LATER_MARKER) : detail)
        .records(lost.keySet().stream().map(at -> new OffsetRange(at, at)).toList())
        .picture(picture.toPicture())
        .build();
  }

  private static List<String> assumptions(MissedEnd abort) {
    List<String> assumptions = new ArrayList<>(KeyFindings.CLEANER_ASSUMPTIONS);
    if (abort.isRecordGone()) {
      assumptions.add(
          "some replica still has a later marker of the producer whose ABORT was missed");
    }
    return assumptions;
  }

  private static String ofProducers(List<Long> producers, String doubt) {
    return producers.isEmpty() || producers.size() > PRODUCERS_LISTED
        ? ""
        : doubt + " of producer " + Words.or(producers.stream().map(String::valueOf).toList());
  }

  private List<Step> steps(ValueFindings.Case first, String loser, List<Long> producers, int keys) {
    Difference value = first.difference();

    return List.of(
        new Step(
            Confidence.OBSERVED,
            context.name(value.holder())
                + " has a value at "
                + value.offset()
                + "; "
                + loser
                + " covers that offset and has no later record of the key",
            null),
        LostValueFindings.reasons(context, first).get(0),
        new Step(
            Confidence.INFERRED,
            loser
                + " was out of the ISR and missed an ABORT"
                + ofProducers(producers, "")
                + "; a later COMMIT ended the transaction there instead, and its own cleaner let"
                + " aborted records supersede "
                + (keys == 1 ? "the value" : "the values of " + keys + " keys"),
            "5.1 c'"));
  }

  private CandidateOffsets places(List<MissedEnd> aborts, long value) {
    List<CandidateOffsets> ofEach = aborts.stream().map(abort -> places(abort, value)).toList();
    return new CandidateOffsets(
        OffsetRanges.of(ofEach.stream().flatMap(each -> each.ranges().stream()).toList()).toList(),
        ofEach.stream().anyMatch(CandidateOffsets::isCut));
  }

  /** Where the ABORT was: where others have it, or where nobody has a batch above its data. */
  private CandidateOffsets places(MissedEnd abort, long value) {
    if (!abort.isEndGone()) {
      return new CandidateOffsets(List.of(new OffsetRange(abort.before(), abort.before())), false);
    }
    CandidateOffsets gaps =
        transactions
            .ledger()
            .gapsBetween(Math.max(value, abort.after()), abort.before(), CANDIDATES);
    // The aborted record lay below, at the lowest gap or above it.
    return abort.isRecordGone() && !gaps.isEmpty()
        ? gaps.from(gaps.ranges().get(0).first() + 1)
        : gaps;
  }
}
