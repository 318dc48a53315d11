package org.logdiff.analysis.compare.finding;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.logdiff.analysis.compare.diagnosis.Difference;
import org.logdiff.analysis.compare.diagnosis.Explanation;
import org.logdiff.analysis.compare.diagnosis.Story;
import org.logdiff.analysis.compare.evidence.Offsets;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.replica.walk.Candidates;
import org.logdiff.analysis.report.Fault;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Reading;

/** Puts the stories that are left beside a finding into words, each once. */
record Readings(PartitionContext context) {
  private static final String NOT_MISLED = "no cleaner was misled by a missed transaction marker";

  /** A story, and what must hold instead if another is the true one. */
  private record Told(Reading reading, List<String> otherwise) {
    Told(Reading reading, String otherwise) {
      this(reading, List.of(otherwise));
    }
  }

  /**
   * Empty if no other story is left. Else that of the finding first, unless a copy may not be
   * whole: that is to be asked before all else.
   */
  List<Reading> of(Explanation explanation, Story told) {
    String own = context.name(told.replica());
    List<Integer> alsoBlamed =
        explanation.told().stream().map(Story::replica).filter(r -> r != told.replica()).toList();
    List<Told> others =
        explanation.stories().stream()
            .filter(story -> story != told && !alsoBlamed.contains(story.replica()))
            .map(story -> words(explanation.difference(), story))
            .toList();
    List<Reading> readings =
        new ArrayList<>(
            own(
                explanation.difference(),
                told,
                others.stream().flatMap(other -> other.otherwise.stream()).distinct().toList()));
    others.forEach(other -> readings.add(other.reading));
    return readings.size() == 1
        ? List.of()
        : readings.stream()
            .map(reading -> own.equals(reading.replica()) ? reading.on(null) : reading)
            .distinct()
            .sorted(Comparator.comparing(reading -> reading.kind() != FindingKind.MISSING_SEGMENT))
            .toList();
  }

  /** Of a dispute: each with its replica named. */
  List<Reading> ofAll(List<Explanation> explanations) {
    return explanations.stream()
        .flatMap(
            each ->
                each.stories().stream()
                    .sorted(Comparator.comparingInt(this::rank))
                    .map(story -> words(each.difference(), story).reading))
        .distinct()
        .toList();
  }

  /** A lost value first, unless it takes an unclean election that the settings do not allow. */
  private int rank(Story story) {
    if (story.cause() instanceof Story.TailCutOff
        && story.support() != Story.Support.TRACED
        && context.cluster().leadership().uncleanElectionsAfter(-1).isEmpty()
        && context.isUncleanElectionSetTo(false)) {
      return 2;
    }
    return story.cause() instanceof Story.Loss ? 0 : 1;
  }

  private List<Reading> own(Difference difference, Story told, List<String> assumptions) {
    Reading plain = words(difference, told).reading;
    if (told.cause() instanceof Story.SegmentNotCopied) {
      return List.of(
          plain,
          new Reading(
              FindingKind.UNEXPLAINED_LOSS,
              List.of("what is missing there was lost together, as with a segment")));
    }
    if (told.cause() instanceof Story.TombstoneGone gone
        && gone.kind() != FindingKind.LOST_TOMBSTONE
        && !gone.place().within().isEmpty()) {
      return List.of(
          at(gone.kind(), gone.place().beyond(), assumptions),
          at(FindingKind.LOST_TOMBSTONE, gone.place().within(), assumptions));
    }
    boolean isPlain =
        told.cause() instanceof Story.TombstoneGone
            || told.cause() instanceof Story.TombstoneSeen
            || told.cause() instanceof Story.Lost;
    return List.of(isPlain ? new Reading(plain.kind(), null, assumptions, plain.faults()) : plain);
  }

  private static Reading at(FindingKind kind, Candidates place, List<String> assumptions) {
    return new Reading(
        kind,
        null,
        Stream.concat(
                assumptions.stream(), Stream.of("the tombstone was at " + Offsets.text(place)))
            .toList(),
        List.of(new Fault(LifeEvent.AWAY, null, place.ranges(), false, List.of())));
  }

  private Told words(Difference difference, Story story) {
    String name = context.name(story.replica());
    if (story.cause() instanceof Story.OtherOutcome other) {
      return new Told(
          other.reading().on(Objects.requireNonNullElse(other.reading().replica(), name)),
          other.taken());
    }
    return story.cause() instanceof Story.Loss loss
        ? ofLoss(name, loss)
        : ofDeletion(name, difference, story.cause());
  }

