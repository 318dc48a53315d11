package org.logdiff.cli.output.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class MetricsLabelTest {
  @Test
  void aLabelHasNothingThatATerminalObeys() {
    assertEquals(
        "id=\"a\\\\x1b[2J\\\\x0d\\n\\\"é\\\\\"", Metrics.label("id", "a\u001b[2J\r\n\"é\\"));
  }
}
