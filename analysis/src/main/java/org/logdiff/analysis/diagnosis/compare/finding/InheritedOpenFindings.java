package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.Outages;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.transaction.InheritedLoss;
import org.logdiff.analysis.diagnosis.transaction.InheritedLosses;
import org.logdiff.analysis.diagnosis.transaction.OpenAtLogEnd;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.UnexplainedOpen;
import org.logdiff.analysis.evidence.bulk.Spool;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Picture;
import org.logdiff.analysis.report.Step;

/**
 * Reports a last stable offset that is held by a transaction of which the logs have little or
 * nothing left.
 */
public final class InheritedOpenFindings {
  /** What a proof rests on if no other replica has a trace of the end. */
  private static final Map<InheritedLoss.Proof, String> ASSUMED =
      Map.of(
          InheritedLoss.Proof.OWN_CLEANER,
          "the cleaner's checkpoint is that of this log",
          InheritedLoss.Proof.COORDINATOR,
          "the clocks of the coordinator and of the producers agree, and the data did not arrive after its own marker (KAFKA-12671); the replica is stuck either way");

  private final PartitionContext context;
  private final PartitionEvidence evidence;
  private final List<NotExamined> notes;
  private Outages outages;

  InheritedOpenFindings(PartitionEvidence evidence, List<NotExamined> notes) {
    this.evidence = evidence;
    this.context = evidence.context();
    this.notes = notes;
  }

  List<Finding> of(InheritedLosses open, Spool<Finding> findings) throws IOException {
    for (InheritedLoss loss : open.losses()) {
      findings.accept(finding(loss));
    }
    return findings.toList();
  }

  /**
   * @param needsSource whether a replica is to be rebuilt: then none that may be stuck is a source
   */
  void noteUnexplained(InheritedLosses open, boolean needsSource) {
    open.unexplained().forEach(each -> notes.add(note(each, needsSource)));
  }

  private NotExamined note(UnexplainedOpen stuck, boolean needsSource) {
    String name = context.name(stuck.replica());
    OpenAtLogEnd open = stuck.open();
    String notOpen = "it is not open on " + context.names(stuck.notOpenMask());
    String list = "give the same directories to logdiff txns, with --open";
    String why =
        switch (stuck.reason()) {
          case MAY_BE_RUNNING ->
              notOpen
                  + ", but nothing shows that it has ended: a replica forgets a transaction if it is copied or restarted after the log start has passed the data."
                  + " If it is still open in 15 minutes, compare again";
          case BEGINS_LATER_ELSEWHERE ->
              "on another replica the producer's open transaction begins later. Its next marker ends it on all of them; if it is still open in 15 minutes, compare again";
          case JOINED_TO_NEXT ->
              "it has ended on another replica, and "
                  + name
                  + " lacks that marker. The producer has begun another transaction, whose marker will release both; compare again after that";
          case HANGS ->
              notOpen
                  + ", and it may hang, but nothing shows a lost marker. Abort nothing yet. See whether it will end: "
                  + list;
          case PASSED_BY_CLEANER ->
              "the cleaner of "
                  + name
                  + " has passed it, so it had ended there; an unclean election or a recovery after a crash can have opened it again. "
                  + (context.replicas().get(stuck.replica()).copy().mayHaveRun()
                      ? "If that broker was running, its cleaner may have worked while the files were copied, so compare again. "
                      : "")
                  + "See what would release it: "
                  + list;
          case UNTIL_RESTART ->
              "it has ended on another replica, and "
                  + name
                  + " lacks that marker. If its broker is running, read_committed consumers stop there when it is the leader. See whether kafka-transactions.sh describe-producers --broker-id shows the transaction on it. If so, compare again after its next segment has rolled, or with --bootstrap-server; do not abort the transaction";
          case OUTDATED_SNAPSHOT ->
              "only an older producer snapshot shows it open, and that of the active segment is missing or damaged. If this is a copy, copy the .snapshot files again. Otherwise logdiff start tells what the broker does with them";
        };
    boolean isHarmless =
        !needsSource
            && (stuck.reason() == UnexplainedOpen.Reason.MAY_BE_RUNNING
                || stuck.reason() == UnexplainedOpen.Reason.BEGINS_LATER_ELSEWHERE);
    return new NotExamined(
        name,
        "the transaction of producer %d from offset %d, which holds the last stable offset at %d"
            .formatted(
                open.producerId(),
                open.firstOffset(),
                stuck.reason() == UnexplainedOpen.Reason.UNTIL_RESTART
                    ? context.replicas().get(stuck.replica()).logStartOffset()
                    : context.lastStableOffsets()[stuck.replica()]),
        why,
        !isHarmless,
        isHarmless);
  }

