package org.logdiff.analysis.diagnosis.cleaner;

import java.io.IOException;
import java.nio.file.Path;
import org.logdiff.format.privacy.Shown;

/** What a pass leaves cannot be written. Nothing is wrong with the evidence. */
public final class UnwritableOutputException extends IOException {
  private static final long serialVersionUID = 1;

  /**
   * @param output file or directory
   */
  public UnwritableOutputException(Path output, String reason, IOException cause) {
    super(
        "cannot write " + Shown.path(output) + ": " + reason + "; the output is incomplete", cause);
  }
}
