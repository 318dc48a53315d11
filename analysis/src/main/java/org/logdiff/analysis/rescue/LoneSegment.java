package org.logdiff.analysis.rescue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.replica.Inventory;
import org.logdiff.analysis.replica.LastStop;
import org.logdiff.analysis.replica.LeaderEpochs;
import org.logdiff.analysis.replica.LogEnd;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.Segment;
import org.logdiff.analysis.replica.SegmentOpener;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SegmentExtent;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.OffsetIndexLookup;
import org.logdiff.format.layout.LogFileName;

/** Opens one segment file as if it were a replica. */
final class LoneSegment {
  private LoneSegment() {}

  static Optional<Replica> open(Path file, List<String> failures) throws IOException {
    ReadOnlyFile log = ReadOnlyFile.open(file);
    LogFileName name = LogFileName.parse(file.getFileName().toString());
    OptionalLong base = name.kind() == LogFileName.Kind.LOG ? name.offset() : firstOffset(log);
    if (base.isEmpty()) {
      log.close();
      failures.add(file + ": holds no record batch; give a .log file or a partition directory");
      return Optional.empty();
    }
    Optional<OffsetIndexLookup> index =
        name.kind() == LogFileName.Kind.LOG
            ? SegmentOpener.index(
                file.resolveSibling(file.getFileName().toString().replace(".log", ".index")))
            : Optional.empty();
    Segment segment = new Segment(base.getAsLong(), log, index, SegmentExtent.UNKNOWN);
    return Optional.of(
        new Replica(
            file.getFileName().toString(),
            file,
            Optional.empty(),
            List.of(segment),
            segment.baseOffset(),
            LogEnd.of(segment),
            OptionalLong.empty(),
            OptionalLong.empty(),
            Inventory.NOTHING_KNOWN,
            LeaderEpochs.NONE,
            List.of(),
            List.of(),
            List.of(),
            new LastStop(Optional.empty(), OptionalLong.empty()),
            Optional.empty()));
  }

  private static OptionalLong firstOffset(ReadOnlyFile log) throws IOException {
    SegmentCursor spans = new SegmentCursor();
    spans.openUnnamed(log);
    for (SpanKind kind = spans.next(); kind != null; kind = spans.next()) {
      if (kind == SpanKind.BATCH) {
        return OptionalLong.of(spans.baseOffset());
      }
    }
    return OptionalLong.empty();
  }
}
