package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import java.util.List;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;

/**
 * Stands in for {@link KnownCauses} in a logdiff that lacks one cause, by default the lost range.
 */
public final class FewerCauses {
  private static volatile String leftOut;

  private FewerCauses() {}

  /** From now on, the cause with this class name is missing altogether. */
  public static void leaveOut(String cause) {
    leftOut = cause;
  }

  public static List<Cause> all(CauseEvidence evidence) {
    if (leftOut != null) {
      return KnownCauses.all(evidence).stream()
          .filter(cause -> !cause.getClass().getSimpleName().equals(leftOut))
          .toList();
    }
    return KnownCauses.all(evidence).stream()
        .map(cause -> cause instanceof LostRange range ? lastResortOf(range) : cause)
        .toList();
  }

  /**
   * The search needs some answer where no tombstone fits, and {@link LostRange} also gives the
   * answer "unexplained". Only that answer stays, and nothing looks for ranges any more.
   */
  private static Cause lastResortOf(LostRange range) {
    return new Cause() {
      @Override
      public void ifNoTombstoneFits(Inquiry inquiry, Tombstone.NoneFits none) {
        range.ifNoTombstoneFits(inquiry, none);
      }
    };
  }
}
