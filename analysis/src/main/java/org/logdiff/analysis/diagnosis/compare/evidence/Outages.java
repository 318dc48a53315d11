package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.logged.IsrBounds;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedAbsence;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedAbsences;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedHistory;
import org.logdiff.analysis.diagnosis.compare.scan.RecordGaps;
import org.logdiff.analysis.diagnosis.compare.scan.Survey;
import org.logdiff.analysis.diagnosis.transaction.RecentAnswers;
import org.logdiff.analysis.diagnosis.transaction.TransactionLedger;
import org.logdiff.analysis.evidence.config.OperatorStatement;

/**
 * Who can have missed a tombstone or a marker: by the metadata and the brokers' text logs, by what
 * the operator states, by the observations of earlier runs, and else by the traces in the files
 * (docs/internals/semantics.md, 5.7).
 *
 * <p>If the evidence shows an absence that nothing rules out, a lack of traces does not count. A
 * topic's description shows no absence, and neither do missing lines of the text logs.
 */
public final class Outages {

  private final PartitionContext context;
  private final MissingOffsets missing;
  private final IsrEvidence isr;

  /**
   * With the text logs, and by a trimmed metadata log alone. Lines that are missing or lack a time
   * can leave open what the metadata log proves, so a proof by either counts.
   */
  private final List<IsrEvidence> provers;

  /** Null unless the brokers' text logs reach further back than the metadata log. */
  private final IsrBounds logged;

  /** By the clock of the operator's statement. */
  private final CleanableSince cleanableAsStated;

  /** By replica; see {@link PartitionContext#statedOutages}. */
  private final List<Optional<List<OperatorStatement.Outage>>> stated;

  /** The rules ask about one value many times in a row. */
  private final RecentAnswers<List<Long>, Miss> misses =
      new RecentAnswers<>(asked -> new Miss(asked.get(0), asked.get(1), asked.get(2)));

  private final List<RestartTraces> traces;

  Outages(PartitionContext context, TransactionLedger ledger, RecordGaps gaps, Survey survey) {
    this.context = context;
    missing = new MissingOffsets(context.ranges(), gaps, survey);
    logged = context.cluster().logged().map(LoggedHistory::isr).orElse(null);
    traces =
        IntStream.range(0, context.replicas().size())
            .mapToObj(r -> new RestartTraces(context, r, ledger, gaps))
            .toList();
    long leastRetentionMs = DeleteHorizons.leastRetentionMs(context, survey.latestHorizonsMs);
    provers =
        Stream.concat(
                Stream.of(context),
                context.cluster().withoutLoggedChanges().map(context::with).stream())
            .map(each -> new IsrEvidence(each, ledger, missing, traces, leastRetentionMs))
            .toList();
    isr = provers.get(0);
    stated =
        IntStream.range(0, context.replicas().size()).mapToObj(context::statedOutages).toList();
    cleanableAsStated =
        new CleanableSince(
            context,
            ledger,
            context.statement().outages().orElse(List.of()).stream()
                .map(OperatorStatement.Outage::untilMs)
                .toList(),
            context.cluster().leadership().events(),
            OptionalLong.of(0));
  }

  /** The lowest offset that a node can have fetched in an absence that the metadata log shows. */
  public long firstFetchedOffset(int node, long fromMs, long untilMs) {
    return isr.kinds().firstFetchedOffset(node, fromMs, untilMs);
  }

  /** Whether the files show that a replica can have had an outage after the text logs end. */
  private boolean seemsAwayAfterLastLine(int r) {
    return context
        .loggedAbsences(r)
        .filter(lines ->
            logged.endsEarly() || !traces.get(r).areExplained(lines.unseenFromOffset() - 1, lines))
        .isPresent();
  }

