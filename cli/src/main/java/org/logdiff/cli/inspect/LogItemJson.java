package org.logdiff.cli.inspect;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import org.logdiff.analysis.inspect.Explained;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.cli.output.decode.DecodedField;
import org.logdiff.cli.output.decode.JsonOutput;
import org.logdiff.cli.output.json.BytesJson;
import org.logdiff.cli.output.json.MessageJson;
import org.logdiff.format.batch.Compression;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.message.RecordReading;

/** What a log holds, with the names of Kafka's dump tool where it shows the same. */
final class LogItemJson {
  private LogItemJson() {}

  /** A batch. */
  record BatchJson(
      String type,
      String file,
      long position,
      int size,
      long baseOffset,
      long lastOffset,
      int count,
      long gapBefore,
      int partitionLeaderEpoch,
      int magic,
      long crc,
      @JsonProperty("isvalid") boolean isValid,
      int attributes,
      String compresscodec,
      String timestampType,
      @JsonProperty("isTransactional") boolean isTransactional,
      @JsonProperty("isControl") boolean isControl,
      long baseTimestamp,
      long maxTimestamp,
      Long deleteHorizonMs,
      Long deleteHorizonLeftMs,
      long producerId,
      int producerEpoch,
      int baseSequence,
      int lastSequence,
      String trouble,
      @JsonInclude(JsonInclude.Include.NON_NULL) List<FieldJson> fields) {
    static BatchJson of(Item.Batch item, long atMs) {
      RecordBatchHeader header = item.header();
      return new BatchJson(
          /* type= */ "batch",
          /* file= */ item.file().toString(),
          item.position(),
          /* size= */ header.sizeBytes(),
          header.baseOffset(),
          header.lastOffset(),
          /* count= */ header.recordsCount(),
          item.gapBefore(),
          header.partitionLeaderEpoch(),
          header.magic(),
          header.crc(),
          /* isValid= */ true,
          header.attributes(),
          /* compresscodec= */ codec(header),
          /* timestampType= */ typeOfTimestamps(header),
          header.isTransactional(),
          header.isControl(),
          header.baseTimestamp(),
          header.maxTimestamp(),
          /* deleteHorizonMs= */ boxed(header.deleteHorizonMs()),
          /* deleteHorizonLeftMs= */ left(header, atMs),
          header.producerId(),
          header.producerEpoch(),
          header.baseSequence(),
          header.lastSequence(),
          /* trouble= */ item.isOversized() ? "too large to be decoded" : null,
          /* fields= */ FieldJson.of(item.layout()));
    }
  }

  /** A batch whose payload cannot be read to its end. */
  record BatchTroubleJson(
      String type, String file, long position, long baseOffset, long lastOffset, String trouble) {
    static BatchTroubleJson of(Item.BatchTrouble item) {
      return new BatchTroubleJson(
          /* type= */ "batchTrouble",
          /* file= */ item.file().toString(),
          item.position(),
          item.header().baseOffset(),
          item.header().lastOffset(),
          item.trouble());
    }
  }

