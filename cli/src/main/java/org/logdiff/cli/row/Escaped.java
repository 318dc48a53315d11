package org.logdiff.cli.row;

import java.util.Arrays;
import java.util.HexFormat;

/**
 * Bytes on one line: {@code \xNN} stands for a backslash and for each byte that is not printable
 * ASCII, as Kafka's {@code BytesDeserializer} prints them.
 */
public final class Escaped {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  private Escaped() {}

  public static String of(byte[] bytes) {
    StringBuilder text = new StringBuilder(bytes.length);
    for (byte each : bytes) {
      if (each >= ' ' && each <= '~' && each != '\\') {
        text.append((char) each);
      } else {
        HEX.toHexDigits(text.append("\\x"), each);
      }
    }
    return text.toString();
  }

  /** Any other character stands for its byte in ISO 8859-1, so a file may have UTF-8 unescaped. */
  public static byte[] bytes(String text) {
    byte[] bytes = new byte[text.length()];
    int length = 0;
    int at = 0;
    while (at < text.length()) {
      boolean isEscape = text.startsWith("\\x", at);
      bytes[length++] =
          (byte) (isEscape ? HexFormat.fromHexDigits(text, at + 2, at + 4) : text.charAt(at));
      at += isEscape ? 4 : 1;
    }
    return Arrays.copyOf(bytes, length);
  }
}
