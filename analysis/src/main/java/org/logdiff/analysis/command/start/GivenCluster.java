package org.logdiff.analysis.command.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.NeededStarts;
import org.logdiff.analysis.advice.plan.PlannedStops;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Results;
import org.logdiff.analysis.diagnosis.assess.ClusterIsrs;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;

/**
 * All that a command was given, beyond the partitions that it examines. A broker starts and stops
 * with all its partitions, so every command has its result {@linkplain #complete completed} here.
 * Each fact is read when a plan first needs it, and is kept for further results. Serves one thread.
 */
public final class GivenCluster {
  /** A simulated start describes every log of its brokers, and so can be large. */
  private static final int MOST_KEPT_STARTS = 16;

  private final EvidenceView view;
  private final List<List<Path>> directories;
  private final GivenConfig config;
  private final boolean namesNodes;
  private final BrokerNames names;
  private final long atMs;
  private final Map<List<Path>, StartReport> starts = new HashMap<>();
  private List<List<LogDirectory>> brokers;
  private BrokerCopies copies;
  private ClusterIsrs isrs;

  /**
   * @param atMs when the brokers of a plan would start
   */
  public GivenCluster(
      EvidenceView view,
      List<List<Path>> directories,
      GivenConfig config,
      boolean namesNodes,
      BrokerNames names,
      long atMs) {
    this.view = LogDirectory.keepingListings(view);
    this.directories = directories;
    this.config = config;
    this.namesNodes = namesNodes;
    this.names = names;
    this.atMs = atMs;
  }

  /**
   * Adds to a result what else goes wrong when the brokers of its plan start or stop. A result must
   * be redacted afterwards, and not before.
   *
   * @param known fingerprints of findings that need no step
   */
  public <R> Result<R> complete(Result<R> result, Set<String> known, Progress progress) {
    return PlannedStops.addedTo(withStarts(result, known, progress), this::isrs);
  }

  private <R> Result<R> withStarts(Result<R> result, Set<String> known, Progress progress) {
    if (result.report() instanceof StartReport || !new NeededStarts(result.plan()).mayExist()) {
      return result;
    }
    try {
      return Results.withStarts(
          result, new PlannedStarts(view, this, result, known).simulate(progress));
    } catch (IOException e) {
      return result; // the command has reported what it cannot read
    }
  }

  private ClusterIsrs isrs() {
    if (isrs == null) {
      isrs = ClusterIsrs.read(view, directories, config);
    }
    return isrs;
  }

  /** The log dirs of each node, without fetched replicas and lone partition directories. */
  List<List<LogDirectory>> brokers() throws IOException {
    if (brokers == null) {
      List<List<LogDirectory>> whole = new ArrayList<>();
      for (List<Path> paths : Intake.of(view, directories).brokers()) {
        List<LogDirectory> logDirs = new ArrayList<>();
        for (Path path : paths) {
          LogDirectory.list(view, path)
              .filter(LogDirectory::hasMetaProperties)
              .ifPresent(logDirs::add);
        }
        if (logDirs.size() == paths.size() && !FetchManifest.isIn(view, paths.get(0))) {
          whole.add(logDirs);
        }
      }
      brokers = whole;
    }
    return brokers;
  }

  BrokerCopies copies() {
    if (copies == null) {
      List<Path> logDirs = Intake.directoriesIn(view, directories);
      ClusterMetadataLog metadata =
          ClusterMetadataLog.readMatching(view, logDirs, topic -> false, config.isMigrating());
      copies = new BrokerCopies(view, logDirs, () -> metadata);
    }
    return copies;
  }

  /**
   * @param firstLogDirs one for each of the {@link #brokers} that start together
   */
  StartReport startOf(List<Path> firstLogDirs, Progress progress) throws IOException {
    List<List<Path>> started = new ArrayList<>();
    List<List<Path>> beside = new ArrayList<>();
    for (List<LogDirectory> logDirs : brokers()) {
      List<Path> paths = logDirs.stream().map(LogDirectory::path).toList();
      (firstLogDirs.contains(paths.get(0)) ? started : beside).add(paths);
    }
    StartRequest request =
        new StartRequest(started, beside, config, atMs, MetadataVersions.any(), namesNodes, names);
    if (starts.size() >= MOST_KEPT_STARTS && !starts.containsKey(firstLogDirs)) {
      starts.clear();
    }
    return starts.computeIfAbsent(
        firstLogDirs, any -> new Starts(view, request).showing(progress).replay());
  }
}
