package org.logdiff.cli.inspect;

import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.output.text.Page;
import org.logdiff.format.FieldBytes;

/** Bytes in hexadecimal, each line with its position and the field that it belongs to. */
final class HexLines {
  private static final int BYTES_A_LINE = 12;
  private static final int LINES = 8;

  private static final Set<String> VALUES = Set.of("value", "headerKey", "headerValue");

  /** In which keys and values may lie. */
  private static final Set<String> MIXED = Set.of("records", "unknown");

  private final Page page;
  private final int indent;

  HexLines(Page page, int indent) {
    this.page = page;
    this.indent = indent;
  }

  /** All fields; there are no keys or values among them. */
  void render(List<FieldBytes> layout) throws IOException {
    render(layout, true, true);
  }

  void render(List<FieldBytes> layout, boolean showsKeys, boolean showsValues) throws IOException {
    for (FieldBytes field : layout) {
      boolean isKey = field.name().equals("key");
      boolean isValue = VALUES.contains(field.name());
      boolean isMixed = MIXED.contains(field.name());
      boolean isHidden = (isKey || isMixed) && !showsKeys || (isValue || isMixed) && !showsValues;
      if (isHidden) {
        row(
            field.position(),
            "(" + Figures.count(field.bytes().length(), "byte") + ")",
            field.name());
      } else {
        shown(field);
      }
    }
  }

  private void shown(FieldBytes field) throws IOException {
    byte[] all = field.bytes().toArray();
    String name = field.name();
    for (int at = 0; at < Math.max(1, all.length); at += BYTES_A_LINE) {
      if (at == BYTES_A_LINE * LINES) {
        row(field.position() + at, "... " + (all.length - at) + " more bytes", "");
        return;
      }
      int to = Math.min(all.length, at + BYTES_A_LINE);
      String digits = HexFormat.ofDelimiter(" ").formatHex(all, at, to);
      row(field.position() + at, digits, name);
      name = "";
    }
  }

  private void row(int position, String hex, String name) throws IOException {
    int columns = BYTES_A_LINE * 3 + 1;
    page.row(
        List.of(
            Page.Piece.plain(
                "%s%6d  %s%s"
                    .formatted(
                        " ".repeat(indent),
                        position,
                        hex + " ".repeat(Math.max(0, columns - hex.length())),
                        name))));
  }
}
