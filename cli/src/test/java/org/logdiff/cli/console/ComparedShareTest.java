package org.logdiff.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.samples.Samples;

class ComparedShareTest {
  private final ComparedShare share = new ComparedShare(": comparing");

  @Test
  void aPartitionIsWholeOnlyAfterItsLastPass() {
    share.advanced("foo-0: comparing", 1000, 1000);
    assertEquals(450, share.doneBytes());
    share.advanced("foo-0: reading key histories", 1000, 1000);
    assertEquals(900, share.doneBytes());
    assertTrue(share.isMovedBy("foo-0: reading key histories"));
    assertFalse(share.isMovedBy("foo-0: finding the causes"));

    share.advanced("foo-0: round 2/2: comparing", 500, 1000);
    assertEquals(900, share.doneBytes());
    assertFalse(share.isMovedBy("foo-0: round 2/2: comparing"));
    share.compared("foo-0");
    assertEquals(1000, share.doneBytes());
  }

  @Test
  void aRealComparisonNeverGoesBackAndEndsWhole() {
    List<Long> done = new ArrayList<>();
    AtomicLong total = new AtomicLong();
    List<List<Path>> brokers =
        Samples.named("lost-tombstone").brokers().stream().map(List::of).toList();
    Comparison.run(
        ComparisonRequest.builder()
            .brokers(brokers)
            .partition("foo-0")
            .threads(1)
            .memoryBytes(1 << 20)
            .listedFindings(10)
            .build(),
        new Progress() {
          @Override
          public void plannedInPasses(String stepEnding, LongSupplier bytesTotal) {
            total.set(bytesTotal.getAsLong());
          }

          @Override
          public void advanced(String step, long bytesDone, long bytesTotal) {
            share.advanced(step, bytesDone, bytesTotal);
            done.add(share.doneBytes());
          }

          @Override
          public void compared(String partition) {
            share.compared(partition);
          }
        });
    assertEquals(done.stream().sorted().toList(), done);
    assertTrue(done.get(done.size() - 1) < total.get());
    assertEquals(total.get(), share.doneBytes());
  }
}
