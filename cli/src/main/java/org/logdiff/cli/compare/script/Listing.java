package org.logdiff.cli.compare.script;

import java.util.Locale;

/**
 * A list that a script carries below its fields, or in a file beside it. A list can have a million
 * lines, and is not part of the checksum, so that the operator can take a key out.
 */
public enum Listing {
  KEYS(
      "Each line has the topic, the partition, an offset, the headers that name the key's schema, and the key. The offset is that up to which the replicas were compared, or that of a candidate's value. In a key, \\xNN stands for a byte. Take out the line of a key that is to stay."),
  OTHER_SERIALIZATIONS(
      "The same keys as their misdirected tombstones have them. These are only read."),
  DIFFERENCES(
      "How the replicas differed when they were compared. A line with the word lacking names brokers, and then the offsets of values that only other brokers served. If the replicas differ in anything else by now, the plan is out of date."),
  KNOWN_FINDINGS("The fingerprints of the findings that the last comparison leaves out."),
  LEFT_OUT_KEYS("These are the keys that are left out, as logdiff key takes them.");

  private final String explanation;

  Listing(String explanation) {
    this.explanation = explanation;
  }

  String explanation() {
    return explanation;
  }

  /** The line with which the list begins. */
  public String head() {
    return "[" + name().toLowerCase(Locale.ROOT).replace('_', ' ') + "]";
  }
}
