package org.logdiff.analysis.diagnosis.compare.impact;

import java.util.List;
import java.util.Map;
import org.logdiff.analysis.diagnosis.assess.CitedFindings;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Findings by which one replica lacks something.
 *
 * @param replica its place among the partition's replicas
 * @param findings not empty
 * @param exampleOf for findings that {@link #briefOf} has made: by their fingerprints, those of
 *     their examples. Null if each finding stands for its further keys
 */
record ReplicaLoss(
    int replica,
    boolean isLeader,
    Impact.Leadership leadership,
    List<Finding> findings,
    Map<String, String> exampleOf) {
  /** The same, with each finding standing for itself alone. */
  ReplicaLoss withExamples(Map<String, String> examples) {
    return new ReplicaLoss(replica, isLeader, leadership, findings, examples);
  }

  /** The same replica with some of its findings. */
  ReplicaLoss only(List<Finding> some) {
    return new ReplicaLoss(replica, isLeader, leadership, some, exampleOf);
  }

  /** A finding for one that an example stands for, with only its key and its records. */
  static Finding briefOf(Finding example, FurtherKeys.Member member) {
    FindingBuilder brief =
        new FindingBuilder(
            example.kind(), member.fingerprint().get(), example.replica(), example.summary());
    return member.key() == null
        ? brief.records(records(member.stored().finding().get())).build()
        : brief.key(new KeyEvidence(member.key())).records(member.valueOffset()).build();
  }

  private List<String> cited() {
    if (exampleOf == null) {
      return CitedFindings.of(findings);
    }
    List<String> own = findings.stream().map(Finding::fingerprint).distinct().toList();
    return new CitedFindings(
        own.stream().map(each -> exampleOf.getOrDefault(each, each)).distinct().toList(),
        () -> own);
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
        cited(),
        statement,
        offset,
        expectedOffset,
        leadership);
  }
}
