package org.logdiff.cli.decide;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.repair.AnswerStore;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.ScopedPartition;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.format.disk.EvidenceView;

/**
 * The file of {@code --decision-table}: the owners' table, made from log dirs without a cluster.
 */
public final class DecisionTable {
  private DecisionTable() {}

  /**
   * @param saved the file of {@code --disputed-keys} for this plan
   * @return how many keys need an answer
   */
  public static int write(
      EvidenceView view, Plan plan, Path saved, RecordDecoder decoder, Appendable out)
      throws IOException {
    Map<String, ScopedPartition> scope = new HashMap<>();
    Map<String, Map<Integer, Path>> directories = new HashMap<>();
    for (Assessment each :
        plan.actions().stream()
            .filter(action -> action.type() == ClusterAction.DECIDE_KEYS)
            .flatMap(action -> action.assessments().stream())
            .toList()) {
      // The saved file has this plan's proposals, and one source is enough for the controls.
      scope.put(
          each.partition(),
          new ScopedPartition(
              each.topic(),
              each.topicPartition().orElseThrow().partition(),
              each.disputes().endOffset(),
              Set.of(),
              0,
              0,
              Optional.empty(),
              Optional.empty(),
              Optional.empty()));
      directories.put(each.partition(), Map.of(0, each.sources().get(0).directory()));
    }
    SavedFile file = new SavedFile(saved);
    Decisions decisions = new Decisions(file, scope, new AnswerStore(file.size(), new byte[0]));
    BlankTable table = new BlankTable(decisions, decoder);
    // The script's backup may prove less than these log dirs, so a proven key gets a row too.
    decisions.forEach(table::add);
    table.addControls(new Copies(view, directories));
    table.write(out);
    return table.size();
  }
}
