package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.repair.AnswerStore;
import org.logdiff.analysis.advice.repair.Decision;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.Gate;
import org.logdiff.analysis.advice.repair.KeyChange;
import org.logdiff.analysis.advice.repair.RepairScope;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.analysis.advice.repair.ScopedPartition;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.KeyRepair;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.report.PartitionReport;

/** A rebuild that rests on a false proof loses nothing that cannot be put back. */
class MisjudgementTest {
  /** The replicas that have applied an aborted tombstone are called correct (known-faults.txt). */
  private static final long SEED = 16503;

  @Test
  void theTrueValueIsSavedAndShownBeforeTheRebuildAndCanBePutBack() throws IOException {
    AcknowledgedHistory drawn = MixedFaults.draw(SEED);
    RealLife life = new RealLife(drawn.history(), SEED);
    PartitionReport report = life.compare(Knowledge.NO_METADATA).partitions().get(0);
    Assessment partition = Assessment.of(PartitionFacts.of(report));
    List<String> harmed = drawn.keysHarmedByPlan(life, report);
    assertFalse(harmed.isEmpty(), "this seed is no longer misjudged");
    assertTrue(KeyRepair.differsOnlyInKeys(partition), "the script would not ask the gate");

    KeysInMemory keys = KeysInMemory.of(life.savedKeys(partition));
    RepairScope plan = RepairScope.of(Planner.resultOf(partition.facts()).plan(), partition);
    ScopedPartition scope =
        new ScopedPartition(
            partition.topic(),
            0,
            partition.disputes().endOffset(),
            plan.sources(),
            1,
            1,
            Optional.of(plan),
            Optional.empty(),
            Optional.empty());
    Decisions decisions =
        new Decisions(keys, Map.of(scope.name(), scope), new AnswerStore(keys.size(), new byte[0]));
    Gate rebuild =
        new Gate(decisions, Optional.empty(), new Gate.Request(false, true, false, any -> true));
    assertTrue(rebuild.isOpenWith(null));
    Map<String, KeyChange> shown = new HashMap<>();
    rebuild.forEach(change -> shown.put(change.key().readable(), change));
    assertEquals(List.of(), writtenBy(rebuild, null));

    for (String name : harmed) {
      assertEquals(KeyChange.Means.REBUILD, shown.get(name).means());
      SavedKey key = shown.get(name).key();
      decisions.putBack(key, Decision.named(Decision.KEEP_WORD, key).orElseThrow());
      Gate putBack =
          new Gate(decisions, Optional.empty(), new Gate.Request(true, true, false, key::equals));
      assertFalse(putBack.isOpenWith(null), "the files seem to prove that the key was deleted");
      assertEquals(List.of(drawn.truth().get(name)), writtenBy(putBack, putBack.code()));
    }
  }

  private static List<String> writtenBy(Gate gate, String approvedCode) throws IOException {
    List<String> values = new ArrayList<>();
    gate.release(
        approvedCode,
        change ->
            values.add(
                change
                    .ruling()
                    .decision()
                    .orElseThrow()
                    .kept(change.key())
                    .orElseThrow()
                    .readable()));
    return values;
  }
}
