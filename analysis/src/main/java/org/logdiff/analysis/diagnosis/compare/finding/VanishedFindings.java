package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.diagnosis.assess.CommonAssumptions;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.MarkerPlace;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.MissedCommit;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.EndMissedByIndex;
import org.logdiff.analysis.diagnosis.transaction.VanishedTransaction;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.index.AbortedTxn;
import org.logdiff.format.privacy.Shown;

/**
 * Findings about COMMITs that were lost although nothing of their transaction is left: the
 * replica's own cleaner has removed it as aborted, and the keys that it deleted are alive there.
 *
 * <p>If a replica has removed several such transactions, nothing shows which of them deleted which
 * key, so a key is counted with the first that fits. Each other one gets a finding if the replica's
 * {@code .txnindex} has it as aborted, and a marker or the coordinator's log shows its COMMIT.
 * Without that proof, the one finding says that other transactions may be the cause.
 */
public final class VanishedFindings {
  private static final int CANDIDATES = 1000;
  private static final int KEYS_LISTED = 10;

  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final int keyCount;
  private final boolean hasRivals;

  /**
   * @param keyCount how many keys the lost COMMIT has brought back; a finding is given some of
   *     them. 0 if they are counted with another lost COMMIT
   * @param hasRivals whether other lost COMMITs explain those keys as well
   */
  VanishedFindings(
      PartitionContext context,
      PartitionTransactions transactions,
      int keyCount,
      boolean hasRivals) {
    this.hasRivals = hasRivals;
    this.keyCount = keyCount;
    this.context = context;
    this.transactions = transactions;
  }

  Finding finding(MissedCommit.WithoutRecords event, List<Difference> keys, List<Reading> readings)
      throws IOException {
    FindingBuilder finding =
        switch (event) {
          case MissedCommit.InIndex(EndMissedByIndex missed) -> finding(missed, keys);
          case MissedCommit.InSnapshot(VanishedTransaction open) -> finding(open, keys);
          case MissedCommit.BetweenIndexes indexes -> finding(indexes, keys);
        };
    if (readings.stream()
        .anyMatch(reading ->
            reading.replica() != null
                || (reading.kind() != FindingKind.LOST_COMMIT_MARKER
                    && reading.kind() != FindingKind.LOST_TOMBSTONE))) {
      finding.confidence(Confidence.INFERRED);
    }
    List<Long> values = keys.stream().map(Difference::offset).distinct().toList();
    return finding
        .event(LifeEvent.MISLED_CLEANER)
        .causes(
            readings.stream()
                .map(reading ->
                    reading.kind() == FindingKind.LOST_TOMBSTONE
                        ? reading.by(LifeEvent.AWAY, values)
                        : reading)
                .toList())
        .build();
  }

