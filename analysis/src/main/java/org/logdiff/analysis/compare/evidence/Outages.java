package org.logdiff.analysis.compare.evidence;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.logdiff.analysis.compare.logged.IsrBounds;
import org.logdiff.analysis.compare.logged.LoggedAbsence;
import org.logdiff.analysis.compare.logged.LoggedAbsences;
import org.logdiff.analysis.compare.logged.LoggedHistory;
import org.logdiff.analysis.compare.scan.RecordGaps;
import org.logdiff.analysis.compare.scan.Survey;
import org.logdiff.analysis.config.OperatorStatement;
import org.logdiff.analysis.replica.key.ReplicaRange;
import org.logdiff.analysis.replica.walk.OffsetRanges;
import org.logdiff.analysis.transaction.ProducerEvent;
import org.logdiff.analysis.transaction.RecentAnswers;
import org.logdiff.analysis.transaction.TransactionLedger;
import org.logdiff.analysis.witness.PartitionEvent;

/**
 * Who can have missed a tombstone or a marker: by the metadata and the brokers' text logs, by what
 * the operator states, by the observations of earlier runs, and else by the traces in the files
 * (docs/internals/semantics.md, 5.7).
 */
public final class Outages {

  /** By so much the clocks of brokers and controllers may differ; less if markers go sooner. */
  private static final long MOST_SKEW_MS = 45_000;

  private final PartitionContext context;
  private final List<PartitionEvent> events;
  private final RecordGaps gaps;
  private final List<ProducerEvent> batches;

  /** By an offset, the last marker below it that is not whole on all replicas; -1 for none. */
  private final Map<Long, Long> lastIncompleteMarker = new ConcurrentHashMap<>();

  /** Null unless the brokers' text logs reach further back than the metadata log. */
  private final IsrBounds logged;

  /** The indexes of the events, by their times. */
  private final Map<Long, Integer> firstEventAt = new HashMap<>();

  private final Map<Long, Integer> lastEventAt = new HashMap<>();

  private final IsrHistory provenIsr;

  /** As bad as the gaps in the text logs allow; without such logs, the proven one. */
  private final IsrHistory possibleIsr;

  private final OptionalLong clockErrorMs;
  private final List<OffsetRanges> lacking;

  /** By the clock of the events, and by that of the operator's statement. */
  private final CleanableSince cleanable;

  private final CleanableSince cleanableAsStated;

  /** By replica; see {@link PartitionContext#statedOutages}. */
  private final List<Optional<List<OperatorStatement.Outage>>> stated;

  /** The rules ask about one value many times in a row. */
  private final RecentAnswers<List<Long>, Miss> misses =
      new RecentAnswers<>(asked -> new Miss(asked.get(0), asked.get(1), asked.get(2)));

  private final DeleteRetention lowestRetention;
  private final List<RestartTraces> traces;
  private final Map<Integer, LastRestart> lastRestartByNode = new HashMap<>();
  private final DeleteRetention retention;
  private final long skewMs;
  private final long longestMs;

  /**
   * False if something is lost although nobody was away for delete.retention.ms as far as that is
   * known. Then a properties file has set less.
   */
  private final boolean isRetentionPlausible;

  private final IsrHistory.Length possiblyLong = this::isPossiblyLong;
  private final IsrHistory.Length probablyLong = this::isProbablyLong;

  private final IsrHistory.Length longOrUnknown = this::isLongOrUnknown;
  private final IsrHistory.Length ofUnknownRetention = this::isOfUnknownRetention;
  private final IsrHistory.Length moreThanRestart = this::isMoreThanRestart;
  private final IsrHistory.Length beforeLastLine = this::isLongBeforeLastLine;

