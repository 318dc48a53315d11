package org.logdiff.analysis.diagnosis.cleaner;

/**
 * The fate of an offset on one replica, with its particulars.
 *
 * @param causeOffset of the record that replaces this one, or at which the open transaction begins;
 *     null for other fates
 * @param markerOffset of the marker that ends the record's transaction on this replica; null for
 *     none
 * @param notBeforeMs no earlier pass removes the record; null if no time is fixed
 * @param waitsForRoll whether the active segment must roll before the record is removed
 * @param isExpired whether retention deletes the record, whatever its fate in a pass is
 */
public record OffsetRuling(
    Fate fate,
    Long causeOffset,
    Long markerOffset,
    Long notBeforeMs,
    boolean waitsForRoll,
    boolean isExpired) {

  public OffsetRuling(
      Fate fate, Long causeOffset, Long markerOffset, Long notBeforeMs, boolean waitsForRoll) {
    this(fate, causeOffset, markerOffset, notBeforeMs, waitsForRoll, false);
  }

  OffsetRuling expired() {
    return new OffsetRuling(fate, causeOffset, markerOffset, notBeforeMs, waitsForRoll, true);
  }

  public static OffsetRuling of(Fate fate) {
    return new OffsetRuling(fate, null, null, null, false);
  }
}
