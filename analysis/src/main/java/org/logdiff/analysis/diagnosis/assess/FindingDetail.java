package org.logdiff.analysis.diagnosis.assess;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.logdiff.format.TopicPartition;

/**
 * What a finding knows beyond its kind and its place, as far as the plan or the summary depends on
 * it. Each family of kinds has its own facts, which are neutral in the findings of other kinds.
 *
 * @param hazard what the same file does to a start; null for nothing
 * @param aliases the fingerprints that the same fault gets from other evidence; see {@code
 *     Fingerprint.aliases}
 * @param earlierFingerprint null unless it has one of the {@link EarlierFingerprints}
 * @param commits the offsets that a group has lost
 * @param timeout null unless a timeout is known whose abort will discard open records
 * @param further the findings that this one is the example of
 */
public record FindingDetail(
    Blame blame,
    Set<Assumption> assumed,
    OpenFacts open,
    MarkerFacts marker,
    FileFacts files,
    OutageFacts outage,
    KeyFact key,
    DivergenceFacts divergence,
    LogStartFacts logStart,
    LostEnd lostEnd,
    CleanerFacts cleaner,
    Hazard hazard,
    List<Citation> citations,
    LossDetail loss,
    List<String> aliases,
    String earlierFingerprint,
    List<LostCommit> commits,
    List<ShortIsr> shortIsrs,
    Timeout timeout,
    FurtherKeys further) {
  public static final FindingDetail NONE =
      new FindingDetail(
          Blame.MOST_LIKELY_CAUSE,
          Set.of(),
          OpenFacts.NONE,
          MarkerFacts.NONE,
          FileFacts.NONE,
          OutageFacts.NONE,
          KeyFact.NONE,
          DivergenceFacts.NONE,
          LogStartFacts.NONE,
          LostEnd.NONE,
          CleanerFacts.NONE,
          null,
          List.of(),
          LossDetail.NONE,
          List.of(),
          null,
          List.of(),
          List.of(),
          null,
          FurtherKeys.NONE);

  /** Under which of the possible causes the finding's replica is at fault. */
  public enum Blame {
    MOST_LIKELY_CAUSE,
    /** The replica lacks the marker in any case. A cause on another replica would come on top. */
    EVERY_CAUSE,
    /** The history of the ISR rules out every known cause of the difference. */
    NO_CAUSE_FITS
  }

  /** What must hold for the other replicas to be correct. */
  public enum Assumption {
    /** An outage counts as harmless by a delete.retention.ms that the operator has stated. */
    STATED_RETENTION,
    /** Another cause is left out only because the files of other replicas show no outage. */
    NO_OUTAGE_OF_OTHERS,
    /** No unrecorded change of leader has cost all replicas a marker. */
    NO_MARKER_LOST_ON_ALL,
    /** A marker that all replicas lost is ruled out only by the clocks of different hosts. */
    CLOCKS_AGREE,
    /** It is ruled out only if a crash has lost no more than the latest writes. */
    CRASH_LOSES_LITTLE,
    /** The transaction has left no trace, and its producer is one that still has a later marker. */
    PRODUCER_HAS_LATER_MARKER,
    /** No log cleaner made several passes while the logs were copied. */
    ONE_PASS_DURING_COPY
  }

  /** Whether a log ends below its stored high watermark, and no fetch is sure to make up for it. */
  public enum LostEnd {
    NONE,
    ON_ITS_REPLICA,
    /** Even the longest compared log ends below that high watermark. */
    ON_ALL_REPLICAS
  }

  /**
   * A line of a broker's text log.
   *
   * @param line counted from 1
   * @param shows in logdiff's words, with nothing of the line's own text
   */
  public record Citation(String file, long line, String shows) {}

  /**
   * When a coordinator will abort a producer's open records in a partition, and how many those are.
   *
   * @param hasPassed whether the transaction is known to have been Ongoing after that time
   */
  public record Timeout(long producerId, long atMs, long records, boolean hasPassed) {}

  /** A committed offset that the group's coordinator no longer finds. */
  public record LostCommit(String group, TopicPartition partition, long offset) {}

  /** For example, {@code of(it -> it.open.isAbandoned = true)}. */
  public static FindingDetail of(Consumer<Draft> facts) {
    return NONE.with(facts);
  }

  public static FindingDetail of(Hazard hazard) {
    return NONE.with(hazard);
  }

  public static FindingDetail of(LossDetail loss) {
    return NONE.with(loss);
  }

  public static FindingDetail of(DivergenceFacts.Type type) {
    return of(it -> it.divergence = DivergenceFacts.of(type));
  }

  public static FindingDetail ofCommits(List<LostCommit> commits) {
    return of(it -> it.commits = commits);
  }

  /** A copy with the components that the change sets. */
  public FindingDetail with(Consumer<Draft> change) {
    Draft draft = new Draft();
    change.accept(draft);
    return draft.build();
  }

  public FindingDetail with(Hazard other) {
    return with(it -> it.hazard = other);
  }

  public FindingDetail with(LossDetail other) {
    return with(it -> it.loss = other);
  }

  public FindingDetail with(FurtherKeys other) {
    return with(it -> it.further = other);
  }

  public FindingDetail citing(List<Citation> other) {
    return with(it -> it.citations = List.copyOf(other));
  }

  public FindingDetail withShortIsrs(List<ShortIsr> other) {
    return with(it -> it.shortIsrs = other);
  }

  public FindingDetail withTimeout(Timeout other) {
    return with(it -> it.timeout = other);
  }

  public FindingDetail assuming(Assumption further) {
    Set<Assumption> all = EnumSet.of(further);
    all.addAll(assumed);
    return with(it -> it.assumed = all);
  }

  public boolean assumes(Assumption assumption) {
    return assumed.contains(assumption);
  }

  /**
   * Whether a cause is left out only because no file shows an outage, an election or a torn copy.
   */
  boolean assumesNoUnrecordedEvent() {
    return assumes(Assumption.NO_OUTAGE_OF_OTHERS)
        || assumes(Assumption.NO_MARKER_LOST_ON_ALL)
        || assumes(Assumption.ONE_PASS_DURING_COPY);
  }

  /**
   * The components that name no offset, key or time. Findings share an example only if these are
   * equal.
   */
  public List<Object> facts() {
    return List.of(
        blame, assumed, open, marker, files, outage, key, divergence, logStart, lostEnd, cleaner);
  }

  /**
   * Whether the finding is about a marker that no replica has, so that no rebuild brings it back.
   */
  boolean isOfMarkerLackedByAll() {
    return open.isOnAllReplicas() || isMarkerReplaced();
  }

  /** Whether every replica takes the producer's next marker for the lost one. */
  public boolean isMarkerReplaced() {
    return marker.replacedBy() != Lack.NONE;
  }

  /** Whether the coordinator can neither commit nor abort until some brokers are back. */
  public boolean waitsForCoordinator() {
    return timeout != null
        && shortIsrs.stream()
            .anyMatch(each -> each.statePartition() != null && each.refusesWrites());
  }

  /**
   * Whether the undecided transaction can end as soon as brokers are back or its coordinator works
   * again. A known outcome and a known later transaction have steps of their own.
   */
  public boolean endsWhenCoordinatorIsBack() {
    return (open.state() == OpenFacts.State.WAITS_FOR_ISR
            || open.state() == OpenFacts.State.COORDINATOR_IS_LATE
            || open.mayCoordinatorBeDown())
        && !open.isMarkerPending()
        && !open.joinsLaterTransaction()
        && !open.isCommitted();
  }

  /** Whether a coordinator may abort the open records while nobody acts, at a known time or not. */
  public boolean mayTimeOut() {
    return timeout != null
        || (open.mayBeginEarlier() || (open.mayCoordinatorBeDown() && endsWhenCoordinatorIsBack()));
  }

  /**
   * Whether the COMMIT of a running transaction may also expose records that were not committed.
   */
  public boolean mayBeExposedByNextCommit() {
    return (open.joinsLaterTransaction() || open.mayBeginEarlier()) && !open.isCommitted();
  }

  /** The components of a copy, for {@link #with(Consumer)}. */
  public final class Draft {
    public Blame blame = FindingDetail.this.blame;
    public Set<Assumption> assumed = FindingDetail.this.assumed;
    public final OpenFacts.Draft open = FindingDetail.this.open.draft();
    public final MarkerFacts.Draft marker = FindingDetail.this.marker.draft();
    public final FileFacts.Draft files = FindingDetail.this.files.draft();
    public OutageFacts outage = FindingDetail.this.outage;
    public KeyFact key = FindingDetail.this.key;
    public DivergenceFacts divergence = FindingDetail.this.divergence;
    public LogStartFacts logStart = FindingDetail.this.logStart;
    public LostEnd lostEnd = FindingDetail.this.lostEnd;
    public CleanerFacts cleaner = FindingDetail.this.cleaner;
    public Hazard hazard = FindingDetail.this.hazard;
    public List<Citation> citations = FindingDetail.this.citations;
    public LossDetail loss = FindingDetail.this.loss;
    public List<String> aliases = FindingDetail.this.aliases;
    public String earlierFingerprint = FindingDetail.this.earlierFingerprint;
    public List<LostCommit> commits = FindingDetail.this.commits;
    public List<ShortIsr> shortIsrs = FindingDetail.this.shortIsrs;
    public Timeout timeout = FindingDetail.this.timeout;
    public FurtherKeys further = FindingDetail.this.further;

    private Draft() {}

    private FindingDetail build() {
      return new FindingDetail(
          blame,
          assumed,
          open.build(),
          marker.build(),
          files.build(),
          outage,
          key,
          divergence,
          logStart,
          lostEnd,
          cleaner,
          hazard,
          citations,
          loss,
          aliases,
          earlierFingerprint,
          commits,
          shortIsrs,
          timeout,
          further);
    }
  }
}
