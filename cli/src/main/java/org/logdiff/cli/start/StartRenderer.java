package org.logdiff.cli.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.command.start.Recovery;
import org.logdiff.analysis.command.start.StartReport;
import org.logdiff.analysis.diagnosis.assess.Consequence;
import org.logdiff.analysis.diagnosis.assess.FaultyPart;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.check.account.Balance;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.Location;
import org.logdiff.analysis.diagnosis.check.start.LoadedLog;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.MetadataCopy;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Severity;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.Causes;
import org.logdiff.cli.output.text.EffectLines;
import org.logdiff.cli.output.text.FindingSection;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.NotExaminedLines;
import org.logdiff.cli.output.text.NotExaminedSection;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.cli.output.text.PlanSection;
import org.logdiff.cli.output.text.QuorumLines;
import org.logdiff.cli.output.text.RescueLines;
import org.logdiff.cli.output.text.Summary;
import org.logdiff.cli.output.text.Summary.Paragraph;
import org.logdiff.cli.output.text.SummaryText;
import org.logdiff.format.TopicPartition;

/** A replayed start for people: the answer, what goes wrong, then what else the broker changes. */
public final class StartRenderer {
  private static final String METADATA = "__cluster_metadata-0";
  private static final int IN_FULL = 5;
  private static final int NOT_EXAMINED_LINES = 14;
  private static final int LISTED = 30;
  private static final long NOTICED_MS = 1000;

  private final Paint paint;
  private final Printable printable;
  private final TextLength detail;

  public StartRenderer(Paint paint, Printable printable, TextLength detail) {
    this.paint = paint;
    this.printable = printable;
    this.detail = detail;
  }

  public void render(Result<StartReport> result, Appendable out) throws IOException {
    StartReport report = result.report();
    Page page = new Page(out, paint, printable);
    SummaryText screen = new SummaryText(page, detail);
    NotExaminedLines gaps =
        NotExaminedLines.ofStart(
            report.notExamined().stream()
                .filter(note -> !note.has(NotExamined.Cause.MARKER_MAY_BE_SKIPPED))
                .toList());
    if (detail != TextLength.VERBOSE && isAllSafe(result, gaps)) {
      Summary summary = allSafe(report, gaps);
      screen.head(summary);
      warnOfSkippedMarkers(report, page);
      new PlanSection(page).render(result.plan(), detail);
      screen.foot(summary, NOT_EXAMINED_LINES);
      return;
    }
    List<PlacedFinding> all = new ArrayList<>();
    Style style = Style.GOOD;
    for (StartReport.StartedBroker broker : report.brokers()) {
      List<PlacedFinding> own = new ArrayList<>(PlacedFinding.of(null, broker.findings(), null));
      own.addAll(placed(broker.replicaErrors()));
      all.addAll(own);
      Summary summary = summary(broker, new Causes(own), report, gaps);
      style = summary.style() == Style.GOOD ? style : summary.style();
      if (detail != TextLength.QUIET) {
        page.blank();
      }
      screen.head(summary);
    }
    // Among brokers alone, the latest copy matters only if one must be restored.
    boolean matters = QuorumLines.hasVoter(report.quorum()) || hasFindingInMetadataLog(result);
    Optional<String> quorum = QuorumLines.inSentences(report.quorum()).filter(any -> matters);
    if (quorum.isPresent() && (detail == TextLength.SUMMARY || detail == TextLength.PLAN)) {
      if (!all.isEmpty()) {
        page.blank();
      }
      page.paragraph(2, quorum.get());
    }
    if (!report.otherErrors().isEmpty() && detail != TextLength.QUIET) {
      page.blank();
      page.offer(2, onOtherBrokers(placed(report.otherErrors())), Command.comparison());
    }
    warnOfSkippedMarkers(report, page);
    Plan plan = result.plan();
    new PlanSection(page).render(plan, detail);
    if (detail == TextLength.VERBOSE) {
      proof(report, page);
      screen.failures(report.failures());
    } else {
      screen.foot(
          new Summary(style, "", List.of(), List.of(), new Causes(all), report.failures(), gaps),
          NOT_EXAMINED_LINES);
    }
  }

