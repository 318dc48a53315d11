package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import org.logdiff.analysis.diagnosis.check.account.SegmentTraces;
import org.logdiff.analysis.diagnosis.check.core.FindingDraft;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedSpan;
import org.logdiff.analysis.evidence.replica.AtStart;
import org.logdiff.analysis.evidence.replica.CutShort;
import org.logdiff.analysis.evidence.replica.TailCase;
import org.logdiff.analysis.report.FindingKind;

/**
 * Checksums, lengths and fields of all batches hold, and no log is cut off. What damage at the very
 * end of the log is, {@link TailCase} decides by how the broker stopped.
 */
final class DamagedBatchCheck extends DamageCheck {
  DamagedBatchCheck(ReplicaFindings findings) {
    super(findings);
  }

  @Override
  boolean isOfKind(WalkedSpan span) {
    return !OffsetOrderCheck.isOutOfOrder(span.damage())
        && !span.isOffsetOverflow()
        && SegmentTraces.behind(context().replica(), span.file(), span.damage()).isEmpty();
  }

  @Override
  FindingDraft draft(WalkedSpan first, long lengthBytes, boolean reachesLogEnd) throws IOException {
    String name = context().name();
    boolean isTorn =
        reachesLogEnd
            && lengthBytes > 0
            && TailCase.of(
                    context().replica().lastStop(), first.expectedOffset(), first.damage().kind())
                .isTorn();
    if (isTorn) {
      return draft(FindingKind.TORN_TAIL, "the last batch of " + name + " is incomplete")
          .effect("none: " + AtStart.CUTS_TORN_BATCH.words());
    }
    DamagedOffsets offsets = DamagedOffsets.of(context().replica(), first, lengthBytes);
    String summary =
        lengthBytes > 0
            ? lengthBytes + " bytes of " + name + " are damaged"
            : "a segment of " + name + " is truncated between two batches";
    return draft(FindingKind.DAMAGED_BATCH, summary + offsets.place())
        .effect(CutShort.effectOf(first.damage().kind(), lengthBytes) + offsets.wayOn());
  }
}
