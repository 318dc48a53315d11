package org.logdiff.cli.decide;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Predicate;

/** One way to find keys in a list: as the text of one column, or field by field. */
interface ListReading {
  /** The entry that a list would have for the key; empty if the list could not have it. */
  Optional<String> entryFor(KnownKey key);

  /**
   * The text that a known key's entry stands for; empty if the entry has bytes that are no text.
   */
  default Optional<String> textIn(String entry) {
    return Optional.of(entry);
  }

  /** Each disputed key is announced before {@link #read}. */
  void expect(KnownKey disputed);

  /**
   * @param take gets each entry, and says whether it is that of a known key
   */
  void read(Predicate<String> take) throws IOException;

  /** Whether undisputed keys of this kind have shown that the list would have it unchanged. */
  boolean isTestedFor(KnownKey disputed);

  /** Whether an unknown entry or a broken row may stand for the key. */
  boolean mayHaveChanged(KnownKey disputed);
}
