package org.logdiff.analysis.diagnosis.invariant;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToLongFunction;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.key.ClientHashes;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/** How the first keys of a segment have come into their partition. */
enum KeyPlacement {
  /** A default partitioner sends them all to one partition, so no other partition gets them. */
  HASHED,
  /** Every default partitioner would spread them, so the producer has named the partition. */
  CHOSEN,
  UNKNOWN;

  /** With two partitions, fewer keys hash alike by chance in more than one case of forty. */
  private static final int LEAST_KEYS = 8;

  private static final int MOST_KEYS = 64;
  private static final int MOST_BYTES = 1 << 20;
  private static final List<ToLongFunction<Bytes>> HASHES =
      List.of(ClientHashes::java, ClientHashes::librdkafka, ClientHashes::sarama);

  static KeyPlacement of(Segment segment, int partitions) throws IOException {
    Set<Bytes> keys = firstKeysOf(segment);
    if (HASHES.stream()
        .allMatch(hash ->
            keys.stream().map(key -> hash.applyAsLong(key) % partitions).distinct().count() > 1)) {
      return CHOSEN;
    }
    return keys.size() < LEAST_KEYS ? UNKNOWN : HASHED;
  }

  private static Set<Bytes> firstKeysOf(Segment segment) throws IOException {
    Set<Bytes> keys = new HashSet<>();
    SegmentCursor spans = new SegmentCursor();
    RecordCursor records = new RecordCursor();
    spans.open(segment.log(), segment.baseOffset());
    while (keys.size() < MOST_KEYS
        && spans.next() == SpanKind.BATCH
        && spans.position() < MOST_BYTES) {
      if (spans.isInMemory() && !spans.isControl() && records.open(spans.array(), spans.at())) {
        while (keys.size() < MOST_KEYS && records.next()) {
          records.key().ifPresent(keys::add);
        }
      }
    }
    return keys;
  }
}