  /**
   * Whether a replica can have missed something in a range of offsets at a time that the metadata
   * log and the text logs do not show.
   */
  public boolean mayBeMissedUnseen(int replica, long fromOffset, long endOffset) {
    if (logged == null || context.loggedAbsences(replica).isEmpty()) {
      return isr.mayBeCleanedBeforeSnapshot(fromOffset);
    }
    LoggedAbsences lines = context.loggedAbsences(replica).orElseThrow();
    boolean isOutAtLastLine = lines.dated().stream().anyMatch(each -> each.untilMs() == null);
    boolean mayBeLater =
        isOutAtLastLine ? !context.isBehind(replica) : seemsAwayAfterLastLine(replica);
    return (mayBeLater && missing.areIn(Math.max(fromOffset, lines.unseenFromOffset()), endOffset))
        || lines.undated().stream()
            .anyMatch(range ->
                missing.areIn(
                    Math.max(fromOffset, range.first()), Math.min(endOffset, range.last() + 1)));
  }

  /**
   * Whether missing lines of the text logs can hide that a replica was copied from its leader after
   * an offset was written. Such a copy fetches all offsets, and not only those of its time.
   */
  public boolean mayBeCopiedUnseen(int replica, long offset) {
    return logged != null
        && context
            .loggedAbsences(replica)
            .filter(lines -> lines.mayHideOneAfter(offset))
            .isPresent();
  }

  /** Whether the delete.retention.ms of its time rules out that an absence has cost anything. */
  public boolean isHarmless(ClusterWord.Absence absence) {
    return absence.isOver()
        && absence.isShorterThan(
            isr.kinds().between(lowestRetention(), absence.fromMs(), absence.untilMs()).provenMs());
  }

  /** See {@link CleanableSince#bounds}. */
  LongStream cleanableBounds() {
    return provers.stream().flatMapToLong(each -> each.cleanable().bounds());
  }

  /** The values by which outages are ruled out. */
  public DeleteRetention lowestRetention() {
    return isr.lowestRetention();
  }

  /** About whatever followed the record at an offset. */
  public Miss above(long offset) {
    return above(offset, offset, -1);
  }

  /**
   * About something that followed the record at an offset, and of which more is known.
   *
   * @param lowestOffset at which it can have been
   * @param latestMs when a replica that missed it had left the ISR at the latest, by a broker's
   *     clock; negative if unknown. That is so by the producer's next marker, since the coordinator
   *     waits until the ISR has a marker
   */
  public Miss above(long offset, long lowestOffset, long latestMs) {
    return misses.to(
        List.of(offset, Math.max(offset, lowestOffset), latestMs < 0 ? Long.MAX_VALUE : latestMs));
  }

  /** Whether it is ruled out that a replica has missed anything above an offset. */
  public boolean isInSync(int replica, long offset) {
    return above(offset).presence(replica) == Presence.IN_SYNC;
  }

  /** Where a replica's log ended at the last restart or truncation that its files show. */
  public OptionalLong lastStopOffset(int replica) {
    return traces.get(replica).lastStopOffset();
  }

  /** One tombstone or marker that some may have missed. */
  public final class Miss {
    private final long offset;
    private final long lowestOffset;
    private final int epoch;
    private final List<IsrEvidence.Window> windows;
    private final Presence[] presences = new Presence[context.replicas().size()];

    private Miss(long offset, long lowestOffset, long latestMs) {
      this.offset = offset;
      this.lowestOffset = lowestOffset;
      epoch = context.epochAt(offset);
      windows = provers.stream().map(each -> each.around(epoch, lowestOffset, latestMs)).toList();
    }

    private boolean excludes(Set<AbsenceKind> kinds, List<Integer> lacking, List<Integer> having) {
      for (IsrEvidence.Window window : windows) {
        if (window.excludes(kinds, lacking, having)) {
          return true;
        }
      }
      return false;
    }

    private boolean shows(Set<AbsenceKind> kinds, List<Integer> lacking, List<Integer> having) {
      return windows.get(0).shows(kinds, lacking, having);
    }

    public Presence presence(int replica) {
      if (presences[replica] == null) {
        presences[replica] = findPresence(replica);
      }
      return presences[replica];
    }

    /** The operator knows of rebuilds, which the metadata cannot rule out. */
    private Presence findPresence(int replica) {
      Optional<Presence> known = byMetadata(replica);
      Optional<Presence> seen = byObservations(replica);
      return known.equals(Optional.of(Presence.IN_SYNC))
              || seen.equals(Optional.of(Presence.IN_SYNC))
          ? Presence.IN_SYNC
          : byStatement(replica)
              .or(() -> known)
              .or(() -> seen)
              .orElseGet(() -> byUnexplainedTraces(replica));
    }

