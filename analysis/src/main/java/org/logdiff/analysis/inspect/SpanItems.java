package org.logdiff.analysis.inspect;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.logdiff.format.Bytes;
import org.logdiff.format.FieldBytes;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.message.ControlMessage;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.message.MessageText;
import org.logdiff.format.message.RecordReading;

/** Makes the items of the span that a cursor stands on. Damage is shown whatever the filter is. */
final class SpanItems {
  private final InspectionRequest request;
  private final Selection selection;
  private final Path file;
  private final String topicName;
  private final Optional<InternalTopic> topic;
  private final Explanations explanations;
  private final RecordCursor records = new RecordCursor();

  /** Whether all records are wanted, and nothing of them but what they say themselves. */
  private final boolean wantsAll;

  SpanItems(
      InspectionRequest request,
      Path file,
      Optional<InternalTopic> topic,
      Explanations explanations) {
    this.request = request;
    this.selection = request.selection();
    this.file = file;
    this.topicName = RecordFilter.topicOf(file);
    this.topic = topic;
    this.explanations = explanations;
    this.wantsAll =
        !selection.isNarrowed()
            && request.detail().showsRecords()
            && request.decoder().isEmpty()
            && topic.isEmpty()
            && !request.showsBytes()
            && !request.explains();
  }

  /**
   * Tells what is wanted.
   *
   * @param gapBefore offsets between the span before and this one
   * @return false if the sink wants no more
   * @throws IOException if damaged bytes are asked for and cannot be read
   */
  boolean tell(SegmentCursor cursor, long gapBefore, ItemSink sink) throws IOException {
    return switch (cursor.kind()) {
      case BATCH -> batch(cursor, gapBefore, sink);
      case OVERSIZED -> oversized(cursor, gapBefore, sink);
      case DAMAGED ->
          !selection.allows(RecordKind.DAMAGED)
              || sink.entry(new Item.Damaged(file, cursor.damage(), remains(cursor)));
      case PREALLOCATED ->
          selection.isNarrowed()
              || sink.entry(new Item.Preallocated(file, cursor.position(), cursor.length()));
      case UNRECOGNISED ->
          !selection.allows(RecordKind.DAMAGED)
              || sink.entry(
                  new Item.UnrecognisedBatch(
                      file,
                      cursor.position(),
                      cursor.length(),
                      cursor.array()[cursor.at() + RecordBatchHeader.MAGIC_POSITION],
                      remains(cursor)));
    };
  }

  private List<FieldBytes> remains(SegmentCursor cursor) throws IOException {
    return request.showsBytes()
        ? Remains.layout(cursor.file(), cursor.position(), cursor.length())
        : List.of();
  }

  private boolean oversized(SegmentCursor cursor, long gapBefore, ItemSink sink) {
    return !isWanted(cursor.header())
        || !selection.allows(RecordKind.DAMAGED)
        || sink.entry(batchItem(cursor, gapBefore, true));
  }

  private boolean batch(SegmentCursor cursor, long gapBefore, ItemSink sink) {
    RecordBatchHeader header = cursor.header();
    if (!isWanted(header)) {
      return true;
    }
    if (header.isEmpty()) {
      boolean isShown =
          selection.allows(RecordKind.EMPTY)
              && (request.detail().showsBatches() || selection.kinds().contains(RecordKind.EMPTY))
              && header.maxTimestamp() <= selection.toMs()
              && selection.key().isEmpty()
              && selection.grep().isEmpty()
              && selection.filters().isEmpty();
      return !isShown || sink.entry(batchItem(cursor, gapBefore, false));
    }
    if (!request.detail().showsRecords() && !selection.asksForRecords()) {
      boolean isShown = selection.allows(header.isControl() ? RecordKind.MARKER : RecordKind.DATA);
      return !isShown || sink.entry(batchItem(cursor, gapBefore, false));
    }
    return records(cursor, header, gapBefore, sink);
  }

  /** By what the header says. */
  private boolean isWanted(RecordBatchHeader header) {
    boolean isInOffsets =
        header.lastOffset() >= selection.firstOffset()
            && header.baseOffset() <= selection.lastOffset();
    boolean isInTime = header.maxTimestamp() < 0 || header.maxTimestamp() >= selection.fromMs();
    return isInOffsets
        && isInTime
        && (selection.producerId().isEmpty()
            || selection.producerId().getAsLong() == header.producerId())
        && (selection.producerEpoch().isEmpty()
            || selection.producerEpoch().getAsInt() == header.producerEpoch())
        && (selection.leaderEpoch().isEmpty()
            || selection.leaderEpoch().getAsInt() == header.partitionLeaderEpoch());
  }

