package org.logdiff.cli.inspect;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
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
    if (item instanceof Item.LogRecord found) {
      return json(found, key(found), value(found));
    } else if (item instanceof Item.Batch found) {
      return LogItemJson.BatchJson.of(found, atMs);
    } else if (item instanceof Item.BatchTrouble found) {
      return LogItemJson.BatchTroubleJson.of(found);
    } else if (item instanceof Item.OffsetEntry found) {
      return FileItemJson.OffsetEntryJson.of(found);
    } else if (item instanceof Item.TimeEntry found) {
      return FileItemJson.TimeEntryJson.of(found);
    } else if (item instanceof Item.AbortedTransaction found) {
      return FileItemJson.AbortedTxnJson.of(found);
    } else if (item instanceof Item.UnrecognisedTransaction found) {
      return FileItemJson.UnrecognisedTxnJson.of(found);
    } else if (item instanceof Item.Snapshot found) {
      return FileItemJson.SnapshotJson.of(found);
    } else if (item instanceof Item.Producer found) {
      return FileItemJson.ProducerJson.of(found);
    } else if (item instanceof Item.LeaderEpoch found) {
      return FileItemJson.EpochJson.of(found);
    } else if (item instanceof Item.Checkpoint found) {
      return FileItemJson.CheckpointJson.of(found);
    } else if (item instanceof Item.Property found) {
      return FileItemJson.PropertyJson.of(found);
    } else if (item instanceof Item.Damaged found) {
      return FileItemJson.DamageJson.of(found, shown);
    } else if (item instanceof Item.Note found) {
      return FileItemJson.NoteJson.of(found);
    }
    return place(item);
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

  private Object place(Item item) {
    String file = item.file().toString();
    if (item instanceof Item.DirectoryStart found) {
      return FileItemJson.DirectoryJson.of(found);
    } else if (item instanceof Item.FileStart found) {
      return FileItemJson.FileJson.of(found);
    } else if (item instanceof Item.Listed found) {
      return FileItemJson.FileJson.of(found);
    } else if (item instanceof Item.ListedPartition found) {
      return FileItemJson.PartitionJson.of(found);
    } else if (item instanceof Item.Preallocated found) {
      return new LogItemJson.StretchJson(
          "preallocated", file, found.position(), found.length(), null, null);
    }
    Item.UnrecognisedBatch found = (Item.UnrecognisedBatch) item;
    return new LogItemJson.StretchJson(
        "unrecognisedBatch",
        file,
        found.position(),
        found.length(),
        (int) found.magic(),
        shown.keys() && shown.values() ? FieldJson.of(found.layout()) : null);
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
            + JsonOutput.ascii(new String(JsonStringEncoder.getInstance().quoteAsString(text)))
            + '"';
  }
}
