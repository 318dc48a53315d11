package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.logdiff.analysis.advice.repair.AnswerStore.Mark;
import org.logdiff.analysis.advice.repair.KeyChange.Concern;
import org.logdiff.analysis.advice.repair.KeyChange.Means;
import org.logdiff.analysis.advice.repair.Ruling.Ground;
import org.logdiff.format.privacy.Shown;

/**
 * Turns the decisions into one change, and says whether that change may be made. A script writes
 * only what {@link #release} has handed on, and drops no replica without {@link #clear}
 * (docs/internals/semantics.md, 5.9).
 */
public final class Gate {
  /** Takes the lines of the change, one at a time. */
  public interface Listener {
    void accept(KeyChange change) throws IOException;
  }

  /**
   * @param writesAll whether somebody has asked for the writes; otherwise the least repair is made
   * @param hasJournal whether the writer can tell its earlier records from those of producers
   * @param isAttended whether a person is at the terminal, who then approves any new answer
   */
  public record Request(
      boolean writesAll, boolean hasJournal, boolean isAttended, Predicate<SavedKey> isWanted) {}

  private final Decisions decisions;
  private final AnswerStore store;
  private final Optional<PresentLogs> logs;
  private final Request request;
  private final Routes routes;
  private final Set<String> grownTopics;
  private long digest;
  private boolean needsApproval;
  private boolean restsOnLogs;
  private boolean hasNews;
  private boolean hasPassed;
  private boolean hasNewAnswers;

  /**
   * @param logs empty if the replicas were not fetched
   * @throws BadInput if the logs have changed so that the change is not safe
   */
  public Gate(Decisions decisions, Optional<PresentLogs> logs, Request request) throws IOException {
    this.decisions = decisions;
    this.logs = logs;
    this.request = request;
    store = decisions.store();
    grownTopics = AddedPartitions.grownTopics(decisions);

    routes = new Routes(decisions, this::isSuperseded);
    forEach(this::examine);
  }

  /**
   * The topics that seem to have got more partitions since their keys were written. {@link
   * ListedDeletions} need no approval for that, because their script searches those partitions.
   */
  public Set<String> grownTopics() {
    return grownTopics;
  }

  public Routes routes() {
    return routes;
  }

  /** Whether the change should be made only with fresh copies. A proven rebuild needs none. */
  public boolean restsOnLogs() {
    return restsOnLogs;
  }

  /** See {@link PresentLogs#unseenOffset}. */
  public long unseenOffset(SavedKey key) {
    return logs.map(each -> each.unseenOffset(key)).orElse(key.sinceOffset());
  }

  /** Whether the change has passed the gate before, with all its decisions and writes. */
  public boolean hasPassedBefore() {
    return hasPassed && !hasNews;
  }

  /**
   * Names the decisions, and the earlier changes that they reverse. It stays the same while
   * producers write, so that an approval can take days, and while the change is made, so that a run
   * can be resumed.
   */
  public String code() {
    return "%012x".formatted((digest ^ (request.writesAll() ? -1L : 0L)) >>> 16);
  }

  /**
   * Whether the change may be made. If the operator gives the code of another change together with
   * new answers, those answers are not the ones that were reviewed, so the gate stays closed.
   */
  public boolean isOpenWith(String approvedCode) {
    boolean isCodeGiven = approvedCode != null && !approvedCode.isEmpty();
    return code().equals(approvedCode) || !(needsApproval || (isCodeGiven && hasNewAnswers));
  }

  public void forEach(Listener listener) throws IOException {
    decisions.forEach(key -> {
      if (request.isWanted().test(key)) {
        listener.accept(changeOf(key));
      }
    });
  }

  /**
   * Hands on the lines that are to be written, and remembers the change. Without a needed approval
   * it does nothing.
   */
  public void release(String approvedCode, Listener writes) throws IOException {
    if (!isOpenWith(approvedCode)) {
      return;
    }
    forEach(change -> {
      if (change.means() == Means.WRITE) {
        writes.accept(change);
        store.set(change.key(), Mark.WRITTEN, true);
      }
      if (change.means() == Means.WRITE || change.means() == Means.REBUILD) {
        change.ruling().decision().ifPresent(decision -> remember(change, decision));
      }
    });
  }

  /**
   * Whether a replica may be dropped. Even a proven diagnosis can be wrong, so its records must be
   * saved first.
   */
  public RebuildClearance clear(Rebuild rebuild) {
    ScopedPartition partition = decisions.scope().get(rebuild.partition());
    if (partition != null && !routes.isDecided(partition)) {
      return RebuildClearance.CONTRADICTED;
    } else if (!rebuild.backup().isEmpty()) {
      return RebuildClearance.IN_BACKUP;
    } else if (rebuild.keepsDirectory()) {
      return RebuildClearance.DIRECTORY_IS_KEPT;
    } else if (rebuild.areKeysSaved()) {
      return RebuildClearance.KEYS_ARE_SAVED;
    }
    return RebuildClearance.NOT_SAVED;
  }

