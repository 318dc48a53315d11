package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The disputed keys, against what real consumers got from each replica. */
class DisputedKeysTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"vanished-abort-tv0-killed-cleaned", "vanished-abort-tv2-killed-cleaned"})
  void theyAreThoseOnWhichConsumersDiffer(String name) throws IOException {
    Sample sample = Samples.named(name);
    Map<String, List<String>> consumed = new TreeMap<>();
    for (int broker = 0; broker < 3; broker++) {
      Path view =
          sample.directory().resolve("consume-kafka" + (broker + 1) + "-read_committed.tsv");
      for (String line : Files.readAllLines(view)) {
        String[] fields = line.split("\t", -1);
        consumed
            .computeIfAbsent(fields[2], key -> Arrays.asList(new String[3]))
            .set(broker, fields[3].equals("\\N") ? null : fields[3]);
      }
    }
    consumed.values().removeIf(values -> values.stream().distinct().count() == 1);
    // A partition's directories alone do not tell who was out of the ISR.
    List<Path> alone = new ArrayList<>();
    for (Path broker : sample.copyTo(folder).brokers()) {
      Path to = Files.createDirectories(folder.resolve("alone").resolve(broker.getFileName()));
      alone.add(Files.move(broker.resolve("foo-0"), to.resolve("foo-0")));
    }
    Map<String, List<String>> listed = new TreeMap<>();
    for (String line : run(alone).out().lines().toList()) {
      JsonNode key = new ObjectMapper().readTree(line);
      List<String> values = new ArrayList<>();
      key.get("replicas")
          .forEach(replica -> values.add(replica.at("/value/text").stringValue(null)));
      listed.put(key.at("/key/text").stringValue(null), values);
    }
    assertFalse(consumed.isEmpty());
    assertEquals(consumed, listed);
  }

  @Test
  void aCorrectReplicaDecidesTheKey() throws IOException {
    JsonNode key =
        new ObjectMapper().readTree(run(Samples.named("lost-tombstone").brokers()).out());
    assertEquals("{\"offset\":null,\"proven\":true}", key.get("proposal").toString());
    assertEquals("anna@example.org", key.at("/replicas/1/value/text").stringValue(null));
  }

  @Test
  void noneIsDisputedWhereTheReplicasAgree() {
    List<Path> brokers = Samples.named("lost-tombstone").brokers();
    TestConsole test = run(List.of(brokers.get(0), brokers.get(2)));
    assertEquals("", test.out());
    assertTrue(test.err().contains("the list is empty"), test.err());
  }

  private static TestConsole run(List<Path> directories) {
    List<String> arguments = new ArrayList<>(List.of("-p", "foo-0", "--disputed-keys", "-"));
    directories.forEach(directory -> arguments.add(directory.toString()));
    TestConsole test = new TestConsole();
    Program.run(test.console, arguments.toArray(String[]::new));
    return test;
  }
}
