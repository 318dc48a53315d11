package org.logdiff.analysis.diagnosis.assess;

import java.util.Collections;
import java.util.HexFormat;
import java.util.List;

/**
 * Fingerprints for groups of lost markers that still say something after the groups have been split
 * or merged. Such a fingerprint has the first 8 digits of one member, by which it is found among
 * others, and then the XOR of the other 16 digits of all members. If the sum of some markers is the
 * XOR of given sums, each of those markers is in at least one given group.
 */
final class MarkerSums {
  private static final int ANCHOR_DIGITS = 8;

  /** Each sum doubles the chance of an accidental match, which stays at 2^-40 or less. */
  private static final int MOST_SUMS = 24;

  /** The basis of a Gaussian elimination, by the number of leading zeros. */
  private final long[] basis = new long[Long.SIZE];

  private int rank;

  /**
   * @param members distinct fingerprints; not empty
   */
  static String fingerprint(List<String> members) {
    long sum = members.stream().mapToLong(MarkerSums::sum).reduce(0, (a, b) -> a ^ b);
    return anchor(Collections.min(members)) + HexFormat.of().toHexDigits(sum);
  }

  static String anchor(String fingerprint) {
    return fingerprint.substring(0, ANCHOR_DIGITS);
  }

  static long sum(String fingerprint) {
    return HexFormat.fromHexDigitsToLong(fingerprint, ANCHOR_DIGITS, fingerprint.length());
  }

  void add(long sum) {
    long rest = reduced(sum);
    if (rest != 0 && rank < MOST_SUMS) {
      basis[Long.numberOfLeadingZeros(rest)] = rest;
      rank++;
    }
  }

  /** Whether some of the added sums combine to this one. */
  boolean combineTo(long sum) {
    return reduced(sum) == 0;
  }

  private long reduced(long sum) {
    long rest = sum;
    while (rest != 0 && basis[Long.numberOfLeadingZeros(rest)] != 0) {
      rest ^= basis[Long.numberOfLeadingZeros(rest)];
    }
    return rest;
  }
}
