package org.logdiff.analysis.diagnosis.cleaner;

import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/**
 * Where a pass cannot be replayed: what lies there is damaged, too large, or of a kind that is not
 * replayed. Never leaves this package.
 */
final class UncleanableLog extends Exception {
  private static final long serialVersionUID = 1;

  final boolean isRecordTooLarge;

  UncleanableLog(String message) {
    this(message, false);
  }

  UncleanableLog(String message, boolean isRecordTooLarge) {
    super(message, null, false, false);
    this.isRecordTooLarge = isRecordTooLarge;
  }

  static UncleanableLog at(SegmentCursor span, String why) {
    return new UncleanableLog(
        span.file().path().getFileName() + " at byte " + span.position() + ": " + why);
  }

  static UncleanableLog at(SegmentCursor span, SpanKind kind) {
    return at(
        span,
        switch (kind) {
          case DAMAGED -> "damaged: " + span.damage();
          case OVERSIZED -> "a batch that is too large to read";
          case UNRECOGNISED -> "a batch with an unknown magic byte";
          case BATCH, PREALLOCATED -> throw new IllegalArgumentException(kind.toString());
        });
  }
}
