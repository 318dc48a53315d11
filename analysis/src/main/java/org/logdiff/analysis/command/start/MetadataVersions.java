package org.logdiff.analysis.command.start;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.check.start.RaftLog;

/**
 * The feature levels of {@code metadata.version} that a release can run with. Source: {@code
 * MetadataVersion} of Kafka 3.9.1 and 4.4.0.
 */
public record MetadataVersions(String release, int lowest, int highest) {
  private static final Pattern RELEASE = Pattern.compile("([0-9]\\.[0-9])(\\.[0-9]+)?");
  private static final SortedMap<String, Integer> HIGHEST =
      new TreeMap<>(Map.of("3.9", 21, "4.0", 25, "4.1", 27, "4.2", 29, "4.3", 30, "4.4", 33));

  /**
   * For each level of the other features, from 1 on, the first release that may support it. Source:
   * {@code BrokerFeatures.defaultSupportedFeatures} of Kafka 3.9.1, 4.0.2, 4.2.1 and 4.4.0.
   */
  private static final Map<String, List<String>> FEATURES =
      Map.of(
          "kraft.version", List.of("3.9"),
          "transaction.version", List.of("4.0", "4.0"),
          "group.version", List.of("4.0"),
          "eligible.leader.replicas.version", List.of("4.0"),
          "share.version", List.of("4.1", "4.3"),
          "streams.version", List.of("4.1"));

  /** 3.3-IV3. */
  private static final int LOWEST_FROM_4_0 = 7;

  /** Of a release as in {@code 4.2} or {@code 4.2.1}; empty for one that is not replayed. */
  public static Optional<MetadataVersions> of(String release) {
    Matcher parts = RELEASE.matcher(release);
    return !parts.matches()
        ? Optional.empty()
        : Optional.ofNullable(HIGHEST.get(parts.group(1)))
            .map(highest ->
                new MetadataVersions(
                    release, release.startsWith("3") ? 1 : LOWEST_FROM_4_0, highest));
  }

  /** What any of the replayed releases can run with. */
  public static MetadataVersions any() {
    return new MetadataVersions(
        HIGHEST.firstKey() + " to " + HIGHEST.lastKey(), 1, HIGHEST.get(HIGHEST.lastKey()));
  }

  /**
   * Why it cannot load a log; empty if it can. It ends at any level that it does not take, even if
   * a later record raises it ({@code FeaturesDelta.replay}, Kafka 4.4.0).
   */
  public Optional<String> refusal(RaftLog log) {
    return refusalOfLatest(log)
        .or(() ->
            Stream.of(log.firstMetadataVersion(), log.highestMetadataVersion())
                .filter(this::refuses)
                .findFirst()
                .map(level ->
                    "no snapshot was taken since metadata.version was changed, so it still loads feature level "
                        + level
                        + supported()));
  }

  /** Why it cannot run with the levels at the end of a log, which may be another node's. */
  Optional<String> refusalOfLatest(RaftLog log) {
    return refuses(log.metadataVersion())
        ? Optional.of(
            "the cluster's metadata.version has feature level "
                + log.metadataVersion()
                + supported())
        : Optional.empty();
  }

  /**
   * Why the controller refuses a broker of this release ({@code
   * ClusterControlManager.registerBroker}); empty if it does not.
   */
  Optional<String> refusalOfFeatures(RaftLog log, int nodeId) {
    List<String> foreign = foreignFeatures(log, nodeId);
    return log.features().entrySet().stream()
        .filter(feature ->
            !supports(feature.getKey(), feature.getValue()) && !foreign.contains(feature.getKey()))
        .findFirst()
        .map(feature ->
            "the cluster has %s=%d, which Kafka %s does not support, so the broker cannot register"
                .formatted(feature.getKey(), feature.getValue(), release));
  }

  /**
   * The enabled features that Apache Kafka does not have, unless the node's own registration shows
   * that its software lacks them too.
   */
  static List<String> foreignFeatures(RaftLog log, int nodeId) {
    Map<String, Integer> supported = log.registeredFeatures().getOrDefault(nodeId, log.features());
    return log.features().entrySet().stream()
        .filter(feature -> feature.getValue() > 0 && !FEATURES.containsKey(feature.getKey()))
        .filter(feature -> supported.getOrDefault(feature.getKey(), 0) >= feature.getValue())
        .map(Map.Entry::getKey)
        .toList();
  }

  public boolean supports(String feature, int level) {
    List<String> since = FEATURES.getOrDefault(feature, List.of());
    return level <= 0 || (level <= since.size() && isAtLeast(since.get(level - 1)));
  }

  boolean knowsCordonedLogDirs() {
    return isAtLeast("4.3");
  }

  private boolean isAtLeast(String other) {
    return highest >= HIGHEST.get(other);
  }

  private String supported() {
    return ", and Kafka %s supports %d to %d".formatted(release, lowest, highest);
  }

  /** Kafka 4.0 has removed ZooKeeper mode. */
  boolean isKRaftOnly() {
    return lowest >= LOWEST_FROM_4_0;
  }

  /** 0 is for unknown. */
  private boolean refuses(int level) {
    return level != 0 && (level < lowest || level > highest);
  }
}
