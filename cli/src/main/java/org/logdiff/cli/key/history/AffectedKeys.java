package org.logdiff.cli.key.history;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KeyLists;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.report.ComparisonReport;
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
      noteGaps(partition, gaps);
      writeLines(partition, KeyLists.affected(partition), "", out);
    }
  }

  /**
   * The same for the keys whose tombstone a replica lacks, and with a third column that says
   * whether every possible cause has the key deleted.
   */
  public static void writeDeleted(
      Result<ComparisonReport> result, Appendable out, Collection<String> gaps) throws IOException {
    for (PartitionReport partition : result.report().partitions()) {
      noteGaps(partition, gaps);
      List<Bytes> proven =
          FurtherKeys.keys(result.partition(partition.partition()).assessment().deletedKeys());
      List<Bytes> all =
          FurtherKeys.keys(
              partition.findings().stream()
                  .filter(each -> KindTable.of(each).lack() == Lack.TOMBSTONE)
                  .toList());
      writeLines(partition, proven, "\tdeleted", out);
      writeLines(partition, KeyLists.without(all, key -> key, proven), "\tprobably-deleted", out);
    }
  }

  private static void writeLines(
      PartitionReport partition, List<Bytes> keys, String ending, Appendable out)
      throws IOException {
    for (Bytes key : keys) {
      out.append(partition.partition())
          .append('\t')
          .append(KeyArgument.of(key))
          .append(ending)
          .append('\n');
    }
  }

  private static void noteGaps(PartitionReport partition, Collection<String> gaps) {
    if (partition.background().differingKeys().hasUnreadableRecords()) {
      gaps.add("some records of " + partition.partition() + " are damaged or cannot be read");
    }
  }
}
