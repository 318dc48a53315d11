package org.logdiff.cli.inspect;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.format.Damage;
import org.logdiff.format.snapshot.ProducerEntry;

/** Directories, files, and what those that are no logs hold. */
final class FileItemJson {
  private FileItemJson() {}

  /** The first line. */
  record StartJson(String type, String schema, ToolJson tool) {}

  /** A directory. */
  record DirectoryJson(String type, String file, String partition, String state) {
    static DirectoryJson of(Item.DirectoryStart item) {
      return new DirectoryJson(
          /* type= */ "directory",
          /* file= */ item.file().toString(),
          /* partition= */ item.partition().orElse(null),
          /* state= */ item.state().orElse(null));
    }
  }

  /** A file. */
  record FileJson(
      String type,
      String file,
      String kind,
      long size,
      Long baseOffset,
      @JsonProperty("isRecognisedByContent") boolean isRecognisedByContent) {
    static FileJson of(Item.FileStart item) {
      return new FileJson(
          /* type= */ "file",
          /* file= */ item.file().toString(),
          /* kind= */ item.kind().words(),
          /* size= */ item.sizeBytes(),
          /* baseOffset= */ boxed(item.baseOffset()),
          /* isRecognisedByContent= */ item.isByContent());
    }

    static FileJson of(Item.Listed item) {
      return new FileJson(
          /* type= */ "listedFile",
          /* file= */ item.file().toString(),
          /* kind= */ item.kind().words(),
          /* size= */ item.sizeBytes(),
          /* baseOffset= */ null,
          /* isRecognisedByContent= */ false);
    }
  }

  /** A partition of a log dir. */
  record PartitionJson(String type, String file, String partition, int segments, long size) {
    static PartitionJson of(Item.ListedPartition item) {
      return new PartitionJson(
          /* type= */ "listedPartition",
          /* file= */ item.file().toString(),
          item.partition(),
          item.segments(),
          /* size= */ item.sizeBytes());
    }
  }

  /** An entry of an offset index. */
  record OffsetEntryJson(
      String type,
      String file,
      long entryPosition,
      int relativeOffset,
      Long offset,
      int position,
      @JsonInclude(JsonInclude.Include.NON_NULL) List<FieldJson> fields) {
    static OffsetEntryJson of(Item.OffsetEntry item) {
      return new OffsetEntryJson(
          /* type= */ "offsetIndexEntry",
          /* file= */ item.file().toString(),
          /* entryPosition= */ item.position(),
          item.relativeOffset(),
          /* offset= */ boxed(item.offset()),
          /* position= */ item.logPosition(),
          /* fields= */ FieldJson.of(item.layout()));
    }
  }

  /** An entry of a time index. */
  record TimeEntryJson(
      String type,
      String file,
      long entryPosition,
      long timestamp,
      int relativeOffset,
      Long offset,
      @JsonInclude(JsonInclude.Include.NON_NULL) List<FieldJson> fields) {
    static TimeEntryJson of(Item.TimeEntry item) {
      return new TimeEntryJson(
          /* type= */ "timeIndexEntry",
          /* file= */ item.file().toString(),
          /* entryPosition= */ item.position(),
          item.timestamp(),
          item.relativeOffset(),
          /* offset= */ boxed(item.offset()),
          /* fields= */ FieldJson.of(item.layout()));
    }
  }

  /** An entry of a transaction index. */
  record AbortedTxnJson(
      String type,
      String file,
      int version,
      long producerId,
      long firstOffset,
      long lastOffset,
      long lastStableOffset,
      @JsonInclude(JsonInclude.Include.NON_NULL) List<FieldJson> fields) {
    static AbortedTxnJson of(Item.AbortedTransaction item) {
      return new AbortedTxnJson(
          /* type= */ "abortedTransaction",
          /* file= */ item.file().toString(),
          item.entry().version(),
          item.entry().producerId(),
          item.entry().firstOffset(),
          item.entry().lastOffset(),
          item.entry().lastStableOffset(),
          /* fields= */ FieldJson.of(item.layout()));
    }
  }

