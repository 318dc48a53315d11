package org.logdiff.analysis.evidence.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings in which a byte was not UTF-8. A question mark stands for that byte here. */
class StrayBytesTest {
  private static GivenConfig read(String secondLine) throws InvalidConfigException {
    return GivenConfig.of(
        List.of(), List.of("cleanup.policy=compact\n" + secondLine.replace('?', '\uFFFD')));
  }

  @ParameterizedTest
  @ValueSource(strings = {"# f?r Auftr?ge", "segment.ms=1000 # f?r", "ssl.key.password=geh?im"})
  void aByteThatChangesNothingIsRead(String line) throws InvalidConfigException {
    assertEquals("compact", read(line).value(ConfigKey.CLEANUP_POLICY).orElseThrow().text());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"?segment.ms=1000", "segment.ms?=1000", "log.dirs=/b?ro", "broker.rack=s?d"})
  void aByteThatCouldChangeANameIsRefused(String line) {
    assertEquals(
        "line 2 has a byte that is not UTF-8; save the file as UTF-8",
        assertThrows(InvalidConfigException.class, () -> read(line)).getMessage());
  }
}