  private void warnOfSkippedMarkers(StartReport report, Page page) throws IOException {
    List<String> partitions =
        report.notExamined().stream()
            .filter(note -> note.has(NotExamined.Cause.MARKER_MAY_BE_SKIPPED))
            .map(NotExamined::what)
            .distinct()
            .sorted()
            .toList();
    if (!partitions.isEmpty() && detail != TextLength.QUIET) {
      page.blank();
      page.heading(
          2,
          Style.WARNING,
          "With Kafka 4.3 or 4.4, stop the transactional producers of "
              + Phrases.partitions(partitions)
              + " before the start. A transaction is open there without a leader, so its marker may have been skipped (KAFKA-20734), and the producer's next marker would decide its outcome. Keep them stopped until logdiff txns shows no skipped marker after the start.");
    }
  }

  private static boolean hasFindingInMetadataLog(Result<StartReport> result) {
    return result.partitions().stream().anyMatch(each -> each.assessment().isMetadataLog());
  }

  private static boolean isAllSafe(Result<StartReport> result, NotExaminedLines gaps) {
    StartReport report = result.report();
    return report.answer() == StartReport.Answer.SAFE
        && gaps.open().isEmpty()
        && report.otherErrors().isEmpty()
        && !report.brokers().isEmpty()
        && !hasFindingInMetadataLog(result)
        && QuorumLines.isUneventful(report.quorum())
        && !NotExaminedLines.countKnown(report.notExamined())
        && report.brokers().stream()
            .allMatch(broker ->
                !broker.mustNotStart()
                    && broker.replicaErrors().isEmpty()
                    && broker.findings().stream()
                        .allMatch(finding -> finding.severity() == Severity.INFO));
  }

  /** One paragraph for all brokers, of which each sentence fits a line. */
  private Summary allSafe(StartReport report, NotExaminedLines gaps) {
    List<StartReport.StartedBroker> brokers = report.brokers();

    Recovery longest =
        brokers.stream()
            .map(broker -> Recovery.of(broker.logs()))
            .max(Comparator.comparingLong(Recovery::estimatedMs))
            .orElseThrow();
    boolean isUnclean =
        brokers.stream()
            .anyMatch(broker -> shutdown(broker, report).equals(Optional.of("unclean")));
    List<String> sentences = new ArrayList<>(List.of(agreement(report)));

    sentences.add("Nothing was started." + (isUnclean ? " There was an unclean shutdown." : ""));
    if (longest.estimatedMs() >= NOTICED_MS) {
      sentences.add(
          "Recovery can take "
              + Figures.duration(longest.estimatedMs() / 1000 * 1000)
              + "; allow for it in startup probes.");
    }
    return new Summary(
        Style.GOOD,
        Words.some(brokers.stream().map(StartReport.StartedBroker::name).toList(), FindingGroup.FEW)
            + ": "
            + green(report, brokers)
            + ".",
        sentences,
        Stream.concat(
                Stream.concat(intended(brokers, false).stream(), unverified(brokers).stream()),
                QuorumLines.latestAmongVoters(report.quorum()).stream())
            .map(Paragraph::new)
            .toList(),
        new Causes(
            brokers.stream()
                .flatMap(broker -> PlacedFinding.of(null, broker.findings(), null).stream())
                .toList()),
        List.of(),
        gaps);
  }

  /**
   * Empty for a controller, which leaves no clean shutdown marker, and for a broker that may run.
   */
  private static Optional<String> shutdown(StartReport.StartedBroker broker, StartReport report) {
    boolean mayRun =
        broker.findings().stream()
                .anyMatch(each -> each.isDoubted(CopyDoubt.Reason.BROKER_MAY_HAVE_RUN))
            || isRunning(broker, report);
    if (mayRun || broker.logs().stream().allMatch(log -> log.directory().endsWith(METADATA))) {
      return Optional.empty();
    }
    return broker.logDirs().stream().allMatch(StartReport.StartedLogDir::wasCleanShutdown)
        ? Optional.of("clean")
        : Optional.of("unclean").filter(any -> broker.hasCrashed());
  }

