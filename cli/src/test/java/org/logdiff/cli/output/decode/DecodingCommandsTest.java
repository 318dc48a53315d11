package org.logdiff.cli.output.decode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.cli.PageSource;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.logdiff.cli.output.key.KeyDigest;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.format.Bytes;
import org.logdiff.samples.Effort;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decoding in the commands. Broker 2 has missed the tombstones of two Avro keys, one of which has
 * its schema's GUID in a header. Only broker 3 has the topic _schemas.
 */
@Tag(Effort.SLOW)
class DecodingCommandsTest {
  private static final List<JsonNode> ORDERS = Serialized.records("orders");
  private static final String KEY = ORDERS.get(0).at("/key/json").asString();
  private static final String VALUE = ORDERS.get(0).at("/value/json").asString();

  @TempDir static Path cluster;
  @TempDir Path results;

  @BeforeAll
  static void write() throws IOException {
    for (int node = 1; node <= 3; node++) {
      Path logDir = Files.createDirectories(cluster.resolve("kafka" + node));
      Files.writeString(
          logDir.resolve("meta.properties"), "version=1\ncluster.id=c\nnode.id=" + node + "\n");
      Serialized.write(
          logDir.resolve("orders-0"),
          Arrays.asList(
              node == 2 ? Serialized.record(ORDERS.get(0)) : null,
              node == 2 ? Serialized.record(ORDERS.get(1)) : null,
              Serialized.record(
                  "a", "{\"plain\": \"json\"}", header("trace", "t-1"), header("app", "a=b")),
              null,
              null,
              Serialized.record(
                  "b", "text", header("trace", "t-2"), new RecordHeader("app", null))));
    }
    Path third = cluster.resolve("kafka3");
    Serialized.writeSchemas(third, Serialized.schemas());
    for (String topic : List.of("everything", "payments")) {
      Serialized.write(
          third.resolve(topic + "-0"),
          Serialized.records(topic).stream().map(Serialized::record).toList());
    }
    byte[] cut = Arrays.copyOf(Serialized.bytes(ORDERS.get(0).get("value")), 9);
    Serialized.write(third.resolve("broken-0"), List.of(new SimpleRecord(1, null, cut)));
  }

  private static RecordHeader header(String name, String value) {
    return new RecordHeader(name, value.getBytes(UTF_8));
  }

  private static TestConsole run(int status, Object... arguments) {
    TestConsole test = TestConsole.pipe();
    String[] words = Stream.of(arguments).map(Object::toString).toArray(String[]::new);
    assertEquals(status, Program.run(test.console, words), test::err);
    return test;
  }

  private static String out(int status, Object... arguments) {
    return run(status, arguments).out();
  }

  private static void assertHas(String text, String... parts) {
    for (String part : parts) {
      assertTrue(text.contains(part), () -> part + " is not in " + text);
    }
  }

  private static long count(String text, String part) {
    return text.lines().filter(line -> line.contains(part)).count();
  }

  private static String offsets(Object... options) {
    return out(
            0,
            Stream.concat(
                    Stream.of(
                        "inspect",
                        cluster.resolve("kafka2/orders-0"),
                        "--schemas",
                        cluster.resolve("kafka3"),
                        "-f",
                        "%o "),
                    Stream.of(options))
                .toArray())
        .strip();
  }

  @Test
  void inspectShowsJsonWithTheSchemasOfAnyGivenBroker() {
    String table = out(0, "inspect", cluster, "-p", "orders-0", "-k", "--show-values");
    assertEquals(2, count(table, KEY + "  " + VALUE), table);
    assertHas(table, "  {\"plain\": \"json\"}", "\"text\"");
    assertEquals(2, count(out(0, "inspect", cluster + "/kafka*", "--offsets", "0..1", "-k"), KEY));
    assertHas(
        out(0, "inspect", cluster, "-p", "orders-0", "-k", "--long"), KEY + " (Avro, schema id 3)");
    assertFalse(
        out(0, "inspect", cluster, "-p", "orders-0", "-k", "--decode", "none").contains("region"));
  }

