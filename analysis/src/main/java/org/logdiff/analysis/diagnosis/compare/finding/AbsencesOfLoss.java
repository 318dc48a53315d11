package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.assess.OutageFacts;
import org.logdiff.analysis.diagnosis.compare.evidence.ClusterWord;
import org.logdiff.analysis.diagnosis.compare.evidence.DeleteRetention;
import org.logdiff.analysis.diagnosis.compare.evidence.Outages;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedAbsence;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.TimelineEntry;

/**
 * Adds to a finding the absences in which its replica can have missed what it lacks. Offsets and
 * leader epochs rule absences out; producers' clocks only choose among the rest, and the finding
 * says so if another absence remains possible.
 *
 * <p>"Since" is the absence from the ISR in which the thing was lost. For an offset beyond the
 * replica's log end that is the absence that still lasts; it is never one that ended before the
 * offset's leader epoch began. Timestamps choose among the others. The time of a marker or
 * tombstone is its own timestamp, which a gravestone keeps, or else that of the coordinator's
 * decision. A metadata snapshot shows that a node was out of the ISR, but not since when.
 * Timestamps that lie before their leader epoch began are not times of writing, and are left out of
 * the finding.
 *
 * <p>Any absence can hide a copy from a leader that had an outage, or that may be such a copy
 * itself. That leader need not have the loss today: it may have been rebuilt, or have compacted the
 * transaction away. Up to three outages are listed. One of less than ten minutes is left out if
 * another can have been 50 times as long.
 */
public final class AbsencesOfLoss {
  private static final int TOLD = 3;

  /** A record can be this much older than its leader: producers retry for delivery.timeout.ms. */
  private static final long CLOCK_SKEW_MS = 120_000;

  /** A restart is not listed beside an absence that can have been so many times as long. */
  private static final int RESTARTS_IN_OUTAGE = 50;

  private final PartitionContext context;
  private final Outages outages;

  private final Related related;

  /** Tells whether a replica has a finding about the record at an offset. */
  interface Related {
    boolean has(String replica, long offset);

    static Related among(List<Finding> findings) {
      Map<String, Set<Long>> offsets = new HashMap<>();
      findings.forEach(each ->
          offsets
              .computeIfAbsent(each.replica(), any -> new HashSet<>())
              .add(FindingOffsets.of(each)));
      return (replica, offset) -> offsets.getOrDefault(replica, Set.of()).contains(offset);
    }

    default Related and(List<Finding> findings) {
      Related further = among(findings);
      return (replica, offset) -> has(replica, offset) || further.has(replica, offset);
    }
  }

  AbsencesOfLoss(PartitionContext context, Outages outages, Related related) {
    this.context = context;
    this.outages = outages;
    this.related = related;
  }

