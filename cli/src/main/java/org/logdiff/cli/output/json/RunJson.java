package org.logdiff.cli.output.json;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * When a document was made, and by whose rights.
 *
 * @param startedAt UTC
 * @param finishedAt UTC
 * @param user whose rights the program had; null if that is not to be told
 * @param host as the system calls it; null if it does not say, or that is not to be told
 */
public record RunJson(
    String startedAt, String finishedAt, String user, String host, String java, String system) {
  /** This process, from a time on until now. */
  public static RunJson since(Instant start, String host) {
    return new RunJson(
        /* startedAt= */ text(start),
        /* finishedAt= */ text(Instant.now()),
        /* user= */ System.getProperty("user.name"),
        host,
        /* java= */ System.getProperty("java.version"),
        /* system= */ System.getProperty("os.name") + " " + System.getProperty("os.version"));
  }

  private static String text(Instant time) {
    return time.truncatedTo(ChronoUnit.MILLIS).toString();
  }
}
