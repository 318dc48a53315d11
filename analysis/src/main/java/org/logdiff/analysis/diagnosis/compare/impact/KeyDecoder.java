package org.logdiff.analysis.diagnosis.compare.impact;

import java.util.Optional;
import org.logdiff.format.Bytes;
import org.logdiff.format.message.InternalTopic;

/**
 * Decodes the keys of a coordinator's topic, as far as a slim copy has kept them. Of {@code
 * __consumer_offsets} such a copy keeps only committed offsets readable: other records have a hash
 * for a value, and if it is redacted for a key too.
 */
record KeyDecoder(InternalTopic topic, boolean isSlim, boolean isRedacted) {
  Optional<CoordinatorKey> decode(Bytes key) {
    return isHashed(key) ? Optional.empty() : CoordinatorKey.of(topic, key);
  }

  /** The hash leaves the key's type, and committed offsets have types 0 and 1. */
  boolean isHashed(Bytes key) {
    return isRedacted
        && topic == InternalTopic.CONSUMER_OFFSETS
        && (key.length() < Short.BYTES || key.at(0) != 0 || (key.at(1) & 0xff) > 1);
  }

  boolean hasGroupValues() {
    return !isSlim;
  }
}
