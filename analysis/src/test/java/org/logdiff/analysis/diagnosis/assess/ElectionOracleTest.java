package org.logdiff.analysis.diagnosis.assess;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.metadata.ConfigRecord;
import org.apache.kafka.common.metadata.PartitionChangeRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.controller.PartitionChangeBuilder;
import org.apache.kafka.metadata.LeaderRecoveryState;
import org.apache.kafka.metadata.PartitionRegistration;
import org.apache.kafka.metadata.Replicas;
import org.apache.kafka.server.common.MetadataVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.WrittenMetadata;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/**
 * Holds {@link Election} against Kafka's own builder, through random stops, starts and elections.
 */
class ElectionOracleTest {
  @Test
  void theModelElectsWhomKafkaElects() {
    Set<Election.Way> ways = EnumSet.noneOf(Election.Way.class);
    Random random = new Random(1);
    for (int history = 0; history < 1000; history++) {
      List<Integer> replicas =
          new ArrayList<>(List.of(1, 2, 3, 4, 5).subList(0, 1 + random.nextInt(5)));
      Collections.shuffle(replicas, random);
      Controller kafka =
          new Controller(
              new Election.Rules(
                  replicas,
                  random.nextInt(4) > 0,
                  1 + random.nextInt(replicas.size() + 1),
                  1,
                  random.nextInt(4) == 0));
      for (int step = 0; step < 40; step++) {
        Election before = kafka.state(Election.Way.FROM_ISR_OR_ELR);
        Election after = step(kafka, before, random);
        assertEquals(kafka.state(after.way()), after, before::toString);
        assertEquals(
            kafka.wasUnclean, after.way() != Election.Way.FROM_ISR_OR_ELR, before::toString);
        ways.add(after.way());
        if (random.nextInt(3) == 0) {
          kafka.expandIsr();
        }
      }
    }
    assertEquals(EnumSet.allOf(Election.Way.class), ways);
  }

  @ParameterizedTest
  @CsvSource({"2, 1, 3", "3, 2, 3", "3, 3, 2", "2, 3, 3", "3, 2, 2"})
  @Tag(Effort.SLOW)
  void theMinimumIsrIsCappedAsTheControllerCapsIt(
      int setting, int replicasOfFirst, int ownReplicas, @TempDir Path logDir)
      throws ReflectiveOperationException {
    ConfigRecord config =
        new ConfigRecord()
            .setResourceType(ConfigResource.Type.TOPIC.id())
            .setResourceName("foo")
            .setName("min.insync.replicas")
            .setValue(Integer.toString(setting));
    List<PartitionRecord> partitions =
        List.of(partition(0, replicasOfFirst), partition(1, ownReplicas));
    WrittenMetadata written = new WrittenMetadata("foo", 0).add(config);
    partitions.forEach(written::add);
    written.writeTo(logDir);

    Election.Rules rules =
        Election.of(
                new TopicPartition("foo", 1),
                ClusterMetadataLog.read(EvidenceView.shared(), List.of(logDir), Set.of("foo")),
                GivenConfig.NONE)
            .orElseThrow()
            .rules();

    assertEquals(ControllerMinIsr.of(config, partitions), rules.minIsr());
    assertEquals(Math.min(setting, ownReplicas), rules.minIsrForWrites());
  }

  private static PartitionRecord partition(int number, int replicas) {
    List<Integer> nodes = List.of(1, 2, 3).subList(0, replicas);
    return new PartitionRecord()
        .setTopicId(WrittenMetadata.TOPIC_ID)
        .setPartitionId(number)
        .setReplicas(nodes)
        .setIsr(nodes)
        .setLeader(1)
        .setLeaderEpoch(0);
  }

  private static Election step(Controller kafka, Election model, Random random) {
    kafka.wasUnclean = false;
    int node = model.replicas().get(random.nextInt(model.replicas().size()));
    if (!model.hasLeader() && random.nextInt(8) == 0) {
      kafka.apply(kafka.builder().setElection(PartitionChangeBuilder.Election.UNCLEAN));
      return model.afterUncleanElection();
    }
    if (model.running().contains(node)) {
      kafka.fence(node);
      return model.afterStop(node);
    }
    boolean wasClean = random.nextBoolean();
    kafka.start(node, wasClean);
    return model.afterStart(node, wasClean);
  }

  /** Calls the builder when and as {@code ReplicationControlManager} does. */
  private static final class Controller {
    private final Election.Rules rules;
    private final Set<Integer> active;
    private PartitionRegistration partition;
    private boolean wasUnclean;

    Controller(Election.Rules rules) {
      this.rules = rules;
      active = new HashSet<>(rules.replicas());
      int[] replicas = Replicas.toArray(rules.replicas());
      partition =
          new PartitionRegistration.Builder()
              .setReplicas(replicas)
              .setDirectories(DirectoryId.unassignedArray(replicas.length))
              .setIsr(replicas)
              .setLeader(replicas[0])
              .setLeaderRecoveryState(LeaderRecoveryState.RECOVERED)
              .setLeaderEpoch(0)
              .setPartitionEpoch(0)
              .build();
    }

    void fence(int node) {
      active.remove(node);
      if (Replicas.contains(partition.isr, node)) {
        apply(builder().setTargetIsr(Replicas.toList(Replicas.copyWithout(partition.isr, node))));
      }
    }

    void start(int node, boolean wasClean) {
      if (wasClean || !rules.hasElr()) {
        fence(node);
      } else if (Replicas.contains(partition.elr, node)) {
        apply(builder().setUncleanShutdownReplicas(List.of(node)));
      }
      active.add(node);
      if (!partition.hasLeader()) {
        apply(builder());
      }
    }

    void expandIsr() {
      if (partition.hasLeader()) {
        apply(builder().setTargetIsr(List.copyOf(active)));
      }
    }

    PartitionChangeBuilder builder() {
      return new PartitionChangeBuilder(
              partition,
              Uuid.ONE_UUID,
              0,
              active::contains,
              MetadataVersion.latestProduction(),
              rules.minIsr(),
              rules.hasElr())
          .setDefaultDirProvider(node -> DirectoryId.UNASSIGNED)
          .setElection(
              rules.allowsUnclean()
                  ? PartitionChangeBuilder.Election.UNCLEAN
                  : PartitionChangeBuilder.Election.ONLINE);
    }

    /** The leader recovers at once from an unclean election. */
    void apply(PartitionChangeBuilder builder) {
      builder
          .build()
          .ifPresent(
              change -> partition = partition.merge((PartitionChangeRecord) change.message()));
      wasUnclean |= partition.leaderRecoveryState == LeaderRecoveryState.RECOVERING;
      partition =
          partition.merge(
              new PartitionChangeRecord()
                  .setLeaderRecoveryState(LeaderRecoveryState.RECOVERED.value()));
    }

    Election state(Election.Way way) {
      return new Election(
          rules,
          partition.leader,
          Replicas.toSet(partition.isr),
          Replicas.toSet(partition.elr),
          partition.lastKnownElr.length == 1 ? partition.lastKnownElr[0] : Election.NOBODY,
          Set.copyOf(active),
          way);
    }
  }
}
