package org.logdiff.analysis.evidence.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;

class BrokerIdTest {
  private static final List<String> PARTS =
      List.of("broker ", "node ", "directory \"", "\"", "2", "0", "-", "9999999999", " and ", "\n");

  @Test
  void theTextOfAnIdGivesThatIdBack() {
    Random random = new Random(1);
    for (int i = 0; i < 20_000; i++) {
      String name =
          random
              .ints(1 + random.nextInt(5), 0, PARTS.size())
              .mapToObj(PARTS::get)
              .collect(Collectors.joining());
      for (BrokerId id :
          List.of(
              new BrokerId.Directory(name),
              new BrokerId.Node(random.nextInt(), random.nextBoolean()))) {
        assertEquals(id, BrokerId.of(id.text()));
      }
    }
  }

  @Test
  void anOrdinaryDirectoryIsNotQuoted() {
    for (String name : List.of("kafka2", "broker-2", "node2", "h1/data", "my copy")) {
      assertEquals(name, new BrokerId.Directory(name).text());
    }
  }

  /** Users' files for --known have fingerprints that were made from the plain name. */
  @Test
  void aFingerprintHasTheDirectorysName() {
    for (String text : List.of("broker 2", new BrokerId.Directory("broker 2").text())) {
      assertEquals("name broker 2", Fingerprint.node(Optional.empty(), text));
    }
  }
}
