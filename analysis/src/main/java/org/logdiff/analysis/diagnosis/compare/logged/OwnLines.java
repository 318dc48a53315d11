package org.logdiff.analysis.diagnosis.compare.logged;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;

/** Keeps out the lines about an earlier topic of the same name, and about another cluster. */
final class OwnLines {
  /** The brokers create a partition at about the same time. */
  private static final long MOST_CREATION_MS = 60_000;

  private OwnLines() {}

  /**
   * Drops all lines up to the topic's last creation.
   *
   * @param topicId of the replicas; null if it is unknown
   */
  static List<LogLine> of(List<LogLine> lines, String topicId) throws UnusableLogs {
    Map<Integer, Integer> epochs = new HashMap<>();
    Map<Integer, Integer> firstOwn = new HashMap<>();
    LogLine foreign = null;
    long createdMs = Long.MIN_VALUE;
    for (int i = 0; i < lines.size(); i++) {
      LogLine line = lines.get(i);
      OptionalInt epoch = line.message().integer("leaderEpoch");
      if (isOfOtherTopic(line, topicId)) {
        foreign = line;
        firstOwn.put(line.node(), i + 1);
      } else if (line.time() != null
          && epoch.orElse(-1) == 0
          && line.message().integer("partitionEpoch").orElse(0) == 0
          && (epochs.getOrDefault(line.node(), 0) > 0
              || (foreign != null && createdMs < timeOf(foreign)))) {
        createdMs = line.time().ms();
        firstOwn.put(line.node(), i);
      }
      epoch.ifPresent(value -> epochs.put(line.node(), value));
    }
    // A follower's line has no topic id, so a creation alone does not show whose it is.
    if (foreign != null
        && (createdMs < timeOf(foreign)
            || lines.stream()
                .noneMatch(line -> line.message().text("topicId").equals(Optional.of(topicId))))) {
      throw new UnusableLogs(foreign.place() + " is about a topic with another id");
    }
    List<LogLine> own = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      LogLine line = lines.get(i);
      if (i >= firstOwn.getOrDefault(line.node(), 0)
          && (createdMs == Long.MIN_VALUE || timeOf(line) + MOST_CREATION_MS >= createdMs)) {
        own.add(line);
      }
    }
    return own;
  }

  private static long timeOf(LogLine line) {
    return line.time() == null ? 0 : line.time().ms();
  }

  private static boolean isOfOtherTopic(LogLine line, String topicId) {
    return topicId != null
        && line.message()
            .text("topicId")
            .filter(
                id -> id.length() == topicId.length() && !id.matches("A+") && !id.equals(topicId))
            .isPresent();
  }

  /** A leader epoch must begin at the same offset in a line as in the segments. */
  static void holdAgainst(List<Replica> replicas, LogLine leaderStart)
      throws IOException, UnusableLogs {
    int epoch = leaderStart.message().integer("leaderEpoch").orElseThrow();
    long offset = leaderStart.message().offset("offset").orElseThrow();
    boolean isKnown = false;
    boolean beginsEarlier = false;
    List<Integer> epochsThere = new ArrayList<>();
    for (Replica replica : replicas) {
      Optional<LeaderEpochs.Entry> entry = replica.leaderEpochs().firstAfter(epoch - 1);
      beginsEarlier |=
          entry.filter(each -> each.epoch() == epoch && each.startOffset() < offset).isPresent();
      if (entry.isPresent()) {
        isKnown = true;
        new BatchLocator()
            .firstAbove(replica, offset - 1)
            .map(batch -> batch.header().partitionLeaderEpoch())
            .ifPresent(epochsThere::add);
      }
    }
    boolean beginsLater =
        isKnown
            && !epochsThere.isEmpty()
            && epochsThere.stream().allMatch(there -> there >= 0 && there < epoch);
    if (beginsEarlier || beginsLater) {
      throw new UnusableLogs(
          "leader epoch %d begins at offset %d in %s, but not in the segments"
              .formatted(epoch, offset, leaderStart.place()));
    }
  }
}
