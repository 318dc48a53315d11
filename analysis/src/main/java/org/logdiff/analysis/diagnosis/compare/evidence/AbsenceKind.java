package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.Arrays;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What is known of one absence from the ISR, what that proves, and what it only suggests
 * (docs/internals/semantics.md, 5.7). {@link AbsenceKinds} chooses the kind.
 *
 * <p>A cleaner stays below the high watermark, so it reaches a record that a replica lacks only
 * after that replica has left the ISR. It then keeps a tombstone or a marker for {@code
 * delete.retention.ms}. Source: {@code LogCleanerManager.cleanableOffsets}, {@code
 * Cleaner.cleanSegments}, Kafka 4.4.0.
 */
enum AbsenceKind {
  /** No record is missing at the offsets that the replica fetched in this absence. */
  NO_OFFSET_MISSING(Proves.NO_LOSS, Suggests.NOTHING),
  /** It was shorter than a delete.retention.ms that is known to have been in force. */
  SHORTER_THAN_KNOWN_RETENTION(Proves.NO_LOSS, Suggests.NOTHING),
  /** It was shorter than ten minutes, and than a delete.retention.ms that was seen later. */
  RESTART_UNDER_LATER_RETENTION(Proves.NOTHING, Suggests.ONLY_A_RESTART),
  /** It was shorter than the most likely delete.retention.ms, such as Kafka's default. */
  SHORTER_THAN_ASSUMED_RETENTION(Proves.NOTHING, Suggests.NO_LOSS),
  /** Lines of the text logs are missing, and can hide a long absence or a low retention. */
  HIDDEN_BY_MISSING_LINES(Proves.NOTHING, Suggests.NOTHING),
  /** The evidence shows the absence, but not when it began or ended. */
  UNKNOWN_LENGTH(Proves.NOTHING, Suggests.LOSS),
  /** It lasted as long as the known or most likely delete.retention.ms, or longer. */
  LONGER_THAN_RETENTION(Proves.NOTHING, Suggests.LOSS),
  /** It was not over at the last change of the ISR that the evidence shows. */
  NOT_OVER(Proves.NOTHING, Suggests.LOSS);

  /** Only this column may rule a cause out. */
  enum Proves {
    /** The replica missed nothing itself. It may still have copied a loss from its leader. */
    NO_LOSS,
    NOTHING
  }

  /** This column only ranks the causes that remain. */
  enum Suggests {
    /** As {@link #NO_LOSS}, and a cause that needs a loss in this absence is listed last. */
    ONLY_A_RESTART,
    /** Nothing was lost unless the retention was lower than it seems, so the plan asks for it. */
    NO_LOSS,
    NOTHING,
    LOSS
  }

  static final Set<AbsenceKind> LOSS_POSSIBLE = where(kind -> kind.proves == Proves.NOTHING);

  static final Set<AbsenceKind> LOSS_POSSIBLE_AND_OVER =
      where(kind -> kind.proves == Proves.NOTHING && kind != NOT_OVER);

  static final Set<AbsenceKind> LOSS_SUGGESTED = unprovenAnd(Suggests.LOSS);

  static final Set<AbsenceKind> LOSS_NEEDS_LOWER_RETENTION =
      unprovenAnd(Suggests.ONLY_A_RESTART, Suggests.NO_LOSS);

  static final Set<AbsenceKind> LOSS_NEEDS_NO_LOWER_RETENTION =
      unprovenAnd(Suggests.NOTHING, Suggests.LOSS);

  static final Set<AbsenceKind> MORE_THAN_A_RESTART =
      unprovenAnd(Suggests.NO_LOSS, Suggests.NOTHING, Suggests.LOSS);

  private final Proves proves;
  private final Suggests suggests;

  AbsenceKind(Proves proves, Suggests suggests) {
    this.proves = proves;
    this.suggests = suggests;
  }

  private static Set<AbsenceKind> unprovenAnd(Suggests... anyOf) {
    return where(kind -> kind.proves == Proves.NOTHING && Set.of(anyOf).contains(kind.suggests));
  }

  private static Set<AbsenceKind> where(Predicate<AbsenceKind> isChosen) {
    return Arrays.stream(values()).filter(isChosen).collect(Collectors.toUnmodifiableSet());
  }
}
