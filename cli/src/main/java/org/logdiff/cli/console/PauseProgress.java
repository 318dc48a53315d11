package org.logdiff.cli.console;

/**
 * Shows how much has been read whenever the output on a terminal pauses, as it does while a filter
 * finds nothing. The next output wipes the line, and so does other progress. The command must write
 * whole lines, on the thread that reads.
 */
public final class PauseProgress implements AutoCloseable {
  private static final long BYTES_BETWEEN_UPDATES = 4L << 20;

  private final Console console;
  private long bytesRead;
  private long bytesShown;

  /** Null since the last output, so that each pause gets the patience of a new line. */
  private ProgressLine line;

  public PauseProgress(Console console) {
    this.console = console;
    console.beforeOutput(this::wipe);
  }

  /** Takes note of further bytes. */
  public void read(long bytes) {
    bytesRead += bytes;
    if (bytesRead - bytesShown >= BYTES_BETWEEN_UPDATES && console.hasOneScreen()) {
      bytesShown = bytesRead;
      console.out().flush(); // the rows that were found so far need not wait for the end
      draw();
    }
  }

  /** Another thread may complain meanwhile, as that of a decoding program does. */
  private synchronized void draw() {
    line = line == null ? console.progress() : line;
    line.read(bytesRead);
  }

  private synchronized void wipe() {
    if (line != null) {
      line.close();
      line = null;
    }
  }

  @Override
  public void close() {
    wipe();
    console.beforeOutput(() -> {});
  }
}
