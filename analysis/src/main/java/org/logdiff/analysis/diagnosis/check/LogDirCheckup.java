package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.check.core.CheckContext;
import org.logdiff.analysis.diagnosis.check.core.FindingDraft;
import org.logdiff.analysis.diagnosis.check.start.DuplicateDirectories;
import org.logdiff.analysis.evidence.replica.Copying;
import org.logdiff.analysis.evidence.replica.PartitionCopy;
import org.logdiff.analysis.evidence.replica.SmallFiles;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.Damage;
import org.logdiff.format.DamageKind;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.Shown;

/** Checks the files of a broker's log dirs that belong to no partition, and the names in them. */
public final class LogDirCheckup {
  private static final String META_EFFECT = "the broker does not start";

  private final CheckContext context;
  private final ClusterMetadataLog metadata;
  private final List<FindingDraft> drafts = new ArrayList<>();
  private final List<NotExamined> notes = new ArrayList<>();

  /**
   * @param metadata which tells the topic ids of some topics; of those each partition is checked by
   *     itself
   */
  public LogDirCheckup(String name, Optional<Integer> nodeId, ClusterMetadataLog metadata) {
    this.metadata = metadata;
    context = CheckContext.ofLogDir(name, nodeId);
  }

  public List<FindingDraft> drafts() {
    return drafts;
  }

  /** What could not be examined. */
  public List<NotExamined> notes() {
    return notes;
  }

  /**
   * Checks one log dir.
   *
   * @throws IOException if it cannot be read
   */
  public void check(LogDirectory logDir) throws IOException {
    damaged(
        logDir.path().resolve(MetaProperties.FILE_NAME),
        logDir.metaProperties().damages(),
        FindingKind.DAMAGED_META_PROPERTIES,
        META_EFFECT);
    Optional<MetaProperties> meta = logDir.metaProperties().value();
    if (meta.isPresent()
        && meta.get().nodeId().isEmpty()
        && logDir.metaProperties().damages().isEmpty()) {
      damaged(
          logDir.path().resolve(MetaProperties.FILE_NAME),
          List.of(new Damage(DamageKind.FIELD, "node.id", 0, 0, "nothing", "a node's id")),
          FindingKind.DAMAGED_META_PROPERTIES,
          META_EFFECT);
    }
    for (OffsetCheckpoint.Kind kind : OffsetCheckpoint.Kind.values()) {
      damaged(
          logDir.path().resolve(kind.fileName()),
          logDir.offsetCheckpoint(kind).damages(),
          FindingKind.DAMAGED_CHECKPOINT,
          "the broker uses wrong offsets, or none");
    }
    leftovers(logDir);
    topicIds(logDir);
  }

  private void damaged(Path file, List<Damage> damages, FindingKind kind, String effect) {
    if (damages.isEmpty()) {
      return;
    }
    Optional<Damage> later = damages.stream().filter(Damage::isLaterVersion).findFirst();
    if (later.isPresent()) {
      notes.add(SmallFiles.laterVersion(context.name(), file, later.get()));
      return;
    }
    Damage first = damages.get(0);
    drafts.add(
        new FindingDraft(context, kind, "the file " + Shown.fileName(file) + " is damaged")
            .about(file.getFileName().toString().hashCode())
            .observed(first + (damages.size() > 1 ? "; and " + (damages.size() - 1) + " more" : ""))
            .effect(effect)
            .exhibit(file, first.position(), first.length(), null, first.field()));
  }

