package org.logdiff.analysis.diagnosis.check.start;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.MetadataCopy;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.KafkaUuid;

/**
 * The copies of the metadata log together: who can be elected, and whether that one has all that
 * was committed. A voter grants its vote to any voter whose log is not behind its own. Source:
 * {@code KafkaRaftClient.handleVoteRequest}, Kafka 4.4.0.
 */
public final class Quorum {
  private static final Comparator<QuorumNode> LATEST_LAST =
      Comparator.comparing(QuorumNode::log, RaftLog.LATEST_LAST);

  private final List<QuorumNode> nodes;

  /** Of the oldest history that is given, the latest copy; null if all are empty. */
  private final QuorumNode best;

  private final List<QuorumNode> electable;

  public Quorum(List<QuorumNode> nodes) {
    this.nodes = nodes;
    best =
        nodes.stream()
            .filter(node -> !node.log().isEmpty() && !isBegunAnew(node))
            .max(LATEST_LAST.thenComparing(QuorumNode::wasClean))
            .orElse(null);
    electable = nodes.stream().filter(node -> isMajority(node, 0)).toList();
  }

  /** Of the quorum as a whole; it stands for every node. */
  public Optional<Hazard> hazard() {
    return best == null
        ? Optional.empty()
        : wrongLeader().filter(this::isCertain).map(this::loss).or(this::noLeader);
  }

  /** The node that {@link #hazard} is about. */
  QuorumNode culprit() {
    return wrongLeader().or(() -> voters().stream().findFirst()).orElse(best);
  }

  /** What ends one node when it joins. */
  public Optional<Hazard> hazardOf(String name) {
    return leader()
        .flatMap(leader ->
            nodes.stream()
                .filter(node -> node.name().equals(name) && !node.isOfClusterOf(leader))
                .findFirst()
                .map(node ->
                    new Hazard(
                        Hazard.Cause.OTHER_CLUSTER_ID,
                        node.metaProperties(),
                        "it says cluster.id=%s, and that of the voter %s says %s"
                            .formatted(node.clusterId(), leader.name(), leader.clusterId()))));
  }

  /**
   * Of a voter of a dynamic quorum that has a new directory id, while the other voters are a
   * majority. It cannot vote, so its empty log does no harm.
   */
  public Optional<Hazard> replacedDiskOf(String name) {
    return best == null || hazard().isPresent()
        ? Optional.empty()
        : voters().stream()
            .filter(node -> node.name().equals(name) && node.isOfClusterOf(best))
            .filter(node -> !node.isIn(best.log().voters()))
            .findFirst()
            .map(node -> {
              String former = best.log().voters().get(node.id());
              return new Hazard(
                      Hazard.Cause.VOTER_DISK_REPLACED,
                      node.metaProperties(),
                      "the quorum knows voter %d with directory.id=%s, but this node has a new id"
                          .formatted(node.id(), former))
                  .withSettings("directory.id=" + former);
            });
  }

  /** The latest metadata log that was given. */
  public Optional<RaftLog> latest() {
    return Optional.ofNullable(best).map(QuorumNode::log);
  }

  public Optional<RaftLog> logOf(String name) {
    return nodes.stream().filter(node -> node.name().equals(name)).findFirst().map(QuorumNode::log);
  }

