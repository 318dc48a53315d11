package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.logdiff.brokers.mock.ProtocolMock;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;

class RunningClusterShellTest {
  @Test
  void theShellBrowsesTheSelectedPartitionsOfARunningCluster() throws IOException {
    try (ProtocolMock brokers = new ProtocolMock("O3IgtqWmTB2ivtQPBCpRkw", 3)) {
      brokers.createTopic("other", 1).partitions().getFirst().append("unseen", "v");
      ProtocolMock.Partition log = brokers.createTopic("orders", 1).partitions().getFirst();
      log.appendWithGap("order-17", "saved", 2);
      log.append("order-18", "kept");
      log.skipOffset();
      log.append("order-19", "kept");
      TestConsole test = TestConsole.pipe();

      int status =
          Program.run(
              test.console,
              "shell",
              "--bootstrap-server",
              brokers.address(),
              "-t",
              "orders",
              "-k",
              "-c",
              "ls; findings; cd orders-0; find key 18; show; why");

      String out = test.out().replaceAll("\\s+", " ");
      assertEquals(0, status, test.err());
      assertTrue(out.contains("INCONSISTENT"), out);
      assertTrue(
          out.contains(
              "No key equals this text. This is the first record of the key that contains it"),
          out);
      assertTrue(out.contains("This record is the same on brokers 1, 2 and 3."), out);
      assertFalse(out.contains("other-0"), out);
    }
  }
}
