package org.logdiff.cli.fleet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.ClusterComparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.plan.Results;
import org.logdiff.analysis.command.start.GivenCluster;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.file.ScratchFile;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/**
 * Compares bundles, and opens each cluster once. Nothing that goes wrong with one partition stops
 * the others.
 */
public final class FleetWorker {
  private final EvidenceView view;
  private final Path evidence;
  private final FleetSettings settings;
  private final Set<String> known;
  private final int threads;
  private final long memoryBytes;
  private ClusterComparison cluster;
  private GivenCluster given;

  /** Of that cluster alone, because other clusters have the same node ids. */
  private BrokerNames names;

  /** Takes each result as soon as it is whole. */
  public interface Sink {
    void take(Bundle bundle, BundleResult result) throws IOException;
  }

  public FleetWorker(
      EvidenceView view, Path evidence, FleetSettings settings, int threads, long memoryBytes) {
    this.view = view;
    this.evidence = evidence;
    this.settings = settings;
    this.threads = threads;
    this.memoryBytes = memoryBytes;
    known = Set.copyOf(settings.known());
  }

  /**
   * @throws IOException if the sink does
   */
  public void compare(List<Bundle> bundles, Sink sink) throws IOException {
    for (List<Bundle> ofCluster : FleetPlan.byCluster(bundles)) {
      Path folder = evidence.resolve(ofCluster.get(0).cluster());
      try (EvidenceView ofRun = view.newRun()) {
        names = BrokerNames.byNodeId(false);
        ComparisonRequest request =
            settings
                .request(folder)
                .threads(threads)
                .memoryBytes(memoryBytes)
                .listedFindings(FleetRow.LISTED_KEYS)
                .build()
                .withBrokerNames(names)
                .withLosses(ScratchFile.forLosses(true).settingApart(known, same -> same));
        cluster =
            cluster == null ? new ClusterComparison(ofRun, request) : cluster.then(ofRun, request);
        given =
            new GivenCluster(
                ofRun,
                request.directories(),
                request.config(),
                request.namesNodes(),
                names,
                System.currentTimeMillis());
        for (Bundle bundle : ofCluster) {
          sink.take(bundle, compare(ofRun, bundle));
        }
      }
    }
  }

  private BundleResult compare(EvidenceView ofRun, Bundle bundle) {
    List<TopicPartition> partitions =
        bundle.partitions().isEmpty()
            ? cluster.partitions().stream().filter(settings.selection()::takes).toList()
            : bundle.partitions().stream()
                .map(name -> TopicPartition.parse(name).orElseThrow())
                .toList();
    BundleResult result =
        new BundleResult(
            new ArrayList<>(),
            new ArrayList<>(cluster.notes()),
            new ArrayList<>(cluster.failures()));
    // That a cluster's folder holds its brokers goes without saying here.
    result
        .notes()
        .removeIf(note ->
            note.isRemark()
                && !note.leavesVerdictOpen()
                && note.what().equals(evidence.resolve(bundle.cluster()).toString()));
    cluster.uncompared().stream()
        .filter(each -> settings.selection().takes(each.partition()))
        .forEach(each -> result.notes().addAll(each.notes()));
    for (int from = 0; from < partitions.size(); from += ClusterPlanner.MOST_PARTITIONS) {
      compare(
          ofRun,
          bundle.cluster(),
          partitions.subList(
              from, Math.min(partitions.size(), from + ClusterPlanner.MOST_PARTITIONS)),
          result);
    }
    return result;
  }

  /** The plan that a comparison of this partition alone would print. */
  private Plan planOf(PartitionResult partition) {
    return given.complete(Results.of(partition, List.of(partition)), known, Progress.NONE).plan();
  }

  /** A partition is assessed again only if one of its findings is known. */
  private ClusterComparison.Outcome withoutKnown(
      EvidenceView ofRun, ClusterComparison.Outcome outcome) {
    Optional<PartitionReport> unknown =
        outcome.report().map(report -> known.isEmpty() ? report : report.without(known));
    return unknown.equals(outcome.report())
        ? outcome
        : new ClusterComparison.Outcome(
            outcome.partition(),
            unknown,
            outcome.failures(),
            outcome.notes(),
            unknown
                .map(each -> PartitionFacts.of(SlimCopies.of(ofRun), each))
                .map(Planner::resultOf));
  }

  private void compare(
      EvidenceView ofRun, String name, List<TopicPartition> partitions, BundleResult into) {
    try {
      ClusterComparison.Outcomes outcomes = cluster.compareByLoss(partitions, Progress.NONE);
      into.rows()
          .addAll(
              outcomes.partitions().stream()
                  .map(outcome ->
                      FleetRow.of(name, names, withoutKnown(ofRun, outcome), this::planOf))
                  .toList());
      into.notes().addAll(outcomes.notes());
      into.failures().addAll(outcomes.failures());
    } catch (RuntimeException | OutOfMemoryError e) {
      if (Thread.currentThread().isInterrupted()) {
        throw e;
      }
      if (partitions.size() == 1) {
        into.rows()
            .add(
                FleetRow.without(
                    name,
                    partitions.get(0).toString(),
                    List.of(),
                    List.of("could not be compared (" + e + "); run logdiff on it alone")));
      } else {
        compare(ofRun, name, partitions.subList(0, partitions.size() / 2), into);
        compare(ofRun, name, partitions.subList(partitions.size() / 2, partitions.size()), into);
      }
    }
    if (Thread.currentThread().isInterrupted()) {
      throw new java.util.concurrent.CancellationException(
          "interrupted: some partitions were skipped");
    }
  }
}
