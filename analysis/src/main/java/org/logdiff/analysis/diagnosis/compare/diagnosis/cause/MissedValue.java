package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.POSSIBLE;

import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;

/**
 * A loser was out of the ISR while the value was written and compacted away, or has lost the value
 * with a file.
 *
 * <p><b>In the files:</b> the loser still has a tombstone of the key below the value. If the
 * loser's own cleaner had removed the value because of a later tombstone, it would have removed the
 * older tombstone too. So this loser's log is weak evidence of a deletion, and the loser is not
 * called correct.
 *
 * <p><b>Ruled out</b> if the loser has no older tombstone, or if a committed tombstone exists above
 * the value.
 *
 * <pre>
 * history: k=- | kill 3 | k=1 | kill 2 | k=- a=1 | clean 1 | back 2 3 | rebuild 1 from 3
 *
 * offset   0      1      2      3
 * kafka1   k=-    .      .      a=1
 * kafka2   k=-    k=1    .      a=1
 * kafka3   k=-    .      .      a=1
 *
 * finding: lost-tombstone on kafka2
 *   cause: lost-tombstone (away)
 *   cause: unexplained-loss on kafka1 (unknown)
 * verdict: kafka1 not-ruled-out, kafka2 probably-wrong, kafka3 in-doubt
 * </pre>
 */
record MissedValue() implements Cause {

  @Override
  public void ifTombstoneFits(Inquiry inquiry, Tombstone.Fits tombstone) {
    if (tombstone.offsetOnLoser() >= 0
        && tombstone.offsetOnLoser() < inquiry.difference().offset()) {
      inquiry.add(tombstone.loser(), POSSIBLE, new LostRange.Unexplained());
    }
  }
}
