package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.format.batch.Record;

/**
 * Proves that every replica of a partition serves what one replica served in a backup, apart from
 * what was produced since. Equal replicas do not show that, because they can be equally wrong.
 *
 * <p>In a compacted topic the proof is about the last committed record of each key, and otherwise
 * about each offset. A key that a repair has written counts as produced since.
 */
public final class RepairProof {
  private final Copies backup;
  private final Copies present;
  private final String partition;
  private final int source;
  private final Rules rules;

  /**
   * @param mayExpire whether retention or DeleteRecords can have moved the log start
   * @param mayHaveNewGaps whether a cleaner can have removed records that are newer than the backup
   * @param memoryBytes for the table of keys. If the keys need more, the logs are read in rounds
   */
  public record Rules(
      boolean isCompacted, boolean mayExpire, boolean mayHaveNewGaps, long memoryBytes) {}

  /**
   * @param proven the keys or offsets that every replica serves, or has a newer record for
   * @param expired those that the log start of some replica has passed
   * @param failures by broker, how many keys or offsets it does not serve as the source did
   * @param newGaps by broker, how many of the offsets since the backup it lacks
   */
  public record Result(
      long proven, long expired, Map<Integer, Long> failures, Map<Integer, Long> newGaps) {
    public boolean holds() {
      return failures.isEmpty() && newGaps.isEmpty();
    }
  }

  /** Is told of each key or offset for which the proof fails, once. */
  public interface Failures {
    /**
     * @param isInBackup false for a record that some replica serves, and the source did not
     */
    void accept(Record record, boolean isInBackup);
  }

  public RepairProof(Copies backup, int source, Copies present, String partition, Rules rules) {
    this.backup = backup;
    this.source = source;
    this.present = present;
    this.partition = partition;
    this.rules = rules;
  }

  /**
   * @throws BadInput if a copy cannot be read
   */
  public Result run(Failures failures) throws IOException {
    BackupRecords records = new BackupRecords(backup, source, present, partition, rules);
    Optional<Result> quick = rules.isCompacted() ? Optional.empty() : bySums(records);
    return quick.isPresent() ? quick.get() : byTables(records, failures);
  }

  /**
   * Without compaction, equal logs have equal sums, which take no memory. Empty if the logs differ,
   * because only a table shows where.
   */
  private Optional<Result> bySums(BackupRecords records) throws IOException {
    List<Integer> brokers = present.brokersOf(partition);
    long[] firstOffsets = new long[brokers.size()];
    for (int i = 0; i < firstOffsets.length; i++) {
      firstOffsets[i] = records.firstOffsetOn(brokers.get(i));
    }
    long commonOffset = LongStream.of(firstOffsets).max().orElseThrow();
    long[] sums = new long[firstOffsets.length];
    long[] provenAndExpired = new long[2];
    records.readBackup(record -> {
      long digest = records.digestOf(record);
      for (int i = 0; i < sums.length; i++) {
        sums[i] += record.offset() >= firstOffsets[i] ? digest : 0;
      }
      provenAndExpired[record.offset() >= commonOffset ? 0 : 1]++;
    });
    for (int i = 0; i < sums.length; i++) {
      int replica = i;
      records.readPresent(
          brokers.get(i),
          (record, isNewer) -> sums[replica] -= isNewer ? 0 : records.digestOf(record));
    }
    return LongStream.of(sums).allMatch(sum -> sum == 0)
        ? Optional.of(
            new Result(provenAndExpired[0], provenAndExpired[1], Map.of(), records.newGaps()))
        : Optional.empty();
  }

  /** A part of the keys that outgrows the memory is halved, by one more bit of their hashes. */
  private Result byTables(BackupRecords records, Failures failures) throws IOException {
    PagePool pool = new PagePool(rules.memoryBytes());
    Deque<ProofTable.Part> parts = new ArrayDeque<>(List.of(ProofTable.Part.ALL));
    ProofTable.Tally tally = new ProofTable.Tally();
    while (!parts.isEmpty()) {
      ProofTable.Part part = parts.pop();
      try (ProofTable table = new ProofTable(records, part, pool, rules.memoryBytes())) {
        if (table.compare(present.brokersOf(partition))) {
          table.report(tally, failures);
        } else {
          parts.addAll(part.halves());
        }
      }
    }
    return new Result(tally.proven, tally.expired, tally.failures, records.newGaps());
  }
}
