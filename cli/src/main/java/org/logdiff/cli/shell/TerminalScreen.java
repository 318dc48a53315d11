package org.logdiff.cli.shell;

import java.io.IOError;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.utils.NonBlockingReader;
import org.logdiff.cli.console.Interruption;

/** What the pager must know of a terminal. */
final class TerminalScreen implements Pager.Screen {
  private static final int KEY_WAIT_MS = 100;

  private final Terminal terminal;
  private final Interruption interruption;

  /** How the terminal was before keys were read one by one; null while they are not. */
  private Attributes before;

  TerminalScreen(Terminal terminal, Interruption interruption) {
    this.terminal = terminal;
    this.interruption = interruption;
  }

  @Override
  public int columns() {
    return terminal.getColumns();
  }

  @Override
  public int rows() {
    return terminal.getRows();
  }

  /** It stays so until the command ends, because changing the terminal takes a process. */
  @Override
  public void seize() {
    try {
      if (before == null) {
        before = terminal.enterRawMode();
      }
    } catch (IOError e) { // Ctrl-C has reached that process too
      interruption.request();
    }
  }

  /** Negative if the user wants the command to end. */
  @Override
  public int key() {
    try {
      NonBlockingReader keys = terminal.reader();
      while (!interruption.isRequested()) {
        int key = keys.read(KEY_WAIT_MS);
        if (key != NonBlockingReader.READ_EXPIRED) {
          return key;
        }
      }
      return -1;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void release() {
    if (before != null) {
      Attributes restored = before;
      before = null;
      terminal.setAttributes(restored);
    }
  }
}
