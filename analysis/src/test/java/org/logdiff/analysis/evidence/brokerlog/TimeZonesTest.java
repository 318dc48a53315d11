package org.logdiff.analysis.evidence.brokerlog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.StringReader;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.format.TopicPartition;

/** Summer time ends in Europe on 2026-10-25, and in the USA on 2026-11-01. */
class TimeZonesTest {
  private static final List<Instant> TIMES =
      List.of(
          Instant.parse("2026-10-23T19:41:42Z"),
          Instant.parse("2026-10-27T14:42:45Z"),
          Instant.parse("2026-11-03T08:00:01Z"));

  private final BrokerLogs logs = new BrokerLogs(new LinesInMemory());

  @ParameterizedTest
  @ValueSource(
      strings = {"Europe/Berlin", "Europe/London", "America/New_York", "Asia/Kolkata", "UTC"})
  void theStartsOfOneBrokerDateTheLinesOfAnother(String zone) throws IOException {
    read(1, changes(1, zone, false));
    read(2, changes(2, zone, false) + start(TIMES.get(0), zone) + start(TIMES.get(2), zone));

    assertEquals(TIMES, times());
    assertFalse(lines().stream().anyMatch(logs::mayBeAnHourOff));
  }

  @Test
  void aChangeBeforeTheFirstStartIsInDoubt() throws IOException {
    read(1, changes(1, "Europe/Berlin", false) + start(TIMES.get(1), "Europe/Berlin"));

    assertEquals(TIMES, times());
    assertTrue(logs.mayBeAnHourOff(lines().get(0)));
  }

  @Test
  void withoutAStartAPromptCollectorShowsTheZone() throws IOException {
    read(1, changes(1, "Europe/Berlin", true));

    assertEquals(TIMES, times());
  }

  private void read(int node, String text) throws IOException {
    logs.read(node + "/server.log", "" + node, new StringReader(text));
  }

  private List<LogLine> lines() throws IOException {
    return logs.states(new TopicPartition("foo", 0)).stream()
        .filter(line -> line.node() == 1)
        .toList();
  }

  private List<Instant> times() throws IOException {
    return lines().stream()
        .filter(line -> line.time().hasZone())
        .map(line -> Instant.ofEpochMilli(line.time().ms()))
        .toList();
  }

  private static String changes(int node, String zone, boolean isCollected) {
    StringBuilder text = new StringBuilder();
    for (Instant at : TIMES) {
      text.append(isCollected ? at.plusSeconds(1) + " " : "")
          .append(
              line(
                  at,
                  zone,
                  "[Broker id=%d] Follower foo-0 starts at leader epoch %d from offset 0 with high watermark 0."
                      .formatted(node, TIMES.indexOf(at))));
    }
    return text.toString();
  }

  private static String start(Instant at, String zone) {
    return line(at, zone, "Kafka startTimeMs: " + at.toEpochMilli());
  }

  private static String line(Instant at, String zone, String message) {
    return "["
        + DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(at.atZone(ZoneId.of(zone)))
        + "] INFO "
        + message
        + "\n";
  }
}