  Finding addedTo(Finding found) throws IOException {
    List<TimelineEntry> timeline = new ArrayList<>();
    List<Exhibit> exhibits = new ArrayList<>(found.exhibits());
    int r = context.replicas().stream().map(Replica::name).toList().indexOf(found.replica());
    Finding finding = r >= 0 && isDatedTooEarly(found, r) ? found.with(List.of(), exhibits) : found;
    List<ClusterWord.Absence> absences = r < 0 ? List.of() : likeliest(finding, r);
    boolean mayBeOtherLong =
        !absences.isEmpty() && mayBeOther(finding, r, absences, all -> withoutRestarts(all, false));
    boolean mayBeOther =
        mayBeOtherLong
            || (!absences.isEmpty() && mayBeOther(finding, r, absences, this::withoutHarmless));
    String doubt =
        finding.detail().marker().isCompleteBeforeOutages()
            ? "; the transaction was complete before that"
            : mayBeOtherLong || absences.size() > 1
                ? "; another outage may be the cause"
                : mayBeOther
                    ? "; a shorter outage may be the cause, if delete.retention.ms was that low"
                    : "";
    List<ClusterWord.Absence> inOrder =
        absences.stream().sorted(Comparator.comparingLong(ClusterWord.Absence::fromMs)).toList();
    List<ClusterWord.Absence> copies =
        absences.isEmpty() ? List.of() : possibleCopies(finding, r).toList();
    for (ClusterWord.Absence absence : inOrder) {
      boolean mayBeRebuild = !absence.isMadeAnew() && copies.contains(absence);
      timeline.add(
          new TimelineEntry(
              Confidence.OBSERVED,
              absence.text()
                  + (mayBeRebuild
                      ? "; a rebuild in that time may have copied the loss from the leader"
                      : "")
                  + doubt,
              null,
              absence.fromMs(),
              absence.untilMs(),
              logged(r, absence).map(LoggedAbsence::hasZone).orElse(true)));
      exhibits.addAll(absence.exhibits());
    }
    // The first entry dates the finding in UTC, so absences in an unknown time zone come last.
    timeline.addAll(
        (int) timeline.stream().takeWhile(TimelineEntry::isAbsence).count(), finding.timeline());
    boolean isInherited =
        finding.fault() != null
            && finding.fault().event() == LifeEvent.AWAY
            && !absences.isEmpty()
            && absences.get(0).isMadeAnew();
    OutageFacts outage =
        new OutageFacts(
            !mayBeOther
                ? OutageFacts.Other.NONE
                : mayBeOtherLong ? OutageFacts.Other.ANY : OutageFacts.Other.ONLY_SHORT,
            !inOrder.isEmpty() && inOrder.get(0).isLeftBefore(),
            !inOrder.isEmpty() && inOrder.get(inOrder.size() - 1).isBackLater(),
            r >= 0
                && (absences.isEmpty()
                    || absences.stream().skip(1).anyMatch(ClusterWord.Absence::isMadeAnew)
                    || !copies.isEmpty()));
    FindingDetail detail = finding.detail().with(it -> it.outage = outage);
    if (!finding.timeline().isEmpty()) {
      detail = detail.with(detail.loss().writtenAt(finding.timeline().get(0)));
    }
    if (!inOrder.isEmpty() && inOrder.get(0).isOver()) {
      long backMs = inOrder.get(0).untilMs();
      detail =
          detail.with(
              detail
                  .loss()
                  .ledAt(
                      firstLed(r, backMs, event -> event.kind() != PartitionEvent.Kind.SNAPSHOT),
                      firstLed(r, backMs, any -> true)));
    } else if (inOrder.isEmpty() && r >= 0 && detail.loss().written() != null) {
      long lostMs = detail.loss().written().untilMs() + CLOCK_SKEW_MS;
      detail = detail.with(detail.loss().ledAt(null, firstLed(r, lostMs, any -> true)));
    }
    return (isInherited ? finding.by(LifeEvent.MADE_ANEW) : finding)
        .with(timeline, exhibits)
        .withDetail(detail);
  }

  /**
   * Null if the replica has not led since that time.
   *
   * @param goesOn false for an event that ends the search, as a snapshot hides earlier elections
   */
  private Long firstLed(int r, long fromMs, Predicate<PartitionEvent> goesOn) {
    Optional<Integer> node = context.replicas().get(r).nodeId();
    return context.cluster().leadership().past().stream()
        .filter(event -> event.timestampMs() >= fromMs)
        .takeWhile(goesOn)
        .filter(event -> node.equals(Optional.of(event.leader())))
        .findFirst()
        .map(PartitionEvent::timestampMs)
        .orElse(null);
  }

  /** Whether the loss can be from another absence than some. No assumed offset narrows that. */
  private boolean mayBeOther(
      Finding finding,
      int r,
      List<ClusterWord.Absence> named,
      UnaryOperator<List<ClusterWord.Absence>> longEnough) {
    List<OffsetRange> offsets = possibleOffsets(finding);
    List<ClusterWord.Absence> all =
        context.cluster().absences(context.replicas().get(r).nodeId().orElseThrow());
    boolean isBelowEnd =
        finding.candidateOffsets().stream()
            .anyMatch(range -> range.first() < context.replicas().get(r).logEndOffset());
    if (KindMeaning.of(finding).isOfReplicaBehind()) {
      return isBelowEnd && (mayBeUnseen(r, offsets) || longEnough.apply(all).size() > 1);
    }
    // A replica that is still out of the ISR has probably fetched those offsets before it left.
    return (isBelowEnd && all.size() > 1 && named.stream().noneMatch(ClusterWord.Absence::isOver))
        || mayBeUnseen(r, offsets)
        || mayBeCopiedUnseen(finding, r, offsets)
        || named.stream().anyMatch(ClusterWord.Absence::isBackLater)
        || Stream.concat(
                longEnough.apply(possible(finding, r, offsets)).stream()
                    .filter(each -> each.isMadeAnew() || !isAfter(each, offsets)),
                possibleCopies(finding, r))
            .anyMatch(each -> named.stream().noneMatch(own -> own.fromMs() == each.fromMs()));
  }

