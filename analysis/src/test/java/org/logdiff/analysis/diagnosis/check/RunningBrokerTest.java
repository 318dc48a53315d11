package org.logdiff.analysis.diagnosis.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.samples.Mutation;
import org.logdiff.samples.Samples;

/** What a running broker is about to delete is nothing to speak of; what one left behind is. */
class RunningBrokerTest {
  private static final List<String> LEFTOVERS =
      List.of("kafka3 leftover-files", "kafka3 foo-0 leftover-files");

  /** An hour ahead, so that it stays so however long the test waits for a processor. */
  private static final Duration JUST_NOW = Duration.ofHours(-1);

  @TempDir Path temporary;
  private Path logDir;

  @BeforeEach
  void leave() throws IOException {
    logDir = Samples.named("healthy").copyTo(temporary.resolve("sample")).broker("kafka3");
    new Mutation.Copy("foo-0/00000000000000000148.log", "00000000000000000148.log.deleted")
        .apply(logDir);
    Files.createDirectory(logDir.resolve("bar-0.0123456789abcdef0123456789abcdef-delete"));
  }

  private void writeHighWatermarks(Duration ago) throws IOException {
    Files.setLastModifiedTime(
        logDir.resolve(OffsetCheckpoint.Kind.HIGH_WATERMARK.fileName()),
        FileTime.from(Instant.now().minus(ago)));
  }

  @Test
  void itIsRunning() throws IOException {
    Files.deleteIfExists(logDir.resolve(CleanShutdownMarker.FILE_NAME));
    writeHighWatermarks(JUST_NOW);
    assertEquals(List.of(), CheckedPaths.lines(logDir));
  }

  @Test
  void itWasKilled() throws IOException {
    Files.deleteIfExists(logDir.resolve(CleanShutdownMarker.FILE_NAME));
    writeHighWatermarks(Duration.ofHours(1));
    assertEquals(LEFTOVERS, CheckedPaths.lines(logDir));
  }

  @Test
  void itHasJustStopped() throws IOException {
    writeHighWatermarks(JUST_NOW);
    assertEquals(LEFTOVERS, CheckedPaths.lines(logDir));
  }
}