  private FindingBuilder finding(MissedCommit.BetweenIndexes indexes, List<Difference> keys)
      throws IOException {
    Replica replica = context.replicas().get(keys.get(0).holder());
    AbortedTxn own = indexes.own().entry();
    long othersFirst = indexes.others().entry().firstOffset();
    String witness = context.name(indexes.other());
    CandidateOffsets places =
        transactions
            .ledger()
            .placesOfCommit(own.producerId(), own.firstOffset(), othersFirst, CANDIDATES);
    Exhibits exhibits =
        new Exhibits().batch(replica, own.lastOffset(), "the ABORT that ends it there instead");
    return lostCommit(
            replica,
            own.producerId(),
            own.firstOffset(),
            own.firstOffset() + ", and its cleaner has removed the transaction since")
        .confidence(Confidence.INFERRED)
        .among(places.only().isPresent() ? places.only().getAsLong() : null, places.ranges())
        .records(own.firstOffset())
        .detail(detail(LossDetail.among(places), keys))
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    "the ABORT at offset "
                        + own.lastOffset()
                        + " ends data from offset "
                        + own.firstOffset()
                        + " on according to "
                        + Shown.fileName(indexes.own().file())
                        + " of "
                        + replica.name()
                        + ", but only from "
                        + othersFirst
                        + " on according to that of "
                        + witness,
                    "section 6"),
                new Step(
                    Confidence.INFERRED,
                    "so there was a marker in between that "
                        + replica.name()
                        + " missed. Older values survive there and are gone elsewhere: it was a COMMIT, and"
                        + " their tombstones were removed as aborted"
                        + rivals(),
                    "law V, section 6")))
        .assumptions(
            List.of(witness + " did not copy the log while the aborted data was half cleaned away"))
        .effects(aliveAgain(replica, keys, exhibits))
        .exhibits(exhibits.toList())
        .timeline(
            new Timeline(context)
                .ofGone("the COMMIT", keys.get(0).holder(), own.firstOffset(), othersFirst - 1));
  }

  /**
   * @param where the end of the summary, from the transaction's offsets on
   */
  private FindingBuilder lostCommit(
      Replica replica, long producerId, long firstOffset, String where) {
    FindingKind kind = FindingKind.LOST_COMMIT_MARKER;
    return new FindingBuilder(
            kind,
            context.fingerprint(kind, replica, firstOffset),
            replica.name(),
            replica.name()
                + " missed the COMMIT marker of producer "
                + producerId
                + "'s transaction at offset "
                + where)
        .aliases(context.aliases(kind, replica, firstOffset))
        .producerId(producerId);
  }

  /** What consumers see of the first keys; their values become exhibits. */
  private List<Effect> aliveAgain(Replica replica, List<Difference> keys, Exhibits exhibits)
      throws IOException {
    List<Effect> seen = new ArrayList<>();
    for (Difference value : keys) {
      if (seen.size() < KEYS_LISTED) {
        exhibits.batch(replica, value.offset(), "a deleted value that has reappeared");
        seen.addAll(new KeyView(value.key(), context, transactions).effects());
      }
    }
    return seen;
  }

  private FindingBuilder finding(EndMissedByIndex missed, List<Difference> keys)
      throws IOException {
    Replica replica = context.replicas().get(missed.replica());
    OffsetRange data = new OffsetRange(missed.firstOffset(), missed.endOffset() - 1);
    List<Step> steps =
        List.of(
            new Step(
                Confidence.OBSERVED,
                "the transaction index of "
                    + replica.name()
                    + " lets the ABORT at "
                    + missed.abortOffset()
                    + " end a transaction of producer "
                    + missed.producerId()
                    + " that begins at "
                    + missed.firstOffset(),
                "section 6"),
            new Step(
                Confidence.OBSERVED,
                "another replica has the COMMIT of that producer at "
                    + missed.endOffset()
                    + ", between the two; "
                    + replica.name()
                    + " covers that offset and lacks it",
                null),
            new Step(
                Confidence.DERIVED,
                "that COMMIT would have ended the transaction before, so "
                    + replica.name()
                    + " never received it; its own cleaner then removed the data as aborted",
                "law A, section 6"),
            new Step(
                Confidence.INFERRED,
                "values below it are alive on "
                    + replica.name()
                    + " and gone elsewhere"
                    + counted()
                    + ": their tombstones went with it, or were missed beside the COMMIT"
                    + rivals(),
                "law V, section 6"));
    Exhibits exhibits = new Exhibits();
    for (Replica other : context.replicas()) {
      exhibits.batch(other, missed.endOffset(), "the COMMIT");
    }
    exhibits.absence(replica, missed.endOffset(), "lacks the COMMIT; its next batch is here");
    List<Effect> effects = aliveAgain(replica, keys, exhibits);
    return lostCommit(
            replica,
            missed.producerId(),
            missed.firstOffset(),
            missed.firstOffset() + " (marker at offset " + missed.endOffset() + ")")
        .confidence(Confidence.DERIVED)
        .at(missed.endOffset())
        .detail(detail(LossDetail.NONE, keys))
        .reasoning(steps)
        .assumptions(KeyFindings.CLEANER_ASSUMPTIONS)
        .effects(effects)
        .exhibits(exhibits.toList())
        .records(List.of(data))
        .picture(
            new Pictures(context)
                .range(data, 0, "data of the transaction, gone from all", false)
                .next(missed.endOffset())
                .toPicture());
  }

  private FindingBuilder finding(VanishedTransaction transaction, List<Difference> keys)
      throws IOException {
    Replica replica = context.replicas().get(transaction.replica());
    CoordinatorWord.Decision decision = transaction.decision().orElseThrow();
    OffsetRange data = new OffsetRange(transaction.firstOffset(), transaction.lastOffset());
    CandidateOffsets candidates =
        transactions
            .ledger()
            .placesOfCommit(
                transaction.producerId(),
                transaction.snapshot().offset() - 1,
                transaction.nextEnd().firstOffset(),
                CANDIDATES);
    boolean isFirstGapSingle =
        MarkerPlace.isProbablyAt(
            transaction.snapshot().offset(), candidates, decision, context.replicas());
    List<String> assumptions = new ArrayList<>(decision.assumptions());
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            Confidence.OBSERVED,
            replica.name()
                + "'s snapshot at "
                + transaction.snapshot().offset()
                + " shows a transaction of producer "
                + transaction.producerId()
                + ", epoch "
                + transaction.producerEpoch()
                + ", open from "
                + transaction.firstOffset()
                + " on; no replica has data of it any more",
            "section 6"));
    steps.add(new Step(Confidence.OBSERVED, decision.text(), "section 6"));
    steps.add(
        new Step(
            Confidence.OBSERVED,
            "on "
                + replica.name()
                + " the producer's next marker is the ABORT at "
                + transaction.nextEnd().firstOffset()
                + ", which ends it there instead",
            "section 4"));
    steps.add(
        new Step(
            Confidence.INFERRED,
            "values below it are alive on "
                + replica.name()
                + " and gone elsewhere"
                + counted()
                + ": its own cleaner removed the transaction, and the tombstones in it, as aborted"
                + rivals(),
            "law V, section 6"));
    if (candidates.isCut()) {
      steps.add(
          new Step(
              Confidence.DERIVED,
              "no replica has a batch at "
                  + Offsets.text(candidates)
                  + "; the marker was at one of these offsets",
              "section 6"));
    }
    if (isFirstGapSingle) {
      assumptions.add(
          CommonAssumptions.MARKER_WAS_THE_ONE
              + "missing offset at the replica's log end when it went offline");
    }
    Exhibits exhibits = new Exhibits();
    exhibits.snapshot(replica, transaction.snapshot(), "shows the transaction open");
    decision.exhibits().forEach(exhibits::add);
    exhibits.batch(
        replica, transaction.nextEnd().firstOffset(), "the ABORT that ends it there instead");
    List<Effect> effects = aliveAgain(replica, keys, exhibits);
    return lostCommit(
            replica,
            transaction.producerId(),
            transaction.firstOffset(),
            Offsets.text(data) + ", and its cleaner has removed the transaction since")
        .confidence(Confidence.INFERRED)
        .among(isFirstGapSingle ? transaction.snapshot().offset() : null, candidates.ranges())
        .reasoning(steps)
        .assumptions(assumptions)
        .effects(effects)
        .exhibits(exhibits.toList())
        .records(List.of(data))
        .assumedPlace(isFirstGapSingle)
        .detail(detail(LossDetail.among(candidates).decidedAt(decision.decidedMs()), keys))
        .timeline(Timeline.ofDecision(decision));
  }

  private FindingDetail detail(LossDetail loss, List<Difference> keys) {
    return LostTransactions.withoutRecords(loss, keyCount == 0 ? List.of() : keys, keyCount)
        .with(it -> it.marker.doKeysFitOthers = hasRivals);
  }

  private String counted() {
    return keyCount == 0 ? "" : " (" + Figures.count(keyCount, "key") + ")";
  }

  private String rivals() {
    return hasRivals
        ? ". Other transactions may have lost their COMMIT in the same way, and nothing shows which of them deleted which key"
        : "";
  }
}
