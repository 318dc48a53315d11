package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.brokers.mock.ProtocolMock;

/** A report says what it could not prove, or did not compare. */
class UnprovenClaimsTest extends SaveFixture {
  private static String run(int status, String... arguments) {
    TestConsole test = TestConsole.pipe();
    int actual = Program.run(test.console, arguments);
    String text = (test.out() + test.err()).replaceAll("\\s+", " ");
    assertEquals(status, actual, text);
    return text;
  }

  @Test
  void partsThatAreMatchedByTimestampAreNotCalledAtomic() throws IOException {
    String broker = folder.resolve("b1").toString();
    segment("b1/debits-0", 0, data(0, 7, "a"), marker(1, 7, true));
    segment("b1/credits-0", 0, data(0, 7, "a"), marker(1, 7, false));
    String text = run(0, "txns", broker, "--producer=7");

    assertSays("Whether they are atomic is not proven", text);
    assertFalse(text.contains("none has different outcomes"), text);
  }

  @Test
  void aNamedTopicWithOneReplicaIsOnTheFirstScreen() throws IOException {
    try (ProtocolMock brokers = new ProtocolMock("cluster", 3)) {
      brokers.createTopic("many", 1).partitions().get(0).append("a", "1");
      ProtocolMock.Partition single = brokers.createTopic("one", 1).partitions().get(0);
      single.reassign(List.of(3));
      single.append("a", "1");
      String cluster = "--bootstrap-server=" + brokers.address();

      assertSays("Left out: one-0", run(0, cluster, "-t", "many", "-t", "one"));
      assertSays("selected partitions are all on one broker", run(2, cluster, "-t", "one"));

      String ongoingInOne =
          "\0".repeat(9) + "\7\0\0\0\0\177\0\1\0\0\0\1\0\3one\0\0\0\1" + "\0".repeat(20);
      brokers
          .createTopic("__transaction_state", 1)
          .partitions()
          .get(0)
          .append("\0\0\0\1t", ongoingInOne);

      assertSays(
          "one-0: transactions write to its only replica",
          run(3, cluster, "-t", "many", "-t", "one"));
    }
  }
}
