package org.logdiff.cli.fleet;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.ClusterComparison;
import org.logdiff.analysis.evidence.replica.intake.PlaceFinder;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;

/** Cuts one cluster into bundles, by the names, sizes and times of its files. */
public final class ClusterPlanner {
  /** Their reports are in memory together, and the groups' logs are read once for them. */
  static final int MOST_PARTITIONS = 1000;

  private static final long BUNDLE_WEIGHT = 16L << 30;

  /** From here on a partition is a bundle by itself. */
  private static final long LARGE_WEIGHT = 4L << 30;

  /** Opening a file takes as long as reading so many bytes. */
  private static final long FILE_WEIGHT = 64 << 10;

  /** A byte of a slim copy's archive takes as long as so many of a log. */
  private static final int ARCHIVE_FACTOR = 16;

  /** Ends a walk through links that lead in a circle. */
  private static final int DEEPEST = 10;

  private final HashStream64 stamp = Hashing.xxh3_64().hashStream();
  private final Map<Path, Long> weights = new HashMap<>();
  private boolean hasArchives;

  private final EvidenceView view;

  private ClusterPlanner(EvidenceView view) {
    this.view = view;
  }

  /**
   * At least one bundle. What cannot be read is told when that is compared.
   *
   * @param ofFleet the cluster is read in a new run of this view
   */
  public static List<Bundle> bundles(EvidenceView ofFleet, Path cluster, FleetSettings settings) {
    try (EvidenceView view = ofFleet.newRun()) {
      ClusterPlanner planner = new ClusterPlanner(view);
      String name = cluster.getFileName().toString();
      planner.stamp.putString(name + settings);
      long weight = planner.walk(cluster);
      String id = HexFormat.of().toHexDigits(planner.stamp.getAsLong());
      List<Bundle> bundles =
          planner.hasArchives
              ? List.of()
              : planner.cut(
                  new ClusterComparison(view, settings.request(cluster).build()),
                  settings.selection(),
                  name,
                  id);
      return bundles.isEmpty() ? List.of(new Bundle(name, id, List.of(), weight)) : bundles;
    }
  }

  private List<Bundle> cut(
      ClusterComparison cluster, PartitionSelection selection, String name, String id) {
    List<Map.Entry<String, Long>> largestFirst =
        cluster.partitions().stream()
            .filter(selection::takes)
            .map(partition ->
                Map.entry(
                    partition.toString(),
                    cluster.directories(partition).stream()
                        .mapToLong(
                            directory -> weights.getOrDefault(view.real(directory), FILE_WEIGHT))
                        .sum()))
            .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
            .toList();
    List<Bundle> bundles = new ArrayList<>();
    int from = 0;
    long weight = 0;
    for (int end = 1; end <= largestFirst.size(); end++) {
      long last = largestFirst.get(end - 1).getValue();
      weight += last;
      if (last >= LARGE_WEIGHT
          || weight >= BUNDLE_WEIGHT
          || end - from == MOST_PARTITIONS
          || end == largestFirst.size()) {
        bundles.add(
            new Bundle(
                name,
                id + "-" + bundles.size(),
                largestFirst.subList(from, end).stream().map(Map.Entry::getKey).toList(),
                weight));
        from = end;
        weight = 0;
      }
    }
    return bundles;
  }

  private long walk(Path cluster) {
    try {
      DirectoryEntry entry = view.describe(cluster);
      return entry == null ? FILE_WEIGHT : walk(entry, 0);
    } catch (IOException e) {
      return FILE_WEIGHT;
    }
  }

  private long walk(DirectoryEntry entry, int depth) {
    stamp.putString(entry.name()).putInt(depth);
    long weight = FILE_WEIGHT;
    if (!entry.isDirectory()) {
      stamp.putLong(entry.sizeBytes()).putLong(entry.lastModifiedMs());
      boolean isArchive = depth <= 2 && PlaceFinder.isNamedArchive(entry.name());
      hasArchives |= isArchive;
      return weight
          + entry.sizeBytes()
              * (isArchive ? ARCHIVE_FACTOR : entry.name().endsWith(".log") ? 1 : 0);
    }
    try {
      for (DirectoryEntry inside :
          depth < DEEPEST ? view.listAsItLies(entry.path()) : List.<DirectoryEntry>of()) {
        weight += walk(inside, depth + 1);
      }
    } catch (IOException e) {
      stamp.putString("unreadable");
    }
    weights.put(entry.path(), weight);
    return weight;
  }
}
