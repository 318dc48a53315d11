package org.logdiff.cli.decide;

import java.io.IOException;
import java.nio.file.Path;

/** A file or an answer cannot be used. The message says why, in whole sentences. */
final class BadInput extends IOException {
  private static final long serialVersionUID = 1L;

  BadInput(String message) {
    super(message);
  }

  BadInput(Path file, long line, String message) {
    this(file + ", line " + line + ": " + message);
  }
}
