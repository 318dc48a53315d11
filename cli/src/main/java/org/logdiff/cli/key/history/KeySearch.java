package org.logdiff.cli.key.history;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.logdiff.analysis.advice.repair.ReplicaRecords;
import org.logdiff.analysis.command.compare.HeldReplicas;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.SegmentOpener;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.inspect.Explained;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.analysis.inspect.LogExtent;
import org.logdiff.analysis.inspect.Selection;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.privacy.Shown;

/**
 * The result of a search for a key.
 *
 * @param histories one for each partition and key that matched
 * @param replicasSearched of all partitions
 * @param failures what was asked for and could not be done
 * @param gaps what may hide a record
 */
public record KeySearch(
    List<KeyHistory> histories, int replicasSearched, List<String> failures, List<String> gaps) {
  /** A regular expression may match all keys of a topic. */
  private static final int MOST_KEYS = 20;

  /**
   * Reads all replicas of the partitions selected.
   *
   * @param limit how many of a key's latest records are kept for each replica
   * @param onRead is told the size of each batch that is passed
   */
  public static KeySearch run(
      EvidenceView view,
      List<List<Path>> brokers,
      PartitionSelection selection,
      KeyFilter key,
      int limit,
      BrokerNames names,
      LongConsumer onRead) {
    HeldReplicas held = HeldReplicas.of(view, brokers, names);
    return of(
        view,
        new ServedOutcomes(view, brokers, names),
        held,
        selection::takes,
        key,
        limit,
        failures(held, selection),
        onRead);
  }

  /** Only counts the selected replicas, and says which partitions are missing. */
  public static KeySearch withoutKey(
      EvidenceView view,
      List<List<Path>> brokers,
      PartitionSelection selection,
      BrokerNames names) {
    HeldReplicas held = HeldReplicas.of(view, brokers, names);
    long replicas =
        held.replicas().stream().filter(each -> selection.takes(each.partition())).count();
    return new KeySearch(List.of(), (int) replicas, failures(held, selection), List.of());
  }

  private static List<String> failures(HeldReplicas held, PartitionSelection selection) {
    List<String> failures = new ArrayList<>(held.failures());
    selection
        .unmatchedAmong(held.replicas().stream().map(replica -> replica.partition()).toList())
        .forEach(one -> failures.add(Shown.topic(one) + ": not found in any of the directories"));
    return failures;
  }

  /** The same for some partitions, which need not be there. */
  public static KeySearch runOn(
      EvidenceView view,
      List<List<Path>> brokers,
      Predicate<TopicPartition> isWanted,
      KeyFilter key,
      int limit,
      BrokerNames names) {
    HeldReplicas held = HeldReplicas.of(view, brokers, names);
    return of(
        view,
        new ServedOutcomes(view, brokers, names),
        held,
        isWanted,
        key,
        limit,
        held.failures(),
        bytes -> {});
  }

  /** The searches of several parts as one, in the order of the partitions. */
  public static KeySearch joined(List<KeySearch> parts) {
    return new KeySearch(
        parts.stream()
            .flatMap(part -> part.histories().stream())
            .sorted(
                Comparator.comparing(each -> TopicPartition.parse(each.partition()).orElseThrow()))
            .toList(),
        parts.stream().mapToInt(KeySearch::replicasSearched).sum(),
        parts.stream().flatMap(part -> part.failures().stream()).distinct().toList(),
        parts.stream().flatMap(part -> part.gaps().stream()).distinct().toList());
  }

  private static KeySearch of(
      EvidenceView view,
      ServedOutcomes served,
      HeldReplicas held,
      Predicate<TopicPartition> isWanted,
      KeyFilter key,
      int limit,
      List<String> failures,
      LongConsumer onRead) {
    Map<String, List<HeldReplica>> partitions = new LinkedHashMap<>();
    for (HeldReplica replica : held.replicas()) {
      if (isWanted.test(replica.partition())) {
        partitions
            .computeIfAbsent(replica.partition().toString(), name -> new ArrayList<>())
            .add(replica);
      }
    }
    Set<String> gaps = new LinkedHashSet<>();
    List<KeyHistory> histories = new ArrayList<>();
    partitions.forEach((name, replicas) ->
        histories.addAll(histories(view, served, name, replicas, key, limit, gaps, onRead)));
    return new KeySearch(
        histories,
        partitions.values().stream().mapToInt(List::size).sum(),
        failures,
        List.copyOf(gaps));
  }

  private static List<KeyHistory> histories(
      EvidenceView view,
      ServedOutcomes served,
      String partition,
      List<HeldReplica> replicas,
      KeyFilter filter,
      int limit,
      Set<String> gaps,
      LongConsumer onRead) {
    Selection selection =
        ReplicaRecords.of(
            Long.MIN_VALUE, Long.MAX_VALUE, Optional.of(filter), OptionalLong.empty());
    Set<Bytes> keys = new LinkedHashSet<>();
    List<Map<Bytes, Versions>> found = new ArrayList<>();
    List<LogExtent> extents = new ArrayList<>();
    for (HeldReplica replica : replicas) {
      LogExtent extent = extent(view, replica, gaps);
      Map<Bytes, Versions> own = new HashMap<>();
      LeaderEpochs epochs = leaderEpochs(view, replica);
      BiConsumer<Item.LogRecord, Explained.Outcome> keep =
          (record, outcome) -> {
            Bytes key = record.record().key().orElseThrow();
            if (record.record().offset() < extent.startOffset()) {
              return; // deleted, though its segment is still there
            }
            if (keys.size() < MOST_KEYS || keys.contains(key)) {
              keys.add(key);
              own.computeIfAbsent(key, any -> new Versions(limit)).add(record, outcome, epochs);
            } else {
              gaps.add(
                  Shown.partition(partition)
                      + ": more than "
                      + MOST_KEYS
                      + " keys match; only the first are shown");
            }
          };
      ReplicaRecords.search(
          view,
          replica.directory(),
          selection,
          record -> keep.accept(record, Explained.Outcome.NONE),
          gaps,
          onRead);
      if (own.values().stream().anyMatch(versions -> versions.isTransactional)) {
        own.clear();
        served.read(replica, selection, keep, gaps);
      }
      found.add(own);
      extents.add(extent);
    }
    List<KeyHistory> histories = new ArrayList<>();
    for (Bytes key : keys) {
      List<KeyHistory.OnReplica> columns = new ArrayList<>();
      for (int i = 0; i < replicas.size(); i++) {
        Versions own = found.get(i).getOrDefault(key, new Versions(limit));
        columns.add(
            new KeyHistory.OnReplica(
                replicas.get(i).broker(),
                extents.get(i),
                List.copyOf(own.last),
                own.count,
                own.latest,
                own.mayLackMarker));
      }
      histories.add(new KeyHistory(partition, key, columns));
    }
    return histories;
  }

  private static LogExtent extent(EvidenceView view, HeldReplica replica, Set<String> gaps) {
    SlimCopies.of(view)
        .holding(replica.directory())
        .ifPresent(copy -> gaps.add(replica.broker() + ": " + copy.remark()));
    try {
      OptionalLong logStart = storedLogStart(view, replica);
      LogExtent extent =
          LogExtent.of(view, replica.directory(), logStart).orElse(new LogExtent(0, 0));
      if (extent.isLocal(logStart)) {
        gaps.add(
            "%s on %s: offsets below %d are in tiered storage, or their segments were not copied"
                .formatted(
                    Shown.partition(replica.partition()), replica.broker(), extent.startOffset()));
      }
      Optional<PartitionDirectory> files = PartitionDirectory.list(view, replica.directory());
      if (files.isEmpty()) {
        return extent;
      }
      for (long base : SegmentOpener.cutBaseOffsets(files.get())) {
        gaps.add(
            "%s on %s: the segment at offset %d ends before a batch that its indexes name"
                .formatted(Shown.partition(replica.partition()), replica.broker(), base));
      }
      for (long base : SegmentOpener.orphanedBaseOffsets(files.get())) {
        gaps.add(
            "%s on %s: the segment at offset %d is missing; only its indexes are there"
                .formatted(Shown.partition(replica.partition()), replica.broker(), base));
      }
      return extent;
    } catch (IOException e) {
      gaps.add(
          Shown.path(replica.directory())
              + ": "
              + Shown.foreign(OutputFile.reason(e), "cannot be read"));
      return new LogExtent(0, 0);
    }
  }

  /** Without a readable checkpoint, the leader may have changed anywhere. */
  private static LeaderEpochs leaderEpochs(EvidenceView view, HeldReplica replica) {
    try {
      Path file = replica.directory().resolve(LeaderEpochCheckpoint.FILE_NAME);
      return view.describe(file) == null
          ? LeaderEpochs.NONE
          : LeaderEpochCheckpoint.read(view, file)
              .value()
              .map(LeaderEpochs::of)
              .orElse(LeaderEpochs.NONE);
    } catch (IOException e) {
      return LeaderEpochs.NONE;
    }
  }

  /** A fetched replica has it in its manifest, and not in a checkpoint. */
  private static OptionalLong storedLogStart(EvidenceView view, HeldReplica replica)
      throws IOException {
    Optional<PartitionDirectory> directory = PartitionDirectory.list(view, replica.directory());
    Optional<FetchedReplica> fetched =
        directory.isEmpty() ? Optional.empty() : FetchedReplica.in(directory.get());
    return fetched
        .map(copy -> OptionalLong.of(copy.logStartOffset()))
        .orElse(replica.storedLogStart());
  }

  /** Of one key on one replica. */
  private static final class Versions {
    private final int limit;
    private final Deque<KeyHistory.Version> last = new ArrayDeque<>();
    private long count;
    private boolean isTransactional;
    private boolean mayLackMarker;
    private Optional<KeyHistory.Version> latest = Optional.empty();

    Versions(int limit) {
      this.limit = limit;
    }

    void add(Item.LogRecord found, Explained.Outcome outcome, LeaderEpochs epochs) {
      KeyHistory.Version version =
          new KeyHistory.Version(
              found.record().offset(),
              found.record().timestamp(),
              found.batch().producerId(),
              found.record().value(),
              outcome,
              found.explained().filter(byMarker -> byMarker.outcome() != outcome).isPresent(),
              found.record().headers());
      count++;
      isTransactional |= found.batch().isTransactional();
      if (outcome != Explained.Outcome.NONE) {
        long endOffset =
            found.explained().orElseThrow().transactionEndOffset().orElse(Long.MAX_VALUE);
        mayLackMarker |=
            epochs.entries().isEmpty() || epochs.nextStartAbove(version.offset()) <= endOffset;
      }
      last.addLast(version);
      if (last.size() > limit) {
        last.removeFirst();
      }
      if (outcome == Explained.Outcome.NONE || outcome == Explained.Outcome.COMMITTED) {
        latest = Optional.of(version);
      }
    }
  }
}
