package org.logdiff.brokers.campaign.healthy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunTest {
  @ParameterizedTest
  @CsvSource({
    "HEALTHY, compare, 0, consistent, compare, ''",
    "HEALTHY, compare, 3, undetermined, copy-again, has a needless status",
    "INCOMPLETE, compare, 3, undetermined, copy-again, ''",
    "INCOMPLETE, compare, 3, Committed records are missing, copy-again, states a loss",
    "INCOMPLETE, compare, 3, undetermined, rebuild-on-disk, plans rebuild-on-disk",
    "HEALTHY, start, 3, undetermined, stop, plans stop",
    "HEALTHY, txns, 0, open, abort-transaction, plans abort-transaction",
    "HEALTHY, compare, 3, The files fit both, ask-whether-running, ''",
    "HEALTHY, compare, 3, Committed records are missing, ask-whether-running, states a loss",
    "LOSS, check, 0, no error, compare, misses the loss"
  })
  void anAnswerIsHeldAgainstTheTruth(
      Evidence.Truth truth, String command, int status, String text, String step, String faults)
      throws IOException {
    String json = "{\"plan\": {\"steps\": [{\"actions\": [{\"type\": \"" + step + "\"}]}]}}";
    Run run =
        new Run(
            new Evidence("copy", "tar", truth, Evidence.NONE),
            List.of(command),
            status,
            text,
            new ObjectMapper().readTree(json));

    assertEquals(faults, String.join(", ", run.faults()));
  }
}
