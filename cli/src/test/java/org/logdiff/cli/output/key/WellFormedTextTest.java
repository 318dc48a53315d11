package org.logdiff.cli.output.key;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.format.Bytes;

class WellFormedTextTest {
  @ParameterizedTest
  @ValueSource(
      strings = {"", "a", "\u0080", "\u00bf", "d\u00efr", "\u20ac", "\ud83d\ude00\u0000", "\ufffd"})
  void utf8IsText(String text) {
    Bytes bytes = Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8));
    assertEquals(Optional.of(text), WellFormedText.of(bytes));
  }

  /** A lone byte, a sequence cut short, one that is too long for what it says, a surrogate. */
  @ParameterizedTest
  @ValueSource(strings = {"ff", "8061", "c361", "61c3", "e282", "c080", "eda080", "f09f98"})
  void theRestIsNot(String hex) {
    assertEquals(Optional.empty(), WellFormedText.of(Bytes.copyOf(HexFormat.of().parseHex(hex))));
  }

  @Test
  void whatFollowsAFaultDoesNotHealIt() {
    assertEquals(Optional.empty(), WellFormedText.of(Bytes.copyOf(new byte[] {'a', -1, 'b'})));
  }
}
