package org.logdiff.repair.gate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.logdiff.repair.gate.SavedTopic.assertSays;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.advice.repair.DisputedKey;
import org.logdiff.cli.row.Escaped;
import org.logdiff.format.Bytes;
import org.logdiff.samples.Effort;

/** Keys as Debezium writes them, and answers as a database or a spreadsheet exports them. */
class StructuredKeysTest {
  private static final String ENVELOPE =
      """
      {"schema":{"type":"struct","fields":[{"type":"int32","field":"order_id"},{"type":"string","field":"sku"},\
      {"type":"int32","name":"io.debezium.time.Date","field":"day"},\
      {"type":"int64","name":"io.debezium.time.MicroTimestamp","field":"at"},\
      {"type":"bytes","name":"org.apache.kafka.connect.data.Decimal","parameters":{"scale":"2"},"field":"price"}]},\
      "payload":{"order_id":%d,"sku":"S-%1$d","day":%d,"at":%d,"price":"BOI="}}\
      """;
  private static final List<String> HEAD = List.of("order_id", "sku", "day", "at", "price");
  private static final int KEPT = 7;
  private static final int DELETED = 8;
  private static final String BOTH_DECIDED = "It has 1 of the disputed keys, and lacks 1";
  @TempDir Path folder;
  private SavedTopic topic;

  @BeforeEach
  void start() throws IOException {
    topic = new SavedTopic(folder);
  }

  @AfterEach
  void stop() throws IOException {
    topic.close();
  }

  private void save(IntFunction<String> key) throws IOException {
    topic.save(
        IntStream.range(0, KEPT).mapToObj(key).toList(),
        List.of(key.apply(KEPT), key.apply(DELETED)));
  }

  private static String key(int id) {
    return ENVELOPE.formatted(id, LocalDate.of(2026, 2, 10 + id).toEpochDay(), 3_600_500_000L);
  }

  private static List<String> row(int id) {
    return List.of("" + id, "S-" + id, "2026-02-1" + id, "1970-01-01 01:00:00.5", "12.50");
  }

  private static String list(String head, IntFunction<String> line) {
    return IntStream.rangeClosed(0, KEPT)
        .mapToObj(line)
        .collect(Collectors.joining("\n", head + "\n", "\nEND\n"));
  }

  private static String csv() {
    return list(String.join(",", HEAD), id -> String.join(",", row(id)));
  }

  @Test
  void theOrderTheCaseAndTheFormatOfColumnsDoNotCount() throws IOException {
    save(StructuredKeysTest::key);
    for (int seed = 0; seed < 12; seed++) {
      Random random = new Random(seed);
      List<Integer> order = new ArrayList<>(List.of(0, 1, 2, 3, 4));
      Collections.shuffle(order, random);
      String between = List.of(",", ";", "\t", " | ").get(seed % 4);
      Function<List<String>, String> line =
          cells ->
              order.stream()
                  .map(cells::get)
                  .collect(Collectors.joining(between, "", between + "other"));
      String list = list(line.apply(HEAD), id -> line.apply(row(id)));
      for (String[] same :
          new String[][] {
            {"order_id", "OrderID"},
            {"12.50", "12.5"},
            {" 01:00:00.5", "T03:00:00.500+02"},
            {"02-17", "02-17 00:00:00"}
          }) {
        list = random.nextBoolean() ? list.replace(same[0], same[1]) : list;
      }
      assertSays(topic.answer(0, list), "against 7 live", BOTH_DECIDED);
    }
    assertSays(topic.answer(0, csv().replace("\n7,", "\n7.0,")), BOTH_DECIDED);
    assertSays(topic.answer(0, list("", StructuredKeysTest::key)), BOTH_DECIDED);
    assertSays(
        topic.answer(
            0,
            list(
                "",
                id ->
                    "{\"ORDER_ID\":%s,\"sku\":\"%s\",\"day\":\"%s\",\"at\":\"%s\",\"price\":%s,\"n\":1}"
                        .formatted(row(id).toArray()))),
        BOTH_DECIDED);
  }

  @Test
  void datesMayHaveALocalForm() throws IOException {
    save(StructuredKeysTest::key);
    for (String form :
        List.of(
            "$1.02.2026",
            "2/$1/2026 0:00",
            "$1/02/2026",
            "2026/2/$1",
            "$1-FEB-2026",
            "\"February $1, 2026\"")) {
      assertSays(topic.answer(0, csv().replaceAll("2026-02-(..)", form)), BOTH_DECIDED);
    }
    assertSays(
        topic.answer(1, csv().replaceAll("2026-02-(..)", "$1-FEB-26")),
        "Export them in this form: 2026-02-1");
  }