  private void remember(KeyChange change, Decision decision) {
    SavedKey key = change.key();
    if (store.isReversedBy(key, decision)) {
      store.set(key, Mark.SPARED_BY_LIST, false);
    }
    if (change.means() == Means.WRITE && decision.deletes()) {
      store.set(key, Mark.HAD_NEWER_RECORD, false);
    }
    store.release(key, decision, change.today());
    store.set(key, Mark.REMOVED, decision.deletes() || store.has(key, Mark.REMOVED));
  }

  private KeyChange changeOf(SavedKey key) {
    Ruling ruling = request.writesAll() ? decisions.forWriting(key) : decisions.of(key);
    Means means = meansOf(key, ruling);
    Optional<Decision> today =
        logs.isEmpty()
            ? key.servedBy(Set.of(decisions.partitionOf(key).leader()))
            : logs.get().served(key);
    return new KeyChange(
        key,
        ruling,
        today,
        means,
        means == Means.WRITE
            && today.equals(ruling.decision())
            && logs.filter(each -> each.hasNewerRecord(key)).isPresent(),
        ruling
            .decision()
            .filter(any -> means != Means.SUPERSEDED)
            .map(each -> concernOf(key, ruling, each, means)));
  }

  private Means meansOf(SavedKey key, Ruling ruling) {
    if (isSuperseded(key)) {
      return Means.SUPERSEDED;
    } else if (request.writesAll()) {
      return ruling.decision().isPresent() ? Means.WRITE : Means.UNDECIDED;
    } else if (routes.needsAnswer(key, ruling)) {
      return Means.UNDECIDED;
    }
    ScopedPartition partition = decisions.partitionOf(key);
    Route route = routes.of(partition).filter(each -> !each.isBlocked()).orElse(null);
    if (route == null) {
      return Means.WAIT;
    } else if (ruling.decision().isEmpty()
        || ruling.ground() == Ground.SAMPLE
        || partition.isOfFramework()) {
      return Means.REBUILD;
    }
    boolean staysWrong =
        !key.agreedBy(each -> !each.isOpen() && !route.rebuilt().contains(each.nodeId()))
            .equals(ruling.decision());
    return staysWrong || store.has(key, Mark.WRITTEN) ? Means.WRITE : Means.REBUILD;
  }

  /** Where the newer record may be a script's own, the writer decides by its journal. */
  private boolean isSuperseded(SavedKey key) {
    PresentLogs present = logs.filter(each -> each.hasNewerRecord(key)).orElse(null);
    if (present == null) {
      return logs.isPresent() && store.has(key, Mark.HAD_NEWER_RECORD);
    } else if (store.has(key, Mark.WRITTEN) && decisions.of(key).decision().isPresent()) {
      return false;
    }
    boolean mayBeOwn =
        present.mayBeOfWriter(key) && (request.writesAll() || store.has(key, Mark.WRITTEN));
    // With its journal, the writer leaves no tombstone behind a producer's record.
    boolean isSentAgain =
        decisions.of(key).ground() == Ground.OUTDATED
            && (!present.serves(key, Decision.DELETE)
                || (request.hasJournal() && present.hasRecordOfProducer(key)));
    return !mayBeOwn || isSentAgain;
  }

  /** Null if there is none. */
  private Concern concernOf(SavedKey key, Ruling ruling, Decision decision, Means means) {
    if (means == Means.WRITE
        && !decision.deletes()
        && logs.filter(each -> each.mayBeDeletedSince(key)).isPresent()) {
      return Concern.MAY_BE_DELETED_SINCE;
    } else if (means == Means.WRITE
        && logs.filter(each -> each.wouldRestorePurgedValue(key, decision)).isPresent()) {
      return Concern.BELOW_LOG_START;
    }
    Optional<Decision> proposal = decisions.proposal(key);
    if (ruling.isOfOwners() && proposal.isPresent() && !proposal.get().equals(decision)) {
      if (decisions.ofComparison(key).ground() == Ground.STATEMENT) {
        return Concern.AGAINST_STATEMENT;
      }
      return decisions.isProven(key) ? Concern.AGAINST_PROOF : Concern.AGAINST_PROPOSAL;
    } else if (ruling.ground() == Ground.PUT_BACK && decision.deletes()) {
      return Concern.UNDO_DELETES;
    } else if (ruling.ground() == Ground.PUT_BACK && isProvenByFiles(key)) {
      return Concern.AGAINST_PROOF;
    } else if (ruling.isOfOwners()
        && (store.isReversedBy(key, decision)
            || (decision.deletes() && store.has(key, Mark.ONCE_KEPT)))) {
      return Concern.AGAINST_EARLIER_CHANGE;
    } else if (means == Means.WRITE
        && grownTopics.contains(key.topic())
        && !decisions.partitionOf(key).hasListedDeletions()) {
      return Concern.PARTITIONS_ADDED;
    } else if (!ruling.isOfOwners() || decisions.isProven(key)) {
      return null;
    }
    AnswerStanding standing = decisions.standingOf(key);
    if (standing == AnswerStanding.DOUBTED) {
      return Concern.DOUBTED;
    } else if (proposal.isEmpty()) {
      return Concern.NO_PROPOSAL;
    }
    return standing == AnswerStanding.UNCHECKED ? Concern.UNCHECKED : null;
  }

