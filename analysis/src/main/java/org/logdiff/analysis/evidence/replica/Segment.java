package org.logdiff.analysis.evidence.replica;

import java.io.Closeable;
import java.io.IOException;
import java.util.Collections;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.format.batch.SegmentExtent;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.OffsetIndexLookup;

/**
 * One segment of an opened replica.
 *
 * @param baseOffset from the file's name
 * @param index only a hint where to start reading; empty if it is missing or unreadable
 * @param extent how far it should reach
 * @param landmarks positions by base offset of some batches that were passed, for a segment without
 *     an index
 * @param originalBytes the log's size on its broker, also if this is a slim copy
 */
public record Segment(
    long baseOffset,
    ReadOnlyFile log,
    Optional<OffsetIndexLookup> index,
    SegmentExtent extent,
    NavigableMap<Long, Long> landmarks,
    LocatedBatches located,
    long originalBytes)
    implements Closeable {
  public Segment(
      EvidenceView view,
      long baseOffset,
      ReadOnlyFile log,
      Optional<OffsetIndexLookup> index,
      SegmentExtent extent) {
    this(
        baseOffset,
        log,
        index,
        extent,
        Collections.synchronizedNavigableMap(new TreeMap<>()),
        new LocatedBatches(),
        SlimCopies.of(view).originalBytes(log.path(), log.sizeBytes()));
  }

  public long sizeBytes() {
    return log.sizeBytes();
  }

  @Override
  public void close() throws IOException {
    log.close();
    if (index.isPresent()) {
      index.get().close();
    }
  }
}