  @Test
  void theSchemasAreFoundBesideAPartitionOrASegment() {
    for (String place : List.of("everything-0", "everything-0/00000000000000000000.log")) {
      String table = out(0, "inspect", cluster.resolve("kafka3").resolve(place), "--show-values");
      assertEquals(2, count(table, "\"shop.Refunded\""), table);
      assertFalse(table.contains("\u001b"));
    }
  }

  @Test
  void aRecordThatCannotBeDecodedIsShownAsBytesWithTheReason() {
    assertHas(
        out(0, "inspect", cluster.resolve("kafka3/broken-0"), "--show-values"),
        "\"\\x00\\x00\\x00\\x00\\x04",
        "(not decoded: with schema id 4 of the subject orders-value, a field claims 12 bytes, but the record has 3 left)");
    TestConsole alone = run(0, "inspect", cluster.resolve("kafka2/orders-0"), "--show-values");
    assertHas(alone.out(), "(not decoded: schema id 4 is unknown)");
    assertEquals(1, count(alone.err(), "--schemas PATH"), alone::err);
  }

  @Test
  void schemasThatCannotBeUsedAreRefused() throws IOException {
    Path text = Files.writeString(results.resolve("notes.txt"), "no schema");
    List<List<Object>> cases =
        List.of(
            List.of(results.resolve("absent"), "there is no"),
            List.of(text, "neither a schema"),
            List.of(results, "no schema that can be used"),
            List.of(cluster.resolve("kafka3/payments-0"), "no record in it is a schema"),
            List.of(
                Files.writeString(results.resolve("a.proto"), "message {"), "not valid Protobuf"));
    for (List<Object> each : cases) {
      assertHas(
          run(2, "inspect", cluster, "--schemas", each.get(0)).err(),
          "--schemas",
          each.get(1).toString());
    }
  }

