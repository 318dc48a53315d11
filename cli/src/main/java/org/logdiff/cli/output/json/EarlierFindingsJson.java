package org.logdiff.cli.output.json;

import java.util.List;
import org.logdiff.live.state.StateSummary;
import org.logdiff.live.state.StoredVerdict.Doubt;
import org.logdiff.live.state.StoredVerdict.StoredFindings;

/** A group of findings that a state file has from an earlier run. The schema has the meanings. */
public record EarlierFindingsJson(
    String partition,
    String id,
    String severity,
    String replica,
    int count,
    String groupFingerprint,
    long foundAtMs,
    String fingerprint,
    String doubt,
    List<Long> wrongOffsets,
    long firstFoundAtMs,
    boolean leftOnBroker,
    boolean probable) {

  /**
   * @param showsNames false for a redacted report, which gets only the numbers
   */
  public static EarlierFindingsJson of(StateSummary.Remembered findings, boolean showsNames) {
    StoredFindings stored = findings.stored();
    return new EarlierFindingsJson(
        /* partition= */ showsNames ? findings.partition().toString() : null,
        stored.id(),
        /* severity= */ Names.of(stored.severity()),
        /* replica= */ showsNames ? stored.storedName() : null,
        findings.count(),
        /* groupFingerprint= */ showsNames ? stored.fingerprint() : null,
        stored.foundAtMs(),
        /* fingerprint= */ showsNames ? stored.fingerprint() : null,
        /* doubt= */ stored.doubt() == Doubt.NONE ? null : Names.hyphenated(stored.doubt()),
        stored.symptoms().wrongOffsets(),
        stored.firstFoundAtMs(),
        findings.isLeftOnBroker(),
        stored.isProbable());
  }
}
