package org.logdiff.cli.output.decode;

/** A record does not fit its schema, or the schema cannot be used. The message is for the user. */
final class UndecodableException extends Exception {
  /** A library's message may quote a whole schema. */
  private static final int LONGEST_QUOTE_CHARS = 160;

  /** Has no stack trace, because it may be thrown for each record of a log. */
  UndecodableException(String reason) {
    super(reason, null, false, false);
  }

  /** Gives a library's complaint after our own words. */
  static UndecodableException of(String reason, Throwable cause) {
    String quote = String.valueOf(cause.getMessage()).lines().findFirst().orElse("");
    return new UndecodableException(
        reason
            + ": "
            + (quote.length() > LONGEST_QUOTE_CHARS
                ? quote.substring(0, LONGEST_QUOTE_CHARS) + "..."
                : quote));
  }
}