  Outages(PartitionContext context, TransactionLedger ledger, RecordGaps gaps, Survey survey) {
    this.gaps = gaps;
    batches = survey.events;
    lacking = List.of(survey.lacking);
    this.context = context;
    List<PartitionEvent> noted = context.cluster().leadership().events();
    logged = context.cluster().logged().map(LoggedHistory::isr).orElse(null);
    clockErrorMs =
        context.cluster().logged().map(LoggedHistory::clockErrorMs).orElse(OptionalLong.of(0));
    events = logged == null ? noted : logged.proven();
    for (int i = 0; i < events.size(); i++) {
      firstEventAt.putIfAbsent(events.get(i).timestampMs(), i);
      lastEventAt.put(events.get(i).timestampMs(), i);
    }
    provenIsr = new IsrHistory(events);
    possibleIsr = logged == null ? provenIsr : new IsrHistory(logged.possible());
    cleanable =
        new CleanableSince(
            context,
            ledger,
            events.stream().map(PartitionEvent::timestampMs).toList(),
            events,
            clockErrorMs);
    cleanableAsStated =
        context
            .statement()
            .outages()
            .map(
                all ->
                    new CleanableSince(
                        context,
                        ledger,
                        all.stream().map(OperatorStatement.Outage::untilMs).toList(),
                        noted,
                        OptionalLong.of(0)))
            .orElse(cleanable);
    lowestRetention =
        context
            .cluster()
            .lowestDeleteRetention()
            .withHorizons(DeleteHorizons.leastRetentionMs(context, survey.latestHorizonsMs));
    traces =
        IntStream.range(0, context.replicas().size())
            .mapToObj(r -> new RestartTraces(context, r, ledger, gaps))
            .toList();
    stated =
        IntStream.range(0, context.replicas().size()).mapToObj(context::statedOutages).toList();
    for (int r = 0; r < traces.size(); r++) {
      Optional<Integer> node = context.replicas().get(r).nodeId();
      LastRestart.of(context, r, traces.get(r))
          .ifPresent(restart -> lastRestartByNode.put(node.orElseThrow(), restart));
    }
    retention = context.cluster().deleteRetention();
    skewMs = Math.min(MOST_SKEW_MS, retention.ever().ms());
    List<ClusterWord.Absence> over =
        events.stream()
            .flatMap(event -> event.replicas().stream())
            .distinct()
            .flatMap(node -> context.cluster().absences(node).stream())
            .filter(ClusterWord.Absence::isOver)
            .toList();
    longestMs = over.stream().mapToLong(Outages::lengthMs).max().orElse(0);
    isRetentionPlausible =
        retention.ever().isCertain()
            || retention.ever().ms() == 0
            || over.stream().anyMatch(each -> lengthMs(each) >= retention.during(each).ms());
  }

  private static long lengthMs(ClusterWord.Absence absence) {
    return absence.untilMs() - absence.fromMs();
  }

  /** An absence of any length counts while a properties file may have set the value. */
  private boolean isPossiblyLong(int node, int left, int back) {
    return hasOffsetsToMiss(node, left, back)
        && (!isTimed(left, back)
            || events.get(back).timestampMs() - events.get(left).timestampMs()
                >= during(lowestRetention, left, back).harmlessMs());
  }

  private boolean isProbablyLong(int node, int left, int back) {
    if (logged != null
        && back < events.size()
        && logged.absences(node).hasUnknownLength(left, back)) {
      // A start without the ISR before or after it shows no more than the files do.
      return !(logged.isGap(left) && logged.isGap(back))
          && hasOffsetsToMiss(logged.absences(node).stopOffset(left, back), logged.endOffset(back));
    }
    return hasOffsetsToMiss(node, left, back)
        && (back == events.size() || (isTimed(left, back) && outlasts(retention, left, back)));
  }

  private boolean isLongOrUnknown(int node, int left, int back) {
    return hasOffsetsToMiss(node, left, back)
        && (!isTimed(left, back) || outlasts(lowestRetention, left, back));
  }

  private boolean isOfUnknownRetention(int node, int left, int back) {
    return isPossiblyLong(node, left, back) && !isLongOrUnknown(node, left, back);
  }

  private boolean isMoreThanRestart(int node, int left, int back) {
    return isPossiblyLong(node, left, back)
        && (!isTimed(left, back)
            || events.get(back).timestampMs() - events.get(left).timestampMs()
                >= during(lowestRetention, left, back).probablyHarmlessMs());
  }

  private boolean isLongBeforeLastLine(int node, int left, int back) {
    return back < events.size() && isPossiblyLong(node, left, back);
  }