  @Test
  void searchesMatchTheDecodedText() {
    assertEquals("0 1", offsets("--grep", "\"total\":12\\.50"));
    assertEquals("2", offsets("--grep", "\"plain\": "));
    assertEquals("0 1", offsets("--key", "{\"region\": \"eu\", \"id\": 17}"));
    assertEquals("0 1", offsets("--key", "/\"id\":17\\b/"));
    assertEquals("", offsets("--key", "17"));
    assertEquals("0", offsets("--key", "0x" + ORDERS.get(0).at("/key/hex").asString()));
    assertEquals(2, count(out(0, "key", "order-17", cluster, "-k"), "key \"order-17\" ("));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {'shop_id':17,'sku':'a'} | 0
          {'sku':'a', 'shop_id':17} | 0
          {'sku':'a','shopId':'17','region':'EU','tags':[]} | 0
          {'1':17,'2':'a'} | 0
          {'sku':'a','shop_id':17,'region':'US'} | 1
          {'sku':'a','shop_id':17,'colour':''} | ``
          {'sku':'a'} | ``
          {'b':[1,{'d':2.0,'c':null}],'a':'x'} | 2 3
          {'b':[{'d':2,'c':null},1],'a':'x'} | ``
          {'a':'x'} | ``
          {'n':7,'s':'x'} | 4
          {'s':{'string':'x'},'n':7} | 4
          {'n':'7','s':'x'} | ``
          """)
  void aKeyIsFoundByItsJsonInEveryUsualForm(String typed, String offsets) throws IOException {
    String proto =
        """
        syntax = "proto3";
        message Key { int64 shop_id = 1; string sku = 2; Region region = 3; repeated string tags = 4; }
        enum Region { EU = 0; US = 1; }
        """;
    Path schemas = Files.createDirectory(results.resolve("schemas"));
    Files.writeString(schemas.resolve("1.proto"), proto);
    Files.writeString(
        schemas.resolve("2.avsc"),
        """
        {"type":"record","name":"K","fields":[{"name":"s","type":["null","string"]},{"name":"n","type":"int"}]}
        """);
    Path partition =
        Serialized.write(
            results.resolve("keys-0"),
            List.of(
                withKey("000000000100" + "0811120161"),
                withKey("000000000100" + "08111201611801"),
                Serialized.record("{\"a\": \"x\", \"b\": [1, {\"c\": null, \"d\": 2}]}", ""),
                Serialized.record("{\"b\":[1,{\"d\":2,\"c\":null}],\"a\":\"x\"}", ""),
                withKey("0000000002" + "0202780e")));
    assertEquals(
        offsets,
        out(
                0,
                "inspect",
                partition,
                "--schemas",
                schemas,
                "-f",
                "%o ",
                "--key",
                typed.replace('\'', '"'))
            .strip());
  }

  private static SimpleRecord withKey(String hex) {
    return new SimpleRecord(1, HexFormat.of().parseHex(hex), new byte[0]);
  }

  @Test
  void noRecordIsNotClaimedOfKeysThatCouldNotBeDecoded() throws IOException {
    String withoutSchemas = out(3, "key", KEY, cluster.resolve("kafka2"), "-t", "orders");
    assertHas(
        withoutSchemas.replaceAll("\\s+", " "),
        "No record with this key",
        "some keys of orders could not be decoded for certain (schema id 3 is unknown");
    assertFalse(out(3, "key", "{\"id\":1}", cluster, "-t", "orders").contains("decoded"));
    Path bare = Serialized.write(results.resolve("bare-0"), List.of(withKey("0a0161")));
    assertHas(out(3, "key", "{\"sku\":\"a\"}", bare), "binary");
    assertFalse(out(0, "key", "a", bare).contains("binary"));
  }

  @Test
  void schemasThatWereNotUsedAreReported() {
    Path orders = cluster.resolve("kafka2/orders-0");
    String unused = "--schemas was not used: ";
    assertHas(run(0, "inspect", orders, "--schemas", cluster).err(), unused, "--show-keys");
    assertHas(
        run(0, "inspect", orders, "--decode", "none", "--schemas", cluster).err(),
        unused,
        "--decode");
    assertHas(
        run(0, "inspect", orders, "-k", "--schemas", Serialized.DESCRIPTORS).err(),
        unused + "no key or value");
    assertEquals("", run(0, "inspect", orders, "-k", "--schemas", cluster).err());
  }

  @Test
  void headersSelectRecords() {
    assertEquals("2 5", offsets("--header", "trace"));
    assertEquals("5", offsets("--header", "trace=t-2"));
    assertEquals("", offsets("--header", "trace=t-"));
    assertEquals("2", offsets("--header", "app=a=b"));
    assertEquals("", offsets("--header", "app="));
    assertEquals("5", offsets("--header", "trace=0x742d32", "--header", "app"));
    assertEquals("5", offsets("--header", "trace=/^t-/", "--tail", "1"));
    assertEquals(
        1,
        count(
            out(0, "inspect", cluster.resolve("kafka2"), "--header", "trace=t-1", "--batches"),
            "none"));
    assertHas(run(2, "inspect", cluster, "--header", "=x").err(), "names no header");
  }

  @Test
  void aFormatPrintsTheBytesUnlessDecodingIsAskedFor() {
    Path payments = cluster.resolve("kafka3/payments-0");
    assertFalse(out(0, "inspect", payments, "-f", "%k\\n").contains("{"));
    assertEquals(
        "{\"id\":\"pay-1\"}\n".repeat(4),
        out(0, "inspect", payments, "-f", "%k\\n", "--decode", "schema"));
    assertEquals(
        "{\"id\":\"pay-1\"}\n".repeat(4),
        out(0, "export", payments, "-f", "%k\\n", "--decode", "--schemas", Serialized.DESCRIPTORS));
    assertHas(
        out(0, "inspect", payments, "--offsets", "3", "--decode", "protobuf"),
        "{\"1\":\"broken\",\"2\":1}");
  }

  @Test
  void inspectsJsonHasTheDecodedValueBesideTheBytes() throws IOException {
    for (String offsets :
        List.of("--records", "--offsets=0..")) { // whole batches, and single records
      List<JsonNode> values = new ArrayList<>();
      for (String line :
          out(0, "inspect", cluster, "-p", "orders-0", offsets, "--show-values", "-j", "-")
              .split("\n")) {
        JsonNode item = Serialized.MAPPER.readTree(line);
        assertFalse(item.path("key").has("decoded"));
        if (item.path("value").has("decoded")) {
          values.add(item.get("value"));
        }
      }
      assertEquals(2, values.size());
      assertEquals(Serialized.MAPPER.readTree(VALUE), values.get(1).get("decoded"));
      assertArrayEquals(
          Serialized.bytes(ORDERS.get(0).get("value")),
          Base64.getDecoder().decode(values.get(0).get("base64").asString()));
    }
  }

  @Test
  void keyShowsTheHistoryDecoded() {
    String history = out(1, "key", KEY, cluster, "-t", "orders", "-k", "--show-values");
    assertHas(
        history, KEY + " (9 bytes, Avro, schema id 3)", KEY + " (4 bytes, Avro, schema GUID ");
    assertEquals(2, count(history, VALUE));
  }

  @Test
  void findingsAndThePageShowTheLostKeysDecoded() throws IOException {
    Path page = results.resolve("page.html");
    String text =
        out(1, cluster, "-p", "orders-0", "-k", "--show-values", "--verbose", "--report", page);
    assertHas(
        text,
        "Key: " + KEY + " (9 bytes, Avro, schema id 3)",
        "Key: " + KEY + " (4 bytes, Avro, schema GUID ");
    String html = PageSource.read(page).replace("&quot;", "\"");
    assertHas(
        html,
        "Key: " + KEY + " (9 bytes",
        "Key: " + KEY + " (4 bytes",
        VALUE.replace("<b>", "&lt;b&gt;"));
    assertFalse(html.contains("<b>"));
  }

  @Test
  void theShellDecodesWithTheSchemasOfAnotherBroker() {
    String start = "cd kafka2/orders-0; ";
    for (String commands :
        List.of(
            "goto 1",
            "find value DE",
            "find key /eu/",
            "find header __key_schema_id",
            "inspect --offsets 0",
            "key /eu/")) {
      int status = commands.startsWith("key ") ? 1 : 0;
      assertHas(
          out(status, "shell", cluster, "-k", "--show-values", "-c", start + commands), KEY, VALUE);
      String hidden = out(status, "shell", cluster, "-c", start + commands);
      assertFalse(hidden.contains("region") || hidden.contains("customer"), hidden);
    }
    assertHas(out(0, "shell", cluster, "-k", "-c", start + "goto 0; around"), "{\"region\"");
    assertHas(out(0, "shell", cluster, "-k", "-c", "findings; finding 1"), KEY);
    assertHas(out(0, "shell", cluster, "-c", start + "inspect --offsets 0..1 -f %o\\n"), "0\n1\n");
    assertHas(
        out(0, "shell", cluster, "-c", start + "inspect --offsets 0..1 -f \"%o\\n\""), "0\n1\n");
  }

  @Test
  void oneKeyIsDecodedByItsHashButNotInARedactedReport() throws IOException {
    Bytes key = Bytes.copyOf(Serialized.bytes(ORDERS.get(0).get("key")));
    // Once in its row, and once in its proof.
    assertEquals(
        2,
        count(out(1, cluster, "-p", "orders-0", "--verbose", "--reveal", KeyDigest.of(key)), KEY));
    Path secret = Files.writeString(results.resolve("secret"), "sixteen bytes or more");
    String hash = Salt.PREFIX + Salt.read(secret, any -> {}).digest(key.toArray());
    String redacted =
        out(1, cluster, "-p", "orders-0", "--verbose", "--redact", secret, "--reveal", hash);
    assertHas(redacted, "Key: \"\\x00");
    assertFalse(redacted.contains("region"));
  }

  @Test
  void riskAndUsageDecodeTheKeysThatTheyName() throws IOException {
    SimpleRecord value = Serialized.record(ORDERS.get(0));
    SimpleRecord tombstone = new SimpleRecord(value.timestamp(), value.key(), null);
    for (int node = 1; node <= 2; node++) {
      Path logDir = Files.createDirectories(results.resolve("kafka" + node));
      Files.copy(
          cluster.resolve("kafka" + node + "/meta.properties"), logDir.resolve("meta.properties"));
      Serialized.write(
          logDir.resolve("orders-0"),
          node == 1 ? List.of(value, value, tombstone) : List.of(value));
    }
    List<Object> options =
        List.of("-k", "--verbose", "--config", "cleanup.policy=compact", "--schemas", cluster);
    for (List<Object> command :
        List.<List<Object>>of(
            List.of("risk", results), List.of("usage", results.resolve("kafka1"), "--deep"))) {
      TestConsole test = TestConsole.pipe();
      Program.run(
          test.console,
          Stream.concat(command.stream(), options.stream())
              .map(Object::toString)
              .toArray(String[]::new));
      assertHas(test.out() + test.err(), KEY + " (9 bytes, Avro");
    }
  }

  @Test
  void nothingDecodedAppearsUnlessItIsAskedFor() throws IOException {
    Path page = results.resolve("page.html");
    for (String shown : List.of("--color=never", "--show-keys", "--show-values")) {
      String all =
          out(1, cluster, "-p", "orders-0", "--verbose", "--report", page, shown)
              + PageSource.read(page)
              + out(1, "key", "/\"eu\"/", cluster, "-t", "orders", shown)
              + out(0, "inspect", cluster, "-p", "orders-0", "--grep", "DE", shown)
              + out(0, "inspect", cluster, "-p", "orders-0", "--long", shown)
              + out(0, "inspect", cluster, "-p", "orders-0", "-j", "-", shown);
      assertEquals(shown.equals("--show-keys"), all.contains("region"), shown);
      assertEquals(shown.equals("--show-values"), all.contains("country"), shown);
    }
  }

  @Test
  void documentsHaveDecodedKeysBesideTheBytesAndScriptsOnlyTheBytes() throws IOException {
    Path json = results.resolve("json");
    Path script = results.resolve("script");
    String keys =
        out(
            1,
            cluster,
            "-p",
            "orders-0",
            "-k",
            "--show-values",
            "--keys",
            "-",
            "--json",
            json,
            "--remedy-script",
            script);
    assertHas(keys, "0x" + ORDERS.get(0).at("/key/hex").asString());
    String bytes = keys + Files.readString(script);
    assertFalse(bytes.contains("region"), bytes);
    for (String document :
        List.of(
            Files.readString(json),
            out(1, "key", "/eu/", cluster, "-k", "--show-values", "-j", "-"))) {
      assertTrue(
          document.matches("(?s).*\"(base64|text)\" : [^\n]*\\s+\"json\" : \\{[^\n]*\"region\".*"),
          document);
      assertFalse(document.contains("country"), document);
    }
    run(0, "verify-evidence", json, cluster);
    Files.writeString(json, Files.readString(json).replace("\"region\":\"eu", "\"region\":\"us"));
    run(1, "verify-evidence", json, cluster);
  }

  @Test
  void exportDecodesOnRequestAndKeepsTheBytes() throws IOException {
    Path orders = cluster.resolve("kafka2/orders-0");
    Path schemas = cluster.resolve("kafka3");
    List<String> stored = out(0, "export", orders).lines().toList();
    List<String> decoded =
        out(0, "export", orders, "--schemas", schemas, "--decode").lines().toList();
    assertEquals(4, decoded.size());
    for (int i = 0; i < decoded.size(); i++) {
      ObjectNode line = (ObjectNode) Serialized.MAPPER.readTree(decoded.get(i));
      assertEquals(i < 2 ? Serialized.MAPPER.readTree(KEY) : null, line.remove("decodedKey"));
      JsonNode value = line.remove("decodedValue");
      assertEquals(
          i == 3 ? null : Serialized.MAPPER.readTree(i < 2 ? VALUE : "{\"plain\":\"json\"}"),
          value);
      assertEquals(Serialized.MAPPER.readTree(stored.get(i)), line);
    }
    assertFalse(out(0, "export", schemas.resolve("everything-0")).contains("decoded"));
    assertEquals(
        "0 1 ",
        out(0, "export", orders, "--schemas", schemas, "--decode", "--key", KEY, "-f", "%o "));
    assertHas(
        out(0, "export", schemas.resolve("broken-0"), "--decode"),
        "\"decodedValueNote\":\"not decoded: ");
    assertHas(run(2, "export", orders, "--decode", "--as", "kcat").err(), "leave out --decode");
  }
}