    /** The trace of a restart that the text logs show to be short is no sign of an outage. */
    private Presence byUnexplainedTraces(int r) {
      Presence traced = byTraces(r);
      return traced == Presence.AWAY
              && context
                  .loggedAbsences(r)
                  .filter(lines -> traces.get(r).areExplained(offset, lines))
                  .isPresent()
          ? Presence.UNKNOWN
          : traced;
    }

    /**
     * Empty if they do not cover all the time. Otherwise the traces are not asked: a replica that
     * can have been absent between two observations is not cleared by a lack of traces.
     */
    private Optional<Presence> byObservations(int r) {
      List<Integer> node = context.nodeIds(List.of(r));
      return observed()
          .filter(past -> !node.isEmpty())
          .map(past ->
              !past.allowsMiss(node, List.of())
                  ? Presence.IN_SYNC
                  : context.observations().wasSeenAway(node.get(0), lowestOffset, epoch)
                      ? Presence.AWAY
                      : Presence.UNKNOWN);
    }

    private Optional<ObservedPast> observed() {
      return context.observations().rulesOut() ? observedPast() : Optional.empty();
    }

    private Optional<ObservedPast> observedPast() {
      return context
          .observations()
          .ofMissesFrom(lowestOffset, epoch, end -> missing.isComplete(lowestOffset, end));
    }

    /** What a replica's own files show. They tell of any restart, be it ever so short. */
    public Presence byTraces(int replica) {
      return traces.get(replica).since(offset);
    }

    /**
     * Whether it is ruled out that some replicas have all missed it.
     *
     * @param others otherwise it would be these that have missed something
     */
    public boolean rulesOut(List<Integer> suspects, List<Integer> others) {
      return Outages.rulesOut(
          suspects, this::presence, others, other -> above(offset).presence(other));
    }

    /**
     * Whether the metadata and the observations allow an order of absences and copies after which
     * some replicas lack it and others do not. True where they do not cover all the time.
     */
    public boolean mayBeLackedBy(List<Integer> suspects, List<Integer> notBy) {
      return !excludes(AbsenceKind.LOSS_POSSIBLE, suspects, notBy)
          && observed()
              .map(past -> past.allowsMiss(context.nodeIds(suspects), context.nodeIds(notBy)))
              .orElse(true);
    }

    /**
     * Those of some replicas that {@link #rulesOut} takes to have had no outage although nothing
     * proves it, because their files show none.
     */
    public List<Integer> assumedPresent(List<Integer> suspects, List<Integer> others) {
      return excludes(AbsenceKind.LOSS_POSSIBLE, suspects, others)
          ? List.of()
          : Outages.assumedPresent(suspects, this::presence, others);
    }

    /** The same for {@link #tracesRuleOut}. */
    public List<Integer> assumedPresentByTraces(List<Integer> suspects, List<Integer> others) {
      return Outages.assumedPresent(suspects, this::byTraces, others);
    }

    /** As {@link #rulesOut}, by the files alone. */
    public boolean tracesRuleOut(List<Integer> suspects, List<Integer> others) {
      return Outages.rulesOut(suspects, this::byTraces, others, this::byTraces);
    }

    /**
     * Whether a replica was away, and may have had a transaction open then of which it has nothing
     * left.
     */
    public boolean wasAwayInTransaction(int replica) {
      return presence(replica) == Presence.AWAY
          && (byMetadata(replica).isPresent()
              || byStatement(replica).isPresent()
              || byObservations(replica).isPresent()
              || traces.get(replica).mayHaveStoppedInTransactionAbove(offset));
    }

    /**
     * Whether a replica had an outage that only an assumed delete.retention.ms makes look short.
     */
    public boolean dependsOnRetention(int replica) {
      return isr.isAbout(replica)
          && presence(replica) != Presence.IN_SYNC
          && shows(AbsenceKind.LOSS_NEEDS_LOWER_RETENTION, List.of(replica), List.of());
    }

