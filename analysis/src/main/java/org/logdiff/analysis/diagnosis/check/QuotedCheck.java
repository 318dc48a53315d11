package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.evidence.replica.ReplicaSummaries;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.evidence.replica.slim.Stored;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;

/**
 * The check that {@code collect} has run on the broker, as a slim copy carries it. Its paths and
 * positions are those of the originals.
 *
 * @param logDirs the findings by log dir
 * @param partitions by partition directory
 */
public record QuotedCheck(
    Map<String, List<Finding>> logDirs,
    Map<String, CheckedPartition> partitions,
    List<NotExamined> notes) {
  public static QuotedCheck of(CheckReport report) {
    QuotedCheck quoted = new QuotedCheck(new TreeMap<>(), new TreeMap<>(), report.notExamined());
    report
        .logDirs()
        .forEach(logDir -> quoted.logDirs.put(logDir.path().toString(), logDir.findings()));
    report.partitions().stream()
        .filter(partition -> partition.replica() != null)
        .forEach(partition ->
            quoted.partitions.put(partition.replica().directory().toString(), partition));
    return quoted;
  }

  public static QuotedCheck in(SlimCopy copy) throws IOException {
    return copy.quoted(
        SlimCopy.CHECK,
        Stored.Check.class,
        CheckMapping::restored,
        QuotedCheck.class,
        Path.of(copy.manifest().logDir()));
  }

  public List<Finding> ofLogDir(SlimCopy copy, String name) {
    return named(logDirs.getOrDefault(copy.manifest().logDir(), List.of()), name);
  }

  CheckedPartition ofTarget(SlimCopy copy, CheckTarget target) throws IOException {
    String directory = copy.originalOf(target.source().directory()).toString();
    CheckedPartition there = partitions.get(directory);
    if (there == null) {
      throw new IOException(
          "it was not checked when the slim copy was made; run logdiff check on the broker");
    }
    String name = target.source().name();

    return new CheckedPartition(
        there.partition(),
        there.topicId(),
        ReplicaSummaries.renamed(there.replica(), name, there.replica().directory()),
        named(EarlierCommits.addedTo(there.findings(), copy, directory), name).stream()
            .filter(target::isAsked)
            .toList(),
        there.findingsNotListed(),
        there.notExamined().stream().map(QuotedCheck::withCause).toList(),
        Placement.UNKNOWN);
  }

  /** Slim copies that logdiff 0.2.0 or earlier has made store no cause, and have these words. */
  private static NotExamined withCause(NotExamined note) {
    return note.leavesVerdictOpen() && note.what().matches("offsets \\d+ to \\d+|\\d{20}\\.log")
        ? note.withCause(NotExamined.Cause.ABSENT_OFFSETS)
        : note;
  }

  private static List<Finding> named(List<Finding> findings, String name) {
    return findings.stream().map(finding -> finding.withReplica(name)).toList();
  }
}
