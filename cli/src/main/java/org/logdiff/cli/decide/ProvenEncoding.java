package org.logdiff.cli.decide;

import java.util.BitSet;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The characters outside ASCII that a list is proven to have kept. A code page keeps some letters
 * and replaces or drops others, so a known key in the list proves only its own characters.
 *
 * <p>An empty {@code Optional} stands for a key that is not text, and that the list has as bytes.
 */
final class ProvenEncoding {
  /** A replaced character, or the first two bytes of one in UTF-8 that was read as Windows-1252. */
  private static final Pattern GARBLED =
      Pattern.compile("[?\\uFFFD]|[\\xC2-\\xF4][\\x80-\\xBF€‚ƒ„…†‡ˆ‰Š‹ŒŽ‘’“”•–—˜™š›œžŸ]");

  private static final int LAST_OF_ASCII = 0x7F;

  private final BitSet characters = new BitSet();
  private boolean hasRawBytes;
  private boolean hasGarbledEntry;

  void addKnownKey(Optional<String> text) {
    hasRawBytes |= text.isEmpty();
    text.ifPresent(key -> key.codePoints().forEach(characters::set));
  }

  /** A list that was joined from several exports can be garbled only in some rows. */
  void addUnknownEntry(String entry) {
    hasGarbledEntry = hasGarbledEntry || GARBLED.matcher(entry).find();
  }

  /** Whether the list would have this key unchanged by any encoding. */
  boolean covers(Optional<String> text) {
    return hasRawBytes || text.filter(key -> key.codePoints().allMatch(this::isProven)).isPresent();
  }

  private boolean isProven(int character) {
    return character <= LAST_OF_ASCII || (characters.get(character) && !hasGarbledEntry);
  }
}
