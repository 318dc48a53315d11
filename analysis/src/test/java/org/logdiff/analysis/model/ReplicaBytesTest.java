package org.logdiff.analysis.model;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReplicaBytesTest {
  @Test
  void areThoseThatKafkasClassesWrite() throws IOException {
    List<History> histories =
        new ArrayList<>(List.of(History.history("k=1 ".repeat(200) + "| kill 2")));
    HistoryOptions options =
        HistoryOptions.small().withTransactions().withLives(Life.ofRandomSteps());
    for (long seed = 0; seed < 30; seed++) {
      histories.add(HistoryGenerator.generate(options, seed));
    }
    for (History history : histories) {
      for (ReplicaState replica : history.replay().replicas()) {
        try (RamDirectory directory = new RamDirectory()) {
          assertSame(ReplicaWriter.write(replica, directory.path()), ReplicaBytes.of(replica));
        }
      }
    }
  }

  private static void assertSame(Path logDir, SortedMap<String, byte[]> files) throws IOException {
    try (Stream<Path> tree = Files.walk(logDir)) {
      assertEquals(
          tree.filter(Files::isRegularFile)
              .map(file -> logDir.relativize(file).toString())
              .sorted()
              .toList(),
          List.copyOf(files.keySet()));
    }
    for (String name : files.keySet()) {
      if (name.equals("meta.properties")) {
        assertEquals(
            Files.readAllLines(logDir.resolve(name)).stream()
                .filter(line -> !line.startsWith("#"))
                .sorted()
                .toList(),
            new String(files.get(name), StandardCharsets.UTF_8).lines().toList());
      } else {
        assertArrayEquals(Files.readAllBytes(logDir.resolve(name)), files.get(name), name);
      }
    }
  }
}
