package org.logdiff.analysis.compare.impact;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.assess.CitedFindings;
import org.logdiff.analysis.assess.FurtherKeys;
import org.logdiff.analysis.assess.KindTable;
import org.logdiff.analysis.assess.Lack;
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
 * @param exampleOf after {@link #byKey}: by the fingerprint of each further key, that of its
 *     example
 */
record Loss(
    int replica,
    boolean isLeader,
    Impact.Leadership leadership,
    List<Finding> findings,
    Map<String, String> exampleOf) {
  /** The same replica with some of its findings. */
  Loss only(List<Finding> some) {
    return new Loss(replica, isLeader, leadership, some, exampleOf);
  }

  /** The same with a finding for each key. Those of further keys have no proof of their own. */
  Loss byKey() {
    List<Finding> all = new ArrayList<>();
    Map<String, String> examples = new HashMap<>();
    for (Finding example : findings) {
      all.add(example);
      for (FurtherKeys.Member member : FurtherKeys.of(example)) {
        String fingerprint = member.fingerprint().get();
        examples.put(fingerprint, example.fingerprint());
        all.add(
            new FindingBuilder(example.kind(), fingerprint, example.replica(), example.summary())
                .key(new KeyEvidence(member.key()))
                .records(member.valueOffset())
                .build());
      }
    }
    return new Loss(replica, isLeader, leadership, all, examples);
  }

  private List<String> cited() {
    if (exampleOf.isEmpty()) {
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