  private Told ofLoss(String name, Story.Loss loss) {
    if (loss instanceof Story.AbortMissed missed) {
      return new Told(
          missed.aborts().isEmpty()
              ? reading(
                  FindingKind.LOST_ABORT_MARKER,
                  name,
                  LifeEvent.MISLED_CLEANER,
                  name
                      + " received an aborted record of the key and not its ABORT; a later COMMIT ended it there instead, and the cleaner let it supersede the value")
              : MissedEndReadings.misled(context, missed.aborts()),
          NOT_MISLED);
    }
    if (loss instanceof Story.SupersededByKept kept) {
      return new Told(
          reading(
              FindingKind.UNEXPLAINED_LOSS,
              name,
              LifeEvent.MISLED_CLEANER,
              "the cleaner of "
                  + name
                  + " let the record at "
                  + kept.offset()
                  + " supersede the value, though no COMMIT ends it there: a .txnindex was lost, or a marker removed too early"),
          NOT_MISLED);
    }
    if (loss instanceof Story.CommitOfValueMissed missed) {
      return new Told(
          reading(
              FindingKind.UNEXPLAINED_LOSS,
              name,
              LifeEvent.MISLED_CLEANER,
              name
                  + " lacked the COMMIT of producer "
                  + missed.part().producerId()
                  + "'s transaction at "
                  + missed.part().firstOffset()
                  + ", and its cleaner removed the value as aborted"),
          NOT_MISLED);
    }
    if (loss instanceof Story.TailCutOff) {
      return new Told(
          reading(
              FindingKind.UNEXPLAINED_LOSS,
              name,
              LifeEvent.TAIL_CUT_OFF,
              "a leader was elected uncleanly since: "
                  + name
                  + " compacted the value away because of a later one, which was then truncated"),
          "no leader was elected uncleanly since");
    }
    if (loss instanceof Story.CleanedPastHighWatermark) {
      return new Told(
          reading(
              FindingKind.UNEXPLAINED_LOSS,
              name,
              LifeEvent.CLEANER_BUG,
              name
                  + " compacted the value away because of a later one above the high watermark, which was then truncated (KAFKA-13194, a bug of old releases such as Kafka 2.8.0)"),
          "no cleaner has passed the high watermark");
    }
    String deleted = "a later tombstone has removed the value elsewhere";
    if (loss instanceof Story.SegmentNotCopied segment) {
      return new Told(
          reading(
              FindingKind.MISSING_SEGMENT,
              name,
              LifeEvent.INCOMPLETE_COPY,
              name
                  + " has no batch from there to "
                  + (segment.goesOnAt() - 1)
                  + ", and may lack a segment; check whether the copy is complete"),
          deleted);
    }
    return new Told(
        reading(
            FindingKind.UNEXPLAINED_LOSS,
            name,
            LifeEvent.UNKNOWN,
            name + " lost the value in another way, for example with a file"),
        deleted);
  }

  private Told ofDeletion(String name, Difference difference, Story.Cause cause) {
    if (cause instanceof Story.TombstoneAgainstHistory) {
      return new Told(
          reading(
              FindingKind.LOST_TOMBSTONE,
              name,
              LifeEvent.UNKNOWN,
              "the key was deleted, and "
                  + name
                  + " lacks the tombstone for a reason that the history of the ISR does not show, such as a restore from a backup"),
          "the key was not deleted");
    }
    if (cause instanceof Story.CommitUnseen unseen) {
      return new Told(MissedEndReadings.deletedByMissed(unseen.commits()).on(name), NOT_MISLED);
    }
    if (cause instanceof Story.CommitOfData data) {
      return ofCommit(name, data.taken().part().producerId(), data.taken().part().firstOffset());
    }
    if (cause instanceof Story.CommitInIndex index) {
      return ofCommit(name, index.missed().producerId(), index.missed().firstOffset());
    }
    if (cause instanceof Story.CommitBetweenIndexes indexes) {
      return ofCommit(
          name, indexes.own().entry().producerId(), indexes.own().entry().firstOffset());
    }
    if (cause instanceof Story.CommitInSnapshot open) {
      return ofCommit(name, open.transaction().producerId(), open.transaction().firstOffset());
    }
    String how =
        cause instanceof Story.TombstoneMissedByAll
            ? "a tombstone followed that "
                + context.names(difference.value().mask() | 1 << difference.losers().get(0))
                + " all missed; the replica that cleaned it away is not given, or was rebuilt since"
            : "the key was deleted, and " + name + " never received the tombstone";
    return new Told(
        reading(
            cause instanceof Story.TombstoneGone gone ? gone.kind() : FindingKind.LOST_TOMBSTONE,
            name,
            LifeEvent.AWAY,
            how),
        "the key was not deleted");
  }

  private static Told ofCommit(String name, long producerId, long firstOffset) {
    return new Told(
        new Reading(
            FindingKind.LOST_COMMIT_MARKER,
            name,
            List.of(
                name
                    + " received the tombstone in producer "
                    + producerId
                    + "'s transaction at "
                    + firstOffset
                    + ", missed the COMMIT, and cleaned it away as aborted"),
            List.of(new Fault(LifeEvent.MISLED_CLEANER, producerId, List.of(), false, List.of()))),
        NOT_MISLED);
  }

  private static Reading reading(
      FindingKind kind, String name, LifeEvent event, String assumption) {
    return new Reading(kind, name, List.of(assumption)).by(event, List.of());
  }
}