  @Test
  void theOrderOfDayAndMonthIsNotGuessed() throws IOException {
    IntUnaryOperator day = id -> id < KEPT ? id + 1 : 1;
    save(id -> "{\"day\":\"2026-0%d-0%d\"}".formatted(id + 1, day.applyAsInt(id)));
    assertSays(
        topic.answer(1, list("day", id -> day.applyAsInt(id) + "/" + (id + 1) + "/2026")),
        "field day cannot be matched");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 86_400, 86_400_000, 86_400_000_000L, 86_400_000_000_000L})
  void withoutASchemaANumberMayBeADate(long perDay) throws IOException {
    save(id -> "{\"id\":1,\"day\":%d}".formatted((20_500 + id) * perDay));
    assertSays(
        topic.answer(0, list("id,day", id -> "1," + LocalDate.ofEpochDay(20_500 + id))),
        BOTH_DECIDED);
    assertSays(
        topic.answer(1, list("id,day", id -> "1," + LocalDate.ofEpochDay(20_501 + id))),
        "lacks 1 of 7");
  }

  @Test
  void aTextOfSeveralLinesIsDoubtedOnlyIfItCanHideARow() throws IOException {
    save(id -> "{\"order\":%d,\"line\":%d}".formatted(id / 3, id % 3));
    String list = list("order,note,line", id -> id / 3 + ",\"Desk,\noak\"," + id % 3);
    assertSays(topic.answer(0, list), BOTH_DECIDED);
    assertSays(topic.answer(0, list.replace("END", "8 rows in set (0.01 sec)")), BOTH_DECIDED);
    assertSays(
        topic.answer(0, list.replace("END", "2,\"Desk,2\n9,oak\",9\nEND")),
        "It cannot decide 1 key");
  }

  @Test
  void aRowThatCannotBeReadNeverDeletesItsKey() throws IOException {
    save(StructuredKeysTest::key);
    String kept = String.join(",", row(KEPT));
    for (String damaged :
        List.of(
            kept.replace("2026-02-17", "17.02.2026"),
            kept.replace("7,S", "7E+00,S"),
            kept.replace("S-7", "s-7"),
            kept.replace("S-7", "<b>S-7</b>&nbsp;"),
            kept.replace("12.50", "12,50"),
            kept.replace("12.50", "####"),
            kept.replace("S-7", ""),
            "Desk," + kept,
            "7,S-7,2026-0")) {
      String said = topic.answer(0, csv().replace(kept, damaged));
      assertSays(damaged + said, "It cannot decide");
      assertFalse(topic.decided().containsKey(Escaped.of(key(KEPT).getBytes(UTF_8))), damaged);
    }
  }

  @Test
  void aKeyThatIsFinerThanAllControlsMayHaveBeenRounded() throws IOException {
    save(id -> id == KEPT ? key(id).replace("3600500000", "3600500001") : key(id));
    assertSays(topic.answer(0, csv()), "It cannot decide 1 key");
  }

  @Test
  void aKeyThatLooksLikeTheHeadIsNotDeleted() throws IOException {
    IntFunction<String> country = id -> id == KEPT ? "ID" : "C" + id;
    save(id -> "{\"id\":\"" + country.apply(id) + "\"}");
    assertSays(topic.answer(0, list("", country)), "It cannot decide 1 key");
  }

  @Test
  void aFieldThatCannotBeMatchedIsNamed() throws IOException {
    save(StructuredKeysTest::key);
    assertSays(topic.answer(1, csv().replace("sku", "article")), "key's field sku.");
    assertSays(
        topic.answer(1, csv().replace("2026-02-", "02/2026/")), "field day cannot be matched");
  }

  @Test
  void theFilesHaveAColumnForEachFieldAndAReleasedTableOpens() throws IOException {
    save(StructuredKeysTest::key);
    for (String file : List.of(topic.blankTable(), SavedTopic.changeFile(topic.answer(0, csv())))) {
      assertSays(
          file,
          ",key,key.order_id,key.sku,key.day,key.at,key.price,",
          "," + String.join(",", row(KEPT)) + ",");
      assertFalse(file.contains("schema"), file);
    }
    assertSays(
        topic.answer(
            0,
            "id,decision,key\n%s,keep,\"%s\"\n"
                .formatted(
                    DisputedKey.idOf("foo", 0, Bytes.ofUtf8(key(KEPT))),
                    key(KEPT).replace("\"", "\"\""))),
        "answers for 1 key");
  }

  @Test
  void anAvroKeyIsReadByConnectsNameForItsType() throws IOException {
    save(id -> "\0\0\0\0\1" + (char) (2 * id) + (char) (2 * id));
    assertDecidedWith(
        "1.avsc",
        """
        {"type":"record","name":"Key","fields":[{"name":"id","type":"int"},
        {"name":"day","type":{"type":"int","connect.name":"io.debezium.time.Date"}}]}\
        """,
        list("DAY,ID", id -> LocalDate.ofEpochDay(id) + "," + id));
  }

  @Test
  void aProtobufKeyHasItsDefaultValues() throws IOException {
    save(id -> "\0\0\0\0\1\0\10" + (char) (id + 1) + (id % 2 == 0 ? "\20\1" : ""));
    assertDecidedWith(
        "1.proto",
        "syntax = \"proto3\"; message Key { int32 id = 1; int32 line = 2; }",
        list("line,id", id -> (1 - id % 2) + "," + (id + 1)));
  }

  @Test
  void anAvroKeyHasUnionsDecimalsAndTimestamps() throws IOException {
    save(id -> "\0\0\0\0\1\2\2" + (char) (10 * id) + "\24");
    assertDecidedWith(
        "1.avsc",
        """
        {"type":"record","name":"Key","fields":[
        {"name":"price","type":["null",{"type":"bytes","logicalType":"decimal","precision":4,"scale":2}]},
        {"name":"at","type":{"type":"long","logicalType":"timestamp-millis"}}]}\
        """,
        list("At;Price", id -> "1970-01-01 01:00:00.01+01;0." + id));
  }

  @Test
  void aProtobufKeyHasLongsTimestampsAndDays() throws IOException {
    save(id -> "\0\0\0\0\1\0\10" + (char) (id + 1) + "\22\2\10\74\30\2");
    assertDecidedWith(
        "1.proto",
        """
        syntax = "proto3"; import "google/protobuf/timestamp.proto";
        message Key { int64 order_id = 1; google.protobuf.Timestamp at = 2; int32 day = 3; }\
        """,
        list("at,day,ORDER_ID", id -> "1970-01-01 00:01:00,1970-01-03," + (id + 1) + ".0"));
  }

  private void assertDecidedWith(String name, String schema, String list) throws IOException {
    assertSays(
        topic.decide(
            0,
            "--schemas=" + Files.writeString(folder.resolve(name), schema),
            "--answer=" + Files.writeString(folder.resolve("foo.txt"), list)),
        "against 7 live",
        BOTH_DECIDED);
  }

  @Test
  void aWorkbookHasNumbersDatesAndHiddenRows() throws IOException {
    save(id -> "{\"id\":200000%d0,\"day\":\"2026-02-1%1$d\"}".formatted(id));
    String text = "<c r=\"%s\" t=\"inlineStr\"><is><t>%s</t></is></c>";
    String rows =
        IntStream.rangeClosed(0, KEPT)
            .mapToObj(id ->
                "<row r=\"%d\"><c r=\"A%1$d\"><v>2.00000%dE7</v></c><c r=\"B%1$d\"><v>%d</v></c><c r=\"XFD%1$d\"/></row>"
                    .formatted(id + 2, id, 46063 + id))
            .collect(
                Collectors.joining(
                    "",
                    "<row r=\"1\">"
                        + text.formatted("A1", "id")
                        + text.formatted("B1", "day")
                        + "</row>",
                    "<row r=\"20\">" + text.formatted("A20", "END") + "</row>"));
    assertSays(topic.answer(0, "foo.xlsx", workbook(rows, 0)), BOTH_DECIDED);
    String since1904 =
        Pattern.compile("460\\d\\d")
            .matcher(rows)
            .replaceAll(day -> "" + (Integer.parseInt(day.group()) - 1462));
    assertSays(topic.answer(0, "foo.xlsx", workbook(since1904, 0, true)), BOTH_DECIDED);
    assertSays(
        topic.answer(1, "foo.xlsx", workbook(rows.replace("r=\"9\"", "r=\"9\" hidden=\"1\""), 0)),
        "1 hidden row",
        "exist today?");
  }

  @Test
  @Tag(Effort.SLOW)
  void aWorkbookHasALimit() throws IOException {
    save(Integer::toString);
    assertSays(topic.answer(1, "foo.xlsx", workbook("", 513)), "more than 512 MiB");
  }

  private static byte[] workbook(String rows, int paddingMib) throws IOException {
    return workbook(rows, paddingMib, false);
  }

  private static byte[] workbook(String rows, int paddingMib, boolean isOf1904) throws IOException {
    String relationships = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    Map<String, String> parts =
        Map.of(
            "[Content_Types].xml",
            "<Types><Override PartName=\"/xl/workbook.xml\" ContentType=\"application/vnd.openxmlformats-officedocument.spreadsheetml.sheet.main+xml\"/></Types>",
            "xl/workbook.xml",
            "<workbook xmlns:r=\"%s\"><workbookPr date1904=\"%s\"/><sheets><sheet name=\"keys\" sheetId=\"1\" r:id=\"one\"/></sheets></workbook>"
                .formatted(relationships, isOf1904),
            "xl/_rels/workbook.xml.rels",
            "<Relationships><Relationship Id=\"one\" Type=\"%s/worksheet\" Target=\"one.xml\"/></Relationships>"
                .formatted(relationships),
            "xl/one.xml",
            "<worksheet><sheetData>" + rows + "</sheetData></worksheet>");
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      zip.setLevel(1);
      for (Map.Entry<String, String> part : parts.entrySet()) {
        zip.putNextEntry(new ZipEntry(part.getKey()));
        zip.write(part.getValue().getBytes(UTF_8));
      }
      zip.putNextEntry(new ZipEntry("padding"));
      for (int i = 0; i < paddingMib; i++) {
        zip.write(new byte[1 << 20]);
      }
    }
    return bytes.toByteArray();
  }
}
