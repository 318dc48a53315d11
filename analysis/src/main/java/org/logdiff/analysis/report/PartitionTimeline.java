package org.logdiff.analysis.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.logdiff.format.privacy.Shown;

/**
 * When things happened to a partition: what its findings tell, who was the leader, and who read.
 * The times of files are left out, since a copy or a checkout changes them.
 *
 * @param moments by time
 */
public record PartitionTimeline(List<Moment> moments) {
  public PartitionTimeline {
    moments = List.copyOf(moments);
  }

  /**
   * Something that happened, or could.
   *
   * @param findings to which it belongs, by their place in the partition's list; empty for none
   */
  public record Moment(TimelineEntry entry, List<Integer> findings) {
    public Moment {
      findings = List.copyOf(findings);
    }
  }

  /** Of some of a partition's findings; empty if none of them tells a time. */
  public static PartitionTimeline of(PartitionReport partition, List<Finding> shown) {
    Map<TimelineEntry, List<Integer>> findings = new LinkedHashMap<>();
    for (int i = 0; i < shown.size(); i++) {
      for (TimelineEntry entry : shown.get(i).timeline()) {
        findings.computeIfAbsent(entry, e -> new ArrayList<>()).add(i);
      }
    }
    if (findings.isEmpty()) {
      return new PartitionTimeline(List.of());
    }
    List<Moment> moments = new ArrayList<>();
    findings.forEach((entry, of) -> moments.add(new Moment(entry, of)));
    long firstMs =
        moments.stream().mapToLong(moment -> moment.entry().fromMs()).min().orElseThrow();
    partition.background().leaders().stream()
        .filter(reign -> reign.untilMs() == null || reign.untilMs() >= firstMs)
        .forEach(reign -> moments.add(new Moment(reign, List.of())));
    Stream.ofNullable(partition.background().readers())
        .flatMap(List::stream)
        .filter(reader -> reader.standing() == GroupStanding.Standing.HAS_READ)
        .forEach(reader ->
            moments.add(
                new Moment(
                    new TimelineEntry(
                        Confidence.INFERRED,
                        "group "
                            + Shown.group(reader.group())
                            + " had read from "
                            + reader.replica(),
                        null,
                        reader.atMs()),
                    List.of())));
    moments.sort(Comparator.comparingLong(moment -> moment.entry().fromMs()));
    return new PartitionTimeline(moments);
  }
}
