package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Blame;
import org.logdiff.analysis.diagnosis.assess.KeyFact;
import org.logdiff.analysis.diagnosis.assess.TooFewOffsets;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Doubt;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OffsetShortage;
import org.logdiff.analysis.diagnosis.compare.diagnosis.PossibleCauses;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.CleanedPastHighWatermark;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.DivergedTombstone;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.LostRange;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.MissedAbort;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.MissedCommit;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.MissedTombstone;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.OtherOutcome;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.RestoredReplica;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.SkippedMarker;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.SkippedTombstone;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.TombstoneMissedByAll;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.TruncatedAbort;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.TruncatedTombstone;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.UncleanElection;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.UncommittedRecordKept;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.ValueRemovedAsAborted;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.evidence.replica.key.KeyCase;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;

/**
 * Values that some replicas have and others lack, where it cannot be told who is right: each side
 * would be at fault in a history that explains the files as well as the other.
 */
final class DisputedValues {
  private final PartitionContext context;
  private final PartitionTransactions transactions;

  /** Who has the value, and what others have against it. */
  private record Sides(String summary, String against, List<Exhibit> exhibits) {}

  DisputedValues(PartitionContext context, PartitionTransactions transactions) {
    this.context = context;
    this.transactions = transactions;
  }

  Finding finding(PossibleCauses dispute, List<Reading> readings) throws IOException {
    Difference value = dispute.difference();
    KeyEvaluation key = value.key();
    long offset = value.offset();
    int holders = value.value().mask();
    Sides sides =
        value.judgement().row() == KeyCase.TOMBSTONE_ELSEWHERE
            ? ofTombstone(value)
            : ofValue(value);
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            Confidence.OBSERVED,
            subject(holders, "has", "have") + " a value of the key at " + offset,
            null));
    steps.add(new Step(Confidence.OBSERVED, sides.against, null));
    PossibleCauses.Count count = dispute.count();
    if (count != null) {
      steps.add(new Step(Confidence.DERIVED, inWords(count.shortage()), TooFewOffsets.RULE));
    }
    return context
        .aboutKey(
            FindingKind.DISPUTED_VALUE,
            null,
            key.history.hash,
            offset,
            sides.summary + "; " + whyOpen(dispute))
        .confidence(Confidence.INFERRED)
        .at(offset)
        .key(new KeyEvidence(key.history.key()))
        .producerId(key.producerAt(offset))
        .reasoning(steps)
        .effects(new KeyView(key, context, transactions).effects())
        .exhibits(sides.exhibits)
        .causes(readings)
        .picture(
            new Pictures(context)
                .record(offset, holders, "value of the key", true)
                .next(offset)
                .toPicture())
        .build()
        .withDetail(it -> {
          it.blame = noCauseFits(dispute) ? Blame.NO_CAUSE_FITS : Blame.MOST_LIKELY_CAUSE;
          if (count != null) {
            it.key =
                count.isProbablyNotDeleted()
                    ? KeyFact.PROBABLY_NOT_DELETED
                    : KeyFact.TOO_FEW_OFFSETS;
          }
        });
  }

  private static String inWords(OffsetShortage shortage) {
    return "missed tombstones cannot explain at least %s of %s: each tombstone needs an offset of its own, and the logs have only %s from offset %d on%s"
        .formatted(
            Figures.number(shortage.keysWithoutOffset()),
            Figures.count(shortage.keys(), "key"),
            Figures.count(shortage.freeOffsets(), "empty offset"),
            shortage.firstOffset(),
            shortage.markers() == 0 ? "" : ", of which lost markers need " + shortage.markers());
  }

  private static boolean noCauseFits(PossibleCauses dispute) {
    return dispute.has(RestoredReplica.Event.class)
        && dispute.causes().stream().noneMatch(cause -> needsNoOutage(cause.event()));
  }

  /** Whether an event of today's Kafka explains a key although the ISR rules out an outage. */
  private static boolean needsNoOutage(ReplicaEvent event) {
    return switch (event) {
      case LostRange.Event _ -> true;
      case SkippedTombstone.Event(boolean needsSmallerMap) -> !needsSmallerMap;
      case MissedCommit.WithRecords _,
          MissedCommit.WithoutRecords _,
          MissedCommit.WithoutTrace _,
          MissedTombstone.AtRisk _,
          MissedTombstone.Existing _,
          MissedTombstone.Removed _,
          RestoredReplica.Event _,
          TombstoneMissedByAll.Event _,
          TruncatedTombstone.Event _,
          CleanedPastHighWatermark.Event _,
          DivergedTombstone.Event _,
          LostRange.Unexplained _,
          MissedAbort.Event _,
          SkippedMarker.Event _,
          UncleanElection.Event _,
          UncommittedRecordKept.Event _,
          ValueRemovedAsAborted.Event _,
          OtherOutcome.Event _,
          TruncatedAbort.Event _,
          Doubt _ ->
          false;
    };
  }

  private static boolean isSkipLikely(PossibleCauses dispute) {
    return dispute.causes().stream()
        .anyMatch(cause ->
            cause.event() instanceof SkippedTombstone.Event skip && !skip.needsSmallerMap());
  }

  private static String whyOpen(PossibleCauses dispute) {
    if (dispute.count() != null) {
      return "too few offsets are empty for all such keys to have been deleted";
    }
    if (!noCauseFits(dispute)) {
      return "these files do not show which replica is correct"
          + (isSkipLikely(dispute)
              ? ", because a cleaner can have skipped the key's tombstone (KAFKA-21410)"
              : "");
    }
    return "the history of the ISR rules out a missed tombstone, and no known cause fits all the evidence"
        + (dispute.has(CleanedPastHighWatermark.Event.class)
            ? ", unless the brokers had the old cleaner bug KAFKA-13194"
            : dispute.has(SkippedTombstone.Event.class)
                ? ", unless the cleaner's offset map is smaller than Kafka's default (KAFKA-21410)"
                : "");
  }

  private int losers(int holders, long offset) {
    int losers = 0;
    for (int r = 0; r < context.replicas().size(); r++) {
      boolean lacksIt = (holders & 1 << r) == 0 && context.ranges().get(r).covers(offset);
      losers |= lacksIt ? 1 << r : 0;
    }
    return losers;
  }

  private Sides ofValue(Difference value) throws IOException {
    int holders = value.value().mask();
    int losers = losers(holders, value.offset());
    return new Sides(
        subject(holders, "has", "have")
            + " a value at offset "
            + value.offset()
            + " that "
            + subject(losers, "lacks", "lack"),
        subject(losers, "covers that offset and has", "cover that offset and have")
            + " no later value of the key",
        exhibitOf(value)
            .absence(first(losers), value.offset(), "has no such record; its next batch is here")
            .toList());
  }

  private Sides ofTombstone(Difference value) throws IOException {
    KeyRecord tombstone = value.key().history.at(value.judgement().tombstoneOffset());
    String has = subject(tombstone.mask(), "has", "have");
    return new Sides(
        context.name(value.holder())
            + " has a value at offset "
            + value.offset()
            + ", and "
            + has
            + " a tombstone for it that may have been aborted",
        has
            + " the key's tombstone at "
            + tombstone.offset()
            + ", in a transaction whose outcome is not proven",
        exhibitOf(value)
            .batch(first(tombstone.mask()), tombstone.offset(), "the tombstone")
            .toList());
  }

  private Exhibits exhibitOf(Difference value) throws IOException {
    return new Exhibits()
        .batch(first(value.value().mask()), value.offset(), "the value that is disputed");
  }

  private Replica first(int mask) {
    return context.replicas().get(Integer.numberOfTrailingZeros(mask));
  }

  private String subject(int mask, String ofOne, String ofSeveral) {
    return context.names(mask) + " " + (Integer.bitCount(mask) == 1 ? ofOne : ofSeveral);
  }
}