  private static List<PlacedFinding> placed(List<StartReport.ReplicaError> errors) {
    return errors.stream()
        .map(error -> new PlacedFinding(error.partition(), error.withoutPartition(), null))
        .toList();
  }

  private static String onOtherBrokers(List<PlacedFinding> errors) {
    List<String> brokers = PlacedFinding.replicas(errors);
    return "The other brokers have "
        + Figures.count(PlacedFinding.count(errors), "error")
        + " in "
        + Phrases.partitions(PlacedFinding.partitions(errors))
        + (brokers.isEmpty() ? "" : ", on " + Words.some(brokers, FindingGroup.FEW))
        + ". They may affect consumers now. To find out, run:";
  }

  private Summary summary(
      StartReport.StartedBroker broker, Causes causes, StartReport report, NotExaminedLines gaps) {
    boolean isOpen =
        broker.mayLoseRecords() || !report.failures().isEmpty() || !gaps.open().isEmpty();
    String tally = broker.findings().isEmpty() ? "" : ", with " + Phrases.tally(broker.findings());
    Style style = Style.BAD;
    String verdict;
    if (broker.mustNotStart()) {
      verdict =
          (broker.mustNotStartIfDown() ? "DO NOT START if the brokers are down." : "DO NOT START.")
              + causes.consequence();
    } else if (!broker.replicaErrors().isEmpty() && isOnlyDamaged(broker, isOpen)) {
      verdict =
          "DAMAGED in "
              + Phrases.partitions(PlacedFinding.partitions(placed(broker.replicaErrors())))
              + (isOpen
                  ? ". It is not known whether the start does harm."
                  : ". The start itself does no harm.")
              + causes.consequence();
    } else if (!broker.replicaErrors().isEmpty()) {
      verdict =
          "NOT SAFE TO START as it is: it has errors in "
              + Phrases.partitions(PlacedFinding.partitions(placed(broker.replicaErrors())))
              + "."
              + causes.consequence();
    } else {
      long others =
          FurtherKeys.count(
              report.otherErrors().stream().map(StartReport.ReplicaError::finding).toList());
      style = isOpen || others > 0 ? Style.WARNING : Style.GOOD;
      verdict =
          (isOpen
                  ? "undetermined"
                  : NotExaminedLines.countKnown(report.notExamined())
                      ? "no new errors"
                      : green(report, List.of(broker)))
              + tally
              + (others == 0
                  ? ""
                  : ", but the other brokers have " + Figures.count(others, "error"))
              + "."
              + (isRunning(broker, report) ? " These are the files of a running broker." : "")
              + (broker.uncheckedElections().isEmpty()
                  ? ""
                  : " Do not start it yet, because an election may cost records.")
              + (isOpen ? causes.consequence() : "");
    }
    List<Paragraph> paragraphs = new ArrayList<>(causes.paragraphs(true, false));
    List<String> preferred =
        PlacedFinding.partitions(
            placed(
                broker.replicaErrors().stream()
                    .filter(StartReport.ReplicaError::isOfPreferredLeader)
                    .toList()));
    if (!preferred.isEmpty()) {
      paragraphs.add(
          new Paragraph(
              broker.name()
                  + " is the preferred leader of "
                  + Phrases.partitions(preferred)
                  + ", so it can take over soon after it starts."));
    }
    if (!broker.mustNotStart()) {
      intended(List.of(broker), NotExaminedLines.countKnown(report.notExamined()))
          .map(Paragraph::new)
          .ifPresent(paragraphs::add);
    }
    if (style != Style.BAD && !isOpen) {
      unverified(List.of(broker)).map(Paragraph::new).ifPresent(paragraphs::add);
    }
    return new Summary(
        style,
        broker.name() + ": " + verdict,
        startup(broker, report),
        paragraphs,
        causes,
        report.failures(),
        gaps);
  }

