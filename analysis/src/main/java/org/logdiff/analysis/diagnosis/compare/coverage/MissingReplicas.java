package org.logdiff.analysis.diagnosis.compare.coverage;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.compare.evidence.LongOutages;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.request.GivenBrokers;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;

/**
 * The assigned replicas of a partition that are not there. One that the user left out does not
 * leave the verdict open, unless it had one of the {@link LongOutages}; one that is missing by
 * accident does.
 */
public final class MissingReplicas {
  private final Placement placement;
  private final GivenBrokers given;
  private final List<Integer> nodes;
  private final int count;

  /** By node id, why a fetch has not got its replica. */
  private final Map<Integer, String> unread;

  /**
   * @param held the node of each replica that is there; empty where its files do not say
   */
  public MissingReplicas(
      TopicPartition partition,
      Placement placement,
      List<Optional<Integer>> held,
      GivenBrokers given) {
    unread = given.fetched().unread(partition, placement.replicas());
    this.placement = placement;
    this.given = given;
    boolean areNodesKnown = held.stream().allMatch(Optional::isPresent);
    nodes =
        placement.replicas().stream()
            .filter(node -> areNodesKnown && !held.contains(Optional.of(node)))
            // The partition was made or assigned while that broker was away, so it has nothing yet.
            .filter(node ->
                !given.nodeIds().contains(node)
                    || unread.containsKey(node)
                    || placement.everInIsr().contains(node))
            .sorted()
            .toList();
    unread.keySet().retainAll(areNodesKnown ? nodes : placement.replicas());
    count = areNodesKnown ? nodes.size() : Math.max(0, placement.replicas().size() - held.size());
  }

  public int count() {
    return count;
  }

  public List<Coverage.MissingReplica> listed() {
    return nodes.stream()
        .map(node ->
            new Coverage.MissingReplica(
                node,
                placement.isr().contains(node),
                !placement.isr().contains(node) || placement.leftIsrMs().containsKey(node)))
        .toList();
  }

  /**
   * @param hasMoved by node id, whether the replica moved while the brokers were copied
   * @param awayForLong see {@link LongOutages#ofOthers}
   */
  public Optional<NotExamined> note(Predicate<Integer> hasMoved, List<Integer> awayForLong) {
    if (!placement.isKnown() && !given.areAllRead()) {
      return Optional.of(
          new NotExamined(
              null, "a broker that could not be read", "it may have a replica too", true));
    }
    if (count == 0) {
      return Optional.empty();
    }
    int assigned = placement.replicas().size();
    if (!unread.isEmpty()) {
      return Optional.of(
          new NotExamined(
                  null,
                  (assigned - count) + " of " + assigned + " replicas read",
                  FetchManifest.Partition.inWords(unread),
                  true)
              .withCause(NotExamined.Cause.MISSING_REPLICAS));
    }
    boolean isLeftOut = nodes.stream().anyMatch(given.nodeIds()::contains);
    String which =
        nodes.isEmpty()
            ? "the rest"
            : (count == 1 ? "the replica on broker " : "the replicas on brokers ")
                + nodes.stream().map(Object::toString).collect(Collectors.joining(", "));
    if (!isLeftOut && given.areNamedOneByOne() && !awayForLong.isEmpty()) {
      return Optional.of(
          new NotExamined(
                  null,
                  (assigned - count) + " of " + assigned + " replicas given",
                  LongOutages.inWords(awayForLong)
                      + "; add "
                      + (awayForLong.size() == 1 ? "its log dir" : "their log dirs"),
                  true)
              .withCause(NotExamined.Cause.MISSING_REPLICAS));
    }
    String why =
        isLeftOut && nodes.stream().allMatch(hasMoved)
            ? " moved at about the time of the copy: copy it again, from all log dirs of its broker"
            : isLeftOut
                ? " should exist according to the metadata: give all log dirs of each broker, and"
                    + " check whether the directory was left out of the copy"
                : given.areNamedOneByOne() || !given.areAllRead()
                    ? " may still have records that are missing here, or lack some"
                    : " should be in this folder too; to compare only some brokers, name their directories one by one";
    return Optional.of(
        new NotExamined(
                null,
                (assigned - count) + " of " + assigned + " replicas given",
                which + why,
                isLeftOut || !given.areNamedOneByOne() || !given.areAllRead())
            .withCause(NotExamined.Cause.MISSING_REPLICAS));
  }
}
