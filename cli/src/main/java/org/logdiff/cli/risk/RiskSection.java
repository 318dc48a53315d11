package org.logdiff.cli.risk;

import java.io.IOException;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.evidence.replica.BrokerId;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionRisk;
import org.logdiff.analysis.report.RecordAtRisk;
import org.logdiff.analysis.report.ReplicaBounds;
import org.logdiff.analysis.report.UnreadTombstones;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.NotExaminedSection;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.ReplicaTable;

/** One partition: what of it is about to be lost. */
final class RiskSection {
  private final Page page;
  private final KeyLine keys;
  private final long atMs;

  RiskSection(Page page, KeyLine keys, long atMs) {
    this.page = page;
    this.keys = keys;
    this.atMs = atMs;
  }

  static String name(PartitionRisk.Answer answer) {
    String name = answer.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return answer == PartitionRisk.Answer.AT_RISK ? name.toUpperCase(Locale.ROOT) : name;
  }

  static Style style(PartitionRisk.Answer answer) {
    return switch (answer) {
      case AT_RISK -> Style.BAD;
      case UNDETERMINED -> Style.WARNING;
      case NOT_AT_RISK -> Style.GOOD;
    };
  }

  void renderInShort(PartitionRisk risk) throws IOException {
    page.heading(0, style(risk), title(risk));
    groups(risk);
    new NotExaminedSection(page).renderBelow(risk.notExamined());
  }

  private void groups(PartitionRisk risk) throws IOException {
    for (UnreadTombstones unread : risk.unreadTombstones()) {
      page.paragraph(2, GroupWords.sentence(risk.partition(), unread, atMs));
    }
  }

  private static Style style(PartitionRisk risk) {
    return risk.errorsElsewhere() > 0 ? Style.BAD : style(risk.answer());
  }

  /** What is lost already is no risk any more, but is not fine either. */
  static String name(PartitionRisk.Answer answer, long errors) {
    if (errors == 0) {
      return name(answer);
    }
    return "the replicas already have "
        + Figures.count(errors, "ERROR", "ERRORS")
        + further(answer);
  }

  /** What follows the errors. */
  static String further(PartitionRisk.Answer answer) {
    return switch (answer) {
      case AT_RISK -> "; more is at risk";
      case UNDETERMINED -> "; the further risk is undetermined";
      case NOT_AT_RISK -> "; nothing more is at risk";
    };
  }

  /** A node that has a replica is a broker, also if none of its log dirs was given. */
  static String name(PartitionRisk.AbsentReplica absent) {
    return BrokerId.of(absent.name()) instanceof BrokerId.Node node
        ? new BrokerId.Node(node.nodeId(), true).text()
        : absent.name();
  }

  /**
   * @param of the partitions that it is about, if there are several in the report
   */
  static String absence(PartitionRisk.AbsentReplica absent, String of, long atMs) {
    String who =
        name(absent)
            + (absent.isOutOfIsr() ? " is out of the ISR" : " is behind or shut down")
            + of
            + ". ";
    String assumes = absent.assumes() == null ? "." : ", assuming " + absent.assumes() + ".";
    String written =
        absent.losesFromMs() == Long.MAX_VALUE
            ? "Until it is back, the current settings keep new tombstones and markers from being compacted away."
            : "Unless it catches up by "
                + Times.readable(absent.losesFromMs())
                + " (in "
                + Figures.duration(absent.losesFromMs() - atMs)
                + "), it can miss the tombstones and markers that are written now"
                + assumes;
    if (absent.isGiven()) {
      return who + written;
    }
    Long earlierMs = absent.losesEarlierFromMs();
    if (!absent.mayBeTooLate(atMs)) {
      return who
          + "Unless it catches up by "
          + Times.readable(earlierMs)
          + " (in "
          + Figures.duration(earlierMs - atMs)
          + "), it can miss the tombstones and markers that were written since it left"
          + assumes;
    }
    return who
        + "It may be too late already: "
        + (earlierMs == null
            ? "it is not known since when it has been out"
            : earlierMs == Long.MAX_VALUE
                ? "compaction may have been paused only after it left"
                : "what was written when it left can have been compacted away since "
                    + Times.readable(earlierMs))
        + ", and its replica was not examined. Add its log dir to see what it has missed. "
        + written;
  }

