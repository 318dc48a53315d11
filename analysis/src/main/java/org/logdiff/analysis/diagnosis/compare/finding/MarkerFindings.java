package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.CommonAssumptions;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Blame;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Diagnosis;
import org.logdiff.analysis.diagnosis.compare.diagnosis.LostEnds;
import org.logdiff.analysis.diagnosis.compare.diagnosis.MarkerPlace;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OldCleanerBugs;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyProgress;
import org.logdiff.analysis.diagnosis.compare.evidence.LeaderlessTimes;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.compare.evidence.ScanRequest;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.MarkerCase;
import org.logdiff.analysis.diagnosis.transaction.MarkerLoss;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.bulk.Spool;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Picture;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.privacy.Shown;

/** Turns lost end markers, and outcomes that keys contradict, into findings. */
public final class MarkerFindings {

  private static final int RANGES_OF_DATA = 100;

  /** What the marker law rests on. */
  private static final List<String> ASSUMPTIONS =
      List.of(CommonAssumptions.INDEXES_WERE_INTACT, CommonAssumptions.CLEANERS_KEEP_MARKERS);

  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final OutcomeDecisions decisions;
  private final MarkerKinds kinds;
  private final MarkerSteps seen;
  private final MarkerEffects effects;
  private final List<LostEnds.LostEnd> ends;
  private final OldCleanerBugs bugs;
  private final LeaderlessTimes leaderless;
  private final SkippedMarkerReadings skipped;
  private final LostSegmentReadings segments;

  /** By the first offset of a transaction, the mask of the replicas that lack its marker. */
  private final Map<Long, Integer> lacking;

  private final List<NotExamined> notes;

  MarkerFindings(
      PartitionEvidence evidence,
      Diagnosis diagnosis,
      CoordinatorWord coordinator,
      CoordinatorWord siblings,
      List<NotExamined> notes) {
    PartitionEvidence.Details details = evidence.details().orElseThrow();
    this.notes = notes;
    context = evidence.context();
    transactions = evidence.transactions();
    decisions = diagnosis.outcomes();
    ends = diagnosis.ends();
    leaderless = details.leaderless();
    skipped = new SkippedMarkerReadings(evidence);
    segments = new LostSegmentReadings(evidence);
    lacking =
        ends.stream()
            .collect(
                Collectors.toMap(
                    end -> end.part().firstOffset(),
                    end -> 1 << end.replica(),
                    (one, other) -> one | other));
    kinds =
        new MarkerKinds(
            context, decisions, details.keysOfParts(), details.outages(), coordinator, siblings);
    seen = new MarkerSteps(context, transactions, details.deletedSegments());
    effects = new MarkerEffects(context, transactions, decisions, details.keysOfParts());
    bugs =
        new OldCleanerBugs(context, transactions, evidence.survey().events, details.markerKeys());
  }

  /** All findings about end markers. */
  List<Finding> findings(ScanRequest request) throws IOException {
    Spool<Finding> findings = request.listing().spool();
    KeyProgress progress =
        new KeyProgress(request, "judging the lost markers", ends.size(), "markers");
    for (MarkerLoss loss : transactions.losses()) {
      if (loss.row() == MarkerCase.HIDDEN_BY_DAMAGE) {
        notes.add(
            new NotExamined(
                context.name(loss.replica()),
                "the marker of producer "
                    + loss.part().producerId()
                    + "'s transaction at offset "
                    + loss.part().firstOffset(),
                loss.candidates().isEmpty()
                    ? "its marker may be in a part of the log that is damaged or was not copied"
                    : "so many offsets are missing that it is not known whether one is missing"
                        + " where its marker would have been",
                true));
      } else if (!LostEnds.counts(loss, decisions)) {
        notes.add(looksHalfCleaned(loss));
      }
    }
    decisions.all().stream()
        .filter(each -> each.basis() == OutcomeDecisions.Basis.WRITTEN_AGAIN)
        .forEach(each -> notes.add(isWrittenAgain(each.part())));
    for (LostEnds.LostEnd end : ends) {
      progress.advance(1);
      Finding finding =
          end.loss() == null
              ? contradiction(end.part(), end.replica(), end.place())
              : finding(end.loss(), end.place());
      findings.accept(
          segments.addedTo(
              skipped.addedTo(finding, end.part(), end.replica()), end.part(), end.replica()));
    }
    return findings.toList();
  }

