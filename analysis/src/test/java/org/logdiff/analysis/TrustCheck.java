package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.Consequence;
import org.logdiff.analysis.model.ConsumerView;
import org.logdiff.analysis.model.IsolationLevel;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.report.PartitionReport;

/** Whether those replicas are right that others are to be rebuilt from. */
final class TrustCheck {
  private static final Pattern ALL_MISSED = Pattern.compile("that (.+) all missed");

  private final Aftermath aftermath;

  TrustCheck(Aftermath aftermath) {
    this.aftermath = aftermath;
  }

  /**
   * Replicas that are called right although they lack something that the disks show, and neither a
   * reading nor a note says so.
   */
  List<String> problems(PartitionReport partition) {
    if (!Planned.asksWhoIsCorrect(partition)) {
      return List.of();
    }
    Set<String> doubted = doubted(partition);
    List<String> problems = new ArrayList<>();
    for (String replica : Planned.truthful(partition)) {
      if (doubted.contains(replica)) {
        continue;
      }
      aftermath.truth().losses().stream()
          .filter(loss -> replica.equals("kafka" + loss.replica()))
          .filter(loss -> HistoryCheck.isShown(loss.visibility()))
          .filter(loss -> !HistoryCheck.comesWithCatchUp(aftermath, loss))
          .forEach(loss -> problems.add(replica + " is trusted, but: " + loss));
      aftermath.truth().consequences().stream()
          .filter(consequence -> replica.equals("kafka" + consequence.replica()))
          .filter(this::isSeen)
          .forEach(consequence -> problems.add(replica + " is trusted, but: " + consequence));
    }
    return problems;
  }

  private static Set<String> doubted(PartitionReport partition) {
    Set<String> doubted =
        partition.findings().stream()
            .flatMap(Claim::of)
            .map(Claim::replica)
            .collect(Collectors.toSet());
    partition.notExamined().forEach(note -> doubted.add(note.replica()));
    partition.findings().stream()
        .flatMap(finding -> finding.readings().stream())
        .flatMap(reading -> ALL_MISSED.matcher(reading.assumptions().toString()).results())
        .forEach(all -> doubted.addAll(List.of(all.group(1).split(", | and "))));
    return doubted;
  }

  /** Whether consumers get another record of the key from another replica. */
  private boolean isSeen(Consequence consequence) {
    return aftermath.replicas().stream()
            .map(replica ->
                ConsumerView.of(replica, IsolationLevel.READ_COMMITTED).stream()
                    .filter(record -> consequence.key().equals(record.key()))
                    .mapToLong(ModelRecord::offset)
                    .max())
            .distinct()
            .count()
        > 1;
  }
}
