package org.logdiff.cli.output.decode;

import java.util.List;
import java.util.Optional;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;

/**
 * The bytes at the beginning of a key that name its schema.
 *
 * @param schema as in {@code schema id 3}
 * @param isPlausible whether a registry is likely to have written them, even if no schema is known
 */
public record SchemaPrefix(String schema, int lengthBytes, boolean isPlausible) {
  /** Empty also if the id is in a header. */
  public static Optional<SchemaPrefix> ofKey(Bytes key, List<RecordHeader> headers) {
    return Envelope.of(RecordDecoder.Part.KEY, key, headers)
        .filter(envelope -> !envelope.isInHeader())
        .map(envelope ->
            new SchemaPrefix(
                envelope.id().toString(),
                key.length() - envelope.payload().remaining(),
                envelope.id().isPlausible() && !envelope.mayBeOtherData()));
  }
}
