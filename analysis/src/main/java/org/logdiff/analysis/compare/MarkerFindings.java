package org.logdiff.analysis.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.align.Candidates;
import org.logdiff.analysis.align.OffsetRanges;
import org.logdiff.analysis.key.KeyCase;
import org.logdiff.analysis.key.KeyJudgement;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Picture;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;
import org.logdiff.analysis.transaction.CoordinatorWord;
import org.logdiff.analysis.transaction.MarkerCase;
import org.logdiff.analysis.transaction.MarkerLoss;
import org.logdiff.analysis.transaction.Outcomes;
import org.logdiff.analysis.transaction.ProducerEvent;
import org.logdiff.analysis.transaction.TransactionEnd;
import org.logdiff.analysis.transaction.TransactionPart;

/** Turns lost end markers, and outcomes that keys contradict, into findings. */
final class MarkerFindings {
  private static final int CANDIDATES = 1000;

  /** What law M rests on. */
  private static final List<String> ASSUMPTIONS =
      List.of(
          "the replicas' .txnindex files were intact at every pass of their cleaners",
          "the cleaners keep a marker while data of its transaction is left: KAFKA-8351,"
              + " KAFKA-13727 and KAFKA-14055 are fixed in the brokers that ran");

  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final OutcomeDecisions decisions;
  private final MarkerKinds kinds;
  private final MarkerSteps seen;
  private final MarkerEffects effects;
  private final Contradictions contradictions;
  private final List<KeyEvaluation> keys;
  private final OldCleanerBugs bugs;
  private final OffsetRanges tombstones;
  private final List<NotExamined> notes;

  /**
   * @param tombstones offsets at which lost tombstones were, so that no marker was there
   */
  MarkerFindings(
      PartitionContext context,
      PartitionTransactions transactions,
      OutcomeDecisions decisions,
      List<KeyEvaluation> keys,
      OldCleanerBugs bugs,
      DeletedSegments deletedSegments,
      OffsetRanges tombstones,
      List<NotExamined> notes) {
    this.context = context;
    this.transactions = transactions;
    this.decisions = decisions;
    this.kinds = new MarkerKinds(context, transactions, decisions, keys);
    this.seen = new MarkerSteps(context, transactions, deletedSegments);
    this.effects = new MarkerEffects(context, transactions, decisions, keys);
    this.contradictions = new Contradictions(context, transactions, decisions);
    this.keys = keys;
    this.bugs = bugs;
    this.tombstones = tombstones;
    this.notes = notes;
  }

  /** All findings about end markers. */
  List<Finding> findings() throws IOException {
    List<Finding> findings = new ArrayList<>();
    for (MarkerLoss loss : transactions.losses()) {
      if (loss.row() == MarkerCase.Q) {
        notes.add(
            new NotExamined(
                context.name(loss.replica()),
                "the end of the transaction of producer "
                    + loss.part().producerId()
                    + " at "
                    + loss.part().firstOffset(),
                loss.candidates().isEmpty()
                    ? "its marker may lie in what is damaged or was not copied"
                    : "so many offsets are missing that it is not known whether one is missing"
                        + " where its marker would have been",
                true));
        continue;
      }
      if (loss.row() != MarkerCase.K_INDEX
          || kinds.kind(loss).kind() == FindingKind.LOST_COMMIT_MARKER) {
        findings.add(finding(loss));
      } else {
        notes.add(looksHalfCleaned(loss));
      }
    }
    for (TransactionPart part : contradictions.contradicted()) {
      for (int r = 0; r < context.replicas().size(); r++) {
        if (contradictions.isContradicted(part, r)) {
          findings.add(contradiction(part, r));
        }
      }
    }
    return findings;
  }

  /**
   * With the same outcome, indexes that differ are also what a replica leaves that has copied the
   * log when the aborted data was half cleaned away.
   */
  private NotExamined looksHalfCleaned(MarkerLoss loss) {
    return new NotExamined(
        context.name(loss.replica()),
        "whether the ABORT at "
            + loss.transaction().end().orElseThrow().offset()
            + " is the end of producer "
            + loss.part().producerId()
            + "'s data at "
            + loss.part().firstOffset(),
        "the transaction index of "
            + context.name(loss.witness())
            + " begins later; it may have copied the log when the data was half cleaned away. If"
            + " not, an end is lost here, which no key shows",
        false);
  }

