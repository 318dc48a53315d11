package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;

/**
 * Saves what either outcome of some transactions could destroy: their records, and the values that
 * they replace. It asks for no verdict, so a record that any replica has is saved.
 */
public final class TransactionSave {
  private final EvidenceView view;
  private final GivenConfig config;
  private final SaveFolder<RecordSink> folder;
  private final Progress progress;
  private final SaveReport report = new SaveReport();
  private final SortedMap<TopicPartition, List<FoundReplica>> found;

  /** Gets further replicas of a partition, as from a running cluster. */
  public interface Fetcher {
    Fetcher NONE = (partition, transactions) -> new Fetched(List.of(), false);

    /** What it returns is not read after the next call. */
    Fetched fetch(TopicPartition partition, List<SavedTransaction> transactions) throws IOException;
  }

  /** The log dirs with the replicas that a {@link Fetcher} has got. */
  public record Fetched(List<Path> logDirs, boolean isShownUncompacted) {}

  /**
   * @throws IOException if one of the directories is a slim copy
   */
  public TransactionSave(
      EvidenceView view,
      List<List<Path>> directories,
      GivenConfig config,
      SaveFolder<RecordSink> folder,
      Progress progress)
      throws IOException {
    this.view = view;
    this.config = config;
    this.folder = folder;
    this.progress = progress;
    found = ReplicasToSave.in(view, directories, report);
  }

  /** Saves the named transactions, and the wanted ones that are open in the directories. */
  public SaveReport run(WantedTransactions wanted, Fetcher fetcher) {
    List<SavedTransaction> all = new ArrayList<>(wanted.named());
    wanted.openProducers().map(this::openOf).ifPresent(all::addAll);
    Set<String> topics =
        all.stream().map(each -> each.partition().topic()).collect(Collectors.toSet());
    List<Path> logDirs =
        found.values().stream()
            .flatMap(List::stream)
            .flatMap(each -> each.logDirs().stream())
            .distinct()
            .toList();
    ClusterEvidence cluster = new ClusterEvidence(view, logDirs, topics::contains, config);
    SavedTransaction.byPartition(all)
        .forEach((partition, transactions) -> {
          try {
            save(partition, transactions, cluster, fetch(fetcher, partition, transactions));
          } catch (IOException e) {
            report.omit(
                partition
                    + " is not saved: "
                    + Unreadable.why(e)
                    + ". Run this command again with the log dir of a broker that has the partition.");
          }
        });
    return report;
  }

  private Fetched fetch(
      Fetcher fetcher, TopicPartition partition, List<SavedTransaction> transactions)
      throws IOException {
    try {
      return fetcher.fetch(partition, transactions);
    } catch (IOException e) {
      if (!found.containsKey(partition)) {
        throw e;
      }
      report.omit(partition + " is saved only from the directories: " + Unreadable.why(e) + ".");
      return Fetcher.NONE.fetch(partition, transactions);
    }
  }

  private List<SavedTransaction> openOf(LongPredicate producers) {
    List<ReplicaSource> sources =
        found.values().stream()
            .flatMap(List::stream)
            .map(FoundReplica::source)
            .filter(source ->
                !ReplicasToSave.isMetadataLog(source.partition())
                    && !source.partition().topic().equals("__transaction_state"))
            .toList();
    OpenOfProducers search = new OpenOfProducers(producers);
    List<SavedTransaction> open = new ArrayList<>();
    for (ReplicaSource source : sources) {
      try {
        open.addAll(search.in(source));
      } catch (IOException e) {
        report.omit(
            source.directory()
                + " was not searched for open transactions: "
                + Unreadable.why(e)
                + ".");
      }
    }
    return open;
  }

  private void save(
      TopicPartition partition,
      List<SavedTransaction> transactions,
      ClusterEvidence cluster,
      Fetched fetched)
      throws IOException {
    List<FoundReplica> copies = new ArrayList<>(found.getOrDefault(partition, List.of()));
    copies.addAll(
        ReplicasToSave.in(view, fetched.logDirs().stream().map(List::of).toList(), report)
            .getOrDefault(partition, List.of()));
    List<GivenReplica> replicas = new ArrayList<>();
    try (ReplacedValues replaced = new ReplacedValues(partition)) {
      for (FoundReplica copy : copies) {
        open(copy, cluster).ifPresent(replicas::add);
      }
      if (replicas.isEmpty()) {
        throw new IOException(
            fetched.logDirs().isEmpty() && found.isEmpty()
                ? "it is offline, or does not exist"
                : "no replica of it was found");
      }
      boolean mayBeCompacted =
          !fetched.isShownUncompacted()
              && (!fetched.logDirs().isEmpty()
                  || !replicas.stream().allMatch(GivenReplica::isShownUncompacted));
      for (SavedTransaction each : transactions) {
        saveRecords(each, replicas, mayBeCompacted ? at -> replaced.add(each, at) : at -> {});
      }
      if (mayBeCompacted) {
        replaced
            .search(replicas)
            .forEach(range ->
                report.remark(
                    damaged(partition, range)
                        + ", so a value that they hold is not among the replaced ones."));
        for (SavedTransaction each : transactions) {
          write(each, ".replaced.jsonl", replaced.of(each), at -> {});
        }
        for (SavedTransaction each : replaced.undecided()) {
          saveRecords(each, replicas, at -> {});
        }
      }
    } finally {
      for (GivenReplica replica : replicas) {
        replica.close();
      }
    }
  }

