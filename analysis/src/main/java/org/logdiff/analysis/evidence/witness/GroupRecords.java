package org.logdiff.analysis.evidence.witness;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.logdiff.analysis.evidence.replica.walk.MarkerReader;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.Decoded;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.internal.OffsetCommitRecord;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.message.MessageReading;
import org.logdiff.format.message.MessageValue;
import org.logdiff.format.message.RecordReading;
import org.logdiff.format.pattern.BytesCache;
import org.logdiff.format.privacy.Shown;

/**
 * Makes positions of the records of one partition of {@code __consumer_offsets} or {@code
 * __share_group_state}.
 */
final class GroupRecords implements RecordVisitor {
  /** {@code RecordState.ACKNOWLEDGED}, Kafka 4.4.0. */
  private static final long ACKNOWLEDGED = 2;

  private static final String UNREADABLE = "damaged, or written by a newer Kafka";

  private final MarkerReader markers = new MarkerReader();
  private final InternalTopic topic;
  private final String broker;
  private final BiFunction<String, String, Consumer<GroupPosition>> sinks;

  /** The keys of the commits that nobody wants, which are not decoded again. */
  private final BytesCache<Boolean> unwanted = new BytesCache<>();

  private final CommitOrder order = new CommitOrder();

  /** Null if nobody asks for the members. */
  private final GroupMembers members;

  private long nextOffset;
  private long lastGapOffset = -1;
  private String firstTrouble;

  GroupRecords(
      InternalTopic topic,
      String broker,
      BiFunction<String, String, Consumer<GroupPosition>> sinks,
      GroupMembers members) {
    this.members = members;
    this.topic = topic;
    this.broker = broker;
    this.sinks = sinks;
  }

  Optional<String> firstTrouble() {
    return Optional.ofNullable(firstTrouble);
  }

  @Override
  public void batch(SegmentCursor batch) {
    if (batch.baseOffset() > nextOffset || batch.recordsCount() <= batch.lastOffsetDelta()) {
      lastGapOffset = batch.baseOffset() > nextOffset ? batch.baseOffset() - 1 : batch.lastOffset();
    }
    nextOffset = batch.nextOffset();
    if (batch.isControl() && order.isUndecided(batch.producerId())) {
      order.marker(
          batch.producerId(),
          markers.of(batch).filter(marker -> marker.type().commitsTransaction()).isPresent());
    }
  }

  /** After the last record. */
  void end() {
    order.end();
  }

  @Override
  public void record(SegmentCursor batch, RecordCursor record) {
    if (topic == InternalTopic.SHARE_GROUP_STATE) {
      shareState(batch, record);
      return;
    }
    if (record.hasKey()
        && unwanted.get(record.array(), record.keyAt(), record.keyLength()) != null) {
      return;
    }
    if (members != null && !members.read(record, lastGapOffset)) {
      trouble(batch.file().path(), batch.position(), UNREADABLE);
    }
    Decoded<OffsetCommitRecord> decoded = OffsetCommitRecord.decode(record);
    decoded
        .damages()
        .forEach(damage -> trouble(batch.file().path(), batch.position(), damage.toString()));
    decoded.value().ifPresent(commit -> commit(batch, record, commit));
  }

  @Override
  public boolean trouble(Path file, long position, String why) {
    if (firstTrouble == null) {
      firstTrouble = Shown.fileName(file) + " at byte " + position + ": " + why;
    }
    return true;
  }

  private void commit(SegmentCursor batch, RecordCursor record, OffsetCommitRecord commit) {
    String partition = commit.topic() + "-" + commit.partition();
    Consumer<GroupPosition> sink = sinks.apply(commit.group(), partition);
    if (sink == null) {
      unwanted.put(record.array(), record.keyAt(), record.keyLength(), true);
      return;
    }
    GroupPosition position =
        new GroupPosition(
            commit.group(),
            false,
            commit.offset(),
            commit.leaderEpoch(),
            commit.commitTimestampMs(),
            List.of(),
            exhibit(batch, record));
    if (batch.isTransactional()) {
      order.transactional(batch.producerId(), partition, position, sink);
    } else {
      order.plain(partition, position, sink);
    }
  }

  private void shareState(SegmentCursor batch, RecordCursor record) {
    RecordReading reading = topic.read(record.key(), record.record().value());
    MessageValue.Struct key = fields(reading.key());
    MessageValue.Struct value = fields(reading.value());
    if (key == null || (value == null && record.hasValue())) {
      trouble(batch.file().path(), batch.position(), UNREADABLE);
      return;
    }
    String group = ((MessageValue.Text) key.field("groupId").orElseThrow()).value();
    Consumer<GroupPosition> sink =
        sinks.apply(
            group,
            ((MessageValue.Id) key.field("topicId").orElseThrow()).value()
                + ":"
                + number(key, "partition"));
    if (sink != null && (value == null || number(value, "startOffset") >= 0)) {
      sink.accept(
          new GroupPosition(
              group,
              true,
              value == null ? -1 : number(value, "startOffset"),
              -1,
              record.timestamp(),
              value == null ? List.of() : acknowledged(value),
              exhibit(batch, record)));
    }
  }

  /** A snapshot, which has a state epoch, repeats what was acknowledged at earlier times. */
  private static List<OffsetRange> acknowledged(MessageValue.Struct value) {
    return value.field("stateEpoch").isPresent()
        ? List.of()
        : ((MessageValue.Items) value.field("stateBatches").orElseThrow())
            .values().stream()
                .map(MessageValue.Struct.class::cast)
                .filter(state ->
                    number(state, "deliveryState") == ACKNOWLEDGED
                        && number(state, "firstOffset") <= number(state, "lastOffset"))
                .map(state ->
                    new OffsetRange(number(state, "firstOffset"), number(state, "lastOffset")))
                .toList();
  }

  static MessageValue.Struct fields(Optional<MessageReading> reading) {
    return reading.orElse(null) instanceof MessageReading.Read read && read.damage().isEmpty()
        ? read.fields()
        : null;
  }

  static long number(MessageValue.Struct fields, String name) {
    return ((MessageValue.Whole) fields.field(name).orElseThrow()).value();
  }

  private Exhibit exhibit(SegmentCursor batch, RecordCursor record) {
    return new Exhibit(
        broker,
        batch.file().path(),
        batch.position(),
        batch.length(),
        record.offset(),
        "the group's committed offset");
  }
}
