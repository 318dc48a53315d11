package org.logdiff.cli.option;

import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** How many threads a command may use. */
public class ThreadsOption {
  @Option(
      names = "--threads",
      paramLabel = "N",
      description = "The number of threads. Default: one per processor.")
  private int threads = Runtime.getRuntime().availableProcessors();

  /**
   * @throws ParameterException if they are too few
   */
  public int threads(CommandLine command) {
    if (threads < 1) {
      throw new ParameterException(command, "--threads must be at least 1, not " + threads);
    }
    return threads;
  }
}
