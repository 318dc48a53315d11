package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class SparseArchiveTest {
  /** GNU tar has stored the preallocated indexes of these running brokers as sparse entries. */
  @Test
  void anArchiveWithSparseFilesIsNotTakenForTruncated() {
    TestConsole test = TestConsole.pipe();
    assertEquals(0, Program.run(test.console, "samples/corpus/healthy.tar.gz"), test::err);
  }
}
