package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import java.util.List;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;

/** Stands in for {@link KnownCauses} in a logdiff that has never heard of a lost range. */
public final class FewerCauses {
  private FewerCauses() {}

  public static List<Cause> all(CauseEvidence evidence) {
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
