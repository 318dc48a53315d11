package org.logdiff.cli.usage;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.logdiff.analysis.command.usage.DirectoryUsage;
import org.logdiff.analysis.command.usage.DirectoryUsage.Expiry;
import org.logdiff.analysis.command.usage.DirectoryUsage.Weight;
import org.logdiff.analysis.command.usage.UsageReport;
import org.logdiff.analysis.command.usage.UsageReport.Reason;
import org.logdiff.analysis.command.usage.UsageReport.Topic;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NamedText;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.KeyLine;

/** A broker's usage in sentences, the same in the terminal and on the page. */
public final class UsageWords {
  private final UsageReport report;
  private final KeyLine keys;

  public UsageWords(UsageReport report, Printable printable, KeyDisclosure disclosure) {
    this.report = report;
    keys = new KeyLine(printable, disclosure);
  }

  public String headline() {
    long excess = report.sum(DirectoryUsage::excessBytes);
    boolean isKnown = report.topics().stream().allMatch(Topic::isExcessKnown);
    String held =
        report.broker().name()
            + " holds "
            + Figures.bytes(report.bytes())
            + " in "
            + Figures.count(
                report.sum(directory -> directory.partition().isPresent() ? 1 : 0), "partition")
            + ".";
    String end = report.assumed().isEmpty() ? "." : ", by assumed settings.";
    if (excess == 0) {
      return held + (isKnown ? " None is expired or superseded" : " None is expired") + end;
    }
    return held + (isKnown ? " " : " At least ") + Figures.bytes(excess) + " could go" + end;
  }

  /** As of when all is said. */
  public String time() {
    String at = Times.readable(report.atMs());
    long due = report.sum(directory -> directory.expiry().map(Expiry::dueByNowBytes).orElse(0L));
    return switch (report.clock()) {
      case RUNNING -> "As of " + at + "; the broker is running.";
      case GIVEN -> "As of " + at + ".";
      case LAST_RUN ->
          "As of "
              + at
              + ", when it last ran."
              + (due == 0 ? "" : " Started now, it would delete " + Figures.bytes(due) + ".");
    };
  }

  public static String name(Topic topic) {
    return topic.directories().size() == 1 || topic.name() == null
        ? topic.directories().get(0).name()
        : topic.name() + " (" + topic.directories().size() + ")";
  }

  public static String excess(long bytes, boolean isKnown) {
    return bytes == 0 ? (isKnown ? "-" : "?") : Figures.bytes(bytes) + (isKnown ? "" : "+");
  }

  public static String label(Topic topic) {
    return topic.reasons().stream()
        .findFirst()
        .map(reason -> reason.obstacle().kind().label())
        .orElseGet(() -> label(topic.directories().get(0)));
  }

  public static String label(DirectoryUsage directory) {
    return directory.obstacles().stream()
        .findFirst()
        .map(obstacle -> obstacle.kind().label())
        .orElse(
            directory.expiry().filter(expiry -> expiry.nextMs().isPresent()).isPresent()
                ? "within retention"
                : "");
  }

  /** Where it is, and how much it keeps. */
  public static String subject(Reason reason) {
    return reason.largest().name()
        + (reason.directories() == 1 ? "" : " and " + (reason.directories() - 1) + " more")
        + (reason.bytes() == 0 ? "" : " (" + Figures.bytes(reason.bytes()) + ")");
  }

  public static String text(Reason reason) {
    return reason.obstacle().why() + " " + reason.obstacle().outlook();
  }

  /** When retention and the cleaner next come to a directory; empty if nothing is to be said. */
  public static String outlook(DirectoryUsage directory) {
    List<String> parts = new ArrayList<>();
    directory
        .expiry()
        .filter(expiry -> expiry.nextMs().isPresent())
        .ifPresent(expiry ->
            parts.add(
                Figures.bytes(expiry.nextBytes())
                    + " goes at "
                    + Times.readable(expiry.nextMs().getAsLong())
                    + "."));
    directory
        .compaction()
        .filter(state -> state.nextPassMs().isPresent())
        .ifPresent(state ->
            parts.add(
                "Compaction is due at " + Times.readable(state.nextPassMs().getAsLong()) + "."));
    return String.join(" ", parts);
  }

  /** What the records show, for each partition that was read; the largest first. */
  public List<String> records() {
    List<String> lines = new ArrayList<>();
    for (DirectoryUsage directory : report.directories()) {
      directory
          .compaction()
          .flatMap(DirectoryUsage.Compaction::records)
          .filter(read -> read.superseded() > 0)
          .ifPresent(read ->
              lines.add(
                  String.format(
                      Locale.ROOT,
                      "%s: %s%s of %s are superseded (%s).%s",
                      directory.name(),
                      read.isLowerBound() ? "at least " : "",
                      Figures.number(read.superseded()),
                      Figures.count(read.count(), "record"),
                      Figures.bytes(read.supersededBytes()),
                      read.heaviest().isEmpty()
                          ? ""
                          : read.heaviest().stream()
                              .limit(3)
                              .map(this::weight)
                              .collect(Collectors.joining("; ", " The most: ", ".")))));
    }
    return lines;
  }

  private String weight(Weight weight) {
    String name =
        weight
            .owner()
            .map(role ->
                keys.of(
                    NamedText.of(
                        role == NamedText.Role.GROUP ? "group " : "transactional id ",
                        new NamedText.Name(
                            role, new String(weight.name().toArray(), StandardCharsets.UTF_8)))))
            .orElseGet(() -> "key " + keys.brief(weight.name()));
    return name + ", " + Math.round(100 * weight.share()) + " %";
  }

