package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.input.logs.TextLogFiles;

class SparseArchiveTest {
  /** GNU tar has stored the preallocated indexes of these running brokers as sparse entries. */
  @Test
  void anArchiveWithSparseFilesIsNotTakenForTruncated() {
    TestConsole test = TestConsole.pipe();
    assertEquals(0, Program.run(test.console, "samples/corpus/healthy.tar.gz"), test::err);
  }

  @Test
  void textLogsAreLookedForBeyondSparseFiles() throws IOException {
    List<String> complaints = new ArrayList<>();
    TextLogFiles.read(List.of(Path.of("samples/corpus/healthy.tar.gz")), false, complaints::add);
    assertFalse(complaints.toString().contains("not read to its end"), complaints::toString);
  }

  @Test
  void aTruncatedArchiveOfTextLogsIsNamed(@TempDir Path folder) throws IOException {
    byte[] whole = Files.readAllBytes(Path.of("samples/corpus/healthy.tar.gz"));
    Path cut = Files.write(folder.resolve("cut.tar.gz"), Arrays.copyOf(whole, whole.length / 2));
    List<String> complaints = new ArrayList<>();
    TextLogFiles.read(List.of(cut), false, complaints::add);
    assertTrue(
        complaints.get(0).startsWith("--broker-logs cut.tar.gz was not read to its end"),
        complaints::toString);
  }
}