  private Outages outages() {
    if (outages == null) {
      outages = evidence.outages();
    }
    return outages;
  }

  private Finding finding(InheritedLoss loss) throws IOException {
    Replica replica = context.replicas().get(loss.replica());
    ReopenedTransaction reopened = ReopenedTransaction.of(loss, replica, this::outages);
    FindingKind kind = kind(loss);
    Long offset =
        loss.candidates().only().isPresent() ? loss.candidates().only().getAsLong() : null;
    CutCandidates.note(notes, loss.candidates(), replica.name(), "the marker");
    return new FindingBuilder(
            kind,
            context.fingerprint(kind, replica, loss.open().firstOffset()),
            replica.name(),
            summary(loss, kind, replica, mayBeJoined(loss) ? null : offset, reopened))
        .aliases(context.aliases(kind, replica, loss.open().firstOffset()))
        .event(reopened.event())
        .causes(reopened.readings(kind, replica.name()))
        .assumedPlace(mayBeJoined(loss))
        .confidence(
            ASSUMED.containsKey(loss.proof()) || reopened != ReopenedTransaction.RULED_OUT
                ? Confidence.INFERRED
                : Confidence.DERIVED)
        .among(offset, loss.candidates().ranges())
        .detail(FindingDetail.of(LossDetail.among(loss.candidates())))
        .producerId(loss.open().producerId())
        .reasoning(steps(loss, replica, reopened))
        .assumptions(assumptions(loss, replica, reopened))
        .effects(List.of(MarkerEffects.pinned(context, loss.replica())))
        .exhibits(exhibits(loss, replica))
        .picture(picture(loss))
        .timeline(
            loss.end() == null || loss.end().lastTimestamp() < 0
                ? List.of()
                : new Timeline(context)
                    .ofRecord(
                        offset == null ? "the producer's next marker" : "the transaction marker",
                        loss.end().firstOffset(),
                        loss.end().lastTimestamp(),
                        loss.end().mask()))
        .build();
  }

  /**
   * A snapshot gives only the first and the last offset of an open transaction. If the replica has
   * lost a marker between the two, these are several transactions, and the first ended earlier.
   */
  private static boolean mayBeJoined(InheritedLoss loss) {
    return !loss.open().hasData() && loss.open().lastOffset() - loss.open().firstOffset() > 1;
  }

  private static List<String> assumptions(
      InheritedLoss loss, Replica replica, ReopenedTransaction reopened) {
    List<String> assumptions = new ArrayList<>();
    assumptions.add("the producer snapshot of " + replica.name() + " is that of its broker");
    Optional.ofNullable(ASSUMED.get(loss.proof())).ifPresent(assumptions::add);
    if (reopened.isShown()) {
      assumptions.add(
          "the broker replayed its log because of a crash; a truncation after an unclean leader election has the same effect");
    }
    if (mayBeJoined(loss)) {
      assumptions.add(
          "the producer's records from offset %d to %d are of one transaction; otherwise a marker between them is missing too"
              .formatted(loss.open().firstOffset(), loss.open().lastOffset()));
    }
    return assumptions;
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
      InheritedLoss loss,
      FindingKind kind,
      Replica replica,
      Long offset,
      ReopenedTransaction reopened) {
    String of =
        MarkerKinds.marker(KindTable.of(kind).lack())
            + " for producer "
            + loss.open().producerId()
            + "'s transaction from offset "
            + loss.open().firstOffset()
            + (offset == null ? "" : ", at offset " + offset);
    return switch (loss.fate()) {
      case LOST ->
          switch (reopened) {
            case RULED_OUT -> replica.name() + " lacks " + of;
            case POSSIBLE ->
                replica.name()
                    + " lacks "
                    + of
                    + ": either it missed the marker, or it compacted the marker away and replayed that segment after a crash";
            case SHOWN_BY_CLEANER, SHOWN_BY_OUTAGES ->
                "%s has producer %d's transaction from offset %d open again: it compacted the marker away, and replayed that segment after a crash"
                    .formatted(replica.name(), loss.open().producerId(), loss.open().firstOffset());
          };
      case AT_RISK -> replica.name() + " still needs " + of + ", and it is gone";
      case GONE_BEFORE_CATCH_UP ->
          of + " was removed everywhere before " + replica.name() + " fetched it";
    };
  }

