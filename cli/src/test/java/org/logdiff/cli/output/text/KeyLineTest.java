package org.logdiff.cli.output.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.format.Bytes;

class KeyLineTest {
  private static final String SCHEMA = "{\"type\":\"struct\",\"name\":\"Größe\"},".repeat(12);

  private final KeyLine line = new KeyLine(new Printable(true), KeyDisclosure.of(true));

  @ParameterizedTest
  @ValueSource(strings = {"ID#", "#ID", "#ID#", "#ID#ID#"})
  void longKeysKeepWhatDistinguishesThem(String form) {
    List<String> ids = List.of("customer-1007", "customer-1008", "customer-2007", "customer-10070");
    List<KeyEvidence> keys =
        ids.stream()
            .map(id -> new KeyEvidence(Bytes.ofUtf8(form.replace("ID", id).replace("#", SCHEMA))))
            .toList();
    KeyLine together = line.among("foo-0", keys, List.of());

    for (int i = 0; i < keys.size(); i++) {
      String shown = together.inShort("foo-0", keys.get(i), List.of());
      assertTrue(shown.contains(ids.get(i)) && shown.length() < 130, shown);
    }
    assertEquals(keys.size(), keys.stream().map(line::of).distinct().count());
  }
}
