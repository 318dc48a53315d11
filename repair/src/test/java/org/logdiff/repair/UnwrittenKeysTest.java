package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.Host.SERVER;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Effort;

/**
 * Broker 3 lacks an ABORT marker, so it is rebuilt in any case. But only broker 3 has the deletion
 * of a key, so after the rebuild all replicas agree on a value that the owner has called deleted.
 */
@Tag(Effort.SLOW)
class UnwrittenKeysTest {
  private static final String GHOST = "777";

  @TempDir Path directory;
  private MockIncident incident;
  private Host host;
  private String before;

  @BeforeEach
  void stopBetweenTheRebuildAndTheWrite() throws Exception {
    incident = new MockIncident(directory);
    host = incident.tools;
    IntStream.range(100, 105).forEach(key -> incident.produce("" + key, "value"));
    incident.append(GHOST, "deleted", 1, 2);
    incident.log.skipOffset();
    incident.log.appendInTransaction(7, "888", "aborted");
    incident.log.appendMarker(7, false, 1, 2);
    incident.log.appendInTransaction(7, "889", "paid");
    incident.log.appendMarker(7, true);
    incident.live.add("889");
    incident.produce("999", "value");
    incident.compare();
    before = incident.cluster.state();
    Function<String, Optional<String>> idOfTopic = incident.cluster.leaders.idOfTopic;
    incident.cluster.leaders.idOfTopic =
        name -> {
          if (incident.servedBy(3).contains(GHOST)) {
            throw new KafkaException("the network has failed");
          }
          return idOfTopic.apply(name);
        };
    incident
        .answer(incident.table(incident.live::contains), "approve\n")
        .ends(1, "Decided keys of foo-0 are not written yet");
    assertTrue(incident.servedBy(3).contains(GHOST));
    incident.cluster.leaders.idOfTopic = idOfTopic;
    incident.compare();
  }

  @AfterEach
  void stopBrokers() throws IOException {
    incident.close();
  }

  @Test
  void theNextPlanEndsOnlyAfterTheCommandThatItPrints() throws Exception {
    String said =
        host.run("script", "", "--execute", SERVER)
            .ends(1, "decided keys of foo-0 are not written yet", "Compaction is still paused")
            .never("Proven")
            .said();

    host.type(said.replaceFirst("(?s).*?\n *(bash [^\n]*).*", "$1"), "approve\n").ends(0);
    host.run("script", "", "--execute", SERVER).ends(0, "Proven");

    assertTrue(incident.served().stream().noneMatch(keys -> keys.contains(GHOST)));
    assertEquals(before, incident.cluster.state());
    assertFalse(Files.exists(host.folder().resolve(host.folder().getFileName())));
  }

  @Test
  void restoreGoesWithoutTheKeysAndSaysSo() {
    host.run("script", "yes\n", "--execute", "--restore", SERVER)
        .ends(0, "Decided keys of foo-0 are not written yet");

    assertEquals(before, incident.cluster.state());
    host.run("script", "", "--execute", SERVER).ends(0);
  }
}