  /** A record. */
  record RecordJson(
      String type,
      String file,
      long batchPosition,
      long offset,
      long timestamp,
      String timestampType,
      int sequence,
      String kind,
      int magic,
      int attributes,
      BytesJson key,
      BytesJson value,
      List<HeaderJson> headers,
      long producerId,
      int producerEpoch,
      int partitionLeaderEpoch,
      @JsonProperty("isTransactional") boolean isTransactional,
      Long deleteHorizonMs,
      Long deleteHorizonLeftMs,
      @JsonInclude(JsonInclude.Include.NON_NULL) ControlJson control,
      @JsonInclude(JsonInclude.Include.NON_NULL) TransactionJson transaction,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long supersededBy,
      @JsonInclude(JsonInclude.Include.NON_NULL) List<FieldJson> fields) {
    static RecordJson of(
        Item.LogRecord item,
        ShownParts shown,
        DecodedField key,
        String decoded,
        String valueNote,
        long atMs) {
      RecordBatchHeader batch = item.batch();
      boolean isControl = batch.isControl();
      return new RecordJson(
          /* type= */ "record",
          /* file= */ item.file().toString(),
          /* batchPosition= */ item.position(),
          item.record().offset(),
          item.record().timestamp(),
          /* timestampType= */ typeOfTimestamps(batch),
          item.record().sequence(),
          /* kind= */ item.kind().name().toLowerCase(Locale.ROOT),
          batch.magic(),
          item.record().attributes(),
          /* key= */ BytesJson.of(
              item.record().key(),
              shown.keys() || isControl,
              key.translation().map(JsonOutput::ascii).orElse(null),
              key.note().orElse(null),
              item.reading()
                  .flatMap(RecordReading::key)
                  .map(message -> MessageJson.of(message, shown.keys()))
                  .orElse(null)),
          /* value= */ BytesJson.of(
              item.record().value(),
              shown.values() || isControl,
              decoded,
              valueNote,
              item.reading()
                  .flatMap(RecordReading::value)
                  .map(message -> MessageJson.of(message, shown.values() || isControl))
                  .orElse(null)),
          /* headers= */ item.record().headers().stream()
              .map(header -> HeaderJson.of(header, shown.values()))
              .toList(),
          batch.producerId(),
          batch.producerEpoch(),
          batch.partitionLeaderEpoch(),
          batch.isTransactional(),
          /* deleteHorizonMs= */ boxed(batch.deleteHorizonMs()),
          /* deleteHorizonLeftMs= */ left(batch, atMs),
          /* control= */ item.control().map(ControlJson::of).orElse(null),
          /* transaction= */ item.explained().map(TransactionJson::of).orElse(null),
          /* supersededBy= */ item.explained()
              .map(explained -> boxed(explained.supersededBy()))
              .orElse(null),
          /* fields= */ shown.keys() && shown.values() ? FieldJson.of(item.layout()) : null);
    }
  }

  /** A header of a record. */
  record HeaderJson(BytesJson key, BytesJson value) {
    static HeaderJson of(org.logdiff.format.batch.RecordHeader header, boolean shown) {
      return new HeaderJson(
          /* key= */ BytesJson.of(java.util.Optional.of(header.key()), shown, null, null),
          /* value= */ BytesJson.of(header.value(), shown, null, null));
    }
  }

  /** What a control record says. */
  record ControlJson(String type, int typeId, int version, Integer coordinatorEpoch) {
    static ControlJson of(ControlRecord control) {
      return new ControlJson(
          /* type= */ control.type().name(),
          control.typeId(),
          control.version(),
          /* coordinatorEpoch= */ control.coordinatorEpoch().orElse(null));
    }
  }

  /** The transaction that a record belongs to. */
  record TransactionJson(String outcome, Long firstOffset, Long endOffset) {
    static TransactionJson of(Explained explained) {
      return new TransactionJson(
          /* outcome= */ explained.outcome().name().toLowerCase(Locale.ROOT),
          /* firstOffset= */ boxed(explained.transactionFirstOffset()),
          /* endOffset= */ boxed(explained.transactionEndOffset()));
    }
  }

  /** A stretch of a log that is no batch that is known. */
  record StretchJson(
      String type,
      String file,
      long position,
      long size,
      @JsonInclude(JsonInclude.Include.NON_NULL) Integer magic,
      @JsonInclude(JsonInclude.Include.NON_NULL) List<FieldJson> fields) {}

  static String codec(RecordBatchHeader header) {
    return Compression.of(header.compressionId())
        .map(Compression::kafkaName)
        .orElse("unknown " + header.compressionId());
  }

  static String typeOfTimestamps(RecordBatchHeader header) {
    if (header.magic() == 0) {
      return "NoTimestampType";
    }
    return header.isLogAppendTime() ? "LogAppendTime" : "CreateTime";
  }

  static Long left(RecordBatchHeader header, long atMs) {
    return header.hasDeleteHorizon() ? header.baseTimestamp() - atMs : null;
  }

  static Long boxed(OptionalLong value) {
    return value.isPresent() ? value.getAsLong() : null;
  }
}
