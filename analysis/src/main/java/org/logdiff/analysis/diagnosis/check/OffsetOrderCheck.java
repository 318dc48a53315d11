package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.check.core.FindingDraft;
import org.logdiff.analysis.diagnosis.check.core.ReplicaFindings;
import org.logdiff.analysis.diagnosis.check.core.WalkedSpan;
import org.logdiff.analysis.evidence.replica.walk.SegmentOverlap;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.Damage;
import org.logdiff.format.DamageKind;

/**
 * Offsets ascend, within a segment and from one to the next: no batch begins below the end of the
 * one before, below its segment's base offset (the file's name), or reaches into what follows.
 */
final class OffsetOrderCheck extends DamageCheck {
  OffsetOrderCheck(ReplicaFindings findings) {
    super(findings);
  }

  static boolean isOutOfOrder(Damage damage) {
    return damage.kind() == DamageKind.ORDER
        && (damage.field().equals("baseOffset") || damage.field().equals("offset"));
  }

  @Override
  boolean isOfKind(WalkedSpan span) {
    return isOutOfOrder(span.damage());
  }

  @Override
  FindingDraft draft(WalkedSpan first, long lengthBytes, boolean reachesLogEnd) throws IOException {
    Optional<SegmentOverlap> overlap =
        SegmentOverlap.behind(context().replica(), first.file(), first.damage());
    if (overlap.isPresent()) {
      return draft(FindingKind.OFFSET_OUT_OF_ORDER, overlap.get().inWords())
          .detail(FindingDetail.of(it -> it.files.doSegmentsOverlap = true))
          .effect(SegmentOverlap.EFFECT);
    }
    long base = context().replica().segments().get(first.segment()).baseOffset();
    boolean isBelowName = first.offset() < base;
    return draft(
            FindingKind.OFFSET_OUT_OF_ORDER,
            isBelowName
                ? "a batch at offset " + first.offset() + " lies below the base offset of its file"
                : "the offset " + first.offset() + " is out of order")
        .observed(
            "its checksum is valid but does not cover baseOffset, so either that field is damaged or the batch is in the wrong place")
        .effect(
            "consumers may get offsets twice or not at all, and followers reject offsets that go backwards");
  }
}
