package org.logdiff.analysis.diagnosis.compare.diagnosis.cause;

import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.ORDINARY;
import static org.logdiff.analysis.diagnosis.compare.diagnosis.Support.POSSIBLE;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Cause;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseEvidence;
import org.logdiff.analysis.diagnosis.compare.diagnosis.CauseWords;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Inquiry;
import org.logdiff.analysis.diagnosis.compare.diagnosis.ReplicaEvent;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Tombstone;
import org.logdiff.analysis.diagnosis.compare.diagnosis.TombstoneSearch;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;

/**
 * The holder was out of the ISR while the key was deleted. The leader's cleaner removed the value,
 * and after {@code delete.retention.ms} also the tombstone. A follower fetches from its own log end
 * offset, so the holder never received the tombstone. A replica that was copied from such a holder
 * has the same fault.
 *
 * <p><b>In the files:</b> the holder has the value, and the losers have the tombstone or nothing. A
 * tombstone that all have removed leaves a gap above the value.
 *
 * <p><b>Ruled out</b> if a holder has been in the ISR since the value was written, if there is no
 * gap, or if the loser has an older value. {@link TombstoneSearch} checks these, and {@link
 * TombstoneCount} checks that the gaps suffice for all keys.
 *
 * <pre>
 * history: k=1 | kill 2 | k=- a=1 | clean 1 3 | back 2
 * given: metadata log
 *
 * offset   0      1      2
 * kafka1   .      .      a=1
 * kafka2   k=1    .      a=1
 * kafka3   .      .      a=1
 *
 * finding: lost-tombstone on kafka2
 * verdict: kafka1 correct, kafka2 wrong, kafka3 correct
 * </pre>
 */
public record MissedTombstone(CauseEvidence evidence) implements Cause {
  @Override
  public void ifTombstoneIsAhead(Inquiry inquiry) {
    inquiry.addForHolder(ORDINARY, new AtRisk());
  }

  @Override
  public void ifTombstoneExists(Inquiry inquiry, Tombstone.Exists tombstone) {
    inquiry.addForHolder(ORDINARY, new Existing(tombstone));
  }

  @Override
  public void ifTombstoneFits(Inquiry inquiry, Tombstone.Fits tombstone) {
    inquiry.addForHolder(ORDINARY, new Removed(tombstone));
  }

  @Override
  public void ifNoTombstoneFits(Inquiry inquiry, Tombstone.NoneFits none) throws IOException {
    // One loser has lost the value anyway, so a tombstone in a longer log is a second event.
    for (int loser : none.longerLogs()) {
      evidence
          .tombstones()
          .fittingGaps(inquiry.difference().witnessedBy(loser))
          .ifPresent(tombstone -> inquiry.addForHolder(POSSIBLE, new Removed(tombstone)));
    }
  }

  /** The holder still needs a tombstone that a possible leader has removed. */
  public record AtRisk() implements ReplicaEvent.Deletion {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return neverReceived(FindingKind.TOMBSTONE_AT_RISK, replica);
    }
  }

  /** The holder never received a tombstone that a file still has. */
  public record Existing(Tombstone.Exists tombstone) implements ReplicaEvent.Deletion {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return neverReceived(FindingKind.LOST_TOMBSTONE, replica);
    }

    @Override
    public Object form() {
      return List.of(getClass(), tombstone.inDeletedSegment() == null);
    }
  }

  /** The holder never received, or will never receive, a tombstone that all others have removed. */
  public record Removed(Tombstone.Fits tombstone) implements ReplicaEvent.Deletion {
    @Override
    public CauseWords words(String replica, Difference difference, PartitionContext context) {
      return neverReceived(tombstone.kind(), replica);
    }

    @Override
    public Object form() {
      return List.of(tombstone.kind(), tombstone.place().within().isEmpty());
    }
  }

  private static CauseWords neverReceived(FindingKind kind, String replica) {
    return new CauseWords(
        kind,
        LifeEvent.AWAY,
        replica,
        "the key was deleted, and " + replica + " never received the tombstone",
        CauseWords.NOT_DELETED);
  }
}
