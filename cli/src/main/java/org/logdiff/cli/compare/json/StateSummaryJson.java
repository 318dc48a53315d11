package org.logdiff.cli.compare.json;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.logdiff.cli.output.json.EarlierFindingsJson;
import org.logdiff.cli.output.json.GapJson;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.monitoring.ShownState;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.Standing;
import org.logdiff.live.state.StateSummary;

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
    List<EarlierFindingsJson> earlierFindings,
    List<GapJson> gaps,
    List<String> postponed,
    List<String> inconsistentElsewhere) {

  record OpenJson(String partition, String standing) {}

  public static StateSummaryJson of(ShownState shown) {
    StateSummary state = shown.summary();
    boolean showsNames = shown.showsNames();
    Map<String, Integer> standings = new LinkedHashMap<>();
    state.partitions().forEach((each, all) -> standings.put(Names.hyphenated(each), all.size()));
    return new StateSummaryJson(
        /* partitions= */ state.total(),
        state.comparedNow(),
        state.withOneReplica(),
        standings,
        /* oldestVerdictMs= */ orNull(state.oldestVerdictMs()),
        /* oldestVerdictAgeMs= */ orNull(state.oldestVerdictAgeMs()),
        state.maxAgeMs(),
        /* resumedRunMs= */ orNull(state.run().resumedRunMs()),
        /* withoutVerdict= */ state.partitions().keySet().stream()
            .filter(each -> each != Standing.CONSISTENT && each != Standing.INCONSISTENT)
            .flatMap(each ->
                names(state.partitions().get(each), showsNames).stream()
                    .map(name ->
                        new OpenJson(
                            /* partition= */ name, /* standing= */ Names.hyphenated(each))))
            .toList(),
        /* overBudget= */ names(state.run().overBudget(), showsNames),
        /* vanished= */ names(state.vanished(), showsNames),
        /* earlierFindings= */ state.findings().stream()
            .map(each -> EarlierFindingsJson.of(each, showsNames))
            .toList(),
        /* gaps= */ showsNames ? GapJson.of(state.gaps()) : List.of(),
        /* postponed= */ names(state.run().postponed(), showsNames),
        /* inconsistentElsewhere= */ names(shown.inconsistentElsewhere(), showsNames));
  }

  private static List<String> names(List<TopicPartition> partitions, boolean showsNames) {
    return showsNames ? partitions.stream().map(Object::toString).toList() : List.of();
  }

  private static Long orNull(OptionalLong value) {
    return value.isPresent() ? value.getAsLong() : null;
  }
}
