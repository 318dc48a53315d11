package org.logdiff.analysis.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.evidence.Offsets;
import org.logdiff.analysis.evidence.PartitionContext;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Picture;
import org.logdiff.analysis.report.Step;
import org.logdiff.analysis.transaction.InheritedLoss;
import org.logdiff.analysis.transaction.ProducerEvent;

/** Tells of ends that replicas lack for transactions below their log start. */
public final class InheritedOpenFindings {
  private final PartitionContext context;
  private final List<NotExamined> notes;

  InheritedOpenFindings(PartitionContext context, List<NotExamined> notes) {
    this.context = context;
    this.notes = notes;
  }

  List<Finding> of(List<InheritedLoss> losses) throws IOException {
    List<Finding> findings = new ArrayList<>();
    for (InheritedLoss loss : losses) {
      findings.add(finding(loss));
    }
    return findings;
  }

  private Finding finding(InheritedLoss loss) throws IOException {
    Replica replica = context.replicas().get(loss.replica());
    FindingKind kind = kind(loss);
    Long offset =
        loss.candidates().only().isPresent() ? loss.candidates().only().getAsLong() : null;
    CutCandidates.note(notes, loss.candidates(), replica.name(), "the marker");
    return new FindingBuilder(
            kind,
            Fingerprint.of(kind, context, replica, null, loss.open().currentTxnFirstOffset()),
            replica.name(),
            summary(loss, kind, replica, offset))
        .confidence(Confidence.DERIVED)
        .among(offset, loss.candidates().ranges())
        .producerId(loss.open().producerId())
        .reasoning(steps(loss, replica))
        .assumptions(
            List.of("the producer snapshot of " + replica.name() + " is that of its broker"))
        .effects(List.of(MarkerEffects.pinned(context, loss.replica())))
        .remedy(remedy(loss, replica))
        .exhibits(exhibits(loss, replica))
        .picture(picture(loss))
        .timeline(
            loss.end() == null || loss.end().lastTimestamp() < 0
                ? List.of()
                : new Timeline(context)
                    .ofRecord(
                        offset == null ? "the producer's next marker" : "the end marker",
                        loss.end().firstOffset(),
                        loss.end().lastTimestamp(),
                        loss.end().mask()))
        .build();
  }

  private static FindingKind kind(InheritedLoss loss) {
    return switch (loss.fate()) {
      case GONE_BEFORE_CATCH_UP -> FindingKind.MARKER_GONE_BEFORE_CATCH_UP;
      case AT_RISK -> FindingKind.MARKER_AT_RISK;
      case LOST ->
          loss.isProven() && loss.hasMarker()
              ? MarkerKinds.lost(loss.end().kind() == ProducerEvent.Kind.COMMIT)
              : FindingKind.LOST_END_MARKER;
    };
  }

  private static String summary(
      InheritedLoss loss, FindingKind kind, Replica replica, Long offset) {
    String of =
        MarkerKinds.marker(kind)
            + " of producer "
            + loss.open().producerId()
            + "'s transaction from "
            + loss.open().currentTxnFirstOffset()
            + " on"
            + (offset == null ? "" : ", at " + offset);
    return switch (loss.fate()) {
      case LOST -> replica.name() + " never received " + of;
      case AT_RISK -> replica.name() + " still needs " + of + ", and it is gone";
      case GONE_BEFORE_CATCH_UP ->
          of + " is gone everywhere before " + replica.name() + " has received it";
    };
  }

  private List<String> remedy(InheritedLoss loss, Replica replica) {
    return switch (loss.fate()) {
      case LOST -> Remedies.lostMarker(context, replica.name(), loss.hasMarker());
      case AT_RISK, GONE_BEFORE_CATCH_UP -> Remedies.goneBeforeCatchUp(context, replica.name());
    };
  }

  private List<Exhibit> exhibits(InheritedLoss loss, Replica replica) throws IOException {
    Exhibits exhibits = new Exhibits();
    for (Replica.SnapshotAt snapshot : replica.snapshots()) {
      if (snapshot.state().producerEntries().contains(loss.open())) {
        exhibits.snapshot(replica, snapshot, "shows the transaction open");
      }
    }
    Replica witness = context.replicas().get(loss.witness());
    if (loss.end() == null) {
      exhibits.absence(witness, loss.open().currentTxnFirstOffset(), "goes on here");
    } else {
      exhibits.batch(
          witness,
          loss.end().firstOffset(),
          loss.hasMarker() ? "the marker" : "the empty control batch that is left of a marker");
    }
    return exhibits.toList();
  }

  private Picture picture(InheritedLoss loss) throws IOException {
    Pictures pictures = new Pictures(context);
    if (loss.end() != null) {
      pictures.record(
          loss.end().firstOffset(),
          loss.end().mask(),
          loss.hasMarker() ? "the producer's next " + loss.end().kind() : "a marker of it, emptied",
          true);
    }
    loss.candidates().ranges().stream()
        .limit(3)
        .forEach(place -> pictures.range(place, 0, "where its marker may have been", true));
    return pictures.next(loss.candidates().ranges().get(0).last()).toPicture();
  }

  private List<Step> steps(InheritedLoss loss, Replica replica) {
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            Confidence.OBSERVED,
            "a producer snapshot of "
                + replica.name()
                + " shows a transaction of producer "
                + loss.open().producerId()
                + " open since "
                + loss.open().currentTxnFirstOffset()
                + ", below its log start ("
                + replica.logStartOffset()
                + ")",
            "section 4"));
    steps.add(seen(loss));
    if (loss.candidates().only().isEmpty()) {
      steps.add(
          new Step(
              Confidence.DERIVED,
              "its end was at one of " + Offsets.text(loss.candidates()),
              "section 6"));
    }
    steps.add(
        new Step(
            Confidence.DERIVED,
            replica.name()
                + " has no end marker of the producer after its snapshot, so the transaction is"
                + " still open there: a log start ends none",
            "section 4"));
    return steps;
  }

  private Step seen(InheritedLoss loss) {
    if (loss.end() == null) {
      return new Step(
          Confidence.DERIVED,
          context.name(loss.witness())
              + " has neither the transaction's data nor the transaction open, so it had seen it end",
          "law D, 5.2 r");
    }
    return new Step(
        Confidence.OBSERVED,
        context.names(loss.end().mask())
            + (Integer.bitCount(loss.end().mask()) == 1 ? " has " : " have ")
            + (loss.hasMarker()
                ? "the next " + loss.end().kind() + " of that producer"
                : "an empty control batch of that producer, which closes nothing,")
            + " at "
            + loss.end().firstOffset(),
        loss.hasMarker() ? "5.2 r" : "law E, 5.2 r");
  }
}
