package org.logdiff.analysis.evidence.replica.intake;

import java.util.regex.Pattern;
import org.logdiff.format.disk.DirectoryEntry;

/** Recognises Redpanda's files. Redpanda speaks Kafka's protocol, but has its own disk format. */
final class RedpandaFiles {
  static final String REFUSAL =
      "is Redpanda's data, whose format logdiff does not read; give the log dirs of Apache Kafka brokers";

  /** The base offset, the Raft term and the version of the format, as in {@code 0-1-v1.log}. */
  private static final Pattern SEGMENT = Pattern.compile("\\d+-\\d+-v\\d+\\.log");

  private RedpandaFiles() {}

  static boolean isSegment(DirectoryEntry entry) {
    return !entry.isDirectory() && SEGMENT.matcher(entry.name()).matches();
  }
}
