package org.logdiff.analysis.diagnosis.check;

import org.logdiff.analysis.diagnosis.check.core.FindingDraft;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedSpan;
import org.logdiff.analysis.report.FindingKind;

/**
 * Offsets of a segment lie at most 2^31 - 1 above its base offset, for indexes hold four bytes of
 * them (KAFKA-6264). A broker splits such a segment when it reads it at its start. Source: {@code
 * LocalLog.splitOverflowedSegment}, Kafka 4.4.0.
 */
final class OffsetOverflowCheck extends DamageCheck {
  OffsetOverflowCheck(ReplicaFindings findings) {
    super(findings);
  }

  @Override
  boolean isOfKind(WalkedSpan span) {
    return span.isOffsetOverflow();
  }

  @Override
  FindingDraft draft(WalkedSpan first, long lengthBytes, boolean reachesLogEnd) {
    return draft(
            FindingKind.OFFSET_OVERFLOW,
            "a segment holds offsets that lie more than 2147483647 above its base offset")
        .observed("its offset is " + first.offset())
        .effect("no record is affected, but before Kafka 2.0 the cleaner stops at such a segment");
  }
}
