package org.logdiff.cli.inspect;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.format.Bytes;
import org.logdiff.samples.Effort;

/** Whatever a user's program does, inspecting goes on. */
@Timeout(value = 10, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag(Effort.SLOW)
class ProgramDecoderTest {
  /** More than the pipes to and from a program hold. */
  private static final Bytes LARGE = Bytes.copyOf(new byte[500_000], 0, 500_000);

  /** For those that never give a line. */
  private static final long SHORT_PATIENCE_MS = 1000;

  /** For those that fail by what they do, however slowly the machine starts them. */
  private static final long PATIENCE_MS = 300_000;

  private final List<String> complaints = new ArrayList<>();

  @Test
  void aProgramMayAnswerWhileItReads() {
    try (ProgramDecoder decoder = new ProgramDecoder("cat", complaints::add, PATIENCE_MS)) {
      String expected = Base64.getEncoder().encodeToString(LARGE.toArray());
      assertEquals(Optional.of(expected), decoder.decode(LARGE));
      assertEquals(Optional.of("eA=="), decoder.decode(Bytes.ofUtf8("x")));
    }
    assertEquals(List.of(), complaints);
  }

  @ParameterizedTest
  @CsvSource({
    "sleep 100",
    "sleep 100 | cat",
    "cat /dev/zero",
  })
  void oneThatGivesNoLineIsGivenUp(String command) {
    isGivenUp(command, SHORT_PATIENCE_MS, "no complete line came");
  }

  @ParameterizedTest
  @CsvSource({
    "exit 3, with status 3",
    "no-such-program-here, with status 127",
    "while read x; do printf 'a\\nb\\n'; done, more than one line",
  })
  void oneThatDoesNotDoAsAskedIsGivenUp(String command, String complaint) {
    isGivenUp(command, PATIENCE_MS, complaint);
  }

  private void isGivenUp(String command, long patienceMs, String complaint) {
    ProgramDecoder decoder = new ProgramDecoder(command, complaints::add, patienceMs);
    for (int i = 0; i < 5; i++) {
      decoder.decode(LARGE);
    }
    assertTrue(decoder.hasFailed());
    assertEquals(1, complaints.size(), complaints.toString());
    assertTrue(complaints.get(0).contains(complaint), complaints.toString());
    assertEquals(Optional.empty(), decoder.decode(Bytes.ofUtf8("x")));
    decoder.close();
  }
}