  private boolean isProvenByFiles(SavedKey key) {
    return decisions.isProven(key) && decisions.ofComparison(key).ground() == Ground.COMPARISON;
  }

  private void examine(KeyChange change) throws BadInput {
    SavedKey key = change.key();
    Ruling ruling = change.ruling();
    boolean isWritten = change.means() == Means.WRITE;
    if (change.means() == Means.SUPERSEDED
        && logs.filter(each -> each.hasNewerRecord(key) && !each.mayBeOfWriter(key)).isPresent()) {
      store.set(key, Mark.HAD_NEWER_RECORD, true);
    }
    restsOnLogs |=
        isWritten
            || !EnumSet.of(
                    Ground.COMPARISON,
                    Ground.STATEMENT,
                    Ground.APPLICATION,
                    Ground.SAMPLE,
                    Ground.NO_ANSWER)
                .contains(ruling.ground());
    Decision decision = ruling.decision().orElse(null);
    if (decision == null) {
      return;
    }
    hasPassed |= store.released(key).isPresent();
    Concern concern = change.concern().orElse(null);
    boolean mayBeDeleted = concern == Concern.MAY_BE_DELETED_SINCE;
    // The question about an application comes after the approval, and must not change the code.
    if (ruling.ground() != Ground.APPLICATION || isWritten) {
      byte reversals = store.reversalsWith(key, decision);
      digest +=
          SavedIndex.hash(
                  SavedIndex.name(key.partitionName(), key.key())
                      + " "
                      + decision.digest(key)
                      + mayBeDeleted
                      + (reversals == 0 ? "" : " " + reversals))
              .low();
    }
    if (isWritten || change.means() == Means.REBUILD) {
      boolean isNew =
          !store.released(key).equals(ruling.decision())
              || ((concern == Concern.PARTITIONS_ADDED || concern == Concern.BELOW_LOG_START)
                  && !store.has(key, Mark.WRITTEN));
      hasNews |= isNew || (isWritten && !store.has(key, Mark.WRITTEN));
      hasNewAnswers |= isNew && ruling.isOfOwners();
      needsApproval |=
          mayBeDeleted
              || (isNew
                  && ((concern != null && concern.needsApproval())
                      || (request.isAttended() && ruling.isOfOwners())));
    }
    if (logs.isPresent()) {
      checkCompaction(change, mayBeDeleted);
      if (isWritten && !request.hasJournal()) {
        checkNotWrittenBefore(key, decision);
      }
    }
  }

  /**
   * Compaction resumes after a repair, and a mistake must still be undone then. So only a repair
   * that has not begun is refused as a whole. Later, a tombstone is always safe, and a value that
   * the repair itself removed needs an approval.
   */
  private void checkCompaction(KeyChange change, boolean mayBeDeleted) throws BadInput {
    SavedKey key = change.key();
    boolean isBeginning =
        !request.writesAll()
            && change.ruling().isOfOwners()
            && decisions.partitionOf(key).begun().isEmpty();
    boolean isUndoing = change.ruling().ground() == Ground.PUT_BACK || store.has(key, Mark.REMOVED);
    if (logs.orElseThrow().isCompacted(key.partitionName())
        && (isBeginning || (mayBeDeleted && !isUndoing))) {
      throw new BadInput(
          "%s was compacted after its keys were saved, so a key that was deleted meanwhile could come back. The keys have to be saved again: compare again with --plan-script, and give the new script the same answer. Keep %s."
              .formatted(
                  Shown.partition(key.partitionName()), Shown.path(decisions.saved().path())));
    }
  }

  private void checkNotWrittenBefore(SavedKey key, Decision decision) throws BadInput {
    PresentLogs present = logs.orElseThrow();
    if (present.mayBeOfWriter(key)
        && (!present.serves(key, decision) || present.hidesNewerRecord(key))) {
      throw new MissingJournal(
          "The last record of key %s in %s looks like one that an earlier run of the script wrote, but the journal of that run is not here. Only the journal shows which records may be replaced, and which of them hide a producer's record."
              .formatted(Shown.foreign(key.readable()), Shown.partition(key.partitionName())));
    }
  }

  /** The caller knows where the journal belongs. */
  public static final class MissingJournal extends BadInput {
    private static final long serialVersionUID = 1L;

    private MissingJournal(String message) {
      super(message);
    }
  }
}
