package org.logdiff.analysis.replica;

/**
 * What findings say of a broker's start where the replay in {@code start} has nothing graver to
 * say. {@code AtStartTest} holds each against that replay.
 */
public enum AtStart {
  CUTS_TORN_BATCH("the broker truncates the incomplete batch when it starts"),
  CUTS_DAMAGE("the broker truncates it when it starts"),
  OVERLOOKS_DAMAGE("the broker does not check it when it starts, and appends after it"),
  TAKES_SHORT_LOG("a broker that starts with this copies it anew from the leader"),
  FINISHES_SWAP("at its next start the broker puts them in place of the segments that they cover"),
  DELETES_LEFTOVERS("the broker deletes them, at its next start at the latest"),
  DROPS_LOG("a broker that starts with it drops the whole log"),
  DROPS_DAMAGED_SNAPSHOT("a broker that starts drops it and replays from the one before"),
  DROPS_SNAPSHOT_BEYOND_END("the broker drops it when it starts"),
  OVERLOOKS_INDEX_ENTRY("after a clean shutdown the broker does not notice when it starts"),
  BUILDS_OFFSET_INDEX("the broker builds it anew when it starts"),
  MAKES_EMPTY_TIME_INDEX("a broker that starts makes an empty one"),
  RENAMES_TO_STRAY("when it starts it takes the directory for a stray one");

  private final String words;

  AtStart(String words) {
    this.words = words;
  }

  public String words() {
    return words;
  }
}
