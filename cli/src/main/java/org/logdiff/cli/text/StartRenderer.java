package org.logdiff.cli.text;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Words;
import org.logdiff.analysis.start.LoadedLog;
import org.logdiff.analysis.start.Recovery;
import org.logdiff.analysis.start.StartReport;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.key.KeyDisclosure;

/** A replayed start for people: the answer, what goes wrong, then what else the broker changes. */
public final class StartRenderer {
  private static final String METADATA = "__cluster_metadata-0";
  private static final int IN_FULL = 2;
  private static final int LISTED = 30;
  private static final long NOTICED_MS = 1000;

  private final Paint paint;
  private final Printable printable;

  public StartRenderer(Paint paint, Printable printable) {
    this.paint = paint;
    this.printable = printable;
  }

  public void render(StartReport report, Appendable out) throws IOException {
    Page page = new Page(out, paint, printable);
    FindingSection findings =
        new FindingSection(page, new KeyLine(printable, KeyDisclosure.of(false)));
    boolean isOpen =
        !report.failures().isEmpty()
            || report.notExamined().stream().anyMatch(NotExamined::leavesVerdictOpen);
    for (StartReport.StartedBroker broker : report.brokers()) {
      page.blank();
      answer(broker, isOpen, report.otherErrors().size(), page);
      if (broker.processStarts()) {
        recovery(Recovery.of(broker.logs()), page);
      }
      findings(broker.findings(), findings, page);
      errors("Errors in its replicas", broker.replicaErrors(), page);
      changes(broker.logs(), page);
    }
    errors("Errors on the other brokers", report.otherErrors(), page);
    quorum(report.quorum(), page);
    new NotExaminedSection(page).render(report.notExamined());
  }

  private static void answer(
      StartReport.StartedBroker broker, boolean isOpen, int otherErrors, Page page)
      throws IOException {
    String tally = broker.findings().isEmpty() ? "" : ", " + Phrases.tally(broker.findings());
    if (broker.mustNotStart()) {
      page.heading(0, Style.BAD, broker.name() + ": DO NOT START" + tally);
    } else if (!broker.replicaErrors().isEmpty()) {
      List<String> partitions =
          broker.replicaErrors().stream()
              .map(StartReport.ReplicaError::partition)
              .distinct()
              .toList();
      page.heading(
          0,
          Style.BAD,
          broker.name() + ": starts, but has errors in " + Words.some(partitions, IN_FULL) + tally);
    } else {
      page.heading(
          0,
          isOpen || otherErrors > 0 ? Style.WARNING : Style.GOOD,
          broker.name()
              + (isOpen ? ": undetermined" : ": safe to start")
              + tally
              + (otherErrors == 0
                  ? ""
                  : ", but the other brokers have "
                      + Phrases.count(otherErrors, "error", "errors")));
    }
    page.paragraph(
        2,
        broker.processStarts()
            ? "The process starts and loads " + Phrases.count(broker.logs().size(), "log.", "logs.")
            : "The process ends while it starts.");
    for (StartReport.StartedLogDir logDir : broker.logDirs()) {
      page.paragraph(
          2,
          logDir.path()
              + (logDir.wasCleanShutdown()
                  ? ": clean shutdown"
                  : ": no clean shutdown, so logs are recovered")
              + (logDir.goesOffline() ? "; goes offline" : ""));
    }
  }

  private static void recovery(Recovery recovery, Page page) throws IOException {
    if (recovery.largest().stream().allMatch(log -> log.directory().endsWith(METADATA))
        && recovery.estimatedMs() < NOTICED_MS) {
      return; // the metadata log is recovered at every start
    }
    String amount =
        "Recovery reads %s in %s of %s"
            .formatted(
                size(recovery.bytes()),
                Phrases.count(recovery.segments(), "segment", "segments"),
                Phrases.count(recovery.partitions(), "partition", "partitions"));
    if (recovery.estimatedMs() < NOTICED_MS) {
      page.paragraph(2, amount + ".");
      return;
    }
    page.paragraph(
        2,
        "%s; the largest: %s. With one recovery thread for each log dir, that takes about %s from the page cache, and %s from disks that deliver %s a second. Startup probes must allow for it."
            .formatted(
                amount,
                Words.and(
                    recovery.largest().stream()
                        .map(log -> log.directory().getFileName() + " (" + size(log.bytes()) + ")")
                        .toList()),
                Durations.text(Math.max(1, recovery.cachedMs() / 1000) * 1000),
                Durations.text(recovery.estimatedMs() / 1000 * 1000),
                size(Recovery.DISK_BYTES_PER_SECOND)));
  }

