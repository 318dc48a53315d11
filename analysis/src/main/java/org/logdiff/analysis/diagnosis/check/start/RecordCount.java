package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.LogEnd;
import org.logdiff.analysis.evidence.replica.SegmentOpener;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.OffsetIndexLookup;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.privacy.Shown;

/**
 * What a partition directory holds, to say what is at stake.
 *
 * @param isExact else the records are bounded by the offsets
 */
record RecordCount(
    Path directory,
    Optional<KafkaUuid> topicId,
    OffsetRange offsets,
    long records,
    boolean isExact) {
  /** After a loss of the metadata every directory is counted, so large ones are not read. */
  private static final long COUNTED_BYTES = 8 << 20;

  /** Empty if it has no records. */
  static Optional<RecordCount> of(EvidenceView view, Path directory) throws IOException {
    Optional<PartitionDirectory> listing = PartitionDirectory.list(view, directory);
    List<SegmentFiles> segments = listing.map(PartitionDirectory::segments).orElse(List.of());
    long sizeBytes = segments.stream().mapToLong(segment -> segment.log().sizeBytes()).sum();
    if (sizeBytes == 0) {
      return Optional.empty();
    }
    long start = segments.get(0).baseOffset();
    long end = start;
    long records = 0;
    boolean isExact =
        sizeBytes <= COUNTED_BYTES && SlimCopies.of(view).holding(directory).isEmpty();
    SegmentCursor spans = SegmentCursor.ofHeaders();
    for (SegmentFiles segment :
        isExact ? segments : segments.subList(segments.size() - 1, segments.size())) {
      try (ReadOnlyFile file = view.open(segment.log().path());
          OffsetIndexLookup index =
              isExact
                  ? null
                  : segment
                      .offsetIndex()
                      .flatMap(each -> SegmentOpener.index(view, each.path()))
                      .orElse(null)) {
        end = Math.max(end, LogEnd.of(file, segment.baseOffset(), Optional.ofNullable(index)));
        spans.open(file, segment.baseOffset());
        for (SpanKind kind = spans.next(); isExact && kind != null; kind = spans.next()) {
          isExact = kind == SpanKind.PREALLOCATED || (kind == SpanKind.BATCH && !spans.isLegacy());
          if (isExact && kind == SpanKind.BATCH && !spans.isControl()) {
            records += spans.recordsCount();
          }
        }
      }
    }
    long count = isExact ? records : end - start;
    return count <= 0 || end <= start
        ? Optional.empty()
        : Optional.of(
            new RecordCount(
                directory,
                listing.get().partitionMetadata().value().map(PartitionMetadata::topicId),
                new OffsetRange(start, end - 1),
                count,
                isExact));
  }

  /** As in "up to 200 records". */
  static String total(List<RecordCount> counts) {
    long records = counts.stream().mapToLong(RecordCount::records).sum();
    return (counts.stream().allMatch(RecordCount::isExact) ? "" : "up to ")
        + Figures.count(records, "record");
  }

  @Override
  public String toString() {
    return "%s: %s, offsets %d to %d%s"
        .formatted(
            Shown.fileName(directory),
            total(List.of(this)),
            offsets.first(),
            offsets.last(),
            topicId.map(id -> ", topic id " + id).orElse(""));
  }
}
