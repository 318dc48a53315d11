package org.logdiff.format;

import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Damaged content, as a value: what was read, what would have been right, and where.
 *
 * @param kind what is wrong, from a closed list
 * @param field the field's name in Kafka's words, as in {@code batchLength}
 * @param position where in the file the field or the range starts, in bytes
 * @param length how many bytes the damage covers
 * @param stored what the file says
 * @param expected what it should say
 */
public record Damage(
    DamageKind kind, String field, long position, long length, String stored, String expected) {
  /** Formats of Kafka have got a new version every few years; a much higher one is no version. */
  private static final long LATER_VERSIONS = 16;

  private static final Pattern LAST_NUMBER = Pattern.compile("(?:.*[^0-9])?([0-9]{1,18})");

  /**
   * Whether it is only a version somewhat higher than those that are known, as a later Kafka may
   * write. Nothing need be wrong with such a file, and nothing can be said of it.
   */
  public boolean isLaterVersion() {
    OptionalLong is = lastNumber(stored);
    OptionalLong known = lastNumber(expected);
    return kind == DamageKind.VERSION
        && is.isPresent()
        && known.isPresent()
        && is.getAsLong() > known.getAsLong()
        && is.getAsLong() <= known.getAsLong() + LATER_VERSIONS;
  }

  private static OptionalLong lastNumber(String text) {
    Matcher number = LAST_NUMBER.matcher(text);
    return number.matches()
        ? OptionalLong.of(Long.parseLong(number.group(1)))
        : OptionalLong.empty();
  }

  /** The field and what the file says, for a report. */
  public String fieldAsStored() {
    return isChecksum() ? field + " does not match" : field + " stored " + stored;
  }

  /** The same, with what it should say. */
  public String contrast() {
    return fieldAsStored() + (isChecksum() ? "" : ", expected " + expected);
  }

  /** A checksum lets a reader test a guess of the records, so no sentence has its numbers. */
  private boolean isChecksum() {
    return kind == DamageKind.CHECKSUM;
  }

  @Override
  public String toString() {
    return field
        + " at position "
        + position
        + (isChecksum() ? ": does not match" : ": stored " + stored + ", expected " + expected);
  }
}
