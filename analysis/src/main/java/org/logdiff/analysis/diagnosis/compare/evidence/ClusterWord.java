package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.diagnosis.assess.ElectionForecast;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedHistory;
import org.logdiff.analysis.evidence.config.DescribedPartition;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.format.TopicPartition;

/** What the cluster's metadata says of a partition. */
public interface ClusterWord {
  /**
   * No metadata was given.
   *
   * @param described by {@code kafka-topics.sh}, if that was given
   */
  static ClusterWord silent(
      TopicConfiguration given, Optional<DescribedPartition> described, boolean isOnZooKeeper) {
    Leadership leadership = Leadership.without(described);
    return new ClusterWord() {
      @Override
      public boolean isOnZooKeeper() {
        return isOnZooKeeper;
      }

      @Override
      public TopicConfiguration configuration() {
        return given;
      }

      @Override
      public Policy policy() {
        return Policy.UNKNOWN;
      }

      @Override
      public List<Integer> assignedNodes() {
        return described.map(DescribedPartition::replicas).orElse(List.of());
      }

      @Override
      public Leadership leadership() {
        return leadership;
      }

      @Override
      public List<Absence> absences(int nodeId) {
        return List.of();
      }
    };
  }

  /** Whether a topic is or was compacted. */
  enum Policy {
    /** cleanup.policy names compact, or once did. */
    COMPACTED,
    /** It never did, as far back as the metadata goes. */
    NEVER_COMPACTED,
    UNKNOWN
  }

  Policy policy();

  /** Whether the brokers are, and so have no metadata log to ask for. */
  default boolean isOnZooKeeper() {
    return false;
  }

  /** Node ids that should hold a replica; empty if unknown. */
  List<Integer> assignedNodes();

  /**
   * The topic's delete.retention.ms since a time; empty if it is not set for the topic, was
   * changed, or is known only from later on.
   *
   * @param sinceMs milliseconds by the controller's clock
   */
  default OptionalLong deleteRetentionMs(long sinceMs) {
    return OptionalLong.empty();
  }

  /** How long tombstones and markers were kept at each time. */
  default DeleteRetention deleteRetention() {
    return DeleteRetention.UNKNOWN;
  }

  /**
   * Whether the topic was in KRaft's metadata at a time, or before.
   *
   * @param atMs milliseconds by the controller's clock
   */
  default boolean isOfKRaftSince(long atMs) {
    return false;
  }

  /** When a node's replica was out of the ISR. */
  List<Absence> absences(int nodeId);

  /**
   * Whether a node's replica was in the ISR ever since a leader epoch began. Leader epochs lie in
   * the logs too, so this needs nobody's clock.
   */
  default Presence presenceSince(int nodeId, int leaderEpoch) {
    return Presence.UNKNOWN;
  }

  /** The brokers' text logs, if they reach further back than the metadata log. */
  default Optional<LoggedHistory> logged() {
    return leadership().logged();
  }

  /** The brokers' text logs, also if the metadata log leaves nothing for them to decide. */
  default Optional<LoggedHistory> cited() {
    return Optional.empty();
  }

  /** The same with the ISR changes of a trimmed metadata log alone; empty unless that differs. */
  default Optional<ClusterWord> withoutLoggedChanges() {
    return Optional.empty();
  }

  /** As {@link #deleteRetention}, but with the lowest values that missing lines allow. */
  default DeleteRetention lowestDeleteRetention() {
    return deleteRetention();
  }

  /** Elections and the ISR. */
  Leadership leadership();

  /** What the brokers go by for the topic. */
  TopicConfiguration configuration();

  /** Its replicas, its leader and its ISR, as last known. */
  default Placement placement(TopicPartition partition) {
    return Placement.of(partition, leadership().eventsUpToNow(), configuration().given());
  }

  /** Empty unless an election is in sight. A running cluster's leader overrules the files. */
  default Optional<ElectionForecast> forecast(TopicPartition partition, List<Replica> replicas) {
    return leadership()
        .stateOf(partition, configuration().given(), isOnZooKeeper(), replicas)
        .nextElection();
  }

  /** Of a replica in the ISR. */
  enum Presence {
    /** It never left it. */
    ALWAYS,
    /** It left it once and is not back. */
    UNTIL_IT_LEFT,
    /** It was out of it, or no replica yet, and came back: it may have been made anew meanwhile. */
    WITH_ABSENCES,
    UNKNOWN
  }

  /**
   * A time during which a replica was out of the ISR.
   *
   * @param text from when to when, in words
   * @param fromMs milliseconds by the controller's clock
   * @param isLeftBefore whether it had left some time before that
   * @param untilMs when it came back; null if it has not
   * @param isMadeAnew whether it was added, or came back in another log dir
   * @param isBackLater whether it may have come back some time after untilMs
   */
  record Absence(
      String text,
      long fromMs,
      boolean isLeftBefore,
      Long untilMs,
      List<Exhibit> exhibits,
      boolean isMadeAnew,
      boolean isBackLater) {
    /** One whose end is known, if it is over. */
    public Absence(
        String text,
        long fromMs,
        boolean isLeftBefore,
        Long untilMs,
        List<Exhibit> exhibits,
        boolean isMadeAnew) {
      this(text, fromMs, isLeftBefore, untilMs, exhibits, isMadeAnew, false);
    }

    /** Whether it came back. */
    public boolean isOver() {
      return untilMs != null;
    }

    /** Of one that is over. */
    long lengthMs() {
      return untilMs - fromMs;
    }

    /** Whether it is known to have come back within a time. */
    public boolean isShorterThan(long ms) {
      return isOver() && !isLeftBefore && !isBackLater && untilMs - fromMs < ms;
    }
  }
}
