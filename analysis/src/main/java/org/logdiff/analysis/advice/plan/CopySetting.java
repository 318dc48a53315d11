package org.logdiff.analysis.advice.plan;

import static org.logdiff.analysis.evidence.config.ConfigKey.SEGMENT_BYTES;
import static org.logdiff.analysis.evidence.config.ConfigKey.UNCLEAN_LEADER_ELECTION_ENABLE;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.ReportedSettings;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.FetchFit;
import org.logdiff.analysis.report.ReplicaEvidence.Setting;

/**
 * A setting that a topic must have while a new replica copies its log, and that it lacks by the
 * evidence.
 *
 * @param name as it is set for the topic
 * @param earlier what the topic itself has now
 */
public record CopySetting(ConfigKey key, String name, String value, Optional<String> earlier) {
  public static List<CopySetting> of(Target target) {
    return Stream.concat(largerSegments(target).stream(), cleanElections(target).stream()).toList();
  }

  /** The size of the whole log stands for that of its segments, which a fetch does not show. */
  private static Optional<CopySetting> largerSegments(Target target) {
    long bytes = target.sources().isEmpty() ? Long.MAX_VALUE : target.largestSourceBytes();
    return target
        .assessment()
        .settings(SEGMENT_BYTES)
        .filter(each -> fit(each).failsOn(bytes))
        .findFirst()
        .map(each -> instead(SEGMENT_BYTES, each, Long.toString(fit(each).safeSegmentBytes())));
  }

  private static FetchFit fit(Setting segmentBytes) {
    return FetchFit.withDefaultFetch(Long.parseLong(segmentBytes.value()));
  }

  /** A half-copied replica that is elected makes the others truncate their logs to its own. */
  private static Optional<CopySetting> cleanElections(Target target) {
    return target
        .assessment()
        .settings(UNCLEAN_LEADER_ELECTION_ENABLE)
        .filter(each -> Boolean.parseBoolean(each.value()))
        .findFirst()
        .map(each -> instead(UNCLEAN_LEADER_ELECTION_ENABLE, each, "false"));
  }

  private static CopySetting instead(ConfigKey key, Setting present, String value) {
    return new CopySetting(
        key,
        ReportedSettings.nameAtTopic(key, present),
        value,
        Optional.ofNullable(present.valueToRestore()));
  }
}
