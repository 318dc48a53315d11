package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.compare.evidence.Outages;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.logged.LoggedAbsence;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.TimelineEntry;

/**
 * Adds to a loss the lines of the brokers' text logs that show the outage, and the cleaner's passes
 * in it.
 */
final class LoggedSteps {
  private static final int ABSENCES_CITED = 3;
  private static final String ASSUMPTION =
      "the brokers' logs are those of this cluster, and a line that lowered delete.retention.ms is not missing from all of them";

  private final PartitionContext context;
  private final Outages outages;
  private final Map<Integer, List<LogLine>> passes = new HashMap<>();

  LoggedSteps(PartitionEvidence evidence) {
    context = evidence.context();
    outages = evidence.outages();
  }

  Finding addedTo(Finding finding) throws IOException {
    int r = context.replicas().stream().map(Replica::name).toList().indexOf(finding.replica());
    if (context.cluster().cited().isEmpty() || r < 0) {
      return finding;
    }
    List<LoggedAbsence> absences =
        outages.above(FindingOffsets.of(finding)).loggedAbsences(r).stream()
            .filter(absence -> absence.isMadeAnew() || mayHold(absence, finding.candidateOffsets()))
            .sorted(Comparator.comparing(absence -> !isNamed(absence, finding)))
            .limit(ABSENCES_CITED)
            .toList();
    List<FindingDetail.Citation> citations = new ArrayList<>();
    List<TimelineEntry> timeline = new ArrayList<>(finding.timeline());
    for (LoggedAbsence absence : absences) {
      cite(absence.left(), "the replica is out of the ISR", citations);
      cite(
          absence.returned(),
          "the replica begins to fetch at offset " + absence.firstOffset(),
          citations);
      cite(absence.rejoined(), "the replica is in the ISR", citations);
    }
    if (absences.size() == 1
        && !absences.get(0).isMadeAnew()
        && !finding.candidateOffsets().isEmpty()) {
      addPasses(finding, absences.get(0), timeline, citations);
    }
    Finding cited =
        finding.with(timeline, finding.exhibits()).withDetail(finding.detail().citing(citations));
    return context.cluster().logged().isEmpty()
        ? cited
        : cited.inferredFrom(
            Stream.concat(finding.assumptions().stream(), Stream.of(ASSUMPTION)).toList());
  }

  private static boolean isNamed(LoggedAbsence absence, Finding finding) {
    return finding.timeline().stream().anyMatch(entry -> entry.fromMs() == absence.fromMs());
  }

  static boolean mayHold(LoggedAbsence absence, List<OffsetRange> candidates) {
    return candidates.isEmpty()
        || candidates.stream()
            .anyMatch(range ->
                range.last() >= absence.firstOffset() && range.first() < absence.endOffset());
  }

  private static void cite(LogLine line, String shows, List<FindingDetail.Citation> citations) {
    if (line != null) {
      citations.add(new FindingDetail.Citation(line.file(), line.number(), shows));
    }
  }

  /**
   * No line names a removed record. The pass that first reaches a tombstone sets its delete
   * horizon, and the first pass after that horizon removes it. A marker waits for its data too, so
   * this is said only of tombstones.
   */
  private void addPasses(
      Finding finding,
      LoggedAbsence absence,
      List<TimelineEntry> timeline,
      List<FindingDetail.Citation> citations)
      throws IOException {
    OptionalLong retentionMs =
        context
            .cluster()
            .deleteRetention()
            .onlyValueMs(
                absence.fromMs(), Objects.requireNonNullElse(absence.untilMs(), Long.MAX_VALUE));
    if (KindTable.of(finding).lack() != Lack.TOMBSTONE || retentionMs.isEmpty()) {
      return;
    }
    if (!passes.containsKey(absence.leader())) {
      passes.put(
          absence.leader(), context.cluster().cited().orElseThrow().passesOf(absence.leader()));
    }
    long offset =
        Objects.requireNonNullElse(finding.offset(), finding.candidateOffsets().get(0).first());
    List<LogLine> since =
        passes.get(absence.leader()).stream()
            .dropWhile(pass -> pass.message().offset("endOffset").orElseThrow() <= offset)
            .toList();
    if (since.isEmpty() || since.get(0).message().offset("offset").orElseThrow() > offset) {
      return;
    }
    LogLine first = since.get(0);
    for (int i = 1; i < since.size() && continues(since.get(i - 1), since.get(i)); i++) {
      LogLine pass = since.get(i);
      if (pass.time().ms() - first.time().ms() >= retentionMs.getAsLong()) {
        cite(first, "the leader's cleaner reaches offset " + offset, citations);
        cite(pass, "its first pass after the delete horizon", citations);
        timeline.add(
            new TimelineEntry(
                Confidence.INFERRED,
                "the cleaner of %s reached offset %d at %s (%s), and its first pass that could remove a tombstone there was at %s (%s)"
                    .formatted(
                        context.cluster().leadership().nameOf(absence.leader()),
                        offset,
                        first.time().text(),
                        first.place(),
                        pass.time().text(),
                        pass.place()),
                "5.8",
                pass.time().ms()));
        return;
      }
    }
  }

  /** A pass begins where the one before it has ended, unless a line is missing. */
  private static boolean continues(LogLine before, LogLine pass) {
    return pass.message().offset("offset").orElseThrow()
        <= before.message().offset("endOffset").orElseThrow();
  }
}
