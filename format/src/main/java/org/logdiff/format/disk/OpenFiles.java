package org.logdiff.format.disk;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How many files may be kept open. One that is kept cannot be taken away by a running broker, so as
 * many are kept as the process's limit allows; the JVM has raised that to the hard one.
 */
final class OpenFiles {
  /** Below this nobody needs to ask for the limit. */
  private static final int FEW = 48;

  private static final int USUAL_LIMIT = 1024;
  private static final AtomicInteger KEPT = new AtomicInteger();
  private static volatile int most;

  private OpenFiles() {}

  /** Whether one more may be kept; if so, {@link #release} must follow. */
  static boolean keep() {
    int kept = KEPT.incrementAndGet();
    if (kept > FEW && most == 0) {
      most = limit() / 2; // the rest is for jars, listings and reads of the others
    }
    if (kept <= Math.max(FEW, most)) {
      return true;
    }
    release();
    return false;
  }

  static void release() {
    KEPT.decrementAndGet();
  }

  private static int limit() {
    try {
      Matcher line =
          Pattern.compile("Max open files +(\\d{1,9})").matcher(ReadOnlyFile.limitsOfProcess());
      return line.find() ? Integer.parseInt(line.group(1)) : USUAL_LIMIT;
    } catch (IOException e) {
      return USUAL_LIMIT; // not Linux
    }
  }
}