  private Optional<GivenReplica> open(FoundReplica copy, ClusterEvidence cluster) {
    List<String> failures = new ArrayList<>();
    Optional<GivenReplica> given =
        GivenReplica.open(
            copy, cluster, ReadSegments.Deleted.EXPIRED, progress, new ArrayList<>(), failures);
    if (given.isEmpty() && mayHaveRecords(copy.source().directory())) {
      failures.forEach(why ->
          report.omit("Nothing is saved from " + copy.source().directory() + ": " + why + "."));
    }
    given
        .flatMap(each -> each.replica().fetched())
        .filter(each ->
            each.logEndOffsetAtStart() != null && each.logEndOffsetAtStart() > each.highWatermark())
        .ifPresent(each ->
            report.remark(
                "Brokers do not serve "
                    + copy.source().partition()
                    + " from its high watermark, offset "
                    + each.highWatermark()
                    + ", on. To save those unacknowledged records too, give the leader's log dir."));
    return given;
  }

  private boolean mayHaveRecords(Path directory) {
    try {
      return !PartitionDirectory.listExisting(view, directory).segments().isEmpty();
    } catch (IOException e) {
      return true;
    }
  }

  private void saveRecords(
      SavedTransaction transaction, List<GivenReplica> replicas, Consumer<ChosenRecords> listener)
      throws IOException {
    TopicPartition partition = transaction.partition();
    List<ChosenRecords> records =
        replicas.stream().map(given -> recordsOf(transaction, given)).toList();
    long written = write(transaction, ".jsonl", records, listener);
    List<OffsetRange> unreadable = ChosenRecords.unreadableOnAll(records);
    unreadable.forEach(range ->
        report.omit(
            damaged(partition, range)
                + ". Give another replica, or copy the partition directory."));
    long start =
        replicas.stream()
            .mapToLong(each -> each.replica().segments().get(0).baseOffset())
            .min()
            .orElseThrow();
    if (transaction.firstOffset() < start) {
      report.remark(
          "The records of "
              + partition
              + " below offset "
              + start
              + " are not saved, because they have been deleted or are only in tiered storage.");
    } else if (written == 0 && unreadable.isEmpty()) {
      report.remark(
          partition
              + " has no record left of the transaction of producer "
              + transaction.producerId()
              + " from offset "
              + transaction.firstOffset()
              + ".");
    }
  }

  private static String damaged(TopicPartition partition, OffsetRange range) {
    return "The batches of "
        + partition
        + " from offset "
        + range.first()
        + " to "
        + range.last()
        + " cannot be read";
  }

  /** A replica that lacks the marker goes on, because the next marker ends all these records. */
  private static ChosenRecords recordsOf(SavedTransaction transaction, GivenReplica given) {
    long[] lastOffset = {transaction.highestOffset()};
    RecordCursor markers = new RecordCursor();
    return new ChosenRecords(
        given,
        offset ->
            offset > lastOffset[0]
                ? ChosenRecords.NONE
                : Math.max(offset, transaction.firstOffset()),
        batch -> {
          boolean isOwn = batch.header.producerId() == transaction.producerId();
          if (isOwn
              && batch.firstOffset() > transaction.lastOffset()
              && batch.marker(markers).isPresent()) {
            lastOffset[0] = batch.firstOffset();
          }
          return isOwn;
        });
  }

  private long write(
      SavedTransaction transaction,
      String suffix,
      List<ChosenRecords> records,
      Consumer<ChosenRecords> listener)
      throws IOException {
    long[] written = {0};
    String name = transaction.name() + suffix;
    folder.write(
        transaction.partition(),
        name,
        sink -> written[0] = ChosenRecords.write(records, sink, listener));
    report.add(name, written[0]);
    return written[0];
  }
}
