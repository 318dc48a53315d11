package org.logdiff.cli.compare.json;

import java.util.List;
import org.logdiff.analysis.report.OverallRemedy;
import org.logdiff.cli.output.json.BrokerName;

/** What to do about a partition as a whole. */
record OverallRemedyJson(
    @BrokerName List<String> truthful, String truth, List<ActionJson> actions) {
  /** Null if nothing has to be healed. */
  static OverallRemedyJson of(OverallRemedy remedy) {
    return remedy == null
        ? null
        : new OverallRemedyJson(
            remedy.truthful(),
            remedy.truth(),
            remedy.actions().stream().map(ActionJson::of).toList());
  }

  /** One thing to do. */
  record ActionJson(String title, List<StepJson> steps, String risk) {
    static ActionJson of(OverallRemedy.Action action) {
      return new ActionJson(
          action.title(),
          action.steps().stream().map(s -> new StepJson(s.text(), s.command())).toList(),
          action.risk());
    }
  }

  /** One step of it. */
  record StepJson(String text, String command) {}
}
