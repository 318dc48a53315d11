package org.logdiff.analysis.diagnosis.transaction.leaderless;

import java.util.List;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll.Doubt;

/** A reason why data can lack a marker of its own, although no change of leader has cost one. */
interface OtherCause {

  Verdict judge(UnmarkedData suspect);

  /**
   * @param doubt null if the cause explains the files, so that nothing is reported
   * @param assumptions under which the cause is ruled out
   * @param provisos the assumptions that a cluster can break without a further fault
   */
  record Verdict(Doubt doubt, List<String> assumptions, Set<Proviso> provisos) {
    static final Verdict EXPLAINS = new Verdict(null, List.of(), Set.of());
    static final Verdict RULED_OUT = ruledOutIf();

    static Verdict ruledOutIf(String... assumptions) {
      return new Verdict(Doubt.NONE, List.of(assumptions), Set.of());
    }

    /** The cause is only unlikely. */
    Verdict unless(Proviso... events) {
      return new Verdict(doubt, assumptions, Set.of(events));
    }

    /** Both this cause and a lost marker fit the files. */
    static Verdict leaves(Doubt doubt) {
      return new Verdict(doubt, List.of(), Set.of());
    }
  }
}
