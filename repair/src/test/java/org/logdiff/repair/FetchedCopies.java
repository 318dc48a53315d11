package org.logdiff.repair;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Changes the copies that a test has fetched. */
final class FetchedCopies {
  private FetchedCopies() {}

  /**
   * A broker that has served its copy counts as running, so this makes a stopped broker's log dir
   * of it.
   */
  static void stopCleanly(Path logDir, long endOffset) throws IOException {
    Files.delete(logDir.resolve("logdiff-broker.json"));
    Files.delete(logDir.resolve("foo-0/logdiff-replica.json"));
    Files.createFile(logDir.resolve(".kafka_cleanshutdown"));
    Files.writeString(
        logDir.resolve("replication-offset-checkpoint"), "0\n1\nfoo 0 " + endOffset + "\n");
  }
}
