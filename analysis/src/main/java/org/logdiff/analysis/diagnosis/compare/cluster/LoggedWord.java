package org.logdiff.analysis.diagnosis.compare.cluster;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.evidence.ClusterWord;
import org.logdiff.analysis.diagnosis.compare.evidence.DeleteRetention;
import org.logdiff.analysis.diagnosis.compare.evidence.Leadership;
import org.logdiff.analysis.diagnosis.compare.evidence.Presence;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedAbsence;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedHistory;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.witness.Absence;
import org.logdiff.analysis.evidence.witness.PartitionEvent;

/**
 * What the metadata says of a partition, with what the brokers' text logs add about earlier times.
 */
final class LoggedWord implements ClusterWord {
  private final ClusterWord metadata;
  private final LoggedHistory history;
  private final Leadership leadership;
  private final boolean isNeeded;
  private final Map<Integer, List<Absence>> absences = new ConcurrentHashMap<>();
  private final DeleteRetention retention;
  private final DeleteRetention lowestRetention;

  /**
   * @param names of the brokers that were given, by node id
   */
  LoggedWord(ClusterWord metadata, LoggedHistory history, Map<Integer, String> names) {
    this(metadata, history, names, lacksBeginning(metadata.leadership().events()));
  }

  private LoggedWord(
      ClusterWord metadata, LoggedHistory history, Map<Integer, String> names, boolean isNeeded) {
    this.metadata = metadata;
    this.history = history;
    this.isNeeded = isNeeded;
    leadership = isNeeded ? metadata.leadership().with(history, names) : metadata.leadership();
    retention = retention(false);
    lowestRetention = retention(true);
  }

  private static boolean lacksBeginning(List<PartitionEvent> noted) {
    return noted.isEmpty() || noted.get(0).kind() == PartitionEvent.Kind.SNAPSHOT;
  }

  @Override
  public Optional<ClusterWord> withoutLoggedChanges() {
    return isNeeded && !metadata.leadership().events().isEmpty()
        ? Optional.of(new LoggedWord(metadata, history, Map.of(), false))
        : Optional.empty();
  }

  private DeleteRetention retention(boolean mayLackLines) {
    RetentionSources sources = new RetentionSources(metadata, Optional.of(history), mayLackLines);
    return isNeeded ? sources.byTextLogs() : sources.byMetadataLog();
  }

  @Override
  public Optional<LoggedHistory> cited() {
    return Optional.of(history);
  }

  @Override
  public Leadership leadership() {
    return leadership;
  }

  @Override
  public DeleteRetention deleteRetention() {
    return retention;
  }

  @Override
  public DeleteRetention lowestDeleteRetention() {
    return lowestRetention;
  }

  @Override
  public List<Absence> absences(int nodeId) {
    return isNeeded ? absences.computeIfAbsent(nodeId, this::merged) : metadata.absences(nodeId);
  }

  /** The metadata log's own absences have its records as their evidence. */
  private List<Absence> merged(int nodeId) {
    List<Absence> noted = metadata.absences(nodeId);
    List<LoggedAbsence> logged = history.isr().absences(nodeId).dated();
    if (logged.isEmpty()) {
      return noted;
    }
    List<Absence> later = noted.stream().filter(each -> !each.isLeftBefore()).toList();
    return Stream.concat(
            logged.stream()
                .limit(Math.max(0, logged.size() - later.size()))
                .map(each -> absence(nodeId, each)),
            later.stream())
        .toList();
  }

  private Absence absence(int nodeId, LoggedAbsence logged) {
    String text =
        leadership.nameOf(nodeId)
            + (logged.isMadeAnew()
                ? " copied its replica from " + leadership.nameOf(logged.leader())
                : " was out of the ISR")
            + " from "
            + logged.time(logged.fromMs())
            + (logged.isLeftBefore() ? " or earlier" : "")
            + (logged.untilMs() == null ? " onward" : " to " + logged.time(logged.untilMs()))
            + (logged.isBackLater() ? " or later" : "")
            + (logged.hasZone()
                ? ", by the brokers' logs"
                : ", in the time zone of the brokers' logs")
            + logged.places();
    return new Absence(
        text,
        logged.fromMs(),
        logged.isLeftBefore(),
        logged.untilMs(),
        List.of(),
        logged.isMadeAnew(),
        logged.isBackLater());
  }

  @Override
  public Presence presenceSince(int nodeId, int leaderEpoch) {
    Presence noted = metadata.presenceSince(nodeId, leaderEpoch);
    if (!isNeeded || noted != Presence.UNKNOWN) {
      return noted;
    }
    List<PartitionEvent> events = history.isr().possible();
    // A gap before the first line of the leader epoch may lie in that epoch.
    int first = (int) events.stream().takeWhile(event -> event.leaderEpoch() < leaderEpoch).count();
    boolean isAlways =
        first < events.size()
            && events.subList(first, events.size()).stream()
                .allMatch(event -> event.isr().contains(nodeId))
            && (first == 0
                || !history.isr().isGap(first - 1)
                || events.get(first - 1).isr().contains(nodeId));
    return isAlways ? Presence.ALWAYS : Presence.UNKNOWN;
  }

  @Override
  public Policy policy() {
    return metadata.policy();
  }

  @Override
  public boolean isOnZooKeeper() {
    return metadata.isOnZooKeeper();
  }

  @Override
  public List<Integer> assignedNodes() {
    return metadata.assignedNodes();
  }

  @Override
  public OptionalLong deleteRetentionMs(long sinceMs) {
    return metadata.deleteRetentionMs(sinceMs);
  }

  @Override
  public boolean isOfKRaftSince(long atMs) {
    return metadata.isOfKRaftSince(atMs);
  }

  @Override
  public TopicConfiguration configuration() {
    return metadata.configuration();
  }
}
