package org.logdiff.analysis.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.align.Candidates;
import org.logdiff.analysis.key.CatchUp;
import org.logdiff.analysis.key.KeyCase;
import org.logdiff.analysis.key.KeyJudgement;
import org.logdiff.analysis.key.KeyState;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.analysis.transaction.Outcomes;
import org.logdiff.analysis.transaction.TransactionPart;

/** Turns what the table says of keys into findings with offsets, exhibits and reasons. */
final class KeyFindings {
  /** Law T and V hold for cleaners in which these bugs are fixed. */
  static final List<String> CLEANER_ASSUMPTIONS =
      List.of("the cleaners that ran on these replicas follow Kafka's rules for tombstones");

  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final RecordGaps gaps;
  private final ProducerSequences sequences;
  private final DeletedSegments deletedSegments;
  private final OutcomeDecisions decisions;
  private final VanishedFindings vanished;
  private final CutOffTails cutOffTails;
  private final List<NotExamined> notes;
  private final OutcomeReadings outcomes;
  private final MissedEndReadings missedEnds;
  private final LostValueFindings lostValues;
  private final TakenForAbortedFindings takenForAborted;

  KeyFindings(
      PartitionContext context,
      PartitionTransactions transactions,
      RecordGaps gaps,
      ProducerSequences sequences,
      DeletedSegments deletedSegments,
      OutcomeDecisions decisions,
      VanishedFindings vanished,
      CutOffTails cutOffTails,
      List<NotExamined> notes) {
    this.context = context;
    this.transactions = transactions;
    this.gaps = gaps;
    this.sequences = sequences;
    this.deletedSegments = deletedSegments;
    this.decisions = decisions;
    this.vanished = vanished;
    this.cutOffTails = cutOffTails;
    this.notes = notes;
    this.outcomes = new OutcomeReadings(context, transactions, decisions);
    this.missedEnds = new MissedEndReadings(context, transactions, decisions);
    this.lostValues = new LostValueFindings(context, transactions, gaps, decisions);
    this.takenForAborted = new TakenForAbortedFindings(context, transactions, notes);
  }

  /**
   * As {@link #finding}; a value that nobody can have deleted is lost on each replica that lacks
   * it.
   */
  List<Finding> findings(KeyEvaluation key, KeyJudgement judgement, OutcomeReading reading)
      throws IOException {
    List<Finding> findings = new ArrayList<>(finding(key, judgement, reading).stream().toList());
    if (judgement.row() == KeyCase.D
        && findings.stream().anyMatch(finding -> finding.kind() == FindingKind.UNEXPLAINED_LOSS)
        && !transactions.hidesTombstone(judgement.offset())) {
      for (int loser : key.witnesses(judgement.offset(), reading)) {
        if (loser != key.witnessOf(judgement)
            && !context.ranges().get(loser).mayHideAtOrAbove(judgement.offset())) {
          findings.add(lostValues.finding(key, judgement, loser, judgement.replica()));
        }
      }
    }
    return findings;
  }

  /** The finding for a judgement; empty if it cannot be decided, which the notes then say. */
  Optional<Finding> finding(KeyEvaluation key, KeyJudgement judgement, OutcomeReading reading)
      throws IOException {
    return switch (judgement.row()) {
      case C, D -> {
        Optional<KeyJudgement> proven = byProvenTombstone(key, judgement);
        yield proven.isPresent()
            ? Optional.of(observed(key, proven.get()))
            : inferred(key, judgement, reading);
      }
      case E_AT_RISK -> Optional.of(atRisk(key, judgement));
      case G ->
          Optional.of(lostValues.finding(key, judgement, judgement.replica(), judgement.witness()));
      case Q -> {
        notes.add(
            new NotExamined(
                context.name(judgement.replica()),
                "the key of the record at " + judgement.offset(),
                "the record that decides may lie in what is damaged or was not copied",
                true));
        yield Optional.empty();
      }
    };
  }

  /**
   * Row c by the latest tombstone above the value that certainly counts; empty if only keys speak
   * for any. A later value elsewhere, gone by a tombstone that is gone too (row d), does not make
   * the one that is there less lost.
   */
  private Optional<KeyJudgement> byProvenTombstone(KeyEvaluation key, KeyJudgement judgement) {
    if (judgement.row() == KeyCase.C && !isOfUnprovenOutcome(key, judgement.tombstoneOffset())) {
      return Optional.of(judgement);
    }
    return key.missedTombstone(judgement.replica(), judgement.offset())
        .map(
            record ->
                new KeyJudgement(
                    KeyCase.C,
                    judgement.replica(),
                    Integer.numberOfTrailingZeros(record.mask()),
                    judgement.offset(),
                    record.offset()));
  }

