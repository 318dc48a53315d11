package org.logdiff.analysis.model;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.SplittableRandom;
import java.util.StringJoiner;

/**
 * What a coordinator writes to its partition of an internal topic, as {@link InternalEntries}. One
 * service runs all the time. Short jobs leave entries behind, which expire.
 */
public final class CoordinatorWorkload implements Workload {
  /** Kafka's default for offsets.retention.minutes and for transactional.id.expiration.ms. */
  private static final long EXPIRATION_MS = Duration.ofDays(7).toMillis();

  /** What happens during the outage. Entries of jobs expire in each case. */
  public enum Kind {
    GROUPS_EXPIRE,
    GROUP_IS_DELETED,

    /** The producer that committed the offsets writes no more. */
    OFFSETS_ARE_COMMITTED_IN_TRANSACTION,
    TRANSACTIONAL_IDS_EXPIRE
  }

  private record Job(String name, long endedMs) {}

  private final Kind kind;
  private final SplittableRandom random;
  private final Deque<Job> unexpired = new ArrayDeque<>();
  private int day;

  public CoordinatorWorkload(Kind kind, long seed) {
    this.kind = kind;
    random = new SplittableRandom(seed);
  }

  @Override
  public String daily(long nowMs) {
    StringJoiner steps = new StringJoiner(" ");
    if (day == 0 && hasGroups()) {
      steps.add("group/service=+" + nowMs);
    }
    steps.add((hasGroups() ? "offset/service/0=" : "txn/service=") + nowMs);
    day++;
    if (day % 3 == 0 || random.nextInt(5) == 0) {
      unexpired.add(new Job("job-" + day, nowMs));
      steps.add(entries("job-" + day, Long.toString(nowMs)));
    }
    while (!unexpired.isEmpty() && unexpired.peek().endedMs + EXPIRATION_MS <= nowMs) {
      steps.add(entries(unexpired.remove().name, HistoryText.TOMBSTONE));
    }
    return steps.toString();
  }

  @Override
  public String beforeKill(long nowMs) {
    return switch (kind) {
      case GROUP_IS_DELETED -> entries("team", Long.toString(nowMs));
      case OFFSETS_ARE_COMMITTED_IN_TRANSACTION -> "writer: begin offset/service/0=" + nowMs;
      case GROUPS_EXPIRE, TRANSACTIONAL_IDS_EXPIRE -> "";
    };
  }

  @Override
  public String afterKill(long nowMs) {
    return switch (kind) {
      case GROUP_IS_DELETED -> entries("team", HistoryText.TOMBSTONE);
      case OFFSETS_ARE_COMMITTED_IN_TRANSACTION -> "writer: commit";
      case GROUPS_EXPIRE, TRANSACTIONAL_IDS_EXPIRE -> "";
    };
  }

  @Override
  public String afterReturn() {
    return "";
  }

  private boolean hasGroups() {
    return kind != Kind.TRANSACTIONAL_IDS_EXPIRE;
  }

  private String entries(String name, String value) {
    return hasGroups()
        ? "[offset/%1$s/0=%2$s offset/%1$s/1=%2$s group/%1$s=%2$s]".formatted(name, value)
        : "txn/" + name + "=" + value;
  }
}
