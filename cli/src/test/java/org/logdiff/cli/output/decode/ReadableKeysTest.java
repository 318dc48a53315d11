package org.logdiff.cli.output.decode;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.format.Bytes;

class ReadableKeysTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "303037 |",
        "000000000000002a | 42",
        "ffffffff | -1",
        "7573657200000199c82cc000 | user@2025-10-09T08:53:20Z",
        "7573657200000199c82cc00000000000 | user@2025-10-09T08:53:20Z",
        "000000000000002a00000199c82cc00000000007 | 42@2025-10-09T08:53:20Z#7",
        "7573657200000199c82cc3e800000199c82cc000 | user@2025-10-09T08:53:20Z/2025-10-09T08:53:21Z",
        "0a0475736572 | {\"1\":\"user\"}",
        "ff3e4567e89b12d3a456426614174000 | ff3e4567-e89b-12d3-a456-426614174000",
        "fffe00 |"
      })
  void aKeyIsSpelledAsItsOwnerKnowsIt(String hex, String spelling) {
    assertEquals(
        Optional.ofNullable(spelling),
        ReadableKeys.of(
            RecordDecoder.NONE, "foo", Bytes.copyOf(HexFormat.of().parseHex(hex)), List.of()));
  }
}
