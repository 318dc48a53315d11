package org.logdiff.cli.option;

import java.util.function.IntSupplier;
import org.logdiff.cli.console.Console;
import org.logdiff.format.disk.ReadingPace;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/**
 * How gently a command reads, for all that may read much. It has only to name this as a mixin: the
 * pace is set around it.
 */
public final class ReadingOptions {
  private static final String IO_NICE = "--io-nice";

  @Option(
      names = IO_NICE,
      paramLabel = "RATE",
      converter = MemorySize.class,
      description =
          "For use next to a running broker: read at most RATE bytes per second, such as 100M,"
              + " and bypass the page cache where the file system allows it.")
  private Long bytesPerSecond;

  /** Runs a command at the pace that its arguments ask for. */
  public static int atPace(ParseResult command, Console console, IntSupplier run) {
    Long wanted = command.matchedOptionValue(IO_NICE, null);
    if (wanted == null) {
      return run.getAsInt();
    }
    try (ReadingPace pace = console.view().beginPace(wanted)) {
      int status = run.getAsInt();
      if (pace.filesThroughCache() > 0) {
        console.advise(
            IO_NICE
                + ": files read through the page cache, because their file system has no direct I/O: "
                + pace.filesThroughCache());
      }
      return status;
    }
  }
}