  private Finding finding(MarkerLoss loss) throws IOException {
    Replica replica = context.replicas().get(loss.replica());
    TransactionPart part = loss.part();
    MarkerKinds.Kind kind = kinds.kind(loss);
    MarkerPlace place =
        loss.isExact() && loss.row() != MarkerCase.K_REMOVED
            ? new MarkerPlace(
                loss.candidates(),
                loss.candidates().ranges().get(0).first(),
                List.of(),
                List.of(),
                null)
            : MarkerPlace.find(
                replica,
                part,
                withoutTombstones(loss.candidates()),
                context.wasCutOffMoreThanOnce(loss.replica()),
                isPlaceContested(loss.replica(), part));
    CutCandidates.note(notes, place.candidates(), replica.name(), "the marker");
    List<Step> steps = new ArrayList<>();
    steps.add(seen.dataStep(loss.replica(), part));
    steps.addAll(seen.rowSteps(loss));
    seen.deletedStep(loss).ifPresent(steps::add);
    steps.addAll(kind.steps());
    steps.addAll(place.steps());
    steps.addAll(kinds.openKindSteps(kind, part));
    seen.decidingStep(loss.replica(), part).ifPresent(steps::add);
    List<OldCleanerBugs.Suspicion> suspicions = suspicions(loss, kind.kind(), place);
    suspicions.forEach(suspicion -> steps.add(suspicion.step(replica.name())));
    List<String> assumptions = new ArrayList<>(ASSUMPTIONS);
    assumptions.addAll(place.assumptions());
    kinds.speaking(part).ifPresent(d -> assumptions.addAll(d.assumptions()));
    Exhibits exhibits = exhibits(loss.replica(), part, loss.witness());
    loss.transaction().end().ifPresent(end -> addEnd(exhibits, end));
    if (place.showsOpen() != null) {
      exhibits.snapshot(replica, place.showsOpen(), "shows the transaction open");
    }
    boolean isObserved = loss.row() == MarkerCase.I && loss.isExact();
    return new FindingBuilder(
            kind.kind(),
            Fingerprint.of(kind.kind(), context, replica, null, part.firstOffset()),
            replica.name(),
            summary(kind.kind(), replica.name(), part, place.offset()))
        .confidence(kind.confidence())
        .among(place.offset(), place.candidates().ranges())
        .producerId(part.producerId())
        .reasoning(steps)
        .assumptions(isObserved ? ASSUMPTIONS : assumptions)
        .effects(effects.of(part, loss.replica()))
        .remedy(remedy(kind.kind(), replica.name(), loss))
        .exhibits(exhibits.toList())
        .readings(
            withSuspicions(kinds.readings(kind, loss), suspicions, kind.kind(), replica.name()))
        .picture(picture(part, loss.transaction().end().orElse(null), place.candidates().ranges()))
        .timeline(new Timeline(context).ofMarker(loss, place.offset()))
        .build();
  }

  private Candidates withoutTombstones(Candidates candidates) {
    boolean isShared =
        !candidates.isCut()
            && candidates.ranges().stream()
                .anyMatch(range -> tombstones.intersects(range.first(), range.last()));
    List<OffsetRange> left = OffsetRanges.of(candidates.ranges()).without(tombstones).toList();
    return !isShared || left.isEmpty() ? candidates : new Candidates(left, false);
  }

  /** Bugs can only have taken what the replica had received. */
  private List<OldCleanerBugs.Suspicion> suspicions(
      MarkerLoss loss, FindingKind kind, MarkerPlace place) {
    if (loss.row() == MarkerCase.L_AT_RISK || loss.row() == MarkerCase.L_GONE) {
      return List.of();
    }
    return bugs.of(loss.replica(), loss.part(), place.candidates().ranges(), isCommit(kind));
  }

  private static Optional<Boolean> isCommit(FindingKind kind) {
    return switch (kind) {
      case LOST_COMMIT_MARKER -> Optional.of(true);
      case LOST_ABORT_MARKER -> Optional.of(false);
      default -> Optional.empty();
    };
  }

