package org.logdiff.cli.output.text;

import java.util.Optional;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.key.WellFormedText;
import org.logdiff.format.Bytes;

/** A key in one phrase: as much of it as was asked for. */
public final class KeyLine {
  /** Bytes of a key that are shown: longer ones would bury the finding. The JSON has them whole. */
  private static final int LONGEST_SHOWN = 256;

  private static final int DIGITS_SHOWN = 16;

  private final Printable printable;
  private final KeyDisclosure disclosure;

  public KeyLine(Printable printable, KeyDisclosure disclosure) {
    this.printable = printable;
    this.disclosure = disclosure;
  }

  public String of(KeyEvidence key) {
    if (key.decoded() == null) {
      return of(key.bytes());
    }
    String decoded = disclosure.decoded(key, printable::quoted);
    return disclosure.shows(key.bytes()) ? decoded : decoded + " (" + of(key.bytes()) + ")";
  }

  /** Of a key in a partition such as {@code foo-0}; that of an internal topic is decoded. */
  public String of(String partition, KeyEvidence key) {
    return of(disclosure.inPartition(partition, key));
  }

  /** Words with names that were read from keys. */
  public String of(NamedText text) {
    return text.text(name -> disclosure.name(name, printable::quoted));
  }

  /** Whether --show-keys would show more of them. */
  public boolean hidesNames(NamedText text) {
    return disclosure.salt().isEmpty() && !text.names().stream().allMatch(disclosure::shows);
  }

  /**
   * Says how to show a key that is only hashed, in parentheses to append; empty if the key is
   * shown, or must stay hidden because of {@code --redact}.
   */
  public String howToShow(Bytes key) {
    return disclosure.salt().isEmpty() && !disclosure.shows(key) ? " (--show-keys shows it)" : "";
  }

  /** The key in quotes, or the beginning of its hash. */
  public String brief(Bytes key) {
    return disclosure.shows(key) ? of(key) : shortened(disclosure.digest(key));
  }

  private String of(Bytes bytes) {
    String size = Phrases.count(bytes.length(), "byte", "bytes");
    if (!disclosure.shows(bytes)) {
      return size + ", " + shortened(disclosure.digest(bytes)) + "...";
    }
    boolean whole = bytes.length() <= LONGEST_SHOWN;
    Bytes shown = whole ? bytes : Bytes.copyOf(bytes.toArray(), 0, LONGEST_SHOWN);
    Optional<String> text = whole ? WellFormedText.of(shown) : Optional.empty();
    return text.map(printable::quoted).orElseGet(() -> quoted(shown))
        + (whole ? "" : "...")
        + " ("
        + size
        + ")";
  }

  private static String shortened(String digest) {
    return digest.substring(0, digest.indexOf(':') + 1 + DIGITS_SHOWN);
  }

  private static String quoted(Bytes bytes) {
    return '"' + bytes.toString().replace("\"", "\\x22") + '"';
  }
}
