package org.logdiff.live.state;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.live.FetchSchedule;
import org.logdiff.live.state.StoredVerdict.Doubt;
import org.logdiff.live.state.StoredVerdict.StoredFindings;

/**
 * One run's read of a partition's replicas, and what it changes in the partition's state.
 *
 * @param runStartMs a time before the replicas were read
 * @param fetched how many replicas were fetched; others may be in given directories
 * @param recurrences of the findings that were stored when the copies were on the disk
 * @param known the fingerprints that the run mutes
 */
record PartitionRead(
    long runStartMs,
    FetchManifest.Partition described,
    int fetched,
    Map<String, Recurrence> recurrences,
    Set<String> known) {

  static PartitionRead of(
      EvidenceView view,
      FetchSchedule.Compared result,
      long runStartMs,
      Optional<PartitionState> state,
      Set<String> known)
      throws IOException {
    List<StoredFindings> stored = state.map(each -> each.verdict().findings()).orElse(List.of());
    return new PartitionRead(
        runStartMs,
        result.described(),
        result.copies().size(),
        stored.isEmpty() ? Map.of() : Recurrence.of(view, stored, result.copies()),
        known);
  }

  /**
   * @param report empty if fewer than two replicas were read. A later report of the same read
   *     replaces an earlier one
   */
  PartitionState storedIn(PartitionState before, Optional<PartitionReport> report) {
    long atMs = described.describedAtMs();
    StoredVerdict earlier = before.verdict();
    if (report.filter(each -> !before.history().isOfTopic(each.topicId())).isPresent()) {
      return before; // the topic was created again
    }
    List<StoredFindings> found = report.map(each -> found(earlier, each)).orElse(List.of());
    if (atMs < earlier.triedAtMs()) { // another run has come later
      return withErrorsOf(report, before);
    }
    if (found.isEmpty()
        && lacksOnlyAbsentReplicas()
        && earlier.decidedAtMs() == earlier.triedAtMs()
        && earlier.decidedAtMs() != StoredVerdict.NEVER) {
      return before; // the earlier verdict is as good as it was
    }
    boolean hasAllReplicas =
        described.unread().isEmpty()
            && report
                .map(each -> each.background().coverage().replicasNotCompared() == 0)
                .orElse(true);
    Verdict verdict = report.map(PartitionReport::verdict).orElse(Verdict.UNDETERMINED);
    List<StoredFindings> remaining =
        new Clearance(
                earlier.findings().stream()
                    .filter(each -> each.isOfProbe() || each.foundAtMs() != atMs)
                    .toList(),
                before.history().then(described),
                found,
                recurrences,
                described.replicas(),
                unread(report),
                hasAllReplicas,
                fetched == described.replicas().size(),
                verdict != Verdict.UNDETERMINED)
            .remaining();
    StoredVerdict next =
        (report.isEmpty()
                ? earlier.afterFailure(atMs)
                : earlier.after(runStartMs, atMs, verdict, hasAllReplicas))
            .with(Stream.concat(found.stream(), remaining.stream()).toList());
    boolean isClean =
        next.verdict() == Verdict.CONSISTENT
            && next.findings().isEmpty()
            && described.isr().containsAll(described.replicas());
    return before
        .with(next)
        .with(isClean ? before.history().agreedAt(runStartMs) : before.history());
  }

  private Set<Integer> unread(Optional<PartitionReport> report) {
    Set<Integer> unread = new HashSet<>(described.unread().keySet());
    report.ifPresent(each -> each.replicas().forEach(replica -> unread.remove(replica.nodeId())));
    return unread;
  }

  /** A given directory can be a slim copy, whose keys are not those of the brokers. */
  private List<StoredFindings> found(StoredVerdict earlier, PartitionReport report) {
    boolean hasOwnKeys = fetched >= report.replicas().size();
    return earlier.foundIn(
        report,
        described.describedAtMs(),
        known,
        each -> hasOwnKeys ? each : each.with(Symptoms.NONE, Doubt.NONE));
  }

  /** Only adds the errors of a report, unless a later run has read all replicas. */
  PartitionState withErrorsOf(Optional<PartitionReport> report, PartitionState before) {
    StoredVerdict stored = before.verdict();
    if (report.isEmpty()
        || stored.readAtMs() > described.describedAtMs()
        || !before.history().isOfTopic(report.get().topicId())) {
      return before;
    }
    List<StoredFindings> further =
        found(stored, report.get()).stream()
            .filter(each -> each.severity() == Severity.ERROR)
            .filter(each -> stored.findings().stream().noneMatch(each::isAmong))
            .toList();
    Stream<StoredFindings> kept =
        stored.findings().stream()
            .filter(
                old -> !old.symptoms().isComplete() || further.stream().noneMatch(old::isAmong));
    return before.with(stored.with(Stream.concat(kept, further.stream()).toList()));
  }

  private boolean lacksOnlyAbsentReplicas() {
    return !described.unread().isEmpty()
        && described.unread().keySet().stream().noneMatch(described.isr()::contains);
  }
}
