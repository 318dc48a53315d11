package org.logdiff.analysis.diagnosis.assess;

import java.util.Set;
import java.util.function.Consumer;

/**
 * What is known of a transaction that a finding calls open.
 *
 * @param wasOutcomeSought the coordinator's log and the other partitions were asked how it ended
 * @param isFromRunningBroker it was fetched, so the user may have no log dir
 * @param isCommitted it was committed, or probably was
 * @param mayBeCommitted the files do not show whether it was committed, or came late
 * @param isAbandoned no coordinator will ever end it. No abort is planned without this
 * @param isOnAllReplicas all replicas were read, and have it open
 * @param mayHaveMarkerElsewhere only the other replicas show whether it has a marker
 * @param isLostInLeaderChange all replicas have lost its marker in a change of leader
 * @param isPassedByCleaner a cleaner has passed it, so every replica has lost its marker
 * @param joinsLaterTransaction the marker of the producer's later transaction will end it too
 * @param mayBeginEarlier its first records may be of an earlier transaction than its last ones
 * @param isMarkerPending the coordinator has decided the outcome, and keeps sending the marker
 * @param mayCoordinatorBeDown a partition that may have the coordinator's entry is offline, or was
 *     not served whole
 * @param needsMetadata the metadata log was not given, and its times without a leader may decide
 *     the outcome
 * @param needsOtherPartitions its other partitions were not read, and may decide the outcome
 * @param isNotAwaited it is running, and the repair of a stuck one must not wait for it
 * @param provisos the finding is only the most likely answer, and its summary names these
 */
public record OpenFacts(
    State state,
    boolean wasOutcomeSought,
    boolean isFromRunningBroker,
    boolean isCommitted,
    boolean mayBeCommitted,
    boolean isAbandoned,
    boolean isOnAllReplicas,
    boolean wasMarkerWritten,
    boolean mayHaveMarkerElsewhere,
    boolean isLostInLeaderChange,
    boolean isPassedByCleaner,
    boolean joinsLaterTransaction,
    boolean mayBeginEarlier,
    boolean isMarkerPending,
    boolean mayCoordinatorBeDown,
    boolean needsMetadata,
    boolean needsOtherPartitions,
    boolean isNotAwaited,
    Set<Proviso> provisos) {
  static final OpenFacts NONE =
      new OpenFacts(
          State.OTHER,
          false,
          false,
          false,
          false,
          false,
          false,
          false,
          false,
          false,
          false,
          false,
          false,
          false,
          false,
          false,
          false,
          false,
          Set.of());

  /** What the coordinator does with the transaction, as far as the plan depends on it. */
  public enum State {
    /** It runs the transaction, and is not late. */
    RUNNING,
    /** It runs the transaction, and should have ended it by now. */
    COORDINATOR_IS_LATE,
    /** It ends the transaction once enough replicas are in sync. */
    WAITS_FOR_ISR,
    /** It never aborts the transaction, which is one of two-phase commit. */
    NO_TIMEOUT,
    /** The coordinators look for the transactional id in another partition. */
    NO_COORDINATOR,
    /** The transaction has the last producer epoch, at which no coordinator commits. */
    EPOCH_IS_EXHAUSTED,
    OTHER
  }

  /** The components of a copy, for {@link FindingDetail#with(Consumer)}. */
  public final class Draft {
    public State state = OpenFacts.this.state;
    public boolean wasOutcomeSought = OpenFacts.this.wasOutcomeSought;
    public boolean isFromRunningBroker = OpenFacts.this.isFromRunningBroker;
    public boolean isCommitted = OpenFacts.this.isCommitted;
    public boolean mayBeCommitted = OpenFacts.this.mayBeCommitted;
    public boolean isAbandoned = OpenFacts.this.isAbandoned;
    public boolean isOnAllReplicas = OpenFacts.this.isOnAllReplicas;
    public boolean wasMarkerWritten = OpenFacts.this.wasMarkerWritten;
    public boolean mayHaveMarkerElsewhere = OpenFacts.this.mayHaveMarkerElsewhere;
    public boolean isLostInLeaderChange = OpenFacts.this.isLostInLeaderChange;
    public boolean isPassedByCleaner = OpenFacts.this.isPassedByCleaner;
    public boolean joinsLaterTransaction = OpenFacts.this.joinsLaterTransaction;
    public boolean mayBeginEarlier = OpenFacts.this.mayBeginEarlier;
    public boolean isMarkerPending = OpenFacts.this.isMarkerPending;
    public boolean mayCoordinatorBeDown = OpenFacts.this.mayCoordinatorBeDown;
    public boolean needsMetadata = OpenFacts.this.needsMetadata;
    public boolean needsOtherPartitions = OpenFacts.this.needsOtherPartitions;
    public boolean isNotAwaited = OpenFacts.this.isNotAwaited;
    public Set<Proviso> provisos = OpenFacts.this.provisos;

    private Draft() {}

    OpenFacts build() {
      return new OpenFacts(
          state,
          wasOutcomeSought,
          isFromRunningBroker,
          isCommitted,
          mayBeCommitted,
          isAbandoned,
          isOnAllReplicas,
          wasMarkerWritten,
          mayHaveMarkerElsewhere,
          isLostInLeaderChange,
          isPassedByCleaner,
          joinsLaterTransaction,
          mayBeginEarlier,
          isMarkerPending,
          mayCoordinatorBeDown,
          needsMetadata,
          needsOtherPartitions,
          isNotAwaited,
          Set.copyOf(provisos));
    }
  }

  public boolean isOnlyLikely() {
    return !provisos.isEmpty();
  }

  /**
   * A Prepare entry whose append has failed is replicated once the coordinator's followers are
   * back, and looks like a decision until the coordinator's next entry.
   */
  public boolean isOutcomeOnlyLikely() {
    return isOnlyLikely() || isMarkerPending;
  }

  Draft draft() {
    return new Draft();
  }
}
