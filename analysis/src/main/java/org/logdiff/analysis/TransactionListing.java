package org.logdiff.analysis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.logdiff.analysis.align.BatchLocator;
import org.logdiff.analysis.assess.Placement;
import org.logdiff.analysis.config.GivenConfig;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.ReplicaOpener;
import org.logdiff.analysis.replica.Unreadable;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.request.ReplicaChoice;
import org.logdiff.analysis.sibling.Siblings;
import org.logdiff.analysis.transaction.listing.CoordinatorStatement;
import org.logdiff.analysis.transaction.listing.ListedTransaction;
import org.logdiff.analysis.transaction.listing.Outcome;
import org.logdiff.analysis.transaction.listing.Remark;
import org.logdiff.analysis.transaction.listing.ReplicaTransactions;
import org.logdiff.analysis.transaction.listing.SiblingStatement;
import org.logdiff.analysis.transaction.listing.Standstill;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.analysis.witness.ClusterMetadataLog;
import org.logdiff.analysis.witness.CoordinatorEntry;
import org.logdiff.analysis.witness.CoordinatorOutcome;
import org.logdiff.analysis.witness.MarkerTime;
import org.logdiff.analysis.witness.TransactionCoordinatorLog;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordBatchHeader;

/** Lists the transactions of one replica. */
public final class TransactionListing {
  /** The log is read once for what is open at its end, and once for what consumers see. */
  private static final int PASSES = 2;

  private final TransactionsRequest request;
  private final Progress progress;
  private final List<String> failures = new ArrayList<>();
  private final List<NotExamined> notes = new ArrayList<>();
  private Optional<String> partition = Optional.empty();
  private Optional<ReplicaTransactions> found = Optional.empty();
  private List<CoordinatorStatement> coordinator = List.of();
  private Optional<SiblingStatement> sibling = Optional.empty();
  private Placement placement = Placement.UNKNOWN;

  private TransactionListing(TransactionsRequest request, Progress progress) {
    this.request = request;
    this.progress = progress;
  }

  /** Lists what the request names. Bad input is in the report's failures, never an exception. */
  public static TransactionsReport run(TransactionsRequest request, Progress progress) {
    TransactionListing listing = new TransactionListing(request, progress);
    ReplicaChoice.of(request.directories(), request.partition(), listing.notes, listing.failures)
        .ifPresent(listing::list);
    return listing.report();
  }

  private void list(ReplicaChoice choice) {
    partition = Optional.of(choice.source().partition().toString());
    try {
      Optional<Replica> opened = ReplicaOpener.open(choice.source(), notes, failures);
      if (opened.isEmpty()) {
        return;
      }
      try (Replica replica = opened.get()) {
        found =
            Optional.of(
                ReplicaTransactions.of(
                    replica, request.filter(), request.listed(), progressOf(replica), notes));
        coordinator = new ArrayList<>();
        for (CoordinatorStatement statement :
            coordinator(choice.source().partition(), choice.logDirs())) {
          coordinator.add(withLateData(statement, replica));
        }
        sibling =
            found
                .orElseThrow()
                .standstill()
                .flatMap(standstill -> sibling(choice, replica, standstill.transaction()));
        if (found.orElseThrow().standstill().isPresent()) {
          TopicPartition held = choice.source().partition();
          placement =
              Placement.of(
                  held,
                  ClusterMetadataLog.read(choice.logDirs(), Set.of(held.topic())),
                  GivenConfig.NONE);
        }
      }
    } catch (IOException e) {
      failures.add(choice.source().directory() + ": " + Unreadable.why(e));
    }
  }

  private LongConsumer progressOf(Replica replica) {
    long total = PASSES * replica.sizeBytes();
    AtomicLong done = new AtomicLong();
    return bytes ->
        progress.advanced(partition.orElseThrow() + ": reading", done.addAndGet(bytes), total);
  }

