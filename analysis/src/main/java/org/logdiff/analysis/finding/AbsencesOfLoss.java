package org.logdiff.analysis.finding;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.logdiff.analysis.evidence.ClusterWord;
import org.logdiff.analysis.evidence.PartitionContext;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.TimelineEntry;

/**
 * Adds to a finding the absences in which its replica can have missed what it lacks. Clocks only
 * choose and order them.
 */
public final class AbsencesOfLoss {
  private static final int TOLD = 3;

  private final Map<String, List<ClusterWord.Absence>> byReplica = new HashMap<>();

  AbsencesOfLoss(PartitionContext context) {
    for (int r = 0; r < context.replicas().size(); r++) {
      boolean isBehind = context.isBehind(r);
      byReplica.put(
          context.name(r),
          context
              .replicas()
              .get(r)
              .nodeId()
              .map(context.cluster()::absences)
              .orElse(List.of())
              .stream()
              .filter(absence -> absence.isOver() || isBehind)
              .toList());
    }
  }

  Finding addedTo(Finding finding) {
    List<TimelineEntry> timeline = new ArrayList<>();
    List<Exhibit> exhibits = new ArrayList<>(finding.exhibits());
    List<ClusterWord.Absence> absences = likeliest(finding);
    for (ClusterWord.Absence absence : absences) {
      timeline.add(
          new TimelineEntry(
              Confidence.OBSERVED,
              absence.text(),
              null,
              absence.fromMs(),
              absence.untilMs(),
              true));
      exhibits.addAll(absence.exhibits());
    }
    timeline.addAll(finding.timeline());
    boolean isInherited =
        finding.fault() != null
            && finding.fault().event() == LifeEvent.AWAY
            && !absences.isEmpty()
            && absences.get(0).isMadeAnew();
    return (isInherited ? finding.by(LifeEvent.MADE_ANEW) : finding).with(timeline, exhibits);
  }

  /**
   * Those during which it was written, the longest first. Else the next ones: a killed broker
   * leaves the ISR late, and a replica that is made anew inherits a loss. Else, as with clocks that
   * are ahead, the longest of all.
   */
  private List<ClusterWord.Absence> likeliest(Finding finding) {
    List<ClusterWord.Absence> all = byReplica.getOrDefault(finding.replica(), List.of());
    if (finding.timeline().isEmpty()) {
      return longest(all);
    }
    TimelineEntry written = finding.timeline().get(0);
    long latestMs = Objects.requireNonNullElse(written.untilMs(), written.fromMs());
    List<ClusterWord.Absence> since =
        all.stream()
            .filter(absence -> !absence.isOver() || absence.untilMs() >= written.fromMs())
            .toList();
    List<ClusterWord.Absence> during =
        since.stream().filter(absence -> absence.fromMs() <= latestMs).toList();
    if (!during.isEmpty()) {
      return longest(during);
    }
    return since.isEmpty() ? longest(all) : since.stream().limit(TOLD).toList();
  }

  private static List<ClusterWord.Absence> longest(List<ClusterWord.Absence> absences) {
    return absences.stream()
        .sorted(
            Comparator.comparingLong(
                absence -> absence.isOver() ? absence.fromMs() - absence.untilMs() : 0))
        .limit(TOLD)
        .toList();
  }
}