  /** Whether another replica has the same loss, and missing lines can hide a copy from it. */
  private boolean mayBeCopiedUnseen(Finding finding, int r, List<OffsetRange> offsets) {
    return outages.mayBeCopiedUnseen(r, offsets.get(0).first())
        && context.replicas().stream()
            .map(Replica::name)
            .anyMatch(other ->
                !other.equals(finding.replica()) && related.has(other, FindingOffsets.of(finding)));
  }

  private static List<OffsetRange> possibleOffsets(Finding finding) {
    return finding.hasAssumedPlace() || finding.candidateOffsets().isEmpty()
        ? List.of(
            LossDetail.Offsets.possibleFor(finding)
                .map(LossDetail.Offsets::span)
                .orElse(new OffsetRange(FindingOffsets.of(finding), Long.MAX_VALUE - 1)))
        : finding.candidateOffsets();
  }

  private boolean mayBeUnseen(int r, List<OffsetRange> offsets) {
    return outages.mayBeMissedUnseen(
        r, offsets.get(0).first(), offsets.get(offsets.size() - 1).last() + 1);
  }

  /** Whether the replica was still in the ISR in a leader epoch that begins above some offsets. */
  private boolean isAfter(ClusterWord.Absence absence, List<OffsetRange> offsets) {
    int epoch = context.epochAt(offsets.get(offsets.size() - 1).last());
    return epoch >= 0
        && !absence.isLeftBefore()
        && context.cluster().leadership().events().stream()
            .anyMatch(event ->
                event.leaderEpoch() > epoch && isWellBefore(event.timestampMs(), absence.fromMs()));
  }

  /**
   * The absences of the replica under a leader that can have had the same loss. A rebuild in that
   * time leaves no trace in the ISR.
   */
  private Stream<ClusterWord.Absence> possibleCopies(Finding finding, int r) {
    List<OffsetRange> offsets = finding.candidateOffsets();
    List<PartitionEvent> underLackingLeader = underLeadersThatMayLack(finding, r);
    return lateEnough(finding, r, offsets)
        .filter(own -> underLackingLeader.stream().anyMatch(event -> isDuring(event, own)))
        .filter(own ->
            mayHaveFetched(r, own, offsets)
                || logged(r, own).filter(lines -> lines.returned() == null).isPresent());
  }

  /** Such a leader had an outage itself, or was out of the ISR under an earlier such leader. */
  private List<PartitionEvent> underLeadersThatMayLack(Finding finding, int r) {
    int node = context.replicas().get(r).nodeId().orElse(-1);
    long electedMs = electedMs(finding.candidateOffsets(), r);
    Map<Integer, Long> mayLackSinceMs = new HashMap<>();
    List<PartitionEvent> events = new ArrayList<>();
    for (PartitionEvent event : context.cluster().leadership().past()) {
      if (event.leader() != node
          && mayLackSinceMs.computeIfAbsent(
                  event.leader(), leader -> firstReturnMs(leader, electedMs))
              <= event.timestampMs()
          && mayHaveLacked(event, finding, r)) {
        events.add(event);
        event.replicas().stream()
            .filter(event::isOutOfSync)
            .forEach(follower -> mayLackSinceMs.put(follower, event.timestampMs()));
      }
    }
    return events;
  }

  private static boolean isDuring(PartitionEvent event, ClusterWord.Absence absence) {
    return event.timestampMs() >= absence.fromMs()
        && (!absence.isOver()
            || event.timestampMs() < Math.max(absence.untilMs(), absence.fromMs() + 1));
  }

  /**
   * A leader that does not have the loss now cannot have had it, unless it was rebuilt in a later
   * absence of any length, or records that the replica has not fetched yet have hidden the loss
   * there. A lost marker can also vanish by itself: the producer's next marker ends the
   * transaction, and the cleaner removes its data.
   */
  private boolean mayHaveLacked(PartitionEvent led, Finding finding, int r) {
    return context.isBehind(r)
        || KindTable.of(finding).lack().isMarker()
        || context.replicas().stream()
            .filter(each -> each.nodeId().equals(Optional.of(led.leader())))
            .allMatch(leader -> related.has(leader.name(), FindingOffsets.of(finding)))
        || context.cluster().absences(led.leader()).stream()
            .anyMatch(later -> later.fromMs() >= led.timestampMs());
  }

