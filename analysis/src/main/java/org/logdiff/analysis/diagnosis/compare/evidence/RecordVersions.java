package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.Batches;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;

/**
 * The different records that replicas have at one offset.
 *
 * <p>If only the value or the headers of one appended record differ, the logs have not diverged.
 * The later offsets are then compared too, and a replica that alone differs from several others is
 * probably wrong.
 *
 * @param holders the names of the replicas that have each version, the largest group first
 */
public record RecordVersions(long offset, List<List<String>> holders, Difference difference) {
  /** Damage changes bytes in one place, whereas another append has its own time or batch. */
  public enum Difference {
    ONLY_VALUE,
    ONLY_HEADERS,
    ONLY_KEY,
    OTHER
  }

  private record Append(
      long baseOffset,
      int leaderEpoch,
      long producerId,
      long timestampMs,
      int sequence,
      boolean isControl) {}

  private record Version(Append append, Record record) {}

  public static RecordVersions at(long offset, List<Replica> replicas) throws IOException {
    Map<Version, List<String>> holders = new LinkedHashMap<>();
    for (Replica replica : replicas) {
      read(replica, offset)
          .ifPresent(version ->
              holders.computeIfAbsent(version, any -> new ArrayList<>()).add(replica.name()));
    }
    List<Version> versions = List.copyOf(holders.keySet());
    return new RecordVersions(
        offset,
        holders.values().stream().sorted(Comparator.comparingInt(each -> -each.size())).toList(),
        versions.size() == 2 ? between(versions.get(0), versions.get(1)) : Difference.OTHER);
  }

  /** Cleaners treat such versions alike, so the rest of the logs can still be compared. */
  boolean areOfOneRecord() {
    return difference == Difference.ONLY_VALUE || difference == Difference.ONLY_HEADERS;
  }

  /** The replica that alone differs from several others. */
  public Optional<String> outvoted() {
    return holders.size() == 2 && holders.get(0).size() > 1 && holders.get(1).size() == 1
        ? Optional.of(holders.get(1).get(0))
        : Optional.empty();
  }

  private static Difference between(Version one, Version other) {
    Record a = one.record();
    Record b = other.record();
    if (!one.append().equals(other.append())
        || one.append().isControl()
        || a.timestamp() < 0
        || a.value().isPresent() != b.value().isPresent()) {
      return Difference.OTHER;
    }
    List<Difference> found = new ArrayList<>();
    if (!a.key().equals(b.key())) {
      found.add(Difference.ONLY_KEY);
    }
    if (!a.value().equals(b.value())) {
      found.add(Difference.ONLY_VALUE);
    }
    if (!a.headers().equals(b.headers())) {
      found.add(Difference.ONLY_HEADERS);
    }
    return found.size() == 1 ? found.get(0) : Difference.OTHER;
  }

  private static Optional<Version> read(Replica replica, long offset) throws IOException {
    SegmentCursor batch = replica.covers(offset) ? new Batches(replica, offset).next() : null;
    RecordCursor records = new RecordCursor();
    if (batch != null && batch.isInMemory() && records.open(batch.array(), batch.at())) {
      while (records.next()) {
        if (records.offset() == offset) {
          RecordBatchHeader header = batch.header();
          return Optional.of(
              new Version(
                  new Append(
                      header.baseOffset(),
                      header.partitionLeaderEpoch(),
                      header.producerId(),
                      records.timestamp(),
                      records.sequence(),
                      header.isControl()),
                  records.record()));
        }
      }
    }
    return Optional.empty();
  }
}
