package org.logdiff.cli.row;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a file of rows, and looks one row ahead. */
public final class RowReader implements Closeable {
  private final BufferedReader lines;
  private long lineNumber;
  private long readBytes;
  private Row next;

  public RowReader(Path file) throws IOException {
    lines = Files.newBufferedReader(file, ISO_8859_1);
  }

  /** Null at the end of the file. */
  public Row peek() throws IOException {
    String line = next == null ? lines.readLine() : null;
    if (line != null) {
      lineNumber++;
      readBytes += line.length();
      next =
          Row.parse(line)
              .orElseThrow(() -> new IOException("row " + lineNumber + " of the keys is damaged"));
    }
    return next;
  }

  public long readBytes() {
    return readBytes;
  }

  public Row take() throws IOException {
    Row taken = peek();
    next = null;
    return taken;
  }

  @Override
  public void close() throws IOException {
    lines.close();
  }
}
