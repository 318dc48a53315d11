package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.Inventory;
import org.logdiff.analysis.evidence.replica.LastStop;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.LogEnd;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.SegmentOpener;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SegmentExtent;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.OffsetIndexLookup;
import org.logdiff.format.layout.LeftoverSuffix;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;

/** Opens segment files that are no broker's log as if they were a replica. */
public final class LooseSegments {
  private LooseSegments() {}

  /**
   * The {@code .deleted} segments of a folder that has no others, as when only these were saved.
   */
  public static List<SegmentFiles> onlyDeletedIn(PartitionDirectory folder) {
    return folder.leftoverSegments().stream()
        .filter(files -> folder.segments().isEmpty())
        .filter(files -> files.leftover().orElseThrow() == LeftoverSuffix.DELETED)
        .toList();
  }

  /**
   * @param deleted by base offset, at least one
   */
  static Replica openDeleted(EvidenceView view, Path folder, List<SegmentFiles> deleted)
      throws IOException {
    List<Segment> segments = new ArrayList<>();
    for (SegmentFiles files : deleted) {
      segments.add(
          new Segment(
              view,
              files.baseOffset(),
              view.open(files.log().path()),
              Optional.empty(),
              SegmentExtent.UNKNOWN));
    }
    return replica(view, folder, segments);
  }

  /** Of one file with any name. */
  static Optional<Replica> open(EvidenceView view, Path file, List<String> failures)
      throws IOException {
    ReadOnlyFile log = view.open(file);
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
                view, file.resolveSibling(file.getFileName().toString().replace(".log", ".index")))
            : Optional.empty();
    return Optional.of(
        replica(
            view,
            file,
            List.of(new Segment(view, base.getAsLong(), log, index, SegmentExtent.UNKNOWN))));
  }

  private static Replica replica(EvidenceView view, Path path, List<Segment> segments)
      throws IOException {
    return new Replica(
        view,
        String.valueOf(path.getFileName()),
        path,
        Optional.empty(),
        segments,
        segments.get(0).baseOffset(),
        LogEnd.of(segments.get(segments.size() - 1)),
        OptionalLong.empty(),
        OptionalLong.empty(),
        Inventory.NOTHING_KNOWN,
        LeaderEpochs.NONE,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        LastStop.unknown(BrokerCopy.Reason.NO_LOG_DIR),
        Optional.empty(),
        Optional.empty());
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
