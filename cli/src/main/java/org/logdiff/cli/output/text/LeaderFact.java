package org.logdiff.cli.output.text;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.words.Times;

/** What the evidence shows of the leaders of the partitions that have a loss. */
sealed interface LeaderFact {
  /**
   * @param namesTool false for words that go into a ticket
   */
  record Unknown(boolean namesTool) implements LeaderFact {}

  record AllStopped() implements LeaderFact {}

  record NoLeader(int partitions) implements LeaderFact {}

  record Preferred(String broker, int preferred, int partitions) implements LeaderFact {}

  /**
   * @param preferred how many of the partitions that it does not lead prefer it
   */
  record Share(String broker, int led, int preferred, int partitions, Optional<Long> asOfMs)
      implements LeaderFact {}

  record LeadsSince(int nodeId, Optional<Long> sinceMs) implements LeaderFact {}

  record ReadAsFollower(String broker) implements LeaderFact {}

  record OtherLeads(int nodeId, boolean isCompared) implements LeaderFact {}

  /** Of one loss in one partition. */
  static LeaderFact of(Loss loss) {
    Placement placement = loss.placement();
    if (!placement.isKnown()) {
      return new Unknown(false);
    } else if (placement.isOffline()) {
      return new NoLeader(1);
    }
    return switch (Exposure.of(loss.first())) {
      case LEADER -> new LeadsSince(placement.leader(), loss.leaderSinceMs());
      case FOLLOWER -> new ReadAsFollower(loss.replica());
      case PERHAPS_FOLLOWER, IF_ELECTED, LEADER_UNKNOWN ->
          new OtherLeads(placement.leader(), !loss.first().assessment().unseen().includeLeader());
    };
  }

  /** Of all losses of one broker; empty if its replicas were not compared. */
  static List<LeaderFact> of(String broker, List<PlacedFinding> findings) {
    List<Assessment> assessments = PlacedFinding.assessments(findings);
    if (assessments.isEmpty()) {
      return List.of();
    } else if (findings.stream().noneMatch(PlacedFinding::isLeaderKnown)) {
      return List.of(new Unknown(true));
    }
    int partitions = count(findings, _ -> true);
    int preferred = count(findings, each -> !each.isOnLeader() && each.isOnPreferredLeader());
    if (assessments.stream()
        .anyMatch(each -> !each.placement().isKnown() || each.placement().leader() >= 0)) {
      return List.of(
          new Share(
              broker,
              count(findings, PlacedFinding::isOnLeader),
              preferred,
              partitions,
              asOfMs(findings)));
    }
    LeaderFact outage =
        assessments.stream().allMatch(LeaderFact::areAllDown)
            ? new AllStopped()
            : new NoLeader(partitions);
    return preferred == 0
        ? List.of(outage)
        : List.of(outage, new Preferred(broker, preferred, partitions));
  }

  /** When the evidence last showed the leaders; empty if it does not show them. */
  static Optional<Long> asOfMs(List<PlacedFinding> findings) {
    return PlacedFinding.assessments(findings).stream()
        .map(each -> each.placement().asOfMs())
        .filter(Objects::nonNull)
        .max(Comparator.naturalOrder());
  }

  private static boolean areAllDown(Assessment partition) {
    return partition.replicas().stream()
        .allMatch(
            each -> partition.placement().presenceOf(each.broker()) == BrokerCopy.Presence.DOWN);
  }

  private static int count(List<PlacedFinding> findings, Predicate<PlacedFinding> which) {
    return PlacedFinding.partitions(findings.stream().filter(which).toList()).size();
  }

  default String sentence() {
    return switch (this) {
      case Unknown(boolean namesTool) ->
          namesTool
              ? "The files do not show the leader; kafka-topics.sh --describe does."
              : "The files do not show the leader.";
      case AllStopped() -> "All brokers are stopped.";
      case NoLeader(int partitions) ->
          partitions == 1 ? "The partition has no leader." : "These partitions have no leader.";
      case Preferred(String broker, _, int partitions) when partitions == 1 ->
          "%s is the preferred leader.".formatted(broker);
      case Preferred(String broker, int preferred, _) ->
          "%s is the preferred leader of %s of them.".formatted(broker, preferred);
      case Share share -> share.partitions == 1 ? ofOne(share) : ofSeveral(share);
      case LeadsSince(int nodeId, Optional<Long> sinceMs) when sinceMs.isPresent() ->
          "Broker %s has been the leader since %s."
              .formatted(nodeId, Times.readable(sinceMs.get()));
      case LeadsSince(int nodeId, _) -> "Broker %s is the leader.".formatted(nodeId);
      case ReadAsFollower(String broker) -> "Consumers read %s as a follower.".formatted(broker);
      case OtherLeads(int nodeId, boolean isCompared) ->
          "Broker %s is the leader%s."
              .formatted(nodeId, isCompared ? "" : ", and was not compared");
    };
  }

  private static String ofOne(Share share) {
    return "%s is %sthe leader%s%s."
        .formatted(
            share.broker,
            share.led == 1 ? "" : "not ",
            asOf(share.asOfMs),
            share.preferred == 0
                ? ""
                : ", but as the preferred leader it can take over at any time");
  }

  private static String ofSeveral(Share share) {
    String led = share.led == 0 ? "none" : share.led == share.partitions ? "all" : "" + share.led;
    return "%s leads %s of these partitions%s.".formatted(share.broker, led, asOf(share.asOfMs))
        + (share.preferred == 0
            ? ""
            : " As the preferred leader it can take over %s %s at any time."
                .formatted(share.preferred, share.led == 0 ? "of them" : "more"));
  }

  static String asOf(Optional<Long> ms) {
    return ms.map(each -> " (as of %s)".formatted(Times.readable(each))).orElse("");
  }
}
