package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.Host.SERVER;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.samples.Effort;

/** Broker 2 has lost {@code log.cleanup.policy=compact}, and has deleted its first records. */
@Tag(Effort.SLOW)
class UnequalRetentionTest {
  @TempDir Path directory;

  @Test
  void noReplicaIsRebuiltOnABrokerThatWouldDeleteItsRecordsAgain() throws Exception {
    try (MockIncident incident = new MockIncident(directory)) {
      Map<String, String> own = incident.topic.settings();
      own.clear();
      own.put("min.insync.replicas", "1");
      for (int node = 1; node <= 3; node++) {
        incident.brokers.setDefaults(
            node,
            Map.of(
                "cleanup.policy", node == 2 ? "delete" : "compact",
                "retention.ms", "1000",
                "retention.bytes", "-1"));
      }
      IntStream.range(100, 110).forEach(key -> incident.produce("" + key, "value"));
      incident.log.deleteBelow(2, 6);
      incident.compare();
      Host host = incident.tools;

      host.run("script", "yes\nyes\nyes\n", "--execute", SERVER)
          .ends(1, "broker 2 has cleanup.policy=delete", "retention.bytes=-1,retention.ms=-1");
      assertFalse(incident.cluster.changes.contains("reassign 1,3"));

      incident
          .cluster
          .topic("foo")
          .settings
          .putAll(Map.of("retention.ms", "-1", "retention.bytes", "-1"));
      host.run("script", "yes\nyes\nyes\n", "--execute", SERVER)
          .ends(0, "Retention of foo is off. Before you give it back", "Proven");
      assertTrue(incident.isRight());
      String afterwards =
          incident.logdiff(List.of("--bootstrap-server", SERVER, "-t", "foo")).out();
      assertTrue(
          afterwards.replaceAll("\\s+", " ").contains("broker 2 has cleanup.policy=delete"),
          afterwards);
    }
  }
}