  private NotExamined isWrittenAgain(TransactionPart part) {
    return new NotExamined(
        context.name(Integer.numberOfTrailingZeros(part.holders())),
        "whether producer "
            + part.producerId()
            + "'s data at offset "
            + part.firstOffset()
            + " was aborted or deleted",
        "another replica has removed that data. Its keys have been written again, so all replicas end with the same values",
        false);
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

  private Finding finding(MarkerLoss loss, MarkerPlace place) throws IOException {
    Replica replica = context.replicas().get(loss.replica());
    TransactionPart part = loss.part();
    MarkerKinds.Kind kind = kinds.kind(loss);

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
    assumptions.addAll(kinds.assumptions(part, kind.kind()));
    Exhibits exhibits = exhibits(loss.replica(), part, loss.witness());
    loss.transaction().end().ifPresent(end -> addEnd(exhibits, end));
    if (place.showsOpen() != null) {
      exhibits.snapshot(replica, place.showsOpen(), "shows the transaction open");
    }
    FindingDetail detail = detail(kind.kind(), part, loss.replica(), place);
    boolean isObserved = loss.row() == MarkerCase.MARKER_ELSEWHERE && loss.isExact();
    return new FindingBuilder(
            kind.kind(),
            context.fingerprint(kind.kind(), replica, part.firstOffset()),
            replica.name(),
            summary(
                kind.kind(),
                detail,
                replica.name(),
                part,
                place.assumptions().isEmpty() ? place.offset() : null))
        .aliases(context.aliases(kind.kind(), replica, part.firstOffset()))
        .assumedPlace(!place.assumptions().isEmpty())
        .records(dataOf(part))
        .confidence(kind.confidence())
        .among(place.offset(), place.candidates().ranges())
        .producerId(part.producerId())
        .reasoning(steps)
        .assumptions(isObserved ? ASSUMPTIONS : assumptions)
        .effects(effects.of(part, loss.replica()))
        .exhibits(exhibits.toList())
        .causes(withSuspicions(kinds.readings(kind, loss), suspicions, kind.kind(), replica.name()))
        .picture(picture(part, loss.transaction().end().orElse(null), place.candidates().ranges()))
        .timeline(new Timeline(context).ofMarker(loss, place.offset()))
        .detail(
            detail.with(it -> {
              it.blame =
                  PartitionTransactions.isProven(loss)
                      ? Blame.EVERY_CAUSE
                      : Blame.MOST_LIKELY_CAUSE;
              it.marker.mayBeLostWithoutLeader = mayBeLostWithoutLeader(part);
              it.marker.replacedBy =
                  Lack.ofMarker(
                      isReplacedOnAll(part, ProducerEvent.Kind.COMMIT),
                      isReplacedOnAll(part, ProducerEvent.Kind.ABORT));
            }))
        .build();
  }

  private FindingDetail detail(
      FindingKind kind, TransactionPart part, int replica, MarkerPlace place) {
    ProducerEvent.Kind own = transactions.ownOutcome(replica, part).orElse(null);
    boolean isNeeded = KindMeaning.of(kind).isOfReplicaBehind();
    boolean isAborted =
        part.outcome() == Outcomes.Outcome.ABORTED
            || decisions
                .of(part)
                .filter(each -> each.isSettled() && each.isProvenByOlderRecord())
                .isPresent();
    OptionalLong decidedMs =
        kinds
            .speaking(part)
            .filter(each -> decisions.settled(part).equals(Optional.of(each.isCommit())))
            .map(CoordinatorWord.Decision::decidedMs)
            .orElse(OptionalLong.empty());
    return FindingDetail.of(
            LossDetail.among(place.possible())
                .decidedAt(decidedMs)
                .with(effects.removedValues(part, replica)))
        .with(it -> {
          it.marker.isOutcomeOnlyLikely =
              isCommit(kind).isPresent()
                  && part.outcome() == Outcomes.Outcome.UNPROVEN
                  && decisions.of(part).filter(each -> !each.isProvenByOlderRecord()).isPresent();
          it.marker.servedAs =
              Lack.ofMarker(own == ProducerEvent.Kind.COMMIT, own == ProducerEvent.Kind.ABORT);
          if (isNeeded) {
            it.marker.needed =
                Lack.ofMarker(part.outcome() == Outcomes.Outcome.COMMITTED, isAborted);
          }
        });
  }

  private boolean mayBeLostWithoutLeader(TransactionPart part) {
    return leaderless.lastBetween(part.lastOffset(), part.nextOffset()) >= 0
        && (isReplacedOnAll(part, ProducerEvent.Kind.COMMIT)
            || isReplacedOnAll(part, ProducerEvent.Kind.ABORT));
  }

  private boolean isReplacedOnAll(TransactionPart part, ProducerEvent.Kind marker) {
    return IntStream.range(0, context.replicas().size())
        .filter(replica -> !onlyLagsBefore(part, replica))
        .allMatch(replica ->
            transactions.ownOutcome(replica, part).equals(Optional.of(marker))
                && (lacking.getOrDefault(part.firstOffset(), 0) & 1 << replica) != 0);
  }

  /** Such a replica will copy the leader's outcome. One with a loss of its own is rebuilt. */
  private boolean onlyLagsBefore(TransactionPart part, int replica) {
    return context.replicas().get(replica).logEndOffset() <= part.firstOffset()
        && lacking.values().stream().noneMatch(replicas -> (replicas & 1 << replica) != 0);
  }

  /** Bugs can only have taken what the replica had received. */
  private List<OldCleanerBugs.Suspicion> suspicions(
      MarkerLoss loss, FindingKind kind, MarkerPlace place) {
    if (loss.row() == MarkerCase.AT_RISK || loss.row() == MarkerCase.GONE_BEFORE_CATCH_UP) {
      return List.of();
    }
    return bugs.of(loss.replica(), loss.part(), place.candidates().ranges(), isCommit(kind));
  }

  private static Optional<Boolean> isCommit(FindingKind kind) {
    Lack lack = KindTable.of(kind).lack();
    return lack.isKnownMarker() ? Optional.of(lack == Lack.COMMIT) : Optional.empty();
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

  private Finding contradiction(TransactionPart part, int r, MarkerPlace place) throws IOException {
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
    assumptions.addAll(kinds.assumptions(part, kind));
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
    FindingDetail detail = detail(kind, part, r, place);
    return new FindingBuilder(
            kind,
            context.fingerprint(kind, replica, part.firstOffset()),
            replica.name(),
            summary(
                kind,
                detail,
                replica.name(),
                part,
                place.assumptions().isEmpty() ? place.offset() : null))
        .aliases(context.aliases(kind, replica, part.firstOffset()))
        .assumedPlace(!place.assumptions().isEmpty())
        .records(dataOf(part))
        .confidence(confidence)
        .among(place.offset(), place.candidates().ranges())
        .producerId(part.producerId())
        .reasoning(steps)
        .assumptions(assumptions)
        .effects(effects.of(part, r))
        .exhibits(exhibits.toList())
        .causes(withSuspicions(readings, suspicions, kind, replica.name()))
        .picture(picture(part, null, place.candidates().ranges()))
        .timeline(part.decision().map(Timeline::ofDecision).orElse(List.of()))
        .detail(detail)
        .build();
  }

  private static String summary(
      FindingKind kind, FindingDetail detail, String replica, TransactionPart part, Long offset) {
    String marker = MarkerKinds.marker(Lack.of(KindTable.of(kind), detail));
    String transaction =
        " for "
            + Offsets.named(new OffsetRange(part.firstOffset(), part.lastOffset()))
            + ", producer "
            + part.producerId();
    String at = offset == null ? "" : " (offset " + offset + ")";
    return switch (KindMeaning.of(kind)) {
      case AT_RISK ->
          replica
              + " still needs "
              + marker
              + at
              + transaction
              + ", and compaction may remove it before it catches up";
      case GONE_BEFORE_CATCH_UP ->
          replica
              + " can no longer fetch "
              + marker
              + at
              + transaction
              + ": it was removed everywhere, and the replica will diverge as soon as it returns";
      default -> replica + " missed " + marker + at + transaction;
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
          replica,
          deciding.get().firstOffset(),
          "the marker that ends the transaction there instead");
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
        notes.add(
            new NotExamined(context.name(r), "offset " + end.offset(), Shown.message(e), true));
      }
    }
  }

