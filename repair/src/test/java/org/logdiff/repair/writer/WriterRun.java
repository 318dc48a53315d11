package org.logdiff.repair.writer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.logdiff.cli.row.Message;
import org.logdiff.cli.row.Row;

/** A run of the writer. Its status is 1 after a failure, and 3 if keys wait for a transaction. */
record WriterRun(int status, String said, Map<String, Long> expiredOffsets) {
  static WriterRun of(Leaders leaders, Path folder, String task, List<Row> rows)
      throws IOException {
    return of(
        leaders,
        folder,
        task,
        Files.write(folder.resolve("rows"), rows.stream().map(Row::line).toList()));
  }

  /** It never waits for a transaction. */
  static WriterRun of(Leaders leaders, Path folder, String task, Path rows) {
    StringBuilder said = new StringBuilder();
    KeyWriter writer =
        new KeyWriter(
            leaders,
            folder.resolve("journal"),
            Duration.ZERO,
            Duration.ZERO,
            line -> said.append(line).append('\n'),
            _ -> {});
    try {
      boolean writes = task.equals("write");
      KeyWriter.Outcome outcome = writes ? writer.write(rows, "job") : writer.dryRun(rows, "job");
      return new WriterRun(
          writes && outcome.openKeys() > 0 ? 3 : 0, said.toString(), outcome.expiredOffsets());
    } catch (IOException | KafkaException e) {
      return new WriterRun(1, said + e.toString(), Map.of());
    }
  }

  static Row row(String topic, long sinceOffset, String key, String value) {
    return new Row(
        topic,
        0,
        sinceOffset,
        new Message(key, value == null ? null : value.getBytes(UTF_8), List.of(), 1000));
  }

  void ends(int expected, String... texts) {
    assertEquals(expected, status, said);
    for (String text : texts) {
      assertTrue(said.contains(text), text + " is not in:\n" + said);
    }
  }
}
