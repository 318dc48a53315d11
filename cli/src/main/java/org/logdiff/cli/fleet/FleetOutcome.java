package org.logdiff.cli.fleet;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.output.monitoring.RunSummary;
import org.logdiff.cli.output.monitoring.RunSummary.Result;
import org.logdiff.cli.output.monitoring.RunSummary.Subject;
import org.logdiff.cli.output.text.Phrases;

/** Reports the result of a fleet to the shell and to monitoring tools. */
public final class FleetOutcome {
  private FleetOutcome() {}

  public static ExitStatus status(FleetSummary fleet) {
    return ExitStatus.of(fleet.verdict())
        .and(fleet.gravestFirst().isEmpty() ? ExitStatus.CLEAN : ExitStatus.ERROR_FOUND)
        .and(fleet.failures().isEmpty() ? ExitStatus.CLEAN : ExitStatus.NOT_DONE);
  }

  static RunSummary forMonitoring(FleetSummary fleet) {
    List<String> undone = new ArrayList<>();
    fleet.failures().forEach((why, names) -> undone.add(String.join(", ", names) + ": " + why));
    return new RunSummary(
        "fleet",
        Phrases.name(fleet.verdict()),
        fleet.clusterResults().stream().map(FleetOutcome::subject).toList(),
        undone);
  }

  private static Subject subject(FleetSummary.ClusterResult cluster) {
    return new Subject(
        cluster.name(),
        "all partitions",
        cluster.hasErrors() ? Result.FAILED : cluster.isOpen() ? Result.UNDETERMINED : Result.OK,
        cluster.findings(),
        cluster.errors());
  }
}