  /** The first thing that the start changes or drops on purpose, and how many more there are. */
  private Optional<String> intended(
      List<StartReport.StartedBroker> brokers, boolean hidesFindings) {
    List<String> all = new ArrayList<>();
    for (StartReport.StartedBroker broker : brokers) {
      Set<Path> served =
          broker.logs().stream()
              .filter(log -> log.use() == LoadedLog.Use.SERVED)
              .map(LoadedLog::directory)
              .collect(Collectors.toSet());
      Set<Path> named = new HashSet<>();
      for (Balance log : broker.balances()) {
        for (Entry dropout : log.dropouts()) {
          named.add(dropout.directory());
          if (dropout.isIntended() && isCausedByStart(dropout)) {
            all.add(inShort(log.partition(), dropout, served.contains(dropout.directory())));
          }
        }
      }
      changes(broker.logs().stream().filter(log -> !named.contains(log.directory())).toList())
          .forEach(change -> all.add("The start would change " + change));
      if (broker.findings().isEmpty() && !broker.absent().isEmpty()) {
        // A finding that --known hides can say that no other replica has the records.
        all.add(
            "The start creates "
                + Phrases.partitions(broker.absent().stream().map(Object::toString).toList())
                + (hidesFindings ? " empty" : " empty, to be fetched from the leader"));
      }
    }
    return all.stream()
        .findFirst()
        .map(first ->
            first
                + (all.size() == 1 ? "" : ", and " + (all.size() - 1) + " more")
                + ": "
                + detail.seeProof()
                + ".");
  }

  /** Whether the start itself erases the offsets or sets them aside. */
  private static boolean isCausedByStart(Entry dropout) {
    return dropout.location() == Location.LIVE_SEGMENTS
        || dropout.location() == Location.DELETED_SEGMENTS
        || dropout.location() == Location.DELETE_DIRECTORY;
  }

  /** A lost segment of a compacted log looks like compaction, unless another replica is given. */
  private static Optional<String> unverified(List<StartReport.StartedBroker> brokers) {
    long logs =
        brokers.stream()
            .flatMap(broker -> broker.balances().stream())
            .filter(log -> !log.unverifiedGaps().isEmpty())
            .count();
    return logs == 0
        ? Optional.empty()
        : Optional.of(
            "Gaps in %s look like compaction; only other replicas (--beside) can tell."
                .formatted(Figures.count(logs, "log")));
  }

  /** It says what was established. No simulation can promise that a start is safe. */
  private static String green(StartReport report, List<StartReport.StartedBroker> brokers) {
    int logs = brokers.stream().mapToInt(broker -> broker.logs().size()).sum();
    return report.areRecordsRead()
        ? "no fault was found in " + Figures.count(logs, "log")
        : "would start; its records were not read (--quick)";
  }

  /** The witnesses against which the logs were held. */
  private static String agreement(StartReport report) {
    List<String> witnesses = new ArrayList<>(List.of("each other"));
    if (report.areReplicasCompared()) {
      witnesses.add("the other given replicas");
    }
    if (!report.quorum().isEmpty()) {
      witnesses.add("the metadata log");
    }
    return "The files agree with " + Words.and(witnesses) + ".";
  }

  /**
   * Damage that makes reads fail is there whether the broker runs or not.
   *
   * @param isOpen whether part of the start is undetermined; a damaged batch may then cost records,
   *     but an open transaction cannot
   */
  private static boolean isOnlyDamaged(StartReport.StartedBroker broker, boolean isOpen) {
    return broker.replicaErrors().stream()
        .allMatch(error ->
            !error.isOfPreferredLeader()
                && ((!isOpen && KindTable.faultyPartOf(error.finding()) == FaultyPart.BATCHES)
                    || (!isOpen
                        && error.finding().kind() == FindingKind.SEGMENT_LOST_ON_ALL_REPLICAS)
                    || KindTable.of(error.finding()).consequence()
                        == Consequence.CONSUMERS_ARE_BLOCKED
                    || error.finding().kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS));
  }

  private static String inShort(TopicPartition partition, Entry intended, boolean isOfServedLog) {
    String records = offsets(intended) + " of " + partition;
    if (intended.location() == Location.DELETE_DIRECTORY) {
      return "The start erases " + partition + " (marked for deletion)";
    }
    if (intended.location() == Location.DELETED_SEGMENTS) {
      return "The start erases expired " + records;
    }
    return isOfServedLog
        ? "Retention could delete " + records
        : "The start sets " + partition + " aside (no longer assigned)";
  }

