package org.logdiff.analysis.compare.diagnosis;

import java.util.List;
import org.logdiff.analysis.compare.scan.DeletedSegments;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.transaction.EndMissedByIndex;
import org.logdiff.analysis.transaction.MissedEnd;
import org.logdiff.analysis.transaction.TransactionPart;
import org.logdiff.analysis.transaction.VanishedTransaction;

/**
 * One way in which it can have come about that some replicas have a value and others lack it.
 *
 * @param replica that is at fault by it
 */
public record Story(int replica, Support support, Cause cause) {
  /** How much speaks for a story, the most first. One that is ruled out is not told at all. */
  public enum Support {
    /** A trace in the files or in a witness points to just this. */
    TRACED,
    /** It takes one event, and nothing speaks against that. */
    ORDINARY,
    /** It takes several events, or one that should have left a trace. */
    POSSIBLE
  }

  /** What has happened. */
  public sealed interface Cause {}

  /** The key was deleted, and who has the value is wrong. */
  public sealed interface Deletion extends Cause {}

  /** The key lives, and who lacks the value is wrong. */
  public sealed interface Loss extends Cause {}

  /**
   * It never received a tombstone that is still there.
   *
   * @param inDeleted null unless that lies only in a segment that awaits deletion
   */
  public record TombstoneSeen(long offset, int witness, DeletedSegments.Found inDeleted)
      implements Deletion {}

  /** It still needs a tombstone that some have removed. */
  public record TombstoneAtRisk() implements Deletion {}

  /**
   * It never received, or will never receive, a tombstone that nobody has any more.
   *
   * @param witnessHas offset of the key's tombstone that the witness has; -1 for none
   */
  public record TombstoneGone(FindingKind kind, TombstonePlace place, int witness, long witnessHas)
      implements Deletion {}

  /**
   * It lacks a tombstone although the history of the ISR rules that out, as after a restore from a
   * backup. This is listed only where no cause fits all the evidence.
   */
  public record TombstoneAgainstHistory() implements Deletion {}

  /** All that are given have missed it; the one that had it is gone, or was made anew. */
  public record TombstoneMissedByAll() implements Deletion {}

  /**
   * It received the tombstone, missed its COMMIT, and cleaned it away as aborted. Others have the
   * transaction.
   */
  public record CommitOfData(TakenForAborted taken) implements Deletion {}

  /** Likewise; its transaction index spans an end that others have. */
  public record CommitInIndex(EndMissedByIndex missed) implements Deletion {}

  /** Likewise; its transaction index lets an ABORT reach further back than another's does. */
  public record CommitBetweenIndexes(Replica.AbortedIn own, int witness, Replica.AbortedIn others)
      implements Deletion {}

  /** Likewise; its producer snapshot shows the transaction open. */
  public record CommitInSnapshot(VanishedTransaction transaction) implements Deletion {}

  /** Likewise; there is only room for one of these. */
  public record CommitUnseen(List<MissedEnd> commits) implements Deletion {}

  /**
   * It missed an ABORT, and its cleaner let an aborted record supersede the value.
   *
   * @param aborts one of these; empty if nothing at all is left of it
   */
  public record AbortMissed(List<MissedEnd> aborts) implements Loss {}

  /** Its cleaner went by a record at this offset, though no COMMIT ends that. */
  public record SupersededByKept(long offset) implements Loss {}

  /**
   * It lacked the COMMIT of the value's own transaction, and its cleaner removed the value as
   * aborted.
   */
  public record CommitOfValueMissed(TransactionPart part) implements Loss {}

  /** Its cleaner went by a later record, which an unclean election then cut off. */
  public record TailCutOff() implements Loss {}

  /** Its cleaner went by a record above the high watermark, which any election can cut off. */
  public record CleanedPastHighWatermark() implements Loss {}

  /**
   * Its copy lacks a segment.
   *
   * @param goesOnAt the next offset that it has
   * @param lostBeside a record that is missing there for no cleaner's reason; -1 for none
   * @param keys of which others have values there
   */
  public record SegmentNotCopied(long goesOnAt, long lostBeside, int keys) implements Loss {}

  /** It has lost the value in no known way. */
  public record Lost() implements Loss {}

  /**
   * A transaction ended otherwise than it is taken to have.
   *
   * @param taken the outcomes that the other stories rest on
   */
  public record OtherOutcome(Reading reading, List<String> taken) implements Cause {}

  /** Nobody is at fault, as far as these files tell. */
  public enum Harmless implements Cause {
    /** The tombstone is still to come, or the replica will be emptied. */
    CATCHES_UP,
    COPIED_EARLIER,
    BEYOND_PARTING,
    IN_TAIL,
    OUTCOME_OPEN,
    MAY_BE_AHEAD,
    MAY_BE_CUT_OFF,
    MAY_BE_DELETED_EARLIER,
    MAY_BE_DELETED_LATER,
    ONLY_IN_DAMAGED_SEGMENT,
    HIDDEN_BY_DAMAGE
  }

  /** As the only one of a difference, told of the replica that the sieve names. */
  static List<Story> only(Difference difference, Cause cause) {
    return List.of(new Story(difference.judgement().replica(), Support.ORDINARY, cause));
  }
}
