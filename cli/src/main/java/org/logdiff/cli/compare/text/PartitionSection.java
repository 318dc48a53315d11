package org.logdiff.cli.compare.text;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.logdiff.analysis.plan.PartitionResult;
import org.logdiff.analysis.plan.words.ReleasedRecords;
import org.logdiff.analysis.report.Brief;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingGroup;
import org.logdiff.analysis.report.MetadataCopy;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.output.text.FindingSection;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.NotExaminedSection;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.QuorumLines;
import org.logdiff.cli.output.text.ReplicaTable;

/** One partition: a line if it is well, all about it if not. */
final class PartitionSection {
  private final Page page;
  private final FindingSection findings;
  private final KeyLine keys;

  private final boolean showsAll;

  PartitionSection(Page page, KeyLine keys, boolean showsAll) {
    this.showsAll = showsAll;
    this.page = page;
    this.keys = keys;
    this.findings = new FindingSection(page, keys);
  }

  void renderInFull(PartitionReport partition, PartitionResult result) throws IOException {
    page.blank();
    page.heading(
        0,
        Phrases.style(partition.verdict()),
        title(partition)
            + CoverageLines.replicas(List.of(partition), 0).map(words -> "; " + words).orElse(""));
    for (String caveat : CoverageLines.caveats(partition.verdict(), List.of(partition))) {
      page.paragraph(2, caveat);
    }
    Optional<Brief> brief = ReleasedRecords.brief(result);
    if (brief.isPresent()) {
      render(brief.get());
    }
    ImpactSection.render(partition, keys, showsAll, page);
    if (!partition.replicas().isEmpty()) {
      renderReplicas(partition);
    }
    for (ReplicaSummary replica : partition.replicas()) {
      Path logDir = replica.directory().getParent();
      if (logDir != null
          && !logDir.endsWith(replica.name())
          && !replica.directory().endsWith(replica.name())) {
        page.item(2, "", replica.name() + ": " + replica.directory());
      }
    }
    for (MetadataCopy copy : partition.background().quorum()) {
      page.item(2, "- ", QuorumLines.line(copy));
    }
    new BeyondStableLines(page).render(partition.replicas());
    for (FindingGroup group : FindingGroup.of(partition.findings())) {
      if (group.isMany() && !showsAll) {
        findings.render(group);
      } else {
        for (Finding finding : group.findings()) {
          findings.render(finding);
        }
      }
    }
    if (partition.findingsNotListed() > 0) {
      page.blank();
      page.paragraph(
          0,
          Phrases.count(partition.findingsNotListed(), "more finding is", "more findings are")
              + " not listed.");
    }
    if (partition.findingsKnown() > 0) {
      page.blank();
      page.paragraph(0, known(partition) + " not shown.");
    }
    if (partition.background().readers() != null && !partition.findings().isEmpty()) {
      ReadersSection.render(partition.background().readers(), page);
    }
    new NotExaminedSection(page).render(partition.notExamined());
    page.blank();
  }

  private void render(Brief brief) throws IOException {
    page.item(2, "Wrong: ", brief.who());
    if (brief.since() != null) {
      page.item(2, "Since: ", brief.since().statement());
    }
    page.blank();
  }

  private static String known(PartitionReport partition) {
    return Phrases.count(partition.findingsKnown(), "known finding is", "known findings are");
  }

  void renderInShort(PartitionReport partition) throws IOException {
    page.heading(
        0,
        Phrases.style(partition.verdict()),
        title(partition)
            + "; "
            + extent(partition)
            + ends(partition)
            + QuorumLines.inShort(partition.background().quorum()));
    new NotExaminedSection(page).renderBelow(partition.notExamined());
  }

  /** What the table would show, if it were there: who is behind, and where consumers stop. */
  private static String ends(PartitionReport partition) {
    StringBuilder text = new StringBuilder();
    behind(partition)
        .forEach(
            replica ->
                text.append("; ")
                    .append(replica.name())
                    .append(" is behind, at offset ")
                    .append(replica.logEndOffset()));
    partition.replicas().stream()
        .filter(replica -> replica.beyondStable() != null)
        .map(ReplicaSummary::lastStableOffset)
        .distinct()
        .forEach(offset -> text.append("; a transaction is open at offset ").append(offset));
    return text.toString();
  }

  static boolean isWell(PartitionReport partition) {
    return partition.verdict() == Verdict.CONSISTENT
        && partition.findings().isEmpty()
        && partition.findingsNotListed() == 0;
  }

  private void renderReplicas(PartitionReport partition) throws IOException {
    page.paragraph(2, extent(partition) + ", " + Phrases.count(bytes(partition), "byte", "bytes"));
    if (partition.topicId() != null) {
      page.paragraph(2, "topic id " + partition.topicId());
    }
    page.blank();
    new ReplicaTable(page, partition.replicas())
        .tiered(partition.background().coverage().isTiered())
        .render();
  }

  private static String title(PartitionReport partition) {
    String verdict = CoverageLines.verdict(partition);
    if (partition.verdict() == Verdict.INCONSISTENT) {
      verdict = verdict.toUpperCase(Locale.ROOT);
    }
    String tally = Phrases.tally(partition.findings());
    return partition.partition()
        + ": "
        + verdict
        + (tally.isEmpty() ? "" : ", " + tally)
        + (partition.findingsKnown() == 0 ? "" : ", " + partition.findingsKnown() + " known");
  }

  /** What was compared. */
  static String extent(PartitionReport partition) {
    String replicas =
        (partition.background().coverage().isTiered() ? "tiered storage, " : "")
            + Phrases.count(partition.replicas().size(), "replica", "replicas");
    if (partition.compared() != null) {
      return replicas + ", " + Phrases.offsets(partition.compared()) + " compared";
    }
    return replicas + (bytes(partition) == 0 ? ", all empty" : ", no offsets in common");
  }

  private static long bytes(PartitionReport partition) {
    return partition.replicas().stream().mapToLong(ReplicaSummary::bytes).sum();
  }

  static List<ReplicaSummary> behind(PartitionReport partition) {
    long committed =
        partition.replicas().stream()
            .filter(replica -> replica.highWatermark() != null)
            .mapToLong(ReplicaSummary::highWatermark)
            .max()
            .orElse(0);
    return partition.replicas().stream()
        .filter(replica -> replica.logEndOffset() != null && replica.logEndOffset() < committed)
        .toList();
  }

  /** Who is wrong, and two lines for each finding or group. */
  void renderBriefly(PartitionReport partition, PartitionResult result) throws IOException {
    page.blank();
    page.heading(0, Phrases.style(partition.verdict()), title(partition));
    Optional<Brief> brief = ReleasedRecords.brief(result);
    if (brief.isPresent()) {
      page.item(2, "Wrong: ", brief.get().who());
    }
    ImpactSection.renderBriefly(partition, keys, page);
    for (FindingGroup group : FindingGroup.of(partition.findings())) {
      findings.renderBriefly(group);
    }
    new NotExaminedSection(page).renderBelow(partition.notExamined());
  }
}