  private static String size(long bytes) {
    if (bytes >= 10_000_000_000L) {
      return bytes / 1_000_000_000 + " GB";
    }
    return bytes >= 10_000_000 ? bytes / 1_000_000 + " MB" : bytes + " bytes";
  }

  /** A failed disk gives the same finding for every partition. */
  private static void findings(List<Finding> findings, FindingSection section, Page page)
      throws IOException {
    Map<List<?>, Integer> seen = new HashMap<>();
    List<String> alike = new ArrayList<>();
    for (Finding finding : findings) {
      if (seen.merge(List.of(finding.kind(), finding.remedy()), 1, Integer::sum) <= IN_FULL) {
        section.render(finding);
      } else {
        alike.add(finding.kind().id() + ": " + finding.summary());
      }
    }
    list("More findings, with the same steps as above", alike, page);
  }

  private static void errors(String title, List<StartReport.ReplicaError> errors, Page page)
      throws IOException {
    list(title, errors.stream().map(StartRenderer::line).toList(), page);
    if (!errors.isEmpty()) {
      page.paragraph(
          2, "For the proof and what to do, compare the same directories: logdiff DIR...");
    }
  }

  private static String line(StartReport.ReplicaError error) {
    Finding finding = error.finding();
    return "%s (%s%s).%s%s"
        .formatted(
            finding.summary(),
            finding.kind().id(),
            finding.replica() == null ? "" : " on " + finding.replica(),
            finding.effects().stream()
                .filter(
                    effect ->
                        effect.replica() != null && effect.replica().equals(finding.replica()))
                .findFirst()
                .map(effect -> " If " + effect.replica() + " leads: " + effect.statement() + ".")
                .orElse(""),
            error.isOfPreferredLeader()
                ? " " + finding.replica() + " is the preferred leader."
                : "");
  }

  private static void quorum(List<StartReport.MetadataCopy> copies, Page page) throws IOException {
    if (copies.size() > 1) {
      list("The metadata logs", copies.stream().map(StartRenderer::line).toList(), page);
    }
  }

  private static String line(StartReport.MetadataCopy copy) {
    boolean isVoter = Boolean.TRUE.equals(copy.isVoter());
    String fate =
        copy.joining() == StartReport.Joining.UNKNOWN ? "" : "; " + copy.joining().words();
    if (isVoter && copy.joining() != StartReport.Joining.LEADS) {
      fate =
          (copy.canBeElected() == null
                  ? "; whether it can be elected turns on voters that were not given"
                  : copy.canBeElected() ? "; can be elected too" : "; cannot be elected")
              + fate;
    }
    return "%s (node %d%s): epoch %d, log end %d%s%s"
        .formatted(
            copy.name(),
            copy.nodeId(),
            isVoter ? ", a voter" : "",
            copy.lastEpoch(),
            copy.logEndOffset(),
            copy.isLatest() ? ", the latest" : "",
            fate);
  }

  private static void list(String title, List<String> lines, Page page) throws IOException {
    if (!lines.isEmpty()) {
      page.blank();
      page.heading(0, Style.STRONG, title);
    }
    for (String line : lines.subList(0, Math.min(lines.size(), LISTED))) {
      page.item(2, "- ", line);
    }
    if (lines.size() > LISTED) {
      page.item(2, "- ", "and " + (lines.size() - LISTED) + " more: --json has each");
    }
  }

  private static void changes(List<LoadedLog> logs, Page page) throws IOException {
    List<LoadedLog> changed = logs.stream().filter(log -> !changesOf(log).isEmpty()).toList();
    if (!changed.isEmpty()) {
      page.blank();
      page.heading(0, Style.STRONG, "What the start changes");
    }
    for (LoadedLog log : changed) {
      page.item(2, "- ", log.directory().getFileName() + ": " + String.join("; ", changesOf(log)));
    }
  }

  private static List<String> changesOf(LoadedLog log) {
    List<String> changes = new ArrayList<>();
    if (log.use() == LoadedLog.Use.RENAMED_TO_STRAY || log.use() == LoadedLog.Use.DELETED) {
      changes.add(Phrases.name(log.use()).replace('_', ' '));
    }
    if (log.segments().stream().anyMatch(segment -> segment.fate() != LoadedLog.Fate.KEPT)) {
      changes.add("truncated; the log ends at " + log.logEndOffset());
    }
    long expired = log.segments().stream().filter(LoadedLog.LoadedSegment::isExpired).count();
    if (expired > 0 && log.use() == LoadedLog.Use.SERVED) {
      changes.add(
          (log.retentionAssumes() == null
                  ? "retention deletes "
                  : "if " + log.retentionAssumes() + ", retention would delete ")
              + expired
              + " of "
              + Phrases.count(log.segments().size(), "segment", "segments")
              + " at once");
    }
    return changes;
  }
}
