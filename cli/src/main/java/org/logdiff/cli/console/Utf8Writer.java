package org.logdiff.cli.console;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;

/** Writes text as UTF-8, and what is ASCII already without encoding it. */
public final class Utf8Writer extends Writer {
  /** The JVM copies what it writes: so much stays in the processor's cache. */
  private static final int PIECE_BYTES = 64 << 10;

  private final OutputStream stream;
  private final Writer encoder;

  /** Whether the encoder may hold text, which must come before the next bytes. */
  private boolean hasText;

  /** Closes the stream when it is closed. */
  public Utf8Writer(OutputStream stream) {
    this.stream = stream;
    this.encoder = new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8));
  }

  @Override
  public void write(char[] chars, int from, int length) throws IOException {
    hasText = true;
    encoder.write(chars, from, length);
  }

  @Override
  public void write(String text, int from, int length) throws IOException {
    hasText = true;
    encoder.write(text, from, length);
  }

  /** For what is no text. */
  public OutputStream bytes() throws IOException {
    // Flushing costs a system call, and some callers come once for each record.
    if (hasText) {
      flush();
    }
    return stream;
  }

  /** Writes the first bytes of an array. */
  public void writeAscii(byte[] ascii, int length) throws IOException {
    OutputStream bytes = bytes();
    for (int at = 0; at < length; at += PIECE_BYTES) {
      bytes.write(ascii, at, Math.min(PIECE_BYTES, length - at));
    }
  }

  @Override
  public void flush() throws IOException {
    hasText = false;
    encoder.flush();
  }

  @Override
  public void close() throws IOException {
    encoder.close();
  }
}
