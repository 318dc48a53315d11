package org.logdiff.analysis.truth;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.logdiff.samples.Corpus;

/** Runs a test on each capture of the {@link Corpus} that has a {@code truth.json}. */
final class CorpusCases {
  private CorpusCases() {}

  interface CaseTest {
    void test(CapturedCase captured) throws Exception;
  }

  static List<DynamicTest> tests(Path temporary, CaseTest test) throws IOException {
    return Corpus.unpackAll(temporary).stream()
        .filter(directory -> Files.exists(directory.resolve("truth.json")))
        .map(CapturedCase::new)
        .map(captured -> DynamicTest.dynamicTest(captured.name(), () -> test.test(captured)))
        .toList();
  }
}
