package org.logdiff.cli.key.history;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.logdiff.analysis.assess.KeyLists;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.format.Bytes;

/** The keys on which consumers of the replicas disagree, and any other that a finding names. */
public final class AffectedKeys {
  private AffectedKeys() {}

  /**
   * Writes a line for each: the partition, a tab, and the key as {@code logdiff key} takes it.
   *
   * @param gaps is told why the list may be incomplete
   */
  public static void write(ComparisonReport report, Appendable out, Collection<String> gaps)
      throws IOException {
    for (PartitionReport partition : report.partitions()) {
      for (Bytes key : of(partition, gaps)) {
        out.append(partition.partition()).append('\t').append(KeyArgument.of(key)).append('\n');
      }
    }
  }

  /**
   * Those of one partition.
   *
   * @param gaps is told why they may be incomplete
   */
  private static List<Bytes> of(PartitionReport partition, Collection<String> gaps) {
    DifferingKeys differing = partition.background().differingKeys();
    if (differing.hasUnreadableRecords()) {
      gaps.add("some records of " + partition.partition() + " are damaged or cannot be read");
    }
    return KeyLists.affected(partition);
  }
}
