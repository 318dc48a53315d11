package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.samples.Effort;
import org.logdiff.samples.generate.GenerateReplicas;

@Isolated("counts what the whole program reads")
class BytesReadTest {
  /** Led by the indexes, however large the log is. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "goto 60000",
        "goto end",
        "goto 60000; next; prev",
        "goto 60000; around",
        "goto -10; prev 50; next 5",
        "goto 60000; find value .; find value . --back",
        "goto 60000; show batch",
        "goto 60000; hex",
        "cd kafka1; prev; prev",
        "cd kafka2; find tombstone; find tombstone; find tombstone --back; find key /./"
      })
  @Tag(Effort.SLOW)
  void littleIsReadToShowAPlace(String commands, @TempDir Path large) throws IOException {
    GenerateReplicas.generate(
        GenerateReplicas.options(
            large.toString(),
            "--replicas",
            "2",
            "--records",
            "80000",
            "--tombstone-every",
            "100",
            "--segment-bytes",
            "8000000"));
    long size;
    try (Stream<Path> all = Files.walk(large)) {
      size = all.mapToLong(file -> file.toFile().length()).sum();
    }
    long before = ReadOnlyFile.totalBytesRead();
    Sessions.Result result = Sessions.run(large, 2, "cd foo-0; " + commands);
    long read = ReadOnlyFile.totalBytesRead() - before;
    assertEquals(0, result.status(), result.err());
    assertTrue(read < size / 3, read + " of " + size + " bytes read");
  }
}
