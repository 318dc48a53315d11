package org.logdiff.cli.shell;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.logdiff.cli.console.Interruption;

/**
 * Lets results through a screen at a time. When somebody has seen enough, the rest is dropped and
 * the command is asked to end.
 */
final class Pager extends OutputStream {
  /** Short enough for the narrowest terminal. */
  private static final String MORE = "-- more (space, b, /, q) --";

  /** How far one can go back. */
  private static final int KEPT_ROWS = 10_000;

  private static final int ESCAPE = 0x1b;

  /** The terminal, as far as it is needed here. */
  interface Screen {
    /** Columns and rows now; 0 for a terminal that does not say. To ask may take a process. */
    int columns();

    int rows();

    /** From now on keys are read one by one, and are not echoed. */
    default void seize() {}

    /** Waits for a key; negative if there will be none. */
    int key();

    /** No further key is wanted now. */
    void release();
  }

  private final OutputStream target;
  private final Screen screen;
  private final Interruption interruption;
  private int columns;
  private int rows;
  private int rowsLeft;
  private int column;
  private boolean isInEscape;
  private boolean isDropping;
  private final List<byte[]> kept = new ArrayList<>();
  private final ByteArrayOutputStream row = new ByteArrayOutputStream();
  private String sought = "";
  private boolean isSearching;

  /** Takes the results instead of the screen; null if nothing does. */
  private OutputStream pipe;

  Pager(OutputStream target, Screen screen, Interruption interruption) {
    this.target = target;
    this.screen = screen;
    this.interruption = interruption;
  }

  /** Before a command: a new screen. */
  void begin() {
    measure();
    rowsLeft = rows - 1;
    column = 0;
    isInEscape = false;
    isDropping = false;
    isSearching = false;
    pipe = null;
    kept.clear();
    row.reset();
  }

  /** Sends the results of this command to another program. */
  void divert(OutputStream program) {
    pipe = program;
  }

  /** Only while nothing is written, for it takes longer than writing a page. */
  private void measure() {
    columns = screen.columns();
    rows = screen.rows();
  }

  /** After a command. */
  void end() {
    if (isSearching) {
      try {
        show("not found\n");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    screen.release();
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    if (pipe != null) {
      try {
        pipe.write(bytes, from, length);
      } catch (IOException e) {
        interruption.satisfy(); // it has seen enough
      }
      return;
    }
    int written = from;
    for (int at = from; at < from + length; at++) {
      if (isDropping || interruption.isRequested()) {
        return;
      }
      if (rows > 1) {
        row.write(bytes[at]);
      }
      if (advance(bytes[at]) && rows > 1) {
        if (!isSearching) {
          target.write(bytes, written, at + 1 - written);
        }
        written = at + 1;
        endRow();
      }
    }
    if (!isDropping && !isSearching) {
      target.write(bytes, written, from + length - written);
    }
  }

  private void endRow() throws IOException {
    if (kept.size() == 2 * KEPT_ROWS) {
      kept.subList(0, KEPT_ROWS).clear();
    }
    kept.add(row.toByteArray());
    row.reset();
    if (isSearching && matches(kept.size() - 1)) {
      isSearching = false;
      target.write(kept.get(kept.size() - 1));
    }
    if (!isSearching && --rowsLeft == 0) {
      ask();
    }
  }

  private boolean matches(int keptRow) {
    return new String(kept.get(keptRow), StandardCharsets.UTF_8).contains(sought);
  }

  @Override
  public void flush() throws IOException {
    target.flush();
  }

  /** Whether a row of the screen is full after this byte. */
  private boolean advance(byte b) {
    if (b == '\n') {
      column = 0;
      return true;
    }
    if (isInEscape) {
      isInEscape = !(b >= 'A' && b <= 'Z' || b >= 'a' && b <= 'z');
      return false;
    }
    if (b == ESCAPE) {
      isInEscape = true;
      return false;
    }
    boolean startsCharacter = (b & 0xc0) != 0x80;
    column += startsCharacter ? 1 : 0;
    if (columns > 0 && column > columns) {
      column = 1;
      return true;
    }
    return false;
  }

  /** Returns when rows are wanted that have not come yet. */
  private void ask() throws IOException {
    for (int next = kept.size(); rowsLeft == 0; ) {
      screen.seize(); // a key may be pressed as soon as the question is on the screen
      show(MORE);
      int key = screen.key();
      measure(); // somebody may have pulled at the window meanwhile
      show("\r" + " ".repeat(MORE.length()) + "\r");
      if (key < 0 || key == 'q' || key == 'Q' || key == ESCAPE) {
        isDropping = true;
        interruption.satisfy();
        return;
      }
      rowsLeft = key == '\r' || key == '\n' ? 1 : Math.max(1, rows - 1);
      if (key == 'b') {
        next = Math.max(0, next - 2 * rowsLeft);
      } else if (key == '/' || key == 'n') {
        sought = key == '/' ? typed() : sought;
        next =
            IntStream.range(next, kept.size())
                .filter(this::matches)
                .findFirst()
                .orElse(kept.size());
        isSearching = next == kept.size();
      }
      for (; rowsLeft > 0 && next < kept.size(); rowsLeft--) {
        target.write(kept.get(next++));
      }
    }
  }

  private String typed() throws IOException {
    StringBuilder text = new StringBuilder();
    show("/");
    for (int key = screen.key(); key >= 0 && key != '\r' && key != '\n'; key = screen.key()) {
      if (!Character.isISOControl(key)) {
        text.append((char) key);
        show(Character.toString(key));
      } else if (!text.isEmpty()) {
        text.setLength(text.length() - 1);
        show("\b \b");
      }
    }
    show("\n");
    return text.toString();
  }

  private void show(String text) throws IOException {
    target.write(text.getBytes(StandardCharsets.UTF_8));
    target.flush();
  }
}
