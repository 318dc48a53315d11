package org.logdiff.analysis.cleaner;

import java.io.IOException;
import java.nio.file.Path;

/** What a pass leaves cannot be written. Nothing is wrong with the evidence. */
@Deprecated(since = "0.1.0")
public final class UnwritableOutputException extends IOException {
  private static final long serialVersionUID = 1;

  /**
   * @param output file or directory
   */
  public UnwritableOutputException(Path output, String reason, IOException cause) {
    super("cannot write " + output + ": " + reason + "; the output is incomplete", cause);
  }
}
