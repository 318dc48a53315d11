package org.logdiff.analysis.evidence.brokerlog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SettingsListTest {
  /** This value of two weeks also reads as seconds since 1970. */
  private static final String RETENTION = "log.cleaner.delete.retention.ms = 1209600000";

  private static final String TIME = "2026-12-18T02:10:03.453Z";

  private static String list(int node) {
    return String.join(
        "\n\t",
        "[" + TIME + "] INFO KafkaConfig values: ",
        "advertised.listeners = SSL://private.example:9093",
        "broker.id = " + node,
        "broker.id.generation.enable = true",
        "listeners = SSL://private.example:9093",
        RETENTION,
        "log.segment.bytes = 1073741824\n");
  }

  private static String inJson(String text) {
    return "{\"log\":\"" + text.replace("\n", "\\n").replace("\t", "\\t") + "\"}\n";
  }

  static Stream<String> layouts() {
    return Stream.of(
        list(2),
        list(2).replace("\n", "\r\n"),
        list(2).replace("\n\t", "#012#011"),
        list(2).replaceAll("(?m)^", "kafka-2 | "),
        inJson(list(2)),
        list(2).lines().map(SettingsListTest::inJson).collect(Collectors.joining()));
  }

  @ParameterizedTest
  @MethodSource("layouts")
  void onlyTheTimeTheNodeAndTheRetentionAreKept(String log) throws IOException {
    List<String> kept = kept(log);

    assertEquals(List.of(TIME + " [Broker id=2] " + RETENTION), kept);
    assertEquals(kept, kept(kept.get(0)));
  }

  @Test
  void listsThatAreMixedOrReversedNameNoNode() throws IOException {
    List<String> mixed = new ArrayList<>();
    for (int i = 0; i < list(1).lines().count(); i++) {
      mixed.add(list(1).lines().toList().get(i));
      mixed.add(list(2).lines().toList().get(i));
    }
    List<String> reversed = new ArrayList<>((list(1) + list(2)).lines().toList());
    Collections.reverse(reversed);

    assertEquals(List.of(RETENTION, RETENTION), kept(String.join("\n", mixed)));
    assertEquals(List.of(RETENTION, RETENTION), kept(String.join("\n", reversed)));
  }

  private static List<String> kept(String log) throws IOException {
    BrokerLogs logs = new BrokerLogs(new LinesInMemory());
    logs.read("server.log", "", new StringReader(log));
    return logs.brokerSettings().stream().map(LogLine::text).toList();
  }
}
