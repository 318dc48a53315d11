package org.logdiff.cli.compare.html;

import java.util.ArrayList;
import java.util.List;

/** Bytes as hexadecimal digits, narrow enough for a phone: position, eight bytes, characters. */
final class HexDump {
  private static final int BYTES_PER_LINE = 8;

  private HexDump() {}

  /**
   * Lines of text, the first bytes in the first.
   *
   * @param most how many bytes are shown
   * @param position of the first byte in its file
   */
  static List<String> of(byte[] bytes, int most, long position) {
    int length = Math.min(bytes.length, most);
    List<String> lines = new ArrayList<>();
    for (int at = 0; at < length; at += BYTES_PER_LINE) {
      StringBuilder line = new StringBuilder("%06x ".formatted(position + at));
      StringBuilder characters = new StringBuilder();
      for (int i = at; i < at + BYTES_PER_LINE; i++) {
        line.append(i < length ? " %02x".formatted(bytes[i]) : "   ");
        if (i < length) {
          characters.append(bytes[i] > ' ' && bytes[i] < 0x7f ? (char) bytes[i] : '.');
        }
      }
      lines.add(line.append("  ").append(characters).toString());
    }
    return lines;
  }
}
