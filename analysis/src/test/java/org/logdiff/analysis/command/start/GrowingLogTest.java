package org.logdiff.analysis.command.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.witness.InternalLog;
import org.logdiff.format.disk.EvidenceView;

/** A running broker appends to its log after the simulation has loaded it. */
class GrowingLogTest {
  @TempDir Path logDir;

  @ParameterizedTest
  @ValueSource(strings = {"00000000000000000000.log", "00000000000000000002.log"})
  void recordsThatComeAfterTheLoadingAreNotMissing(String segment) throws IOException {
    new InternalLog()
        .record(0, 2000, null, new byte[1])
        .record(1, 2000, null, new byte[1])
        .writeTo(logDir, "foo-0");
    Files.writeString(logDir.resolve("meta.properties"), "version=0\nbroker.id=1\ncluster.id=c");
    AtomicBoolean hasAppended = new AtomicBoolean();
    Progress broker =
        new Progress() {
          @Override
          public void advanced(String step, long bytesDone, long bytesTotal) {}

          @Override
          public void counted(String step, long done, long total, String unit) {
            if (step.endsWith("looking for missing records") && !hasAppended.getAndSet(true)) {
              append(logDir.resolve("foo-0").resolve(segment));
            }
          }
        };

    StartReport report =
        new Starts(
                new EvidenceView(),
                new StartRequest(
                    List.of(List.of(logDir)),
                    List.of(),
                    GivenConfig.NONE,
                    3000,
                    MetadataVersions.any(),
                    false,
                    BrokerNames.STORED))
            .showing(broker)
            .replay();

    assertTrue(hasAppended.get(), report::toString);
    assertEquals(2, report.brokers().getFirst().logs().getFirst().logEndOffset());
    assertEquals(List.of(), report.brokers().getFirst().findings());
    assertEquals(StartReport.Answer.SAFE, report.answer(), report::toString);
  }

  private static void append(Path segment) {
    try {
      Files.write(
          segment,
          new InternalLog().record(2, 2500, null, new byte[1]).bytes(),
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