  /** The voter of a dynamic quorum whose metadata log is in that directory. */
  public Optional<Integer> voterWith(KafkaUuid directoryId) {
    return latest().stream()
        .flatMap(log -> log.voters().entrySet().stream())
        .filter(voter -> voter.getValue().equals(directoryId.toString()))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  public boolean endsOnJoining(String name) {
    return nodes.stream()
        .anyMatch(node ->
            node.name().equals(name)
                && hazard().isPresent()
                && joining(node) == MetadataCopy.Joining.FAILS);
  }

  /** The log dir whose metadata the cluster will go by; empty if what is given does not tell. */
  public Optional<Path> decidingLogDir() {
    return wrongLeader().isPresent()
        ? Optional.empty()
        : leader().filter(node -> !node.log().isEmpty()).map(QuorumNode::logDir);
  }

  /** Whether no node has any metadata, and a voter can be elected all the same. */
  boolean beginsAnew() {
    return best == null && !electable.isEmpty();
  }

  /** Whether the quorum can do without what a node has of the metadata log. */
  public boolean canRefill(String name) {
    return best != null
        && !best.log().voters().isEmpty()
        && (voters().stream()
                .noneMatch(node -> node.name().equals(name) && node.isIn(best.log().voters()))
            || voters().stream()
                        .filter(node -> !node.log().isEmpty() && node.isIn(best.log().voters()))
                        .count()
                    * 2
                > best.log().voters().size());
  }

  /** What looks wrong, and is not certain. */
  public List<NotExamined> doubts() {
    List<NotExamined> doubts = new ArrayList<>();
    wrongLeader()
        .filter(leader -> !isCertain(leader))
        .ifPresent(leader ->
            doubts.add(
                new NotExamined(
                    leader.name(),
                    "whether its metadata log is complete",
                    "it can be elected, and lacks changes that %s has (%s). That is harmless only if it was copied earlier while the cluster ran: copy both again, this one last"
                        .formatted(best.name(), extent(best)),
                    true)));
    for (QuorumNode node : nodes) {
      leader()
          .filter(leader -> hazard().isEmpty() && leader.log().beginsOtherwiseThan(node.log()))
          .ifPresent(leader ->
              doubts.add(
                  new NotExamined(
                      node.name(),
                      "what it does with its metadata log",
                      "its first records differ from those of voter "
                          + leader.name()
                          + ", which Kafka does not notice: one of them was reformatted. Keep copies of both",
                      true)));
    }
    return doubts;
  }

  public List<MetadataCopy> copies() {
    return nodes.stream()
        .map(node ->
            new MetadataCopy(
                node.name(),
                node.id(),
                view(node).isEmpty() ? null : node.isIn(view(node)),
                node.log().lastEpoch(),
                node.log().startOffset(),
                node.log().endOffset(),
                best != null && !isBegunAnew(node) && LATEST_LAST.compare(node, best) == 0,
                canBeElected(node),
                joining(node)))
        .toList();
  }

  /** Null if it turns on voters that were not given. */
  private Boolean canBeElected(QuorumNode node) {
    if (electable.contains(node)) {
      return true;
    }
    long notGiven = view(node).keySet().stream().filter(id -> !isGiven(id)).count();
    return view(node).isEmpty() || isMajority(node, notGiven) ? null : Boolean.FALSE;
  }

  private boolean isGiven(int nodeId) {
    return nodes.stream().anyMatch(node -> node.id() == nodeId);
  }

  /** Under the worst leader that can be elected, if there is one; else under the best. */
  private MetadataCopy.Joining joining(QuorumNode node) {
    QuorumNode leader = wrongLeader().or(this::leader).orElse(null);
    if (leader == null) {
      return MetadataCopy.Joining.UNKNOWN;
    }
    long kept = leader.log().divergenceOf(node.log());
    if (node == leader) {
      return MetadataCopy.Joining.LEADS;
    }
    // The election raises the epoch by one. A broker ignores a leader of an earlier epoch than its
    // own, and cannot call an election.
    if (node.isOfClusterOf(leader)
        && !node.isIn(view(leader))
        && node.log().knownEpoch() > leader.log().knownEpoch() + 1
        && wrongLeader().isPresent()) {
      return MetadataCopy.Joining.HANGS;
    }
    // A node's high watermark begins at its log start, and it ends rather than truncate below.
    if (!node.isOfClusterOf(leader) || kept < node.log().startOffset()) {
      return MetadataCopy.Joining.FAILS;
    }
    if (leader.log().wasBegunAfter(node.log())) {
      return MetadataCopy.Joining.MIXES_HISTORIES;
    }
    return kept < node.log().endOffset()
        ? MetadataCopy.Joining.TRUNCATES
        : MetadataCopy.Joining.FOLLOWS;
  }

  private Optional<QuorumNode> leader() {
    return electable.stream().max(LATEST_LAST);
  }

  /** One that can be elected, and lacks changes that were committed. */
  private Optional<QuorumNode> wrongLeader() {
    return best == null || best.log().lastChangeOffset() < 0
        ? Optional.empty()
        : electable.stream().filter(this::lacksCommitted).min(LATEST_LAST);
  }

  /**
   * A majority of sound voters that lacks a record shows that it was never committed. A sole voter
   * commits all that it writes, and an emptied one has forgotten what it has acknowledged.
   */
  private boolean lacksCommitted(QuorumNode leader) {
    long end = leader.log().endOffset();
    return isEmptied(leader)
        || (best.log().isLaterThan(leader.log())
            && best.log().lastChangeOffset() >= end
            && (view(leader).size() == 1
                || best.log().snapshotOffset() > end
                || votesFor(leader).stream().anyMatch(this::isEmptied)));
  }

  /** Copies of running nodes differ by the time between them. */
  private boolean isCertain(QuorumNode leader) {
    return best.wasClean() || votesFor(leader).stream().anyMatch(this::isEmptied);
  }

  private boolean isEmptied(QuorumNode node) {
    return node.log().isEmpty() || isBegunAnew(node);
  }

  private boolean isBegunAnew(QuorumNode node) {
    return nodes.stream()
        .anyMatch(
            other -> other.log().lastChangeOffset() >= 0 && node.log().wasBegunAfter(other.log()));
  }

  /** The voters as a node knows them. Those of a static quorum are in everybody's settings. */
  private Map<Integer, String> view(QuorumNode node) {
    return !node.log().voters().isEmpty() || best == null || best.log().isDynamic()
        ? node.log().voters()
        : best.log().voters();
  }

  private List<QuorumNode> votesFor(QuorumNode candidate) {
    return nodes.stream()
        .filter(node ->
            node.isIn(view(candidate))
                && node.isOfClusterOf(candidate)
                && !node.log().isLaterThan(candidate.log()))
        .toList();
  }

  /** A node and a backup of it have one vote. */
  private boolean isMajority(QuorumNode candidate, long furtherVotes) {
    long votes = votesFor(candidate).stream().map(QuorumNode::id).distinct().count() + furtherVotes;
    return candidate.isIn(view(candidate)) && votes * 2 > view(candidate).size();
  }

  /** The nodes that have the id of a voter. */
  private List<QuorumNode> voters() {
    return nodes.stream().filter(node -> best.log().voters().containsKey(node.id())).toList();
  }

  private Hazard loss(QuorumNode leader) {
    List<QuorumNode> behind =
        nodes.stream()
            .filter(node -> node == leader || (voters().contains(node) && isEmptied(node)))
            .toList();
    List<String> details = new ArrayList<>();
    for (MetadataCopy copy : copies()) {
      QuorumNode node = nodes.get(details.size());
      details.add(copy.name() + ": " + extent(node) + "; " + copy.joining().words());
    }
    String why =
        isBegunAnew(leader)
            ? " was reformatted: its metadata log was first written after that of %s was last written"
            : leader.log().isEmpty()
                ? " has an empty metadata log, or none, and can be elected without %s"
                : " can be elected, and lacks committed changes that %s has";
    return new Hazard(
        Hazard.Cause.LEADER_LACKS_METADATA,
        leader.metadata(),
        null,
        "the voter " + leader.name() + why.formatted(best.name()),
        details,
        restore(behind, true));
  }

  /** In a dynamic quorum a voter is a node id together with a directory id. */
  private Optional<Hazard> noLeader() {
    Map<Integer, String> voters = best.log().voters();
    List<QuorumNode> strangers = voters().stream().filter(node -> !node.isIn(voters)).toList();
    boolean areAllEmpty =
        voters().size() == voters.size() && voters().stream().allMatch(this::isEmptied);
    if (!best.log().isDynamic()
        || (!areAllEmpty && (voters.size() - strangers.size()) * 2 > voters.size())) {
      return Optional.empty();
    }
    List<QuorumNode> unfit = areAllEmpty ? voters() : strangers;
    return Optional.of(
        new Hazard(
            Hazard.Cause.NO_ELECTABLE_VOTER,
            unfit.get(0).metadata(),
            null,
            Words.and(unfit.stream().map(QuorumNode::name).toList())
                + (areAllEmpty
                    ? ": no voter has a metadata log that names the voters"
                    : ": the directory.id in meta.properties differs from the one in the VotersRecord"),
            unfit.stream()
                .map(node ->
                    "%s has directory.id=%s; in the metadata log of %s, voter %d has %s"
                        .formatted(
                            node.name(),
                            node.directoryId(),
                            best.name(),
                            node.id(),
                            voters.get(node.id())))
                .toList(),
            restore(unfit, unfit.stream().anyMatch(this::isEmptied))));
  }

  private Hazard.Restore restore(List<QuorumNode> targets, boolean needsLog) {
    List<String> identities = new ArrayList<>();
    for (QuorumNode node : targets) {
      String directoryId = best.log().voters().getOrDefault(node.id(), "");
      if (!node.isOfClusterOf(best)) {
        identities.add("cluster.id=" + best.clusterId() + " on " + node.name());
      }
      if (!directoryId.isEmpty() && !directoryId.equals(node.directoryId())) {
        identities.add("directory.id=" + directoryId + " on " + node.name());
      }
    }
    return new Hazard.Restore(
        needsLog ? best.metadata() : null,
        targets.stream().map(QuorumNode::metadata).toList(),
        identities);
  }

  private static String extent(QuorumNode node) {
    RaftLog log = node.log();
    return log.first() == null
        ? "no records"
        : "log start %d, log end %d, epoch %d, written from %s to %s"
            .formatted(
                log.startOffset(),
                log.endOffset(),
                log.lastEpoch(),
                Instant.ofEpochMilli(log.first().timestampMs()),
                Instant.ofEpochMilli(log.lastWrittenMs()));
  }
}
