package org.logdiff.cli.output.monitoring;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.Standing;
import org.logdiff.live.state.StateSummary;

/**
 * What a state file adds to a comparison's output.
 *
 * @param summary of the partitions that the run selects
 * @param whole of all partitions of the file
 * @param showsNames false for a redacted report, which gets only the numbers
 */
public record ShownState(StateSummary summary, StateSummary whole, Path file, boolean showsNames) {
  /** The partitions with errors that the run does not select. */
  public List<TopicPartition> inconsistentElsewhere() {
    Set<TopicPartition> selected = Set.copyOf(summary.partitions().get(Standing.INCONSISTENT));
    return whole.partitions().get(Standing.INCONSISTENT).stream()
        .filter(each -> !selected.contains(each))
        .toList();
  }
}
