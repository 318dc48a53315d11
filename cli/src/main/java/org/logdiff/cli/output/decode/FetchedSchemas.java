package org.logdiff.cli.output.decode;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.cli.file.TemporaryFiles;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.live.ClientSettings;
import org.logdiff.live.ClusterFetch;
import org.logdiff.live.FetchPlan;
import org.logdiff.live.FetchProgress;
import org.logdiff.live.ScratchSpace;

/** Reads the leader's replica of {@code _schemas} from a running cluster. */
final class FetchedSchemas {
  private static final TopicPartition PARTITION = new TopicPartition(SchemaTopic.NAME, 0);

  private FetchedSchemas() {}

  /**
   * @throws IOException if the cluster has no such topic, or the client may not read it
   */
  static SchemasById read(EvidenceView view, ClientSettings cluster, Consumer<String> warnings)
      throws IOException {
    Path folder = TemporaryFiles.directory(Path.of(System.getProperty("java.io.tmpdir")));
    try (ClusterFetch fetch =
        ClusterFetch.of(
            view,
            cluster,
            Optional.empty(),
            new FetchPlan(
                new PartitionSelection(List.of(PARTITION.toString()), List.of()),
                any -> true,
                FetchPlan.Replicas.LEADER,
                false,
                view.pace() == null ? bytes -> {} : view.pace()::spent),
            folder,
            ScratchSpace.of(folder, ScratchSpace.Rule.TEMPORARY),
            FetchProgress.NONE)) {
      fetch.run();
      return SchemaTopic.read(view, fetch.replicasOf(PARTITION), new SchemasById(), warnings);
    } finally {
      TemporaryFiles.remove(folder);
    }
  }
}
