package org.logdiff.analysis.diagnosis.compare.job;

import java.io.IOException;
import org.logdiff.analysis.diagnosis.compare.ExaminedPartition;
import org.logdiff.analysis.diagnosis.compare.cluster.Witnesses;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.analysis.evidence.replica.key.PagePool;

/** What is to be done with each partition while its replicas are still open. */
public interface Sequel {
  Sequel NONE = (draft, partition, memory, witnesses) -> {};

  void examined(
      PartitionDraft draft, ExaminedPartition partition, PagePool memory, Witnesses witnesses)
      throws IOException;
}
