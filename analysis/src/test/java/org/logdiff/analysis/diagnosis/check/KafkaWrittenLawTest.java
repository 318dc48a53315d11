package org.logdiff.analysis.diagnosis.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.check.CheckLevel;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.analysis.report.Severity;
import org.logdiff.samples.Effort;

/**
 * {@code check} finds no error in a log that only Kafka wrote. More logs: {@code
 * -Dlogdiff.written=N}.
 */
class KafkaWrittenLawTest {
  private static final int LOGS = Integer.getInteger("logdiff.written", Effort.of(20, 1000));

  @Test
  void noErrorIsFoundAndNoTransactionIsOpen() throws Exception {
    List<String> faults = new ArrayList<>();
    for (int seed = 0; seed < LOGS; seed++) {
      try (RamDirectory directory = new RamDirectory()) {
        new KafkaWrittenLog(seed, directory.path()).write();
        CheckReport report = CheckedPaths.report(CheckLevel.NORMAL, directory.path());
        CheckedPartition partition = report.partitions().get(0);
        if (partition.findings().stream().anyMatch(each -> each.severity() == Severity.ERROR)
            || !partition.replica().lastStableOffset().equals(partition.replica().logEndOffset())) {
          faults.add("seed " + seed + ": " + CheckedPaths.lines(report));
        }
      }
    }
    assertEquals(List.of(), faults);
  }
}
