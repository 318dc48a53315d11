package org.logdiff.analysis.diagnosis.compare.evidence;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedAbsences;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.BeyondStable;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.TopicPartition;

/**
 * What all findings of a partition speak about.
 *
 * @param partition as in {@code foo-0}
 * @param topic as in {@code foo}
 * @param topicId null if unknown
 * @param ranges per replica: where its word counts
 * @param lastStableOffsets per replica
 * @param beyondStable per replica: what lies at or above its last stable offset
 * @param cluster what the cluster's metadata says
 * @param statement what the operator says
 * @param observations what earlier runs saw of the running cluster
 */
public record PartitionContext(
    String partition,
    String topic,
    String topicId,
    List<Replica> replicas,
    List<ReplicaRange> ranges,
    long[] lastStableOffsets,
    List<BeyondStable> beyondStable,
    ClusterWord cluster,
    OperatorStatement statement,
    Observations observations) {

  /**
   * Whether the metadata says that a replica was away more than once. A last time that is not over
   * counts only if the others have gone on without it. A gap in the text logs can hide any number
   * of times.
   */
  public boolean wasCutOffMoreThanOnce(int replica) {
    if (loggedAbsences(replica).filter(LoggedAbsences::mayHideEarlierOne).isPresent()) {
      return true;
    }
    boolean isBehind = isBehind(replica);
    return replicas
            .get(replica)
            .nodeId()
            .map(node ->
                cluster.absences(node).stream()
                    .filter(absence -> absence.isOver() || isBehind)
                    .count())
            .orElse(0L)
        > 1;
  }

  /**
   * Whether a replica was in the ISR ever since a record was written, by the epochs of its leaders:
   * no cleaner passes what one in the ISR has not got, so it has received everything since. One
   * that was away may have been made anew from a replica that had not, however soon it was back.
   */
  public boolean receivedAllSince(int replica, long offset) {
    OptionalInt epoch = replicas.get(replica).leaderEpochs().epochAt(offset);
    return epoch.isPresent() && receivedAllSinceEpoch(replica, epoch.getAsInt());
  }

  /**
   * All replicas from which one can have fetched; empty if unknown. Without metadata, three are
   * taken for all.
   */
  List<Replica> possibleSourcesOf(int replica) {
    boolean areKnown = knowsSources();
    return replicas.stream()
        .filter(other -> areKnown && !other.name().equals(replicas.get(replica).name()))
        .toList();
  }

  /** Whether {@link #possibleSourcesOf} knows them. */
  public boolean knowsSources() {
    return cluster.assignedNodes().isEmpty() ? replicas.size() > 2 : areAllGiven();
  }

  /** As {@link #receivedAllSince}, from the beginning of a leader epoch. */
  public boolean receivedAllSinceEpoch(int replica, int leaderEpoch) {
    ClusterWord.Presence presence =
        replicas
            .get(replica)
            .nodeId()
            .filter(node -> knowsElectionsAfter(leaderEpoch))
            .map(node -> cluster.presenceSince(node, leaderEpoch))
            .orElse(ClusterWord.Presence.UNKNOWN);
    return presence == ClusterWord.Presence.ALWAYS
        || (presence == ClusterWord.Presence.UNTIL_IT_LEFT && !isBehind(replica));
  }

  /** Whether the metadata reaches from a leader epoch to the latest that the logs know. */
  public boolean knowsElectionsAfter(int leaderEpoch) {
    int latest = 0;
    for (Replica replica : replicas) {
      latest = Math.max(latest, replica.leaderEpochs().latest().orElse(0));
    }
    return cluster.leadership().isWhole()
        && cluster.leadership().knowsElections(leaderEpoch, latest);
  }

  /** See {@link LeaderEpochs#startOf}. */
  public long startOfEpoch(int leaderEpoch) {
    return LeaderEpochs.startOf(leaderEpoch, replicas);
  }

  /** What the brokers' text logs show of a replica; empty without them. */
  public Optional<LoggedAbsences> loggedAbsences(int replica) {
    return cluster
        .cited()
        .flatMap(logs -> replicas.get(replica).nodeId().map(logs.isr()::absences));
  }

  /**
   * The leader epoch of an offset; -1 if unknown. A follower that copied a cleaned log may lack
   * epochs, so the highest counts.
   */
  public int epochAt(long offset) {
    int epoch = -1;
    for (int r = 0; r < replicas.size(); r++) {
      if (ranges.get(r).covers(offset)) {
        epoch = Math.max(epoch, replicas.get(r).leaderEpochs().epochAt(offset).orElse(-1));
      }
    }
    return epoch;
  }

  /**
   * The outages of a replica's broker by the operator's list; empty without a list, or if the list
   * has node ids and that of the replica is not known.
   */
  public Optional<List<OperatorStatement.Outage>> statedOutages(int r) {
    Replica replica = replicas.get(r);
    return statement
        .outages()
        .filter(all ->
            replica.nodeId().isPresent()
                || all.stream().noneMatch(OperatorStatement.Outage::isByNodeId))
        .map(all ->
            all.stream().filter(outage -> outage.isOf(replica.name(), replica.nodeId())).toList());
  }

  /**
   * Whether the observations rule out that an unclean election has cost some replicas a value that
   * others have.
   */
  public boolean isCutOffRuledOutByObservations(
      long offset, List<Integer> lacking, List<Integer> having) {
    return observations
        .ofElectionsAfter(offset, epochAt(offset))
        .filter(past -> !past.allowsCutOff(nodeIds(lacking), nodeIds(having)))
        .isPresent();
  }

  /** Of those of some replicas whose node ids are known. */
  List<Integer> nodeIds(List<Integer> some) {
    return some.stream().flatMap(r -> replicas.get(r).nodeId().stream()).toList();
  }

  /**
   * Whether unclean.leader.election.enable is known to have been true at some time, or to have been
   * false whenever it is known. It only ranks causes: it may have been changed before the evidence
   * begins, and an election by hand ignores it.
   */
  public boolean isUncleanElectionSetTo(boolean value) {
    List<Boolean> known =
        replicas.stream()
            .flatMap(replica ->
                cluster
                    .configuration()
                    .history(ConfigKey.UNCLEAN_LEADER_ELECTION_ENABLE, replica.nodeId())
                    .stream())
            .map(TopicConfiguration.InForce::value)
            .filter(ConfigValue::isKnown)
            .map(ConfigValue::asBoolean)
            .toList();
    return !known.isEmpty() && known.contains(true) == value;
  }

  /**
   * Whether all replicas are here that the partition has by the metadata log or a description, or
   * else by the running cluster or the text logs. False if nothing names them.
   */
  public boolean areAllGiven() {
    List<Integer> assigned =
        cluster.assignedNodes().isEmpty()
            ? cluster.placement(TopicPartition.parse(partition).orElseThrow()).replicas()
            : cluster.assignedNodes();
    List<Integer> given = replicas.stream().flatMap(replica -> replica.nodeId().stream()).toList();
    return !assigned.isEmpty() && given.containsAll(assigned);
  }

  /** Whether the log that counts has gone on without a replica. */
  public boolean isBehind(int replica) {
    long end = ranges.get(replica).end();
    return ranges.stream().anyMatch(other -> other.end() > end);
  }

  PartitionContext with(OperatorStatement stated, Observations observed) {
    return new PartitionContext(
        partition,
        topic,
        topicId,
        replicas,
        ranges,
        lastStableOffsets,
        beyondStable,
        cluster,
        stated,
        observed);
  }

  PartitionContext with(ClusterWord otherCluster) {
    return new PartitionContext(
        partition,
        topic,
        topicId,
        replicas,
        ranges,
        lastStableOffsets,
        beyondStable,
        otherCluster,
        statement,
        observations);
  }

  PartitionContext with(List<ReplicaRange> otherRanges) {
    return new PartitionContext(
        partition,
        topic,
        topicId,
        replicas,
        otherRanges,
        lastStableOffsets,
        beyondStable,
        cluster,
        statement,
        observations);
  }

  public String name(int replica) {
    return replicas.get(replica).name();
  }

  /** Names of the replicas of a mask, as they stand in a sentence. */
  public String names(int mask) {
    return mask == 0 ? "" : Words.and(nameList(mask));
  }

  public List<String> nameList(int mask) {
    return IntStream.range(0, replicas.size())
        .filter(r -> (mask & 1 << r) != 0)
        .mapToObj(this::name)
        .toList();
  }

  /**
   * The fingerprint of a fault in this partition.
   *
   * @param replica null if the fault belongs to no single replica
   * @param offset the offset of the record, the transaction or the conflict
   */
  public String fingerprint(FindingKind kind, Replica replica, long offset) {
    return Fingerprint.of(kind, partition(), topicId(), nodeOf(replica), null, offset);
  }

  /** Begins a finding about one key, whose value has that offset. The replica may be null. */
  public FindingBuilder aboutKey(
      FindingKind kind, Replica replica, KeyHash key, long offset, String summary) {
    String node = nodeOf(replica);
    return new FindingBuilder(
            kind,
            Fingerprint.ofKey(kind, partition(), topicId(), node, offset),
            replica == null ? null : replica.name(),
            summary)
        .earlierFingerprint(Fingerprint.of(kind, partition(), topicId(), node, key, offset));
  }

  /** How a fingerprint names a replica, or null. */
  public static String nodeOf(Replica replica) {
    return replica == null ? "-" : Fingerprint.node(replica.nodeId(), replica.name());
  }

  /** See {@link Fingerprint#aliases}. */
  public List<String> aliases(FindingKind kind, Replica replica, long firstOffset) {
    return Fingerprint.aliases(
        kind,
        partition(),
        topicId(),
        Fingerprint.node(replica.nodeId(), replica.name()),
        firstOffset);
  }
}
