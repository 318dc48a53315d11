package org.logdiff.cli.output.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.logdiff.analysis.report.NotExamined;

/** Something that was not examined. */
public record NotExaminedJson(
    @BrokerName String replica,
    @BrokerName String what,
    String why,
    boolean leavesVerdictOpen,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean remark) {
  public static NotExaminedJson of(NotExamined gap) {
    return new NotExaminedJson(
        gap.replica(), gap.what(), gap.why(), gap.leavesVerdictOpen(), gap.isRemark());
  }
}
