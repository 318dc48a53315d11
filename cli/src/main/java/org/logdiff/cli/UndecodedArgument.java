package org.logdiff.cli;

import java.util.Optional;

/**
 * The JVM replaces the bytes of an argument that are invalid in the locale's encoding. A search for
 * such a key would find nothing, and say that the key does not exist.
 */
final class UndecodedArgument {
  private static final int REPLACEMENT_CHARACTER = 0xfffd;

  private UndecodedArgument() {}

  /** The complaint, which does not repeat the argument because that may be private. */
  static Optional<String> among(String... arguments) {
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i].indexOf(REPLACEMENT_CHARACTER) >= 0) {
        return Optional.of(
            "argument %d could not be decoded as %s. Set LC_ALL to a locale that has your terminal's encoding (locale -a lists them), or give a key in hexadecimal, such as 0xc3bc."
                .formatted(i + 1, System.getProperty("native.encoding")));
      }
    }
    return Optional.empty();
  }
}
