package org.logdiff.analysis.diagnosis.compare.reader;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.CitedFindings;
import org.logdiff.analysis.diagnosis.assess.FollowerReads;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.compare.evidence.ExhibitReader;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.witness.GroupPosition;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.GroupJoin;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.GroupStanding.Standing;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.ReplicaSummary;

/**
 * Follows the groups of one partition. Keeps each group's last position and its gravest passage of
 * each finding's records.
 */
final class PartitionReaders implements Consumer<GroupPosition> {
  private final PartitionDraft draft;
  private final AheadOfLog ahead;
  private final Function<String, List<GroupJoin>> joins;
  private final NavigableMap<Long, Integer> leaders = new TreeMap<>();
  private final NavigableMap<Long, List<WrongRecords>> wrong = new TreeMap<>();
  private final List<FurtherValues> further;
  private final NavigableSet<Long> returnsMs;
  private final Map<String, Group> groups = new TreeMap<>();

  private static final class Group {
    final Map<String, Passage> byFingerprint = new HashMap<>();

    /** By the time at which a wrong replica returned, the last commit before that. */
    final Map<Long, GroupPosition> beforeReturn = new HashMap<>();

    final Rereads rereads;

    GroupPosition last;
    GroupPosition aheadOfLog;
    boolean isDeleted;

    Group(Rereads rereads) {
      this.rereads = rereads;
    }

    Optional<UnreadTombstone> unreadTombstone(WrongRecords records) {
      return UnreadTombstone.of(records, beforeReturn.get(records.returnedMs()), last);
    }

    /** An acknowledgement tells the time; a share group's start offset only follows it later. */
    void note(WrongRecords records, Passage passage) {
      byFingerprint.merge(
          records.finding().fingerprint(),
          passage,
          (known, other) ->
              known.standing().compareTo(other.standing()) <= 0
                      || (known.isAcknowledgement() && !other.isAcknowledgement())
                  ? known
                  : other);
    }
  }

  /**
   * @param joins the changes of a group's members, as far as its log has been read
   */
  PartitionReaders(
      PartitionDraft draft, List<PartitionEvent> events, Function<String, List<GroupJoin>> joins) {
    this.joins = joins;
    this.draft = draft;
    for (PartitionEvent event : events) {
      if (event.kind() == PartitionEvent.Kind.CREATED) {
        leaders.putIfAbsent(Long.MIN_VALUE, -1); // nobody led before the partition existed
      }
      leaders.put(event.timestampMs(), event.leader());
    }
    ahead = new AheadOfLog(draft, events);
    for (ReplicaSummary replica : draft.replicas()) {
      draft.findings().stream()
          .filter(finding -> replica.name().equals(finding.replica()))
          .filter(finding -> !KindTable.lacksBeginning(finding))
          .flatMap(finding -> WrongRecords.of(finding, replica, events).stream())
          .forEach(records ->
              wrong
                  .computeIfAbsent(records.firstOffset(), offset -> new ArrayList<>())
                  .add(records));
    }
    returnsMs =
        within(0, Long.MAX_VALUE)
            .map(WrongRecords::returnedMs)
            .collect(Collectors.toCollection(TreeSet::new));
    further =
        within(0, Long.MAX_VALUE)
            .filter(records -> FurtherKeys.count(records.finding()) > 1)
            .map(records ->
                new FurtherValues(
                    records,
                    marker -> WrongRecords.of(marker, replicaOf(marker), events).orElseThrow()))
            .toList();
  }

  private ReplicaSummary replicaOf(Finding finding) {
    return draft.replicas().stream()
        .filter(each -> each.name().equals(finding.replica()))
        .findFirst()
        .orElseThrow();
  }

  @Override
  public void accept(GroupPosition position) {
    Group group =
        groups.computeIfAbsent(
            position.group(),
            name -> new Group(new Rereads(joins.apply(name), leaders, draft.followerReads())));
    GroupPosition before = group.isDeleted ? null : group.last;
    group.isDeleted = position.offset() < 0;
    // As when the topic was deleted: what came before may be of another topic of that name.
    if (group.isDeleted) {
      group.aheadOfLog = null;
      return;
    }
    for (OffsetRange range : position.acknowledged()) {
      pass(group, range.first(), range.last() + 1, position, position);
    }
    pass(group, before == null ? 0 : before.offset(), position.offset(), before, position);
    group.last = position;
    group.rereads.committed(position.atMs());
    returnsMs.tailSet(position.atMs(), false).forEach(ms -> group.beforeReturn.put(ms, position));
    if (ahead.why(position).isPresent()) {
      group.aheadOfLog = position;
    }
  }

  private void pass(Group group, long from, long until, GroupPosition before, GroupPosition after) {
    within(from, until)
        .forEach(records ->
            group.note(
                records, Passage.of(records, before, after, leaders, draft.followerReads())));
    for (FurtherValues values : further) {
      values.note(
          after.group(),
          from,
          until,
          records -> Passage.of(records, before, after, leaders, draft.followerReads()));
    }
  }

