package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.logdiff.repair.Host.SERVER;

import java.io.IOException;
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
 * of a key, so after the rebuild all replicas would agree on a value that the owner has called
 * deleted.
 */
@Tag(Effort.SLOW)
class WritesBeforeRebuildTest {
  private static final String GHOST = "777";

  @TempDir Path directory;
  private MockIncident incident;
  private Host host;

  @BeforeEach
  void stage() throws Exception {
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
  }

  @AfterEach
  void stopBrokers() throws IOException {
    incident.close();
  }

  private Host.Run answer() throws Exception {
    return incident.answer(incident.table(incident.live::contains), "approve\n");
  }

  private boolean isGhostServed() {
    return incident.served().stream().anyMatch(keys -> keys.contains(GHOST));
  }

  @Test
  void aNewPlanOnAnotherHostFindsTheKeysWritten() throws Exception {
    Function<String, Optional<String>> idOfTopic = incident.cluster.leaders.idOfTopic;
    incident.cluster.leaders.idOfTopic =
        name -> {
          if (incident.cluster.changes.contains("reassign 1,2")) {
            throw new KafkaException("the network has failed");
          }
          return idOfTopic.apply(name);
        };
    answer().ends(1, "are written before the rebuild", "the network has failed");
    incident.cluster.leaders.idOfTopic = idOfTopic;

    incident.compare();
    host.environment.put("STATE_DIR", host.file("other host").toString());
    host.run("script", "", "--execute", SERVER).ends(0);

    assertFalse(isGhostServed());
  }

  @Test
  void eachKeyIsWrittenOnce() throws Exception {
    answer().ends(0, "Every replica serves what was decided", "Proven");

    assertFalse(isGhostServed());
    assertEquals(1, incident.cluster.leaders.sent.size());
  }

  @Test
  void noReplicaIsDroppedWhileTheKeysCannotBeWritten() throws Exception {
    incident.cluster.topic("foo").settings.put("min.insync.replicas", "4");

    answer().ends(1, "must be written before its rebuild");

    assertFalse(incident.cluster.changes.contains("reassign 1,2"));
  }
}
