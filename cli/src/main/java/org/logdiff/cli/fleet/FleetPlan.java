package org.logdiff.cli.fleet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.replica.intake.PlaceFinder;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.MacFiles;

/**
 * All bundles of a fleet: cluster by cluster, the largest first.
 *
 * @param ignored what lies beside the clusters
 */
public record FleetPlan(List<Bundle> bundles, List<String> ignored) {
  /** Plans some clusters, by name. */
  public interface Planning {
    List<Bundle> of(List<String> clusters) throws IOException;
  }

  /**
   * @throws IOException if the folder cannot be listed, or holds no clusters
   */
  public static FleetPlan of(EvidenceView view, Path evidence, Planning planning)
      throws IOException {
    List<String> clusters = new ArrayList<>();
    List<String> ignored = new ArrayList<>();
    DirectoryEntry root = view.describe(evidence);
    if (root == null || !root.isDirectory()) {
      throw new IOException(
          evidence + ": not a directory; give the one that contains CLUSTER/BROKER");
    }
    for (DirectoryEntry entry : view.list(evidence)) {
      boolean isCluster =
          (entry.isDirectory() || entry.isBrokenLink() || PlaceFinder.isNamedArchive(entry.name()))
              && !entry.name().startsWith(".")
              && !entry.name().equals(MacFiles.FINDER_FOLDER)
              && !entry.name().equals("lost+found");
      (isCluster ? clusters : ignored).add(entry.name());
    }
    if (clusters.isEmpty()) {
      throw new IOException(evidence + ": contains no cluster; lay it out as CLUSTER/BROKER");
    }
    List<Bundle> bundles = planning.of(clusters);
    Map<String, Long> weights =
        bundles.stream()
            .collect(
                Collectors.groupingBy(Bundle::cluster, Collectors.summingLong(Bundle::weight)));
    return new FleetPlan(
        bundles.stream()
            .sorted(
                Comparator.comparingLong((Bundle bundle) -> -weights.get(bundle.cluster()))
                    .thenComparing(Bundle::cluster))
            .toList(),
        ignored);
  }

  /**
   * One of several parts of about equal weight, counted from 0. Neighbours stay together, so that
   * few shards read a cluster's witnesses.
   */
  public List<Bundle> shard(int index, int count) {
    double total = weightOf(bundles) + 1;
    long before = 0;
    List<Bundle> own = new ArrayList<>();
    for (Bundle bundle : bundles) {
      if ((int) ((before + bundle.weight() / 2) / total * count) == index) {
        own.add(bundle);
      }
      before += bundle.weight();
    }
    return own;
  }

  public static long weightOf(List<Bundle> bundles) {
    return bundles.stream().mapToLong(Bundle::weight).sum();
  }

  /** In their order. */
  public static Collection<List<Bundle>> byCluster(List<Bundle> bundles) {
    return bundles.stream()
        .collect(Collectors.groupingBy(Bundle::cluster, LinkedHashMap::new, Collectors.toList()))
        .values();
  }
}
