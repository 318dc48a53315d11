package org.logdiff.analysis.advice.plan;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.ClusterIsrs;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.RecordAtRisk;

/**
 * One thing to do, for all partitions that need it. Only the planner makes one, and none exists
 * without its {@link NeededFact needed facts}.
 */
public final class Action {
  private final ActionType type;
  private final Phase phase;
  private final Broker broker;
  private final List<Target> targets;
  private final List<Broker> started;
  private final List<Broker> leftStopped;
  private final ApplicationQuestion question;

  /** Null until the ISRs are known. */
  private final Stop stop;

  private final boolean isPrecaution;
  private final List<String> awaited;
  private final Set<String> inOldOrder;

  Action(ActionType type, Phase phase, Broker broker, List<Target> targets) {
    this(
        type, phase, broker, targets, List.of(), List.of(), null, null, false, List.of(), Set.of());
  }

  private Action(
      ActionType type,
      Phase phase,
      Broker broker,
      List<Target> targets,
      List<Broker> started,
      List<Broker> leftStopped,
      ApplicationQuestion question,
      Stop stop,
      boolean isPrecaution,
      List<String> awaited,
      Set<String> inOldOrder) {
    this.inOldOrder = inOldOrder;
    this.awaited = awaited;
    this.isPrecaution = isPrecaution;
    this.stop = stop;
    this.question = question;
    this.started = started;
    this.leftStopped = leftStopped;
    this.type = type;
    this.phase = phase;
    this.broker = broker;
    this.targets = List.copyOf(targets);
    targets.forEach(target -> ProofCheck.require(type, target));
  }

  public ActionType type() {
    return type;
  }

  public Phase phase() {
    return phase;
  }

  /** Null if it is not done to one broker. */
  public Broker broker() {
    return broker;
  }

  /** Whether it is done to one broker, which is known to run. */
  public boolean isOnRunningBroker() {
    return targets.stream().allMatch(Target::isOnRunningBroker);
  }

  /** At least one, and at most one for a partition. */
  public List<Target> targets() {
    return targets;
  }

  /** The same action, beginning with the start of some brokers and not of others. */
  Action after(List<Broker> toStart, List<Broker> notToStart) {
    return new Action(
        type,
        phase,
        broker,
        targets,
        toStart,
        notToStart,
        question,
        stop,
        isPrecaution,
        awaited,
        inOldOrder);
  }

  /** The same action for some of its targets. */
  Action only(List<Target> some) {
    return new Action(
        type,
        phase,
        broker,
        some,
        started,
        leftStopped,
        question,
        stop,
        isPrecaution,
        awaited,
        inOldOrder);
  }

  /** The same action for the partitions of one application. */
  Action asking(ApplicationQuestion asked) {
    List<Target> own =
        targets.stream()
            .filter(target ->
                target.assessment().application().equals(Optional.of(asked.application())))
            .toList();
    return new Action(
        type,
        phase,
        broker,
        own,
        started,
        leftStopped,
        asked,
        stop,
        isPrecaution,
        awaited,
        inOldOrder);
  }

  Action asPrecaution() {
    return new Action(
        type,
        phase,
        broker,
        targets,
        started,
        leftStopped,
        question,
        stop,
        true,
        awaited,
        inOldOrder);
  }

  Action awaiting(List<String> partitions) {
    return new Action(
        type,
        phase,
        broker,
        targets,
        started,
        leftStopped,
        question,
        stop,
        isPrecaution,
        partitions,
        inOldOrder);
  }

  Action findingOldOrderIn(Set<String> partitions) {
    return new Action(
        type,
        phase,
        broker,
        targets,
        started,
        leftStopped,
        question,
        stop,
        isPrecaution,
        awaited,
        partitions);
  }

  /** Whether the earlier steps leave the order of a partition's replicas as it was. */
  boolean findsOldOrder(Target target) {
    return inOldOrder.contains(target.partition());
  }

  /** The partitions for which the repair of its own has to wait; empty for most actions. */
  public List<String> awaited() {
    return awaited;
  }

  /** Whether it is the save for a start that the operator makes if the cluster is down. */
  public boolean isForUnplannedStart() {
    return type == Note.KEEP_UNCOMMITTED_TAIL
        && preconditions().contains(Precondition.START_SIMULATED);
  }

