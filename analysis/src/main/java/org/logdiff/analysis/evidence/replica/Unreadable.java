package org.logdiff.analysis.evidence.replica;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import org.logdiff.format.privacy.Shown;

/** What people are told about a file that cannot be read. */
public final class Unreadable {
  private Unreadable() {}

  /** Which file, and why. */
  public static String why(IOException e) {
    if (e instanceof AccessDeniedException denied) {
      return Shown.path(denied.getFile())
          + ": permission denied; run as a user who can read the broker's files";
    }
    if (e instanceof NoSuchFileException gone) {
      return Shown.path(gone.getFile())
          + ": vanished while it was read; a running broker replaces files when it cleans, and deletes them by retention";
    }
    return e.getMessage() == null ? e.getClass().getSimpleName() : Shown.message(e);
  }
}
