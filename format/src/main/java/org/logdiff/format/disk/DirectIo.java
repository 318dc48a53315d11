package org.logdiff.format.disk;

import java.nio.file.OpenOption;

/** The option that opens a file with {@code O_DIRECT}. */
final class DirectIo {
  /**
   * Java has no other way to read past the page cache. The option is looked up by name, because
   * javac warns about each use of the module jdk.unsupported, and that warning cannot be
   * suppressed.
   */
  static final OpenOption OPTION = lookUp();

  private DirectIo() {}

  private static OpenOption lookUp() {
    try {
      return (OpenOption)
          Class.forName("com.sun.nio.file.ExtendedOpenOption").getField("DIRECT").get(null);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this Java lacks the module jdk.unsupported", e);
    }
  }
}
