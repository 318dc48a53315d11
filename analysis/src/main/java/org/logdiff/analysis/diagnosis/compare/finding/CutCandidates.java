package org.logdiff.analysis.diagnosis.compare.finding;

import java.util.List;
import org.logdiff.analysis.evidence.replica.walk.CandidateOffsets;
import org.logdiff.analysis.report.NotExamined;

/** Says that a list of candidates was cut, so that nobody takes its last ranges for gaps. */
final class CutCandidates {
  private CutCandidates() {}

  /**
   * Adds a note if there are more candidates than were told apart.
   *
   * @param what was at one of them
   */
  static void note(
      List<NotExamined> notes, CandidateOffsets candidates, String replica, String what) {
    if (candidates.isCut()) {
      notes.add(
          new NotExamined(
              replica,
              "the exact offsets at which " + what + " may have been",
              "there are too many; the last range of candidates covers many gaps and the records"
                  + " between them",
              false));
    }
  }
}