  private static String offsets(Entry dropout) {
    OffsetRange offsets = dropout.offsets();
    return offsets.count() == 1
        ? "offset " + offsets.first()
        : "offsets " + offsets.first() + " to " + offsets.last();
  }

  private static String line(Entry dropout) {
    return offsets(dropout) + " of " + dropout.directory().getFileName() + ": " + dropout.why();
  }

  private List<String> startup(StartReport.StartedBroker broker, StartReport report) {
    if (!broker.processStarts()) {
      return List.of("Only simulated; nothing was started. The broker would exit with an error.");
    }
    List<String> sentences = new ArrayList<>();
    sentences.add("Only simulated; nothing was started.");
    shutdown(broker, report)
        .ifPresent(kind -> sentences.add("Its last shutdown was " + kind + "."));
    if (!broker.mustNotStart()) {
      sentences.add("It would load " + Figures.count(broker.logs().size(), "log") + ".");
    }
    recovery(Recovery.of(broker.logs())).ifPresent(sentences::add);
    return sentences;
  }

  private void proof(StartReport report, Page page) throws IOException {
    FindingSection findings =
        new FindingSection(page, new KeyLine(printable, KeyDisclosure.of(false)));
    for (StartReport.StartedBroker broker : report.brokers()) {
      list(
          "Log dirs of " + broker.name(),
          broker.logDirs().stream()
              .map(logDir ->
                  logDir.path()
                      + (logDir.wasCleanShutdown()
                          ? ": clean shutdown"
                          : (broker.hasCrashed()
                                  ? ": unclean shutdown"
                                  : ": no clean shutdown marker")
                              + ", so its logs are recovered")
                      + (logDir.goesOffline() ? "; it goes offline" : ""))
              .toList(),
          page);
      findings(broker.findings(), findings, page);
      errors("Errors in its replicas", broker.replicaErrors(), page);
      List<String> changes = changes(broker.logs());
      list("What the start changes", changes, changes.size(), page);
      for (boolean isIntended : List.of(false, true)) {
        list(
            "Records that are not served after the start" + (isIntended ? ", as intended" : ""),
            broker.balances().stream()
                .flatMap(log -> log.dropouts().stream())
                .filter(dropout -> dropout.isIntended() == isIntended)
                .map(StartRenderer::line)
                .toList(),
            page);
      }
      list(
          "Gaps that look like compaction, and would look the same if a segment were lost",
          broker.balances().stream()
              .filter(log -> !log.unverifiedGaps().isEmpty())
              .map(log -> RescueLines.offsets(log.unverifiedGaps()) + " of " + log.partition())
              .toList(),
          page);
      list(
          "Assigned partitions without a directory, which the broker creates empty",
          broker.absent().stream().map(Object::toString).toList(),
          page);
    }
    errors("Errors on the other brokers", report.otherErrors(), page);
    quorum(report.quorum(), page);
    new NotExaminedSection(page).render(report.notExamined());
  }

  private Optional<String> recovery(Recovery recovery) {
    if (recovery.largest().stream().allMatch(log -> log.directory().endsWith(METADATA))
        && recovery.estimatedMs() < NOTICED_MS) {
      return Optional.empty(); // the metadata log is recovered at every start
    }
    String amount =
        "Recovery reads %s in %s of %s"
            .formatted(
                Figures.bytes(recovery.bytes()),
                Figures.count(recovery.segments(), "segment"),
                Figures.count(recovery.partitions(), "partition"));
    if (recovery.estimatedMs() < NOTICED_MS) {
      return detail == TextLength.VERBOSE ? Optional.of(amount + ".") : Optional.empty();
    }
    return Optional.of(
        "%s; the largest: %s. With one recovery thread for each log dir, that takes about %s from the page cache, and %s from disks that deliver %d MB a second. Startup probes must allow for it."
            .formatted(
                amount,
                Words.and(
                    recovery.largest().stream()
                        .map(log ->
                            log.directory().getFileName() + " (" + Figures.bytes(log.bytes()) + ")")
                        .toList()),
                Figures.duration(Math.max(1, recovery.cachedMs() / 1000) * 1000),
                Figures.duration(recovery.estimatedMs() / 1000 * 1000),
                Recovery.DISK_BYTES_PER_SECOND / 1_000_000));
  }

