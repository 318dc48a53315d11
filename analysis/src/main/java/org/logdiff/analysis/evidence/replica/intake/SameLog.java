package org.logdiff.analysis.evidence.replica.intake;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;

/**
 * Whether two directories hold the same partition, whatever their names: replicas share batches,
 * with offset and checksum. The last segment is the one that no cleaner has touched.
 */
final class SameLog {
  private static final int BATCHES = 1000;

  private final EvidenceView view;
  private final Path directory;
  private Optional<String> topicId;
  private Set<String> batches;

  /**
   * @param directory is read only when something is asked
   */
  SameLog(EvidenceView view, Path directory) {
    this.view = view;
    this.directory = directory;
  }

  private Optional<PartitionDirectory> listed() {
    try {
      return PartitionDirectory.list(view, directory);
    } catch (IOException e) {
      return Optional.empty(); // is told when it is opened
    }
  }

  private Optional<String> topicId() {
    if (topicId == null) {
      topicId = listed().flatMap(SameLog::topicId);
    }
    return topicId;
  }

  private static Optional<String> topicId(PartitionDirectory listed) {
    try {
      return listed
          .partitionMetadata()
          .value()
          .map(PartitionMetadata::topicId)
          .map(Object::toString);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private Set<String> batches() {
    if (batches == null) {
      batches = Set.of();
      try {
        batches = batches(view, listed().map(PartitionDirectory::segments).orElse(List.of()));
      } catch (IOException e) {
        return batches; // is told when it is opened
      }
    }
    return batches;
  }

  private static Set<String> batches(EvidenceView view, List<SegmentFiles> segments)
      throws IOException {
    Set<String> batches = new HashSet<>();
    for (int i = segments.size() - 1; i >= 0 && batches.isEmpty(); i--) {
      Optional<ReadOnlyFile> opened = segments.get(i).log().open(view);
      if (opened.isPresent()) {
        try (ReadOnlyFile log = opened.get()) {
          SegmentCursor cursor = SegmentCursor.ofHeaders();
          cursor.open(log, segments.get(i).baseOffset());
          SpanKind kind = cursor.next();
          for (; kind != null && batches.size() < BATCHES; kind = cursor.next()) {
            if (kind == SpanKind.BATCH && !cursor.isLegacy()) {
              batches.add(cursor.baseOffset() + "/" + cursor.header().crc());
            }
          }
        }
      }
    }
    return batches;
  }

  /** Whether the same batch is in both. */
  boolean sharesBatches(SameLog that) {
    return !isOfOtherTopic(that) && batches().stream().anyMatch(that.batches()::contains);
  }

  /** Whether both are of one topic by their ids; one topic has one id, and no other has it. */
  boolean isOfSameTopic(SameLog that) {
    return topicId().isPresent() && topicId().equals(that.topicId());
  }

  /** An id may have been assigned anew, but not to a directory that somebody renamed. */
  private boolean isOfOtherTopic(SameLog that) {
    return topicId().isPresent() && that.topicId().isPresent() && !topicId().equals(that.topicId());
  }
}
