package org.logdiff.cli.compare.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.logdiff.analysis.report.Premises;

/** What a partition's answer takes from the operator, and what it would still need. */
record PremisesJson(
    List<String> stated,
    List<String> contradictions,
    QuestionJson question,
    @JsonInclude(JsonInclude.Include.NON_NULL) String brokerLogs) {
  record QuestionJson(String text, List<String> howToFindOut, List<String> options) {}

  static PremisesJson of(Premises premises) {
    Premises.Question question = premises.question();
    return new PremisesJson(
        premises.stated(),
        premises.contradictions(),
        /* question= */ question == null
            ? null
            : new QuestionJson(question.text(), question.howToFindOut(), question.options()),
        premises.brokerLogs());
  }
}
