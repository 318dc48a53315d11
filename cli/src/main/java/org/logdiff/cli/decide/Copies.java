package org.logdiff.cli.decide;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.fetched.FetchedReplica;
import org.logdiff.analysis.inspect.Explained;
import org.logdiff.analysis.repair.ReplicaRecords;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;

/** The replicas that {@code logdiff collect --whole} has fetched into a directory. */
record Copies(EvidenceView view, Path directory) {
  private static final String PREFIX = "broker-";

  /** Takes the records that a replica does not take for aborted. */
  interface Records {
    void accept(Record record, boolean isCommitted);
  }

  /** Stands for a value; 0 for a tombstone, which is as good as no record. */
  static long digest(Optional<Bytes> value) {
    return value.map(bytes -> KeyHash.of(bytes).low() | 1).orElse(0L);
  }

  /** At least one. */
  List<Integer> brokersOf(String partition) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      List<Integer> brokers =
          entries
              .filter(each -> Files.isDirectory(each.resolve(partition)))
              .map(each -> each.getFileName().toString())
              .filter(name -> name.matches(PREFIX + "\\d+"))
              .map(name -> Integer.valueOf(name.substring(PREFIX.length())))
              .sorted()
              .toList();
      if (brokers.isEmpty()) {
        throw new BadInput("No replica of " + partition + " could be fetched.");
      }
      return brokers;
    }
  }

  /** Empty if the copies have no offset in common. */
  Optional<OffsetRange> commonRange(String partition) throws IOException {
    long first = 0;
    long end = Long.MAX_VALUE;
    for (int broker : brokersOf(partition)) {
      Path replica = replica(partition, broker);
      FetchedReplica fetched =
          FetchedReplica.in(PartitionDirectory.listExisting(view, replica))
              .orElseThrow(() -> new BadInput(replica + " was not fetched whole."));
      first = Math.max(first, fetched.localStartOffset());
      end = Math.min(end, fetched.highWatermark());
    }
    return first < end ? Optional.of(new OffsetRange(first, end - 1)) : Optional.empty();
  }

  private Path replica(String partition, int broker) {
    return directory.resolve(PREFIX + broker).resolve(partition);
  }

  void read(String partition, int broker, Records into) throws BadInput {
    Set<String> gaps = new LinkedHashSet<>();
    Markers markers = new Markers(view, replica(partition, broker), gaps);
    ReplicaRecords.read(
        view,
        replica(partition, broker),
        ReplicaRecords.of(Long.MIN_VALUE, Long.MAX_VALUE, Optional.empty(), OptionalLong.empty()),
        false,
        found -> {
          Explained.Outcome outcome = markers.outcomeOf(found);
          if (outcome != Explained.Outcome.ABORTED) {
            into.accept(found.record(), outcome != Explained.Outcome.OPEN);
          }
        },
        gaps);
    if (!gaps.isEmpty()) {
      throw new BadInput(gaps.iterator().next() + ".");
    }
  }
}
