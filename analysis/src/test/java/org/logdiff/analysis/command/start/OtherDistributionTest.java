package org.logdiff.analysis.command.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.FeatureLevelRecord;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.witness.InternalLog;
import org.logdiff.analysis.evidence.witness.WrittenMetadata;
import org.logdiff.format.disk.EvidenceView;

/** A node whose metadata has a feature and a type of record that Apache Kafka lacks. */
class OtherDistributionTest {
  private static final String FEATURE = "confluent.metadata.version";
  private static final int LEVEL = 121;

  /** Frame version 1, type 10005, version 0, and no fields. */
  private static final byte[] UNKNOWN_RECORD = {1, (byte) 0x95, 0x4e, 0, 0};

  @TempDir Path logDir;

  private StartReport start(int registeredLevel, MetadataVersions release) throws IOException {
    InternalLog log =
        new InternalLog()
            .metadata(
                0,
                1000,
                new FeatureLevelRecord().setName(FEATURE).setFeatureLevel((short) LEVEL),
                0);
    Files.write(logDir.resolve("bootstrap.checkpoint"), log.bytes());
    RegisterBrokerRecord broker = new RegisterBrokerRecord().setBrokerId(1);
    broker
        .features()
        .add(
            new RegisterBrokerRecord.BrokerFeature()
                .setName(FEATURE)
                .setMaxSupportedVersion((short) registeredLevel));
    Uuid id = WrittenMetadata.TOPIC_ID;
    log.record(1, 1000, null, UNKNOWN_RECORD)
        .metadata(2, 1000, broker, 0)
        .metadata(3, 1000, new TopicRecord().setName("foo").setTopicId(id), 0)
        .metadata(
            4,
            1000,
            new PartitionRecord()
                .setTopicId(id)
                .setPartitionId(0)
                .setReplicas(List.of(1))
                .setIsr(List.of(1))
                .setLeader(1)
                .setLeaderEpoch(0),
            0)
        .writeTo(logDir, "__cluster_metadata-0");
    new InternalLog().record(0, 2000, null, new byte[1]).writeTo(logDir, "foo-0");
    Files.writeString(logDir.resolve("foo-0/partition.metadata"), "version: 0\ntopic_id: " + id);
    Files.writeString(logDir.resolve("meta.properties"), "version=1\nnode.id=1\ncluster.id=" + id);
    return new Starts(
            EvidenceView.shared(),
            new StartRequest(
                List.of(List.of(logDir)),
                List.of(),
                GivenConfig.NONE,
                3000,
                release,
                false,
                BrokerNames.STORED))
        .replay();
  }

  @Test
  void theBrokersOwnRegistrationDecides() throws IOException {
    StartReport report = start(LEVEL, MetadataVersions.any());
    assertEquals(StartReport.Answer.SAFE, report.answer(), report::toString);
    assertTrue(report.notExamined().toString().contains("by Apache Kafka's rules"));
    assertEquals(StartReport.Answer.NOT_SAFE, start(LEVEL - 1, MetadataVersions.any()).answer());
  }

  @Test
  void theRegistrationSaysNothingAboutAnotherRelease() throws IOException {
    assertEquals(
        StartReport.Answer.UNDETERMINED,
        start(LEVEL, MetadataVersions.of("4.0").orElseThrow()).answer());
  }
}
