package org.logdiff.format.privacy;

import java.util.regex.Pattern;

/** The names of files that are the same in every cluster, and so reveal nothing. */
public final class KafkaFileNames {
  private static final Pattern NAMES =
      Pattern.compile(
          "(\\d{20}(-\\d{10}(-\\d+)?)?\\.(log|index|timeindex|txnindex|snapshot|checkpoint)"
              + "|(leader-epoch|(recovery-point|replication|log-start|cleaner)-offset)-checkpoint"
              + "|partition\\.metadata|quorum-state|bootstrap\\.checkpoint|remote-log-index-cache"
              + "|(meta|server|broker|controller)\\.properties|\\.kafka_cleanshutdown|\\.lock|lost\\+found)"
              + "(\\.(deleted|cleaned|swap|part|tmp|gz|zst|bz2|xz))*");

  private KafkaFileNames() {}

  public static boolean has(String name) {
    return NAMES.matcher(name).matches();
  }
}
