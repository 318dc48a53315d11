package org.logdiff.analysis.evidence.brokerlog;

import java.io.IOException;
import java.io.Reader;

/** Reads lines in bounded memory. The rest of a line that is too long can be streamed. */
final class LineReader {
  /** A line that lists the partitions of a fetcher has about 120 characters for each. */
  private static final int MOST_LINE_CHARS = 1 << 20;

  private final Reader text;
  private final char[] buffer = new char[1 << 16];
  private String piece = "";
  private int position;
  private long number;
  private boolean isCut;

  LineReader(Reader text) {
    this.text = text;
  }

  /** The next line, or its beginning; null after the last. */
  String next() throws IOException {
    while (isCut) {
      nextPart();
    }
    if (!hasMore()) {
      return null;
    }
    number++;
    String first = nextPart();
    if (!isCut) {
      return first;
    }
    StringBuilder line = new StringBuilder(first);
    while (isCut && line.length() < MOST_LINE_CHARS) {
      line.append(nextPart());
    }
    return line.toString();
  }

  /** Of the current line, from 1. */
  long number() {
    return number;
  }

  /** Whether the current line goes on. */
  boolean isCut() {
    return isCut;
  }

  private boolean hasMore() throws IOException {
    if (position >= piece.length()) {
      piece = new String(buffer, 0, Math.max(0, text.read(buffer)));
      position = 0;
    }
    return position < piece.length();
  }

  private String nextPart() throws IOException {
    isCut = hasMore();
    int end = piece.indexOf('\n', position);
    isCut &= end < 0;
    String part = piece.substring(position, end < 0 ? piece.length() : end);
    position += part.length() + 1;
    return part;
  }

  /**
   * Streams the text from the current line on. No call returns parts of two lines, so {@link
   * #number} is the line that the caller has reached.
   *
   * @param head the part of the current line that was returned already
   */
  Reader from(String head) {
    return new Reader() {
      private String part = head;
      private int at;

      @Override
      public int read(char[] into, int offset, int length) throws IOException {
        while (at == part.length()) {
          String more = isCut ? nextPart() : next();
          if (more == null) {
            return -1;
          }
          part = more;
          at = 0;
        }
        int count = Math.min(length, part.length() - at);
        part.getChars(at, at + count, into, offset);
        at += count;
        return count;
      }

      @Override
      public void close() {
        // The lines after the document are still to be read.
      }
    };
  }
}
