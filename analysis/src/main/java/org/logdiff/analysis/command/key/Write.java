package org.logdiff.analysis.command.key;

import java.util.OptionalLong;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.inspect.Explained.Outcome;
import org.logdiff.format.internal.OffsetCommitRecord;

/**
 * One record of a key.
 *
 * @param producerId negative for a producer without idempotence
 * @param valueHash null for a tombstone
 * @param deleteHorizonMs of its batch
 * @param commit null unless the key is that of a group's committed offset
 */
public record Write(
    long offset,
    long timestampMs,
    long producerId,
    Content content,
    KeyHash valueHash,
    Outcome outcome,
    OptionalLong deleteHorizonMs,
    OffsetCommitRecord commit) {
  /** What the record has for a value. */
  public enum Content {
    VALUE,
    EMPTY_VALUE,
    SPELLED_NULL,
    TOMBSTONE
  }

  public boolean isTombstone() {
    return content == Content.TOMBSTONE;
  }

  Write with(Outcome ended) {
    return new Write(
        offset, timestampMs, producerId, content, valueHash, ended, deleteHorizonMs, commit);
  }

  /** The one with the higher offset, or else the first. Either may be null. */
  static Write later(Write one, Write other) {
    return one == null || (other != null && other.offset > one.offset) ? other : one;
  }
}
