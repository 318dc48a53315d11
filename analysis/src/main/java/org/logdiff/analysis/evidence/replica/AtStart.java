package org.logdiff.analysis.evidence.replica;

/**
 * The sentences in which findings say what a broker's start does to a fault, unless the simulated
 * start finds something worse. {@code AtStartTest} holds each against that simulation.
 */
public enum AtStart {
  CUTS_TORN_BATCH("the broker truncates the incomplete batch when it starts"),
  CUTS_DAMAGE("the broker truncates it when it starts"),
  OVERLOOKS_DAMAGE("the broker does not check it when it starts, and appends after it"),
  TAKES_SHORT_LOG("at startup the broker fetches it again from the leader"),
  FINISHES_SWAP("at its next start the broker puts them in place of the segments that they cover"),
  DELETES_LEFTOVERS("the broker deletes them, at its next start at the latest"),
  DROPS_LOG("at startup the broker deletes the whole log"),
  DROPS_DAMAGED_SNAPSHOT("at startup the broker deletes it and replays from the previous one"),
  DROPS_SNAPSHOT_BEYOND_END("the broker drops it when it starts"),
  FORGETS_OPEN_TRANSACTION("at its next start the broker forgets the transaction"),
  OVERLOOKS_INDEX_ENTRY("after a clean shutdown the broker does not notice when it starts"),
  BUILDS_OFFSET_INDEX("the broker rebuilds it when it starts"),
  MAKES_EMPTY_TIME_INDEX("at startup the broker creates an empty one"),
  RENAMES_TO_STRAY("at startup it marks the directory as stray");

  private final String words;

  AtStart(String words) {
    this.words = words;
  }

  public String words() {
    return words;
  }
}
