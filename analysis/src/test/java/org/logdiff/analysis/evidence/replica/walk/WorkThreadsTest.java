package org.logdiff.analysis.evidence.replica.walk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WorkThreadsTest {
  @Test
  void resultsAreInTheOrderOfTheJobs() throws IOException {
    List<Integer> jobs = IntStream.range(0, 1000).boxed().toList();
    assertEquals(jobs, WorkThreads.map(jobs, 4, job -> job));
    assertEquals(List.of(), WorkThreads.map(List.of(), 4, job -> job));
  }

  @Test
  void theEarliestJobIsReportedEvenIfALaterOneFailsFirst() {
    Semaphore laterFails = new Semaphore(0);
    WorkThreads.Mapping<String, String> failing =
        job -> {
          if (job.equals("earlier")) {
            laterFails.acquireUninterruptibly();
          } else {
            laterFails.release();
          }
          throw new IOException(job);
        };
    IOException failure =
        assertThrows(
            IOException.class, () -> WorkThreads.map(List.of("earlier", "later"), 2, failing));
    assertEquals("earlier", failure.getMessage());
  }
}
