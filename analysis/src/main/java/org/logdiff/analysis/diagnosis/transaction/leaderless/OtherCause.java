package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.List;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll.Doubt;

/** A reason why data can lack a marker of its own, although no change of leader has cost one. */
interface OtherCause {

  Verdict judge(UnmarkedData suspect);

  /**
   * @param doubt null if the cause explains the files, so that nothing is reported
   * @param assumptions under which the cause is ruled out
   */
  record Verdict(Doubt doubt, List<String> assumptions) {
    static final Verdict EXPLAINS = new Verdict(null, List.of());
    static final Verdict RULED_OUT = ruledOutIf();

    static Verdict ruledOutIf(String... assumptions) {
      return new Verdict(Doubt.NONE, List.of(assumptions));
    }

    /** Both this cause and a lost marker fit the files. */
    static Verdict leaves(Doubt doubt) {
      return new Verdict(doubt, List.of());
    }
  }
}