  void renderInFull(PartitionRisk risk) throws IOException {
    page.blank();
    page.heading(0, style(risk), title(risk));
    for (PartitionRisk.AbsentReplica absent : risk.absent()) {
      page.paragraph(2, absence(absent, "", atMs));
    }
    groups(risk);
    if (risk.topicId() != null) {
      page.paragraph(2, "topic id " + risk.topicId());
    }
    for (PartitionRisk.Setting setting : risk.settings()) {
      boolean isOfAll = setting.replicas().size() == risk.replicas().size();
      page.paragraph(
          2,
          setting.name()
              + "="
              + setting.value()
              + ", "
              + setting.from()
              + (isOfAll ? "" : ": " + String.join(", ", setting.replicas())));
    }
    for (Map.Entry<String, String> deletion : risk.retention().entrySet()) {
      page.paragraph(2, "On " + deletion.getKey() + ": " + deletion.getValue());
    }
    page.blank();
    ReplicaTable.ofBounds(page, risk.replicas()).render();
    bounds(risk);
    for (RecordAtRisk record : risk.atRisk()) {
      record(risk, record);
    }
    if (risk.atRiskNotListed() > 0) {
      page.blank();
      page.paragraph(0, risk.atRiskNotListed() + " less urgent ones are not listed.");
    }
    for (RecordAtRisk record : risk.kept()) {
      record(risk, record);
    }
    if (risk.keptNotListed() > 0) {
      page.blank();
      page.paragraph(0, risk.keptNotListed() + " more that are kept are not listed.");
    }
    for (Finding finding : risk.findings()) {
      finding(risk, finding);
    }
    notes(risk);
    new NotExaminedSection(page).render(risk.notExamined());
    page.blank();
  }

  private static String title(PartitionRisk risk) {
    long records = risk.atRisk().size() + risk.atRiskNotListed();
    long kept = risk.kept().size() + risk.keptNotListed();
    String replicas =
        risk.isMissingReplicas()
            ? risk.replicas().size() + " of " + risk.replicasAssigned() + " replicas given"
            : Figures.count(risk.replicas().size(), "replica");
    return risk.partition()
        + ": "
        + name(risk.answer(), risk.errorsElsewhere())
        + (records == 0 ? "" : ", " + Figures.count(records, "record"))
        + (kept == 0 ? "" : ", " + Figures.count(kept, "needed record") + " kept")
        + "; "
        + replicas;
  }

  private void bounds(PartitionRisk risk) throws IOException {
    page.blank();
    page.paragraph(
        2,
        "Compaction can safely remove tombstones below offset "
            + risk.maxTombstoneRemovalOffset()
            + " and transaction markers below offset "
            + risk.maxTransactionRemovalOffset()
            + ": no replica"
            + (risk.isMissingReplicas() ? " given" : "")
            + " that received them needs them any more."
            + (risk.isMissingReplicas() ? " The other replicas may need more." : "")
            + (risk.replicas().stream().anyMatch(ReplicaBounds::isHidden)
                ? " Part of a log is unreadable, so the true offsets may be higher."
                : ""));
  }

  private void record(PartitionRisk risk, RecordAtRisk record) throws IOException {
    page.blank();
    page.heading(0, record.isKept() ? Style.STRONG : Style.BAD, heading(record));
    if (record.key() != null) {
      page.item(
          2,
          "Key: ",
          keys.of(risk.partition(), record.key()) + keys.howToShow(record.key().bytes()));
    }
    if (record.producerId() != null) {
      page.paragraph(2, "Producer id: " + record.producerId());
    }
    for (RecordAtRisk.Need need : record.needs()) {
      page.item(2, "Needed by: ", need(record, need));
    }
    for (RecordAtRisk.Copy copy : record.copies()) {
      page.item(2, "Still on: ", copy(copy));
    }
    if (!record.goneFrom().isEmpty()) {
      page.item(2, "Compacted away on: ", String.join(", ", record.goneFrom()));
    }
    if (!record.isOutcomeProven()) {
      page.paragraph(
          2,
          record.kind() == RecordAtRisk.Kind.TOMBSTONE
              ? "It is needed only if its transaction was committed, which is not proven."
              : "It is needed only if it ends that very transaction, which is not proven.");
    }
  }