  private boolean isTimed(int left, int back) {
    return logged == null ? back < events.size() : logged.isTimed(left, back);
  }

  /**
   * A follower fetches only from leaders, so the other brokers' values cannot make it miss
   * anything.
   */
  private DeleteRetention.Shortest during(DeleteRetention values, int left, int back) {
    List<PartitionEvent> meanwhile = events.subList(left, back + 1);
    return values.between(
        events.get(left).timestampMs(),
        events.get(back).timestampMs(),
        node -> meanwhile.stream().anyMatch(event -> event.leader() == node));
  }

  private boolean outlasts(DeleteRetention values, int left, int back) {
    DeleteRetention.Shortest kept = during(values, left, back);
    return events.get(back).timestampMs() - events.get(left).timestampMs()
        >= (kept.isCertain() || isRetentionPlausible
            ? kept.ms()
            : Math.min(kept.ms(), longestMs / 2));
  }

  /** Whether anything is missing at the offsets that a replica can have fetched in an absence. */
  private boolean hasOffsetsToMiss(int node, int left, int back) {
    if (logged != null) {
      return hasOffsetsToMiss(logged.firstOffset(node, left, back), logged.endOffset(back));
    }
    long firstOffset =
        back == events.size()
            ? 0
            : firstFetchedOffset(
                node, events.get(left).timestampMs(), events.get(back).timestampMs());
    return firstOffset == 0
        || hasOffsetsToMiss(firstOffset, context.startOfEpoch(events.get(back).leaderEpoch() + 1));
  }

  /** The lowest offset that a node can have fetched in an absence that the metadata log shows. */
  public long firstFetchedOffset(int node, long fromMs, long untilMs) {
    LastRestart restart = lastRestartByNode.get(node);
    return restart != null && restart.bounds(fromMs, untilMs) ? restart.logEndOffset() : 0;
  }

  private boolean hasOffsetsToMiss(long fromOffset, long endOffset) {
    long end =
        Math.min(
            endOffset, context.ranges().stream().mapToLong(ReplicaRange::end).max().orElseThrow());
    return fromOffset < end
        && (!isComplete(fromOffset, end)
            || context.ranges().stream()
                .anyMatch(range -> range.end() < end || !range.covers(fromOffset))
            || lacking.stream().anyMatch(offsets -> offsets.intersects(fromOffset, end - 1)));
  }

  /**
   * Whether some replica has a record at each offset of a range, and all have each marker in it.
   */
  private boolean isComplete(long fromOffset, long endOffset) {
    int all = (1 << context.replicas().size()) - 1;
    return gaps.areAbsent(fromOffset, endOffset - 1)
        && fromOffset
            > lastIncompleteMarker.computeIfAbsent(
                endOffset,
                end ->
                    batches.stream()
                        .filter(
                            each ->
                                each.firstOffset() < end && each.kind() != ProducerEvent.Kind.DATA)
                        .filter(each -> !each.kind().isEnd() || each.mask() != all)
                        .mapToLong(ProducerEvent::lastOffset)
                        .max()
                        .orElse(-1));
  }

  /** Whether the files show that a replica can have had an outage after the text logs end. */
  private boolean seemsAwayAfterLastLine(int r) {
    return context
        .loggedAbsences(r)
        .filter(
            lines ->
                logged.endsEarly()
                    || !traces.get(r).areExplained(lines.unseenFromOffset() - 1, lines))
        .isPresent();
  }

  /**
   * Whether a replica can have missed something in a range of offsets at a time that the metadata
   * log and the text logs do not show.
   */
  public boolean mayBeMissedUnseen(int replica, long fromOffset, long endOffset) {
    if (logged == null || context.loggedAbsences(replica).isEmpty()) {
      return !events.isEmpty()
          && events.get(0).kind() == PartitionEvent.Kind.SNAPSHOT
          && cleanable.mayBeReached(fromOffset, events.get(0).timestampMs());
    }
    LoggedAbsences lines = context.loggedAbsences(replica).orElseThrow();
    boolean isOutAtLastLine = lines.dated().stream().anyMatch(each -> each.untilMs() == null);
    boolean mayBeLater =
        isOutAtLastLine ? !context.isBehind(replica) : seemsAwayAfterLastLine(replica);
    return (mayBeLater
            && hasOffsetsToMiss(Math.max(fromOffset, lines.unseenFromOffset()), endOffset))
        || lines.undated().stream()
            .anyMatch(
                range ->
                    hasOffsetsToMiss(
                        Math.max(fromOffset, range.first()),
                        Math.min(endOffset, range.last() + 1)));
  }

