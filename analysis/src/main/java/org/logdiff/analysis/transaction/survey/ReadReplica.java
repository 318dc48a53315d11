package org.logdiff.analysis.transaction.survey;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.logdiff.analysis.assess.Broker;
import org.logdiff.analysis.assess.FollowerLag;
import org.logdiff.analysis.assess.PartitionImage;
import org.logdiff.analysis.fetched.FetchedReplica;
import org.logdiff.analysis.replica.EvidenceKind;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.ReplicaOpener;
import org.logdiff.analysis.replica.ReplicaSource;
import org.logdiff.analysis.replica.UnknownEvidence;
import org.logdiff.analysis.replica.Unreadable;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.transaction.health.OpenData;
import org.logdiff.analysis.transaction.health.OutlookJudge;
import org.logdiff.analysis.transaction.health.ReplicaFacts;
import org.logdiff.analysis.transaction.health.TransactionPass;
import org.logdiff.analysis.transaction.leaderless.LeaderHistory;
import org.logdiff.format.privacy.Shown;

/**
 * One replica of a partition, read.
 *
 * @param endedAhead see {@link PartitionImage#endedAhead}
 */
record ReadReplica(
    ReplicaSource source,
    Broker broker,
    ReplicaFacts facts,
    FollowerLag.End end,
    Set<Long> endedAhead) {

  /**
   * @param notes takes what was not examined
   * @param failures takes what could not be read
   */
  static Optional<ReadReplica> of(
      ReplicaSource source,
      LeaderHistory history,
      ToLongFunction<Replica> inSyncUntilMs,
      Supplier<PartitionImage> partition,
      TransactionSurvey.Progress progress,
      List<NotExamined> notes,
      List<String> failures) {
    try {
      Optional<Replica> opened = ReplicaOpener.openLean(source, notes, failures);
      if (opened.isEmpty()) {
        return Optional.empty();
      }
      try (Replica replica = opened.get().untilNextStart()) {
        AtomicLong done = new AtomicLong();
        long total = replica.sizeBytes();
        ReplicaFacts facts =
            TransactionPass.over(
                    replica,
                    history.showsSkips(),
                    bytes ->
                        progress.advanced(
                            source.partition() + ": reading", done.addAndGet(bytes), total))
                .finish(inSyncUntilMs.applyAsLong(replica), source.partition());
        if (facts.damages() > 0) {
          notes.add(
              new NotExamined(
                  source.name(),
                  "parts of " + Shown.partition(source.partition()),
                  "they are unreadable; logdiff check shows where",
                  true));
        }
        UnknownEvidence.note(
                replica,
                "transactions are taken from the markers alone",
                EvidenceKind.PRODUCER_SNAPSHOTS)
            // A running broker has said itself what is open.
            .filter(note -> replica.fetched().map(FetchedReplica::producers).isEmpty())
            .ifPresent(notes::add);
        return Optional.of(
            new ReadReplica(
                source,
                new Broker(source.name(), replica.nodeId().orElse(null)),
                facts,
                FollowerLag.End.of(replica),
                endedAhead(replica, facts, partition)));
      }
    } catch (IOException e) {
      failures.add(Shown.path(source.directory()) + ": " + Unreadable.why(e));
      return Optional.empty();
    }
  }

  ReadReplica onlyOpen(LeaderHistory history) {
    return new ReadReplica(source, broker, facts.onlyOpen(history), end, endedAhead);
  }

  /** A replica may have missed the marker in a gap, whatever a longer log has later. */
  private static Set<Long> endedAhead(
      Replica replica, ReplicaFacts facts, Supplier<PartitionImage> partition) throws IOException {
    Set<Long> open =
        facts.open().stream()
            .filter(data -> !Outlooks.hadMarker(data))
            .map(OpenData::producerId)
            .collect(Collectors.toSet());
    if (open.isEmpty()) {
      return Set.of();
    }
    try (PartitionImage state = partition.get()) {
      return state.endedAhead(replica, open);
    }
  }

  /** By more than two copies of running brokers differ. */
  boolean isFarAheadOf(ReadReplica other) {
    return facts.logEndOffset() > other.facts.logEndOffset()
        && facts.age().asOfMs() > other.facts.age().asOfMs() + OutlookJudge.GRACE_MS;
  }

  boolean hasOpen(OpenData transaction) {
    return facts.open().stream()
        .anyMatch(
            own ->
                own.producerId() == transaction.producerId()
                    && own.firstOffset() <= transaction.lastOffset());
  }
}
