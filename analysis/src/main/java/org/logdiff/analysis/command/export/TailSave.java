package org.logdiff.analysis.command.export;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.SegmentOpener;
import org.logdiff.analysis.evidence.replica.SegmentsAtStart;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.write.StateFiles;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.OffsetIndexEntry;
import org.logdiff.format.index.OffsetIndexLookup;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;

/**
 * Copies the ends of a broker's logs, which its start could truncate. A follower truncates no
 * further than to its high watermark, except after an unclean election or at damage, for which the
 * caller names lower offsets.
 */
public final class TailSave {
  private final EvidenceView view;
  private final SaveFolder<OutputStream> folder;
  private final SaveReport report = new SaveReport();
  private final SegmentCursor spans = new SegmentCursor();
  private final byte[] buffer = new byte[256 << 10];
  private int wholeLogs;

  /** The part of a segment that is copied. Bytes from {@code torn} to {@code end} are no batch. */
  private record Tail(long baseOffset, long start, long torn, long end, long records) {}

  private TailSave(EvidenceView view, SaveFolder<OutputStream> folder) {
    this.view = view;
    this.folder = folder;
  }

  /**
   * @param lowerOffsets where some tails begin, if that is below the stored high watermark
   * @throws IOException if a log dir is a slim copy
   */
  public static SaveReport run(
      EvidenceView view,
      List<List<Path>> logDirs,
      Map<TopicPartition, Long> lowerOffsets,
      SaveFolder<OutputStream> folder)
      throws IOException {
    TailSave save = new TailSave(view, folder);
    Map<TopicPartition, List<FoundReplica>> found = ReplicasToSave.in(view, logDirs, save.report);
    found.keySet().removeIf(ReplicasToSave::isMetadataLog);
    found.forEach((partition, copies) ->
        save.saveAll(copies, lowerOffsets.getOrDefault(partition, Long.MAX_VALUE)));
    lowerOffsets.keySet().stream()
        .filter(partition -> !found.containsKey(partition))
        .sorted()
        .forEach(partition -> save.report.remark("These log dirs do not have " + partition + "."));
    if (save.wholeLogs > 0) {
      save.report.remark(
          (save.wholeLogs == 1 ? "1 log is" : save.wholeLogs + " logs are")
              + " saved whole, because a broker takes a high watermark of 0 where replication-offset-checkpoint has none.");
    }
    return save.report;
  }

  private void saveAll(List<FoundReplica> copies, long lowerOffset) {
    int saved = 0;
    for (FoundReplica copy : copies) {
      ReplicaSource source = copy.source();
      String name = (saved == 0 ? "" : "copy" + (saved + 1) + "/") + source.partition();
      try {
        saved += save(source, lowerOffset, name) ? 1 : 0;
      } catch (IOException e) {
        saved++; // some of its segments may be written
        report.omit(
            "The tail of " + source.directory() + " is not saved: " + Unreadable.why(e) + ".");
      }
    }
  }

  /** Returns whether the log has a tail. */
  private boolean save(ReplicaSource source, long lowerOffset, String name) throws IOException {
    PartitionDirectory directory = PartitionDirectory.listExisting(view, source.directory());
    List<SegmentFiles> segments =
        SegmentsAtStart.of(directory).segments().stream()
            .filter(segment -> segment.log().sizeBytes() > 0)
            .toList();
    if (segments.isEmpty()) {
      return false;
    }
    int first = segments.size() - 1;
    // A broker takes 0 for a missing entry (Partition.createLog, Kafka 4.4.0).
    var highWatermark = LogDir.entry(source.logDir().highWatermarks(), source.partition());
    wholeLogs += highWatermark.isEmpty() ? 1 : 0;
    long offset = Math.min(lowerOffset, highWatermark.orElse(0L));
    while (first > 0 && segments.get(first).baseOffset() > offset) {
      first--;
    }
    List<Tail> tails = new ArrayList<>();
    for (SegmentFiles segment : segments.subList(first, segments.size())) {
      try (ReadOnlyFile log = view.open(segment.log().path())) {
        Tail tail = tailOf(segment, log, offset);
        if (tail.start() == tail.end()) {
          continue;
        }
        tails.add(tail);
        String file = name + "/" + LogFileName.of(LogFileName.Kind.LOG, tail.baseOffset());
        folder.write(source.partition(), file, out -> copy(log, tail.start(), tail.torn(), out));
        if (tail.torn() < tail.end()) {
          // In the log, these bytes would make every export of it report a loss.
          String torn = name + "." + tail.baseOffset() + ".torn";
          folder.write(source.partition(), torn, out -> copy(log, tail.torn(), tail.end(), out));
          report.remark(
              "A segment of "
                  + source.partition()
                  + " ends in bytes that are no valid batch. They are in "
                  + torn
                  + ".");
        }
      }
    }
    if (!tails.isEmpty()) {
      report.add(name, tails.stream().mapToLong(Tail::records).sum());
      Optional<KafkaUuid> topicId =
          directory.partitionMetadata().value().map(PartitionMetadata::topicId);
      if (topicId.isPresent()) {
        folder.write(
            source.partition(),
            name + "/" + PartitionMetadata.FILE_NAME,
            out -> out.write(StateFiles.partitionMetadata(topicId.get())));
      }
    }
    return !tails.isEmpty();
  }

  /** It begins after the last valid batch below the offset, and omits preallocated zeros. */
  private Tail tailOf(SegmentFiles segment, ReadOnlyFile log, long offset) throws IOException {
    long baseOffset = segment.baseOffset();
    long start = indexedPosition(segment, log, offset);
    long torn = start;
    long end = start;
    long records = 0;
    spans.open(log, baseOffset, start, log.sizeBytes(), baseOffset);
    for (SpanKind kind = spans.next(); kind != null; kind = spans.next()) {
      end = kind == SpanKind.PREALLOCATED ? end : spans.position() + spans.length();
      torn = kind == SpanKind.BATCH || kind == SpanKind.OVERSIZED ? end : torn;
      if (kind == SpanKind.BATCH && spans.lastOffset() < offset) {
        start = end;
        baseOffset = spans.nextOffset();
      } else if (kind == SpanKind.BATCH && !spans.isControl()) {
        records += spans.recordsCount();
      }
    }
    return new Tail(baseOffset, start, torn, end, records);
  }

  /** The index is believed only if it leads to a valid batch below the offset. */
  private long indexedPosition(SegmentFiles segment, ReadOnlyFile log, long offset)
      throws IOException {
    long base = segment.baseOffset();
    try (OffsetIndexLookup index =
        segment
            .offsetIndex()
            .filter(file -> offset > base)
            .flatMap(file -> SegmentOpener.index(view, file.path()))
            .orElse(null)) {
      long position =
          index == null
              ? 0
              : index
                  .floor((int) Math.min(Integer.MAX_VALUE, offset - base - 1))
                  .map(OffsetIndexEntry::position)
                  .orElse(0);
      if (position <= 0 || position >= log.sizeBytes()) {
        return 0;
      }
      spans.open(log, base, position, log.sizeBytes(), base);
      return spans.next() == SpanKind.BATCH && spans.lastOffset() < offset ? position : 0;
    }
  }

  private void copy(ReadOnlyFile log, long from, long to, OutputStream out) throws IOException {
    for (long position = from; position < to; position += buffer.length) {
      int length = (int) Math.min(buffer.length, to - position);
      log.readFully(buffer, 0, length, position);
      try {
        out.write(buffer, 0, length);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
