package org.logdiff.cli.file;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.function.IOSupplier;
import org.apache.commons.io.input.BOMInputStream;

/**
 * Turns a file that somebody has saved into text. It is UTF-8, unless a byte order mark says
 * UTF-16, as PowerShell writes it. No code page is guessed, because a wrong guess changes a key.
 */
public final class Unicode {
  /** Stands in the text for a byte that is not of the encoding. */
  public static final char REPLACEMENT = '\uFFFD';

  private Unicode() {}

  /** The text without its byte order mark, and with a {@link #REPLACEMENT} for each stray byte. */
  public static BufferedReader reader(InputStream in) throws IOException {
    return reader(in, CodingErrorAction.REPLACE);
  }

  private static BufferedReader reader(InputStream in, CodingErrorAction onStrayByte)
      throws IOException {
    BOMInputStream bytes =
        BOMInputStream.builder()
            .setInputStream(in)
            .setByteOrderMarks(ByteOrderMark.UTF_8, ByteOrderMark.UTF_16LE, ByteOrderMark.UTF_16BE)
            .get();
    Charset charset = Charset.forName(bytes.hasBOM() ? bytes.getBOMCharsetName() : "UTF-8");
    return new BufferedReader(
        new InputStreamReader(bytes, charset.newDecoder().onMalformedInput(onStrayByte)));
  }

  /** The whole text, as {@link #reader} gives it. */
  public static String text(byte[] bytes) throws IOException {
    return IOUtils.toString(reader(new ByteArrayInputStream(bytes)));
  }

  /** Text that must be in UTF-8, without its byte order mark. */
  public static String strictUtf8(byte[] bytes) throws CharacterCodingException {
    String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    return text.indexOf(ByteOrderMark.UTF_BOM) == 0 ? text.substring(1) : text;
  }

  /** The number of the first line with a {@link #REPLACEMENT}; empty if no byte is stray. */
  public static OptionalLong lineOfStrayByte(IOSupplier<InputStream> file) throws IOException {
    try (BufferedReader text = reader(file.get(), CodingErrorAction.REPORT)) {
      text.transferTo(Writer.nullWriter());
      return OptionalLong.empty();
    } catch (CharacterCodingException e) {
      // The decoder reads ahead, so its exception does not tell the line.
      try (BufferedReader text = reader(file.get())) {
        return OptionalLong.of(
            1 + text.lines().takeWhile(line -> line.indexOf(REPLACEMENT) < 0).count());
      }
    }
  }
}
