package org.logdiff.cli.console;

import java.io.IOException;
import java.io.Writer;

/**
 * Passes on a text that begins with its verdict. If the terminal is too short for the text, so that
 * the verdict has scrolled off, {@link #end} prints the verdict again.
 */
public final class TallText extends Writer {
  private final Writer out;
  private final int terminalLines;
  private final StringBuilder verdict = new StringBuilder();
  private boolean isInVerdict = true;
  private boolean isAtLineStart = true;
  private long lines;

  /** Repeats nothing unless the output is a terminal whose height {@code LINES} gives. */
  public TallText(Console console, Writer out) {
    this.out = out;
    String height = console.variable("LINES");
    terminalLines =
        console.outIsTerminal() && height.matches("[1-9]\\d{0,3}")
            ? Integer.parseInt(height)
            : Integer.MAX_VALUE;
  }

  @Override
  public void write(char[] text, int from, int length) throws IOException {
    for (int i = from; i < from + length; i++) {
      // Everything below the verdict is indented, or follows a blank line.
      isInVerdict &= !(isAtLineStart && Character.isWhitespace(text[i]));
      if (isInVerdict) {
        verdict.append(text[i]);
      }
      isAtLineStart = text[i] == '\n';
      lines += isAtLineStart ? 1 : 0;
    }
    out.write(text, from, length);
  }

  /** The next prompt takes a line too. */
  public void end() throws IOException {
    if (lines >= terminalLines) {
      out.append('\n').append(verdict);
    }
  }

  @Override
  public void flush() throws IOException {
    out.flush();
  }

  @Override
  public void close() throws IOException {
    flush();
  }
}
