package org.logdiff.cli.shell;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.logdiff.cli.console.ColorMode;
import org.logdiff.cli.inspect.Decoder;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.key.KeyDisclosure;

/**
 * What holds for all commands of a session, unless one is told otherwise.
 *
 * @param decoding how values are decoded, as {@code inspect --decode} takes it
 * @param at when delete horizons are looked at and the cleaner comes; empty for now
 */
public record Settings(
    boolean showsKeys,
    boolean showsValues,
    Decoder decoding,
    Schemas schemas,
    ColorMode color,
    Optional<Instant> at) {
  /**
   * The schemas of a session.
   *
   * @param arguments the options that have named them, for the commands of the command line
   */
  public record Schemas(RecordDecoder decoder, List<String> arguments) {}

  Settings showing(boolean keys, boolean values) {
    return new Settings(keys, values, decoding, schemas, color, at);
  }

  Settings decodingAs(Decoder other) {
    return new Settings(showsKeys, showsValues, other, schemas, color, at);
  }

  /** Decodes with the schemas, unless the user has chosen another decoding. */
  RecordDecoder decoder() {
    return decoding.isAutomatic() ? schemas.decoder() : RecordDecoder.NONE;
  }

  /** How findings show their keys. */
  KeyDisclosure keys() {
    return KeyDisclosure.of(showsKeys).decodedBy(decoder());
  }

  long atMs() {
    return at.orElseGet(Instant::now).toEpochMilli();
  }
}
