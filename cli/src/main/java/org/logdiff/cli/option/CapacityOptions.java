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
          "Off-heap memory for the tables of keys, such as 512m. Default: a quarter of the"
              + " free memory.")
  private long memoryBytes;

  public long memoryBytes() {
    return memoryBytes;
  }
}
