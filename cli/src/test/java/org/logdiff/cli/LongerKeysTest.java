package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code key} says of a text that is only a part of some keys. */
class LongerKeysTest {
  @ParameterizedTest
  @CsvSource({
    "s3-value, No record has exactly this key, true",
    "s3, No record has exactly this key, true",
    "s3-val, No record with this key, false"
  })
  void wholeWordsOfAKeyArePointedOut(
      String typed, String summary, boolean isContained, @TempDir Path folder) throws IOException {
    byte[] key =
        "{\"keytype\":\"SCHEMA\",\"subject\":\"s3-value\",\"version\":1}"
            .getBytes(StandardCharsets.UTF_8);
    RemovedOffsetTest.write(folder.resolve("_schemas-0"), 0, List.of(new SimpleRecord(key, null)));
    TestConsole test = TestConsole.pipe();

    Program.run(test.console, "key", typed, folder.toString(), "-t", "_schemas");

    OldCluster.assertSays(test.out(), summary);
    assertEquals(isContained, test.out().contains("/TEXT/"), test::out);
  }
}
