package org.logdiff.analysis.diagnosis.check.account;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.message.MessageReading;
import org.logdiff.format.message.MessageValue;
import org.logdiff.format.message.RecordReading;
import org.logdiff.format.privacy.Shown;

/**
 * How far tiered storage has each partition, by the partitions of {@code __remote_log_metadata}
 * that were given.
 */
public final class UploadHistory {
  /** An upload that has begun. */
  public record Attempt(long startOffset, long endOffset, long brokerId, long timeMs) {}

  /** What is known of one partition. */
  private static final class Progress {
    private final Map<KafkaUuid, Attempt> unfinished = new HashMap<>();
    private long uploadedEndOffset;
  }

  private final Map<String, Progress> byPartition = new HashMap<>();

  /**
   * @param logDirs of this broker and of those beside it
   * @throws IOException if a segment cannot be read
   */
  public UploadHistory(List<LogDirectory> logDirs, List<NotExamined> notes) throws IOException {
    for (LogDirectory logDir : logDirs) {
      for (PartitionDirectoryName name : logDir.partitions()) {
        if (name.partition().topic().equals(InternalTopic.REMOTE_LOG_METADATA.topic())
            && name.state() == PartitionDirectoryName.State.CURRENT) {
          Optional<PartitionDirectory> directory = logDir.partition(name);
          if (directory.isPresent()) {
            read(directory.get(), notes);
          }
        }
      }
    }
  }

  private void read(PartitionDirectory directory, List<NotExamined> notes) throws IOException {
    SegmentCursor batches = new SegmentCursor();
    RecordCursor records = new RecordCursor();
    boolean isWhole = true;
    for (SegmentFiles segment : directory.segments()) {
      try (ReadOnlyFile log = directory.view().open(segment.log().path())) {
        batches.open(log, segment.baseOffset());
        for (SpanKind kind = batches.next(); kind != null; kind = batches.next()) {
          if (kind == SpanKind.BATCH && !batches.isControl()) {
            records.open(batches.array(), batches.at());
            while (records.next()) {
              isWhole &=
                  !records.hasValue()
                      || take(
                          InternalTopic.REMOTE_LOG_METADATA.read(
                              Optional.empty(), records.record().value()));
            }
            isWhole &= records.trouble() == null;
          }
          isWhole &= kind == SpanKind.BATCH || kind == SpanKind.PREALLOCATED;
        }
      }
    }
    if (!isWhole) {
      notes.add(
          new NotExamined(
              null,
              Shown.path(directory.path()),
              "some entries cannot be read, so an upload may have ended that is shown as unfinished",
              true));
    }
  }

  /** Whether it could be read. */
  private boolean take(RecordReading reading) {
    if (!(reading.value().orElse(null) instanceof MessageReading.Read read)
        || read.damage().isPresent()) {
      return false;
    }
    MessageValue.Struct fields = read.fields();
    if (!(fields.field("remoteLogSegmentId").orElse(null) instanceof MessageValue.Struct segment)) {
      return true; // about a whole partition that is deleted
    }
    MessageValue.Struct partition =
        (MessageValue.Struct) segment.field("topicIdPartition").orElseThrow();
    Progress progress =
        byPartition.computeIfAbsent(
            id(partition) + "-" + number(partition, "partition"), none -> new Progress());
    if (fields.field("startOffset").isPresent()) {
      Attempt attempt =
          new Attempt(
              number(fields, "startOffset"),
              number(fields, "endOffset") + 1,
              number(fields, "brokerId"),
              number(fields, "eventTimestampMs"));
      if (attempt.endOffset() > progress.uploadedEndOffset) {
        progress.unfinished.put(id(segment), attempt);
      }
    }
    if (fields.field("remoteLogSegmentState").orElseThrow() instanceof MessageValue.Named state
        && state.name().equals("COPY_SEGMENT_FINISHED")
        && progress.unfinished.containsKey(id(segment))) {
      progress.uploadedEndOffset = progress.unfinished.get(id(segment)).endOffset();
      progress
          .unfinished
          .values()
          .removeIf(attempt -> attempt.endOffset() <= progress.uploadedEndOffset);
    }
    return true;
  }

  private static KafkaUuid id(MessageValue.Struct fields) {
    return ((MessageValue.Id) fields.field("id").orElseThrow()).value();
  }

  private static long number(MessageValue.Struct fields, String name) {
    return ((MessageValue.Whole) fields.field(name).orElseThrow()).value();
  }

  private Optional<Progress> of(Optional<KafkaUuid> topicId, TopicPartition partition) {
    return topicId.map(id -> byPartition.get(id + "-" + partition.partition()));
  }

  /** The offset after the last finished upload; empty if no entry is about the partition. */
  public OptionalLong uploadedEndOffset(Optional<KafkaUuid> topicId, TopicPartition partition) {
    return of(topicId, partition).stream().mapToLong(each -> each.uploadedEndOffset).findFirst();
  }

  /** The uploads that began and did not end, in no order. */
  public List<Attempt> unfinished(Optional<KafkaUuid> topicId, TopicPartition partition) {
    return of(topicId, partition)
        .map(each -> List.copyOf(each.unfinished.values()))
        .orElse(List.of());
  }
}
