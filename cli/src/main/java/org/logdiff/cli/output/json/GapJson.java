package org.logdiff.cli.output.json;

import java.util.List;
import java.util.Map;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.Gap;

/** A time in which no run observed a partition. The schema has the meanings. */
public record GapJson(String partition, long fromMs, long untilMs, long lengthMs, long horizonMs) {
  public static List<GapJson> of(Map<TopicPartition, Gap> gaps) {
    return gaps.entrySet().stream().map(each -> of(each.getKey(), each.getValue())).toList();
  }

  private static GapJson of(TopicPartition partition, Gap gap) {
    return new GapJson(
        /* partition= */ partition.toString(),
        gap.fromMs(),
        gap.untilMs(),
        gap.lengthMs(),
        gap.horizonMs());
  }
}