  private Stream<WrongRecords> within(long from, long until) {
    return from >= until
        ? Stream.empty()
        : wrong.subMap(from, until).values().stream().flatMap(List::stream);
  }

  /** The groups that have a committed offset, after all positions were accepted. */
  List<String> groups() {
    return groups.keySet().stream().filter(name -> !groups.get(name).isDeleted).toList();
  }

  /** Adds the findings and the groups to the draft, after all positions were accepted. */
  void finish(ExhibitReader exhibits) {
    List<Finding> lost =
        exhibits.read(
            groups.values().stream()
                .map(group -> group.aheadOfLog)
                .filter(Objects::nonNull)
                .max(Comparator.comparingLong(GroupPosition::offset))
                .map(ahead::finding)
                .stream()
                .toList());
    List<Finding> beginnings = draft.findings().stream().filter(KindTable::lacksBeginning).toList();
    if (wrong.isEmpty()
        && lost.isEmpty()
        && wrongOnAll().isEmpty()
        && beginnings.isEmpty()
        && draft.replicas().stream().allMatch(replica -> holdingUp(replica).isEmpty())) {
      return;
    }
    List<GroupStanding> all = new ArrayList<>();
    for (Group group : groups.values()) {
      if (group.last == null) {
        continue;
      }
      if (group.aheadOfLog != null) {
        all.add(
            standing(
                group,
                Standing.AHEAD_OF_LOG,
                null,
                CitedFindings.of(lost),
                "committed "
                    + Passage.at(group.aheadOfLog)
                    + ", "
                    + ahead.why(group.aheadOfLog).orElseThrow(),
                null,
                List.of(group.aheadOfLog)));
      }
      passedOnAll(group).ifPresent(all::add);
      beginnings.forEach(each -> unreadBeginning(group, each).ifPresent(all::add));
      for (ReplicaSummary replica : draft.replicas()) {
        addPassages(group, replica.name(), all);
        heldUp(group, replica).ifPresent(all::add);
      }
    }
    all.sort(Comparator.comparing(GroupStanding::standing));
    all.replaceAll(standing -> standing.with(exhibits.readAll(standing.exhibits())));
    draft.addFindings(lost);
    draft.setReaders(all);
  }

  private static Optional<GroupStanding> unreadBeginning(Group group, Finding finding) {
    OffsetRange lacked = finding.candidateOffsets().get(0);
    if (group.isDeleted || group.last.offset() > lacked.last()) {
      return Optional.empty();
    }
    return Optional.of(
        standing(
            group,
            Standing.NOT_YET,
            finding.replica(),
            CitedFindings.of(List.of(finding)),
            "committed %s; it never gets %s if %s becomes the leader"
                .formatted(
                    Passage.at(group.last),
                    Offsets.named(
                        new OffsetRange(
                            Math.max(lacked.first(), group.last.offset()), lacked.last())),
                    finding.replica()),
            null,
            List.of(group.last)));
  }

  /** The findings about records that every replica serves with a later marker's outcome. */
  private List<Finding> wrongOnAll() {
    return draft.findings().stream()
        .filter(each ->
            each.kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS
                && !each.detail().open().isLostInLeaderChange())
        .toList();
  }

  /** Kafka does not record a group's isolation level, nor where the group began to read. */
  private Optional<GroupStanding> passedOnAll(Group group) {
    List<Finding> passed =
        wrongOnAll().stream().filter(each -> earliestOffset(each) < group.last.offset()).toList();
    return passed.stream()
        .findFirst()
        .map(first ->
            standing(
                group,
                Standing.MAY_HAVE_READ,
                null,
                CitedFindings.of(passed),
                "committed "
                    + Passage.at(group.last)
                    + (first.offset() == null
                        ? ", perhaps beyond the transaction, whose records are gone"
                        : ", beyond the transaction from offset " + first.offset()),
                null,
                List.of(group.last)));
  }

  /** A transaction whose records are gone has no offset, but only a range in which it lay. */
  private static long earliestOffset(Finding lostOnAll) {
    return lostOnAll.candidateOffsets().get(0).first();
  }

  private void addPassages(Group group, String replica, List<GroupStanding> all) {
    Stream.concat(
            within(0, Long.MAX_VALUE)
                .filter(records -> records.finding().replica().equals(replica))
                .map(records ->
                    new FurtherValues.Part(
                        records.finding(), records, passage(group, records), List.of())),
            further.stream()
                .filter(values -> values.replica().equals(replica))
                .flatMap(values ->
                    values
                        .partsOf(group.last, notYet(group, replica), group::unreadTombstone)
                        .stream()))
        .map(part ->
            part.with(group.rereads.corrected(part.passage(), part.first(), group.isDeleted)))
        .filter(part ->
            !group.isDeleted || part.passage().standing().compareTo(Standing.MAY_HAVE_READ) <= 0)
        .sorted(Comparator.comparingLong(part -> part.first().firstOffset()))
        .collect(
            Collectors.groupingBy(
                part -> part.passage().standing(), TreeMap::new, Collectors.toList()))
        .values()
        .forEach(alike -> all.add(standingTo(group, replica, alike)));
  }