  private Picture picture(TransactionPart part, TransactionEnd end, List<OffsetRange> candidates)
      throws IOException {
    Pictures pictures = new Pictures(context);
    part.data().stream()
        .limit(4)
        .forEach(d ->
            pictures.range(
                new OffsetRange(d.firstOffset(), d.lastOffset()),
                d.mask(),
                "data of the transaction",
                false));
    if (end != null) {
      pictures.record(
          end.offset(),
          end.fullMask(),
          end.kind()
              .map(kind -> "its " + kind)
              .orElse("the empty control batch left of its marker"),
          true);
    }
    candidates.stream()
        .limit(3)
        .forEach(c -> pictures.range(c, 0, "possible offset of lost marker", true));
    long after = candidates.isEmpty() ? part.lastOffset() : candidates.get(0).last();
    return pictures.next(after).toPicture();
  }

  /** The first batches, and the last one, which says where the transaction ends. */
  private static List<OffsetRange> dataOf(TransactionPart part) {
    int last = part.data().size() - 1;
    return IntStream.rangeClosed(0, last)
        .filter(i -> i < RANGES_OF_DATA - 1 || i == last)
        .mapToObj(part.data()::get)
        .map(data -> new OffsetRange(data.firstOffset(), data.lastOffset()))
        .toList();
  }
}
