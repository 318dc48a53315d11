package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.cli.WholeOutageTest.run;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.cli.WholeOutageTest.Printed;

/** One bit of a record differs on one broker, in a batch with a valid checksum. */
class AlteredRecordTest {
  private static final int CRC_POSITION = 17;
  private static final int CHECKED_FROM = CRC_POSITION + Integer.BYTES;

  @TempDir Path folder;
  private EditedCluster edited;

  @ParameterizedTest
  @CsvSource({"1", "2", "3"})
  void theBrokerThatDiffersIsNamed(int node) throws IOException {
    String key = flip(node, Record::value);
    Printed printed = run(cluster(), "-p", "foo-0");
    printed.assertIs(
        1,
        "agree, and broker " + node,
        "in one value",
        "share are equal",
        "valid checksum",
        "probably that of broker " + node);
    assertFalse(
        printed.text().contains("loses data") || printed.text().contains("diverge"),
        printed.text());
    run("key", key, cluster(), "-p", "foo-0")
        .assertIs(1, "one value at offset", "another value at offset", " other value at ");
    Printed ofOther = run("key", key, cluster(), "-p", "foo-1");
    ofOther.assertIs(0, "the replicas of foo-0 differ");
    assertTrue(
        ofOther.text().matches("(?s)Consumers get the value at offset \\d+ of foo-1.*"),
        ofOther.text());
  }

  @Test
  void ofTwoReplicasNeitherIsBlamed() throws IOException {
    flip(1, Record::value);
    Printed printed = run(edited.broker(1), edited.broker(2), "-p", "foo-0");
    printed.assertIs(1, "differ in one value");
    assertFalse(printed.text().contains("probably"), printed.text());
  }

  @Test
  void anAlteredKeyEndsTheComparison() throws IOException {
    flip(1, Record::key);
    run(cluster(), "-p", "foo-0")
        .assertIs(1, "diverge", "agree, and broker 1", "Only the record's key differs");
  }

  private Path cluster() {
    return folder.resolve("cluster");
  }

  /** Changes the last record of foo-0 that has a value, and returns its key. */
  private String flip(int node, Function<Record, ByteBuffer> field) throws IOException {
    edited = new EditedCluster(cluster());
    Path log = edited.inSync(0).broker(node).resolve("foo-0/00000000000000000036.log");
    byte[] bytes = Files.readAllBytes(log);
    int position = 0;
    int end = 0;
    int next = 0;
    Record last = null;
    for (RecordBatch batch : MemoryRecords.readableRecords(ByteBuffer.wrap(bytes)).batches()) {
      for (Record record : batch) {
        if (record.hasKey() && record.hasValue()) {
          last = record;
          position = next;
          end = next + batch.sizeInBytes();
        }
      }
      next += batch.sizeInBytes();
    }
    ByteBuffer changed = field.apply(last);
    changed.put(0, (byte) (changed.get(0) ^ 4));
    CRC32C crc = new CRC32C();
    crc.update(bytes, position + CHECKED_FROM, end - position - CHECKED_FROM);
    ByteBuffer.wrap(bytes).putInt(position + CRC_POSITION, (int) crc.getValue());
    Files.write(log, bytes);
    return Utils.utf8(last.key());
  }
}