  /**
   * Directories of partitions that are not replicas in use. A running broker deletes those that are
   * to be deleted within a minute.
   */
  private void leftovers(LogDirectory logDir) {
    boolean isInUse = logDir.isInUse(System.currentTimeMillis());
    for (PartitionDirectoryName name : logDir.partitions()) {
      String what =
          switch (name.state()) {
            case CURRENT -> null;
            case FUTURE ->
                isInUse ? null : "a future replica, still being copied from another log dir";
            case DELETE -> isInUse ? null : "a replica that is about to be deleted";
            case STRAY -> "a stray replica: the cluster does not assign it to this broker";
          };
      if (what != null) {
        drafts.add(
            new FindingDraft(
                    context,
                    FindingKind.LEFTOVER_FILES,
                    "the directory " + Shown.fileName(name.name()) + " is left over")
                .about(name.name().hashCode())
                .observed("its name marks it as " + what)
                .exhibit(logDir.path().resolve(name.name()), 0, 0, null, "the directory"));
      }
    }
  }

  /** All partitions of a topic have one topic id. */
  private void topicIds(LogDirectory logDir) throws IOException {
    Map<String, Map<String, TopicPartition>> byTopic = new TreeMap<>();
    for (PartitionDirectoryName name : logDir.partitions()) {
      if (name.state() == PartitionDirectoryName.State.CURRENT) {
        Optional<PartitionDirectory> directory = logDir.partition(name);
        if (directory.isPresent()) {
          directory
              .get()
              .partitionMetadata()
              .value()
              .ifPresent(metadata ->
                  byTopic
                      .computeIfAbsent(name.partition().topic(), t -> new TreeMap<>())
                      .putIfAbsent(metadata.topicId().toString(), name.partition()));
        }
      }
    }
    byTopic.forEach((topic, ids) -> {
      if (ids.size() > 1 && TopicIdCheck.judging(metadata, topic).isEmpty()) {
        FindingDraft draft =
            new FindingDraft(
                    context,
                    FindingKind.TOPIC_ID_MISMATCH,
                    "partitions of " + Shown.topic(topic) + " have different topic ids")
                .about(topic.hashCode())
                .derived(
                    "all partitions of a topic share one id, so one of these belongs to a deleted topic of the same name",
                    "1")
                .effect("the broker refuses to serve the partition with the wrong id");
        ids.forEach((id, partition) -> {
          draft.observed(Shown.partition(partition) + " has topic id " + id);
          draft.exhibit(
              logDir.path().resolve(partition.toString()).resolve("partition.metadata"),
              0,
              0,
              null,
              "topic id " + id);
        });
        drafts.add(draft);
      }
    });
  }

  /** One broker has one directory in use for each partition. */
  public void duplicates(EvidenceView view, List<LogDirectory> logDirs, BrokerCopies copies) {
    Map<TopicPartition, List<Path>> holders = new TreeMap<>();
    for (LogDirectory logDir : logDirs) {
      for (PartitionDirectoryName name : logDir.partitions()) {
        if (name.state() == PartitionDirectoryName.State.CURRENT) {
          holders
              .computeIfAbsent(name.partition(), p -> new ArrayList<>())
              .add(logDir.path().resolve(name.name()));
        }
      }
    }
    holders.forEach((partition, paths) ->
        DuplicateDirectories.among(view, partition, paths)
            .ifPresent(found -> {
              if (context
                  .nodeId()
                  .filter(node -> copies.hasMovedDuringCopy(partition, node))
                  .isPresent()) {
                notes.add(Copying.noteOnMove(context.name(), partition));
              } else {
                drafts.add(draftOf(partition, found));
              }
            }));
  }

  private FindingDraft draftOf(TopicPartition partition, DuplicateDirectories found) {
    FindingDraft draft =
        new FindingDraft(
                context,
                FindingKind.DUPLICATE_PARTITION_DIRECTORY,
                "the broker has "
                    + found.copies().size()
                    + " directories of "
                    + Shown.partition(partition))
            .about(partition.toString().hashCode())
            .effect("the broker does not start while it has both");
    draft.detail(found.addedTo(FindingDetail.NONE));
    for (PartitionCopy copy : found.copies()) {
      draft.observed(copy.toString()).exhibit(copy.directory(), 0, 0, null, "one of them");
    }
    return draft.derived(found.whichCounts(), "1");
  }
}
