package org.logdiff.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Effort;

/** The heap that docs/reference/export.md promises. */
@Tag(Effort.LONG)
class LargeRecordExportTest {
  private static final int VALUE_BYTES = 60_000_000;

  @TempDir Path temporary;

  /** A binary value, a slightly larger text that is not ASCII, and compressed quotation marks. */
  @Test
  void aRecordOfAQuarterOfTheHeapIsExportedAsJson() throws Exception {
    Path replica = Files.createDirectories(temporary.resolve("data/large-0"));
    try (OutputStream log = Files.newOutputStream(replica.resolve("0".repeat(20) + ".log"))) {
      write(log, 0, Compression.NONE, filled((byte) 0xff));
      write(log, 1, Compression.NONE, ("\u00e4" + "a".repeat(VALUE_BYTES)).getBytes(UTF_8));
      write(log, 2, Compression.zstd().build(), filled((byte) '"'));
    }
    Path said = temporary.resolve("said");
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:+UseG1GC",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName(),
                "export",
                replica.toString(),
                "--threads",
                "4")
            .redirectError(said.toFile())
            .start();
    long exportedBytes = process.getInputStream().transferTo(OutputStream.nullOutputStream());
    assertEquals(0, process.waitFor(), Files.readString(said));
    String frame =
        "{'topic':'large','partition':0,'offset':0,'timestamp':1,'timestampType':'CreateTime',"
            + "'key':null,'value':'','headers':[{'key':'h','value':null}]}\n";
    assertEquals(
        3L * frame.length() + "{'base64':}".length() + VALUE_BYTES / 3L * 4 + 6 + 3L * VALUE_BYTES,
        exportedBytes);
  }

  private static byte[] filled(byte with) {
    byte[] value = new byte[VALUE_BYTES];
    Arrays.fill(value, with);
    return value;
  }

  private static void write(OutputStream log, long offset, Compression codec, byte[] value)
      throws IOException {
    Header[] headers = {new RecordHeader("h", null)};
    log.write(
        Utils.toArray(
            MemoryRecords.withRecords(offset, codec, new SimpleRecord(1, null, value, headers))
                .buffer()));
  }
}
