package org.logdiff.brokers.campaign;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TransactionAgreementTest {
  @ParameterizedTest
  @CsvSource({
    "consistent, info, helps, running, abort, NO_GREENER",
    "consistent, info, does-not-help, below-min-isr, abort, NO_GREENER",
    "consistent, info, does-not-help, late-data, abort, GREENER_THAN_ANOTHER_COMMAND",
    "inconsistent, error, does-not-help, late-data, abort, NO_GREENER",
    "inconsistent, error, helps, running, abort, TXNS_GREENER_THAN_THE_COMPARISON",
    "inconsistent, error, does-not-help, finished, commit, OPPOSITE_MARKERS_ADVISED"
  })
  void neitherCommandMayContradictTheOther(
      String verdict,
      String severity,
      String waiting,
      String reason,
      String marker,
      Outcome expected)
      throws IOException {
    String compared =
        """
        "partitions": [{"partition": "foo-0", "verdict": "%s",
          "findings": [{"id": "hanging-transaction", "severity": "%s"}]}]
        """
            .formatted(verdict, severity);
    String blocked =
        """
        "blocked": [{"partition": "foo-0", "open": [{"waiting": "%s", "reason": "%s"}]}]
        """
            .formatted(waiting, reason);

    assertEquals(
        expected,
        new TransactionAgreement("foo-0", answer(compared, "abort"), answer(blocked, marker))
            .outcome());
  }

  private static Questions.Answer answer(String field, String marker) throws IOException {
    String json =
        """
        {%s, "plan": {"steps": [{"actions": [
          {"type": "%s-transaction", "targets": [{"partition": "foo-0", "offsets": [3]}]}]}]}}
        """
            .formatted(field, marker);
    return new Questions.Answer(null, new ObjectMapper().readTree(json));
  }
}