  private String heading(RecordAtRisk record) {
    return (record.isKept() ? "kept" : record.findingKind().id())
        + ": "
        + (record.isLastCopy() ? "the last copy of " : "")
        + what(record.kind())
        + " at offset "
        + record.offset()
        + ", "
        + left(record.earliestRemovalMs());
  }

  static String what(RecordAtRisk.Kind kind) {
    return switch (kind) {
      case TOMBSTONE -> "a tombstone";
      case COMMIT -> "a COMMIT marker";
      case ABORT -> "an ABORT marker";
    };
  }

  private String left(long earliestMs) {
    if (earliestMs == Long.MAX_VALUE) {
      return "compaction keeps it with the current settings";
    }
    return earliestMs <= atMs
        ? "can be removed now"
        : Figures.duration(earliestMs - atMs) + " left";
  }

  private static String need(RecordAtRisk record, RecordAtRisk.Need need) {
    String orphan =
        record.kind() == RecordAtRisk.Kind.TOMBSTONE
            ? "the value at offset " + need.orphanOffset()
            : "data of the transaction at offset " + need.orphanOffset();
    return need.replica()
        + switch (need.reason()) {
          case BEHIND -> ", which is behind and has " + orphan;
          case LOST -> ", which missed it and has " + orphan;
        };
  }

  private String copy(RecordAtRisk.Copy copy) {
    if (copy.heldByOffset() != null) {
      return copy.replica()
          + ", as long as its transaction's record at offset "
          + copy.heldByOffset()
          + " is the latest of its key";
    }
    if (copy.earliestRemovalMs() == Long.MAX_VALUE) {
      return copy.replica()
          + (copy.deleteHorizonMs() == null
              ? ", without a delete horizon"
              : ", delete horizon " + Times.of(copy.deleteHorizonMs()));
    }
    if (copy.deleteHorizonMs() == null) {
      return copy.replica()
          + ", without a delete horizon: "
          + Figures.duration(copy.earliestRemovalMs() - atMs)
          + " left if the cleaner sets one now, until "
          + Instant.ofEpochMilli(copy.earliestRemovalMs());
    }
    return copy.replica()
        + ", delete horizon "
        + Instant.ofEpochMilli(copy.deleteHorizonMs())
        + ": "
        + (copy.earliestRemovalMs() <= atMs
            ? "the next pass removes it"
            : left(copy.earliestRemovalMs()));
  }

  private void finding(PartitionRisk risk, Finding finding) throws IOException {
    page.blank();
    page.heading(
        0,
        Phrases.style(finding.severity()),
        finding.kind().id()
            + (finding.replica() == null ? "" : " on " + finding.replica())
            + (finding.candidateOffsets().isEmpty()
                ? ""
                : ", " + Phrases.offsets(finding.candidateOffsets())));
    page.paragraph(2, FindingCertainty.summaryOf(finding));
    if (finding.key() != null) {
      page.item(
          2, "Key: ", keys.of(risk.partition(), finding) + keys.howToShow(finding.key().bytes()));
    }
  }

  private void notes(PartitionRisk risk) throws IOException {
    if (risk.held() > 0) {
      page.blank();
      page.paragraph(
          0,
          Figures.count(risk.held(), "more marker is", "more markers are")
              + " needed, and safe as long as a record of the transaction is the latest of its key.");
    }
    if (risk.errorsElsewhere() > 0) {
      page.blank();
      page.paragraph(
          0,
          "Comparing the replicas finds "
              + Figures.count(risk.errorsElsewhere(), "error")
              + " here:");
      for (FindingGroup group : FindingGroup.of(risk.errors())) {
        page.item(2, "- ", group.first().kind().id() + ": " + group.summary());
      }
      page.offer(
          0,
          "For the proof, run:",
          Command.comparison().and("-p " + PosixShell.word(risk.partition()), "--verbose"));
    }
  }
}