  /**
   * @param alike a part without members is the finding's own record
   */
  private static GroupStanding standingTo(
      Group group, String replica, List<FurtherValues.Part> alike) {
    List<String> own =
        alike.stream()
            .filter(part -> part.members().isEmpty())
            .map(part -> part.example().fingerprint())
            .toList();
    List<FurtherKeys.Member> members =
        LazyList.concat(alike.stream().map(FurtherValues.Part::members).toList());
    int more = own.size() + members.size() - 1;
    Passage first = alike.get(0).passage();
    return standing(
            group,
            first.standing(),
            replica,
            CitedFindings.of(
                alike.stream().map(part -> part.example().fingerprint()).distinct().toList(),
                own,
                members),
            alike.get(0).first().inWords()
                + (more == 0 ? "" : " (and " + more + " more)")
                + ": "
                + first.inWords(),
            null,
            first.commits())
        .withJoins(
            group.last.isShareGroup()
                ? List.of()
                : group.rereads.exposedTo(alike.getFirst().first()));
  }

  private Passage passage(Group group, WrongRecords records) {
    Passage passage = group.byFingerprint.get(records.finding().fingerprint());
    boolean comesAgain =
        passage != null
            && passage.standing() == Standing.SPARED
            && !passage.isAcknowledgement()
            && group.last.offset() <= records.firstOffset();
    if (passage == null || comesAgain) {
      return notYet(group, records.finding().replica());
    }
    return passage.standing() != Standing.SPARED
        ? passage
        : group
            .unreadTombstone(records)
            .filter(unread -> unread.isAfter(records.firstOffset()))
            .map(UnreadTombstone::passage)
            .orElse(passage);
  }

  private Passage notYet(Group group, String replica) {
    boolean isReadAsFollower =
        !group.last.isShareGroup()
            && draft.replicas().stream()
                .filter(each -> each.name().equals(replica))
                .anyMatch(
                    each -> draft.followerReads().reach(each.nodeId()) != FollowerReads.Answer.NO);
    return new Passage(
        Standing.NOT_YET,
        null,
        group.last,
        "to keep it unaffected, do not let "
            + replica
            + " become the leader"
            + (isReadAsFollower ? ", and do not let the group use client.rack" : ""));
  }

  /** The findings about the transaction at which a replica's last stable offset is stuck. */
  private List<Finding> holdingUp(ReplicaSummary replica) {
    return replica.beyondStable() == null
        ? List.of()
        : draft.findings().stream()
            .filter(finding ->
                finding.kind() == FindingKind.OPEN_ON_ALL_REPLICAS
                    || finding.detail().open().isLostInLeaderChange()
                    || (KindMeaning.of(finding) == KindMeaning.MISSED
                        && KindTable.of(finding).lack().isMarker()
                        && replica.name().equals(finding.replica())
                        && WrongRecords.batches(finding, replica).isEmpty()))
            .toList();
  }

  private Optional<GroupStanding> heldUp(Group group, ReplicaSummary replica) {
    List<Finding> findings = holdingUp(replica);
    if (findings.isEmpty() || group.isDeleted) {
      return Optional.empty();
    }
    long highWatermark =
        Objects.requireNonNullElse(replica.highWatermark(), replica.logEndOffset());
    GroupStanding.Lag lag =
        new GroupStanding.Lag(
            Math.max(0, replica.lastStableOffset() - group.last.offset()),
            Math.max(0, highWatermark - group.last.offset()));
    return Optional.of(
        standing(
            group,
            Standing.HELD_UP,
            replica.name(),
            CitedFindings.of(findings),
            "committed %s; on %s its lag is %d to the last stable offset (%d) and %d to the high watermark"
                .formatted(
                    Passage.at(group.last),
                    replica.name(),
                    lag.toLastStableOffset(),
                    replica.lastStableOffset(),
                    lag.toHighWatermark()),
            lag,
            List.of(group.last)));
  }

  private static GroupStanding standing(
      Group group,
      Standing standing,
      String replica,
      List<String> fingerprints,
      String statement,
      GroupStanding.Lag lag,
      List<GroupPosition> commits) {
    return new GroupStanding(
        group.last.group(),
        group.last.isShareGroup(),
        standing,
        replica,
        fingerprints,
        group.last.offset(),
        commits.get(commits.size() - 1).atMs(),
        statement,
        lag,
        commits.stream().map(GroupPosition::exhibit).toList(),
        List.of());
  }
}
