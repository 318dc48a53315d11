package org.logdiff.cli.output.text;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.cli.output.text.Summary.Paragraph;

/** Findings that are told in one paragraph, however many partitions they are in. */
sealed interface CauseParagraph permits MissedRecords, MarkersLostOnAll, FindingsOfKind {
  /** The order in which causes are told. */
  enum Urgency {
    START_DESTROYS_DATA,
    AFFECTS_CONSUMERS_NOW,
    AFFECTS_CONSUMERS_LATER,
    DIVERGES_ON_RETURN,
    OTHER_ERROR,
    LEAVES_VERDICT_OPEN,
    WARNING,
    INFO
  }

  /** Not empty. */
  List<PlacedFinding> findings();

  Urgency urgency();

  /**
   * Orders causes, within a run and across the clusters of a fleet. A lower number is graver. The
   * urgency counts most, then whether the replica is certainly at fault, then the effect on the
   * replica, and last the effect on consumers.
   */
  default int gravity() {
    PlacedFinding first = findings().get(0);
    KindMeaning meaning = KindMeaning.of(first.finding());
    int gravity = urgency().ordinal() * 2 + (first.isOnlyProbable() ? 1 : 0);
    gravity = gravity * KindMeaning.values().length + meaning.ordinal();
    return gravity * Symptom.values().length
        + (this instanceof MissedRecords ? Symptom.of(first).ordinal() : 0);
  }

  /** What it means, in one short sentence for the first line; empty if that takes more. */
  Optional<String> consequence();

  /**
   * The cause in words.
   *
   * @param namesPartitions false if the first line has named the only one
   * @param isFirst whether the first line has told its consequence
   */
  Paragraph paragraph(boolean namesPartitions, boolean isFirst);

  /** The same with one example. */
  default Summary.Paragraph shortParagraph(boolean namesPartitions, boolean isFirst) {
    return paragraph(namesPartitions, isFirst);
  }
}
