package org.logdiff.cli.export;

import static org.logdiff.cli.output.record.ByteBuilder.ascii;

import java.util.Optional;
import org.logdiff.cli.output.decode.DecodedField;
import org.logdiff.cli.output.decode.JsonOutput;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.decode.RecordDecoder.Part;
import org.logdiff.cli.output.key.WellFormedText;
import org.logdiff.cli.output.record.ByteBuilder;
import org.logdiff.format.Bytes;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.RecordHeader;

/** A line of JSON for each record, in ASCII. What is not UTF-8 is an object with base64. */
public final class JsonForm implements RecordForm {
  private static final byte[] TIMESTAMP = ascii(",\"timestamp\":");
  private static final byte[] CREATE_TIME = ascii(",\"timestampType\":\"CreateTime\",\"key\":");
  private static final byte[] APPEND_TIME = ascii(",\"timestampType\":\"LogAppendTime\",\"key\":");
  private static final byte[] NO_TIME = ascii(",\"timestampType\":\"NoTimestampType\",\"key\":");
  private static final byte[] KEY = ascii("{\"key\":");
  private static final byte[] VALUE = ascii(",\"value\":");
  private static final byte[] HEADERS = ascii(",\"headers\":[");
  private static final byte[] LEADER_EPOCH = ascii(",\"leaderEpoch\":");
  private static final byte[] END = ascii("}\n");
  private static final byte[] NULL = ascii("null");
  private static final byte[] BASE64 = ascii("{\"base64\":\"");
  private static final byte[] HEX = ascii("0123456789abcdef");

  private final WellFormedText.Test utf8 = new WellFormedText.Test();
  private final byte[] start;

  private final String topic;
  private final RecordDecoder decoder;
  private byte[] topicId = {};

  public JsonForm(Optional<TopicPartition> partition, RecordDecoder decoder) {
    this.decoder = decoder;
    topic = partition.map(TopicPartition::topic).orElse("");
    ByteBuilder text = new ByteBuilder().add(ascii("{\"topic\":"));
    bytes(partition.map(named -> Bytes.ofUtf8(named.topic())), text);
    String number = partition.map(named -> Integer.toString(named.partition())).orElse("null");
    start = text.add(ascii(",\"partition\":" + number + ",\"offset\":")).toArray();
  }

  @Override
  public void readFrom(Optional<KafkaUuid> id) {
    topicId = ascii(id.map(each -> ",\"topicId\":\"" + each + "\"").orElse(""));
  }

  @Override
  public String append(RecordBatchHeader batch, RecordCursor record, ByteBuilder out) {
    out.add(start).number(record.offset()).add(TIMESTAMP).number(record.timestamp());
    out.add(record.magic() == 0 ? NO_TIME : batch.isLogAppendTime() ? APPEND_TIME : CREATE_TIME);
    bytes(record.array(), record.keyAt(), record.keyLength(), out);
    bytes(record.array(), record.valueAt(), record.valueLength(), out.add(VALUE));
    out.add(HEADERS);
    if (record.hasHeaders()) {
      boolean isFirst = true;
      for (RecordHeader header : record.headers()) {
        bytes(Optional.of(header.key()), (isFirst ? out : out.add(',')).add(KEY));
        bytes(header.value(), out.add(VALUE));
        out.add('}');
        isFirst = false;
      }
    }
    out.add(']');
    if (batch.partitionLeaderEpoch() >= 0) {
      out.add(LEADER_EPOCH).number(batch.partitionLeaderEpoch());
    }
    out.add(topicId);
    if (decoder != RecordDecoder.NONE) {
      Record whole = record.record();
      whole
          .key()
          .ifPresent(
              key -> decoded("Key", decoder.decode(Part.KEY, topic, key, whole.headers()), out));
      whole
          .value()
          .ifPresent(value ->
              decoded("Value", decoder.decode(Part.VALUE, topic, value, whole.headers()), out));
    }
    out.add(END);
    return null;
  }

  private void decoded(String part, DecodedField decoded, ByteBuilder out) {
    decoded
        .json()
        .ifPresent(json -> out.add(ascii(",\"decoded" + part + "\":" + JsonOutput.ascii(json))));
    if (decoded.note().isPresent()) {
      bytes(decoded.note().map(Bytes::ofUtf8), out.add(ascii(",\"decoded" + part + "Note\":")));
    }
  }

  private void bytes(Optional<Bytes> bytes, ByteBuilder out) {
    bytes(bytes.map(Bytes::toArray).orElse(null), 0, bytes.map(Bytes::length).orElse(-1), out);
  }

  private void bytes(byte[] array, int from, int length, ByteBuilder out) {
    if (length < 0) {
      out.add(NULL);
      return;
    }
    int end = from + length;
    int at = from + ByteBuilder.countPlain(array, from, length);
    if (at < end && !isText(array, at, end)) {
      out.add(BASE64).base64(array, from, length).add('"').add('}');
      return;
    }
    out.add('"').add(array, from, at - from);
    while (at < end) {
      at += escapeCharacter(array, at, out);
      at += out.addPlain(array, at, end - at);
    }
    out.add('"');
  }

  private boolean isText(byte[] array, int from, int end) {
    int at = from;
    while (at < end && array[at] >= 0) {
      at++;
    }
    return at == end || utf8.isWellFormed(array, at, end - at);
  }

  /** Escapes the well-formed UTF-8 sequence at a position, and returns its length (RFC 3629). */
  private static int escapeCharacter(byte[] array, int at, ByteBuilder out) {
    if (array[at] >= 0) {
      escape((char) array[at], out);
      return 1;
    }
    int length = Integer.numberOfLeadingZeros(~array[at] << 24);
    int codePoint = array[at] & (0x7f >> length);
    for (int i = 1; i < length; i++) {
      codePoint = codePoint << 6 | (array[at + i] & 0x3f);
    }
    if (Character.isBmpCodePoint(codePoint)) {
      escape((char) codePoint, out);
    } else {
      escape(Character.highSurrogate(codePoint), out);
      escape(Character.lowSurrogate(codePoint), out);
    }
    return length;
  }

  private static void escape(char c, ByteBuilder out) {
    if (c == '"' || c == '\\' || c == '\n') {
      out.add('\\').add(c == '\n' ? 'n' : c);
    } else {
      out.add('\\').add('u');
      for (int shift = 12; shift >= 0; shift -= 4) {
        out.add(HEX[c >> shift & 0xf]);
      }
    }
  }
}
