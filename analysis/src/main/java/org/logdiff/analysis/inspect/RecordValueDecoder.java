package org.logdiff.analysis.inspect;

import java.util.List;
import java.util.Optional;
import org.logdiff.format.Bytes;
import org.logdiff.format.Internal;
import org.logdiff.format.batch.RecordHeader;

/** A decoder that also needs a value's topic and headers, which can name the value's schema. */
@Internal
@FunctionalInterface
public interface RecordValueDecoder extends ValueDecoder {
  /**
   * @param topic empty if it is not known
   */
  Optional<String> decode(String topic, Bytes value, List<RecordHeader> headers);

  @Override
  default Optional<String> decode(Bytes value) {
    return decode("", value, List.of());
  }
}