  /** Whether it is one of a step's {@linkplain Plan.Step#precautions precautions}. */
  public boolean isPrecaution() {
    return isPrecaution;
  }

  /** That of its type, unless it also starts a broker, which can truncate records. */
  public ActionType.Effect effect() {
    return operations().stream().anyMatch(Operation::starts)
        ? ActionType.Effect.DESTROYS
        : type.effect();
  }

  Action with(Stop known) {
    return new Action(
        type,
        phase,
        broker,
        targets,
        started,
        leftStopped,
        question,
        known,
        isPrecaution,
        awaited,
        inOldOrder);
  }

  /** Present if the action stops or restarts some brokers of a cluster that may be running. */
  public Optional<Stop> stop() {
    return Optional.ofNullable(stop)
        .or(() ->
            Operations.stoppedBy(this)
                .map(nodes -> Stop.of(nodeIdsOf(nodes), ClusterIsrs.UNKNOWN)));
  }

  private Stream<Integer> nodeIdsOf(Nodes nodes) {
    return nodes.equals(Nodes.REPLICAS)
        ? assessments().stream().flatMap(each -> each.placement().replicas().stream())
        : nodes.brokers().stream().map(Broker::nodeId);
  }

  /** Present for {@link ClusterAction#ASK_ABOUT_APPLICATIONS} in a plan. */
  public Optional<ApplicationQuestion> question() {
    return Optional.ofNullable(question);
  }

  /**
   * The brokers that a move of the leadership, a reassignment or an order of starts starts first.
   */
  public List<Broker> started() {
    return started;
  }

  /** The brokers that it would start, but has to leave stopped for a later step. */
  public List<Broker> leftStopped() {
    return leftStopped;
  }

  /** What a rebuild copies, by the largest source of each partition; empty if that is unknown. */
  public OptionalLong bytesToCopy() {
    boolean isRebuild =
        type == ClusterAction.REBUILD_BY_REASSIGNMENT || type == ClusterAction.REBUILD_ON_DISK;
    return isRebuild && targets.stream().noneMatch(target -> target.sources().isEmpty())
        ? OptionalLong.of(targets.stream().mapToLong(Target::largestSourceBytes).sum())
        : OptionalLong.empty();
  }

  /** The starts, stops and waits that it needs, in order. */
  public List<Operation> operations() {
    return Operations.of(this);
  }

  /** The targets for which it has a provision. */
  public List<Target> targets(Provision provision) {
    return provision.targetsIn(this);
  }

  public boolean has(Provision provision) {
    return !targets(provision).isEmpty();
  }

  /** The assessments of its partitions. */
  public List<Assessment> assessments() {
    return targets.stream().map(Target::assessment).toList();
  }

  /** From when on compaction may remove a record that its broker has yet to fetch. */
  public OptionalLong catchUpDeadlineMs() {
    return assessments().stream()
        .flatMap(partition -> partition.needed().stream())
        .filter(record -> record.needs().stream().anyMatch(n -> n.replica().equals(broker.name())))
        .mapToLong(RecordAtRisk::earliestRemovalMs)
        .filter(ms -> ms != Long.MAX_VALUE)
        .min();
  }

  /** Whether it is done because the controllers' quorum is in danger, which concerns all nodes. */
  public boolean isForQuorum() {
    return findings().stream()
        .anyMatch(finding ->
            finding.kind() == FindingKind.QUORUM_LOSES_METADATA
                || finding.kind() == FindingKind.QUORUM_HAS_NO_LEADER);
  }

  /** Whether a later step starts its broker. An alternative to a rebuild has to do that itself. */
  public boolean leavesBrokerStopped() {
    return phase == Phase.REPAIR_FILES;
  }

  /** What becomes of the partition directories that its findings name. */
  public Directories directories() {
    return new Directories(findings());
  }

  private List<Finding> findings() {
    return targets.stream().flatMap(target -> target.findings().stream()).toList();
  }

  /** Those of any of its targets. */
  public List<Precondition> preconditions() {
    return targets.stream().flatMap(target -> target.preconditions().stream()).distinct().toList();
  }

  @Override
  public String toString() {
    return type.id()
        + (broker == null ? "" : " " + broker.name())
        + " "
        + targets.stream().map(Target::partition).toList();
  }
}
