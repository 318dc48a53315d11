package org.logdiff.cli.clean;

import java.util.Optional;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.cli.output.key.KeyDigest;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.KeyLine;

/**
 * The options {@code --key} and {@code --show-keys}.
 *
 * @param filter empty without {@code --key}
 */
record KeyChoice(Optional<KeyFilter> filter, KeyDisclosure disclosure) {
  /**
   * A key that the user has typed as text is no secret.
   *
   * @throws IllegalArgumentException with a message for the user
   */
  static KeyChoice of(Optional<String> typed, boolean showsKeys) {
    return new KeyChoice(
        typed.map(key -> KeyArgument.parse(key, Optional.empty())),
        new KeyDisclosure(
            showsKeys, typed.flatMap(KeyArgument::text).map(KeyDigest::of), Optional.empty()));
  }

  KeyLine line(Printable printable) {
    return new KeyLine(printable, disclosure);
  }

  static String notFound(String partition, RecordKeys keys) {
    return "--key: "
        + partition
        + " has no record of this key"
        + (keys.hasMetTrouble() ? " in the parts that could be read" : "")
        + "; logdiff key searches all partitions, and says why a key is gone";
  }
}