    /**
     * Whether the evidence shows a long outage for others, and for the suspects only restarts that
     * were shorter than a delete.retention.ms that was seen later.
     */
    public boolean needsRaisedRetention(List<Integer> suspects, List<Integer> others) {
      return shows(AbsenceKind.MORE_THAN_A_RESTART, others, suspects)
          && shows(AbsenceKind.LOSS_POSSIBLE, suspects, others)
          && !shows(AbsenceKind.MORE_THAN_A_RESTART, suspects, others)
          && suspects.stream()
              .anyMatch(r ->
                  !wasAwayInTransaction(r) || !mayBeMissedUnseen(r, lowestOffset, Long.MAX_VALUE));
    }

    /**
     * As {@link #dependsOnRetention}, for a transaction of which the replica has nothing left. A
     * history that begins too late has only the latest restarts. Those say no more than the
     * snapshots that they have left.
     */
    public boolean mayHaveRestartedInTransaction(int replica) {
      return dependsOnRetention(replica)
          && (!mayBeMissedUnseen(replica, lowestOffset, Long.MAX_VALUE)
              || (traces.get(replica).mayHaveStoppedInTransactionAbove(offset)
                  && (byTraces(replica) == Presence.AWAY || !wasOnlyRestarted(replica))));
    }

    /** Whether a leader ran without the replica for no longer than a restart takes. */
    private boolean wasOnlyRestarted(int replica) {
      return isr.nodes(List.of(replica)).stream()
          .flatMap(node -> context.cluster().absences(node).stream())
          .allMatch(each ->
              !each.isMadeAnew()
                  && each.isShorterThan(
                      DeleteRetention.LONGEST_RESTART_MS
                          + context.cluster().leadership().leaderlessMs(each)));
    }

    /** Whether an outage is neither ruled out nor shown, not even a short one. */
    public boolean mayHaveUnseenOutage(int replica) {
      return presence(replica) != Presence.IN_SYNC
          && !isShownAway(replica)
          && byMetadata(replica).filter(Presence.UNKNOWN::equals).isEmpty();
    }

    /** Whether something shows an outage. */
    public boolean isShownAway(int replica) {
      return presence(replica) == Presence.AWAY;
    }

    /** Whether the metadata log or the text logs rule it out for a replica. */
    public boolean isShownInSync(int replica) {
      return byMetadata(replica).equals(Optional.of(Presence.IN_SYNC));
    }

    /** Whether the operator's list of outages rules it out for a replica. */
    public boolean isStatedInSync(int replica) {
      return byStatement(replica).equals(Optional.of(Presence.IN_SYNC));
    }

    /**
     * Whether the observations of earlier runs speak against it, also where they decide nothing.
     */
    public boolean isSeenInSync(int replica) {
      List<Integer> node = context.nodeIds(List.of(replica));
      return !node.isEmpty()
          && observedPast().filter(past -> !past.allowsMiss(node, List.of())).isPresent();
    }

    /** Whether the observations of earlier runs cover all the time, and are used. */
    public boolean isObserved() {
      return observed().isPresent();
    }

    /**
     * A replica's absences that were late enough, and were long enough for certain or were the
     * catching up of a new replica.
     */
    public List<ClusterWord.Absence> provenAbsences(int replica) {
      DeleteRetention retention = context.cluster().deleteRetention();
      return isr.nodes(List.of(replica)).stream()
          .flatMap(node -> context.cluster().absences(node).stream())
          .filter(ClusterWord.Absence::isOver)
          .filter(each ->
              each.isMadeAnew()
                  || (retention.during(each).isCertain()
                      && each.lengthMs() >= retention.during(each).ms()))
          .filter(each -> isr.cleanable().mayBeReached(lowestOffset, each.untilMs()))
          .toList();
    }

