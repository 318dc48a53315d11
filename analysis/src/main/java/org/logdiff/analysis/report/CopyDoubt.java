package org.logdiff.analysis.report;

import java.util.List;

/**
 * Why a finding may be a fault of the copy that was examined, and not of a broker.
 *
 * @param replica whose copy is in doubt; null for the finding's own replica
 * @param earlier the doubt that the finding had before this one was raised; null for none
 */
public record CopyDoubt(Reason reason, String replica, CopyDoubt earlier) {

  /** How the copy can have gone wrong. */
  public enum Reason {
    /** The log cleaner may have replaced or merged segments while the files were copied. */
    CHANGED_DURING_COPY(
        "the log changed while its files were copied, and the broker's replica is intact"),
    /** The same would explain the finding, but the copy shows no sign of it. */
    CHANGED_WITHOUT_SIGN(null),
    /** The records that a replica lacks end where one of its segments begins. */
    SEGMENT_LEFT_OUT("a segment was left out of the copy"),
    /** The offsets that a replica lacks are exactly one segment. */
    FILE_LEFT_OUT("a file was left out of the copy, and the broker's replica is intact"),
    /** A segment ends too early. */
    FILE_CUT_SHORT("the copy is incomplete, and the broker's own file is intact"),
    /** A segment ends too early, and its broker may have been running. */
    CUT_WHILE_RUNNING(FILE_CUT_SHORT.assumption),
    /** The finding holds only if the brokers were down, and the files do not show that. */
    BROKER_MAY_HAVE_RUN(null),
    /** A running broker may have created or renamed the file after its directory was listed. */
    FILE_MAY_BE_NEWER(null),
    /** Kafka has not deleted the first segments, so perhaps only the copy lacks them. */
    FIRST_SEGMENTS_LEFT_OUT(null);

    /** What a report says if it lists the copy as a possible cause; null if it does not. */
    private final String assumption;

    Reason(String assumption) {
      this.assumption = assumption;
    }
  }

  boolean has(Reason wanted) {
    return reason == wanted || (earlier != null && earlier.has(wanted));
  }

  /** The latest doubt that a report lists as a possible cause; null for none. */
  CopyDoubt listed() {
    return reason.assumption != null ? this : earlier == null ? null : earlier.listed();
  }

  Reading asCause() {
    return new Reading(FindingKind.MISSING_SEGMENT, replica, List.of(reason.assumption));
  }
}
