package org.logdiff.cli.output.decode;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.Main;
import org.logdiff.samples.Effort;
import tools.jackson.databind.JsonNode;

/** What only a JVM of its own shows: the classes that it loads, its heap, and archives. */
@Timeout(600)
@Tag(Effort.SLOW)
class DecodingProcessIT {
  private static final String AVRO = " org.apache.avro.";
  private static final String PROTOBUF = " com.google.protobuf.";

  @TempDir Path logDir;

  private static String run(int status, String jvmOption, Object... arguments) throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                jvmOption,
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
    Stream.of(arguments).map(Object::toString).forEach(command::add);
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(status, process.waitFor(), output);
    return output;
  }

  @Test
  void theLibrariesAreLoadedOnlyForARecordThatNeedsThem() throws Exception {
    String comparison =
        run(1, "-verbose:class", "samples/captured/lost-tombstone", "--show-keys", "--verbose");
    assertFalse(comparison.contains(AVRO) || comparison.contains(PROTOBUF));

    Serialized.writeSchemas(logDir, Serialized.schemas());
    Path orders =
        Serialized.write(
            logDir.resolve("orders-0"),
            List.of(Serialized.record(Serialized.records("orders").get(0))));
    String avro = run(0, "-verbose:class", "inspect", orders, "--show-values");
    assertTrue(avro.contains(AVRO));
    assertFalse(avro.contains(PROTOBUF) || avro.contains(" kotlin."));
  }

  @Test
  void schemasAreFoundInAnArchiveAndTheHashesOfASlimCopyAreNotDecoded(@TempDir Path archives)
      throws Exception {
    JsonNode order = Serialized.records("orders").get(0);
    Files.writeString(logDir.resolve("meta.properties"), "version=1\ncluster.id=c\nnode.id=1\n");
    Serialized.writeSchemas(logDir, Serialized.schemas());
    Serialized.write(logDir.resolve("orders-0"), List.of(Serialized.record(order)));
    Path zip = archives.resolve("kafka1.zip");
    try (ZipOutputStream archive = new ZipOutputStream(Files.newOutputStream(zip));
        Stream<Path> files = Files.walk(logDir)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        archive.putNextEntry(new ZipEntry("kafka1/" + logDir.relativize(file)));
        Files.copy(file, archive);
      }
    }
    String key = order.at("/key/json").asString();
    assertTrue(run(0, "-Xmx128m", "inspect", zip, "-p", "orders-0", "-k", "-j", "-").contains(key));

    Path slim = archives.resolve("slim.tar.zst");
    run(0, "-Xmx128m", "collect", logDir, "-p", "orders-0", "--to", slim);
    String table =
        run(
            0,
            "-Xmx128m",
            "inspect",
            slim,
            "-p",
            "orders-0",
            "-k",
            "--show-values",
            "--schemas",
            zip);
    assertTrue(table.contains(key), table);
    assertFalse(table.contains("schema id"), table);
  }

  /** The records are just below the limit, and have as many fields or items as fit into them. */
  @Test
  void theCostliestRecordsFitASmallHeap() throws Exception {
    int limitBytes = 240_000;
    ByteArrayOutputStream distinctFields = new ByteArrayOutputStream();
    for (int tag = 1 << 14; distinctFields.size() < limitBytes; tag += 8) {
      distinctFields.write(
          new byte[] {(byte) (tag | 0x80), (byte) (tag >> 7 | 0x80), (byte) (tag >> 14), 0});
    }
    Serialized.writeSchemas(
        logDir,
        List.of(
            Serialized.MAPPER.readTree(
                "{\"id\":1,\"schemaType\":\"PROTOBUF\",\"schema\":\"message M {}\"}"),
            Serialized.MAPPER
                .createObjectNode()
                .put("id", 2)
                .put("schema", "{\"type\":\"array\",\"items\":\"null\"}")));
    Path partition =
        Serialized.write(
            logDir.resolve("foo-0"),
            Stream.of(
                    "000000000100" + HexFormat.of().formatHex(distinctFields.toByteArray()),
                    "000000000100" + "0b08000c".repeat(limitBytes / 4),
                    "0000000002" + "feffffff0f".repeat(limitBytes / 5),
                    "0000000002" + "00".repeat(2 * limitBytes))
                .map(hex -> new SimpleRecord(1, null, HexFormat.of().parseHex(hex)))
                .toList());
    String table = run(0, "-Xmx64m", "inspect", partition, "--show-values");
    for (String part :
        List.of(
            "{\"2048\":0,", "{\"1\":[{\"1\":0},", "JSON would be longer", "it is larger than")) {
      assertTrue(table.contains(part), table);
    }
  }
}
