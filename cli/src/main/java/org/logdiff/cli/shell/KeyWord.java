package org.logdiff.cli.shell;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.format.Bytes;

/** Matches a word of {@code findings} against keys, whether or not they are shown. */
final class KeyWord {
  private final String word;
  private final KeyFilter filter;

  KeyWord(String word) {
    this.word = word;
    filter = filterOf(word);
  }

  private static KeyFilter filterOf(String word) {
    try {
      return KeyArgument.parse(word, Optional.empty());
    } catch (IllegalArgumentException e) {
      return KeyFilter.of(key -> false); // the word need not be meant as a key
    }
  }

  /** By a part of the key's text, or by any form that {@code key} takes. */
  boolean matches(Bytes key) {
    byte[] bytes = key.toArray();
    return new String(bytes, StandardCharsets.UTF_8).contains(word)
        || filter.matches(bytes, 0, bytes.length);
  }
}
