package org.logdiff.cli.key.history;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.logdiff.analysis.advice.repair.ReplicaRecords;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.diagnosis.transaction.IndexedOutcomes;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.request.RequestResolver;
import org.logdiff.analysis.inspect.Explained;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.Selection;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.privacy.Shown;

/** Reads records with the outcome that a replica's consumers get, which is that of its index. */
final class ServedOutcomes {
  private final EvidenceView view;
  private final List<List<Path>> brokers;
  private final BrokerNames names;

  /** Resolved at the first transactional record. */
  private Map<TopicPartition, List<ReplicaSource>> sources;

  ServedOutcomes(EvidenceView view, List<List<Path>> brokers, BrokerNames names) {
    this.view = view;
    this.brokers = brokers;
    this.names = names;
  }

  void read(
      HeldReplica held,
      Selection selection,
      BiConsumer<Item.LogRecord, Explained.Outcome> take,
      Set<String> gaps) {
    try (Replica replica = open(held).orElse(null)) {
      Optional<IndexedOutcomes> index = Optional.ofNullable(replica).map(IndexedOutcomes::new);
      ReplicaRecords.read(
          view,
          held.directory(),
          selection,
          true,
          each -> take.accept(each, of(each, index)),
          gaps);
    } catch (UncheckedIOException e) {
      gaps.add(gap(held, e.getCause()));
    } catch (IOException e) {
      gaps.add(gap(held, e));
    }
  }

  private static String gap(HeldReplica held, IOException e) {
    return Shown.path(held.directory())
        + ": "
        + Shown.foreign(OutputFile.reason(e), "cannot be read");
  }

  /** Empty if no replica has an index, as when these files were left out of the copies. */
  private Optional<Replica> open(HeldReplica held) throws IOException {
    sources = sources == null ? new RequestResolver(view, brokers, names).held() : sources;
    List<ReplicaSource> all = sources.getOrDefault(held.partition(), List.of());
    for (ReplicaSource source : all) {
      if (source.directory().equals(held.directory()) && hasAnyIndex(all)) {
        return ReplicaOpener.open(source, new ArrayList<>(), new ArrayList<>());
      }
    }
    return Optional.empty();
  }

  private boolean hasAnyIndex(List<ReplicaSource> replicas) throws IOException {
    for (ReplicaSource source : replicas) {
      if (PartitionDirectory.list(view, source.directory()).stream()
          .flatMap(listing -> listing.segments().stream())
          .anyMatch(segment -> segment.transactionIndex().isPresent())) {
        return true;
      }
    }
    return false;
  }

  private static Explained.Outcome of(Item.LogRecord found, Optional<IndexedOutcomes> index) {
    Explained byMarker = found.explained().orElse(null);
    if (byMarker == null || index.isEmpty() || byMarker.transactionEndOffset().isEmpty()) {
      return byMarker == null ? Explained.Outcome.NONE : byMarker.outcome();
    }
    try {
      return index
              .get()
              .hides(
                  found.batch().producerId(),
                  found.record().offset(),
                  byMarker.transactionFirstOffset().orElseThrow(),
                  byMarker.transactionEndOffset().getAsLong(),
                  byMarker.outcome() == Explained.Outcome.ABORTED)
          ? Explained.Outcome.ABORTED
          : Explained.Outcome.COMMITTED;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
