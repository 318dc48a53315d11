package org.logdiff.format.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReadingPaceTest {
  private static final int MIB = 1 << 20;

  @TempDir Path directory;

  private final SleepingClock clock = new SleepingClock();
  private final byte[] content = new byte[5 * MIB + 123];
  private Path file;

  /** Time passes only while somebody sleeps. */
  private static final class SleepingClock implements ReadingPace.Clock {
    private final AtomicLong nanos = new AtomicLong(-5);

    @Override
    public long nanoTime() {
      return nanos.get();
    }

    @Override
    public void sleep(long wanted) {
      nanos.addAndGet(wanted);
    }

    long millis() {
      return TimeUnit.NANOSECONDS.toMillis(nanos.get() + 5);
    }
  }

  @BeforeEach
  void write() throws IOException {
    new Random(1).nextBytes(content);
    file = Files.write(directory.resolve("file"), content);
  }

  @Test
  void allFilesTogetherKeepToIt() throws IOException {
    ReadingPace pace = new ReadingPace(2 * MIB, clock);
    try (ReadOnlyFile one = new EvidenceView().open(file, pace);
        ReadOnlyFile other = new EvidenceView().open(file, pace)) {
      long opened = clock.millis();
      byte[] bytes = new byte[4 * MIB];
      one.readFully(bytes, 0, 4 * MIB, 0);
      assertEquals(2000, clock.millis() - opened);
      other.readFully(bytes, 0, 2 * MIB, MIB);
      assertEquals(3000, clock.millis() - opened);
      assertTrue(Set.of(0, 2).contains(pace.filesThroughCache()), "all or none");
    }
  }

  @Test
  void filesBelowAnExemptedDirectoryAreReadAtFullSpeed() throws IOException {
    Path fetched = Files.createDirectory(directory.resolve("fetched"));
    ReadingPace pace = new ReadingPace(MIB, clock);
    pace.exempt(fetched);
    try (ReadOnlyFile copy =
            new EvidenceView().open(Files.copy(file, fetched.resolve("copy")), pace);
        ReadOnlyFile original = new EvidenceView().open(file, pace)) {
      long opened = clock.millis();
      copy.readFully(new byte[3 * MIB], 0, 3 * MIB, 0);
      assertEquals(0, clock.millis() - opened);
      original.readFully(new byte[3 * MIB], 0, 3 * MIB, 0);
      assertEquals(3000, clock.millis() - opened);
    }
  }

  @Test
  void whatWasNotReadIsNotMadeUpFor() throws IOException {
    try (ReadOnlyFile one = new EvidenceView().open(file, new ReadingPace(MIB, clock))) {
      clock.sleep(TimeUnit.HOURS.toNanos(1));
      long before = clock.millis();
      one.readFully(new byte[3 * MIB], 0, 3 * MIB, 0);
      assertEquals(3000, clock.millis() - before);
    }
  }

  @Test
  void everyRangeIsReadAsEver() throws IOException {
    Random random = new Random(2);
    try (ReadOnlyFile paced = new EvidenceView().open(file, new ReadingPace(100 * MIB, clock))) {
      for (int i = 0; i < 300; i++) {
        int from = random.nextInt(content.length + 1);
        int length = random.nextInt(i % 3 == 0 ? content.length : 10_000);
        byte[] bytes = new byte[length + 7];
        int n = paced.read(bytes, 7, length, from);
        assertEquals(Math.min(length, content.length - from), n);
        assertArrayEquals(
            Arrays.copyOfRange(content, from, from + n), Arrays.copyOfRange(bytes, 7, 7 + n));
      }
      assertEquals(0, paced.read(new byte[1], 0, 1, content.length));
      assertEquals(0, paced.read(new byte[1], 0, 1, content.length + 100_000L));
    }
  }

  /** Other tests may read at the same time, hence so fast. */
  @Test
  void holdsForFilesOpenedUntilItIsClosed() {
    ReadingPace pace = EvidenceView.shared().beginPace(Long.MAX_VALUE);
    assertSame(pace, EvidenceView.shared().pace());
    pace.close();
    assertNull(EvidenceView.shared().pace());
  }

  @Test
  void anInterruptedWaitIsAnIOException() {
    ReadingPace.Clock interrupted =
        new ReadingPace.Clock() {
          @Override
          public long nanoTime() {
            return 0;
          }

          @Override
          public void sleep(long nanos) throws InterruptedException {
            throw new InterruptedException();
          }
        };
    assertThrows(IOException.class, () -> new ReadingPace(MIB, interrupted).spent(1));
    assertTrue(Thread.interrupted());
  }
}
