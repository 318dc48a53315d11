package org.logdiff.cli.fleet;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.logdiff.analysis.replica.slim.SlimCopies;
import org.logdiff.format.disk.StandIns;

/** Removes what was unpacked of a cluster when the last task of this process is done with it. */
final class ClusterLease {
  private static final Map<Path, Integer> USERS = new HashMap<>();

  private ClusterLease() {}

  interface Use<T, E extends Exception> {
    T run() throws E;
  }

  static <T, E extends Exception> T during(Path cluster, Use<T, E> use) throws E {
    count(cluster, 1);
    try {
      return use.run();
    } finally {
      count(cluster, -1);
    }
  }

  private static synchronized void count(Path cluster, int change) {
    if (USERS.merge(cluster, change, Integer::sum) == 0) {
      USERS.remove(cluster);
      StandIns.forget(cluster);
      SlimCopies.forget(cluster);
    }
  }
}
