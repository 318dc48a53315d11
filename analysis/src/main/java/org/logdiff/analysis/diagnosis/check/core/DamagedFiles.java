package org.logdiff.analysis.diagnosis.check.core;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.evidence.replica.AtStart;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.SmallFiles;
import org.logdiff.analysis.evidence.replica.UnfinishedWrites;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.Damage;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.privacy.Shown;

/**
 * Small files of a partition directory that are damaged by themselves: transaction indexes,
 * producer snapshots, leader-epoch-checkpoint and partition.metadata. Whatever else is checked
 * leaves them out.
 */
public final class DamagedFiles {
  private final Map<Path, Damaged> damaged = new LinkedHashMap<>();

  /** In formats of a later Kafka: no finding, but they cannot be held against the log either. */
  private final Map<Path, Damage> later = new LinkedHashMap<>();

  private record Damaged(FindingKind kind, List<Damage> damages) {}

  /** Of a directory that is not there. */
  public static DamagedFiles none() {
    return new DamagedFiles();
  }

  /**
   * Reads them all.
   *
   * @throws IOException if one cannot be read
   */
  public static DamagedFiles in(PartitionDirectory directory, BrokerCopy copy) throws IOException {
    DamagedFiles files = new DamagedFiles();
    for (SegmentFiles segment : directory.segments()) {
      if (segment.transactionIndex().isPresent()) {
        LogFile file = segment.transactionIndex().get();
        files.add(
            file.path(),
            FindingKind.DAMAGED_TRANSACTION_INDEX,
            UnfinishedWrites.transactionIndex(directory.view(), copy, file).damages());
      }
    }
    for (LogFile file : directory.producerSnapshots()) {
      files.add(
          file.path(),
          FindingKind.DAMAGED_SNAPSHOT,
          UnfinishedWrites.producerSnapshot(directory.view(), copy, file).damages());
    }
    files.add(
        directory.path().resolve(LeaderEpochCheckpoint.FILE_NAME),
        FindingKind.DAMAGED_LEADER_EPOCH_CHECKPOINT,
        directory.leaderEpochs().damages());
    files.add(
        directory.path().resolve(PartitionMetadata.FILE_NAME),
        FindingKind.DAMAGED_PARTITION_METADATA,
        directory.partitionMetadata().damages());
    return files;
  }

  private void add(Path file, FindingKind kind, List<Damage> damages) {
    Optional<Damage> version = damages.stream().filter(Damage::isLaterVersion).findFirst();
    if (version.isPresent()) {
      later.put(file, version.get());
    } else if (!damages.isEmpty()) {
      damaged.put(file, new Damaged(kind, damages));
    }
  }

  /** All whose content is not to be relied on. */
  public Set<Path> paths() {
    Set<Path> all = new HashSet<>(damaged.keySet());
    all.addAll(later.keySet());
    return all;
  }

  /**
   * Those of a later format.
   *
   * @param replica its name
   */
  public List<NotExamined> notes(String replica) {
    return later.entrySet().stream()
        .map(entry -> SmallFiles.laterVersion(replica, entry.getKey(), entry.getValue()))
        .toList();
  }

  /** One finding for each file. */
  public List<FindingDraft> drafts(CheckContext context) {
    List<FindingDraft> drafts = new ArrayList<>();
    damaged.forEach((file, what) -> drafts.add(draft(context, file, what)));
    return drafts;
  }

  private static FindingDraft draft(CheckContext context, Path file, Damaged what) {
    String name = file.getFileName().toString();
    Damage first = what.damages().get(0);
    int more = what.damages().size() - 1;
    FindingDraft draft =
        new FindingDraft(context, what.kind(), "the file " + Shown.fileName(name) + " is damaged")
            .about(name.hashCode())
            .observed(first + (more > 0 ? "; and " + more + " more" : ""))
            .exhibit(file, first.position(), first.length(), null, first.field());
    if (what.kind() == FindingKind.DAMAGED_TRANSACTION_INDEX) {
      return draft.effectOnCommitted("aborted data may be served, or committed data hidden");
    }
    return what.kind() == FindingKind.DAMAGED_SNAPSHOT
        ? draft.effect("none: " + AtStart.DROPS_DAMAGED_SNAPSHOT.words())
        : draft.effect("the broker cannot use it; logdiff start shows what happens at startup");
  }
}
