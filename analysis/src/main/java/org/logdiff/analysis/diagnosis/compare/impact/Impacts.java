package org.logdiff.analysis.diagnosis.compare.impact;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.assess.Application;
import org.logdiff.analysis.diagnosis.assess.Disputes;
import org.logdiff.analysis.diagnosis.assess.Downstream;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.diagnosis.compare.ExaminedPartition;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.analysis.diagnosis.topic.ConnectTopic;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.bulk.Scratch;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.format.message.InternalTopic;

/** Adds to a partition's draft what its losses mean (docs/reference/internal-topics.md). */
public final class Impacts {
  private static final int MOST_ON_HEAP = 100;

  private Impacts() {}

  /**
   * @param events of the partition, by the cluster's metadata
   * @param heapBytes about how much may be used; the result does not depend on it
   * @throws IOException if the medium fails
   */
  public static void addTo(
      PartitionDraft draft,
      ExaminedPartition partition,
      List<PartitionEvent> events,
      Scratch scratch,
      long heapBytes)
      throws IOException {
    if (draft.findings().isEmpty()) {
      return;
    }
    Optional<SlimCopy> slim = partition.replicas().get(0).slim();
    boolean isSlim = slim.isPresent();
    List<ReplicaLoss> losses = losses(draft, partition.replicas(), events);
    Optional<KeyDecoder> keys =
        InternalTopic.of(partition.topic())
            .filter(InternalTopic::isOfCoordinator)
            .map(topic -> new KeyDecoder(topic, isSlim, isSlim && slim.get().isRedacted()));
    List<Impact> impacts =
        keys.isEmpty() || losses.isEmpty()
            ? ofRestores(partition, losses, isSlim)
            : new CoordinatorImpacts(
                    partition, keys.get(), losses, draft.replicasThatAre(ReplicaState.CORRECT))
                .impacts(scratch, heapBytes);
    draft.setImpacts(impacts.size() <= MOST_ON_HEAP ? List.copyOf(impacts) : impacts);
    Disputes disputes =
        draft
            .differingKeys()
            .disputes()
            .withLeadership(
                losses.stream().anyMatch(loss -> loss.leadership() != Impact.Leadership.HAS_NOT_LED)
                    || mayUnblamedHaveLed(draft, partition, events));
    draft.setDisputes(
        keys.isPresent()
            ? decoded(disputes, keys.get())
            : disputes.with(downstream(draft, partition, disputes, events)));
    keys.ifPresent(decoder ->
        draft.setFindings(
            draft.findings().stream()
                .map(example -> FurtherKeys.changeAll(example, each -> decoded(each, decoder)))
                .toList()));
  }

  /** A disputed value blames no replica, but an application may have read it all the same. */
  private static boolean mayUnblamedHaveLed(
      PartitionDraft draft, ExaminedPartition partition, List<PartitionEvent> events) {
    return has(draft, FindingKind.DISPUTED_VALUE)
        && IntStream.range(0, partition.replicas().size())
            .filter(
                r -> PastLeadership.mayEverHaveLed(partition.replicas().get(r).nodeId(), events))
            .anyMatch(r ->
                draft.differingKeys().disputes().keys().stream()
                    .anyMatch(key -> key.hasValueOn(r)));
  }

  private static Downstream downstream(
      PartitionDraft draft,
      ExaminedPartition partition,
      Disputes disputes,
      List<PartitionEvent> events)
      throws IOException {
    if (disputes.keys().isEmpty() && disputes.stuck().isEmpty()) {
      return Downstream.UNKNOWN;
    }
    Downstream known = FrameworkTopics.of(partition, disputes.keys());
    // The other frameworks do not compute a value from the key's earlier one.
    boolean mayBuildOnValues =
        known.application().isEmpty() || known.isOf(Application.Framework.STREAMS);
    return mayBuildOnValues
            && disputes.mayHaveLed()
            && (has(draft, FindingKind.LOST_TOMBSTONE) || has(draft, FindingKind.DISPUTED_VALUE))
        ? known.with(RewrittenKeys.in(partition.replicas(), disputes.keys(), events))
        : known;
  }

  private static boolean has(PartitionDraft draft, FindingKind kind) {
    return draft.findings().stream().anyMatch(finding -> finding.kind() == kind);
  }

  private static List<ReplicaLoss> losses(
      PartitionDraft draft, List<Replica> replicas, List<PartitionEvent> events) {
    int leader = events.isEmpty() ? -1 : events.get(events.size() - 1).leader();
    List<ReplicaLoss> losses = new ArrayList<>();
    for (int r = 0; r < replicas.size(); r++) {
      Replica replica = replicas.get(r);
      List<Finding> findings =
          draft.findings().stream()
              .filter(finding -> replica.name().equals(finding.replica()))
              .filter(
                  finding -> KindMeaning.of(finding).isLack() && !finding.mayBeOfIncompleteCopy())
              .filter(finding -> KindTable.of(finding).event() != LifeEvent.DAMAGE)
              .toList();
      if (!findings.isEmpty()) {
        losses.add(
            new ReplicaLoss(
                r,
                replica.nodeId().equals(Optional.of(leader)),
                PastLeadership.of(replica.nodeId(), findings, events),
                findings,
                null));
      }
    }
    losses.sort(
        Comparator.comparing((ReplicaLoss loss) -> !loss.isLeader())
            .thenComparing(loss -> replicas.get(loss.replica()).name()));
    return losses;
  }

  private static List<Impact> ofRestores(
      ExaminedPartition partition, List<ReplicaLoss> losses, boolean isSlim) throws IOException {
    List<Impact> impacts = new ArrayList<>();
    for (ReplicaLoss loss : losses.stream().filter(RestoreImpacts::changesAnything).toList()) {
      if (RestoreImpacts.isChangelog(partition.topic())) {
        impacts.add(RestoreImpacts.ofChangelog(loss));
      } else {
        Replica replica = partition.replicas().get(loss.replica());
        ConnectTopic.of(replica, !isSlim)
            .ifPresent(topic -> impacts.add(RestoreImpacts.ofConnect(loss, topic)));
        SchemaRegistryTopic.impactOf(loss, partition.topic(), replica).ifPresent(impacts::add);
      }
    }
    return impacts;
  }

  /** A key with what it stands for, if its topic is a coordinator's. */
  public static KeyEvidence decoded(String topic, KeyEvidence key) {
    return InternalTopic.of(topic)
        .filter(InternalTopic::isOfCoordinator)
        .flatMap(internal -> CoordinatorKey.of(internal, key.bytes()))
        .map(decoded -> new KeyEvidence(key.bytes(), decoded.inWords()))
        .orElse(key);
  }

  private static Disputes decoded(Disputes disputes, KeyDecoder decoder) {
    List<Disputes.Key> keys =
        LazyList.map(
            disputes.keys(),
            key ->
                new Disputes.Key(
                    new KeyEvidence(
                        key.bytes(),
                        decoder.decode(key.bytes()).map(CoordinatorKey::inWords).orElse(null)),
                    key.committed(),
                    key.open(),
                    key.silence()));
    return disputes.withKeys(keys, keys);
  }

  private static Finding decoded(Finding finding, KeyDecoder keys) {
    return Optional.ofNullable(finding.key())
        .flatMap(key -> keys.decode(key.bytes()))
        .map(key -> finding.withKey(new KeyEvidence(finding.key().bytes(), key.inWords())))
        .orElse(finding);
  }
}
