package org.logdiff.analysis.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.PartitionContext;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.Segment;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.KafkaCommands;
import org.logdiff.analysis.report.OverallRemedy;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Rebuild;
import org.logdiff.analysis.report.Trust;
import org.logdiff.analysis.slim.SlimCopies;
import org.logdiff.format.message.InternalTopic;

/** What to do about a finding, in order. The tool itself never changes anything. */
public final class Remedies {
  private static final String KEEP_COPIES =
      "Keep full copies of all replicas as they are before you change anything.";

  private Remedies() {}

  /**
   * Each finding is made by itself, and so is its advice. Takes that back where the findings
   * together leave no replica to rebuild from, or where a copy may not be whole. Offers to delete a
   * key only where they all allow it.
   */
  public static PartitionReport withoutHarm(PartitionReport report) {
    boolean hasSource = !Trust.of(report).right().isEmpty();
    Set<String> deletions =
        InternalTopic.of(report.topic()).isPresent()
            ? Set.of()
            : OverallRemedy.lostDeletions(report).stream()
                .map(Finding::fingerprint)
                .collect(Collectors.toSet());
    List<Finding> findings = new ArrayList<>();
    for (Finding finding : report.findings()) {
      boolean isSafe =
          !Trust.needsHealing(finding) || (hasSource && !finding.mayBeOfIncompleteCopy());
      List<String> remedy = isSafe ? finding.remedy() : undecided(finding);
      if (isSafe && deletions.contains(finding.fingerprint())) {
        remedy =
            Stream.concat(
                    remedy.stream(),
                    Stream.of(
                        "Or write the key's tombstone again, unless the key was written since."))
                .toList();
      }
      findings.add(finding.withRemedy(remedy));
    }
    return report.with(report.evidence(), findings, report.outline());
  }

  private static List<String> undecided(Finding finding) {
    if (!finding.mayBeOfIncompleteCopy()) {
      return List.of(
          KEEP_COPIES,
          "Rebuild no replica yet: none is known to be right. The advice for the whole partition says what would decide.");
    }
    return List.of(
        finding.kind() == FindingKind.DAMAGED_BATCH
            ? finding.remedy().get(0)
            : "If these are copies, compare the names and sizes of the .log files with the originals, and copy what is missing. Do nothing to the brokers before.",
        "If the originals are the same, keep full copies of all replicas, and see: logdiff explain "
            + finding.kind().id());
  }

  /**
   * The command that keeps all cleaners off the topic. delete.retention.ms would not do: it saves
   * nothing that has its delete horizon already.
   */
  static String pauseCompaction(PartitionContext context) {
    return "Pause compaction first: "
        + KafkaCommands.stopTheClock(context.topic())
        + " (undo it when all is healed).";
  }

  static List<String> lostTombstone(PartitionContext context, String replica, boolean survives) {
    return List.of(
        survives ? pauseCompaction(context) : KEEP_COPIES,
        doNotLetLead(context, replica),
        (InternalTopic.of(context.topic()).isPresent()
                ? "Write nothing to this topic by hand: only Kafka's coordinators may. Rebuild "
                : "Rebuild ")
            + fromOneThatIsRight(context, replica));
  }

  static List<String> goneBeforeCatchUp(PartitionContext context, String replica) {
    return List.of(
        pauseCompaction(context),
        "Do not start " + replica + " with this directory: it would diverge when it returns.",
        "Rebuild " + fromOneThatIsRight(context, replica));
  }

  static List<String> atRisk(PartitionContext context, String replica) {
    return List.of(
        pauseCompaction(context),
        "Let "
            + replica
            + " catch up from a leader that still has the record, then compare again.");
  }

  static List<String> lostMarker(PartitionContext context, String replica, boolean survives) {
    return List.of(
        survives ? pauseCompaction(context) : KEEP_COPIES,
        doNotLetLead(context, replica),
        "Rebuild " + fromOneThatIsRight(context, replica));
  }

  static List<String> conflict(PartitionContext context) {
    return List.of(
        "Copy "
            + context.partition()
            + " from all brokers, from a stopped one before it starts: it may truncate its log then.",
        "Find out whether an unclean leader election took place at that leader epoch.",
        "Decide which log is to stay, and write again what is still wanted of the other.");
  }

  /**
   * @param isCleaned whether its cleaner may have removed older values because of these records
   */
  static List<String> committedTail(Replica holder, String offsets, boolean isCleaned) {
    List<String> steps =
        new ArrayList<>(
            List.of(
                "Do not start "
                    + holder.name()
                    + ". Copy this directory before that broker starts: "
                    + SlimCopies.originalOf(holder.directory())
                    + ". Starting it destroys its copy of "
                    + offsets
                    + ".",
                "Read these records in the copy (logdiff inspect), and write again what is still wanted."));
    if (isCleaned) {
      steps.add(
          "When it is back, compare again before it leads: its cleaner may have removed older values because of these records.");
    }
    return steps;
  }

  static List<String> uncommittedTail(Replica holder) {
    return List.of(
        "Producers with acks=1 were told that these records were written. If that matters, copy this directory before that broker starts: "
            + SlimCopies.originalOf(holder.directory())
            + ".",
        "Then start the broker.");
  }

  /**
   * @param offset one that no segment holds, below the last segment
   */
  static String compareSegments(Replica replica, long offset) {
    int before = replica.segmentOf(offset);
    return "If this is a copy, see whether the original has a .log file between %s and %s, or other sizes, and copy again. Do nothing to the broker before."
        .formatted(
            withSize(replica.segments().get(before)), withSize(replica.segments().get(before + 1)));
  }

  private static String withSize(Segment segment) {
    return segment.log().path().getFileName() + " (" + segment.originalBytes() + " bytes)";
  }

  static List<String> damage(PartitionContext context, String replica) {
    return List.of(
        "Check the disk of " + replica + " and keep a copy of the file.",
        "Rebuild " + fromOneThatIsRight(context, replica));
  }

  static List<String> loss(PartitionContext context, String replica) {
    return lostMarker(context, replica, false);
  }

  private static String doNotLetLead(PartitionContext context, String replica) {
    return "Do not let " + replica + " lead " + context.partition() + " until it is healed.";
  }

  private static String fromOneThatIsRight(PartitionContext context, String replica) {
    return replica + " while a replica that is right leads: " + Rebuild.steps(context.partition());
  }
}
