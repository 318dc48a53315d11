package org.logdiff.analysis.compare.impact;

import java.util.List;
import org.logdiff.analysis.assess.KindTable;
import org.logdiff.analysis.assess.Lack;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Findings by which one replica lacks something.
 *
 * @param replica its place among the partition's replicas
 * @param findings not empty
 */
record Loss(int replica, boolean isLeader, Impact.Leadership leadership, List<Finding> findings) {
  /** The same replica with some of its findings. */
  Loss only(List<Finding> some) {
    return new Loss(replica, isLeader, leadership, some);
  }

  /** The offsets of the records that a finding makes wrong, or hides. */
  static List<OffsetRange> records(Finding finding) {
    if (KindTable.of(finding).lack() == Lack.RECORDS) {
      return finding.candidateOffsets();
    }
    return finding.fault() == null ? List.of() : finding.fault().records();
  }

  Impact impact(Impact.Kind kind, NamedText statement) {
    return impact(kind, statement, null, null);
  }

  Impact impact(Impact.Kind kind, NamedText statement, Long offset, Long expectedOffset) {
    return new Impact(
        kind,
        findings.get(0).replica(),
        isLeader,
        findings.stream().map(Finding::fingerprint).distinct().toList(),
        statement,
        offset,
        expectedOffset,
        leadership);
  }
}
