package org.logdiff.analysis.advice.repair;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;

/**
 * A line of the file of {@code --disputed-keys}.
 *
 * @param number of the key in its file, from 0
 * @param topicId null if the file does not have it
 * @param readable the key as a person recognises it
 * @param endOffset {@link Long#MAX_VALUE} if the file does not have it
 * @param versions at least one for each replica
 * @param proposedOffset of the proposed value, or {@link #NONE} for a deletion
 * @param isStated whether the proof rests on what the operator has stated
 */
public record SavedKey(
    int number,
    String topic,
    int partition,
    String topicId,
    Bytes key,
    String readable,
    long endOffset,
    List<Version> versions,
    OptionalLong proposedOffset,
    boolean isProven,
    boolean isStated) {
  public static final int NONE = -1;

  /**
   * What one replica has of the key.
   *
   * @param nodeId {@link #NONE} if the file does not have it
   * @param offset {@link #NONE} if the replica has no record of the key
   * @param headers empty in the files of releases that saved no headers
   * @param isOutdated whether a later record had replaced the value; empty in the files of releases
   *     that did not say so
   */
  public record Version(
      String replica,
      int nodeId,
      boolean isOpen,
      long offset,
      long timestampMs,
      Optional<Bytes> value,
      String readable,
      Optional<List<RecordHeader>> headers,
      Optional<Boolean> isOutdated) {
    private Version current() {
      return new Version(
          replica,
          nodeId,
          isOpen,
          offset,
          timestampMs,
          value,
          readable,
          headers,
          Optional.of(false));
    }

    public boolean hasSameContent(Version other) {
      return value.equals(other.value) && (value.isEmpty() || headers.equals(other.headers));
    }
  }

  public String id() {
    return DisputedKey.idOf(topic, partition, key);
  }

  public String partitionName() {
    return topic + "-" + partition;
  }

  /** The same as if no comparison had proven a decision, or called the latest value outdated. */
  SavedKey unproven() {
    long latestOffset = versions.stream().mapToLong(Version::offset).max().orElse(NONE);
    List<Version> current =
        versions.stream()
            .map(each -> each.offset() == latestOffset ? each.current() : each)
            .toList();
    return new SavedKey(
        number,
        topic,
        partition,
        topicId,
        key,
        readable,
        endOffset,
        current,
        proposedOffset,
        false,
        false);
  }

  /** The values that the key can be given, each once, and the newest first. */
  public List<Version> values() {
    List<Version> newestFirst = new ArrayList<>(versions.size());
    for (Version each : versions) {
      if (each.value().isPresent()) {
        newestFirst.add(each);
      }
    }
    if (newestFirst.size() < 2) {
      return newestFirst;
    }
    newestFirst.sort(Comparator.comparingLong(Version::offset).reversed());
    List<Version> values = new ArrayList<>();
    for (Version each : newestFirst) {
      if (indexIn(values, each) < 0) {
        values.add(each);
      }
    }
    return values;
  }

  /** These methods run many times for each of a million keys, so they use no streams. */
  private static int indexIn(List<Version> values, Version version) {
    for (int i = 0; i < values.size(); i++) {
      if (values.get(i).hasSameContent(version)) {
        return i;
      }
    }
    return NONE;
  }

  /** The decision that gives the key what a replica has. */
  public Decision decisionFor(Version version) {
    return version.value().isEmpty() ? Decision.DELETE : new Decision(indexIn(values(), version));
  }

  /** Empty unless there are such versions, and all have the same content. */
  public Optional<Decision> agreedBy(Predicate<Version> counts) {
    Version agreed = null;
    for (Version each : versions) {
      if (counts.test(each)) {
        if (agreed != null && !agreed.hasSameContent(each)) {
          return Optional.empty();
        }
        agreed = each;
      }
    }
    return Optional.ofNullable(agreed).map(this::decisionFor);
  }

  /** Empty unless the consumers of these brokers all got the same. */
  public Optional<Decision> servedBy(Set<Integer> brokers) {
    return agreedBy(each -> brokers.contains(each.nodeId()) && !each.isOpen());
  }

  public Optional<Decision> proposal() {
    return proposedOffset.isEmpty() ? Optional.empty() : decisionAt(proposedOffset.getAsLong());
  }

  /** For the value at an offset, or for a deletion if that is {@link #NONE}. */
  Optional<Decision> decisionAt(long offset) {
    return offset == NONE
        ? Optional.of(Decision.DELETE)
        : agreedBy(each -> each.offset() == offset);
  }

  /**
   * From this offset on, a committed record of the key is newer than all that the file shows. That
   * includes a transaction that was open on all replicas when the file was written.
   */
  public long sinceOffset() {
    long last = NONE;
    for (Version each : versions) {
      last = Math.max(last, each.offset());
    }
    return Math.min(endOffset, last + 1);
  }

  /** {@link #NONE} if no replica has a committed value. */
  long newestValueOffset() {
    long newest = NONE;
    for (Version each : versions) {
      if (!each.isOpen() && each.value().isPresent()) {
        newest = Math.max(newest, each.offset());
      }
    }
    return newest;
  }

  public List<RecordHeader> newestHeaders() {
    return values().stream().findFirst().flatMap(Version::headers).orElse(List.of());
  }
}
