package org.logdiff.analysis.compare;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.key.KeyJudgement;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.transaction.MissedEnd;
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * Readings by which an end marker was missed of a transaction that has left nothing on the replica:
 * its own cleaner then let aborted records supersede true ones, or removed committed ones
 * (docs/semantics.md, 5.1 c' and section 6).
 */
final class MissedEndReadings {
  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final OutcomeDecisions decisions;

  MissedEndReadings(
      PartitionContext context, PartitionTransactions transactions, OutcomeDecisions decisions) {
    this.context = context;
    this.transactions = transactions;
    this.decisions = decisions;
  }

  /**
   * What explains the keys of a part without anything else lost, if it ended in the way that was
   * not taken: those that lack its data were misled by another transaction.
   */
  List<Reading> ofOtherOutcome(List<KeyEvaluation> keys, TransactionPart part, boolean isCommit) {
    OutcomeReading otherwise = decisions.reading().with(part, isCommit);
    Set<List<MissedEnd>> missed = new LinkedHashSet<>();
    for (KeyEvaluation key : keys) {
      if (key.unprovenParts().contains(part) && !key.judge(otherwise).isEmpty()) {
        Set<List<MissedEnd>> ofKey = new LinkedHashSet<>();
        if (key.judgeIfMisled(otherwise, KeyEvaluation.MISSED_ENDS, ofKey).isEmpty()) {
          missed.addAll(ofKey);
        }
      }
    }
    return missed.stream().map(this::misled).toList();
  }

  /**
   * The readings of a finding that a tombstone is missing, and these: those who lack the value
   * never received an ABORT, so that nothing is lost here; or it is a COMMIT that was missed here.
   */
  List<Reading> addedTo(
      List<Reading> readings,
      KeyEvaluation key,
      KeyJudgement judgement,
      OutcomeReading reading,
      FindingKind kind) {
    Set<List<MissedEnd>> missed = new LinkedHashSet<>(misleading(key, judgement, reading));
    Set<TransactionPart> open = new LinkedHashSet<>(decisions.undecided());
    open.addAll(key.unprovenParts());
    for (TransactionPart part : open) {
      missed.addAll(misleading(key, judgement, reading.with(part, !reading.isCommitted(part))));
    }
    List<Reading> all = new ArrayList<>(readings);
    boolean isCommitRead =
        readings.stream().anyMatch(other -> other.kind() == FindingKind.LOST_COMMIT_MARKER);
    if (!isCommitRead) {
      List<MissedEnd> commits = key.missedCommits(judgement.replica(), judgement.offset());
      if (!commits.isEmpty()) {
        all.add(deletedByMissed(commits));
      }
    }
    // One that has been in the ISR ever since has missed no marker, so its word on the key stands.
    boolean hasSoundWitness =
        key.witnesses(judgement.offset(), reading).stream()
            .anyMatch(witness -> context.receivedAllSince(witness, judgement.offset()));
    if (!hasSoundWitness) {
      missed.forEach(each -> all.add(misled(each)));
    }
    if (!hasSoundWitness && missed.isEmpty() && mayHaveBeenMisledUnseen(key, judgement, reading)) {
      all.add(misledUnseen(context.name(judgement.witness())));
    }
    if (readings.isEmpty() && !all.isEmpty()) {
      all.add(0, new Reading(kind, List.of("no missed end marker has misled a cleaner")));
    }
    return all;
  }

  /**
   * The tombstone was received, and went as aborted.
   *
   * @param commits of which one was missed, if so
   */
  static Reading deletedByMissed(List<MissedEnd> commits) {
    return new Reading(
        FindingKind.LOST_COMMIT_MARKER,
        List.of(
            "the COMMIT of the tombstone's transaction was not received, and the cleaner removed it"
                + " as aborted: a transaction of "
                + oneOf(commits, "aborted", "; or of ")));
  }

  /**
   * Whether a single replica shows deleted what several others have, and there is room above for an
   * aborted record, its ABORT and the COMMIT that ended it there instead, of which nobody has
   * anything left.
   */
  private boolean mayHaveBeenMisledUnseen(
      KeyEvaluation key, KeyJudgement judgement, OutcomeReading reading) {
    return Integer.bitCount(key.history.at(judgement.offset()).mask()) > 1
        && key.witnesses(judgement.offset(), reading).size() == 1
        && !transactions.ledger().transactions().isEmpty()
        && transactions.missingAbove(judgement.offset(), judgement.witness()) >= 3;
  }

  private static Reading misledUnseen(String witness) {
    return new Reading(
        FindingKind.LOST_ABORT_MARKER,
        witness,
        List.of(
            witness
                + " received an aborted record of the key and not its ABORT; a later COMMIT ended"
                + " it there instead, the cleaner let it supersede the value, and of all that"
                + " nothing is left"));
  }

  /** The missed ABORTs with which a reading says nothing of the replica; empty if it still does. */
  private static Set<List<MissedEnd>> misleading(
      KeyEvaluation key, KeyJudgement judgement, OutcomeReading reading) {
    Set<List<MissedEnd>> missed = new LinkedHashSet<>();
    List<KeyJudgement> left = key.judgeIfMisled(reading, KeyEvaluation.MISSED_ENDS, missed);
    boolean isBlamed = left.stream().anyMatch(other -> other.replica() == judgement.replica());
    // Several that missed the same one may be copies of each other.
    long distinct = missed.stream().map(each -> each.get(0).before()).distinct().count();
    boolean isFewer = distinct <= key.judge(reading).size() - left.size();
    return isBlamed || !isFewer ? Set.of() : missed;
  }

  /**
   * The replica took an aborted record for committed.
   *
   * @param aborts of which it missed one, if so; as many as are looked for stand for any
   */
  Reading misled(List<MissedEnd> aborts) {
    String replica = context.name(aborts.get(0).replica());
    return new Reading(
        FindingKind.LOST_ABORT_MARKER,
        replica,
        List.of(
            replica
                + " received a record of the key and not the ABORT of its transaction, and the"
                + " cleaner let it supersede the value: one from "
                + oneOf(aborts, "committed", "; or from ")));
  }

  /** The transactions of which one was ended otherwise on the replica, as many as are named. */
  private static String oneOf(List<MissedEnd> ends, String outcome, String or) {
    boolean isCut = ends.size() == KeyEvaluation.MISSED_ENDS;
    return ends.stream()
            .limit(KeyEvaluation.MISSED_ENDS - 1)
            .map(
                missed ->
                    "producer "
                        + missed.producerId()
                        + " below "
                        + missed.before()
                        + ", which "
                        + (missed.wrongEndOffset() < 0
                            ? "an end that is gone since"
                            : "the end at " + missed.wrongEndOffset())
                        + " "
                        + outcome
                        + " there instead")
            .collect(Collectors.joining(or))
        + (isCut ? "; or of another producer" : "");
  }
}
