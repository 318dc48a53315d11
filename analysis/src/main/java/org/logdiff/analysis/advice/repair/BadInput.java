package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.nio.file.Path;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.format.privacy.Shown;

/** A file or an answer cannot be used. The message says why, in whole sentences. */
public class BadInput extends IOException {
  private static final long serialVersionUID = 1L;

  public BadInput(String message) {
    super(message);
  }

  public BadInput(Path file, long line, String message) {
    this(Shown.path(file) + ", line " + line + ": " + message);
  }

  static String keys(long count) {
    return Figures.count(count, "key");
  }
}
