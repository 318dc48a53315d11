package org.logdiff.cli.compare.json;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.Names;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.Standing;
import org.logdiff.live.state.StateSummary;
import org.logdiff.live.state.StoredVerdict.StoredFindings;

/** What the state file adds to a comparison. The schema has the meanings. */
public record StateSummaryJson(
    int partitions,
    int comparedNow,
    int withOneReplica,
    Map<String, Integer> standings,
    Long oldestVerdictMs,
    Long oldestVerdictAgeMs,
    long maxAgeMs,
    Long resumedRunMs,
    List<OpenJson> withoutVerdict,
    List<String> overBudget,
    List<String> vanished,
    List<EarlierJson> earlierFindings) {

  record OpenJson(String partition, String standing) {}

  record EarlierJson(
      String partition,
      String id,
      String severity,
      @BrokerName String replica,
      int count,
      String groupFingerprint,
      long foundAtMs) {
    static EarlierJson of(StateSummary.Remembered findings, boolean showsNames) {
      StoredFindings stored = findings.stored();
      return new EarlierJson(
          showsNames ? findings.partition().toString() : null,
          stored.id(),
          Names.of(stored.severity()),
          showsNames ? stored.replica() : null,
          findings.count(),
          showsNames ? stored.fingerprint() : null,
          stored.foundAtMs());
    }
  }

  /**
   * @param showsNames false for a redacted report, which gets only the numbers
   */
  public static StateSummaryJson of(StateSummary state, boolean showsNames) {
    Map<String, Integer> standings = new LinkedHashMap<>();
    state.partitions().forEach((each, all) -> standings.put(Names.hyphenated(each), all.size()));
    return new StateSummaryJson(
        state.total(),
        state.comparedNow(),
        state.withOneReplica(),
        standings,
        orNull(state.oldestVerdictMs()),
        orNull(state.oldestVerdictAgeMs()),
        state.maxAgeMs(),
        orNull(state.resumedRunMs()),
        state.partitions().keySet().stream()
            .filter(each -> each != Standing.CONSISTENT && each != Standing.INCONSISTENT)
            .flatMap(
                each ->
                    names(state.partitions().get(each), showsNames).stream()
                        .map(name -> new OpenJson(name, Names.hyphenated(each))))
            .toList(),
        names(state.overBudget(), showsNames),
        names(state.vanished(), showsNames),
        state.findings().stream().map(each -> EarlierJson.of(each, showsNames)).toList());
  }

  private static List<String> names(List<TopicPartition> partitions, boolean showsNames) {
    return showsNames ? partitions.stream().map(Object::toString).toList() : List.of();
  }

  private static Long orNull(OptionalLong value) {
    return value.isPresent() ? value.getAsLong() : null;
  }
}
