package org.logdiff.brokers.campaign.markers;

/**
 * A transactional record, and what became of it.
 *
 * @param served the type of the producer's next marker
 * @param markerOffset of that marker, or {@link #NO_MARKER}
 * @param lacksMarker whether that marker is another transaction's, or can be after a logged skip
 * @param isLeftBehind whether the producer wrote data at a higher epoch before that marker
 */
record TrueRecord(
    long offset,
    long producerId,
    String transaction,
    Ending told,
    Ending served,
    long markerOffset,
    boolean lacksMarker,
    boolean isLeftBehind) {
  static final long NO_MARKER = -1;

  boolean isStuck() {
    return markerOffset == NO_MARKER;
  }

  boolean isWrong() {
    return isStuck() || told.contradicts(served);
  }

  @Override
  public String toString() {
    return "offset %d of %s (producer %d): told %s, %s"
        .formatted(
            offset,
            transaction,
            producerId,
            told,
            isStuck() ? "no marker" : "ended by the " + served + " at " + markerOffset);
  }
}
