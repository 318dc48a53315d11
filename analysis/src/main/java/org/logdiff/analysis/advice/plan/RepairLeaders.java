package org.logdiff.analysis.advice.plan;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.evidence.replica.BrokerId;

/**
 * Who is to lead a partition until it is repaired, and the order of replicas that brings it about.
 */
public record RepairLeaders(Assessment assessment) {

  /**
   * The sources of a rebuild. Without any, the replicas that no finding names, and of those first
   * the ones whose copies are whole. The leadership moves before a doubted fault is checked. So a
   * replica with such a fault comes last, and only if another replica is wrong or probably wrong.
   */
  public List<AssessedReplica> candidates() {
    if (!assessment.sources().isEmpty()) {
      return assessment.sources();
    }
    return Stream.<Predicate<AssessedReplica>>of(
            each -> isInDoubt(each) && !assessment.lacksUnlessMiscopied(each),
            each ->
                each.state() == ReplicaState.COPY_INCOMPLETE
                    && !assessment.lacksUnlessMiscopied(each),
            each -> isInDoubt(each) && !assessment.lacking().isEmpty())
        .map(fits -> assessment.replicas().stream().filter(fits).toList())
        .filter(some -> !some.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private static boolean isInDoubt(AssessedReplica replica) {
    return replica.state() == ReplicaState.NOT_RULED_OUT
        || replica.state() == ReplicaState.IN_DOUBT;
  }

  /** Whether one of them could be elected now, as far as is known. */
  public boolean hasCandidateInIsr() {
    return candidates().stream()
        .anyMatch(candidate -> !assessment.placement().isOutOfIsr(candidate.broker()));
  }

  /** The candidates that a move of the leadership elects: one, unless the order is unknown. */
  public List<AssessedReplica> next() {
    List<Integer> order = order();
    return candidates().stream()
        .filter(replica -> order.isEmpty() || order.get(0).equals(replica.broker().nodeId()))
        .toList();
  }

  /**
   * The next leaders, if their brokers have to start or catch up first. Without eligible leader
   * replicas, the last member of the ISR stays in it when its broker stops ({@code
   * PartitionChangeBuilder.build}, Kafka 3.9.1).
   */
  public List<AssessedReplica> awaited() {
    return hasCandidateInIsr() && !assessment.placement().isOffline() ? List.of() : next();
  }

  /** The brokers of which one has to lead first; empty if the partition has a leader. */
  public List<Broker> electable() {
    return assessment.placement().awaitedLeaders().stream().map(this::broker).toList();
  }

  /**
   * Whether only this replica can be elected; without the ISR, whether it alone has all committed
   * offsets.
   */
  boolean mustLeadFirst(AssessedReplica replica) {
    if (assessment.placement().isKnown()) {
      return electable().equals(List.of(replica.broker()));
    }
    return assessment.facts().replicas().stream()
        .filter(own -> own.name().equals(replica.name()) && own.highWatermark() != null)
        .anyMatch(own ->
            candidates().stream()
                .allMatch(other ->
                    other.logEndOffset() != null && other.logEndOffset() < own.highWatermark()));
  }

  /**
   * Unless they run: all brokers of a partition without a leader, or else the candidates outside
   * the ISR.
   */
  List<Broker> stopped() {
    Placement placement = assessment.placement();
    return withoutRunning(
        placement.isOffline()
            ? placement.replicas().stream().map(this::broker)
            : candidates().stream().map(AssessedReplica::broker).filter(placement::isOutOfIsr));
  }

  /** The brokers that may be stopped while a compared partition has a leader, given or not. */
  List<Broker> outOfIsr() {
    Placement placement = assessment.placement();
    return assessment.isCompared() && placement.leader() >= 0
        ? withoutRunning(placement.outOfIsr().keySet().stream().map(this::broker))
        : List.of();
  }

  private List<Broker> withoutRunning(Stream<Broker> brokers) {
    return brokers
        .filter(broker -> assessment.replica(broker.name()).filter(assessment::isRunning).isEmpty())
        .toList();
  }

  private Broker broker(Integer node) {
    return assessment.replicas().stream()
        .map(AssessedReplica::broker)
        .filter(broker -> node.equals(broker.nodeId()))
        .findFirst()
        .orElseGet(() -> new Broker(new BrokerId.Node(node, true).text(), node));
  }

  /** Whether a replica that is not a candidate leads, or can come to lead by preference. */
  boolean mustMove() {
    Placement placement = assessment.placement();
    List<AssessedReplica> lacking = assessment.wrong();
    // A leader that was not compared may be the only correct replica.
    if (!assessment.isCompared() || candidates().isEmpty() || assessment.isLeaderUnseen()) {
      return false;
    }
    if (lacking.isEmpty()) {
      return !assessment.replicas(ReplicaState.AT_RISK).isEmpty() && mayCopyUnseen();
    }
    // A stopped replica that is rebuilt is correct by the time it can lead.
    boolean isRebuilt = !assessment.sources().isEmpty();
    List<AssessedReplica> able =
        lacking.stream().filter(replica -> !isRebuilt || !assessment.isStopped(replica)).toList();
    if (!placement.isKnown()) {
      return !able.isEmpty();
    }
    boolean leadsWrongly =
        isRebuilt
            ? candidates().stream().noneMatch(each -> placement.isLeader(each.broker()))
            : lacking.stream().anyMatch(each -> placement.isLeader(each.broker()));

    return leadsWrongly
        || new ShortReplicas(assessment).precedeCompleteOne()
        || mayCopyUnseen()
        || able.stream().anyMatch(replica -> placement.isPreferredLeader(replica.broker()));
  }

  /**
   * Whether a rebuild can copy a replica that was not compared. Kafka hands the leadership back to
   * the preferred leader, also in the middle of a rebuild.
   */
  private boolean mayCopyUnseen() {
    Placement placement = assessment.placement();
    if (assessment.sources().isEmpty() || !placement.isKnown()) {
      return false;
    }
    return assessment.unseen().includePreferredLeader()
        && placement.isr().contains(assigned().get(0));
  }

  /**
   * Node ids as the cluster has them; empty if that is unknown. A reassignment to just the compared
   * brokers would delete every other replica.
   */
  public List<Integer> assigned() {
    return assessment.placement().replicas();
  }

  /**
   * The node ids that the assignment had when the files were read: all of them, or else those of
   * the compared replicas.
   */
  public List<Integer> knownReplicas() {
    return assessment.placement().isKnown() || !assessment.isCompared()
        ? assigned()
        : assessment.replicas().stream()
            .map(replica -> replica.broker().nodeId())
            .filter(Objects::nonNull)
            .distinct()
            .toList();
  }

  /** The assigned node ids during the repair: the first is to lead, the wrong ones come last. */
  public List<Integer> order() {
    return !mustMove()
        ? assigned()
        : assigned().stream().sorted(Comparator.comparingInt(this::rank)).toList();
  }

  /** The same while a replica is taken out; a null id takes none out. */
  public List<Integer> orderWithout(Integer node) {
    return order().stream().filter(each -> !each.equals(node)).toList();
  }

  private int rank(Integer node) {
    Placement placement = assessment.placement();
    if (has(candidates(), node)) {
      return placement.leader() == node ? 0 : placement.isr().contains(node) ? 1 : 2;
    }
    return has(assessment.wrong(), node) ? 4 : 3;
  }

  private static boolean has(List<AssessedReplica> replicas, Integer node) {
    return replicas.stream().anyMatch(replica -> node.equals(replica.broker().nodeId()));
  }
}
