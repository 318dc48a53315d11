package org.logdiff.cli.output.decode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.avro.Conversions;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.cli.output.decode.RecordDecoder.MessageTypes;
import org.logdiff.cli.output.decode.RecordDecoder.Part;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordHeader;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

class RecordDecoderTest {
  @TempDir Path logDir;
  @TempDir Path files;

  private final List<String> warnings = new ArrayList<>();

  private RecordDecoder decoder(Path... given) {
    return decoder(MessageTypes.NONE, given);
  }

  private RecordDecoder decoder(MessageTypes types, Path... given) {
    return RecordDecoder.of(
        EvidenceView.shared(),
        new SchemaSources(List.of(given), () -> List.of(List.of(logDir)), Optional.empty()),
        types,
        warnings::add);
  }

  private RecordDecoder decoderOf(JsonNode... schemas) throws IOException {
    Serialized.writeSchemas(logDir, List.of(schemas));
    return decoder();
  }

  private static ObjectNode schema(String subject, int id, String text) {
    return Serialized.MAPPER
        .createObjectNode()
        .put("subject", subject)
        .put("version", 1)
        .put("id", id)
        .put("schema", text.replace('\'', '"'));
  }

  private static ObjectNode referencing(ObjectNode schema, String subject) {
    schema
        .withArray("references")
        .addObject()
        .put("name", "n")
        .put("subject", subject)
        .put("version", 1);
    return schema;
  }

  private static JsonNode part(JsonNode record, Part part) {
    return record.get(part.name().toLowerCase(Locale.ROOT));
  }

  private static DecodedField decode(RecordDecoder decoder, JsonNode record, Part part) {
    return decode(decoder, record, part, Serialized.bytes(part(record, part)));
  }

  private static DecodedField decode(
      RecordDecoder decoder, JsonNode record, Part part, byte[] data) {
    return decoder.decode(
        part,
        record.get("topic").asString(),
        Bytes.copyOf(data),
        Stream.of(Serialized.record(record).headers())
            .map(header ->
                new RecordHeader(
                    Bytes.ofUtf8(header.key()), Optional.of(Bytes.copyOf(header.value()))))
            .toList());
  }

  /** A value of the topic foo. */
  private static DecodedField decode(RecordDecoder decoder, String hex) {
    return decoder.decode(Part.VALUE, "foo", bytes(hex), List.of());
  }

  private static Bytes bytes(String hex) {
    return Bytes.copyOf(HexFormat.of().parseHex(hex.replace(" ", "")));
  }

  private static void assertDecodes(RecordDecoder decoder, List<JsonNode> records, String field) {
    assertFalse(records.isEmpty());
    for (JsonNode record : records) {
      for (Part part : Part.values()) {
        DecodedField decoded = decode(decoder, record, part);
        assertEquals(
            Optional.of(part(record, part).get(field).asString()),
            decoded.json(),
            decoded::toString);
      }
    }
  }

  private static void assertRefused(String reason, DecodedField decoded) {
    assertEquals(Optional.empty(), decoded.json());
    assertTrue(decoded.note().orElse("").contains(reason), decoded::toString);
  }

  @Test
  void everythingThatConfluentsSerializersWroteIsDecoded() throws IOException {
    Serialized.writeSchemas(logDir, Serialized.schemas());
    RecordDecoder decoder = decoder(Serialized.DESCRIPTORS);
    assertDecodes(decoder, Serialized.records(), "json");
    for (JsonNode record : Serialized.records()) {
      assertEquals(Optional.empty(), decode(decoder, record, Part.VALUE).note());
    }
    assertEquals(
        Optional.of("Protobuf shop.Payment.Refund, schema id 13"),
        decode(decoder, Serialized.records("payments").get(2), Part.VALUE).source());
    assertEquals(List.of(), warnings);
  }

  @Test
  void protobufGetsItsFieldNamesFromTheRegisteredText() throws IOException {
    Serialized.writeSchemas(logDir, Serialized.schemas());
    assertDecodes(decoder(), Serialized.records("payments"), "json");
  }

