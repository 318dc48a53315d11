package org.logdiff.cli.output.text;

import java.util.Optional;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.decode.DecodedField;
import org.logdiff.cli.output.key.WellFormedText;
import org.logdiff.format.Bytes;

/** Keys and values in a phrase: escaped, and cut at a stated width. */
public final class ShownBytes {

  private static final int MESSAGE_FACTOR = 16;

  private final Printable printable;
  private final int cut;

  /**
   * @param cut bytes, or characters of a decoded text, that are shown; 0 for all
   */
  public ShownBytes(Printable printable, int cut) {
    this.printable = printable;
    this.cut = cut;
  }

  /** In quotes, with the size if some of it is cut off. */
  public String shown(Bytes bytes) {
    if (cut == 0 || bytes.length() <= cut) {
      return WellFormedText.of(bytes).map(printable::quoted).orElseGet(() -> quoted(bytes));
    }
    return quoted(Bytes.copyOf(bytes.toArray(), 0, cut))
        + ("... (" + cut + " of " + bytes.length() + " bytes)");
  }

  /** As JSON if it was decoded, and otherwise in quotes; the decoder's note follows. */
  public String shown(Bytes bytes, DecodedField decoded) {
    String text =
        decoded
            .translation()
            .map(this::message)
            .or(() -> decoded.json().map(this::decoded))
            .orElseGet(() -> shown(bytes));
    return withRemark(text, decoded.note());
  }

  /** The same, followed by the format and the schema. */
  public String shownWithSource(Bytes bytes, DecodedField decoded) {
    return withRemark(shown(bytes, decoded), decoded.source());
  }

  private String withRemark(String text, Optional<String> remark) {
    return remark.isEmpty() ? text : text + " (" + printable.text(remark.get()) + ")";
  }

  /** A decoded text, without quotes. */
  public String decoded(String text) {
    return cut(text, cut);
  }

  /** A message of an internal topic or of a schema: the names of its fields take room too. */
  public String message(String text) {
    return cut(text, (int) Math.min(Integer.MAX_VALUE, (long) cut * MESSAGE_FACTOR));
  }

  private String cut(String text, int most) {
    boolean whole = most == 0 || text.length() <= most;
    return printable.text(whole ? text : text.substring(0, most))
        + (whole ? "" : "... (" + most + " of " + text.length() + " characters)");
  }

  private static String quoted(Bytes bytes) {
    return '"' + bytes.toString().replace("\"", "\\x22") + '"';
  }
}