  private static List<Reading> withSuspicions(
      List<Reading> readings,
      List<OldCleanerBugs.Suspicion> suspicions,
      FindingKind kind,
      String replica) {
    if (suspicions.isEmpty()) {
      return readings;
    }
    List<Reading> all = new ArrayList<>(readings);
    if (all.isEmpty()) {
      all.add(new Reading(kind, List.of(replica + " never received the marker")));
    }
    suspicions.forEach(suspicion -> all.add(suspicion.reading(kind, replica)));
    return all;
  }

  /**
   * Whether a gap may as well be that of a tombstone lost on the same replica, whatever the outcome
   * of open transactions. Values of the transaction itself are hardly deleted before it ends.
   */
  private boolean isPlaceContested(int replica, TransactionPart part) {
    for (KeyEvaluation key : keys) {
      if (!key.unprovenParts().isEmpty()) {
        continue;
      }
      for (KeyJudgement judgement : key.judge(decisions.reading())) {
        if (judgement.replica() == replica
            && judgement.row() == KeyCase.D
            && !part.equals(key.partOf(key.history.at(judgement.offset())))) {
          return true;
        }
      }
    }
    return false;
  }

  private Finding contradiction(TransactionPart part, int r) throws IOException {
    Replica replica = context.replicas().get(r);
    boolean isCommit = decisions.settled(part).orElseThrow();
    List<Step> steps = new ArrayList<>();
    steps.add(seen.dataStep(r, part));
    Confidence confidence;
    if (part.outcome() == Outcomes.Outcome.UNPROVEN) {
      Optional<MarkerKinds.Kind> byKeys = kinds.byKeys(part, r);
      confidence = byKeys.map(MarkerKinds.Kind::confidence).orElse(Confidence.INFERRED);
      byKeys.ifPresent(k -> steps.addAll(k.steps()));
    } else {
      confidence =
          part.decision().map(CoordinatorWord.Decision::confidence).orElse(Confidence.DERIVED);
      steps.add(new Step(Confidence.OBSERVED, part.proof(), MarkerKinds.proofRule(part)));
    }
    seen.decidingStep(r, part).or(() -> seen.stillDecidingStep(r, part)).ifPresent(steps::add);
    MarkerPlace place =
        MarkerPlace.find(
            replica,
            part,
            withoutTombstones(transactions.endCandidatesOfWhole(part, CANDIDATES)),
            context.wasCutOffMoreThanOnce(r),
            isPlaceContested(r, part));
    CutCandidates.note(notes, place.candidates(), replica.name(), "the marker");
    steps.addAll(place.steps());
    boolean isStillToCome = transactions.ownOutcome(r, part).isEmpty();
    boolean isGone =
        isStillToCome && place.candidates().from(replica.logEndOffset()).equals(place.candidates());
    FindingKind kind =
        !isGone
            ? MarkerKinds.lost(isCommit)
            : transactions.mayBeHealed(r, part)
                ? FindingKind.MARKER_AT_RISK
                : FindingKind.MARKER_GONE_BEFORE_CATCH_UP;
    List<String> assumptions = new ArrayList<>(ASSUMPTIONS);
    assumptions.addAll(place.assumptions());
    kinds.speaking(part).ifPresent(d -> assumptions.addAll(d.assumptions()));
    Exhibits exhibits = exhibits(r, part, -1);
    if (place.showsOpen() != null) {
      exhibits.snapshot(replica, place.showsOpen(), "shows the transaction open");
    }
    List<OldCleanerBugs.Suspicion> suspicions =
        bugs.of(r, part, place.candidates().ranges(), Optional.of(isCommit));
    suspicions.forEach(suspicion -> steps.add(suspicion.step(replica.name())));
    boolean mayBeTombstone = confidence == Confidence.INFERRED;
    List<Reading> readings = new ArrayList<>();
    if (mayBeTombstone) {
      readings.add(
          new Reading(
              kind, List.of("the transaction was " + (isCommit ? "committed" : "aborted"))));
      if (isStillToCome && !isGone) {
        readings.add(
            new Reading(
                FindingKind.MARKER_GONE_BEFORE_CATCH_UP,
                List.of("the marker lay past " + replica.name() + "'s log end")));
      }
      readings.addAll(kinds.tombstoneReadings(part, r, !isCommit));
    }
    return new FindingBuilder(
            kind,
            Fingerprint.of(kind, context, replica, null, part.firstOffset()),
            replica.name(),
            summary(kind, replica.name(), part, place.offset()))
        .confidence(confidence)
        .among(place.offset(), place.candidates().ranges())
        .producerId(part.producerId())
        .reasoning(steps)
        .assumptions(assumptions)
        .effects(effects.of(part, r))
        .remedy(
            isGone
                ? Remedies.goneBeforeCatchUp(context, replica.name())
                : Remedies.lostMarker(context, replica.name(), false))
        .exhibits(exhibits.toList())
        .readings(withSuspicions(readings, suspicions, kind, replica.name()))
        .picture(picture(part, null, place.candidates().ranges()))
        .timeline(part.decision().map(Timeline::ofDecision).orElse(List.of()))
        .build();
  }

