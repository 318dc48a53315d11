package org.logdiff.repair.run;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.logdiff.cli.console.Console;
import org.logdiff.live.ClientSettings;
import org.logdiff.repair.cluster.Cluster;

/** All that a repair uses beside its files and its console. A test gives a model. */
public interface Outside {
  /**
   * @param patience how long a broker may take to answer
   */
  Cluster connect(ClientSettings settings, Duration patience);

  /** Runs a command of logdiff, and returns its exit status. */
  int logdiff(Console console, List<String> arguments);

  Output kubectl(List<String> arguments) throws IOException;

  /** Runs a task in the background, more often than a broker can restart, until it is closed. */
  Closeable watch(Runnable look);

  /** Of a clock that only shows how much time has passed. */
  long elapsedMs();

  void sleep(long ms);

  /** What a program has printed. */
  record Output(int status, String out, String err) {}
}