  private boolean records(
      SegmentCursor cursor, RecordBatchHeader header, long gapBefore, ItemSink sink) {
    if (wantsAll
        && !header.isControl()
        && !header.isLegacy()
        && sink.takes(whole(cursor, gapBefore))) {
      return true;
    }
    boolean isTold = false;
    boolean isOpen = records.open(cursor.array(), cursor.at());
    while (isOpen && records.next()) {
      RecordKind kind = kind(header);
      if (!isRecordWanted(kind)) {
        continue;
      }
      Record record = records.record();
      Optional<ControlRecord> control =
          header.isControl() ? ControlRecord.of(record) : Optional.empty();
      Optional<RecordReading> reading = reading(header, record, control);
      Optional<String> decoded = decoded(record, control, reading);
      if (!isFound(record, reading, decoded)) {
        continue;
      }
      if (!request.detail().showsRecords()) {
        return sink.entry(batchItem(cursor, gapBefore, false));
      }
      if (!isTold && request.detail().showsBatches()) {
        if (!sink.heading(batchItem(cursor, gapBefore, false))) {
          return false;
        }
      }
      isTold = true;
      List<FieldBytes> layout = request.showsBytes() ? records.layout() : List.of();
      Item item =
          new Item.LogRecord(
              file,
              cursor.position(),
              header,
              record,
              kind,
              control,
              reading,
              decoded,
              explanations.of(record),
              layout);
      if (!sink.entry(item)) {
        return false;
      }
    }
    if (!isTold
        && records.trouble() == null
        && request.detail().showsBatches()
        && selection.asksOnlyForOffsetsFrom(header)) {
      return sink.entry(batchItem(cursor, gapBefore, false));
    }
    return records.trouble() == null
        || !selection.allows(RecordKind.DAMAGED)
        || trouble(cursor, header, gapBefore, isTold, sink);
  }

  private boolean trouble(
      SegmentCursor cursor,
      RecordBatchHeader header,
      long gapBefore,
      boolean isTold,
      ItemSink sink) {
    if (!isTold
        && request.detail().showsBatches()
        && !sink.heading(batchItem(cursor, gapBefore, false))) {
      return false;
    }
    return sink.entry(new Item.BatchTrouble(file, cursor.position(), header, records.trouble()));
  }

  private WholeBatch whole(SegmentCursor cursor, long gapBefore) {
    return new WholeBatch(
        batchItem(cursor, gapBefore, false),
        request.detail().showsBatches(),
        Arrays.copyOfRange(cursor.array(), cursor.at(), cursor.at() + (int) cursor.length()));
  }

  private Item.Batch batchItem(SegmentCursor cursor, long gapBefore, boolean isOversized) {
    List<FieldBytes> layout =
        request.showsBytes() ? RecordBatchHeader.layout(cursor.array(), cursor.at()) : List.of();
    return new Item.Batch(
        file,
        cursor.position(),
        cursor.header(),
        gapBefore,
        isOversized,
        layout,
        isOversized ? Optional.empty() : markerIn(cursor));
  }

  private static Optional<ControlRecord.Type> markerIn(SegmentCursor batch) {
    if (!batch.isControl()) {
      return Optional.empty();
    }
    RecordCursor control = new RecordCursor();
    return control.open(batch.array(), batch.at()) && control.next()
        ? ControlRecord.of(control.record())
            .map(ControlRecord::type)
            .filter(ControlRecord.Type::isEndTransaction)
        : Optional.empty();
  }

  private RecordKind kind(RecordBatchHeader header) {
    if (header.isControl()) {
      return RecordKind.MARKER;
    }
    return records.hasKey() && !records.hasValue() ? RecordKind.TOMBSTONE : RecordKind.DATA;
  }

  private boolean isRecordWanted(RecordKind kind) {
    return selection.allows(kind)
        && selection.allowsOffset(records.offset())
        && selection.allowsTime(records.timestamp())
        && (selection.key().isEmpty()
            || (kind != RecordKind.MARKER && hasKey(selection.key().get())))
        && passesFilters();
  }

  private boolean passesFilters() {
    for (RecordFilter filter : selection.filters()) {
      if (!filter.matches(topicName, records)) {
        return false;
      }
    }
    return true;
  }

  private boolean hasKey(KeyFilter filter) {
    return filter.matches(topicName, records)
        || (topic.isPresent() && filter.matches(topic.get().read(records.key(), Optional.empty())));
  }

  private Optional<RecordReading> reading(
      RecordBatchHeader header, Record record, Optional<ControlRecord> control) {
    if (header.isControl()) {
      return control
          .flatMap(ControlMessage::read)
          .map(value -> new RecordReading(Optional.empty(), Optional.of(value)));
    }
    return topic.map(internal -> internal.read(record.key(), record.value()));
  }

  private Optional<String> decoded(
      Record record, Optional<ControlRecord> control, Optional<RecordReading> reading) {
    boolean isOurs = control.isPresent() || reading.flatMap(RecordReading::value).isPresent();
    return isOurs
        ? Optional.empty()
        : record
            .value()
            .flatMap(value -> request.decoder().flatMap(decoder -> decode(decoder, value, record)));
  }

  private Optional<String> decode(ValueDecoder decoder, Bytes value, Record record) {
    return decoder instanceof RecordValueDecoder whole
        ? whole.decode(topicName, value, record.headers())
        : decoder.decode(value);
  }

  private boolean isFound(
      Record record, Optional<RecordReading> reading, Optional<String> decoded) {
    if (selection.grep().isEmpty()) {
      return true;
    }
    if (reading
        .flatMap(RecordReading::key)
        .filter(key -> selection.grep().get().matcher(MessageText.of(key, true)).find())
        .isPresent()) {
      return true;
    }
    if (record.value().isEmpty()) {
      return false;
    }
    Bytes value = record.value().get();
    String text =
        reading
            .flatMap(RecordReading::value)
            .map(message -> MessageText.of(message, true))
            .or(() -> decoded)
            .orElseGet(value::toString);
    return selection.grep().get().matcher(text).find();
  }
}
