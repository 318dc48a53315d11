package org.logdiff.analysis.evidence.replica.identity;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;

/**
 * Takes the ids from meta.properties and partition.metadata, when they are first asked for. A file
 * that cannot be read gives no id, and the command that examines the directory reports it.
 */
public final class IdentitiesOnDisk implements ReplicaIdentities {
  private final EvidenceView view;
  private final Supplier<Collection<Path>> paths;
  private final Set<String> clusterIds = new TreeSet<>();
  private final Map<String, List<Held>> byTopic = new HashMap<>();
  private boolean isListed;

  private IdentitiesOnDisk(EvidenceView view, Supplier<Collection<Path>> paths) {
    this.view = view;
    this.paths = paths;
  }

  /** Of a command's arguments, which may also be archives and folders of several brokers. */
  public static ReplicaIdentities ofArguments(EvidenceView view, List<List<Path>> given) {
    return new IdentitiesOnDisk(
        view, () -> Intake.of(view, given).brokers().stream().flatMap(List::stream).toList());
  }

  /** Of log dirs and partition directories. */
  public static ReplicaIdentities of(EvidenceView view, Collection<Path> directories) {
    return new IdentitiesOnDisk(view, () -> directories);
  }

  @Override
  public Set<String> clusterIds() {
    list();
    return clusterIds;
  }

  @Override
  public List<Held> of(String topic) {
    list();
    return byTopic.getOrDefault(topic, List.of());
  }

  private void list() {
    if (!isListed) {
      isListed = true;
      for (Path path : paths.get()) {
        try {
          add(path);
        } catch (IOException e) {
          continue; // its ids stay unknown
        }
      }
    }
  }

  private void add(Path path) throws IOException {
    DirectoryEntry entry = view.describe(path);
    if (entry == null) {
      return;
    }
    Path directory = entry.isDirectory() ? path : path.toAbsolutePath().normalize().getParent();
    Optional<LogDirectory> listing = LogDirectory.list(view, directory);
    Path absolute = directory.toAbsolutePath().normalize();
    Optional<PartitionDirectoryName> name =
        Optional.ofNullable(absolute.getFileName())
            .flatMap(each -> PartitionDirectoryName.parse(each.toString()));
    if (listing.filter(own -> own.hasMetaProperties() || !own.partitions().isEmpty()).isPresent()) {
      Optional<Integer> nodeId = readMeta(directory);
      listing.get().partitions().forEach(own -> add(own, directory.resolve(own.name()), nodeId));
    } else if (name.isPresent()) {
      add(name.get(), directory, readMeta(absolute.getParent()));
    }
  }

  /** Returns the node id. */
  private Optional<Integer> readMeta(Path logDir) throws IOException {
    Path file = logDir.resolve(MetaProperties.FILE_NAME);
    Optional<MetaProperties> meta =
        view.describe(file) == null ? Optional.empty() : MetaProperties.read(view, file).value();
    meta.flatMap(MetaProperties::clusterId).ifPresent(clusterIds::add);
    return meta.flatMap(own -> own.nodeId().stream().boxed().findFirst());
  }

  /** A directory that Kafka has renamed to -delete or -stray may well be of an earlier topic. */
  private void add(PartitionDirectoryName name, Path directory, Optional<Integer> nodeId) {
    if (name.state() == PartitionDirectoryName.State.CURRENT) {
      byTopic
          .computeIfAbsent(name.partition().topic(), any -> new ArrayList<>())
          .add(new Held(name.partition().partition(), nodeId, () -> topicIdIn(directory)));
    }
  }

  private Optional<String> topicIdIn(Path directory) {
    Path file = directory.resolve(PartitionMetadata.FILE_NAME);
    try {
      return view.describe(file) == null
          ? Optional.empty()
          : PartitionMetadata.read(view, file).value().map(own -> own.topicId().toString());
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
