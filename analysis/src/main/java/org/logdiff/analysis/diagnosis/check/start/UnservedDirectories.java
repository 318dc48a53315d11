package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Location;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.RecordPoint;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/**
 * Directories with records that the metadata does not place on their broker. There is one hazard
 * for all of a cause, since a loss of the metadata hits every directory.
 */
public final class UnservedDirectories {
  private static final int TOPICS_NAMED = 4;

  private final EvidenceView view;
  private final ClusterMetadataLog metadata;
  private final Map<Hazard.Cause, List<Unserved>> found = new EnumMap<>(Hazard.Cause.class);

  private record Unserved(TopicPartition partition, RecordCount count) {}

  public UnservedDirectories(EvidenceView view, ClusterMetadataLog metadata) {
    this.view = view;
    this.metadata = metadata;
  }

  /** One that is named -stray or -delete already. */
  void addLeftover(TopicPartition partition, Entry entry) throws IOException {
    boolean isStray = entry.location() == Location.STRAY_DIRECTORY;
    Hazard.Cause cause =
        switch (entry.reason()) {
          case TOPIC_NEVER_REGISTERED -> Hazard.Cause.STRAY_OF_UNKNOWN_TOPIC;
          case TOPIC_UNKNOWN ->
              isStray ? Hazard.Cause.UNEXPLAINED_STRAY : Hazard.Cause.MARKED_FOR_DELETION;
          case TOPIC_DELETED -> isStray ? null : Hazard.Cause.DELETED_TOPIC;
          default -> null;
        };
    if (cause != null) {
      add(cause, entry.directory(), partition);
    }
  }

  /**
   * One of a ZooKeeper-mode broker that is about to start in KRaft mode. A migration copies the
   * topic ids into the metadata log.
   *
   * @return whether it becomes stray
   */
  public boolean addUnlessMigrated(LoadedLog log) throws IOException {
    boolean isStray =
        BrokerTexts.topicIdIfAny(view, log.directory()).flatMap(metadata::topic).isEmpty();
    if (isStray) {
      add(Hazard.Cause.NOT_MIGRATED, log.directory(), log.partition());
    }
    return isStray;
  }

  /**
   * One that is in use.
   *
   * @param isDeciding whether the metadata is that by which the cluster will go
   * @return whether it is certain to become stray
   */
  public boolean addLoaded(LoadedLog log, Quorum quorum, boolean isDeciding) throws IOException {
    String topic = log.partition().topic();
    Optional<KafkaUuid> id = BrokerTexts.topicIdIfAny(view, log.directory());
    // Another id under a name that the metadata has is told for each directory, with the id to
    // write.
    boolean isUnknown = id.flatMap(metadata::topic).isEmpty() && metadata.topic(topic).isEmpty();
    if (id.isEmpty() || (!isUnknown && removal(id.get()).isEmpty())) {
      return false;
    }
    Hazard.Cause cause = Hazard.Cause.TOPIC_IS_GONE;
    if (isUnknown && quorum.beginsAnew()) {
      cause = Hazard.Cause.METADATA_IS_GONE;
    } else if (isUnknown && !isDeciding) {
      cause = Hazard.Cause.TOPIC_NOT_CONFIRMED;
    } else if (metadata.neverHad(topic, id.get())) {
      cause = Hazard.Cause.UNKNOWN_TOPIC;
    }
    add(cause, log.directory(), log.partition());
    return cause != Hazard.Cause.TOPIC_NOT_CONFIRMED;
  }

  public List<Hazard> hazards(Path logDir) {
    List<Hazard> hazards = new ArrayList<>();
    found.forEach((cause, all) -> {
      SortedSet<String> topics = new TreeSet<>();
      all.forEach(each -> topics.add(each.partition().topic()));
      hazards.add(
          new Hazard(
              cause,
              logDir,
              null,
              "%s of %s (%d %s%s)"
                  .formatted(
                      RecordCount.total(all.stream().map(Unserved::count).toList()),
                      Words.some(
                          List.copyOf(topics).stream().map(Shown::topic).toList(), TOPICS_NAMED),
                      all.size(),
                      all.size() == 1 ? "directory" : "directories",
                      deletedAt(all)),
              all.stream().map(each -> describe(each.count())).toList(),
              null,
              all.stream().map(each -> each.count().directory().getFileName().toString()).toList(),
              null,
              null));
    });
    return hazards;
  }

  /** Of the latest deletion, which is the one that may have been a mistake. */
  private String deletedAt(List<Unserved> all) {
    SortedSet<Instant> times = new TreeSet<>();
    all.forEach(each -> deletedAt(each.count()).ifPresent(times::add));
    return times.isEmpty()
        ? ""
        : (times.size() == 1 ? ", deleted at " : ", the last deleted at ") + times.last();
  }

  private Optional<Instant> deletedAt(RecordCount count) {
    return count.topicId().flatMap(this::removal).map(at -> Instant.ofEpochMilli(at.timestampMs()));
  }

  private String describe(RecordCount count) {
    return count + deletedAt(count).map(at -> "; the topic was deleted at " + at).orElse("");
  }

  private Optional<RecordPoint> removal(KafkaUuid topicId) {
    return metadata.topic(topicId).flatMap(TopicHistory::removed);
  }

  private void add(Hazard.Cause cause, Path directory, TopicPartition partition)
      throws IOException {
    RecordCount.of(view, directory)
        .ifPresent(count ->
            found
                .computeIfAbsent(cause, none -> new ArrayList<>())
                .add(new Unserved(partition, count)));
  }
}
