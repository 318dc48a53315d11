package org.logdiff.cli.inspect;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.RecordFilter;
import org.logdiff.analysis.inspect.RecordKind;
import org.logdiff.analysis.inspect.WholeBatch;
import org.logdiff.cli.console.Utf8Writer;
import org.logdiff.cli.output.decode.DecodedField;
import org.logdiff.cli.output.decode.JsonOutput;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.record.ByteBuilder;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Some of what an inspection has found, in its order, and its JSON lines once it was put into
 * words. That may be done by another thread than the one that gathers and writes.
 */
final class ItemLines {
  /**
   * A compressed batch may say far more than it takes: what is longer is put into words only when
   * it can be written.
   */
  private static final int LONGEST_BYTES = 4 << 20;

  private final ShownParts shown;
  private final DecodedForm form;
  private final long atMs;
  private final RecordDecoder decoder;
  private final List<Part> parts = new ArrayList<>();
  private int sizeBytes;
  private int next;
  private final ByteBuilder text = new ByteBuilder();
  private final BatchLines batches;
  private final RecordLines records;
  private final RecordCursor cursor = new RecordCursor();

  /** Something that gives one line or more. */
  private interface Part {
    /**
     * Adds the lines to the text.
     *
     * @param out takes what is too long; null if it is not its turn yet
     * @return false if they are too long for now
     */
    boolean write(Utf8Writer out) throws IOException;
  }

  /**
   * @param form of what decoders give
   * @param atMs when delete horizons are looked at
   */
  ItemLines(ShownParts shown, DecodedForm form, long atMs, RecordDecoder decoder) {
    this.decoder = decoder;
    this.shown = shown;
    this.form = form;
    this.atMs = atMs;
    this.batches = new BatchLines(atMs, text);
    this.records = new RecordLines(shown, atMs, text);
  }

  /** Adds an object that has a JSON form of its own. */
  void add(Object object) {
    add(200, out -> line(object));
  }

  void add(Item item) {
    int length =
        item instanceof Item.LogRecord found
            ? found.record().value().map(value -> value.length()).orElse(0)
            : 0;
    add(200 + length, out -> item(item));
  }

  void add(WholeBatch batch) {
    add(batch.bytes().length, out -> batch(batch, out));
  }

  private void add(int bytes, Part part) {
    sizeBytes += bytes;
    parts.add(part);
  }

  /** About how many bytes of a log wait here to be put into words. */
  int sizeBytes() {
    return sizeBytes;
  }

  /** Puts into words what is not too long. */
  ItemLines prepared() {
    try {
      prepare(null);
      return this;
    } catch (IOException e) {
      throw new IllegalStateException(e); // nothing is written
    }
  }

  /** Writes all lines, and is empty again. */
  void writeTo(Utf8Writer out) throws IOException {
    prepare(out);
    text.writeTo(out);
    text.clear();
    parts.clear();
    next = 0;
    sizeBytes = 0;
  }

  private void prepare(Utf8Writer out) throws IOException {
    for (boolean isDone = true; isDone && next < parts.size(); next += isDone ? 1 : 0) {
      int before = text.length();
      isDone = parts.get(next).write(out);
      if (!isDone) {
        text.cut(before);
      }
    }
  }

  private boolean line(Object object) {
    text.add(JsonLines.line(object));
    return true;
  }

  private boolean item(Item item) {
    if (item instanceof Item.LogRecord record) {
      DecodedField key = key(record);
      DecodedField value = value(record);
      return (isPlain(key) && isPlain(value) && decoded(record) == null && records.write(record))
          || line(json(record, key, value));
    }
    return (item instanceof Item.Batch found && batches.write(found)) || line(json(item));
  }

  private boolean batch(WholeBatch batch, Utf8Writer out) throws IOException {
    Item.Batch item = batch.item();
    RecordBatchHeader header = item.header();
    if (batch.isShown()) {
      item(item);
    }
    String topic = shown.keys() || shown.values() ? RecordFilter.topicOf(item.file()) : "";
    boolean isOpen = cursor.open(batch.bytes(), 0);
    while (isOpen && cursor.next()) {
      DecodedField key =
          shown.keys()
              ? decoder.translate(RecordDecoder.Part.KEY, topic, cursor)
              : DecodedField.NOTHING;
      DecodedField value =
          shown.values()
              ? decoder.translate(RecordDecoder.Part.VALUE, topic, cursor)
              : DecodedField.NOTHING;
      if (!(isPlain(key)
          && isPlain(value)
          && records.write(item.file(), item.position(), header, cursor))) {
        line(json(record(item), key, value));
      }
      if (text.length() > LONGEST_BYTES) {
        if (out == null) {
          return false;
        }
        text.writeTo(out);
        text.clear();
      }
    }
    return cursor.trouble() == null
        || line(
            json(new Item.BatchTrouble(item.file(), item.position(), header, cursor.trouble())));
  }

