package org.logdiff.cli.compare.text;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.ListedFindings;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.GroupJoin;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.MetadataCopy;
import org.logdiff.analysis.report.PartitionBackground;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.cli.compare.summary.CoverageLines;
import org.logdiff.cli.compare.summary.JoinLines;
import org.logdiff.cli.compare.summary.NotCompared;
import org.logdiff.cli.compare.summary.PartitionSummary;
import org.logdiff.cli.compare.summary.ReaderLines;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.output.text.FindingSection;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.NotExaminedSection;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.QuorumLines;
import org.logdiff.cli.output.text.ReplicaProperty;
import org.logdiff.cli.output.text.ReplicaTable;

/** Prints the summary of one partition: in a line, briefly, or with the proof of each finding. */
final class PartitionText {
  private static final int MOST_IMPACTS = 8;
  private static final int MOST_READERS = 20;

  private final Page page;
  private final FindingSection findings;
  private final KeyLine keys;
  private final boolean showsAll;

  PartitionText(Page page, KeyLine keys, boolean showsAll) {
    this.showsAll = showsAll;
    this.page = page;
    this.keys = keys;
    this.findings = new FindingSection(page, keys);
  }

  void renderInFull(PartitionSummary summary) throws IOException {
    PartitionReport partition = summary.report();
    page.blank();
    heading(summary, "");
    for (String sentence :
        NotCompared.in(partition).sentence(partition.verdict()).stream().toList()) {
      page.paragraph(2, sentence);
    }
    for (String caveat : CoverageLines.caveats(partition.verdict(), List.of(partition))) {
      page.paragraph(2, caveat);
    }
    if (renderFacts(summary)) {
      page.blank();
    }
    renderImpacts(summary);
    renderReplicas(summary);
    for (FindingGroup group : summary.groups()) {
      if (group.isMany() && !showsAll) {
        findings.render(group);
      } else {
        List<Finding> listed = ListedFindings.allOf(group.findings());
        for (Finding finding : listed) {
          findings.render(finding);
        }
        if (listed.size() < group.count()) {
          page.blank();
          page.paragraph(
              0,
              Figures.count(group.count() - listed.size(), "more finding is", "more findings are")
                  + " beyond --max-keys. --keys lists all keys.");
        }
      }
    }
    for (String sentence : summary.findingsLeftOut()) {
      page.blank();
      page.paragraph(0, sentence);
    }
    if (summary.readers().isPresent()) {
      renderReaders(summary.readers().get());
    }
    new NotExaminedSection(page).render(partition.notExamined());
    page.blank();
  }

  /** Prints which replicas are wrong, and two lines for each finding or group of findings. */
  void renderBriefly(PartitionSummary summary) throws IOException {
    page.blank();
    heading(summary, "");
    renderFacts(summary);
    renderImpacts(summary);
    for (FindingGroup group : summary.groups()) {
      findings.renderBriefly(group);
    }
    new NotExaminedSection(page).renderBelow(summary.report().notExamined());
  }

  /** Prints a healthy partition in one line, with lagging replicas and open transactions. */
  void renderInShort(PartitionSummary summary) throws IOException {
    PartitionReport partition = summary.report();
    StringBuilder text = new StringBuilder("; " + summary.extent());
    for (ReplicaSummary replica : summary.behind()) {
      text.append("; " + replica.name() + " is behind, at offset " + replica.logEndOffset());
    }
    partition.replicas().stream()
        .filter(replica -> replica.beyondStable() != null)
        .map(ReplicaSummary::lastStableOffset)
        .distinct()
        .forEach(offset -> text.append("; a transaction is open at offset ").append(offset));
    heading(summary, text + QuorumLines.inShort(partition.background().quorum()));
    new NotExaminedSection(page).renderBelow(partition.notExamined());
  }

  private void heading(PartitionSummary summary, String addition) throws IOException {
    page.heading(0, Phrases.style(summary.report().verdict()), summary.title() + addition);
  }

  /** Returns whether anything was printed. */
  private boolean renderFacts(PartitionSummary summary) throws IOException {
    Optional<String> consequence = summary.consequence();
    if (consequence.isPresent()) {
      page.paragraph(2, consequence.get());
    }
    List<PartitionSummary.Fact> facts = summary.facts();
    for (PartitionSummary.Fact fact : facts) {
      page.item(2, fact.label() + ": ", fact.text());
    }
    return consequence.isPresent() || !facts.isEmpty();
  }

  private void renderImpacts(PartitionSummary summary) throws IOException {
    List<Impact> all = summary.report().background().impacts();
    if (all.isEmpty()) {
      return;
    }
    page.heading(2, Style.STRONG, "Effect on applications");
    for (Map.Entry<String, List<Impact>> condition : summary.impacts().entrySet()) {
      page.paragraph(4, condition.getKey() + ":");
      List<Impact> own = condition.getValue();
      int shown = showsAll ? own.size() : Math.min(own.size(), MOST_IMPACTS);
      for (Impact impact : own.subList(0, shown)) {
        page.item(4, "- ", keys.of(impact.statement()));
      }
      if (shown < own.size()) {
        page.item(4, "- ", "and " + (own.size() - shown) + " more: --all and --json list each.");
      }
    }
    if (all.stream().anyMatch(impact -> keys.hidesNames(impact.statement()))) {
      page.paragraph(4, "--show-keys shows the hidden names.");
    }
    page.blank();
  }

  private void renderReplicas(PartitionSummary summary) throws IOException {
    List<ReplicaSummary> replicas = summary.report().replicas();
    PartitionBackground background = summary.report().background();
    if (!replicas.isEmpty()) {
      for (String line : summary.particulars()) {
        page.paragraph(2, line);
      }
      page.blank();
      new ReplicaTable(
              page, replicas, ReplicaProperty.of(replicas, background.coverage().isTiered()))
          .render();
    }
    for (ReplicaSummary replica : replicas) {
      Path logDir = replica.directory().getParent();
      if (logDir != null
          && !logDir.endsWith(replica.name())
          && !replica.directory().endsWith(replica.name())) {
        page.paragraph(2, replica.name() + ": " + replica.directory());
      }
    }
    for (MetadataCopy copy : background.quorum()) {
      page.item(2, "- ", QuorumLines.line(copy));
    }
    for (String line : summary.heldBack()) {
      page.paragraph(2, line);
    }
  }

  private void renderReaders(List<GroupStanding> readers) throws IOException {
    page.blank();
    page.heading(0, Style.STRONG, ReaderLines.TITLE);
    if (readers.isEmpty()) {
      page.paragraph(2, ReaderLines.NOBODY);
      return;
    }
    for (GroupStanding reader : readers.stream().limit(MOST_READERS).toList()) {
      page.item(2, "- ", ReaderLines.lead(reader));
      page.paragraph(4, reader.statement());
      for (GroupJoin change : reader.joins()) {
        page.item(4, "- ", JoinLines.dated(change));
      }
    }
    if (readers.size() > MOST_READERS) {
      page.paragraph(2, (readers.size() - MOST_READERS) + " more are in the JSON.");
    }
    page.paragraph(2, GroupStanding.CAVEAT);
  }
}