  /** Whether the delete.retention.ms of its time rules out that an absence has cost anything. */
  public boolean isHarmless(ClusterWord.Absence absence) {
    return absence.isOver()
        && absence.isShorterThan(harmlessMs(lowestRetention, absence.fromMs(), absence.untilMs()));
  }

  private long harmlessMs(DeleteRetention values, long fromMs, long untilMs) {
    Integer left = firstEventAt.get(fromMs);
    Integer back = lastEventAt.get(untilMs);
    return (left == null || back == null || back < left
            ? values.between(fromMs, untilMs)
            : during(values, left, back))
        .harmlessMs();
  }

  /** The values by which outages are ruled out. */
  public DeleteRetention lowestRetention() {
    return lowestRetention;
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
    private final int firstEvent;
    private final int lastEvent;
    private final Presence[] presences = new Presence[context.replicas().size()];

    private Miss(long offset, long lowestOffset, long latestMs) {
      this.offset = offset;
      this.lowestOffset = lowestOffset;
      epoch = context.epochAt(offset);
      firstEvent =
          (int)
              IntStream.range(0, events.size())
                  .takeWhile(
                      i ->
                          !cleanable.mayBeReached(lowestOffset, events.get(i).timestampMs())
                              || (logged != null && logged.endOffset(i) <= lowestOffset))
                  .count();
      lastEvent =
          (int)
                  IntStream.range(0, events.size())
                      .takeWhile(
                          i ->
                              clockErrorMs.isEmpty()
                                  || (logged != null && logged.isGap(i))
                                  || events.get(i).timestampMs() - skewMs - clockErrorMs.getAsLong()
                                      < latestMs)
                      .count()
              - 1;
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
          .map(
              past ->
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
          .ofMissesFrom(lowestOffset, epoch, end -> isComplete(lowestOffset, end));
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
      return (!isKnown()
              || possibleIsr.allows(absences(possiblyLong), nodes(suspects), nodes(notBy)))
          && observed()
              .map(past -> past.allowsMiss(context.nodeIds(suspects), context.nodeIds(notBy)))
              .orElse(true);
    }

    /** Whether that is ruled out, though none of the suspects is known to have been in sync. */
    public boolean isUnlikelyFor(List<Integer> suspects, List<Integer> others) {
      return suspects.stream().noneMatch(r -> presence(r) == Presence.IN_SYNC)
          && Outages.rulesOut(suspects, this::presence, others, this::presence);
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
      List<Integer> node = nodes(List.of(replica));
      return !node.isEmpty()
          && !events.isEmpty()
          && presence(replica) != Presence.IN_SYNC
          && provenIsr.allows(absences(ofUnknownRetention), node, List.of());
    }

    /**
     * Whether the evidence shows a long outage for others, and for the suspects only restarts that
     * were shorter than a delete.retention.ms that was seen later.
     */
    public boolean needsRaisedRetention(List<Integer> suspects, List<Integer> others) {
      return provenIsr.allows(absences(moreThanRestart), nodes(others), nodes(suspects))
          && provenIsr.allows(absences(possiblyLong), nodes(suspects), nodes(others))
          && !provenIsr.allows(absences(moreThanRestart), nodes(suspects), nodes(others))
          && suspects.stream()
              .anyMatch(
                  r ->
                      !wasAwayInTransaction(r)
                          || !mayBeMissedUnseen(r, lowestOffset, Long.MAX_VALUE));
    }

    /**
     * Whether something shows an outage. Where only a description lists the replicas, {@link
     * #presence} takes each for away, so that none is cleared.
     */
    public boolean isShownAway(int replica) {
      return (events.isEmpty()
              ? byStatement(replica)
                  .or(() -> byObservations(replica))
                  .orElseGet(() -> byTraces(replica))
              : presence(replica))
          == Presence.AWAY;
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
      return nodes(List.of(replica)).stream()
          .flatMap(node -> context.cluster().absences(node).stream())
          .filter(ClusterWord.Absence::isOver)
          .filter(
              each ->
                  each.isMadeAnew()
                      || (retention.during(each).isCertain()
                          && lengthMs(each) >= retention.during(each).ms()))
          .filter(each -> cleanable.mayBeReached(lowestOffset, each.untilMs()))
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
              each ->
                  hasOffsetsToMiss(Math.max(lowestOffset, each.firstOffset()), each.endOffset()))
          .filter(
              each ->
                  each.isMadeAnew()
                      || !each.isWhole()
                      || each.untilMs() - each.fromMs()
                          >= harmlessMs(retention, each.fromMs(), each.untilMs()))
          .toList();
    }

    private Optional<Presence> byStatement(int r) {
      return stated
          .get(r)
          .map(
              outages ->
                  outages.stream()
                          .anyMatch(
                              each -> cleanableAsStated.mayBeReached(lowestOffset, each.untilMs()))
                      ? Presence.AWAY
                      : Presence.IN_SYNC);
    }

    /** Empty if it shows no outage, and does not cover all the time. */
    private Optional<Presence> byMetadata(int r) {
      List<Integer> node = nodes(List.of(r));
      if (context.receivedAllSince(r, offset)) {
        return Optional.of(Presence.IN_SYNC);
      }
      if (node.isEmpty()) {
        return Optional.empty();
      }
      if (provenIsr.allows(absences(probablyLong), node, List.of())) {
        return Optional.of(Presence.AWAY);
      }
      if (isKnown() && !possibleIsr.allows(absences(possiblyLong), node, List.of())) {
        return Optional.of(Presence.IN_SYNC);
      }
      if (isKnown() && !possibleIsr.allows(absences(longOrUnknown), node, List.of())) {
        return Optional.of(Presence.UNKNOWN); // only an assumed retention speaks against a miss
      }
      if (logged != null
          && isKnown()
          && lastStopOffset(r).isPresent()
          && !seemsAwayAfterLastLine(r)
          && !possibleIsr.allows(absences(beforeLastLine), node, List.of())) {
        return Optional.of(
            Presence.RUNNING); // in sync up to the last line, and not restarted since
      }
      // An outage that may be long, and lines that are known to be missing, count for more than a
      // lack of traces in the files.
      return (isKnown() ? possibleIsr : provenIsr).allows(absences(beforeLastLine), node, List.of())
              && byTraces(r) != Presence.AWAY
          ? Optional.of(Presence.UNKNOWN)
          : Optional.empty();
    }

    /** An offset below all log starts has no known leader epoch, and may be of the very first. */
    private boolean isKnown() {
      return context.knowsElectionsAfter(Math.max(0, epoch))
          && (firstEvent > 0 || events.get(0).kind() != PartitionEvent.Kind.SNAPSHOT);
    }

    private IsrHistory.Absences absences(IsrHistory.Length length) {
      return new IsrHistory.Absences(firstEvent, lastEvent, length);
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
    Set<Presence> all = EnumSet.noneOf(Presence.class);
    suspects.forEach(suspect -> all.add(ofSuspect.apply(suspect)));
    return all.contains(Presence.IN_SYNC)
        || (suspects.size() > 1
            && (all.contains(Presence.RUNNING) || all.equals(EnumSet.of(Presence.NO_TRACE)))
            && others.stream().map(ofOther::apply).anyMatch(Presence.AWAY::equals));
  }

  /** Of those that the metadata has as replicas now, or of all if the text logs are used. */
  private List<Integer> nodes(List<Integer> replicas) {
    List<Integer> nodes = new ArrayList<>(replicas.size());
    for (int r : replicas) {
      context
          .replicas()
          .get(r)
          .nodeId()
          .filter(node -> logged != null || context.cluster().assignedNodes().contains(node))
          .ifPresent(nodes::add);
    }
    return nodes;
  }
}
