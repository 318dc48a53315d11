package org.logdiff.analysis.check.start;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The feature levels of {@code metadata.version} that a release can run with. Source: {@code
 * MetadataVersion} of Kafka 3.9.1 and 4.4.0.
 */
public record MetadataVersions(String release, int lowest, int highest) {
  private static final Pattern RELEASE = Pattern.compile("([0-9]\\.[0-9])(\\.[0-9]+)?");
  private static final SortedMap<String, Integer> HIGHEST =
      new TreeMap<>(Map.of("3.9", 21, "4.0", 25, "4.1", 27, "4.2", 29, "4.3", 30, "4.4", 33));

  /** 3.3-IV3. */
  private static final int LOWEST_FROM_4_0 = 7;

  /** Of a release as in {@code 4.2} or {@code 4.2.1}; empty for one that is not replayed. */
  public static Optional<MetadataVersions> of(String release) {
    Matcher parts = RELEASE.matcher(release);
    return !parts.matches()
        ? Optional.empty()
        : Optional.ofNullable(HIGHEST.get(parts.group(1)))
            .map(
                highest ->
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
  Optional<String> refusal(RaftLog log) {
    String taken = ", and Kafka %s supports %d to %d".formatted(release, lowest, highest);
    if (refuses(log.metadataVersion())) {
      return Optional.of("its metadata.version has feature level " + log.metadataVersion() + taken);
    }
    return refuses(log.firstMetadataVersion())
        ? Optional.of(
            "no snapshot was taken since metadata.version was changed, so it still loads feature level "
                + log.firstMetadataVersion()
                + taken)
        : Optional.empty();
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
