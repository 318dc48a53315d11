package org.logdiff.analysis.diagnosis.compare.cluster;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.compare.evidence.ClusterWord;
import org.logdiff.analysis.diagnosis.compare.evidence.DeleteRetention;
import org.logdiff.analysis.diagnosis.compare.evidence.Leadership;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.witness.Absence;
import org.logdiff.analysis.evidence.witness.ConfigSetting;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.PartitionHistory;
import org.logdiff.analysis.evidence.witness.TopicHistory;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.TopicPartition;

/** What {@code __cluster_metadata} says of one partition. */
final class MetadataWord implements ClusterWord {
  private static final String CLEANUP_POLICY = "cleanup.policy";
  private static final String DELETE_RETENTION_MS = "delete.retention.ms";
  private static final String COMPACT = "compact";

  private final TopicHistory topic;
  private final int partitionsAtCreation;
  private final Optional<PartitionHistory> partition;
  private final TopicConfiguration configuration;
  private final Leadership leadership;
  private final Map<Integer, List<Absence>> absencesByNode = new ConcurrentHashMap<>();
  private DeleteRetention retention;

  MetadataWord(
      TopicHistory topic,
      int partitionsAtCreation,
      int partition,
      TopicConfiguration configuration,
      Leadership leadership) {
    this.leadership = leadership;
    this.topic = topic;
    this.partitionsAtCreation = partitionsAtCreation;
    this.configuration = configuration;
    this.partition = Optional.ofNullable(topic.partitions().get(partition));
  }

  @Override
  public Placement placement(TopicPartition name) {
    return ClusterWord.super.placement(name).withPartitionsAtCreation(partitionsAtCreation);
  }

  @Override
  public Policy policy() {
    List<ConfigSetting> policies =
        topic.configChanges().stream().filter(c -> c.name().equals(CLEANUP_POLICY)).toList();
    boolean wasCompacted = policies.stream().anyMatch(c -> c.value().orElse("").contains(COMPACT));
    if (wasCompacted) {
      return Policy.COMPACTED;
    }
    // A snapshot does not show what the policy was before.
    return configuration.isKnownSinceCreation() ? Policy.NEVER_COMPACTED : Policy.UNKNOWN;
  }

  @Override
  public OptionalLong deleteRetentionMs(long sinceMs) {
    List<ConfigSetting> settings =
        topic.configChanges().stream().filter(c -> c.name().equals(DELETE_RETENTION_MS)).toList();
    boolean isKnownSince = !settings.isEmpty() && settings.get(0).at().timestampMs() <= sinceMs;
    boolean isOne = settings.stream().map(ConfigSetting::value).distinct().count() == 1;
    return isKnownSince && isOne ? number(settings.get(0)) : OptionalLong.empty();
  }

  @Override
  public synchronized DeleteRetention deleteRetention() {
    if (retention == null) {
      retention = new RetentionSources(this, Optional.empty(), false).byMetadataLog();
    }
    return retention;
  }

  @Override
  public boolean isOfKRaftSince(long atMs) {
    return topic.created().timestampMs() <= atMs;
  }

  private static OptionalLong number(ConfigSetting setting) {
    try {
      return OptionalLong.of(Long.parseLong(setting.value().orElse("")));
    } catch (NumberFormatException e) {
      return OptionalLong.empty();
    }
  }

  @Override
  public List<Integer> assignedNodes() {
    return partition.map(p -> p.last().replicas()).orElse(List.of());
  }

  @Override
  public List<Absence> absences(int nodeId) {
    return absencesByNode.computeIfAbsent(nodeId, this::findAbsences);
  }

  private List<Absence> findAbsences(int nodeId) {
    List<Absence> absences = new ArrayList<>();
    partition.ifPresent(history ->
        history
            .absences(nodeId)
            .forEach(absence -> {
              List<Exhibit> exhibits = new ArrayList<>();
              exhibits.add(
                  absence
                      .left()
                      .at()
                      .exhibit(
                          leadership.nameOf(nodeId)
                              + (isNew(absence) ? " is assigned a replica" : " leaves the ISR")));
              absence
                  .rejoined()
                  .ifPresent(event ->
                      exhibits.add(
                          event
                              .at()
                              .exhibit(
                                  leadership.nameOf(nodeId)
                                      + (isNew(absence)
                                          ? " joins the ISR"
                                          : " is back in the ISR"))));
              absences.add(
                  new Absence(
                      text(absence),
                      absence.leftMs(),
                      absence.isLeftBefore(),
                      absence.rejoinedMs().isPresent() ? absence.rejoinedMs().getAsLong() : null,
                      exhibits,
                      isNew(absence) || hasOtherDisk(absence)));
            }));
    return List.copyOf(absences);
  }

  @Override
  public Presence presenceSince(int nodeId, int leaderEpoch) {
    List<PartitionEvent> events = since(leaderEpoch);
    if (events.isEmpty()) {
      return Presence.UNKNOWN;
    }
    int last = events.size();
    while (last > 0 && !events.get(last - 1).isr().contains(nodeId)) {
      last--;
    }
    boolean hasAbsences =
        last == 0
            || events.subList(0, last).stream().anyMatch(event -> !event.isr().contains(nodeId));
    return hasAbsences
        ? Presence.WITH_ABSENCES
        : last == events.size() ? Presence.ALWAYS : Presence.UNTIL_IT_LEFT;
  }

  @Override
  public Leadership leadership() {
    return leadership;
  }

  @Override
  public TopicConfiguration configuration() {
    return configuration;
  }

  private List<PartitionEvent> since(int leaderEpoch) {
    return partition.map(history -> history.since(leaderEpoch)).orElse(List.of());
  }

  /** Whether the node had no replica before: it was added, or the partition was made without it. */
  private boolean isNew(org.logdiff.analysis.evidence.witness.Absence absence) {
    List<PartitionEvent> events = partition.orElseThrow().events();
    int left = partition.orElseThrow().indexOf(absence.left());
    return left == 0
        ? !absence.isLeftBefore()
        : !events.get(left - 1).replicas().contains(absence.nodeId());
  }

  /** A snapshot only shows a node gone: it had left some time before. */
  private String text(org.logdiff.analysis.evidence.witness.Absence absence) {
    Instant left = Instant.ofEpochMilli(absence.leftMs());
    String from =
        absence.isLeftBefore()
            ? "since " + left + " or earlier (metadata snapshot)"
            : "from " + left;
    String to =
        absence.rejoinedMs().isPresent()
            ? (absence.isLeftBefore() ? " until " : " to ")
                + Instant.ofEpochMilli(absence.rejoinedMs().getAsLong())
            : absence.isLeftBefore() ? " and still is" : " onward";
    return leadership.nameOf(absence.nodeId())
        + (isNew(absence)
            ? " was a new replica, catching up "
            : hasOtherDisk(absence)
                ? " was out of the ISR and got a new log dir "
                : " was out of the ISR ")
        + from
        + to
        + ", by the controller's clock";
  }

  private static boolean hasOtherDisk(org.logdiff.analysis.evidence.witness.Absence absence) {
    Optional<KafkaUuid> before = absence.left().directoryOf(absence.nodeId());
    return before.isPresent()
        && absence
            .rejoined()
            .flatMap(event -> event.directoryOf(absence.nodeId()))
            .filter(after -> !after.toString().equals(before.get().toString()))
            .isPresent();
  }
}
