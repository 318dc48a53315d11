package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.coordinator.group.generated.GroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.GroupMetadataValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.output.json.JsonTree;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;

/** The group early has passed the aborted records on a correct replica, and then gets a member. */
class GroupJoinsTest {
  private static final String SAMPLE = "lost-abort-marker-read-tv2-killed";
  private static final String WHILE_BROKER_2_LEADS = "2026-12-25T01:25:20Z";

  @TempDir Path folder;

  /** The sample with a first generation of the group. */
  private Path joinedAt(String time) throws IOException {
    Sample sample = Samples.named(SAMPLE).copyTo(Files.createDirectory(folder.resolve("copy")));
    GroupMetadataValue generation =
        new GroupMetadataValue()
            .setProtocolType("other")
            .setGeneration(1)
            .setMembers(
                List.of(
                    new GroupMetadataValue.MemberMetadata()
                        .setMemberId("member")
                        .setClientId("payout-app")
                        .setClientHost("/10.1.2.3")));
    ByteBuffer batch =
        MemoryRecords.withRecords(
                34,
                Compression.NONE,
                new SimpleRecord(
                    Instant.parse(time).toEpochMilli(),
                    MessageUtil.toCoordinatorTypePrefixedBytes(
                        new GroupMetadataKey().setGroup("early")),
                    MessageUtil.toVersionPrefixedBytes((short) 3, generation)))
            .buffer();
    for (Path broker : sample.brokers()) {
      Files.write(
          broker.resolve("__consumer_offsets-0/00000000000000000000.log"),
          Arrays.copyOf(batch.array(), batch.limit()),
          StandardOpenOption.APPEND);
    }
    return sample.directory();
  }

  private static String run(Object... words) {
    TestConsole test = TestConsole.pipe();
    Program.run(test.console, Stream.of(words).map(Object::toString).toArray(String[]::new));
    return test.out();
  }

  @Test
  void theTimeLineHasTheJoin() throws IOException {
    JsonNode incident =
        JsonTree.read(
            run(joinedAt(WHILE_BROKER_2_LEADS), "-p", "foo-0", "--incident", "-")
                .getBytes(StandardCharsets.UTF_8));

    assertEquals(
        "The client \"payout-app\" on 10.1.2.3 joins the group early.",
        incident.at("/timeline/3/summary").asString());
    assertEquals("payout-app", incident.at("/timeline/3/join/clientId").asString());
    assertTrue(
        incident
            .at("/losses/0/groups")
            .toString()
            .contains("{\"group\":\"early\",\"standing\":\"may-have-read\"}"));
  }

  @Test
  void aRedactedReportHidesTheClientAndItsHost() throws IOException {
    Path sample = joinedAt(WHILE_BROKER_2_LEADS);
    Path secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef".repeat(4));
    for (String option : List.of("--incident=-", "--json=-", "--report=-", "--verbose")) {
      String report = run(sample, "-p", "foo-0", "--redact", secret, option);

      assertTrue(report.matches("(?s).*client-[0-9a-f]{8}.*host-[0-9a-f]{8}.*"), option);
      assertFalse(report.contains("payout-app") || report.contains("10.1.2.3"), option);
    }
  }

  @Test
  void txnNamesTheOtherPartitionsOfTheTransaction() {
    String shown = run("shell", Samples.named(SAMPLE).directory(), "-c", "cd foo-0; txn 3");

    assertTrue(shown.contains("The coordinator also lists orders-0 and shipments-0"), shown);
  }
}
