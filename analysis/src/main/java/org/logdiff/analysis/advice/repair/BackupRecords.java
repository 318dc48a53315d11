package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.format.batch.Record;

/** The committed records that a {@link RepairProof} sets against each other. */
final class BackupRecords {
  private final Copies backup;
  private final Copies present;
  private final String partition;
  private final int source;
  private final RepairProof.Rules rules;
  private final long startOffset;
  private final long endOffset;

  /** By producer id, where the transaction begins that was open in the backup. */
  private final Map<Long, Long> openOffsets = new HashMap<>();

  private final Map<Integer, Long> newGaps = new TreeMap<>();

  /** Takes the records of a replica as it is now. */
  interface Present {
    /**
     * @param isNewer whether the record was written or committed since the backup
     */
    void accept(Record record, boolean isNewer);
  }

  BackupRecords(
      Copies backup, int source, Copies present, String partition, RepairProof.Rules rules)
      throws IOException {
    this.backup = backup;
    this.source = source;
    this.present = present;
    this.partition = partition;
    this.rules = rules;
    startOffset = backup.startOffset(partition, source);
    endOffset = backup.endOffset(partition, source);
  }

  /** From this offset on, a replica must have what the source had. */
  long firstOffsetOn(int broker) throws IOException {
    return rules.mayExpire()
        ? Math.max(startOffset, present.startOffset(partition, broker))
        : startOffset;
  }

  void readBackup(Consumer<Record> into) throws IOException {
    backup.readAll(
        partition,
        source,
        endOffset,
        (found, isCommitted) -> {
          if (!isCommitted) {
            openOffsets.putIfAbsent(found.batch().producerId(), found.record().offset());
          } else if (counts(found.record(), startOffset)) {
            into.accept(found.record());
          }
        });
  }

  /** Comes after {@link #readBackup}. */
  void readPresent(int broker, Present into) throws IOException {
    long firstOffset = firstOffsetOn(broker);
    long lacked =
        present.readAll(
            partition,
            broker,
            endOffset,
            (found, isCommitted) -> {
              Record record = found.record();
              if (isCommitted && counts(record, firstOffset)) {
                long newerOffset =
                    found.batch().isTransactional()
                        ? openOffsets.getOrDefault(found.batch().producerId(), endOffset)
                        : endOffset;
                into.accept(record, record.offset() >= newerOffset);
              }
            });
    if (lacked > 0 && !rules.mayHaveNewGaps()) {
      newGaps.put(broker, lacked);
    }
  }

  /** Cleaner.shouldRetainRecord drops a record without a key. */
  private boolean counts(Record record, long firstOffset) {
    return record.offset() >= firstOffset && (record.key().isPresent() || !rules.isCompacted());
  }

  /** By broker, how many offsets since the backup it lacks although no cleaner has run. */
  Map<Integer, Long> newGaps() {
    return newGaps;
  }

  /** Of what the proof is about: the record's key, or its offset. */
  KeyHash nameOf(Record record) {
    return rules.isCompacted() ? KeyHash.of(record.key().orElseThrow()) : hash(record.offset());
  }

  /** Of what a consumer gets for that name; 0 for a key's tombstone. */
  long digestOf(Record record) {
    long value = Copies.digest(record.value());
    return rules.isCompacted()
        ? value
        : hash(record.offset(), Copies.digest(record.key()), value).low() | 1;
  }

  private static KeyHash hash(long... numbers) {
    ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
    bytes.asLongBuffer().put(numbers);
    return KeyHash.of(bytes.array(), 0, bytes.capacity());
  }
}
