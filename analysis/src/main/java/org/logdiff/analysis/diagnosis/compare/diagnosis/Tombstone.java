package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.diagnosis.compare.scan.DeletedSegments;
import org.logdiff.analysis.report.FindingKind;

/** What the files show of the tombstone that would explain a difference. */
public sealed interface Tombstone {
  /** Calls the method of a cause that applies to this evidence, if any does. */
  void presentTo(Cause cause, Inquiry inquiry) throws IOException;

  /** The files do not show that any replica is wrong, so no cause is tried. */
  record Undetermined(Doubt doubt) implements Tombstone {
    @Override
    public void presentTo(Cause cause, Inquiry inquiry) {}
  }

  /** The holder has yet to fetch the tombstone, and a possible leader has already removed it. */
  record Ahead() implements Tombstone {
    @Override
    public void presentTo(Cause cause, Inquiry inquiry) {
      cause.ifTombstoneIsAhead(inquiry);
    }
  }

  /**
   * @param replica a replica that has received the tombstone
   * @param inDeletedSegment null unless only a {@code .log.deleted} file has the tombstone
   */
  record Exists(long offset, int replica, DeletedSegments.Found inDeletedSegment)
      implements Tombstone {
    @Override
    public void presentTo(Cause cause, Inquiry inquiry) throws IOException {
      cause.ifTombstoneExists(inquiry, this);
    }
  }

  /**
   * @param kind whether the holder has missed the tombstone, or will miss it when it catches up
   * @param loser the replica whose log shows the key as deleted
   * @param offsetOnLoser the offset of a tombstone of the key that this replica has; -1 for none
   */
  record Fits(FindingKind kind, TombstonePlace place, int loser, long offsetOnLoser)
      implements Tombstone {
    @Override
    public void presentTo(Cause cause, Inquiry inquiry) throws IOException {
      cause.ifTombstoneFits(inquiry, this);
    }
  }

  /** See {@link Cause#ifOnlyLostTransactionFits}. */
  record InLostTransaction() implements Tombstone {
    @Override
    public void presentTo(Cause cause, Inquiry inquiry) throws IOException {
      cause.ifOnlyLostTransactionFits(inquiry);
    }
  }

  /**
   * @param isDeletionRuledOut whether the history of the ISR or of the elections rules out every
   *     tombstone, and not only one that the losers have received
   * @param losers the replicas that have lost the value; not empty
   * @param longerLogs the other replicas without the key, whose logs may have had a tombstone
   *     further on
   */
  record NoneFits(boolean isDeletionRuledOut, List<Integer> losers, List<Integer> longerLogs)
      implements Tombstone {
    @Override
    public void presentTo(Cause cause, Inquiry inquiry) throws IOException {
      cause.ifNoTombstoneFits(inquiry, this);
    }
  }
}