  /** Whether a tombstone is there, but only keys speak for its having been committed. */
  private static boolean isOfUnprovenOutcome(KeyEvaluation key, long tombstone) {
    TransactionPart part = key.partOf(key.history.at(tombstone));
    return part != null && part.outcome() == Outcomes.Outcome.UNPROVEN;
  }

  private Finding observed(KeyEvaluation key, KeyJudgement judgement) throws IOException {
    long tombstone = judgement.tombstoneOffset();
    Finding lostTombstone = observed(key, judgement, tombstone, judgement.witness(), null);
    TransactionPart part = key.partOf(key.history.at(tombstone));
    Optional<TakenForAborted> taken =
        part == null
            ? Optional.empty()
            : TakenForAborted.of(context, transactions, judgement.replica(), part);
    if (taken.isEmpty()) {
      return lostTombstone.with(outcomes.of(key, judgement, FindingKind.LOST_TOMBSTONE));
    }
    return taken.get().isInIndex() || taken.get().showsOpen() != null
        ? takenForAborted.finding(key, judgement, taken.get())
        : lostTombstone.with(
            TakenForAbortedFindings.readings(FindingKind.LOST_TOMBSTONE, taken.get()));
  }

  private Finding observed(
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
            replica.name() + " has a value of the key at " + judgement.offset(),
            null));
    steps.add(
        new Step(
            Confidence.OBSERVED,
            where
                + (Integer.bitCount(holders) > 1 ? " have" : " has")
                + " the key's tombstone at "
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
            "a cleaner never removes a tombstone while an older value of its key is there, so "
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
    exhibits.absence(replica, tombstone, "goes on here without the tombstone");
    return new FindingBuilder(
            FindingKind.LOST_TOMBSTONE,
            Fingerprint.of(
                FindingKind.LOST_TOMBSTONE, context, replica, key.history.hash, judgement.offset()),
            replica.name(),
            replica.name()
                + " never received the tombstone at "
                + tombstone
                + "; the value at "
                + judgement.offset()
                + " is alive again there")
        .at(tombstone)
        .key(new KeyEvidence(key.history.key()))
        .producerId(key.producerAt(judgement.offset()))
        .reasoning(steps)
        .effects(effectsOfLostTombstone(key, replica))
        .remedy(Remedies.lostTombstone(context, replica.name(), !context.names(holders).isEmpty()))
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

  private Optional<Finding> inferred(
      KeyEvaluation key, KeyJudgement judgement, OutcomeReading reading) throws IOException {
    Replica replica = context.replicas().get(judgement.replica());
    int w = key.witnessOf(judgement);
    Replica witness = context.replicas().get(w);
    KeyRecord orphan = key.history.at(judgement.offset());
    Optional<DeletedSegments.Found> inDeleted =
        deletedSegments.tombstone(key.history.key(), judgement.offset());
    if (inDeleted.isPresent()
        && context.ranges().get(judgement.replica()).covers(inDeleted.get().offset())) {
      return Optional.of(observed(key, judgement, inDeleted.get().offset(), w, inDeleted.get()));
    }
    List<Long> unprovenTombstones = unprovenTombstones(key, judgement);
    long above =
        unprovenTombstones.isEmpty()
            ? Math.max(judgement.offset(), key.highestOffset(decisions.settledReading()))
            : judgement.offset();
    TombstonePlace place =
        TombstonePlace.find(
            replica,
            orphan,
            above,
            context.ranges().get(judgement.replica()).end(),
            context.ranges().get(w).end(),
            unprovenTombstones,
            gaps,
            sequences,
            context.wasCutOffMoreThanOnce(judgement.replica()));
    if (place.candidates().isEmpty()) {
      return Optional.of(lostValues.finding(key, judgement, w, judgement.replica()));
    }
    if (context.ranges().get(judgement.replica()).wasReadEarlier() && !place.beyond().isEmpty()) {
      if (!place.within().isEmpty()
          && !context.receivedAllSince(judgement.replica(), judgement.offset())) {
        notes.add(
            new NotExamined(
                replica.name(),
                "the key of the record at " + judgement.offset(),
                "its tombstone may have come after this copy was made; copy all replicas again, at one time",
                true));
      }
      return Optional.empty();
    }
    boolean hasSource =
        !place.beyond().isEmpty()
            && new CatchUp(context.ranges())
                .hasSource(
                    judgement.replica(),
                    judgement.offset(),
                    place.beyond().ranges().get(0).first());
    if (place.within().isEmpty() && !hasSource) {
      return Optional.empty();
    }
    if (place.within().isEmpty() && context.ranges().get(judgement.replica()).partsAtEnd()) {
      notes.add(
          new NotExamined(
              replica.name(),
              "the key of the record at " + judgement.offset(),
              "its tombstone could only lie where the lineages have parted",
              true));
      return Optional.empty();
    }
    CutCandidates.note(
        notes,
        new Candidates(place.candidates(), place.isCut()),
        replica.name(),
        gaps.isOfManyKeys()
            ? "the tombstones"
            : "the tombstone of the value at " + judgement.offset());
    List<FindingKind> kinds = new ArrayList<>();
    if (hasSource) {
      kinds.add(FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP);
    }
    if (!place.within().isEmpty()) {
      kinds.add(FindingKind.LOST_TOMBSTONE);
    }
    if (kinds.get(0) == FindingKind.TOMBSTONE_GONE_BEFORE_CATCH_UP
        && new CatchUp(context.ranges()).mayBeHealed(judgement.replica(), judgement.offset())) {
      kinds.set(0, FindingKind.TOMBSTONE_AT_RISK);
    }
    FindingKind kind = kinds.get(0);
    boolean isLatent = kind != FindingKind.LOST_TOMBSTONE;
    long olderTombstone = KeyState.offset(key.states(reading)[w]);
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            Confidence.OBSERVED,
            replica.name() + " has a value of the key at " + judgement.offset(),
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
            "the last value of a key is removed only because of a later tombstone, which "
                + witness.name()
                + (isLatent
                    ? " has already removed; " + replica.name() + " has not received it yet"
                    : " has removed since and " + replica.name() + " never received"),
            isLatent ? "law V, 5.1 e" : "law V, 5.1 d"));
    steps.addAll(place.steps());
    List<String> assumptions = new ArrayList<>(CLEANER_ASSUMPTIONS);
    assumptions.addAll(place.assumptions());
    Exhibits exhibits = new Exhibits();
    exhibits.batch(replica, judgement.offset(), "the value that should be deleted");
    exhibits.absence(
        witness,
        judgement.offset(),
        "the witness has nothing at " + judgement.offset() + " and goes on here");
    if (place.cutOff() != null) {
      exhibits.snapshot(
          replica, place.cutOff(), "where the log ended when the replica was cut off");
    }
    Long offset = place.offset().isPresent() ? place.offset().getAsLong() : null;
    Pictures picture =
        new Pictures(context).record(judgement.offset(), orphan.mask(), "value of the key", false);
    place.candidates().stream()
        .limit(4)
        .forEach(c -> picture.range(c, 0, "where the tombstone may have been", true));
    List<Reading> readings =
        missedEnds.addedTo(
            otherReadings(key, judgement, kind, olderTombstone, witness),
            key,
            judgement,
            reading,
            kind);
    if (kinds.size() == 2) {
      readings = onBothSides(kind, place, readings);
    }
    readings = withCutOffTail(readings, key, judgement, reading, kind);
    return Optional.of(
        new FindingBuilder(
                kind,
                Fingerprint.of(kind, context, replica, key.history.hash, judgement.offset()),
                replica.name(),
                isLatent
                    ? "the tombstone of the value at "
                        + judgement.offset()
                        + " is gone everywhere before "
                        + replica.name()
                        + " has received it; the replica will diverge the moment it returns"
                    : replica.name()
                        + " never received a tombstone; the value at "
                        + judgement.offset()
                        + " is alive again there")
            .confidence(Confidence.INFERRED)
            .among(offset, place.candidates())
            .key(new KeyEvidence(key.history.key()))
            .producerId(key.producerAt(judgement.offset()))
            .reasoning(steps)
            .assumptions(assumptions)
            .effects(isLatent ? effects(key) : effectsOfLostTombstone(key, replica))
            .remedy(
                isLatent
                    ? Remedies.goneBeforeCatchUp(context, replica.name())
                    : Remedies.lostTombstone(context, replica.name(), false))
            .exhibits(exhibits.toList())
            .readings(readings)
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
            .build());
  }

  /** And that all which lack the value may have lost it by an unclean election, if that is so. */
  private List<Reading> withCutOffTail(
      List<Reading> readings,
      KeyEvaluation key,
      KeyJudgement judgement,
      OutcomeReading reading,
      FindingKind kind)
      throws IOException {
    List<Integer> losers = key.witnesses(judgement.offset(), reading);
    if (cutOffTails.sign(key.history.at(judgement.offset()), losers) == CutOffTails.Sign.NONE) {
      return readings;
    }
    List<Reading> all = new ArrayList<>(readings);
    if (all.isEmpty()) {
      all.add(new Reading(kind, List.of("no leader was elected uncleanly since")));
    }
    all.add(UndeletedValues.cutOff(context, losers.get(0)));
    return all;
  }

  /** The first of the readings, or the only one, told apart by where the tombstone was. */
  private static List<Reading> onBothSides(
      FindingKind kind, TombstonePlace place, List<Reading> readings) {
    List<String> shared = readings.isEmpty() ? List.of() : readings.get(0).assumptions();
    List<Reading> all = new ArrayList<>();
    all.add(
        new Reading(kind, with(shared, "the tombstone was at " + Offsets.text(place.beyond()))));
    all.add(
        new Reading(
            FindingKind.LOST_TOMBSTONE,
            with(shared, "the tombstone was at " + Offsets.text(place.within()))));
    readings.stream().skip(1).forEach(all::add);
    return all;
  }

  private static List<String> with(List<String> assumptions, String further) {
    List<String> all = new ArrayList<>(assumptions);
    all.add(further);
    return all;
  }

  /**
   * Tombstones that the replica lacks above its value, in transactions without a proven outcome.
   */
  private static List<Long> unprovenTombstones(KeyEvaluation key, KeyJudgement judgement) {
    return key.history.records().stream()
        .filter(record -> record.isTombstone() && record.offset() > judgement.offset())
        .filter(record -> !record.isOn(judgement.replica()))
        .map(KeyRecord::offset)
        .distinct()
        .filter(tombstone -> isOfUnprovenOutcome(key, tombstone))
        .toList();
  }

  private List<Reading> otherReadings(
      KeyEvaluation key,
      KeyJudgement judgement,
      FindingKind kind,
      long olderTombstone,
      Replica witness) {
    if (olderTombstone < 0 || olderTombstone > judgement.offset()) {
      return markerReadings(key, judgement, kind);
    }
    List<Reading> readings = new ArrayList<>();
    readings.add(new Reading(kind, List.of("a later tombstone has removed the value elsewhere")));
    markerReadings(key, judgement, kind).stream()
        .filter(reading -> reading.kind() != kind)
        .forEach(readings::add);
    readings.add(
        new Reading(
            FindingKind.UNEXPLAINED_LOSS,
            witness.name(),
            List.of(witness.name() + " has lost the value at " + judgement.offset())));
    return readings;
  }

  private List<Reading> markerReadings(
      KeyEvaluation key, KeyJudgement judgement, FindingKind kind) {
    List<Reading> readings = new ArrayList<>(outcomes.of(key, judgement, kind));
    for (long tombstone : unprovenTombstones(key, judgement)) {
      TransactionPart part = key.partOf(key.history.at(tombstone));
      TakenForAborted.of(context, transactions, judgement.replica(), part)
          .ifPresent(taken -> readings.addAll(TakenForAbortedFindings.readings(kind, taken)));
    }
    return readings.isEmpty() ? vanished.readings(judgement, kind) : readings;
  }

  private Finding atRisk(KeyEvaluation key, KeyJudgement judgement) throws IOException {
    Replica replica = context.replicas().get(judgement.replica());
    Replica witness = context.replicas().get(judgement.witness());
    long tombstone = judgement.tombstoneOffset();
    return new FindingBuilder(
            FindingKind.TOMBSTONE_AT_RISK,
            Fingerprint.of(
                FindingKind.TOMBSTONE_AT_RISK,
                context,
                replica,
                key.history.hash,
                judgement.offset()),
            replica.name(),
            replica.name()
                + " still needs the tombstone at "
                + tombstone
                + ", and not every replica that could lead still has it")
        .at(tombstone)
        .key(new KeyEvidence(key.history.key()))
        .producerId(key.producerAt(judgement.offset()))
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    replica.name()
                        + " ends at "
                        + replica.logEndOffset()
                        + " and has a value of the key at "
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
        .remedy(Remedies.atRisk(context, replica.name()))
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

  private List<TimelineEntry> timeline(KeyRecord tombstone) throws IOException {
    return tombstone.timestamp() < 0
        ? List.of()
        : new Timeline(context)
            .ofRecord("the tombstone", tombstone.offset(), tombstone.timestamp(), tombstone.mask());
  }

  private List<Effect> effectsOfLostTombstone(KeyEvaluation key, Replica late) {
    List<Effect> effects = new ArrayList<>(effects(key));
    CoordinatorEffects.ofLostTombstone(context.topic(), late.name()).ifPresent(effects::add);
    return effects;
  }

  private List<Effect> effects(KeyEvaluation key) {
    return new KeyView(key, context, transactions).effects();
  }
}
