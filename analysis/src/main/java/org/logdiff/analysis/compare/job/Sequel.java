package org.logdiff.analysis.compare.job;

import java.io.IOException;
import org.logdiff.analysis.compare.ExaminedPartition;
import org.logdiff.analysis.compare.cluster.Witnesses;
import org.logdiff.analysis.replica.key.PagePool;
import org.logdiff.analysis.report.PartitionReport;

/** What is to be done with each partition while its replicas are still open. */
public interface Sequel {
  Sequel NONE = (report, partition, memory, witnesses) -> {};

  void examined(
      PartitionReport report, ExaminedPartition partition, PagePool memory, Witnesses witnesses)
      throws IOException;
}