  /** A failed disk gives the same finding for every partition. */
  private static void findings(List<Finding> findings, FindingSection section, Page page)
      throws IOException {
    Map<FindingKind, Integer> seen = new HashMap<>();
    List<String> alike = new ArrayList<>();
    for (Finding finding : findings) {
      if (seen.merge(finding.kind(), 1, Integer::sum) <= IN_FULL) {
        section.render(finding);
      } else {
        alike.add(finding.kind().id() + ": " + FindingCertainty.summaryOf(finding));
      }
    }
    list("More findings like those above", alike, page);
  }

  private static void errors(String title, List<StartReport.ReplicaError> errors, Page page)
      throws IOException {
    list(title, errors.stream().map(StartRenderer::line).toList(), page);
    if (!errors.isEmpty()) {
      page.offer(2, "For the proof, run:", Command.comparison().and("--verbose"));
    }
  }

  private static String line(StartReport.ReplicaError error) {
    Finding finding = error.finding();
    return "%s (%s%s).%s%s"
        .formatted(
            FindingCertainty.summaryOf(finding),
            finding.kind().id(),
            finding.replica() == null ? "" : " on " + finding.replica(),
            finding.effects().stream()
                .filter(effect ->
                    effect.replica() != null && effect.replica().equals(finding.replica()))
                .findFirst()
                .map(effect -> " " + EffectLines.of(finding, effect) + ".")
                .orElse(""),
            error.isOfPreferredLeader()
                ? " " + finding.replica() + " is the preferred leader."
                : "");
  }

  private static void quorum(List<MetadataCopy> copies, Page page) throws IOException {
    if (copies.size() > 1) {
      list("The metadata logs", copies.stream().map(QuorumLines::line).toList(), page);
    }
  }

  private static void list(String title, List<String> lines, Page page) throws IOException {
    list(title, lines, LISTED, page);
  }

  private static void list(String title, List<String> lines, int most, Page page)
      throws IOException {
    if (!lines.isEmpty()) {
      page.blank();
      page.heading(0, Style.STRONG, title);
    }
    for (String line : lines.subList(0, Math.min(lines.size(), most))) {
      page.item(2, "- ", line);
    }
    if (lines.size() > most) {
      page.item(2, "- ", "and " + (lines.size() - most) + " more: --json lists each");
    }
  }

  /** A line for each log that is changed. */
  private static List<String> changes(List<LoadedLog> logs) {
    return logs.stream()
        .filter(log -> !changesOf(log).isEmpty())
        .map(log -> log.directory().getFileName() + ": " + String.join("; ", changesOf(log)))
        .toList();
  }

  private static List<String> changesOf(LoadedLog log) {
    List<String> changes = new ArrayList<>();
    if (log.use() == LoadedLog.Use.RENAMED_TO_STRAY || log.use() == LoadedLog.Use.DELETED) {
      changes.add(Phrases.name(log.use()).replace('_', ' '));
    }
    if (log.segments().stream().anyMatch(segment -> segment.fate() != LoadedLog.Fate.KEPT)) {
      changes.add("truncated at offset " + log.logEndOffset());
    }
    long expired = expiredSegments(log);
    if (expired > 0) {
      changes.add(
          (log.retentionAssumes() == null
                  ? "retention deletes "
                  : "if " + log.retentionAssumes() + ", retention would delete ")
              + expired
              + " of "
              + Figures.count(log.segments().size(), "segment")
              + " at once");
    }
    return changes;
  }

  private static long expiredSegments(LoadedLog log) {
    return log.use() == LoadedLog.Use.SERVED
        ? log.segments().stream().filter(LoadedLog.LoadedSegment::isExpired).count()
        : 0;
  }

  private static boolean isRunning(StartReport.StartedBroker broker, StartReport report) {
    return report.notExamined().stream()
        .anyMatch(note ->
            note.has(NotExamined.Cause.BROKER_RUNS) && broker.name().equals(note.replica()));
  }
}