  /** From a long outage, or as a new replica; MAX_VALUE if there is none after a time. */
  private long firstReturnMs(int node, long afterMs) {
    DeleteRetention retention = context.cluster().deleteRetention();
    return context.cluster().absences(node).stream()
        .filter(absence -> absence.isOver() && absence.untilMs() > afterMs)
        .filter(absence -> absence.isMadeAnew() || retention.isProbablyLong(absence))
        .mapToLong(ClusterWord.Absence::untilMs)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Whether timestamps date it before its partition or its leader epoch began, as in a mirror. */
  private boolean isDatedTooEarly(Finding finding, int r) {
    if (finding.timeline().isEmpty()
        || context.cluster().logged().filter(logs -> logs.clockErrorMs().isEmpty()).isPresent()) {
      return false;
    }
    TimelineEntry written = finding.timeline().get(0);
    long createdMs =
        context.cluster().leadership().events().stream()
            .limit(1)
            .filter(event -> event.kind() == PartitionEvent.Kind.CREATED)
            .mapToLong(PartitionEvent::timestampMs)
            .findFirst()
            .orElse(Long.MIN_VALUE);
    return isWellBefore(written.fromMs(), createdMs)
        || isWellBefore(
            Objects.requireNonNullElse(written.untilMs(), written.fromMs()),
            electedMs(finding.candidateOffsets(), r));
  }

  private static boolean isWellBefore(long timestampMs, long controllerMs) {
    return timestampMs < controllerMs && controllerMs - timestampMs > CLOCK_SKEW_MS;
  }

  /**
   * Those during which it was written, the longest first. Else the next ones: a killed broker
   * leaves the ISR late, and a replica that is made anew inherits a loss. Else, as with clocks that
   * are ahead, the longest of all.
   */
  private List<ClusterWord.Absence> likeliest(Finding finding, int r) throws IOException {
    List<ClusterWord.Absence> all =
        withoutRestarts(
            possible(finding, r, finding.candidateOffsets()),
            mayBeUnseen(r, possibleOffsets(finding)));
    if (all.isEmpty()) {
      return all;
    }
    long earliestMs = timestampBefore(finding, context.replicas().get(r));
    long latestMs = Long.MAX_VALUE;
    if (!finding.timeline().isEmpty()) {
      TimelineEntry written = finding.timeline().get(0);
      latestMs = Objects.requireNonNullElse(written.untilMs(), written.fromMs());
      earliestMs = Math.min(latestMs, Math.max(earliestMs, written.fromMs()));
    }
    return writtenBetween(earliestMs, latestMs, all);
  }

  private List<ClusterWord.Absence> writtenBetween(
      long earliestMs, long latestMs, List<ClusterWord.Absence> all) {
    List<ClusterWord.Absence> since =
        all.stream()
            .filter(absence -> !absence.isOver() || absence.untilMs() >= earliestMs)
            .toList();
    List<ClusterWord.Absence> during =
        since.stream().filter(absence -> absence.fromMs() <= latestMs).toList();
    if (!during.isEmpty() || since.isEmpty()) {
      return longest(during.isEmpty() ? all : during);
    }
    // The absence that counts may be trimmed from the metadata log: a later restart is not it.
    boolean isTrimmed =
        context.cluster().leadership().past().stream()
            .limit(1)
            .anyMatch(first ->
                first.kind() == PartitionEvent.Kind.SNAPSHOT && first.timestampMs() > latestMs);
    return since.stream()
        .filter(absence ->
            !isTrimmed || absence.isLeftBefore() || absence.isMadeAnew() || !absence.isOver())
        .limit(TOLD)
        .toList();
  }

  /** Without those that the delete.retention.ms of their time rules out. */
  private List<ClusterWord.Absence> withoutHarmless(List<ClusterWord.Absence> absences) {
    return absences.stream().filter(each -> !outages.isHarmless(each)).toList();
  }

  /**
   * Without those that were probably too short to lose anything. This only chooses the ones to
   * list.
   *
   * @param mayBeUnseen whether there can have been another absence, of any length
   */
  private List<ClusterWord.Absence> withoutRestarts(
      List<ClusterWord.Absence> absences, boolean mayBeUnseen) {
    DeleteRetention retention = context.cluster().deleteRetention();
    long longestMs =
        mayBeUnseen
            ? Long.MAX_VALUE
            : absences.stream()
                .filter(ClusterWord.Absence::isOver)
                .mapToLong(each -> each.untilMs() - each.fromMs())
                .max()
                .orElse(0);
    long restartMs = Math.min(DeleteRetention.LONGEST_RESTART_MS, longestMs / RESTARTS_IN_OUTAGE);
    return absences.stream()
        .filter(each ->
            each.isMadeAnew()
                || retention.isProbablyLong(each)
                || !(retention.rulesOut(each)
                    || each.isShorterThan(
                        restartMs + context.cluster().leadership().leaderlessMs(each))))
        .toList();
  }

  private List<ClusterWord.Absence> possible(Finding finding, int r, List<OffsetRange> offsets) {
    return lateEnough(finding, r, offsets)
        .filter(absence -> mayHaveFetched(r, absence, offsets))
        .toList();
  }

  private boolean mayHaveFetched(int r, ClusterWord.Absence absence, List<OffsetRange> offsets) {
    int node = context.replicas().get(r).nodeId().orElseThrow();
    return logged(r, absence)
        .map(lines -> LoggedSteps.mayHold(lines, offsets))
        .orElseGet(() ->
            offsets.isEmpty()
                || !absence.isOver()
                || offsets.get(offsets.size() - 1).last()
                    >= outages.firstFetchedOffset(node, absence.fromMs(), absence.untilMs()));
  }

  /** Not those that were over before the leader epoch of the first candidate offset began. */
  private Stream<ClusterWord.Absence> lateEnough(
      Finding finding, int r, List<OffsetRange> offsets) {
    long electedMs = electedMs(offsets, r);
    return context
        .replicas()
        .get(r)
        .nodeId()
        .map(node -> absences(node, finding, r))
        .orElse(List.of())
        .stream()
        .filter(absence ->
            absence.isOver()
                ? !KindMeaning.of(finding).isOfReplicaBehind()
                    && (absence.isBackLater() || absence.untilMs() > electedMs)
                : context.isBehind(r));
  }

  /** The same absence in the brokers' text logs, which know its offsets. */
  private Optional<LoggedAbsence> logged(int r, ClusterWord.Absence absence) {
    return context.loggedAbsences(r).stream()
        .flatMap(lines -> lines.dated().stream())
        .filter(each ->
            each.fromMs() == absence.fromMs() && Objects.equals(each.untilMs(), absence.untilMs()))
        .findFirst();
  }

  /** By the metadata log and the brokers' text logs, or else as earlier runs have observed them. */
  private List<ClusterWord.Absence> absences(int node, Finding finding, int r) {
    List<ClusterWord.Absence> noted = context.cluster().absences(node);
    long offset = FindingOffsets.of(finding);
    return noted.isEmpty()
        ? context.observations().absences(node, context.name(r), offset, context.epochAt(offset))
        : noted;
  }

  /** When the leader epoch of the first candidate offset began; MIN_VALUE if that is not known. */
  private long electedMs(List<OffsetRange> offsets, int r) {
    int epoch =
        offsets.isEmpty()
            ? -1
            : context.replicas().get(r).leaderEpochs().epochAt(offsets.get(0).first()).orElse(-1);
    int partitionEpoch = -1;
    for (PartitionEvent event : context.cluster().leadership().past()) {
      if (event.leaderEpoch() == epoch) {
        boolean followsGap =
            event.kind() == PartitionEvent.Kind.SNAPSHOT
                || (event.kind() == PartitionEvent.Kind.CHANGED
                    && event.partitionEpoch() != partitionEpoch + 1);
        return followsGap ? Long.MIN_VALUE : event.timestampMs();
      }
      partitionEpoch = event.partitionEpoch();
    }
    return Long.MIN_VALUE;
  }

  /** Of the replica's nearest known batch below what it lacks; -1 if there is none. */
  private static long timestampBefore(Finding finding, Replica replica) throws IOException {
    List<Long> offsets =
        Stream.concat(
                finding.candidateOffsets().stream().limit(1).map(range -> range.first() - 1),
                Stream.ofNullable(finding.fault())
                    .flatMap(fault -> fault.records().stream().limit(1))
                    .map(OffsetRange::last))
            .filter(replica::covers)
            .toList();
    for (long offset : offsets) {
      long timestampMs =
          new BatchLocator()
              .holding(replica, offset)
              .map(batch -> batch.header().maxTimestamp())
              .orElse(-1L);
      if (timestampMs >= 0) {
        return timestampMs;
      }
    }
    return -1;
  }

  private static List<ClusterWord.Absence> longest(List<ClusterWord.Absence> absences) {
    return absences.stream()
        .sorted(
            Comparator.comparingLong(
                absence -> absence.isOver() ? absence.fromMs() - absence.untilMs() : 0))
        .limit(TOLD)
        .toList();
  }
}
