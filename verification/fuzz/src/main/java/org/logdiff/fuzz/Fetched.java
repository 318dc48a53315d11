package org.logdiff.fuzz;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;

/**
 * The input replaces a manifest of one of two replicas that were fetched from a running cluster.
 * Their comparison ends with a report.
 */
public final class Fetched {
  private static final String LOG = "foo-0/00000000000000000000.log";
  private static final String REPLICA = "foo-0/" + FetchedReplica.FILE_NAME;
  private static final List<Integer> NODES = List.of(1, 2);
  private static final long END_OFFSET = 16;

  private static Replacements evidence;

  private Fetched() {}

  /**
   * @param arguments the directory of the captured samples
   */
  public static void fuzzerInitialize(String[] arguments) throws IOException {
    evidence = of(Path.of(arguments[0]));
  }

  static Replacements of(Path samples) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    for (int node : NODES) {
      byte[] log = Files.readAllBytes(samples.resolve("lost-tombstone/kafka" + node + "/" + LOG));
      files.put(folder(node) + LOG, log);
      files.put(folder(node) + REPLICA, replica(log.length).toJson());
      files.put(folder(node) + FetchManifest.FILE_NAME, manifest(node).toJson());
    }
    return new Replacements(
        files, List.of(folder(2) + REPLICA, folder(2) + FetchManifest.FILE_NAME));
  }

  private static String folder(int node) {
    return "fetched/broker" + node + "/";
  }

  private static FetchedReplica replica(long logBytes) {
    return new FetchedReplica(
        FetchManifest.VERSION,
        1,
        2,
        0,
        0,
        END_OFFSET,
        END_OFFSET,
        END_OFFSET,
        logBytes,
        true,
        true,
        List.of(new FetchedReplica.Epoch(0, 0)),
        List.of(new FetchedReplica.Producer(0, 0, 1, 1, -1, -1)),
        new FetchedReplica.EarlierHighWatermark(END_OFFSET, 0),
        END_OFFSET);
  }

  private static FetchManifest manifest(int node) {
    return new FetchManifest(
        FetchManifest.VERSION,
        "Zk3dX0pTQ1aYwq5Rr7m9Ag",
        node,
        2,
        Map.of("transaction.version", 2),
        Map.of(
            "foo",
            new FetchManifest.Settings(
                Map.of("cleanup.policy", "compact"), Map.of("delete.retention.ms", "86400000"))),
        Map.of(
            "foo-0",
            new FetchManifest.Partition(
                2, 1, 0, List.of(1, 2, 3), NODES, List.of(), Map.of(3, "is down"))),
        List.of(new FetchManifest.Note("__consumer_offsets", "it may not be read", false)),
        null,
        null,
        null,
        List.of());
  }

  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    evidence.write(input);
    ComparisonRequest.Builder request = ComparisonRequest.builder().threads(1);
    NODES.forEach(node -> request.broker(Scratch.DIRECTORY.resolve(folder(node))));
    Comparison.run(request.build(), Progress.NONE);
  }
}