  /** Asked only about what is open; a marker of this replica needs no other word. */
  private List<CoordinatorStatement> coordinator(TopicPartition held, List<Path> logDirs) {
    Map<Long, ListedTransaction> open = new TreeMap<>();
    found.orElseThrow().transactions().stream()
        .filter(transaction -> transaction.outcome() == Outcome.OPEN)
        .forEach(transaction -> open.put(transaction.producerId(), transaction));
    found
        .orElseThrow()
        .standstill()
        .ifPresent(s -> open.put(s.transaction().producerId(), s.transaction()));
    if (open.isEmpty()) {
      return List.of();
    }
    TransactionCoordinatorLog log = TransactionCoordinatorLog.read(logDirs, open::containsKey);
    notes.addAll(log.notes());
    List<CoordinatorStatement> statements = new ArrayList<>();
    open.forEach(
        (producerId, transaction) -> {
          List<CoordinatorEntry> entries = log.of(producerId);
          ListedTransaction.Data data = transaction.data().orElseThrow();
          if (!entries.isEmpty()) {
            statements.add(
                new CoordinatorStatement(
                    producerId,
                    entries.get(entries.size() - 1),
                    log.outcomeOf(
                        producerId,
                        data.lastEpoch(),
                        data.firstTimestampMs(),
                        data.lastTimestampMs(),
                        held)));
          }
        });
    return statements;
  }

  private TransactionsReport report() {
    return new TransactionsReport(
        partition,
        found.map(ReplicaTransactions::replica),
        found.map(ReplicaTransactions::totals),
        found.map(ReplicaTransactions::transactions).orElse(List.of()),
        found.map(ReplicaTransactions::notListed).orElse(0L),
        found.flatMap(ReplicaTransactions::standstill),
        coordinator,
        failures,
        notes,
        sibling,
        placement);
  }

  /**
   * The producer's marker before the open data is that of the same transaction if it was written
   * while the coordinator ended it.
   */
  private CoordinatorStatement withLateData(CoordinatorStatement statement, Replica replica)
      throws IOException {
    Optional<MarkerTime> ended = statement.outcome().flatMap(CoordinatorOutcome::markerTime);
    Optional<Remark> marker =
        found
            .orElseThrow()
            .standstill()
            .map(Standstill::transaction)
            .filter(open -> open.producerId() == statement.producerId())
            .stream()
            .flatMap(open -> open.remarks().stream())
            .filter(remark -> remark.kind() == Remark.Kind.SAME_EPOCH_AS_MARKER)
            .findFirst();
    if (ended.isEmpty() || marker.isEmpty()) {
      return statement;
    }
    return new CoordinatorStatement(
        statement.producerId(),
        statement.lastEntry(),
        statement.outcome(),
        new BatchLocator()
            .holding(replica, marker.get().offset())
            .map(BatchLocator.Located::header)
            .filter(header -> ended.get().includes(header.maxTimestamp()))
            .map(RecordBatchHeader::baseOffset));
  }

  /**
   * Beside a running broker nearly every transaction has ended by the time its siblings are read.
   */
  private Optional<SiblingStatement> sibling(
      ReplicaChoice choice, Replica replica, ListedTransaction open) {
    ListedTransaction.Data data = open.data().orElseThrow();
    boolean mayBeRunning =
        choice.source().logDir().isInUse()
            && replica.segmentOf(data.lastOffset()) + 2 >= replica.segments().size();
    if (mayBeRunning
        || coordinator.stream()
            .anyMatch(
                statement ->
                    statement.producerId() == open.producerId()
                        && statement.outcome().isPresent())) {
      return Optional.empty();
    }
    return Siblings.in(choice.logDirs())
        .ask(
            choice.source().partition(),
            open.producerId(),
            data.lastEpoch(),
            data.lastTimestampMs())
        .map(Siblings.Answer::decision)
        .map(
            decision ->
                new SiblingStatement(decision.isCommit(), decision.text(), decision.assumptions()));
  }
}
