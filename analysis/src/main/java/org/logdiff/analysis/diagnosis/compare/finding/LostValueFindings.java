package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.CleanedPastHighWatermark;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.DivergedTombstone;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.LostRange;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.MissedAbort;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.SkippedMarker;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.UncleanElection;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.UncommittedRecordKept;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.ValueRemovedAsAborted;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;

/**
 * Reports a value that one replica has and another lacks, where compaction does not explain that.
 */
public final class LostValueFindings {
  private final PartitionContext context;
  private final PartitionTransactions transactions;

  LostValueFindings(PartitionContext context, PartitionTransactions transactions) {
    this.context = context;
    this.transactions = transactions;
  }

  /**
   * @param causes the alternatives that the key's own history leaves
   */
  Finding finding(ValueFindings.Case lost, List<Reading> causes) throws IOException {
    if (!causes.isEmpty() || !mayBeAborted(lost.difference())) {
      return finding(lost).withCauses(causes);
    }
    return finding(lost)
        .withCauses(
            List.of(
                new Reading(FindingKind.UNEXPLAINED_LOSS, List.of("the record was committed")),
                new Reading(
                    FindingKind.LOST_ABORT_MARKER,
                    context.name(lost.difference().holder()),
                    List.of("the record was aborted"))));
  }

  /**
   * A replica that has lost one transaction marker can have lost others without a trace, also while
   * it was in the ISR, as after the loss of a transaction index.
   */
  private boolean mayBeAborted(Difference difference) {
    KeyEvaluation key = difference.key();
    return key.partOf(key.history.at(difference.offset())) != null
        && transactions.losses().stream().anyMatch(loss -> loss.replica() == difference.holder());
  }

  private Finding finding(ValueFindings.Case lost) throws IOException {
    KeyEvaluation key = lost.difference().key();
    Why why = why((ReplicaEvent.Loss) lost.cause().event());
    Replica replica = context.replicas().get(lost.cause().replica());
    Replica witness = context.replicas().get(lost.difference().holder());
    long offset = lost.difference().offset();
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            Confidence.OBSERVED, witness.name() + " has a value of the key at " + offset, null));
    steps.addAll(reasons(context, lost));
    return context
        .aboutKey(
            FindingKind.UNEXPLAINED_LOSS,
            replica,
            key.history.hash,
            offset,
            replica.name() + " lacks the record at offset " + offset + why.clause)
        .event(why.event)
        .records(offset)
        .confidence(Confidence.DERIVED)
        .at(offset)
        .key(new KeyEvidence(key.history.key()))
        .producerId(key.producerAt(offset))
        .reasoning(steps)
        .assumptions(KeyFindings.CLEANER_ASSUMPTIONS)
        .effects(new KeyView(key, context, transactions).effects())
        .exhibits(
            new Exhibits()
                .batch(witness, offset, "the record that is lost")
                .absence(replica, offset, "has no such record; its next batch is here")
                .toList())
        .picture(
            new Pictures(context)
                .record(offset, key.history.at(offset).mask(), "value of the key", true)
                .next(offset)
                .toPicture())
        .build();
  }

  /** What has happened to the replica, and the end of the summary that says so. */
  private record Why(LifeEvent event, String clause) {}

  private static Why why(ReplicaEvent.Loss loss) {
    return switch (loss) {
      case UncleanElection.Event _ ->
          new Why(
              LifeEvent.TAIL_CUT_OFF, ": the record that had superseded it there was truncated");
      case LostRange.Event(long goesOnAt, _) ->
          new Why(
              LifeEvent.LOST_SEGMENT,
              ", and has no batch from there to offset %s, as after the loss of a segment"
                  .formatted(goesOnAt - 1));
      // The finding lists these among its possible causes, and states none of them.
      case CleanedPastHighWatermark.Event _,
          DivergedTombstone.Event _,
          LostRange.Unexplained _,
          MissedAbort.Event _,
          SkippedMarker.Event _,
          UncommittedRecordKept.Event _,
          ValueRemovedAsAborted.Event _ ->
          new Why(LifeEvent.UNKNOWN, ", and nothing explains why");
    };
  }

  /** Why no deletion explains it. */
  static List<Step> reasons(PartitionContext context, ValueFindings.Case lost) {
    String name = context.name(lost.cause().replica());
    if (lost.explanation().inSync() >= 0) {
      return List.of(
          new Step(
              Confidence.DERIVED,
              context.name(lost.explanation().inSync())
                  + " was in the ISR ever since that was written, by the cluster's metadata, and would have received a tombstone: nobody has deleted the key",
              "law V, 5.1 d"));
    }
    return switch ((ReplicaEvent.Loss) lost.cause().event()) {
      case LostRange.Event range ->
          List.of(
              new Step(
                  Confidence.OBSERVED,
                  name + " has no batch from there to " + (range.goesOnAt() - 1),
                  null),
              new Step(
                  Confidence.DERIVED,
                  "compaction does not explain all the records that are missing there, so none of them proves a deletion",
                  "law V, 5.1 g"));
      case UncleanElection.Event _ ->
          List.of(
              new Step(
                  Confidence.DERIVED,
                  "no offset is free for a missed tombstone, and another leader was elected since: "
                      + name
                      + " compacted the value away because of a later one, which was then truncated",
                  "law V, 5.1 d"));
      case CleanedPastHighWatermark.Event _,
          DivergedTombstone.Event _,
          LostRange.Unexplained _,
          MissedAbort.Event _,
          SkippedMarker.Event _,
          UncommittedRecordKept.Event _,
          ValueRemovedAsAborted.Event _ ->
          List.of(
              new Step(
                  Confidence.OBSERVED,
                  name
                      + " covers that offset, has no later record of the key, and no gap above it shows a deletion that others share",
                  null),
              new Step(
                  Confidence.DERIVED,
                  "compaction removes a value only because of a later record of its key",
                  "law V, 5.1 g"));
    };
  }
}
