package org.logdiff.repair.writer;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.row.Message;
import org.logdiff.repair.writer.WatchedKeys.State;

/** What has become of the rows of one partition. */
final class Tally {
  private static final int MOST_NAMED = 5;

  private final Map<State, Long> skipped = new EnumMap<>(State.class);
  private final Map<State, List<String>> named = new EnumMap<>(State.class);
  private long deletions;
  private long values;
  private long newTimestamps;

  void add(Message message, State state, TopicRules topic) {
    if (state != State.DUE) {
      if (skipped.merge(state, 1L, Long::sum) <= MOST_NAMED) {
        named.computeIfAbsent(state, any -> new ArrayList<>()).add(message.key());
      }
    } else if (message.value() == null) {
      deletions++;
    } else {
      values++;
      if (topic.stamped(message, System.currentTimeMillis()).timestampMs()
          != message.timestampMs()) {
        newTimestamps++;
      }
    }
  }

  void report(Session session, TopicPartition partition, boolean isDryRun) {
    List<String> written = new ArrayList<>();
    if (values > 0) {
      written.add(count(values, "value"));
    }
    if (deletions > 0) {
      written.add(count(deletions, "deletion"));
    }
    if (written.isEmpty()) {
      session.say("Nothing is written to %s.", partition);
    } else {
      session.say(
          isDryRun ? "It would write %s to %s." : "%s written to %s and read back.",
          String.join(" and ", written),
          partition);
    }
    if (newTimestamps > 0) {
      session.say(
          "  The present time replaces the timestamp of %s, because of the topic's retention or its rules for timestamps.",
          count(newTimestamps, "value"));
    }
    reportSkipped(session, State.ALREADY_WRITTEN, "that the script has already written");
    reportSkipped(session, State.WRITTEN_SINCE, "that a producer has written since");
    reportSkipped(session, State.OPEN, "with a newer record in or behind an open transaction");
    reportSkipped(session, State.EXPIRED, "that retention has removed since");
  }

  private void reportSkipped(Session session, State state, String reason) {
    if (skipped.containsKey(state)) {
      long count = skipped.get(state);
      session.say(
          "  Skipped %s %s: %s%s",
          count(count, "key"),
          reason,
          String.join(", ", named.get(state)),
          count > MOST_NAMED ? " and " + (count - MOST_NAMED) + " more" : "");
    }
  }

  static String count(long number, String noun) {
    return number + " " + noun + (number == 1 ? "" : "s");
  }
}
