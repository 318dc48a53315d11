package org.logdiff.analysis.advice.plan;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;

/**
 * What an action frees on one replica, and what that costs.
 *
 * @param isEstimate whether the bytes are those that compaction gets at, not those that it removes
 * @param offset the new log start; -1 if the action does not move it
 * @param records that go, at most
 * @param recordsStillKept those of them that today's settings would keep, at most
 * @param settings values by name
 * @param remarks sentences that name the records which the action is about
 * @param throttle the cleaner's, if it is too low to be changed while the cleaner runs; else null
 */
public record Relief(
    long bytes,
    boolean isEstimate,
    long offset,
    long records,
    long recordsStillKept,
    Map<String, String> settings,
    List<String> remarks,
    ConfigValue throttle) {
  public static Relief of(long bytes) {
    return new Relief(bytes, false, -1, 0, 0, Map.of(), List.of(), null);
  }

  public static Relief atMost(long bytes) {
    return new Relief(bytes, true, -1, 0, 0, Map.of(), List.of(), null);
  }

  public Relief deleting(long belowOffset, long going, long stillKept) {
    return new Relief(
        bytes, isEstimate, belowOffset, going, stillKept, settings, remarks, throttle);
  }

  public Relief remarking(List<String> sentences) {
    return new Relief(
        bytes,
        isEstimate,
        offset,
        records,
        recordsStillKept,
        settings,
        List.copyOf(sentences),
        throttle);
  }

  public Relief setting(ConfigKey key, Object value) {
    Map<String, String> all = new LinkedHashMap<>(settings);
    all.put(key.kafkaName(), value.toString());
    return new Relief(
        bytes,
        isEstimate,
        offset,
        records,
        recordsStillKept,
        Collections.unmodifiableMap(all),
        remarks,
        throttle);
  }

  public Relief heldBy(ConfigValue lowThrottle) {
    return new Relief(
        bytes, isEstimate, offset, records, recordsStillKept, settings, remarks, lowThrottle);
  }

  public static Optional<ConfigValue> throttleFor(List<Target> targets) {
    return targets.stream().flatMap(each -> Stream.ofNullable(each.relief().throttle)).findFirst();
  }

  /** Where partitions want different sizes, the largest does for all. */
  public static Map<String, String> settingsFor(List<Target> targets) {
    Comparator<String> asNumbers =
        Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());
    return targets.stream()
        .map(target -> target.relief().settings())
        .max(Comparator.comparing(Object::toString, asNumbers))
        .orElseThrow();
  }
}