  private static String summary(
      FindingKind kind, String replica, TransactionPart part, Long offset) {
    String marker = MarkerKinds.marker(kind);
    String transaction =
        " of producer "
            + part.producerId()
            + "'s transaction at "
            + Offsets.text(new OffsetRange(part.firstOffset(), part.lastOffset()));
    String at = offset == null ? "" : ", at " + offset;
    return switch (kind) {
      case MARKER_AT_RISK ->
          replica + " still needs " + marker + transaction + at + ", and it may be gone by then";
      case MARKER_GONE_BEFORE_CATCH_UP ->
          marker
              + transaction
              + at
              + " is gone everywhere before "
              + replica
              + " has received it; the replica will diverge the moment it returns";
      default -> replica + " never received " + marker + transaction + at;
    };
  }

  private List<String> remedy(FindingKind kind, String replica, MarkerLoss loss) {
    return switch (kind) {
      case MARKER_AT_RISK -> Remedies.atRisk(context, replica);
      case MARKER_GONE_BEFORE_CATCH_UP -> Remedies.goneBeforeCatchUp(context, replica);
      default ->
          Remedies.lostMarker(
              context,
              replica,
              loss.row() == MarkerCase.I
                  && !loss.transaction().end().orElseThrow().isInDeletedOnly());
    };
  }

  private Exhibits exhibits(int r, TransactionPart part, int witness) throws IOException {
    Exhibits exhibits = new Exhibits();
    Replica replica = context.replicas().get(r);
    exhibits.batch(replica, part.firstOffset(), "data of the transaction");
    kinds.speaking(part).ifPresent(d -> d.exhibits().forEach(exhibits::add));
    Optional<ProducerEvent> deciding = transactions.ledger().decidingOn(r, part);
    if (deciding.isPresent()) {
      exhibits.batch(
          replica, deciding.get().firstOffset(), "the marker that decides it there instead");
    }
    if (witness >= 0 && witness != r) {
      exhibits.absence(
          context.replicas().get(witness),
          part.firstOffset(),
          "the transaction's data is gone here, or the log continues here");
    }
    return exhibits;
  }

  private void addEnd(Exhibits exhibits, TransactionEnd end) {
    seen.inDeleted(end).ifPresent(found -> exhibits.add(found.exhibit()));
    for (int r = 0; r < context.replicas().size(); r++) {
      boolean isFull = (end.fullMask() & 1 << r) != 0;
      boolean isGravestone = (end.gravestoneMask() & 1 << r) != 0;
      if (!isFull && !isGravestone) {
        continue;
      }
      try {
        exhibits.batch(
            context.replicas().get(r),
            end.offset(),
            isFull ? "the marker" : "the empty control batch that is left of the marker");
      } catch (IOException e) {
        notes.add(new NotExamined(context.name(r), "offset " + end.offset(), e.getMessage(), true));
      }
    }
  }

  private Picture picture(TransactionPart part, TransactionEnd end, List<OffsetRange> candidates)
      throws IOException {
    Pictures pictures = new Pictures(context);
    part.data().stream()
        .limit(4)
        .forEach(
            d ->
                pictures.range(
                    new OffsetRange(d.firstOffset(), d.lastOffset()),
                    d.mask(),
                    "data of the transaction",
                    false));
    if (end != null) {
      pictures.record(
          end.offset(),
          end.fullMask(),
          end.kind().map(kind -> "its " + kind).orElse("its end, emptied"),
          true);
    }
    candidates.stream()
        .limit(3)
        .forEach(c -> pictures.range(c, 0, "where its marker may have been", true));
    long after = candidates.isEmpty() ? part.lastOffset() : candidates.get(0).last();
    return pictures.next(after).toPicture();
  }
}
