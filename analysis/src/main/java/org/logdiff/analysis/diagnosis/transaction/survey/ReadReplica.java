package org.logdiff.analysis.diagnosis.transaction.survey;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.FollowerLag;
import org.logdiff.analysis.diagnosis.assess.PartitionImage;
import org.logdiff.analysis.diagnosis.transaction.health.OpenData;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookJudge;
import org.logdiff.analysis.diagnosis.transaction.health.TransactionPass;
import org.logdiff.analysis.diagnosis.transaction.health.TransactionPassResult;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.ByProducer;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.UnknownEvidence;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.privacy.Shown;

/**
 * One replica of a partition, read.
 *
 * @param open the open transactions of the facts
 * @param endedAhead see {@link PartitionImage#endedAhead}
 * @param lacksIndexEntry whether an ABORT with data has no entry in the transaction index
 */
record ReadReplica(
    ReplicaSource source,
    Broker broker,
    TransactionPassResult facts,
    ByProducer<OpenData> open,
    FollowerLag.End end,
    Set<Long> endedAhead,
    boolean lacksIndexEntry) {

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
        TransactionPassResult facts =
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
                new ByProducer<>(facts.open(), OpenData::producerId),
                FollowerLag.End.of(replica),
                endedAhead(replica, facts, partition),
                lacksIndexEntry(replica, facts)));
      }
    } catch (IOException e) {
      failures.add(Shown.path(source.directory()) + ": " + Unreadable.why(e));
      return Optional.empty();
    }
  }

  ReadReplica onlyOpen(LeaderHistory history) {
    return new ReadReplica(
        source, broker, facts.onlyOpen(history), open, end, endedAhead, lacksIndexEntry);
  }

  /** Only a reason to compare: the comparison knows what excuses a missing entry. */
  private static boolean lacksIndexEntry(Replica replica, TransactionPassResult facts)
      throws IOException {
    Set<Long> markers = new HashSet<>();
    facts.aborted().forEach(each -> markers.add(each.marker().offset()));
    Optional<PartitionDirectory> listing =
        markers.isEmpty()
            ? Optional.empty()
            : PartitionDirectory.list(replica.view(), replica.directory());
    for (SegmentFiles segment : listing.map(PartitionDirectory::segments).orElse(List.of())) {
      if (segment.transactionIndex().isPresent()) {
        PartitionDirectory.readTransactionIndex(replica.view(), segment.transactionIndex().get())
            .value()
            .ifPresent(index -> index.entries().forEach(each -> markers.remove(each.lastOffset())));
      }
    }
    return !markers.isEmpty();
  }

  /** A replica may have missed the marker in a gap, whatever a longer log has later. */
  private static Set<Long> endedAhead(
      Replica replica, TransactionPassResult facts, Supplier<PartitionImage> partition)
      throws IOException {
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
    return open.of(transaction.producerId()).stream()
        .anyMatch(own -> own.firstOffset() <= transaction.lastOffset());
  }
}