  private Item.LogRecord record(Item.Batch batch) {
    return new Item.LogRecord(
        batch.file(),
        batch.position(),
        batch.header(),
        cursor.record(),
        cursor.hasKey() && !cursor.hasValue() ? RecordKind.TOMBSTONE : RecordKind.DATA,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of());
  }

  /** The general form of an item. */
  Object json(Item item) {
    return switch (item) {
      case Item.LogRecord found -> json(found, key(found), value(found));
      case Item.Batch found -> LogItemJson.BatchJson.of(found, atMs);
      case Item.BatchTrouble found -> LogItemJson.BatchTroubleJson.of(found);
      case Item.OffsetEntry found -> FileItemJson.OffsetEntryJson.of(found);
      case Item.TimeEntry found -> FileItemJson.TimeEntryJson.of(found);
      case Item.AbortedTransaction found -> FileItemJson.AbortedTxnJson.of(found);
      case Item.UnrecognisedTransaction found -> FileItemJson.UnrecognisedTxnJson.of(found);
      case Item.Snapshot found -> FileItemJson.SnapshotJson.of(found);
      case Item.Producer found -> FileItemJson.ProducerJson.of(found);
      case Item.LeaderEpoch found -> FileItemJson.EpochJson.of(found);
      case Item.Checkpoint found -> FileItemJson.CheckpointJson.of(found);
      case Item.Property found -> FileItemJson.PropertyJson.of(found);
      case Item.Damaged found -> FileItemJson.DamageJson.of(found, shown);
      case Item.Note found -> FileItemJson.NoteJson.of(found);
      case Item.DirectoryStart found -> FileItemJson.DirectoryJson.of(found);
      case Item.FileStart found -> FileItemJson.FileJson.of(found);
      case Item.Listed found -> FileItemJson.FileJson.of(found);
      case Item.ListedPartition found -> FileItemJson.PartitionJson.of(found);
      case Item.Preallocated found ->
          new LogItemJson.StretchJson(
              /* type= */ "preallocated",
              /* file= */ found.file().toString(),
              found.position(),
              /* size= */ found.length(),
              /* magic= */ null,
              /* fields= */ null);
      case Item.UnrecognisedBatch found ->
          new LogItemJson.StretchJson(
              /* type= */ "unrecognisedBatch",
              /* file= */ found.file().toString(),
              found.position(),
              /* size= */ found.length(),
              (int) found.magic(),
              /* fields= */ shown.keys() && shown.values() ? FieldJson.of(found.layout()) : null);
    };
  }

  private Object json(Item.LogRecord item, DecodedField key, DecodedField value) {
    String decoded = value.translation().map(JsonOutput::ascii).orElseGet(() -> decoded(item));
    return LogItemJson.RecordJson.of(item, shown, key, decoded, value.note().orElse(null), atMs);
  }

  private DecodedField key(Item.LogRecord item) {
    return shown.keys() ? decoder.key(item) : DecodedField.NOTHING;
  }

  private DecodedField value(Item.LogRecord item) {
    return shown.values() ? decoder.value(item) : DecodedField.NOTHING;
  }

  /** Whether the stored bytes say everything. */
  private static boolean isPlain(DecodedField decoded) {
    return decoded.translation().isEmpty() && decoded.note().isEmpty();
  }

  /** What the decoder made of a value, as JSON; null if nothing, or if the text is there anyway. */
  private String decoded(Item.LogRecord item) {
    if (item.decoded().isEmpty() || form == DecodedForm.PLAIN_TEXT) {
      return null;
    }
    String text = item.decoded().get();
    return form == DecodedForm.JSON
        ? JsonOutput.ascii(text)
        : '"'
            + JsonOutput.ascii(new String(JsonStringEncoder.getInstance().quoteAsCharArray(text)))
            + '"';
  }
}
