package org.logdiff.cli.writer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A run of the writer in the test's process. */
record WriterRun(int status, String said) {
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
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    List<String> arguments =
        List.of(
            "", "", folder.resolve("journal").toString(), "0", "0", task, rows.toString(), "job");
    return new WriterRun(
        KeyWriter.run(arguments, leaders, new PrintStream(out, true, UTF_8)), out.toString(UTF_8));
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
