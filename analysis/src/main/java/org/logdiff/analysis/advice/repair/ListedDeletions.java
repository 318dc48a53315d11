package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.logdiff.analysis.evidence.bulk.Scratch;
import org.logdiff.analysis.evidence.replica.key.KeyIndex;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.evidence.replica.key.PagePool;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;

/**
 * The tombstones that a script carries, as keys for the gate. Each key gets the records that the
 * script's backup has of it, and its deletion is proposed unless that backup contradicts it.
 */
public final class ListedDeletions implements SavedKeys, AutoCloseable {
  private static final int KEY = 0;
  private static final int PARTITION = 1;

  /** A column for each replica follows, with its record's address plus one, or 0. */
  private static final int RECORDS = 2;

  private record Part(ScopedPartition partition, String topicId, List<Integer> brokers) {}

  private final Path path;
  private final Copies backup;
  private final Scratch scratch;
  private final Function<Bytes, String> readable;
  private final List<Part> parts = new ArrayList<>();
  private final Map<String, Integer> partNumbers = new HashMap<>();
  private final KeyIndex index;
  private final LongTable cells;
  private final ScratchKeys keys;
  private final BitSet writtenSince = new BitSet();
  private final BitSet uncommitted = new BitSet();

  /**
   * @param path where the caller saves the values
   */
  public ListedDeletions(
      Path path, Copies backup, int mostKeys, Scratch scratch, Function<Bytes, String> readable) {
    this.path = path;
    this.backup = backup;
    this.scratch = scratch;
    this.readable = readable;
    keys = new ScratchKeys(scratch);
    index = new KeyIndex(PagePool.unlimited(), mostKeys);
    cells =
        new LongTable(
            PagePool.unlimited(),
            RECORDS + backup.directories().values().stream().mapToInt(Map::size).max().orElse(0));
  }

  /** All keys are added before {@link #readBackup}. */
  public void add(ScopedPartition partition, String topicId, Bytes key) throws BadInput {
    String name = partition.name();
    if (partNumbers.putIfAbsent(name, parts.size()) == null) {
      parts.add(new Part(partition, topicId, backup.brokersOf(name)));
    }
    if (index.add(SavedIndex.hash(SavedIndex.name(name, key)))) {
      int row = cells.add(1);
      cells.set(row, KEY, scratch.put(key.toArray()));
      cells.set(row, PARTITION, partNumbers.get(name));
    }
  }

  /** -1 for a key that is not listed. */
  public int numberOf(String partition, Bytes key) {
    return index.numberOf(SavedIndex.hash(SavedIndex.name(partition, key)));
  }

  public void readBackup() throws IOException {
    for (Part part : parts) {
      for (int r = 0; r < part.brokers().size(); r++) {
        read(part.partition(), part.brokers().get(r), RECORDS + r);
      }
    }
    for (int row = 0; row < size(); row++) {
      keys.add(keyAt(row));
    }
  }

  /**
   * False if no replica has a value any more, as after a rebuild. A tombstone would then only be a
   * second deletion for the consumers. A newer record may be of an interrupted run, which the
   * writer has to finish.
   */
  public boolean isNeeded(SavedKey key) {
    return !key.values().isEmpty()
        || uncommitted.get(key.number())
        || writtenSince.get(key.number());
  }

  private void read(ScopedPartition partition, int broker, int column) throws IOException {
    backup.read(
        partition.name(),
        broker,
        (found, isCommitted) -> {
          int row = numberOf(partition.name(), found.record().key().orElseThrow());
          if (row >= 0 && found.record().offset() >= partition.comparedOffset()) {
            writtenSince.set(row);
          } else if (row >= 0 && isCommitted) {
            cells.set(row, column, scratch.put(DisputedKeys.encoded(found.record())) + 1);
          } else if (row >= 0) {
            uncommitted.set(row);
          }
        });
  }

  private SavedKey keyAt(int row) {
    Part part = parts.get(cells.getInt(row, PARTITION));
    ScopedPartition partition = part.partition();
    Bytes key = Bytes.copyOf(scratch.get(cells.get(row, KEY)));
    List<SavedKey.Version> versions =
        IntStream.range(0, part.brokers().size())
            .mapToObj(r -> version(part.brokers().get(r), key, cells.get(row, RECORDS + r)))
            .toList();
    // A lost tombstone is proven by a replica without the value. A misdirected one leaves the value
    // on all.
    boolean isContradicted =
        partition.acceptance().orElseThrow() != Ruling.Ground.CANDIDATES
            && !writtenSince.get(row)
            && versions.stream().allMatch(each -> each.value().isPresent());
    return new SavedKey(
        row,
        partition.topic(),
        partition.partition(),
        part.topicId(),
        key,
        readable.apply(key),
        partition.comparedOffset(),
        versions,
        isContradicted ? OptionalLong.empty() : OptionalLong.of(SavedKey.NONE),
        false,
        false);
  }

  private SavedKey.Version version(int broker, Bytes key, long cell) {
    Optional<Record> record =
        cell == 0
            ? Optional.empty()
            : Optional.of(DisputedKeys.decoded(scratch.get(cell - 1), key));
    Optional<Bytes> value = record.flatMap(Record::value);
    return new SavedKey.Version(
        "broker-" + broker,
        broker,
        false,
        record.map(Record::offset).orElse((long) SavedKey.NONE),
        record.map(Record::timestamp).orElse((long) SavedKey.NONE),
        value,
        value.map(readable).orElse(""),
        record.map(Record::headers),
        Optional.empty());
  }

  @Override
  public Path path() {
    return path;
  }

  @Override
  public int size() {
    return cells.size();
  }

  @Override
  public void forEach(Listener listener) throws IOException {
    keys.forEach(any -> true, listener);
  }

  @Override
  public void close() {
    index.close();
    cells.close();
  }
}