  /** An entry of a transaction index in another version. */
  record UnrecognisedTxnJson(
      String type, String file, long entryPosition, int version, String base64) {
    static UnrecognisedTxnJson of(Item.UnrecognisedTransaction item) {
      return new UnrecognisedTxnJson(
          /* type= */ "unrecognisedTransaction",
          /* file= */ item.file().toString(),
          /* entryPosition= */ item.position(),
          item.version(),
          /* base64= */ Base64.getEncoder().encodeToString(item.bytes().toArray()));
    }
  }

  /** A producer snapshot. */
  record SnapshotJson(
      String type,
      String file,
      Long offset,
      int version,
      long crc,
      int producers,
      @JsonInclude(JsonInclude.Include.NON_NULL) List<FieldJson> fields) {
    static SnapshotJson of(Item.Snapshot item) {
      return new SnapshotJson(
          /* type= */ "producerSnapshot",
          /* file= */ item.file().toString(),
          /* offset= */ boxed(item.offset()),
          item.version(),
          item.crc(),
          item.producers(),
          /* fields= */ FieldJson.of(item.layout()));
    }
  }

  /** An entry of a producer snapshot. */
  record ProducerJson(
      String type,
      String file,
      long producerId,
      int producerEpoch,
      int coordinatorEpoch,
      Long currentTxnFirstOffset,
      long lastTimestamp,
      Integer firstSequence,
      int lastSequence,
      long lastOffset,
      int offsetDelta,
      @JsonInclude(JsonInclude.Include.NON_NULL) List<FieldJson> fields) {
    static ProducerJson of(Item.Producer item) {
      ProducerEntry entry = item.entry();
      return new ProducerJson(
          /* type= */ "producer",
          /* file= */ item.file().toString(),
          entry.producerId(),
          /* producerEpoch= */ entry.epoch(),
          entry.coordinatorEpoch(),
          /* currentTxnFirstOffset= */ entry.hasOpenTransaction()
              ? entry.currentTxnFirstOffset()
              : null,
          /* lastTimestamp= */ entry.timestamp(),
          /* firstSequence= */ entry.hasData() ? entry.lastSequence() - entry.offsetDelta() : null,
          entry.lastSequence(),
          entry.lastOffset(),
          entry.offsetDelta(),
          /* fields= */ FieldJson.of(item.layout()));
    }
  }

  /** An entry of a leader epoch checkpoint. */
  record EpochJson(String type, String file, int epoch, long startOffset) {
    static EpochJson of(Item.LeaderEpoch item) {
      return new EpochJson(
          /* type= */ "leaderEpoch",
          /* file= */ item.file().toString(),
          item.epoch(),
          item.startOffset());
    }
  }

  /** An entry of a log dir's checkpoint. */
  record CheckpointJson(String type, String file, String topic, int partition, long offset) {
    static CheckpointJson of(Item.Checkpoint item) {
      return new CheckpointJson(
          /* type= */ "checkpoint",
          /* file= */ item.file().toString(),
          item.topic(),
          item.partition(),
          item.offset());
    }
  }

  /** A name and a value of a small file. */
  record PropertyJson(String type, String file, String name, String value) {
    static PropertyJson of(Item.Property item) {
      return new PropertyJson(
          /* type= */ "property", /* file= */ item.file().toString(), item.name(), item.value());
    }
  }

  /** Damage. */
  record DamageJson(
      String type,
      String file,
      long position,
      long size,
      String damage,
      String field,
      String stored,
      String expected,
      @JsonInclude(JsonInclude.Include.NON_NULL) List<FieldJson> fields) {
    static DamageJson of(Item.Damaged item, ShownParts shown) {
      Damage damage = item.damage();
      return new DamageJson(
          /* type= */ "damaged",
          /* file= */ item.file().toString(),
          damage.position(),
          /* size= */ damage.length(),
          /* damage= */ damage.kind().name().toLowerCase(Locale.ROOT),
          damage.field(),
          damage.stored(),
          damage.expected(),
          /* fields= */ shown.keys() && shown.values() ? FieldJson.of(item.layout()) : null);
    }
  }

  /** Something to know of what was shown. */
  record NoteJson(String type, String file, String text) {
    static NoteJson of(Item.Note item) {
      return new NoteJson(/* type= */ "note", /* file= */ item.file().toString(), item.text());
    }
  }

  /** Something that could not be done. */
  record FailureJson(String type, @JsonInclude String text) {}

  private static Long boxed(OptionalLong value) {
    return value.isPresent() ? value.getAsLong() : null;
  }
}
