package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.diagnosis.assess.CommonAssumptions;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.KeyFact;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.diagnosis.TombstonePlace;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.compare.scan.DeletedSegments;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.evidence.replica.key.KeyJudgement;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Step;
import org.logdiff.analysis.report.TimelineEntry;

/** Findings about tombstones, with offsets, exhibits and reasons. */
public final class KeyFindings {
  /** The tombstone law and the last-value law hold for cleaners in which these bugs are fixed. */
  static final List<String> CLEANER_ASSUMPTIONS =
      List.of(CommonAssumptions.CLEANERS_KEEP_TOMBSTONES);

  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final List<NotExamined> notes;
  private final boolean areMany;

  KeyFindings(
      PartitionContext context,
      PartitionTransactions transactions,
      List<NotExamined> notes,
      boolean areMany) {
    this.context = context;
    this.transactions = transactions;
    this.notes = notes;
    this.areMany = areMany;
  }

  Finding observed(
      KeyEvaluation key,
      KeyJudgement judgement,
      long tombstone,
      int witness,
      DeletedSegments.Found inDeleted)
      throws IOException {
    Replica replica = context.replicas().get(judgement.replica());
    int holders = inDeleted == null ? key.history.at(tombstone).mask() : 0;
    String where = inDeleted == null ? context.names(holders) : inDeleted.where();
    boolean isLast = Integer.bitCount(holders) == 1 && context.replicas().size() > 2;
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            Confidence.OBSERVED,
            replica.name() + " has a value of the key at offset " + judgement.offset(),
            null));
    steps.add(
        new Step(
            Confidence.OBSERVED,
            where
                + (Integer.bitCount(holders) > 1 ? " have" : " has")
                + " the key's tombstone at offset "
                + tombstone,
            null));
    steps.add(
        new Step(
            Confidence.OBSERVED,
            replica.name()
                + " covers offset "
                + tombstone
                + " (its log ends at "
                + replica.logEndOffset()
                + ") and has nothing there",
            null));
    steps.add(
        new Step(
            Confidence.DERIVED,
            "compaction never removes a tombstone while an older value of its key remains, so "
                + replica.name()
                + " never received it",
            "law T, 5.1 c"));
    if (isLast) {
      steps.add(
          new Step(
              Confidence.OBSERVED,
              where + " holds the last copy: when its delete horizon passes, the proof is gone",
              null));
    }
    Exhibits exhibits = new Exhibits();
    exhibits.batch(replica, judgement.offset(), "the value that should be deleted");
    if (inDeleted == null) {
      exhibits.batch(context.replicas().get(witness), tombstone, "the tombstone");
    } else {
      exhibits.add(inDeleted.exhibit());
    }
    exhibits.absence(replica, tombstone, "lacks the tombstone; its next batch is here");
    return about(
            FindingKind.LOST_TOMBSTONE,
            key,
            judgement,
            replica.name()
                + " missed the tombstone at offset "
                + tombstone
                + ", and still has the deleted value (offset "
                + judgement.offset()
                + ")")
        .at(tombstone)
        .reasoning(steps)
        .effects(effects(key))
        .exhibits(exhibits.toList())
        .picture(
            new Pictures(context)
                .record(
                    judgement.offset(),
                    key.history.at(judgement.offset()).mask(),
                    "value of the key",
                    false)
                .record(tombstone, holders, "tombstone of the key", true)
                .next(tombstone)
                .toPicture())
        .timeline(inDeleted == null ? timeline(key.history.at(tombstone)) : List.of())
        .build();
  }

  Finding inferred(KeyEvaluation key, KeyJudgement judgement, Tombstone.Fits gone)
      throws IOException {
    Replica replica = context.replicas().get(judgement.replica());
    Replica witness = context.replicas().get(gone.loser());
    KeyRecord orphan = key.history.at(judgement.offset());
    TombstonePlace place = gone.place();
    CutCandidates.note(
        notes,
        new CandidateOffsets(place.candidates(), place.isCut()),
        replica.name(),
        areMany ? "the tombstones" : "the tombstone of the value at offset " + judgement.offset());
    FindingKind kind = gone.kind();
    boolean isLatent = kind != FindingKind.LOST_TOMBSTONE;
    long olderTombstone = gone.offsetOnLoser();
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            Confidence.OBSERVED,
            replica.name() + " has a value of the key at offset " + judgement.offset(),
            null));
    steps.add(
        new Step(
            Confidence.OBSERVED,
            witness.name()
                + " covers offset "
                + judgement.offset()
                + (olderTombstone < 0
                    ? " and has no record of the key"
                    : olderTombstone > judgement.offset()
                        ? " and has the key's tombstone at "
                            + olderTombstone
                            + ", in a transaction whose outcome is not proven"
                        : " and has only the key's tombstone at " + olderTombstone),
            null));
    steps.add(
        new Step(
            Confidence.DERIVED,
            "compaction removes a key's last value only because of a later tombstone, which "
                + witness.name()
                + (isLatent
                    ? " has already removed; " + replica.name() + " has not received it yet"
                    : " has removed since and " + replica.name() + " lacks"),
            isLatent ? "law V, 5.1 e" : "law V, 5.1 d"));
    steps.addAll(place.steps());
    List<String> assumptions = new ArrayList<>(CLEANER_ASSUMPTIONS);
    assumptions.add(CommonAssumptions.DISKS_KEEP_SEGMENTS);
    assumptions.addAll(place.assumptions());
    Exhibits exhibits = new Exhibits();
    exhibits.batch(replica, judgement.offset(), "the value that should be deleted");
    exhibits.absence(
        witness,
        judgement.offset(),
        "has no record at offset " + judgement.offset() + "; its next batch is here");
    if (place.cutOff() != null) {
      exhibits.snapshot(
          replica, place.cutOff(), "the log end offset when the replica went offline");
    }
    Long offset = place.offset().isPresent() ? place.offset().getAsLong() : null;
    Pictures picture =
        new Pictures(context).record(judgement.offset(), orphan.mask(), "value of the key", false);
    place.candidates().stream()
        .limit(4)
        .forEach(c -> picture.range(c, 0, "possible offset of lost tombstone", true));
    // The replica may have fetched the tombstone, and removed it after a missed COMMIT marker.
    return about(
            kind,
            key,
            judgement,
            isLatent
                ? "the tombstone of the value at offset "
                    + judgement.offset()
                    + " was removed everywhere before "
                    + replica.name()
                    + " fetched it; the replica will diverge as soon as it returns"
                : replica.name()
                    + " lacks a tombstone, and still has the deleted value (offset "
                    + judgement.offset()
                    + ")")
        .confidence(Confidence.INFERRED)
        .among(offset, place.candidates())
        .detail(detail(key, judgement).with(LossDetail.among(place.possible())))
        .reasoning(steps)
        .assumptions(assumptions)
        .effects(effects(key))
        .exhibits(exhibits.toList())
        .assumedPlace(!place.assumptions().isEmpty())
        .picture(picture.next(place.candidates().get(0).last()).toPicture())
        .timeline(
            new Timeline(context)
                .ofGone(
                    "the tombstone",
                    judgement.replica(),
                    judgement.offset(),
                    offset != null
                        ? offset
                        : place.candidates().get(place.candidates().size() - 1).last()))
        .build();
  }

  Finding atRisk(KeyEvaluation key, KeyJudgement judgement) throws IOException {
    Replica replica = context.replicas().get(judgement.replica());
    Replica witness = context.replicas().get(judgement.witness());
    long tombstone = judgement.tombstoneOffset();
    return about(
            FindingKind.TOMBSTONE_AT_RISK,
            key,
            judgement,
            replica.name()
                + " still needs the tombstone at offset "
                + tombstone
                + ", and some replicas that could become the leader have already removed it")
        .at(tombstone)
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    replica.name()
                        + " ends at offset "
                        + replica.logEndOffset()
                        + " and has a value of the key at offset "
                        + judgement.offset(),
                    null),
                new Step(
                    Confidence.OBSERVED,
                    witness.name()
                        + " has the tombstone at "
                        + tombstone
                        + "; another replica past it"
                        + " has removed it already",
                    "5.1 e")))
        .effects(effects(key))
        .exhibits(
            new Exhibits()
                .batch(replica, judgement.offset(), "the value that is to be deleted")
                .batch(witness, tombstone, "the tombstone")
                .toList())
        .picture(
            new Pictures(context)
                .record(
                    judgement.offset(),
                    key.history.at(judgement.offset()).mask(),
                    "value of the key",
                    false)
                .record(tombstone, key.history.at(tombstone).mask(), "tombstone of the key", true)
                .toPicture())
        .timeline(timeline(key.history.at(tombstone)))
        .build();
  }

  private FindingBuilder about(
      FindingKind kind, KeyEvaluation key, KeyJudgement judgement, String summary) {
    Replica replica = context.replicas().get(judgement.replica());
    return context
        .aboutKey(kind, replica, key.history.hash, judgement.offset(), summary)
        .key(new KeyEvidence(key.history.key()))
        .records(judgement.offset())
        .detail(detail(key, judgement))
        .producerId(key.producerAt(judgement.offset()));
  }

  private static FindingDetail detail(KeyEvaluation key, KeyJudgement judgement) {
    return hasUndecidedValueAbove(key, judgement.offset())
        ? FindingDetail.of(it -> it.key = KeyFact.IN_UNDECIDED_TRANSACTION)
        : FindingDetail.NONE;
  }

  /** Once its transaction turns out committed, such a value is the key's good one. */
  static boolean hasUndecidedValueAbove(KeyEvaluation key, long offset) {
    return key.history.records().stream()
        .filter(record -> record.offset() > offset)
        .filter(record -> record.isTransactional() && !record.isTombstone())
        .map(key::partOf)
        .anyMatch(part -> part == null || !isDecided(part));
  }

  private static boolean isDecided(TransactionPart part) {
    return part.outcome() == Outcomes.Outcome.COMMITTED
        || part.outcome() == Outcomes.Outcome.ABORTED;
  }

  private List<TimelineEntry> timeline(KeyRecord tombstone) throws IOException {
    return tombstone.timestamp() < 0
        ? List.of()
        : new Timeline(context)
            .ofRecord("the tombstone", tombstone.offset(), tombstone.timestamp(), tombstone.mask());
  }

  private List<Effect> effects(KeyEvaluation key) {
    return new KeyView(key, context, transactions).effects();
  }
}
