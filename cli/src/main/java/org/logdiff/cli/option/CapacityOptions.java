package org.logdiff.cli.option;

import picocli.CommandLine.Option;

/** Threads and memory, for the commands that compare. */
public final class CapacityOptions extends ThreadsOption {
  @Option(
      names = "--memory",
      paramLabel = "SIZE",
      defaultValue = MemoryBudget.AUTO,
      converter = MemoryBudget.class,
      description =
          "How much memory tables outside the heap may take, as in 512m. Default: a quarter of what is free.")
  private long memoryBytes;

  public long memoryBytes() {
    return memoryBytes;
  }
}
