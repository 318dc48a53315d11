package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.logdiff.cli.OldCluster.assertSays;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A consumer with client.rack reads a wrong replica that is not the leader. */
class FollowerReadsTest {
  private static final String RACK_AWARE =
      "replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector";
  private static final String WHOLE_FILE = "process.roles=broker;controller.listener.names=C";

  @TempDir Path folder;

  private String properties(int node, String settings) throws IOException {
    return "--config="
        + Files.writeString(
            folder.resolve(node + ".properties"),
            "node.id=" + node + "\n" + settings.replace(';', '\n'));
  }

  private OldCluster ledBy(int leader) throws IOException {
    return new OldCluster(folder).with("lost-abort-marker-tv2-killed", "foo", leader);
  }

  @ParameterizedTest
  @CsvSource({
    RACK_AWARE + ", broker.rack=b, Happening now in rack b",
    RACK_AWARE + ", broker.rack=a, Not happening now",
    RACK_AWARE + ", " + WHOLE_FILE + ", Not happening now",
    RACK_AWARE + ", '', does not protect consumers with the client.rack of broker 2",
    "replica.selector.class=com.example.Any, broker.rack=a, Stop those consumers",
    WHOLE_FILE + ", broker.rack=b, Not happening now",
    "'', broker.rack=b, If the brokers set replica.selector.class",
    "'', '', if broker 2 is read as a follower"
  })
  void theScreenGoesByTheSelectorAndTheRacks(String ofLeader, String ofFollower, String phrase)
      throws IOException {
    String screen =
        ledBy(1)
            .screen(
                "--away=2", properties(1, "broker.rack=a;" + ofLeader), properties(2, ofFollower));
    assertSays(screen, phrase);
    assertEquals(phrase.startsWith("Not happening"), screen.contains("Not happening"), screen);
  }

  @Test
  void movingTheLeadershipIsNotCalledEnough() throws IOException {
    assertSays(
        ledBy(2).screen("--plan", "--config", RACK_AWARE, properties(2, "broker.rack=b")),
        "Moving the leadership does not protect consumers with client.rack=b",
        "this step does not protect consumers with client.rack");
  }

  @Test
  void aRedactedReportNamesNoRack() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), "0123456789abcdef".repeat(2));
    String screen =
        ledBy(1).screen("--redact=" + secret, properties(2, RACK_AWARE + ";broker.rack=frankfurt"));
    assertSays(screen, "client.rack=rack-");
    assertFalse(screen.contains("frankfurt"), screen);
  }
}
