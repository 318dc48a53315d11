package org.logdiff.cli.file;

import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Arrays;

/**
 * A small text that somebody has written or saved, with whatever ends of lines the editor, shell or
 * spreadsheet gave it.
 */
public final class InputText {
  private static final byte[] ZIP = {'P', 'K', 3, 4};
  private static final byte[] RTF = {'{', '\\', 'r', 't', 'f'};

  /** A copy of a terminal's output has these, and so has that of grep --color=always. */
  private static final String COLOUR_CODE = "\\e\\[[\\d;]{0,40}[mK]";

  /** What a mail or a chat puts before each line that it quotes. */
  private static final String QUOTATION = "(?m)^(?:[ \\t]*+>){1,20}+ ?";

  private InputText() {}

  /**
   * Reads it.
   *
   * @throws IOException if it cannot be read, has more than {@code limitBytes}, or is no plain text
   */
  public static String read(Path path, int limitBytes) throws IOException {
    byte[] bytes = InputFile.readAll(path, limitBytes);
    if (isOfficeDocument(bytes)) {
      throw new IOException("an office document; save it as plain text");
    }
    return decoded(bytes);
  }

  /**
   * Lines end with a line feed, and none is quoted with ">". Quotes and blanks are those of a
   * keyboard.
   */
  static String decoded(byte[] bytes) throws IOException {
    String text = Unicode.text(bytes);
    if (text.indexOf('\0') >= 0) {
      throw new IOException("not plain text in UTF-8; save it as UTF-8");
    }
    // Letters and blanks of full width, as East Asian keyboards type them, become ordinary ones.
    return Normalizer.normalize(text, Normalizer.Form.NFKC)
        .replaceAll("\r\n?|[\u0085\u2028\u2029]", "\n")
        .replaceAll(COLOUR_CODE, "")
        .replaceAll(QUOTATION, "")
        .replaceAll("[\u200b\u200e\u200f\u2060\ufeff]", "")
        .replaceAll("[\u201c\u201d\u201e\u00ab\u00bb]", "\"")
        .replaceAll("[\u2018\u2019\u201a]", "'");
  }

  public static boolean isOfficeDocument(byte[] start) {
    return startsWith(start, ZIP) || startsWith(start, RTF);
  }

  private static boolean startsWith(byte[] bytes, byte[] start) {
    return bytes.length >= start.length
        && Arrays.equals(bytes, 0, start.length, start, 0, start.length);
  }
}
