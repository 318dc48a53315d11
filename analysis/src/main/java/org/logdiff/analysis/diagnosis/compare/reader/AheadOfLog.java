package org.logdiff.analysis.diagnosis.compare.reader;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.analysis.evidence.witness.GroupPosition;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.analysis.report.Step;
import org.logdiff.analysis.report.TouchedTransactions;

/**
 * Committed offsets of records that the log does not have: it was truncated below what consumers
 * had read. The leader epoch in a commit does not show that by itself, since some clients commit
 * epoch 0 for ever, or the first that they saw (IBM/sarama, issue 2694).
 */
final class AheadOfLog {
  /** By so much the group coordinator's clock may be behind the controller's. */
  private static final long CLOCKS_APART_MS = 5_000;

  private final PartitionDraft draft;
  private final List<PartitionEvent> events;

  /** Of the replica with the latest leader epoch, of those the longest. */
  private final List<ReplicaEvidence.LeaderEpoch> epochs;

  private final long logEndOffset;

  /** By the time before which a commit was surely made earlier. */
  private final NavigableMap<Long, Election> cleanElections = new TreeMap<>();

  private final NavigableMap<Long, Election> uncleanElections = new TreeMap<>();

  /** Offsets at which an unclean election or a replica's tail shows that the log was cut. */
  private final Set<Long> truncations = new HashSet<>();

  /**
   * @param startOffset the new leader had nothing from here on
   */
  private record Election(int leaderEpoch, long startOffset) {}

  /**
   * @param events of the partition, by the cluster's metadata
   */
  AheadOfLog(PartitionDraft draft, List<PartitionEvent> events) {
    this.draft = draft;
    this.events = events;
    int newest =
        IntStream.range(0, draft.replicas().size())
            .boxed()
            .max(
                Comparator.<Integer>comparingInt(r -> latest(draft.evidence().get(r).lineage()))
                    .thenComparing(r -> draft.replicas().get(r).logEndOffset()))
            .orElseThrow();
    epochs = draft.evidence().get(newest).lineage();
    logEndOffset = draft.replicas().get(newest).logEndOffset();
    for (int i = 0; i < events.size(); i++) {
      PartitionEvent event = events.get(i);
      if (i == 0 || event.leaderEpoch() > events.get(i - 1).leaderEpoch()) {
        note(event);
      }
    }
    draft.findings().stream()
        .filter(finding -> KindTable.of(finding).divergence().mayCostCommittedRecords())
        .forEach(finding -> truncations.add(finding.offset()));
  }

  private void note(PartitionEvent election) {
    Optional<Long> start = endOf(election.leaderEpoch() - 1);
    if (election.isUnclean()) {
      uncleanElections.putIfAbsent(
          election.timestampMs(), new Election(election.leaderEpoch(), start.orElse(logEndOffset)));
      start.ifPresent(truncations::add);
    } else if (election.kind() == PartitionEvent.Kind.CHANGED && start.isPresent()) {
      cleanElections.putIfAbsent(
          election.timestampMs() - CLOCKS_APART_MS,
          new Election(election.leaderEpoch(), start.get()));
    }
  }

  /** Without an election, no position counts as ahead. */
  boolean isPossible() {
    return latest(epochs) > 0 || !cleanElections.isEmpty() || !uncleanElections.isEmpty();
  }

  /**
   * Why a position is ahead; empty if it is not, or if the log may only have been copied before the
   * commit.
   */
  Optional<String> why(GroupPosition position) {
    return byTime(position).or(() -> byLeaderEpoch(position));
  }

  /** It was committed before an election, and the new leader's log ended below it. */
  private Optional<String> byTime(GroupPosition position) {
    if (events.isEmpty() || position.atMs() < events.get(0).timestampMs()) {
      return Optional.empty();
    }
    // An offset that was set by hand has no leader epoch.
    return Stream.concat(
            Stream.ofNullable(uncleanElections.higherEntry(position.atMs())),
            Stream.ofNullable(cleanElections.higherEntry(position.atMs()))
                .filter(next -> position.leaderEpoch() >= 0))
        .map(Map.Entry::getValue)
        .filter(next -> position.leaderEpoch() < next.leaderEpoch)
        .filter(next -> position.offset() > next.startOffset)
        .findFirst()
        .map(next ->
            position.offset() > logEndOffset
                ? "and the log ends at " + logEndOffset
                : "and leader epoch %d began after that, at offset %d"
                    .formatted(next.leaderEpoch, next.startOffset));
  }

  /** It lies beyond the end of its own leader epoch, and something else shows a truncation. */
  private Optional<String> byLeaderEpoch(GroupPosition position) {
    if (position.leaderEpoch() < 0) {
      return Optional.empty();
    }
    // A position can lie past markers of the next epoch, so one that is only a little ahead
    // says nothing where there are any.
    return endOf(position.leaderEpoch())
        .filter(end ->
            position.offset() > logEndOffset
                ? truncations.contains(end) || !knowsElectionsAfter(position.leaderEpoch())
                : position.offset() > end
                    && truncations.contains(end)
                    && draft.transactions().equals(TouchedTransactions.NONE))
        .map(end ->
            "with leader epoch %d, but in the log that epoch ends before offset %d"
                .formatted(position.leaderEpoch(), end));
  }

  private boolean knowsElectionsAfter(int leaderEpoch) {
    return !events.isEmpty()
        && events.get(0).leaderEpoch() <= leaderEpoch
        && events.get(events.size() - 1).leaderEpoch() >= latest(epochs);
  }

  /** Where the log's next epoch begins. */
  private Optional<Long> endOf(int leaderEpoch) {
    return epochs.stream()
        .filter(entry -> entry.epoch() > leaderEpoch)
        .findFirst()
        .map(ReplicaEvidence.LeaderEpoch::startOffset);
  }

  private static int latest(List<ReplicaEvidence.LeaderEpoch> epochs) {
    return epochs.isEmpty() ? -1 : epochs.get(epochs.size() - 1).epoch();
  }

  Finding finding(GroupPosition position) {
    FindingKind kind = FindingKind.GROUP_AHEAD_OF_LOG;
    return new FindingBuilder(
            kind,
            Fingerprint.of(kind, draft.partition(), draft.topicId(), "", null, position.offset()),
            null,
            "records that consumers had read are lost: a group committed "
                + Passage.at(position)
                + ", "
                + why(position).orElseThrow())
        .confidence(Confidence.INFERRED)
        .at(position.offset())
        .reasoning(
            List.of(
                new Step(
                    Confidence.DERIVED,
                    "consumers only get committed records, and the log no longer has the records before"
                        + " that offset",
                    "section 6")))
        .assumptions(
            List.of(
                "the group reached that offset by consuming, not by an offset reset",
                byTime(position).isPresent()
                    ? "the clocks of the group coordinator and the controller agree"
                    : "the client commits the leader epoch of the last record that it read; some commit an older one"))
        .exhibits(List.of(position.exhibit()))
        .build();
  }
}