  /** What happens to the bytes whose compaction needs further writes, if none come. */
  private String ifIdle() {
    List<OptionalLong> emptyMs =
        report.directories().stream()
            .filter(directory ->
                directory.obstacles().stream()
                    .map(Obstacle::kind)
                    .anyMatch(kind ->
                        kind == Obstacle.Kind.ACTIVE_SEGMENT || kind == Obstacle.Kind.DIRTY_RATIO))
            .map(directory -> directory.expiry().map(Expiry::emptyMs).orElse(OptionalLong.empty()))
            .toList();
    if (emptyMs.isEmpty()) {
      return "";
    }
    return emptyMs.contains(OptionalLong.empty())
        ? ", provided that producers keep writing. An idle partition rolls no segment, and can keep its deleted values for ever"
        : ". If nothing more is written, retention deletes all records of the partitions that wait for compaction by "
            + Times.readable(
                emptyMs.stream().mapToLong(OptionalLong::getAsLong).max().orElseThrow());
  }

  /** Why the plan has no step; empty if it has one. */
  public Optional<String> whyNoStep() {
    if (!report.plan().steps().isEmpty() || report.topics().isEmpty()) {
      return Optional.empty();
    }
    long due = report.sum(directory -> directory.expiry().map(Expiry::dueBytes).orElse(0L));
    String why;
    String unread = "";
    if (report.reasons().stream().anyMatch(reason -> !reason.obstacle().kind().isOrdinary())) {
      why = "no change is known to free these bytes without deleting records that may be needed";
    } else if (report.sum(DirectoryUsage::excessBytes) > 0) {
      why =
          "the broker frees "
              + Figures.bytes(report.sum(DirectoryUsage::excessBytes))
              + " without help"
              + (due > 0 ? ", " + Figures.bytes(due) + " of that at its next retention check" : "")
              + ifIdle();
    } else if (report.topics().stream().allMatch(Topic::isExcessKnown)) {
      why = "the topics' settings keep all of these records";
    } else {
      why = "nothing has expired, and the cleaner waits only as the settings tell it to";
      unread =
          " The records of compacted topics were not "
              + (report.isDeep() ? "all read" : "read")
              + ", so it is unknown what compaction could free"
              + (report.isDeep() ? "." : ": add --deep.");
    }
    return Optional.of(
        "There is no step, because "
            + (report.assumed().isEmpty() ? "" : "under the assumed settings ")
            + why
            + "."
            + unread
            + (waitsForWrites()
                ? " If deleted values must leave the disk, max.compaction.lag.ms limits their stay."
                : "")
            + " For more room, enlarge the volume, move replicas to other disks or brokers, or lower the retention of a topic whose older records nobody needs.");
  }

  private boolean waitsForWrites() {
    return report.directories().stream()
        .flatMap(each -> each.compaction().stream())
        .anyMatch(state -> state.uncompactedBytes() > 0 && state.nextPassMs().isEmpty());
  }

  /** As in "d0 holds 3 MiB (1 MiB could go): orders-0, ..."; empty if there is one log dir. */
  public List<String> logDirs(int mostPartitions) {
    if (report.logDirs().size() < 2) {
      return List.of();
    }
    boolean isSelection = report.topics().stream().allMatch(topic -> topic.name() != null);
    List<String> lines = new ArrayList<>();
    for (UsageReport.LogDirUsage logDir : report.byLogDir()) {
      if (logDir.directories().isEmpty()) {
        continue;
      }
      List<String> partitions =
          logDir.directories().stream()
              .filter(each -> each.partition().isPresent())
              .map(each -> each.name() + " (" + Figures.bytes(each.bytes()) + ")")
              .toList();
      lines.add(
          logDir.path()
              + " holds "
              + Figures.bytes(logDir.bytes())
              + (isSelection ? " in the selected partitions" : "")
              + (logDir.excessBytes() == 0
                  ? ""
                  : ", of which " + Figures.bytes(logDir.excessBytes()) + " could go")
              + (partitions.isEmpty() || mostPartitions == 0
                  ? ""
                  : ": " + Words.some(partitions, Math.min(mostPartitions, partitions.size())))
              + ".");
    }
    return lines;
  }

  /** With its log dir, if the broker has several. */
  public String name(DirectoryUsage directory) {
    return directory.name() + (report.logDirs().size() < 2 ? "" : " in " + directory.logDir());
  }

  /** What the reader must know to trust the figures. */
  public List<String> caveats() {
    List<String> lines = new ArrayList<>();
    if (!report.isDeep() && !report.topics().stream().allMatch(Topic::isExcessKnown)) {
      lines.add("COULD GO is unknown (?) for compacted topics: --deep reads their records.");
    }
    List<String> unknown =
        report.directories().stream()
            .flatMap(each -> each.unknownFiles().stream().map(name -> each.name() + "/" + name))
            .toList();
    if (!unknown.isEmpty()) {
      lines.add("Unknown files, which no step moves: " + Words.some(unknown, 2) + ".");
    }
    long preallocated = report.sum(DirectoryUsage::preallocatedBytes);
    if (preallocated >= Math.min(1 << 20, report.bytes() / 10) && preallocated > 0) {
      lines.add(
          "Not counted: "
              + Figures.bytes(preallocated)
              + " of preallocated, sparse files that only look large.");
    }
    List<ConfigValue> assumed = report.assumed();
    if (!assumed.isEmpty()) {
      lines.add(
          "Assumed: "
              + Words.some(
                  assumed.stream()
                      .map(value -> value.key().kafkaName() + "=" + value.text())
                      .toList(),
                  2)
              + ". Give "
              + (assumed.stream()
                      .anyMatch(
                          value -> value.certainty() == ConfigValue.Certainty.UNLESS_TOPIC_SETS_IT)
                  ? "the topics' settings and "
                  : "")
              + "server.properties with --config.");
    }
    return lines;
  }
}