    /**
     * A replica's absences in the text logs in which it can have missed the record, or copied its
     * loss.
     */
    public List<LoggedAbsence> loggedAbsences(int replica) {
      return context.loggedAbsences(replica).stream()
          .flatMap(lines -> lines.dated().stream())
          .filter(each -> each.untilMs() != null || context.isBehind(replica))
          .filter(
              each -> missing.areIn(Math.max(lowestOffset, each.firstOffset()), each.endOffset()))
          .filter(each ->
              each.isMadeAnew()
                  || !each.isWhole()
                  || each.untilMs() - each.fromMs()
                      >= isr.kinds()
                          .between(
                              context.cluster().deleteRetention(), each.fromMs(), each.untilMs())
                          .provenMs())
          .toList();
    }

    private Optional<Presence> byStatement(int r) {
      return stated
          .get(r)
          .map(outages ->
              outages.stream()
                      .anyMatch(
                          each -> cleanableAsStated.mayBeReached(lowestOffset, each.untilMs()))
                  ? Presence.AWAY
                  : Presence.IN_SYNC);
    }

    /** Empty if it shows no outage, and does not cover all the time. */
    private Optional<Presence> byMetadata(int r) {
      List<Integer> replica = List.of(r);
      if (context.receivedAllSince(r, offset)
          || excludes(AbsenceKind.LOSS_POSSIBLE, replica, List.of())) {
        return Optional.of(Presence.IN_SYNC);
      }
      if (!isr.isAbout(r)) {
        return Optional.empty();
      }
      if (excludes(AbsenceKind.LOSS_NEEDS_NO_LOWER_RETENTION, replica, List.of())) {
        return Optional.of(Presence.UNKNOWN); // only an assumed retention speaks against a miss
      }
      if (shows(AbsenceKind.LOSS_SUGGESTED, replica, List.of())) {
        return Optional.of(Presence.AWAY);
      }
      if (logged != null
          && excludes(AbsenceKind.LOSS_POSSIBLE_AND_OVER, replica, List.of())
          && lastStopOffset(r).isPresent()
          && !seemsAwayAfterLastLine(r)) {
        return Optional.of(
            Presence.RUNNING); // in sync up to the last line, and not restarted since
      }
      // An absence that is shown refutes a lack of traces in the files. Missing lines refute
      // nothing.
      return shows(AbsenceKind.LOSS_POSSIBLE_AND_OVER, replica, List.of())
              && byTraces(r) != Presence.AWAY
          ? Optional.of(Presence.UNKNOWN)
          : Optional.empty();
    }
  }

  /**
   * It takes one suspect that is in sync. Or one of the others was away, and the suspects are
   * several, of which one has run all the time or none shows a trace.
   */
  private static boolean rulesOut(
      List<Integer> suspects,
      IntFunction<Presence> ofSuspect,
      List<Integer> others,
      IntFunction<Presence> ofOther) {
    return isAny(Presence.IN_SYNC, suspects, ofSuspect)
        || (lackTraces(suspects, ofSuspect) && isAny(Presence.AWAY, others, ofOther));
  }

  private static boolean lackTraces(List<Integer> suspects, IntFunction<Presence> presence) {
    Set<Presence> all = EnumSet.noneOf(Presence.class);
    suspects.forEach(suspect -> all.add(presence.apply(suspect)));
    return suspects.size() > 1
        && (all.contains(Presence.RUNNING) || all.equals(EnumSet.of(Presence.NO_TRACE)));
  }

  private static boolean isAny(
      Presence wanted, List<Integer> replicas, IntFunction<Presence> presence) {
    for (int replica : replicas) {
      if (presence.apply(replica) == wanted) {
        return true;
      }
    }
    return false;
  }

  /** A cause can blame any several of the suspects that are not known to have been in sync. */
  private static List<Integer> assumedPresent(
      List<Integer> suspects, IntFunction<Presence> presence, List<Integer> others) {
    List<Integer> unproven =
        suspects.stream().filter(r -> presence.apply(r) != Presence.IN_SYNC).toList();
    List<Integer> withoutTrace =
        unproven.stream().filter(r -> presence.apply(r).compareTo(Presence.UNKNOWN) < 0).toList();
    return isAny(Presence.AWAY, others, presence)
            && (lackTraces(unproven, presence) || lackTraces(withoutTrace, presence))
        ? withoutTrace
        : List.of();
  }
}