  @Test
  void protoFilesNameTheFieldsWithOrWithoutAnIdInTheirNames() throws IOException {
    Path schemas = Serialized.FOLDER.resolve("schemas");
    Files.copy(schemas.resolve("money.proto"), files.resolve("money.proto"));
    Path file = Files.copy(schemas.resolve("payment.proto"), files.resolve("payment.proto"));
    JsonNode payment = Serialized.records("payments").get(0);
    Optional<String> json = Optional.of(payment.at("/value/json").asString());
    assertEquals(json, decode(decoder(files), payment, Part.VALUE).json());
    Files.move(file, files.resolve("13-payment.proto"));
    assertEquals(
        DecodedField.of(
                DecodedField.Format.PROTOBUF, json.get(), "Protobuf shop.Payment, schema id 13")
            .ofType(Optional.of("shop.Payment")),
        decode(decoder(files), payment, Part.VALUE));
    Files.delete(files.resolve("money.proto"));
    DecodedField partly = decode(decoder(files), payment, Part.VALUE);
    assertTrue(partly.json().orElseThrow().contains("\"amount\":{\"1\":"), partly::toString);
    assertTrue(partly.note().orElseThrow().endsWith("imports money.proto, which is unknown"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          syntax='proto3'; message M { sint32 a=1; optional int32 b=2; } | 00 0815 1000 | {'a':-11,'b':0}
          edition='2023'; message M { int32 a=1; repeated int32 b=2; } | 00 0800 120101 | {'a':0,'b':[1]}
          message M { required int32 a=1; optional group G=2 { optional int32 b=3; } } | 00 13180514 | {'g':{'b':5}}
          syntax='proto3'; message M { oneof o { int32 a=1; E e=2; } enum E { X=0; Y=1; } } | 00 1000 | {'e':'X'}
          syntax='proto3'; package p.q; message M { map<int32, q.N> m=1; } message N { .p.q.N n=1; } | 00 0a06080712020a00 | {'m':{'7':{'n':{}}}}
          syntax='proto3'; enum E { X=0; } message M { map<int32,E> m=1; enum F { Y=0; } message N { bool b=1; } } | 040000 0801 | {'b':true}
          syntax='proto3'; import 'confluent/meta.proto'; message M { int32 a=1 [(confluent.field_meta)={params:[{key:'k',value:'v'}]}]; } | 00 0801 | {'a':1}
          syntax='proto3'; import 'google/protobuf/wrappers.proto'; message M { google.protobuf.BoolValue a=1; } | 00 0a020801 | {'a':{'value':true}}
          """)
  void theWholeLanguageOfProtoFilesIsRead(String text, String payload, String json)
      throws IOException {
    DecodedField decoded =
        decode(
            decoderOf(schema("foo-value", 1, text).put("schemaType", "PROTOBUF")),
            "00 00000001" + payload);
    assertEquals(Optional.of(json.replace('\'', '"')), decoded.json(), decoded::toString);
    assertEquals(Optional.empty(), decoded.note());
  }

  @Test
  void aGivenFileCompletesARegisteredSchemaAndCountsAsUsed() throws IOException {
    String text =
        "syntax='proto3'; import 'google/type/date.proto'; message M { google.type.Date d=1; }";
    Serialized.writeSchemas(
        logDir, List.of(schema("foo-value", 1, text).put("schemaType", "PROTOBUF")));
    RecordDecoder decoder =
        decoder(
            Files.writeString(
                files.resolve("date.proto"),
                "syntax = \"proto3\"; package google.type; message Date { int32 month = 2; }"));
    assertFalse(decoder.hasUsedGivenSchemas());
    assertEquals(
        Optional.of("{\"d\":{\"month\":7}}"), decode(decoder, "00 00000001 00 0a021007").json());
    assertTrue(decoder.hasUsedGivenSchemas());
  }

  @Test
  void aDamagedProtoTextGivesFieldNumbersAndNeverAnException() throws IOException {
    String whole = Files.readString(Serialized.FOLDER.resolve("schemas/payment.proto"));
    JsonNode payment = Serialized.records("payments").get(0);
    List<String> texts =
        new ArrayList<>(List.of("message M {".repeat(50_000), "import \"13-self.proto\";"));
    Random random = new Random(3);
    for (int round = 0; round < Effort.whole(100, 5000); round++) {
      int at = random.nextInt(whole.length());
      texts.add(
          round % 4 == 0
              ? whole.substring(0, at)
              : whole.substring(0, at)
                  + "{};=<\"/*.1a ".charAt(round % 12)
                  + whole.substring(at + 1));
    }
    int numbered = 0;
    for (String text : texts) {
      Path file = Files.writeString(files.resolve("13-self.proto"), text);
      DecodedField decoded = decode(decoder(file), payment, Part.VALUE);
      assertTrue(decoded.json().isPresent() || decoded.note().isPresent(), text);
      if (decoded.json().equals(Optional.of(payment.at("/value/numbered").asString()))) {
        numbered++;
        assertTrue(decoded.note().isPresent(), text);
      }
    }
    assertTrue(numbered > 2 && numbered < texts.size());
  }

  /** {@code Make.java} beside the records has made them. */
  @Test
  void everythingThatApicuriosSerializersWroteIsDecoded() throws IOException {
    Path folder = Path.of("cli/src/test/resources/apicurio");
    RecordDecoder decoder =
        decoder(folder.resolve("31.avsc"), folder.resolve("32.avsc"), folder.resolve("33.proto"));
    Serialized.writeSchemas(logDir, List.of(schema("fruit-key", 31, "'string'")));
    List<String> lines = Files.readAllLines(folder.resolve("records.tsv"));
    assertEquals(52, lines.size());
    for (String line : lines) {
      List<String> cells = List.of(line.split("\t"));
      List<RecordHeader> headers =
          cells.stream()
              .skip(4)
              .map(cell -> cell.split("="))
              .map(pair -> new RecordHeader(Bytes.ofUtf8(pair[0]), Optional.of(bytes(pair[1]))))
              .toList();
      Part part = Part.valueOf(cells.get(1));
      DecodedField decoded = decoder.decode(part, "fruit", bytes(cells.get(3)), headers);
      assertEquals(Optional.of(cells.get(2)), decoded.json(), line);
      assertEquals(Optional.empty(), decoded.note(), line);
      if (line.contains("42494e415259")) { // Avro's binary encoding, with the id in a header
        assertRefused(
            "schema id 31 is unknown",
            decoder().decode(part, "fruit", bytes(cells.get(3)), headers));
      }
    }
  }

  /** Karapace's {@code send_schema_message} writes no key type or magic into the value. */
  @Test
  void karapacesRecordsAreRead() throws IOException {
    Serialized.write(
        logDir.resolve("_schemas-0"),
        List.of(
            Serialized.record(
                "{\"subject\":\"foo-value\",\"version\":1,\"magic\":1,\"keytype\":\"SCHEMA\"}",
                """
                {"deleted": false, "id": 1, "schema": "{\\"fields\\":[{\\"name\\":\\"a\\",\\"type\\":\\"int\\"}],\
                \\"name\\":\\"R\\",\\"type\\":\\"record\\"}", "references": null, "subject": "foo-value", "version": 1}
                """)));
    assertEquals(
        DecodedField.of(DecodedField.Format.AVRO, "{\"a\":1}", "Avro, schema id 1")
            .ofType(Optional.of("R")),
        decode(decoder(), "00 00000001 02"));
  }

  @Test
  void aReferenceMeansTheSchemaThatItsSubjectHadAtTheTime() throws IOException {
    String named = "{'type':'enum','name':'C','symbols':['%s']}";
    ObjectNode before = schema("c", 1, named.formatted("OLD"));
    ObjectNode early = referencing(schema("foo-value", 2, "['null','C']"), "c");
    ObjectNode after = schema("c", 3, named.formatted("NEW"));
    ObjectNode late = referencing(schema("foo-value", 4, "['null','C']"), "c").put("version", 2);
    List<SimpleRecord> log =
        new ArrayList<>(
            List.of(
                Serialized.registration(before, false),
                Serialized.registration(early, false),
                Serialized.registration(before, true),
                Serialized.registration(after, false),
                Serialized.registration(late, false)));
    Path whole = Serialized.write(logDir.resolve("kafka2/_schemas-0"), log);
    log.set(0, null);
    Serialized.write(logDir.resolve("kafka1/_schemas-0"), log);
    assertEquals(Optional.of("\"OLD\""), decode(decoder(), "00 00000002 02 00").json());
    assertEquals(Optional.of("\"NEW\""), decode(decoder(), "00 00000004 02 00").json());

    Serialized.write(whole, log);
    assertRefused("was deleted and replaced", decode(decoder(), "00 00000002 02 00"));
    assertEquals(Optional.of("\"NEW\""), decode(decoder(), "00 00000004 02 00").json());
  }

  @Test
  void aReferencedSchemaThatASoftDeletionHasWrittenAgainIsStillFound() throws IOException {
    RecordDecoder decoder =
        decoderOf(
            referencing(schema("foo-value", 2, "['null','C']"), "c"),
            schema("c", 1, "{'type':'enum','name':'C','symbols':['A']}").put("deleted", true));
    assertEquals(Optional.of("\"A\""), decode(decoder, "00 00000002 02 00").json());
  }

  @ParameterizedTest
  @CsvSource({
    "foo-value, foo, false, false",
    "foo-key, foo, false, false",
    "foo-shop.Order, foo, false, false",
    "shop.Order, foo, false, false",
    "bar-value, '', false, false",
    "bar-value, foo, false, true",
    "foo-eu-value, foo, false, true",
    "bar-shop.Order, foo, true, true",
    "foo-value, dc1.foo, false, true",
    "foo-value, dc1.foo, true, false"
  })
  void aSchemaOfAnotherTopicIsNotUsedWithoutANote(
      String subject, String topic, boolean isGiven, boolean isNoted) throws IOException {
    Path schemas = Serialized.writeSchemas(logDir, List.of(schema(subject, 1, "'int'")));
    DecodedField decoded =
        (isGiven ? decoder(schemas) : decoder())
            .decode(Part.VALUE, topic, bytes("000000000102"), List.of());
    assertEquals(Optional.of("1"), decoded.json());
    assertEquals(
        Optional.of("schema id 1 is that of the subject " + subject + ", not of this topic")
            .filter(any -> isNoted),
        decoded.note());
    assertEquals(isNoted, warnings.toString().contains("mirrored"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'bytes','logicalType':'decimal','precision':4,'scale':2 | 02 7b | 1.23
          'bytes','logicalType':'decimal','precision':1,'scale':2 | 02 7b | 'ew=='
          'bytes','logicalType':'decimal','precision':4,'scale':-1 | 02 7b | 'ew=='
          'bytes','logicalType':'decimal','scale':2 | 02 7b | 'ew=='
          'fixed','name':'F','size':1,'logicalType':'decimal','precision':9 | 7b | 'ew=='
          'int','logicalType':'date' | 02 | '1970-01-02'
          'long','logicalType':'date' | 02 | 1
          'int','logicalType':'timestamp-millis' | 02 | 1
          'long','logicalType':'time-millis' | 02 | 1
          'bytes','logicalType':'uuid' | 20 00000000000000000000000000000000 | 'AAAAAAAAAAAAAAAAAAAAAA=='
          'fixed','name':'F','size':12,'logicalType':'duration' | 01000000 02000000 ffffffff | 'P1M2DT4294967.295S'
          'fixed','name':'F','size':1,'logicalType':'duration' | 7b | 'ew=='
          'bytes','logicalType':'big-decimal' | 02 7b | 'ew=='
          """)
  void onlyValidLogicalTypesAreApplied(String type, String payload, String json)
      throws IOException {
    RecordDecoder decoder = decoderOf(schema("foo-value", 1, "[{'type':" + type + "}]"));
    assertEquals(
        Optional.of(json.replace('\'', '"')), decode(decoder, "00 00000001 00" + payload).json());
  }

  @Test
  void aBigDecimalIsReadAsAvroWritesIt() throws IOException {
    RecordDecoder decoder =
        decoderOf(schema("foo-value", 1, "{'type':'bytes','logicalType':'big-decimal'}"));
    for (String number : List.of("-12.50", "0", "123456789012345678901234567890.000000001")) {
      ByteBuffer written =
          new Conversions.BigDecimalConversion().toBytes(new BigDecimal(number), null, null);
      assertEquals(
          Optional.of(number),
          decode(decoder, "00 00000001" + HexFormat.of().formatHex(written.array())).json());
    }
  }

  @Test
  void deletedSubjectsAreStillUsed() throws IOException {
    List<SimpleRecord> log = new ArrayList<>();
    for (JsonNode schema : Serialized.schemas()) {
      log.add(Serialized.registration(((ObjectNode) schema).put("deleted", true), false));
      log.add(
          Serialized.record(
              "{\"keytype\":\"DELETE_SUBJECT\",\"subject\":%s,\"magic\":0}"
                  .formatted(schema.get("subject")),
              "{\"subject\":%s,\"version\":1}".formatted(schema.get("subject"))));
      log.add(Serialized.registration(schema, true));
    }
    Serialized.write(logDir.resolve("_schemas-0"), log);
    assertDecodes(decoder(Serialized.DESCRIPTORS), Serialized.records(), "json");
  }

  @Test
  void referencesAreFollowedThroughOtherReferencesWithinTheirContext() throws IOException {
    RecordDecoder decoder =
        decoderOf(
            schema("c", 1, "{'type':'enum','name':'C','symbols':['WRONG']}"),
            schema(":.eu:c", 2, "{'type':'enum','name':'C','symbols':['RIGHT']}"),
            referencing(
                schema(
                    ":.eu:b", 3, "{'type':'record','name':'B','fields':[{'name':'c','type':'C'}]}"),
                "c"),
            referencing(schema(":.eu:foo-value", 4, "['null','B']"), "b"),
            referencing(schema("foo-value", 5, "['null','B']"), "b"));
    assertEquals(Optional.of("{\"c\":\"RIGHT\"}"), decode(decoder, "00 00000004 02 00").json());
    assertRefused(
        "version 1 of the subject b, which is unknown", decode(decoder, "00 00000005 00"));
  }

  /** The schema and its GUID are from an answer of a real Confluent Schema Registry. */
  @Test
  void theGuidIsComputedAsTheRegistryDoes() throws IOException {
    RecordDecoder decoder =
        decoderOf(
            schema(
                "foo-value",
                1,
                "{'type':'record','name':'TestRecord','namespace':'com.example','fields':[{'name':'message','type':'string'},{'name':'timestamp','type':'long'}]}"));
    assertEquals(
        Optional.of("{\"message\":\"a\",\"timestamp\":1}"),
        decode(decoder, "01 5c6c5f26e876e5ab02b08d9bebbc90d7 0261 02").json());
  }

  @Test
  void theGuidCoversReferencesMetadataAndRules() throws Exception {
    JsonNode entry =
        Serialized.MAPPER.readTree(
            """
            {"schema":"S","references":[{"name":"n","subject":"s","version":2}],
             "metadata":{"tags":{"f":["PII"]},"properties":{"owner":"me"}},
             "ruleSet":{"domainRules":[{"name":"r","kind":"CONDITION","mode":"WRITE","type":"CEL","expr":"e","disabled":true}]}}
            """);
    ByteBuffer md5 =
        ByteBuffer.wrap(
            MessageDigest.getInstance("MD5")
                .digest("Sns\0\0\0\2\1fPIIownerme\1rCONDITIONWRITECELe\1".getBytes(UTF_8)));
    assertEquals(new UUID(md5.getLong(), md5.getLong()), SchemaGuid.of(entry));
    assertEquals(
        new UUID(0, 1), SchemaGuid.of(((ObjectNode) entry).put("md5", "AAAAAAAAAAAAAAAAAAAAAQ==")));
  }

  @Test
  void anIdWithSeveralSchemasIsNeverResolvedByChance() throws IOException {
    String named = "{'type':'record','name':'R','fields':[{'name':'%s','type':'int'}]}";
    RecordDecoder decoder =
        decoderOf(
            schema("bar-value", 1, named.formatted("bar")),
            schema(":.eu:foo-value", 1, named.formatted("foo")),
            schema("a", 2, named.formatted("a")),
            schema(":.eu:b", 2, named.formatted("b")));
    assertEquals(Optional.of("{\"foo\":1}"), decode(decoder, "00 00000001 02").json());
    assertRefused("several schemas have schema id 2", decode(decoder, "00 00000002 02"));
    Path given =
        Files.writeString(files.resolve("2.avsc"), named.formatted("b").replace('\'', '"'));
    assertEquals(Optional.of("{\"b\":1}"), decode(decoder(given), "00 00000002 02").json());
  }

  @Test
  void schemasMayBeGivenAsAPartitionOfAnyNameOrAsTheRegistrysAnswers() throws IOException {
    Path partition = Serialized.writeSchemas(files.resolve("broker"), Serialized.schemas());
    assertDecodes(
        decoder(partition.getParent(), Serialized.DESCRIPTORS), Serialized.records(), "json");
    Path renamed = Files.move(partition, files.resolve("copy"));
    Path array = Files.writeString(files.resolve("all.json"), Serialized.schemas().toString());
    Path lines =
        Files.write(
            files.resolve("dump"), Serialized.schemas().stream().map(JsonNode::toString).toList());
    for (Path given : List.of(renamed, renamed.resolve("00000000000000000000.log"), array, lines)) {
      assertDecodes(decoder(given, Serialized.DESCRIPTORS), Serialized.records(), "json");
    }
    assertEquals(List.of(), warnings);
  }

  @Test
  void aFileIsFoundByTheIdInItsNameAndUsesTheTypesOfOtherFiles() throws IOException {
    Path schemas = Serialized.FOLDER.resolve("schemas");
    Files.copy(schemas.resolve("order.avsc"), files.resolve("4-order.avsc"));
    Files.copy(schemas.resolve("address.avsc"), files.resolve("address.avsc"));
    Files.copy(schemas.resolve("country.avsc"), files.resolve("country.avsc"));
    Files.writeString(files.resolve("notes.txt"), "");
    JsonNode order = Serialized.records("orders").get(0);
    assertEquals(
        DecodedField.of(
                DecodedField.Format.AVRO, order.at("/value/json").asString(), "Avro, schema id 4")
            .ofType(Optional.of("shop.Order")),
        decode(decoder(files), order, Part.VALUE));
    assertTrue(
        warnings.get(0).contains("does not use " + files.resolve("notes.txt")), warnings::toString);
  }

  @Test
  void aGuessSaysThatItIsOne() {
    RecordDecoder decoder = decoder(Serialized.FOLDER.resolve("schemas"), Serialized.DESCRIPTORS);
    for (JsonNode order : Serialized.records("orders")) {
      DecodedField decoded = decode(decoder, order, Part.VALUE);
      assertEquals(Optional.of(order.at("/value/json").asString()), decoded.json());
      assertTrue(decoded.note().orElseThrow().endsWith("is unknown; guessed order.avsc"));
    }
    JsonNode payment = Serialized.records("payments").get(0);
    assertEquals(
        Optional.of("schema id 13 is unknown; guessed shop.Payment"),
        decode(decoder, payment, Part.VALUE).note());
    DecodedField numbered = decode(decoder(), payment, Part.VALUE);
    assertEquals(Optional.of(payment.at("/value/numbered").asString()), numbered.json());
    assertEquals(Optional.of("schema id 13 is unknown; guessed Protobuf"), numbered.note());
  }

  @Test
  void anUnknownSchemaIsNamedAndTheRemedyIsGivenOnce() {
    RecordDecoder decoder = decoder();
    assertRefused(
        "schema id 4 is unknown", decode(decoder, Serialized.records("orders").get(0), Part.VALUE));
    assertRefused("schema GUID", decode(decoder, Serialized.records("orders").get(1), Part.VALUE));
    assertEquals(1, warnings.size());
    assertTrue(warnings.get(0).contains("--schemas PATH"));
  }

  @Test
  void protobufWithoutASchemaIdNeedsItsTypeNamed() {
    JsonNode value = Serialized.records("payments").get(1).get("value");
    String hex = value.get("hex").asString();
    assertEquals(DecodedField.NOTHING, decode(decoder(Serialized.DESCRIPTORS), hex));
    RecordDecoder named =
        decoder(
            new MessageTypes(Optional.empty(), Optional.of("shop.Payment")),
            Serialized.DESCRIPTORS);
    assertEquals(Optional.of(value.get("json").asString()), decode(named, hex).json());
    assertEquals(Optional.of("{\"method\":7,\"15\":1}"), decode(named, "1807 7801").json());
    assertRefused("as shop.Payment, it is not a whole Protobuf message", decode(named, "0a7f41"));
    String complaint =
        assertThrows(
                IllegalArgumentException.class,
                () ->
                    decoder(
                        new MessageTypes(Optional.of("Payment"), Optional.empty()),
                        Serialized.DESCRIPTORS))
            .getMessage();
    assertTrue(complaint.contains("shop.Payment"), complaint);
  }

  @Test
  void numbersAndOtherBinaryDataAreNotTakenForTheWireFormat() throws IOException {
    RecordDecoder decoder = decoderOf(schema("other-value", 1, "'long'"));
    for (String hex :
        List.of(
            "",
            "00",
            "000000000000002a",
            "0000019b76daa87b",
            "0000019b76daa87b0000000000000281",
            "0000000001312d00",
            "000000000000002a0000019b76daa87b",
            "00f1e2d3c4b5a69788")) {
      assertEquals(DecodedField.NOTHING, decode(decoder, hex), hex);
    }
    assertEquals(
        Optional.of("or the 64-bit number 25198593"), decode(decoder, "0000000001808001").note());
    assertEquals(List.of(), warnings);
  }

  @Test
  void plainJsonKeepsItsDigitsAndItsSpaces() {
    RecordDecoder decoder = decoder();
    List<List<String>> cases =
        List.of(
            List.of("{\"a\": 1.10}", "{\"a\": 1.10}"),
            List.of("[\n 1e400,\n {\"a\":1, \"a\":2}\n]\n", "[1e400,{\"a\":1,\"a\":2}]"),
            List.of("{\"a\":1} x", ""),
            List.of("{\"a\":", ""),
            List.of("17", ""),
            List.of("[".repeat(5000) + "]".repeat(5000), ""));
    for (List<String> each : cases) {
      assertEquals(
          each.get(1),
          decoder
              .decode(Part.VALUE, "foo", Bytes.ofUtf8(each.get(0)), List.of())
              .json()
              .orElse(""));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'long' | 02 02 | 1 byte is left after the last field
          'double' | 02 | it ends before the last field
          'boolean' | 02 | a boolean with 2 choices has the index 2
          ['null','int'] | 04 | a union with 2 choices has the index 2
          'string' | 02 ff | a string is not UTF-8
          'long' | ffffffffffffffffffffff | a malformed number
          'string' | feffffff0f 41 | a field claims 2147483647 bytes
          'string' | 01 | a field claims -1 bytes
          {'type':'fixed','name':'F','size':2000000000} | 00 | a field claims 2000000000 bytes
          {'type':'array','items':'null'} | feffffffffffffffff01 | its JSON would be longer than
          {'type':'array','items':'null'} | ffffffffffffffffff01 00 | its JSON would be longer than
          {'type':'map','values':'long'} | feffffffffffffffff01 | it ends before the last field
          {'type':'record','name':'R','fields':[{'name':'r','type':'R'}]} | 00 | more than 100 levels deep
          {'type':'record','name':'R','fields':[{'name':'r','type':'Missing'}]} | 00 | the schema is not valid Avro
          not json | 00 | the schema is not valid Avro
          """)
  void aRecordThatDoesNotFitIsRefusedWithTheReason(String schema, String payload, String reason)
      throws IOException {
    assertRefused(
        reason, decode(decoderOf(schema("foo-value", 1, schema)), "00 00000001" + payload));
  }

  @Test
  void hugeSchemasAreRefused() throws IOException {
    String doubling = "{'type':'record','name':'R0','fields':[]}";
    for (int i = 1; i <= 60; i++) {
      doubling =
          "{'type':'record','name':'R%d','fields':[{'name':'a','type':%s},{'name':'b','type':'R%d'}]}"
              .formatted(i, doubling, i - 1);
    }
    List<JsonNode> schemas = new ArrayList<>();
    schemas.add(schema("foo-value", 1, doubling));
    schemas.add(
        schema(
            "deep", 2, "{'type':'array','items':".repeat(50_000) + "'int'" + "}".repeat(50_000)));
    schemas.add(referencing(schema("cycle", 3, "['null','X']"), "cycle"));
    for (int i = 4; i < 500; i++) {
      schemas.add(referencing(schema("chain" + i, i, "'int'"), "chain" + (i - 1)));
    }
    RecordDecoder decoder = decoderOf(schemas.toArray(JsonNode[]::new));
    assertRefused("its JSON would be longer than", decode(decoder, "00 00000001"));
    assertRefused("the schema is not valid Avro", decode(decoder, "00 00000002 00"));
    assertRefused("the schema is not valid Avro", decode(decoder, "00 00000003 00"));
    assertRefused("references are more than 100 levels deep", decode(decoder, "00 000001f3 00"));
  }

  @Test
  void hugeProtobufMessagesAreRefused() throws IOException {
    RecordDecoder decoder =
        decoderOf(schema("foo-value", 1, "message M {}").put("schemaType", "PROTOBUF"));
    assertRefused("not a whole Protobuf message", decode(decoder, "00 00000001 00 0affffffff07"));
    assertRefused("message indexes are malformed", decode(decoder, "00 00000001 feffffff0f"));
    assertRefused("100 levels deep", decode(decoder, "00 00000001 00" + "0b".repeat(100_000)));
    ByteString nested = ByteString.EMPTY;
    for (int i = 0; i < 500; i++) {
      nested =
          UnknownFieldSet.newBuilder()
              .addField(1, UnknownFieldSet.Field.newBuilder().addLengthDelimited(nested).build())
              .build()
              .toByteString();
    }
    assertRefused(
        "100 levels deep",
        decode(decoder, "00 00000001 00" + HexFormat.of().formatHex(nested.toByteArray())));
    byte[] large = new byte[DecodingLimits.RECORD_BYTES + 1];
    large[4] = 1;
    assertRefused(
        "it is larger than", decoder.decode(Part.VALUE, "foo", Bytes.copyOf(large), List.of()));
  }

  @Test
  void aDamagedRecordGivesJsonOrBytesAndNeverAnException() throws IOException {
    Serialized.writeSchemas(logDir, Serialized.schemas());
    List<RecordDecoder> decoders =
        List.of(decoder(), decoder(Serialized.DESCRIPTORS, Serialized.FOLDER.resolve("schemas")));
    Random random = new Random(1);
    int decodedCount = 0;
    int rounds = Effort.of(300, 20_000);
    for (int round = 0; round < rounds; round++) {
      for (JsonNode record : Serialized.records()) {
        byte[] whole = Serialized.bytes(record.get("value"));
        byte[] data =
            Arrays.copyOf(
                whole, round % 4 == 0 ? 1 + random.nextInt(whole.length + 4) : whole.length);
        data[random.nextInt(data.length)] = (byte) random.nextInt();
        Optional<String> json = decode(decoders.get(round % 2), record, Part.VALUE, data).json();
        if (json.isPresent()) {
          decodedCount++;
          assertTrue(JsonOutput.compact(json.get()).isPresent(), json::get);
        }
      }
    }
    assertTrue(decodedCount > rounds);
  }

  @Test
  void aDamagedDescriptorSetIsRefusedOrUsed() throws IOException {
    Serialized.writeSchemas(logDir, Serialized.schemas());
    byte[] whole = Files.readAllBytes(Serialized.DESCRIPTORS);
    JsonNode payment = Serialized.records("payments").get(0);
    Random random = new Random(2);
    int refused = 0;
    int rounds = Effort.of(100, 5000);
    for (int round = 0; round < rounds; round++) {
      byte[] damaged = whole.clone();
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(20);
      RecordDecoder decoder;
      try {
        decoder = decoder(Files.write(files.resolve("set.desc"), damaged));
      } catch (IllegalArgumentException e) {
        assertTrue(e.getMessage().startsWith("--schemas "), e::toString);
        refused++;
        continue;
      }
      DecodedField decoded = decode(decoder, payment, Part.VALUE);
      assertTrue(decoded.json().isPresent() || decoded.note().isPresent());
    }
    assertTrue(refused > 0 && refused < rounds);
  }

  @Test
  void aDamagedReplicaOfTheSchemasIsReportedAndAnotherOneIsUsed() throws IOException {
    Path log =
        Serialized.writeSchemas(logDir.resolve("kafka1"), Serialized.schemas())
            .resolve("00000000000000000000.log");
    Files.write(log, Arrays.copyOf(Files.readAllBytes(log), 300));
    Serialized.writeSchemas(logDir.resolve("kafka2"), Serialized.schemas());
    assertDecodes(decoder(), Serialized.records("orders"), "json");
    assertEquals(
        List.of("some schemas may be missing: " + log + " has batches that cannot be read"),
        warnings);
  }
}
