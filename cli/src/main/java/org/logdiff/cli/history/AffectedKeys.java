package org.logdiff.cli.history;

import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.TouchedTransaction;
import org.logdiff.cli.key.KeyArgument;
import org.logdiff.format.Bytes;

/** The keys that findings are about, and those written by a transaction whose marker is lost. */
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
      Set<Bytes> keys = new LinkedHashSet<>();
      for (Finding finding : partition.findings()) {
        if (finding.key() != null) {
          keys.add(finding.key().bytes());
        }
      }
      for (TouchedTransaction transaction : partition.transactions().listed()) {
        if (partition.findings().stream().anyMatch(finding -> isAbout(finding, transaction))) {
          addKeys(partition, transaction, keys, gaps);
        }
      }
      if (partition.findingsNotListed() > 0) {
        gaps.add(partition.partition() + " has more findings than are listed; raise --max-keys");
      }
      if (partition.transactions().notListed() > 0) {
        gaps.add(partition.partition() + " has more affected transactions than are listed");
      }
      for (Bytes key : keys) {
        out.append(partition.partition()).append('\t').append(KeyArgument.of(key)).append('\n');
      }
    }
  }

  private static boolean isAbout(Finding finding, TouchedTransaction transaction) {
    return finding.replica() != null
        && transaction.endLostOn().contains(finding.replica())
        && Objects.equals(finding.producerId(), transaction.producerId());
  }

  private static void addKeys(
      PartitionReport partition,
      TouchedTransaction transaction,
      Set<Bytes> keys,
      Collection<String> gaps) {
    for (ReplicaSummary replica : partition.replicas()) {
      if (transaction.dataOn().contains(replica.name())) {
        ReplicaRecords.read(
            replica.directory(),
            ReplicaRecords.of(
                transaction.data().first(),
                transaction.data().last(),
                Optional.empty(),
                OptionalLong.of(transaction.producerId())),
            false,
            record -> keys.add(record.record().key().orElseThrow()),
            gaps);
      }
    }
  }
}
