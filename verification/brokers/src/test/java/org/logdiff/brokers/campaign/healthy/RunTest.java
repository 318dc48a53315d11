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

  @ParameterizedTest
  @CsvSource({
    "STARTING, check, '', '', true",
    "HEALTHY, check, '', '', false",
    "STARTING, --brokers-were, '', '', false",
    "STARTING, check, 'false', 'true', false",
    "STARTING, check, started or stopped, removed, false",
    "STARTING, check, consistent, undetermined, false"
  })
  void onlyTheQuestionAboutAStartDuringTheCopyMayStayOpen(
      Evidence.Truth truth, String word, String old, String changed, boolean isAccepted)
      throws IOException {
    String json =
        """
        {"partitions": [
          {"verdict": "undetermined", "notExamined": [{"leavesVerdictOpen": true,
            "why": "started or stopped during the copy. Copy again, or add --brokers-were running"}]},
          {"verdict": "consistent", "notExamined": [{"leavesVerdictOpen": false, "why": "other"}]}]}
        """;
    Run run = undetermined(truth, "tar, manual", word, json.replace(old, changed));

    assertEquals(isAccepted, run.asksAboutStart());
    assertEquals(isAccepted ? List.of() : List.of("has a needless status"), run.faults());
  }

  @ParameterizedTest
  @CsvSource({
    "'tar, manual', '', '', ''",
    "collect, '', '', 'plans rebuild-on-disk, plans stop, has a needless status'",
    "'tar, manual', accounts, payments, 'plans rebuild-on-disk, plans stop, has a needless status'",
    "'tar, manual', log changed, disk failed, 'plans rebuild-on-disk, plans stop, has a needless status'",
    "'tar, manual', warning, error, states a loss",
    "'tar, manual', copy-incomplete, probably-wrong, blames a replica",
    "'tar, manual', copy-again, move-leadership, has a needless status",
    "'tar, manual', consistent, undetermined, has a needless status",
    "'tar, manual', fault-confirmed, copies-saved, 'does not hold back rebuild-on-disk, plans rebuild-on-disk, plans stop'"
  })
  void aDoubtAboutATornCopyMayPlanOnlyARepairThatWaitsForProof(
      String way, String old, String changed, String faults) throws IOException {
    String json =
        """
        {"partitions": [
          {"partition": "accounts-0", "verdict": "undetermined", "findings": [{"severity": "warning",
            "readings": [{"assumptions": ["the log changed while its files were copied"]}]}]},
          {"partition": "clicks-0", "verdict": "consistent"}],
         "plan": {"partitions": [{"states": [{"state": "copy-incomplete"}]}], "steps": [
          {"actions": [{"type": "copy-again", "effect": "none"}]},
          {"actions": [], "alternatives": [{"type": "rebuild-on-disk", "effect": "destroys",
            "operations": [{"type": "stop"}],
            "targets": [{"partition": "accounts-0", "preconditions": ["fault-confirmed"]}]}]}]}}
        """;
    Run run = undetermined(Evidence.Truth.HEALTHY, way, "--topic=*", json.replace(old, changed));

    assertEquals(faults, String.join(", ", run.faults()));
  }

  private static Run undetermined(Evidence.Truth truth, String way, String word, String json)
      throws IOException {
    return new Run(
        new Evidence("copy", way, truth, Evidence.NONE),
        List.of("compare", word),
        3,
        "undetermined",
        new ObjectMapper().readTree(json));
  }
}
