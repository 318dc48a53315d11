package org.logdiff.cli.output.decode;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The records that Confluent's serializers wrote in {@code make.js}, and logs that hold them. */
final class Serialized {
  static final Path FOLDER = Path.of("cli/src/test/resources/confluent");
  static final Path DESCRIPTORS = FOLDER.resolve("shop.desc");
  static final ObjectMapper MAPPER = new ObjectMapper();

  private static final long WRITTEN_MS = 1_790_000_000_000L;
  private static final JsonNode ALL = read();

  private Serialized() {}

  private static JsonNode read() {
    return MAPPER.readTree(FOLDER.resolve("records.json"));
  }

  /** The values of {@code _schemas}. */
  static List<JsonNode> schemas() {
    return StreamSupport.stream(ALL.get("schemas").deepCopy().spliterator(), false).toList();
  }

  /** Each record comes twice: with ids as prefixes, and then with GUIDs in headers. */
  static List<JsonNode> records() {
    return StreamSupport.stream(ALL.get("records").spliterator(), false).toList();
  }

  static List<JsonNode> records(String topic) {
    return records().stream().filter(each -> each.get("topic").asString().equals(topic)).toList();
  }

  static byte[] bytes(JsonNode part) {
    return HexFormat.of().parseHex(part.get("hex").asString());
  }

  static SimpleRecord record(JsonNode record) {
    return new SimpleRecord(
        WRITTEN_MS,
        bytes(record.get("key")),
        bytes(record.get("value")),
        record.get("headers").properties().stream()
            .map(header ->
                new RecordHeader(
                    header.getKey(), HexFormat.of().parseHex(header.getValue().asString())))
            .toArray(Header[]::new));
  }

  static SimpleRecord record(String key, String value, Header... headers) {
    return new SimpleRecord(
        WRITTEN_MS, key.getBytes(UTF_8), value == null ? null : value.getBytes(UTF_8), headers);
  }

  /** A record of {@code _schemas}, or its tombstone. */
  static SimpleRecord registration(JsonNode schema, boolean isTombstone) {
    return record(
        "{\"keytype\":\"SCHEMA\",\"subject\":%s,\"version\":%s,\"magic\":1}"
            .formatted(schema.get("subject"), schema.get("version")),
        isTombstone ? null : schema.toString());
  }

  /** Writes {@code _schemas-0} into a log dir, with the registry's other kinds of records too. */
  static Path writeSchemas(Path logDir, List<JsonNode> schemas) throws IOException {
    List<SimpleRecord> records = new ArrayList<>();
    records.add(record("{\"keytype\":\"NOOP\",\"magic\":0}", null));
    records.add(
        record(
            "{\"keytype\":\"CONFIG\",\"subject\":null,\"magic\":0}",
            "{\"compatibilityLevel\":\"FULL\"}"));
    schemas.forEach(schema -> records.add(registration(schema, false)));
    return write(logDir.resolve("_schemas-0"), records);
  }

  /** Writes one batch for each record. A null leaves its offset empty. */
  static Path write(Path partition, List<SimpleRecord> records) throws IOException {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    for (int offset = 0; offset < records.size(); offset++) {
      if (records.get(offset) != null) {
        ByteBuffer batch =
            MemoryRecords.withRecords(offset, Compression.NONE, 0, records.get(offset)).buffer();
        log.write(batch.array(), batch.arrayOffset(), batch.limit());
      }
    }
    Files.createDirectories(partition);
    Files.writeString(partition.resolve("leader-epoch-checkpoint"), "0\n1\n0 0\n");
    Files.write(partition.resolve("00000000000000000000.log"), log.toByteArray());
    return partition;
  }
}