  private List<Exhibit> exhibits(InheritedLoss loss, Replica replica) throws IOException {
    Exhibits exhibits = new Exhibits();
    Optional<Replica.SnapshotAt> loaded = replica.snapshotAtStart();
    if (loaded.isPresent()
        && loaded.get().entries().of(loss.open().producerId()).stream()
            .anyMatch(loss.open()::isShownBy)) {
      exhibits.snapshot(replica, loaded.get(), "shows the transaction open");
    }
    if (loss.coordinator() != null) {
      loss.coordinator().exhibits().forEach(exhibits::add);
    }
    Replica witness = context.replicas().get(loss.witness());
    if (loss.proof() == InheritedLoss.Proof.SNAPSHOT) {
      exhibits.snapshot(witness, loss.snapshot(), "was taken after the transaction had ended");
    } else if (loss.end() == null) {
      exhibits.absence(witness, loss.open().firstOffset(), "its next batch");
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
          loss.hasMarker()
              ? "the producer's next " + loss.end().kind()
              : "an empty control batch left of its marker",
          true);
    }
    loss.candidates().ranges().stream()
        .limit(3)
        .forEach(place -> pictures.range(place, 0, "possible offset of lost marker", true));
    return pictures.next(loss.candidates().ranges().get(0).last()).toPicture();
  }

  private List<Step> steps(InheritedLoss loss, Replica replica, ReopenedTransaction reopened) {
    List<Step> steps = new ArrayList<>();
    steps.add(new Step(Confidence.OBSERVED, opening(loss.open(), replica), "section 4"));
    steps.add(seen(loss));
    if (loss.candidates().only().isEmpty()) {
      steps.add(
          new Step(
              Confidence.DERIVED,
              "its marker was at one of the offsets " + Offsets.text(loss.candidates()),
              "section 6"));
    }
    steps.add(
        new Step(
            reopened.isShown() ? Confidence.INFERRED : Confidence.DERIVED,
            replica.name()
                + " has no later transaction marker of the producer, so the transaction stays open there. "
                + reopened.reason(loss, replica.name()),
            "section 4"));
    return steps;
  }

  private static String opening(OpenAtLogEnd open, Replica replica) {
    String transaction =
        "a transaction of producer "
            + open.producerId()
            + " open since offset "
            + open.firstOffset();
    if (open.hasData()) {
      return replica.name() + " has " + transaction + ", with data up to " + open.lastOffset();
    }
    return "a producer snapshot of "
        + replica.name()
        + " shows "
        + transaction
        + (open.firstOffset() < replica.logStartOffset()
            ? ", below its log start (" + replica.logStartOffset() + ")"
            : ", whose data is compacted away");
  }

  private Step seen(InheritedLoss loss) {
    String witness = context.name(loss.witness());
    return switch (loss.proof()) {
      case MARKER -> seenMarker(loss);
      case DATA_GONE ->
          new Step(
              Confidence.DERIVED,
              witness
                  + " has neither the transaction's data nor the transaction open, so it had received"
                  + " the marker",
              "law D, 5.2 r");
      case SNAPSHOT ->
          new Step(
              Confidence.DERIVED,
              "the producer snapshots of " + witness + " show that the transaction has ended there",
              "5.2 r");
      case OWN_CLEANER ->
          new Step(
              Confidence.INFERRED,
              "its own cleaner has passed the transaction, so that had ended; it is not open on "
                  + witness,
              "law D, 5.2 r");
      case COORDINATOR ->
          new Step(
              Confidence.INFERRED,
              loss.coordinator().text()
                  + ", so the transaction had ended by "
                  + Instant.ofEpochMilli(loss.coordinator().byMs())
                  + "; the log goes on after that, and it is not open on "
                  + witness,
              "5.2 r");
    };
  }

  private Step seenMarker(InheritedLoss loss) {
    return new Step(
        Confidence.OBSERVED,
        context.names(loss.end().mask())
            + (Integer.bitCount(loss.end().mask()) == 1 ? " has " : " have ")
            + (loss.hasMarker()
                ? "the next " + loss.end().kind() + " of that producer"
                : "an empty control batch of that producer, which ends no transaction,")
            + " at "
            + loss.end().firstOffset(),
        loss.hasMarker() ? "5.2 r" : "law E, 5.2 r");
  }
}
