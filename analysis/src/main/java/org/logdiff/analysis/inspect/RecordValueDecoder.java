package org.logdiff.analysis.inspect;

import java.util.List;
import java.util.Optional;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;

/**
 * A ValueDecoder that also implements this gets a value's topic and headers, which can name the
 * value's schema.
 */
@FunctionalInterface
public interface RecordValueDecoder {
  /**
   * @param topic empty if it is not known
   */
  Optional<String> decode(String topic, Bytes value, List<RecordHeader> headers);
}
