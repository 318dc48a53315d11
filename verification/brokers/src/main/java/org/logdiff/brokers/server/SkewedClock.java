package org.logdiff.brokers.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Shifts the wall clock of a server, on Linux with a C compiler. Kafka's own {@code Time} would not
 * do, because a broker stamps its markers with {@code System.currentTimeMillis}. The monotonic
 * clock and the times of files stay true.
 */
public final class SkewedClock {
  private static final String SOURCE =
      """
      #define _GNU_SOURCE
      #include <dlfcn.h>
      #include <time.h>

      int clock_gettime(clockid_t clock, struct timespec *now) {
        static int (*next)(clockid_t, struct timespec *);
        if (!next) next = dlsym(RTLD_NEXT, "clock_gettime");
        int status = next(clock, now);
        if (status == 0 && clock == CLOCK_REALTIME) {
          long long ns = now->tv_sec * 1000000000LL + now->tv_nsec + AHEAD_MS * 1000000LL;
          now->tv_sec = ns / 1000000000;
          now->tv_nsec = ns % 1000000000;
        }
        return status;
      }
      """;

  private SkewedClock() {}

  /** Takes effect at the server's next start. */
  public static void set(Server server, int aheadMs) throws IOException, InterruptedException {
    if (aheadMs == 0) {
      return;
    }
    Path source = Files.writeString(server.home().resolveSibling("clock.c"), SOURCE);
    String library = source.resolveSibling(server.name() + "-clock.so").toString();
    ProcessBuilder compiler =
        new ProcessBuilder(
            "cc",
            "-shared",
            "-fPIC",
            "-DAHEAD_MS=" + aheadMs,
            "-o",
            library,
            source.toString(),
            "-ldl");
    if (compiler.inheritIO().start().waitFor() != 0) {
      throw new IOException("cc could not compile " + source);
    }
    server.environment.put("LD_PRELOAD", library);
  }
}
