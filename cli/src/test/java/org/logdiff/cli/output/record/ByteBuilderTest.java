package org.logdiff.cli.output.record;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ByteBuilderTest {
  @Test
  void base64IsThatOfTheJdk() {
    byte[] source = new byte[7000];
    new Random(1).nextBytes(source);
    ByteBuilder text = new ByteBuilder();
    for (int from = 0; from <= source.length; from++) {
      text.clear();
      assertArrayEquals(
          Base64.getEncoder().encode(Arrays.copyOfRange(source, from, source.length)),
          text.base64(source, from, source.length - from).toArray());
    }
  }

  @Test
  void plainTextEndsAtEachByteThatJsonEscapes() {
    for (int value = 0; value < 256; value++) {
      boolean isEscaped = value < 0x20 || value > 0x7e || value == '"' || value == '\\';
      for (int at = 0; at < 19; at++) {
        byte[] source = ByteBuilder.ascii(" !#[]~ !#[]~ !#[]~ ");
        source[at] = (byte) value;
        assertEquals(isEscaped ? at : 19, new ByteBuilder().addPlain(source, 0, 19));
      }
    }
  }
}
